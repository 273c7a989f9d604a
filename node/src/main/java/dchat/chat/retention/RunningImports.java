package dchat.chat.retention;

import static dchat.chat.retention.ThreadErasureTables.among;

import dchat.chat.Moment;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The conversations that are being imported. Their messages must not expire meanwhile, because an
 * old root arrives long before the recent replies that keep it.
 */
public record RunningImports(Statements sql) {
  private static final long ABANDONED_AFTER_MILLIS = Duration.ofDays(1).toMillis();

  /** Records that a conversation has received an imported message. */
  public void renew(long conversation, Moment now) throws SQLException {
    sql.update(
        "INSERT INTO chat_running_import (conversation, at) VALUES (?, ?)"
            + " ON CONFLICT (conversation) DO UPDATE SET at = excluded.at",
        conversation,
        now.atMillis());
  }

  public void endRoom(long room) throws SQLException {
    sql.update("DELETE FROM chat_running_import WHERE conversation = ?", room);
  }

  /** Ends the imports of the direct conversations that have these accounts, and no others. */
  public void endDirect(List<Long> accounts) throws SQLException {
    sql.update(
        """
        DELETE FROM chat_running_import WHERE conversation < 0 AND EXISTS (
          SELECT 1 FROM chat_membership m JOIN chat_account a ON a.id = m.account
          WHERE m.conversation = chat_running_import.conversation AND a.deleted_at IS NULL
          GROUP BY m.conversation HAVING count(*) = ? AND count(*) = count(CASE WHEN a.id%s THEN 1 END))
        """
            .formatted(among(accounts)),
        Set.copyOf(accounts).size());
  }

  void forgetAbandoned(long dueAt) throws SQLException {
    sql.update("DELETE FROM chat_running_import WHERE at < ?", dueAt - ABANDONED_AFTER_MILLIS);
  }

  Set<Long> conversations() throws SQLException {
    return Set.copyOf(
        sql.list("SELECT conversation FROM chat_running_import", row -> row.getLong(1)));
  }
}
