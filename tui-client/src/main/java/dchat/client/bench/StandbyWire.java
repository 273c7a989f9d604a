package dchat.client.bench;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A stream's idle connection to a second node, with the timing of {@code standby.js}. */
final class StandbyWire {
  /** An open connection, and its node's position in the list. */
  record Idle(int node, Wire wire) {}

  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(45);
  private static final long MIN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long SPREAD_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final List<Target> nodes;
  private final AtomicReference<Optional<Idle>> idle = new AtomicReference<>(Optional.empty());
  private volatile long dueNanos;

  StandbyWire(List<Target> nodes) {
    this.nodes = nodes;
    postpone();
  }

  void postpone() {
    dueNanos =
        System.nanoTime() + MIN_DELAY_NANOS + ThreadLocalRandom.current().nextLong(SPREAD_NANOS);
  }

  Optional<Idle> take() {
    return idle.getAndSet(Optional.empty());
  }

  /** Sends a request in the background, if one is due. */
  void refresh(int current, long nowNanos) {
    if (nowNanos - dueNanos >= 0 && nodes.size() > 1) {
      dueNanos = nowNanos + REFRESH_NANOS;
      int any = (current + ThreadLocalRandom.current().nextInt(1, nodes.size())) % nodes.size();
      Thread.startVirtualThread(() -> ask(any));
    }
  }

  private void ask(int any) {
    Optional<Idle> used = take();
    Target target = nodes.get(used.map(Idle::node).orElse(any));
    try {
      if (used.isEmpty()) {
        used = Optional.of(new Idle(any, new Wire(SocketChannel.open(target.address()), target)));
      }
      String origin = "Origin: " + target.url() + "\r\n";
      used.get().wire().ask(target.request("OPTIONS /v1/events?scope=joined", origin, ""));
      idle.getAndSet(used).ifPresent(former -> former.wire().close());
    } catch (IOException e) {
      used.ifPresent(broken -> broken.wire().close());
      postpone();
    }
  }
}
