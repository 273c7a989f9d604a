package dchat.chat.paging;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The latest page of a thread. {@code V50__paging.sql} describes the fields.
 *
 * @param sender the account of its message's author; 0 for a webhook
 * @param startedAtMillis the time of that message
 */
record StoredPage(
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
    boolean needsNotice) {

  /** Selects the pages {@code p} for {@link #read}. A condition follows. */
  static final String SELECT =
      """
      SELECT p.root, p.message, m.conversation, m.account, m.at, p.state, p.rounds, p.last_round,
        p.changed_at, p.resolved_at, p.announce
      FROM chat_page p JOIN chat_event m ON m.log_index = p.message WHERE
      """;

  /** The condition that the page {@code p} gets further rounds. */
  static final String IS_WAITING = "p.announce = 0 AND p.state = 'waiting' AND p.resolved_at = 0";

  /** The condition that it can be taken. */
  static final String IS_OPEN =
      "p.announce = 0 AND p.state IN ('waiting', 'unanswered') AND p.resolved_at = 0";

  /** Its time between two rounds. */
  static final String INTERVAL =
      """
      coalesce((SELECT min(s.every_ms) FROM chat_page_group g JOIN chat_paging s ON s.name = g.name
        WHERE g.root = p.root AND g.active = 1), 0)\
      """;

  static StoredPage read(ResultSet row) throws SQLException {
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
        row.getLong(11) == 1);
  }

  boolean isResolved() {
    return resolvedAtMillis != 0;
  }

  boolean isTakenAndUnresolved() {
    return state == PageState.TAKEN && !isResolved();
  }

  boolean isOpen() {
    return state.lacksAnswer() && !isResolved();
  }

  boolean isWaiting() {
    return state == PageState.WAITING && !isResolved();
  }
}
