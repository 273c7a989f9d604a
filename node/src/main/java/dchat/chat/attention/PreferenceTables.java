package dchat.chat.attention;

import dchat.chat.event.PersonalEvent;
import dchat.chat.thread.FollowerTables;
import dchat.storage.Statements;
import java.sql.SQLException;

/** Records when an account's preferences have changed, in the transaction of its connection. */
public record PreferenceTables(Statements sql) {
  /** Returns the event for the account's devices. An entry may cause only one per account. */
  public PersonalEvent changed(long account, long index) throws SQLException {
    sql.update(
        "INSERT INTO chat_preference (account, changed_index) VALUES (?, ?)"
            + " ON CONFLICT (account) DO UPDATE SET changed_index = excluded.changed_index",
        account,
        index);
    return new PersonalEvent.PreferencesChanged(index, account);
  }

  /** Forgets all that a deleted account has followed, saved and been mentioned in. */
  public void forget(long account) throws SQLException {
    sql.update("DELETE FROM chat_preference WHERE account = ?", account);
    sql.update("DELETE FROM chat_subscription WHERE account = ?", account);
    sql.update("DELETE FROM chat_saved WHERE account = ?", account);
    sql.update("DELETE FROM chat_activity WHERE account = ?", account);
    new FollowerTables(sql).forget(account);
  }
}
