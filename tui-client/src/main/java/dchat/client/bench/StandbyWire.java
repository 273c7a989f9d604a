package dchat.client.bench;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** A stream's idle connection to a second node, with the timing of {@code standby.js}. */
final class StandbyWire {
  /** An open connection, and its node's position in the list. */
  record Idle(int node, Wire wire) {}

  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(45);
  private static final long MIN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long SPREAD_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final List<Target> nodes;
  private final AtomicReference<Optional<Idle>> idle = new AtomicReference<>(Optional.empty());
  private final Set<Integer> suspects = ConcurrentHashMap.newKeySet();
  private volatile long dueNanos;
  private volatile boolean hasWorked;

  StandbyWire(List<Target> nodes) {
    this.nodes = nodes;
    postpone();
  }

  void postpone() {
    dueNanos =
        System.nanoTime() + MIN_DELAY_NANOS + ThreadLocalRandom.current().nextLong(SPREAD_NANOS);
  }

  boolean hasWorked() {
    return hasWorked;
  }

  /** Returns the node to try after a failure. One that failed earlier may still be starting. */
  int after(int failed, int step) {
    suspect(failed);
    return IntStream.range(1, nodes.size())
        .map(i -> (failed + i * step) % nodes.size())
        .filter(node -> !suspects.contains(node))
        .findFirst()
        .orElse((failed + step) % nodes.size());
  }

  void suspect(int node) {
    suspects.add(node % nodes.size());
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
    int node = used.map(Idle::node).orElse(any);
    Target target = nodes.get(node);
    try {
      if (used.isEmpty()) {
        used = Optional.of(new Idle(any, new Wire(SocketChannel.open(target.address()), target)));
      }
      String origin = "Origin: " + target.url() + "\r\n";
      String request = target.request("OPTIONS /v1/events?scope=joined", origin, "");
      if (!used.get().wire().ask(request).contains("X-DChat-Node:")) {
        throw new IOException("not ready");
      }
      hasWorked = true;
      suspects.remove(node);
      idle.getAndSet(used).ifPresent(former -> former.wire().close());
    } catch (IOException e) {
      suspects.add(node);
      used.ifPresent(broken -> broken.wire().close());
      postpone();
    }
  }
}
