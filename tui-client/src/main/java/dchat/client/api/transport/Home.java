package dchat.client.api.transport;

import dchat.client.api.common.Pauses;
import dchat.client.api.common.Survey;
import dchat.client.api.common.Timings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/**
 * What the terminal's event stream tells its requests: its node, a standby, and the leader. The
 * stream shows whether its node is alive, so requests wait there, however slow it is. Thread-safe.
 */
public final class Home {
  /** Makes second copies of messages rare while they don't help. */
  final Backoff hedges = new Backoff(Pauses.HEDGES);

  private final RequestQueue queue =
      new RequestQueue(node -> isAt(node) && this.leader.isPresent());
  private final Addresses addresses;

  /** Separate for messages and other requests, because a node may fail only one kind. */
  private final Map<Boolean, Long> failingSinceNanos = new ConcurrentHashMap<>();

  private volatile Optional<Routes.Place> place = Optional.empty();
  private volatile Optional<URI> standby = Optional.empty();
  private volatile boolean isChecking;
  private volatile int misses;
  private volatile boolean hasReachedStandby;
  private volatile boolean isOpen;
  private volatile boolean isBroken;
  private volatile boolean areConnectionsLost;
  private volatile Optional<String> leader = Optional.empty();
  private volatile Leadership leadership = new Leadership();
  private volatile boolean isCrowded;
  private volatile long heardNanos;
  private volatile boolean keepsFailing;

  public Home(Addresses addresses) {
    this.addresses = addresses;
  }

  public void streamOpened(Routes.Place next) {
    Optional<Routes.Place> left = place.filter(last -> isBroken || !last.equals(next));
    place = Optional.of(next);
    isOpen = true;
    isBroken = false;
    failingSinceNanos.clear();
    keepsFailing = false;
    queue.abort(
        node -> areConnectionsLost || left.filter(at -> at.node().equals(node)).isPresent());
    areConnectionsLost = false;
    endLeadership();
  }

  /** Pending requests may be on dead connections too, even if the same URL works again. */
  public void streamBroke() {
    isBroken = true;
  }

  /** Lets the next stream abort the requests under way, because their connections may be dead. */
  public void connectionsLost() {
    areConnectionsLost = true;
  }

  public void streamEnded() {
    isOpen = false;
    leader = Optional.empty();
    endLeadership();
  }

  public void heard() {
    heardNanos = System.nanoTime();
  }

  /**
   * @param hasCrowd whether the node has so many streams that it asks them to spread reconnects
   */
  public void heartbeat(Optional<String> named, boolean hasCrowd) {
    isCrowded = hasCrowd;
    if (!named.equals(leader)) {
      leader = named;
      named.ifPresent(any -> queue.resume());
      endLeadership();
    }
  }

  private void endLeadership() {
    Leadership last = leadership;
    leadership = new Leadership();
    last.end();
  }

  Leadership leadership() {
    return leadership;
  }

  boolean isCrowded() {
    return isCrowded;
  }

  boolean isSilentSince(long nanos) {
    return heardNanos - nanos <= 0;
  }

  boolean isAt(URI node) {
    return node().equals(Optional.of(node));
  }

  /** Returns the stream's node, or empty while there is no stream. */
  public Optional<URI> node() {
    return place.filter(any -> isOpen).map(Routes.Place::node);
  }

  /** Returns the second choice. It is the same URL if no other answers, as behind a balancer. */
  public URI standbyFor(URI node) {
    return misses > 1
        ? node
        : standby.filter(url -> !url.equals(node)).orElse(addresses.after(node).getFirst());
  }

  /** Asks the standby in the background, and replaces it if it doesn't answer. */
  public void checkStandby(
      Survey own, BiFunction<URI, Duration, CompletableFuture<Survey>> askState) {
    // By id, because the chat's common name and a member's URL may lead to the same node.
    List<URI> others =
        own.states()
            .flatMap(state -> state.members().stream())
            .filter(member -> !own.hasAnswered(member.id()) && member.reachable().orElse(true))
            .flatMap(member -> own.url(member).map(Addresses::origin).stream())
            .filter(addresses::knows)
            .toList();
    if (others.isEmpty() || isChecking) {
      return;
    }
    RandomGenerator random = ThreadLocalRandom.current();
    // If messages go to the leader, these checks keep their connection open.
    Optional<URI> direct =
        leadership.url().filter(url -> others.contains(url) && !leadership.isOutOfReach());
    int at = direct.or(() -> standby).map(others::indexOf).orElse(-1);
    URI next = others.get(at < 0 ? random.nextInt(others.size()) : at);
    standby = Optional.of(next);
    // Terminals that have moved together must not all connect now.
    if (addresses.isConnected(next) || at >= 0 && random.nextBoolean()) {
      isChecking = true;
      askState
          .apply(next, Timings.REQUEST_TIMEOUT)
          .thenAccept(
              answer -> {
                misses = answer.best().isPresent() ? 0 : misses + 1;
                hasReachedStandby |= misses == 0;
                standby = Optional.of(misses == 0 ? next : others.get((at + 1) % others.size()));
                isChecking = false;
              });
    }
  }

  /** Returns whether a member's own URL has worked, so that the common name isn't the only way. */
  public boolean hasReachedStandby() {
    return hasReachedStandby;
  }

  /** Returns whether to skip requests that nobody waits for. */
  public boolean isBusy() {
    return leader.isEmpty() || node().filter(queue::isLate).isPresent();
  }

  /** Returns whether the node should be left although its stream works. */
  public boolean keepsFailing() {
    return keepsFailing;
  }

  /** Queues an attempt, and counts it if the stream's node fails it. */
  CompletableFuture<Answer> submit(
      RequestQueue.Lane lane, Request request, RequestQueue.Attempt attempt) {
    return queue.submit(
        lane,
        request,
        () -> {
          Answer answer = attempt.run();
          if (isAt(lane.node())) {
            answered(request, answer);
          }
          return answer;
        });
  }

  private void answered(Request request, Answer answer) {
    boolean kind = request.is(Request.Trait.MESSAGE);
    long now = System.nanoTime();
    if (answer.isNodeFailure()) {
      long since = failingSinceNanos.computeIfAbsent(kind, key -> now);
      keepsFailing |= now - since >= Timings.FAILING.toNanos();
    } else if (failingSinceNanos.remove(kind) != null) {
      keepsFailing = false;
    }
  }
}
