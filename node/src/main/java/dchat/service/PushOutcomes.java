package dchat.service;

import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts this node's pushes, and finds the services that accept none. Services have the names of
 * their entries in the settings, so a member's URL adds neither names nor text. Thread-safe.
 */
public final class PushOutcomes {
  private static final Duration TOLERATED = Duration.ofMinutes(2);

  /** One message goes to several devices. If one of them gets it, the service works. */
  private static final Duration TOGETHER = Duration.ofSeconds(10);

  /** A member can subscribe with a URL that always fails, and would cause one warning a night. */
  private static final Duration ONE_WARNING_PER = Duration.ofDays(7);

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

  private record Subscriber(String service, long account) {}

  /** Failures without a success in between. */
  private record Streak(Subscriber first, long since, long last, int status, boolean hasPage) {
    /** A refused page isn't retried, and may be the night's only push. */
    boolean hasLasted(long now) {
      return (hasPage ? now : last) - since >= TOLERATED.toMillis();
    }
  }

  private final InstantSource clock;
  private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
  private final Map<String, Long> acceptedAt = new HashMap<>();
  private final Map<String, Streak> streaks = new HashMap<>();
  private final Map<Subscriber, Long> warnedAt = new HashMap<>();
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
    endStreak(service);
  }

  /**
   * Records that a service hasn't accepted a push. Returns whether this begins a streak.
   *
   * @param status 0 for no response
   */
  public synchronized boolean failed(String service, long account, int status, boolean isPage) {
    long now = clock.millis();
    var subscriber = new Subscriber(service, account);
    Streak known = streaks.get(service);
    if (known != null) {
      streaks.put(
          service, new Streak(known.first, known.since, now, status, known.hasPage || isPage));
      return false;
    }
    if (isRecent(acceptedAt.get(service), TOGETHER)
        || !isPage && isRecent(warnedAt.get(subscriber), ONE_WARNING_PER)) {
      return false;
    }
    acceptedAt.remove(service);
    streaks.put(service, new Streak(subscriber, now, now, status, isPage));
    return true;
  }

  private boolean isRecent(Long millis, Duration within) {
    return millis != null && Math.abs(clock.millis() - millis) < within.toMillis();
  }

  private void endStreak(String service) {
    Streak ended = streaks.remove(service);
    if (ended != null && ended.hasLasted(clock.millis())) {
      warnedAt.put(ended.first, clock.millis());
    }
  }

  /** Records which services have a device that gets pushes. */
  public synchronized void setInUse(Set<String> services) {
    isKnown = true;
    inUse = Set.copyOf(services);
    Set.copyOf(streaks.keySet()).stream()
        .filter(service -> !inUse.contains(service))
        .forEach(this::endStreak);
  }

  /** Forgets the state of the services, which will be outdated when this node leads again. */
  public synchronized void forget() {
    isKnown = false;
    acceptedAt.clear();
    streaks.clear();
  }

  public synchronized Report report() {
    Map<String, Integer> failing = new TreeMap<>();
    streaks.values().stream()
        .filter(streak -> streak.hasLasted(clock.millis()))
        .forEach(streak -> failing.put(streak.first.service, streak.status));
    return isKnown
        ? new Report(true, inUse, Set.copyOf(acceptedAt.keySet()), failing)
        : Report.NONE;
  }
}
