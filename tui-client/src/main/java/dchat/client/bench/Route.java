package dchat.client.bench;

import dchat.client.api.common.Timings;
import dchat.client.api.events.ReconnectPause;
import dchat.client.api.events.SilenceLimit;
import dchat.client.bench.Connection.Response;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Decides which node a page uses, like {@code connection.js}, {@code standby.js} and {@code
 * reloader.js}. Nodes are positions in the list, and times are in milliseconds. Thread-safe.
 */
final class Route {
  /** The one reason for a hang-up that isn't the page's decision. */
  static final String NETWORK_CHANGED = "network changed";

  private static final long QUIET = Timings.QUIET.toMillis();
  private static final long DEAD_STREAM = Timings.DEAD_STREAM.toMillis();
  private static final long PROBE_TIMEOUT = Timings.REQUEST_TIMEOUT.toMillis();
  private static final int STANDBY_SPREADS = 20;
  private static final long VERSION_INTERVAL = 60_000;
  private static final long VERSION_TIMEOUT = 5_000;
  private static final long NEVER = Long.MAX_VALUE;
  private static final int NONE = -1;

  private final List<Pool> pools;
  private final int origin;
  private final Set<Integer> suspects = ConcurrentHashMap.newKeySet();
  private final SilenceLimit silence = new SilenceLimit();
  private final List<Integer> left = new ArrayList<>();
  private volatile CountDownLatch recovery = new CountDownLatch(1);
  private volatile int current;
  private volatile int standby = NONE;
  private volatile long heardAt = System.currentTimeMillis();
  private Optional<Runnable> hangUp = Optional.empty();
  private String leader = "";
  private String standbyId = "";
  private boolean standbyLeads;
  private boolean backwards;
  private int searches;
  private long standbyDueAt;
  private long versionDueAt;
  private long cutOffAt = NEVER;
  private volatile long checkAt;
  private long answeredAt;
  private Optional<String> whyLeft = Optional.empty();
  private long settledAt;
  private long spread;
  private long turn;

  /**
   * @param address a header line that names the person's IP address; empty for a client that isn't
   *     a browser
   */
  Route(int person, List<Target> nodes, String address) {
    origin = current = person % nodes.size();
    pools =
        IntStream.range(0, nodes.size())
            .mapToObj(
                i ->
                    new Pool(
                        nodes.get(i),
                        i != origin && !address.isEmpty(),
                        person * nodes.size() + i,
                        address))
            .toList();
  }

  private long soon() {
    long window = Math.max(PageTimings.STANDBY_WINDOW, STANDBY_SPREADS * spread);
    return System.currentTimeMillis()
        + PageTimings.STANDBY_DELAY
        + ThreadLocalRandom.current().nextLong(window);
  }

  int size() {
    return pools.size();
  }

  int current() {
    return current;
  }

  Pool pool(int node) {
    return pools.get(node);
  }

  boolean isStandby(int node) {
    return node == standby;
  }

  long silence() {
    return System.currentTimeMillis() - heardAt;
  }

  boolean isOffline() {
    return silence() > DEAD_STREAM;
  }

  synchronized long stagger() {
    return (long) (Math.random() * spread);
  }

  synchronized boolean isSettling() {
    return System.currentTimeMillis() < settledAt;
  }

  /** An answer from the stream's node leaves a spare connection. */
  synchronized void answered(int node) {
    answeredAt = node == current ? System.currentTimeMillis() : answeredAt;
    settledAt = node == current && !leader.isEmpty() ? 0 : settledAt;
  }

  /** Returns a latch that opens when the stream names a leader again. */
  CountDownLatch recovery() {
    return recovery;
  }

  /** Returns the nodes to try after this one, the best first. */
  synchronized List<Integer> others(int node) {
    return IntStream.range(1, size())
        .mapToObj(i -> Math.floorMod(node + (backwards ? -i : i), size()))
        .sorted(Comparator.comparingInt(i -> isStandby(i) ? 0 : suspects.contains(i) ? 2 : 1))
        .toList();
  }

  synchronized void dropStandby() {
    standby = NONE;
    standbyLeads = false;
    standbyDueAt = soon();
  }

  synchronized void connected(Runnable close) {
    if (versionDueAt == 0) {
      heardAt = System.currentTimeMillis();
      versionDueAt = soon();
      dropStandby();
    }
    heard();
    hangUp = Optional.of(close);
    whyLeft = Optional.empty();
    settledAt = settledAt == NEVER ? heardAt + PageTimings.SETTLING + 4 * stagger() : settledAt;
  }

  /** Returns why the page has closed its stream, if it has. */
  synchronized Optional<String> whyLeft() {
    return whyLeft;
  }

  synchronized void hangUp(String why) {
    whyLeft = Optional.of(why);
    hangUp.ifPresent(Runnable::run);
  }

  synchronized void heard() {
    heardAt = System.currentTimeMillis();
  }

  /** Takes a {@code cluster} event, whose leader is empty during an election. */
  synchronized void learn(String named, boolean isBehind, long spreadMillis) {
    turn = ReconnectPause.draw(spreadMillis, ThreadLocalRandom.current()).toMillis();
    silence.heartbeat(heardAt);
    spread = spreadMillis > 0 ? spreadMillis : spread;
    backwards = turn > 0 && Math.random() < 0.5;
    if (leader.isEmpty() && !named.isEmpty()) {
      left.clear();
      recovery.countDown();
      recovery = new CountDownLatch(1);
    }
    leader = named;
    cutOffAt = leader.isEmpty() || isBehind ? Math.min(cutOffAt, heardAt) : NEVER;
    searches = cutOffAt == NEVER ? 0 : searches;
  }

