package dchat.chat.account;

import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.OptionalLong;

/** Writes statuses and pauses, in the transaction of its connection. */
public record ProfileTables(Statements sql) {

  void setStatus(long account, String text, OptionalLong untilMillis) throws SQLException {
    clearStatus(account);
    sql.update(
        "INSERT INTO chat_status (account, text, until_at) VALUES (?, ?, ?)",
        account,
        text,
        untilMillis.isPresent() ? untilMillis.getAsLong() : null);
  }

  /** Returns whether there was a status. */
  boolean clearStatus(long account) throws SQLException {
    return sql.update("DELETE FROM chat_status WHERE account = ?", account) > 0;
  }

  void pause(long account, long untilMillis) throws SQLException {
    endPause(account);
    sql.update("INSERT INTO chat_pause (account, until_at) VALUES (?, ?)", account, untilMillis);
  }

  /** Returns whether there was a pause. */
  boolean endPause(long account) throws SQLException {
    return sql.update("DELETE FROM chat_pause WHERE account = ?", account) > 0;
  }

  /** Deletes statuses and pauses that had expired at this time. */
  public void forgetExpired(long millis) throws SQLException {
    sql.update("DELETE FROM chat_status WHERE until_at <= ?", millis);
    sql.update("DELETE FROM chat_pause WHERE until_at <= ?", millis);
  }
}
