package dchat.chat.health;

import dchat.chat.command.HealthCommand.RecordFolder;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the matters and what is known of backups, in the transaction of its connection. */
record HealthTables(Statements sql) {
  /** A script may use another folder every night. */
  private static final int MAX_FOLDERS = 100;

  List<StoredMatter> matters() throws SQLException {
    return sql.list(StoredMatter.SELECT_ALL, StoredMatter::read);
  }

  /** Replaces all rows. There are few, and they rarely change. */
  void replace(List<StoredMatter> matters) throws SQLException {
    sql.update("DELETE FROM chat_matter");
    for (int place = 0; place < matters.size(); place++) {
      StoredMatter stored = matters.get(place);
      sql.update(
          "INSERT INTO chat_matter (place, name, text, advice, opened_at, ending, warned)"
              + " VALUES (?, ?, ?, ?, ?, ?, ?)",
          place,
          stored.name(),
          stored.matter().text(),
          stored.matter().advice(),
          stored.openedAtMillis(),
          stored.ending(),
          stored.warned().stream().map(String::valueOf).collect(Collectors.joining(",")));
    }
  }

  /** Begins to count the time without a backup, unless that has begun. */
  void expectBackups(long atMillis) throws SQLException {
    sql.update(
        "INSERT INTO chat_backup (only_row, made, at) VALUES (1, 0, ?)"
            + " ON CONFLICT (only_row) DO NOTHING",
        atMillis);
  }

  void recordFolder(RecordFolder folder, long index) throws SQLException {
    sql.update(
        "DELETE FROM chat_backup_folder WHERE machine = ? AND path = ?",
        folder.machine(),
        folder.path());
    sql.update(
        "INSERT INTO chat_backup_folder (log_index, machine, path, backups) VALUES (?, ?, ?, ?)",
        index,
        folder.machine(),
        folder.path(),
        folder.backups().stream().map(String::valueOf).collect(Collectors.joining(",")));
    sql.update(
        """
        DELETE FROM chat_backup_folder WHERE log_index NOT IN
          (SELECT log_index FROM chat_backup_folder ORDER BY log_index DESC LIMIT ?)
        """,
        MAX_FOLDERS);
  }

  void recordBackup(long atMillis) throws SQLException {
    sql.update(
        "INSERT INTO chat_backup (only_row, made, at) VALUES (1, 1, ?)"
            + " ON CONFLICT (only_row) DO UPDATE SET made = 1, at = excluded.at",
        atMillis);
  }
}
