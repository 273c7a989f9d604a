package dchat.service;

import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Counts this node's mails, and notices if the mail server accepts none. Thread-safe. */
public final class MailOutcomes {
  private static final Duration TOLERATED = Duration.ofMinutes(10);

  /** Longer than any pause between retries, also over a quiet night. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofDays(1);

  /** What became of one attempt. */
  public enum Kind {
    SENT,
    REFUSED,
    FAILED
  }

  /**
   * Failures without a success in between.
   *
   * @param isSerious whether they affect a confirmed address or a second account. Any member can
   *     enter an address that always fails
   */
  private record Streak(long account, long since, long last, boolean isSerious) {}

  private final InstantSource clock;
  private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
  private Optional<Streak> streak = Optional.empty();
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
  }

  /** Records that the server knows no such recipient. */
  public synchronized void refused() {
    counts.merge(Kind.REFUSED, 1L, Long::sum);
  }

  /** Records a failure. It isn't the server's if another mail got through since the first one. */
  public synchronized void failed(long account, boolean isConfirmed, long firstMillis) {
    counts.merge(Kind.FAILED, 1L, Long::sum);
    long now = clock.millis();
    if (sentAtMillis < firstMillis) {
      Streak old = recent().orElse(new Streak(account, now, now, false));
      boolean isSerious = old.isSerious() || isConfirmed || account != old.account();
      streak = Optional.of(new Streak(old.account(), old.since(), now, isSerious));
    }
  }

  /** Returns how many attempts have ended that way. */
  public synchronized long total(Kind kind) {
    return counts.getOrDefault(kind, 0L);
  }

  /** Leaves out the server's answer, which may quote an address. */
  public synchronized Optional<String> warning() {
    return recent()
        .filter(it -> it.isSerious() && it.last() - it.since() >= TOLERATED.toMillis())
        .map(it -> "The mail server accepts no e-mail. `dchat mail test ADDRESS` shows why.");
  }

  private Optional<Streak> recent() {
    return streak.filter(it -> clock.millis() - it.last() < FORGOTTEN_AFTER.toMillis());
  }
}
