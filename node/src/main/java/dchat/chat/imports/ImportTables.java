package dchat.chat.imports;

import dchat.chat.event.EventRows;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Writes what a repeated import has to know, in the transaction of its connection. */
record ImportTables(Statements sql) {

  /** Selects a row if people have written in a room or have taken it out of the archive. */
  static final String IS_IN_USE =
      "SELECT 1 FROM chat_event WHERE conversation = ? AND (type = 'chat' AND NOT "
          + EventRows.IS_IMPORTED
          + " OR type = 'room_change' AND text LIKE '%\"archived\":false%') LIMIT 1";

  /** Selects a row if a room is private since its import. Otherwise people have chosen that. */
  static final String WAS_NEVER_PUBLIC =
      "SELECT 1 FROM chat_conversation WHERE id = ? AND kind = 'private' AND private_from = 0";

  /** Selects the accounts that have left a private room or were removed from it. */
  static final String FORMER_MEMBERS =
      "SELECT account FROM chat_room_notice WHERE room = ? AND type = 'room_delete'";

  // --- people

  /** Returns false if that was decided before. */
  boolean choose(String person, long account) throws SQLException {
    return sql.update(
            "INSERT INTO chat_imported_person (id, account) VALUES (?, ?) ON CONFLICT (id) DO"
                + " UPDATE SET account = excluded.account WHERE chat_imported_person.account IS"
                + " DISTINCT FROM excluded.account",
            person,
            account)
        == 1;
  }

  /** Returns false if the person has a placeholder already. */
  boolean setPlaceholder(String person, long placeholder) throws SQLException {
    return sql.update(
            "INSERT INTO chat_imported_person (id, placeholder) VALUES (?, ?) ON CONFLICT (id) DO"
                + " UPDATE SET placeholder = excluded.placeholder WHERE"
                + " chat_imported_person.placeholder IS NULL",
            person,
            placeholder)
        == 1;
  }

  /** Returns empty unless this is a placeholder. */
  Optional<String> nameOfPlaceholder(long account) throws SQLException {
    return sql.first(
        "SELECT name FROM chat_account WHERE id = ? AND deleted_at = 0",
        row -> row.getString(1),
        account);
  }

  /** Returns whether an account has this name, or had it when it was deleted. */
  boolean isNameUsed(String name) throws SQLException {
    return sql.exists("SELECT 1 FROM chat_account WHERE lower(name) = ?", Statements.lower(name));
  }

  // --- messages

  /**
   * Where an event is, and whose it is.
   *
   * @param account the author's; 0 for none
   */
  record Row(long conversation, long account, String id) {}

  Optional<Row> row(long message) throws SQLException {
    return sql.first(
        "SELECT conversation, account, id FROM chat_event WHERE log_index = ?",
        row -> new Row(row.getLong(1), row.getLong(2), row.getString(3)),
        message);
  }

  /** Returns whether a conversation begins with a message that was written here before an index. */
  boolean beganHere(long conversation, long before) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_event WHERE log_index = (SELECT min(log_index) FROM chat_event WHERE"
            + " conversation = ? AND type = 'chat') AND log_index < ? AND NOT "
            + EventRows.IS_IMPORTED,
        conversation,
        before);
  }

  /** Returns a root and all events of its thread. */
  List<Long> eventsOfThread(long root) throws SQLException {
    return sql.list(
        "SELECT log_index FROM chat_event WHERE log_index = ? UNION ALL SELECT log_index FROM"
            + " chat_event WHERE thread = ? ORDER BY 1",
        row -> row.getLong(1),
        root,
        root);
  }

  // --- threads

  /** Returns the reply that has taken the place of a missing root. */
  Optional<Long> substitute(String root) throws SQLException {
    return sql.first(
        "SELECT root FROM chat_imported_thread WHERE id = ?", row -> row.getLong(1), root);
  }

  void setSubstitute(String root, long reply) throws SQLException {
    sql.update(
        "INSERT INTO chat_imported_thread (id, root) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET"
            + " root = excluded.root",
        root,
        reply);
  }

  void markStale(long root) throws SQLException {
    sql.update(
        "INSERT INTO chat_stale_thread (root) VALUES (?) ON CONFLICT (root) DO NOTHING", root);
  }

  /** Returns the first stale threads, and forgets them. */
  List<Long> takeStale(int max) throws SQLException {
    List<Long> roots =
        sql.list(
            "SELECT root FROM chat_stale_thread ORDER BY root LIMIT ?", row -> row.getLong(1), max);
    if (!roots.isEmpty()) {
      sql.update("DELETE FROM chat_stale_thread WHERE root <= ?", roots.getLast());
    }
    return roots;
  }
}
