package dchat.client.api.transport;

import dchat.client.api.common.Timings;
import java.net.URI;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Routes the request of a command such as {@code dchat send}: first to the last known leader, then
 * to each node in turn. Without a stream, only probes can tell a frozen node from a slow one.
 */
final class ToLeader implements Routing {
  /** After this time, nodes no longer redirect to a leader that has failed. */
  private static final Duration ELECTION = Duration.ofSeconds(1);

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

  private final Transport transport;
  private final Addresses addresses;
  private final Request request;
  private final Sender sender;

  /** The node for which the last attempt was abandoned. */
  private Optional<URI> replacement = Optional.empty();

  private boolean forwards;
  private boolean hasLeft;

  ToLeader(Transport transport, Request request, Sender sender) {
    this.transport = transport;
    this.addresses = transport.addresses;
    this.request = request;
    this.sender = sender;
  }

  @Override
  public void plan(Deque<URI> round) {
    if (round.isEmpty()) {
      Stream.concat(addresses.leader().stream(), addresses.all().stream())
          .distinct()
          .forEach(round::add);
    }
  }

  @Override
  public List<URI> readers() {
    return addresses.all();
  }

  /** Leaves a node that hangs as soon as another one is better, but only once: it may be slow. */
  @Override
  public Answer ask(URI node, Duration left) throws InterruptedException {
    Duration timeout = sender.timeout(node, left);
    if (hasLeft || !request.isOrdinary()) {
      return sender.send(node, timeout, forwards);
    }
    var better = new CompletableFuture<URI>();
    Thread watch = Thread.startVirtualThread(() -> watch(node, better));
    try {
      Answer answer = sender.send(node, timeout, forwards, better);
      if (better.isDone() && answer instanceof Answer.Unknown) {
        hasLeft = true;
        replacement = Optional.of(better.join());
      }
      return answer;
    } finally {
      watch.interrupt();
    }
  }

  private void watch(URI node, CompletableFuture<URI> better) {
    Routes.Place place = transport.routes.placeOf(node);
    try {
      while (!better.isDone()) {
        Thread.sleep(Timings.HEDGE_DELAY);
        transport.routes.betterThan(place, addresses.after(node)).ifPresent(better::complete);
      }
    } catch (InterruptedException e) {
      // The attempt has ended.
    }
  }

  @Override
  public boolean forwards() {
    return forwards;
  }

  @Override
  public void askToForward() {
    forwards = true;
  }

  /** Through a tunnel, only the node that has redirected can reach the leader. */
  @Override
  public boolean givesUpOn(URI leader, String failure, Duration elapsed) {
    boolean isLasting = failure.equals(Failures.UNKNOWN_HOST) || elapsed.compareTo(ELECTION) > 0;
    if (isLasting) {
      addresses.cannotReach(leader);
    }
    return isLasting;
  }

  @Override
  public void redirected(URI leader) {}

  @Override
  public Optional<URI> failed(URI node) {
    transport.routes.doubt(node);
    Optional<URI> better = replacement;
    replacement = Optional.empty();
    return better;
  }

  /** Keeps growing slowly in a long outage. */
  @Override
  public Duration pause(Duration proposed, Duration elapsed) {
    return Durations.longer(proposed, Durations.shorter(elapsed.dividedBy(10), LONGEST_PAUSE));
  }

  @Override
  public boolean wasCopied() {
    return false;
  }
}
