package dchat.chat.paging;

import dchat.chat.retention.LogTime;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The latest page of a thread. The migrations V50 and V52 describe the fields.
 *
 * @param sender the account of its message's author; 0 for a webhook
 * @param startedAtMillis the time of that message
 * @param needsCheck whether {@link PageTables#fewOrMark} has marked it, with 2 in {@code announce}
 */
public record StoredPage(
    long root,
    long message,
    long room,
    long sender,
    long startedAtMillis,
    PageState state,
    int rounds,
    long lastRound,
    long changedAtMillis,
    long resolvedAtMillis,
    boolean needsNotice,
    boolean needsCheck,
    Course course) {

  /** An alert that still fires pages again this long after it was taken. */
  public static final Duration SILENCE = Duration.ofHours(1);

  /** A value of {@code changedAtMillis} so early that the next round is due at once. */
  static final long DUE_AT_ONCE = 0;

  /** What has happened to a page beyond its rounds. */
  record Course(
      long latest,
      int maxRounds,
      boolean isEscalated,
      long unansweredAtMillis,
      long unreachedAtMillis) {
    static Course of(long message) {
      return new Course(message, RoundRules.MAX_ROUNDS, false, 0, 0);
    }

    Course withNews(long message, int minRounds) {
      return new Course(
          message,
          Math.max(maxRounds, minRounds),
          isEscalated,
          unansweredAtMillis,
          unreachedAtMillis);
    }

    Course afterUnanswered(long atMillis) {
      return new Course(latest, maxRounds, true, atMillis, unreachedAtMillis);
    }

    Course unreachedSince(long atMillis) {
      return new Course(latest, maxRounds, isEscalated, unansweredAtMillis, atMillis);
    }
  }

  /** Selects the pages {@code p} for {@link #read}. A condition follows. */
  public static final String SELECT =
      """
      SELECT p.root, p.message, m.conversation, m.account, m.at, p.state, p.rounds, p.last_round,
        p.changed_at, p.resolved_at, p.announce, c.latest, c.max_rounds, c.escalated,
        c.unanswered_at, c.unreached_at
      FROM chat_page p JOIN chat_event m ON m.log_index = p.message
      LEFT JOIN chat_page_course c ON c.root = p.root WHERE
      """;

  /** The condition that the page {@code p} gets further rounds. */
  public static final String IS_WAITING =
      "p.announce = 0 AND p.state = 'waiting' AND p.resolved_at = 0";

  /** The condition that it can be taken. */
  public static final String IS_OPEN =
      "p.announce = 0 AND p.state IN ('waiting', 'unanswered') AND p.resolved_at = 0";

  /** The newest message that has called for it and isn't deleted, or else its first. */
  static final String LATEST =
      """
      coalesce((SELECT l.log_index FROM chat_page_course c JOIN chat_event l ON l.log_index = c.latest
        WHERE c.root = p.root AND l.text IS NOT NULL AND l.thread = p.root), p.message)\
      """;

  /** Its time between two rounds. */
  static final String INTERVAL =
      """
      coalesce((SELECT min(s.every_ms) FROM chat_page_group g JOIN chat_paging s ON s.name = g.name
        WHERE g.root = p.root AND g.active = 1), 0)\
      """;

  public static StoredPage read(ResultSet row) throws SQLException {
    return new StoredPage(
        row.getLong(1),
        row.getLong(2),
        row.getLong(3),
        row.getLong(4),
        row.getLong(5),
        PageState.of(row.getString(6)),
        row.getInt(7),
        row.getLong(8),
        row.getLong(9),
        row.getLong(10),
        row.getLong(11) == 1,
        row.getLong(11) == 2,
        row.getLong(12) == 0
            ? Course.of(row.getLong(2))
            : new Course(
                row.getLong(12),
                row.getInt(13),
                row.getLong(14) == 1,
                row.getLong(15),
                row.getLong(16)));
  }

  /** Returns whether its last round or message has called the second groups. */
  boolean isEscalated() {
    return isEscalatedIn(rounds);
  }

  /**
   * Returns the account that its rounds don't call: its sender, or 0 once another message has
   * joined the page, because the sender may not have seen that one.
   */
  long spared() {
    return course.latest() == message ? sender : 0;
  }

  boolean isEscalatedIn(int round) {
    return course.isEscalated() || round >= RoundRules.FIRST_ESCALATED_ROUND;
  }

  public boolean isResolved() {
    return resolvedAtMillis != 0;
  }

  public boolean isTakenLately(long clockMillis) {
    return state == PageState.TAKEN
        && !isResolved()
        && isRecent(changedAtMillis, SILENCE, clockMillis);
  }

  /**
   * Returns whether a time lies within the last period. If the clock has since been set back, it
   * doesn't, because one page too many is better than a silent alert.
   */
  public static boolean isRecent(long millis, Duration period, long clockMillis) {
    return clockMillis - millis < period.toMillis() && !LogTime.wentBack(millis, clockMillis);
  }

  boolean isOpen() {
    return state.lacksAnswer() && !isResolved();
  }

  public boolean isWaiting() {
    return state == PageState.WAITING && !isResolved();
  }
}