  /** Leaves a node whose stream has ended or didn't open. Returns how long others go first. */
  synchronized long lost(int node) {
    if (current == node) {
      left.addFirst(node);
      if (left.size() == size()) {
        left.removeLast();
      }
      current = others(node).stream().filter(i -> !left.contains(i)).findFirst().orElse(node);
    }
    if (current != node && spread == 0) {
      silence.reset();
    }
    suspects.add(node);
    hangUp = Optional.empty();
    leader = "";
    settledAt = NEVER;
    if (isStandby(current)) {
      return 0;
    }
    long now = System.currentTimeMillis();
    long until = Math.min(Math.min(now, cutOffAt), heardAt + QUIET) + turn;
    turn = 0;
    return Math.max(0, until - now);
  }

  /** Waits for the page's turn, but returns to the lost node as soon as that reports ready. */
  void awaitTurn(long millis, int lost) throws InterruptedException {
    var ready = new Semaphore(0);
    probe(lost, "/ready", PageTimings.READY_TIMEOUT).thenAccept(ok -> ready.release(ok ? 1 : 0));
    if (ready.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
      current = lost;
      suspects.remove(lost);
    }
  }

  /** Starts the background requests that are due. */
  synchronized void watch(long now, boolean isBusy) {
    if (hangUp.isEmpty() || size() == 1) {
      return;
    }
    int node = current;
    long heard = heardAt;
    if (now - heard > DEAD_STREAM) {
      hangUp("node silent");
    } else if (now >= checkAt && now - heard > silence.millis() + (standby == NONE ? turn : 0)) {
      boolean isEarly = now - heard < silence.millis() + turn;
      List<Integer> candidates = isEarly ? List.of(standby) : others(node);
      checkAt = NEVER;
      var own = probe(node, "/health", PROBE_TIMEOUT);
      own.copy()
          .completeOnTimeout(false, PageTimings.PROBE_HEAD_START, TimeUnit.MILLISECONDS)
          .thenAccept(
              ok ->
                  search(
                      ok ? List.of() : candidates,
                      to -> probe(to, "/health", PROBE_TIMEOUT),
                      QUIET,
                      () -> heardAt == heard && answeredAt < now && !own.getNow(false)));
    } else if (now >= checkAt && now - cutOffAt > Timings.LEADERLESS.toMillis() + turn) {
      checkAt = NEVER;
      long timeout = Retry.timeoutAfter(searches, PageTimings.READY_TIMEOUT);
      search(
          others(node),
          to -> probe(to, "/ready", timeout),
          Retry.backoff(
              searches++, PageTimings.FIRST_SEARCH_PAUSE, PageTimings.LONGEST_SEARCH_PAUSE),
          () -> cutOffAt != NEVER);
    }
    if (!leader.isEmpty()) {
      refreshStandby(now);
    }
    if (now >= versionDueAt && !isBusy) {
      versionDueAt = now + VERSION_INTERVAL;
      // This stands for the page's check for a new version.
      probe(origin, "/health", VERSION_TIMEOUT);
    }
  }

  private CompletableFuture<Boolean> probe(int node, String path, long timeout) {
    return CompletableFuture.supplyAsync(
        () -> pool(node).ask("GET " + path, "", "", timeout).isOk(), Thread::startVirtualThread);
  }

  /** Moves to the first node that answers, if that is still needed. */
  private void search(
      List<Integer> nodes,
      IntFunction<CompletableFuture<Boolean>> probe,
      long pause,
      BooleanSupplier isNeeded) {
    int from = current;
    var probes =
        nodes.stream()
            .map(
                to ->
                    probe.apply(to).thenAccept(ok -> move(from, to, ok ? isNeeded : () -> false)));
    CompletableFuture.allOf(probes.toArray(CompletableFuture<?>[]::new))
        .thenRun(() -> checkAt = System.currentTimeMillis() + pause);
  }

  private synchronized void move(int from, int to, BooleanSupplier isNeeded) {
    if (current == from && hangUp.isPresent() && isNeeded.getAsBoolean()) {
      current = to;
      hangUp(cutOffAt == NEVER ? "node silent" : "node not ready");
    }
  }

  private void refreshStandby(long now) {
    if (standbyLeads && !standbyId.equalsIgnoreCase(leader)) {
      dropStandby();
    }
    standbyLeads = standby != NONE && standbyId.equalsIgnoreCase(leader);
    if (now >= standbyDueAt) {
      standbyDueAt = now + PageTimings.STANDBY_REFRESH;
      int any = ThreadLocalRandom.current().nextInt(size() - 1);
      int node = standby == NONE ? others(current).get(any) : standby;
      Thread.startVirtualThread(
          () ->
              offered(
                  node,
                  pool(node).ask("OPTIONS " + Pool.EVENTS, "", "", PageTimings.LONGEST_TIMEOUT)));
    }
  }

  synchronized void offered(int node, Response response) {
    standbyId = response.header("x-dchat-node");
    if (response.isOk() && !standbyId.isEmpty() && node != current) {
      standby = node;
      suspects.remove(node);
    } else {
      suspects.add(node);
      dropStandby();
    }
  }

  void close() {
    pools.forEach(Pool::close);
  }
}
