package dchat.chat.push;

import dchat.chat.account.Session;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;

/**
 * Writes which devices get pages without a session, in the transaction of its connection. A session
 * lapses when it expires, another device displaces it, or single sign-on refuses the account.
 */
public record LapsedDevices(Statements sql) {
  private static final int MAX_PER_ACCOUNT = 10;

  /** Names take turns, so that a series of throwaway browsers doesn't displace the phone. */
  private static final String DELETE_SURPLUS =
      """
      DELETE FROM chat_push WHERE account = ? AND lapsed_at > 0 AND session NOT IN (
        SELECT session FROM chat_push WHERE account = ? AND lapsed_at > 0
        ORDER BY row_number() OVER (PARTITION BY device ORDER BY lapsed_at DESC, session DESC),
          lapsed_at DESC, session DESC
        LIMIT ?)
      """;

  /** Keeps the subscriptions of these sessions. Call it before the sessions are removed. */
  public void keep(long account, List<Session> lapsed, long atMillis) throws SQLException {
    int kept = 0;
    for (Session session : lapsed) {
      kept +=
          sql.update(
              "UPDATE chat_push SET lapsed_at = ?, device = ? WHERE session = ?",
              Math.min(atMillis, session.nextLimit().atMillis()),
              session.device().map(Session.Device::name).orElse(""),
              session.index());
    }
    if (kept > 0) {
      sql.update(DELETE_SURPLUS, account, account, MAX_PER_ACCOUNT);
    }
  }

  /** Removes the device that had this session, and returns whether the account had one. */
  public boolean remove(long account, long session) throws SQLException {
    String delete = "DELETE FROM chat_push WHERE account = ? AND session = ? AND lapsed_at > 0";
    return sql.update(delete, account, session) > 0;
  }

  /** Removes all that an account has. */
  public void removeAll(long account) throws SQLException {
    sql.update("DELETE FROM chat_push WHERE account = ? AND lapsed_at > 0", account);
  }
}
