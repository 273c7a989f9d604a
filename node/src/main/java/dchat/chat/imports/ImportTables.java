package dchat.chat.imports;

import dchat.chat.account.Account;
import dchat.storage.Statements;
import java.sql.SQLException;

/** Changes imported messages, in the transaction of its connection. */
record ImportTables(Statements sql) {

  boolean generalHasMessages() throws SQLException {
    return sql.exists("SELECT 1 FROM chat_event WHERE conversation = 0 AND type = 'chat' LIMIT 1");
  }

  /** Returns whether a message exists and wasn't deleted. */
  boolean isThere(long message) throws SQLException {
    return sql.exists("SELECT 1 FROM chat_event WHERE log_index = ? AND text IS NOT NULL", message);
  }

  /** Gives an imported message to the account of its author, who has registered since. */
  void assign(long message, Account author) throws SQLException {
    sql.update(
        "UPDATE chat_event SET account = ?, author = ? WHERE log_index = ? AND account IS NULL AND"
            + " EXISTS (SELECT 1 FROM chat_mark WHERE name = 'imported'"
            + " AND target = chat_event.log_index)",
        author.id(),
        author.name(),
        message);
  }

  /** Records an edit whose earlier text isn't known. */
  void edited(long message, long atMillis) throws SQLException {
    sql.update(
        "INSERT INTO chat_edit (message, log_index, replaced, at) VALUES (?, ?, '', ?)",
        message,
        message,
        atMillis);
  }
}
