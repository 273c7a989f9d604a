package dchat.chat.snapshot;

import dchat.storage.Statements;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Map;

/**
 * Converts the snapshot of 0.3.0 or earlier, which has no conversations yet. Its rows wait in
 * tables of their own, and the same script as in an upgrade copies them into the present ones.
 */
final class OlderSnapshot {
  static final byte VERSION = 1;

  /** The prefix of the tables in which the rows wait. The script expects it. */
  static final String PREFIX = "old_";

  /** The tables that were replaced, with their columns. */
  static final Map<String, String> TABLES =
      Map.of(
          "chat_room", "name TEXT, created_index BIGINT, created_at BIGINT, topic TEXT",
          "chat_event",
              "log_index BIGINT, type TEXT, id TEXT, author TEXT, room TEXT, text TEXT, at BIGINT,"
                  + " account BIGINT",
          "chat_dm",
              "log_index BIGINT, type TEXT, id TEXT, sender BIGINT, recipient BIGINT, low BIGINT,"
                  + " high BIGINT, text TEXT, at BIGINT",
          "chat_dm_pair", "low BIGINT, high BIGINT, last_index BIGINT",
          "chat_read_marker",
              "account BIGINT, conversation TEXT, marker BIGINT, changed_index BIGINT",
          "chat_room_setting", "room BIGINT, slow_mode BIGINT, retention TEXT, owner BIGINT",
          "chat_room_member", "room BIGINT, account BIGINT",
          "chat_hidden",
              "name TEXT, room BIGINT, first_index BIGINT, last_index BIGINT, for_members BIGINT,"
                  + " PRIMARY KEY (name, room)",
          "chat_deleted_room",
              "room BIGINT, name TEXT, created_at BIGINT, topic TEXT, private BIGINT, deleted_index"
                  + " BIGINT, deleted_at BIGINT");

  /** Both databases have the same text. */
  private static final String SCRIPT = "/db/chat/sqlite/V31__copy_conversations.sql";

  private OlderSnapshot() {}

  static void prepare(Statements sql) throws SQLException {
    for (Map.Entry<String, String> table : TABLES.entrySet()) {
      sql.execute("CREATE TABLE " + PREFIX + table.getKey() + " (" + table.getValue() + ")");
    }
  }

  static void drop(Statements sql) throws SQLException {
    for (String table : TABLES.keySet()) {
      sql.execute("DROP TABLE IF EXISTS " + PREFIX + table);
    }
  }

  /** Copies the waiting rows, if there are any. Call it after all other tables were filled. */
  static void convert(Statements sql) throws SQLException {
    if (sql.exists("SELECT 1 FROM " + PREFIX + "chat_room LIMIT 1")) {
      for (String statement : script().split(";\\R")) {
        sql.execute(statement);
      }
    }
  }

  private static String script() {
    try (InputStream in = OlderSnapshot.class.getResourceAsStream(SCRIPT)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("can't read " + SCRIPT, e);
    }
  }
}
