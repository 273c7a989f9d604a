package dchat.service;

import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts this node's mails, and notices if the mail server accepts none. It also times the attempts
 * while the server is down or rejects the password, because servers ban clients that insist.
 * Thread-safe.
 */
public final class MailOutcomes {
  private static final Duration TOLERATED = Duration.ofMinutes(10);

  /** Longer than any pause between retries, also over a quiet night. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofDays(1);

  private static final Duration SHORTEST_PAUSE = Duration.ofMinutes(1);
  private static final Duration LONGEST_PAUSE = Duration.ofHours(2);

  /** What became of one attempt. */
  public enum Kind {
    SENT,
    REFUSED,
    FAILED
  }

  /** The first and the latest attempt since the server last got as far as a recipient. */
  private record Outage(long since, long last) {
    /** Each pause is as long as all earlier ones together. */
    boolean pauses(long now) {
      return Math.abs(now - last)
          < Math.clamp(last - since, SHORTEST_PAUSE.toMillis(), LONGEST_PAUSE.toMillis());
    }
  }

  private final InstantSource clock;
  private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
  private Optional<FailureStreak> streak = Optional.empty();
  private Optional<Outage> outage = Optional.empty();
  private long sentAtMillis;

  /** Creates one that has counted nothing. */
  public MailOutcomes(InstantSource clock) {
    this.clock = clock;
  }

  /** Records that the server has accepted a mail. */
  public synchronized void sent() {
    counts.merge(Kind.SENT, 1L, Long::sum);
    sentAtMillis = clock.millis();
    streak = Optional.empty();
    reached();
  }

  /** Records that the server has listened as far as a recipient. That ends a pause. */
  public synchronized void reached() {
    outage = Optional.empty();
  }

  /** Records a failure before the recipient, and pauses all mails. */
  public synchronized void unavailable() {
    long now = clock.millis();
    outage = outage.or(() -> Optional.of(new Outage(now, now)));
    failed(0, true, Long.MAX_VALUE);
  }

  /** Returns whether no attempt may begin now. */
  public synchronized boolean isPaused() {
    return outage.filter(it -> it.pauses(clock.millis())).isPresent();
  }

  /**
   * Returns whether an attempt may begin. In an outage, it is the only one until the next pause
   * ends.
   */
  public synchronized boolean beginAttempt() {
    if (isPaused()) {
      return false;
    }
    outage = outage.map(it -> new Outage(it.since(), clock.millis()));
    return true;
  }

  /** Records that the server knows no such recipient. */
  public synchronized void refused() {
    counts.merge(Kind.REFUSED, 1L, Long::sum);
  }

  /**
   * Records a failure. It isn't the server's if another mail got through since the first one.
   *
   * @param isOurs whether the recipient can't be the cause
   */
  public synchronized void failed(long account, boolean isOurs, long firstMillis) {
    counts.merge(Kind.FAILED, 1L, Long::sum);
    long now = clock.millis();
    if (sentAtMillis < firstMillis) {
      streak =
          Optional.of(
              recent().orElse(FailureStreak.begin(account, now)).with(account, isOurs, now));
    }
  }

  /** Returns how many attempts have ended that way. */
  public synchronized long total(Kind kind) {
    return counts.getOrDefault(kind, 0L);
  }

  /** Leaves out the server's answer, which may quote an address. */
  public synchronized Optional<String> warning() {
    return recent()
        .filter(it -> it.isSerious() && it.lastMillis() - it.sinceMillis() >= TOLERATED.toMillis())
        .map(it -> "The mail server accepts no e-mail. `dchat mail test ADDRESS` shows why.");
  }

  private Optional<FailureStreak> recent() {
    return streak.filter(it -> clock.millis() - it.lastMillis() < FORGOTTEN_AFTER.toMillis());
  }
}
