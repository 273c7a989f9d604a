package dchat.chat.paging;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;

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
    State state,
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

  /** A page's state, with its notice. The texts name nobody, so no erasure has to find them. */
  enum State {
    WAITING(""),
    UNANSWERED("Nobody has answered this page. Type /take, or react with ✅, to take it."),
    TAKEN("Somebody has taken this page."),
    OFF("This page has stopped, because paging was turned off."),
    DELETED("This page has stopped, because its message was deleted."),
    ARCHIVED("This page has stopped, because the room was archived."),
    RESTORED("This page has stopped, because the chat was restored from a backup.");

    final String notice;

    State(String notice) {
      this.notice = notice;
    }

    String code() {
      return name().toLowerCase(Locale.ROOT);
    }

    boolean lacksAnswer() {
      return this == WAITING || this == UNANSWERED;
    }

    boolean isStopped() {
      return !lacksAnswer() && this != TAKEN;
    }
  }

  static StoredPage read(ResultSet row) throws SQLException {
    return new StoredPage(
        row.getLong(1),
        row.getLong(2),
        row.getLong(3),
        row.getLong(4),
        row.getLong(5),
        State.valueOf(row.getString(6).toUpperCase(Locale.ROOT)),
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
    return state == State.TAKEN && !isResolved();
  }

  boolean isOpen() {
    return state.lacksAnswer() && !isResolved();
  }

  boolean isWaiting() {
    return state == State.WAITING && !isResolved();
  }
}
