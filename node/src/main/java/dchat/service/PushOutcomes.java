package dchat.service;

import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts this node's pushes, and finds the services that accept none. Thread-safe. */
public final class PushOutcomes {
  private static final Duration TOLERATED = Duration.ofMinutes(2);

  /** What became of one attempt. */
  public enum Kind {
    ACCEPTED,
    EXPIRED,
    REFUSED,
    FAILED
  }

  /**
   * What the leader knows about the services.
   *
   * @param isKnown false until it has read which services are in use
   * @param working those that have accepted a push from it, and haven't failed since
   * @param failing the last HTTP status of each that keeps failing; 0 for no response
   */
  public record Report(
      boolean isKnown, Set<String> inUse, Set<String> working, Map<String, Integer> failing) {
    /** The report of a node that doesn't lead. */
    public static final Report NONE = new Report(false, Set.of(), Set.of(), Map.of());
  }

  /** The push of a message to one of an account's devices. */
  public record Attempt(long account, long postedMillis, boolean isPage) {}

  /**
   * A service's failures. Any member can subscribe with a URL that always fails.
   *
   * @param hasLostPage whether a page won't be retried. It may be the night's only push
   */
  private record Trouble(FailureStreak streak, int status, boolean hasLostPage) {
    boolean isOutage(long now) {
      long lasted = (hasLostPage ? now : streak.lastMillis()) - streak.sinceMillis();
      return streak.isSerious() && lasted >= TOLERATED.toMillis();
    }
  }

  private final InstantSource clock;
  private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
  private final Map<String, Long> acceptedAt = new HashMap<>();
  private final Map<String, Trouble> streaks = new HashMap<>();
  private Set<String> inUse = Set.of();
  private boolean isKnown;

  public PushOutcomes(InstantSource clock) {
    this.clock = clock;
  }

  public synchronized void count(Kind kind) {
    counts.merge(kind, 1L, Long::sum);
  }

  public synchronized long total(Kind kind) {
    return counts.getOrDefault(kind, 0L);
  }

  /** Records that a service has accepted a push. */
  public synchronized void accepted(String service) {
    acceptedAt.put(service, clock.millis());
    streaks.remove(service);
  }

  /**
   * Records that a service hasn't accepted a push. Returns whether this begins a streak.
   *
   * @param status 0 for no response
   */
  public synchronized boolean failed(String service, Attempt push, int status, boolean isFinal) {
    // One message goes to several devices. If any push got through since, the service works.
    if (acceptedAt.getOrDefault(service, Long.MIN_VALUE) >= push.postedMillis) {
      return false;
    }
    long now = clock.millis();
    Trouble old =
        streaks.getOrDefault(
            service, new Trouble(FailureStreak.begin(push.account, now), 0, false));
    boolean hasLostPage = old.hasLostPage || push.isPage && isFinal;
    var next = new Trouble(old.streak.with(push.account, push.isPage, now), status, hasLostPage);
    return streaks.put(service, next) == null;
  }

  /** Records which services have a device that gets pushes. */
  public synchronized void setInUse(Set<String> services) {
    isKnown = true;
    inUse = Set.copyOf(services);
    streaks.keySet().retainAll(inUse);
  }

  /** Forgets the state of the services, which will be outdated when this node leads again. */
  public synchronized void forget() {
    isKnown = false;
    acceptedAt.clear();
    streaks.clear();
  }

  public synchronized Report report() {
    Map<String, Integer> failing = new TreeMap<>();
    streaks.entrySet().stream()
        .filter(streak -> streak.getValue().isOutage(clock.millis()))
        .forEach(streak -> failing.put(streak.getKey(), streak.getValue().status));
    Set<String> working = new HashSet<>(acceptedAt.keySet());
    working.removeAll(streaks.keySet());
    return isKnown ? new Report(true, inUse, working, failing) : Report.NONE;
  }
}
