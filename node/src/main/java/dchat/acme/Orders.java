package dchat.acme;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * The record of a node's orders, which decides when it may place the next one. An order is stored
 * as failed before it is sent, so that a restart loop backs off too.
 *
 * @param directory the CA that has issued the present certificate; empty if there is none
 * @param asked the CA and the names to which the other values refer
 * @param last when the last order began
 * @param failures orders since the last success, including the one under way
 * @param wasObstructed whether this node saw a wrong record or a closed port before the last order
 * @param notBefore the CA's {@code Retry-After}
 * @param error why the last order failed
 */
record Orders(
    String directory,
    String asked,
    Instant last,
    int failures,
    boolean wasObstructed,
    Instant notBefore,
    String error) {
  static final Orders NONE = new Orders("", "", Instant.EPOCH, 0, false, Instant.EPOCH, "");

  private static final int MAX_DOUBLINGS = 8;
  private static final Duration MAX_BACKOFF = Duration.ofHours(4);

  /** With the default backoff, the next one comes after half an hour. */
  private static final int TOLERATED_FAILURES = 5;

  /**
   * Returns when the next order may begin, which is {@code now} at the earliest.
   *
   * @param isClear whether this node sees no obstacle. If it saw one last time, it needn't wait
   */
  Instant next(Instant now, Duration retryAfter, boolean isClear) {
    // A clock that was set back must not postpone renewals for as long.
    if (now.isBefore(last)) {
      return now;
    }
    Duration doubled = retryAfter.multipliedBy(1L << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS));
    Duration backoff =
        wasObstructed && isClear ? Duration.ZERO : Collections.min(List.of(doubled, MAX_BACKOFF));
    return Collections.max(List.of(now, notBefore, last.plus(backoff)));
  }

  /** Returns whether a certificate isn't likely to come soon. */
  boolean keepFailing(Instant now) {
    return failures > TOLERATED_FAILURES || notBefore.isAfter(now.plus(Duration.ofHours(1)));
  }

  /** Returns the record for these names at this CA, because its limits apply per set of names. */
  Orders at(String ca, List<String> names) {
    String key = ca + " " + String.join(" ", names);
    return asked.isEmpty() || asked.equals(key)
        ? new Orders(directory, key, last, failures, wasObstructed, notBefore, error)
        : new Orders(directory, key, Instant.EPOCH, 0, false, Instant.EPOCH, "");
  }

  Orders withoutBackoff() {
    return new Orders(directory, asked, Instant.EPOCH, 0, false, notBefore, error);
  }

  Orders begun(Instant now, boolean isObstructed) {
    String unless = "The node stopped during the last order.";
    return new Orders(directory, asked, now, failures + 1, isObstructed, Instant.EPOCH, unless);
  }

  Orders failed(String why, Instant until) {
    return new Orders(directory, asked, last, failures, wasObstructed, until, why);
  }

  Orders succeeded(String ca) {
    return new Orders(ca, asked, last, 0, false, Instant.EPOCH, "");
  }
}
