package dchat.acme;

import java.time.Duration;
import java.time.Instant;

/**
 * The record of a node's orders, which decides when it may place the next one. Each step is stored
 * before the CA hears of it, so that even a restart loop stays within Let's Encrypt's limits: five
 * failed validations an hour, and five certificates for the same names a week. Nodes without a name
 * of their own share the latter, which no record covers.
 *
 * @param directory the CA that has issued the present certificate; empty if there is none
 * @param asked the CA to which the other values refer
 * @param last when the last order began
 * @param failures orders since the last success, including the one under way
 * @param unsaved certificates that the CA may have issued since the last success
 * @param wasObstructed whether this node saw a wrong record or a closed port before the last order
 * @param notBefore as the CA has demanded
 * @param error why the last order failed
 */
record Orders(
    String directory,
    String asked,
    Instant last,
    int failures,
    int unsaved,
    boolean wasObstructed,
    Instant notBefore,
    String error) {
  static final Orders NONE = new Orders("", "", Instant.EPOCH, 0, 0, false, Instant.EPOCH, "");

  private static final int MAX_DOUBLINGS = 4;

  /** After two lost certificates, this pause leaves room for only two more in the same week. */
  private static final Duration AFTER_LOSSES = Duration.ofDays(3);

  /**
   * Returns whether an order may begin.
   *
   * @param isClear whether this node sees no obstacle. If it saw one last time, it needn't wait
   */
  boolean allow(Instant now, Duration retryAfter, boolean isClear) {
    // A clock that was set back must not postpone renewals for as long.
    Duration since = Duration.between(last, now).abs();
    if (now.isBefore(notBefore) && !now.isBefore(last)) {
      return false;
    }
    if (unsaved >= 2) {
      return since.compareTo(AFTER_LOSSES) >= 0;
    }
    Duration pause = retryAfter.multipliedBy(1L << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS));
    return failures > 0 && wasObstructed && isClear || since.compareTo(pause) >= 0;
  }

  /** Returns whether the next order isn't likely to succeed soon. */
  boolean keepFailing() {
    return failures > 2 || isPaused();
  }

  /** Returns whether the next order has to wait for much longer than usual. */
  boolean isPaused() {
    return unsaved >= 2 || notBefore.isAfter(last.plus(Duration.ofHours(1)));
  }

  /** Returns the record for orders at this CA. The limits of another one don't apply there. */
  Orders at(String ca) {
    return asked.isEmpty() || asked.equals(ca)
        ? new Orders(directory, ca, last, failures, unsaved, wasObstructed, notBefore, error)
        : new Orders(directory, ca, Instant.EPOCH, 0, 0, false, Instant.EPOCH, "");
  }

  Orders begun(Instant now, boolean isObstructed) {
    String unless = "the node stopped during the last order.";
    return new Orders(
        directory, asked, now, failures + 1, unsaved, isObstructed, Instant.EPOCH, unless);
  }

  Orders issuing() {
    return new Orders(
        directory, asked, last, failures, unsaved + 1, wasObstructed, notBefore, error);
  }

  Orders failed(String why, Instant until) {
    return new Orders(directory, asked, last, failures, unsaved, wasObstructed, until, why);
  }

  Orders succeeded() {
    return new Orders(asked, asked, last, 0, 0, false, Instant.EPOCH, "");
  }
}
