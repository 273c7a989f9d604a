package dchat.chat.file;

import dchat.chat.SqlDialect;
import dchat.storage.SqliteDriver;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * Gives checksums to the parts that were stored before 0.4.0, in the order of their keys.
 *
 * <p>Each replica computes them from its own bytes. If those are wrong or unreadable, it stores
 * another checksum than its peers and continues. The comparison of the replicas then finds it.
 */
record ChecksumBackfill(Statements sql) {
  /** At most 4 MiB, so that messages hardly wait. */
  private static final int PARTS_AT_A_TIME = 32;

  /** Handles the next parts, and returns whether there were any. */
  boolean proceed() throws SQLException {
    PartKey last =
        sql.first("SELECT file, number FROM chat_file_backfill", StoredParts::key)
            .orElse(PartKey.BEFORE_ALL);
    List<PartKey> keys =
        new StoredParts(sql)
            .keysAfter(
                last, PARTS_AT_A_TIME, "chat_file_part", StoredParts.isNotIn("chat_file_checksum"));
    if (!keys.isEmpty()) {
      addChecksums(keys);
    }
    // All later parts are stored with a checksum, so they never need to be searched.
    PartKey reached = keys.size() < PARTS_AT_A_TIME ? PartKey.AFTER_ALL : keys.getLast();
    if (!reached.equals(last)) {
      sql.update(
          "INSERT INTO chat_file_backfill (only_row, file, number) VALUES (1, ?, ?)"
              + " ON CONFLICT (only_row) DO UPDATE SET file = excluded.file,"
              + " number = excluded.number",
          reached.file(),
          reached.number());
    }
    return !keys.isEmpty();
  }

  private void addChecksums(List<PartKey> keys) throws SQLException {
    var parts = new StoredParts(sql);
    if (SqlDialect.of(sql.connection()) == SqlDialect.POSTGRES) {
      for (PartKey key : keys) {
        addChecksum(key, parts.readInTransaction(key));
      }
      return;
    }
    // SQLite refuses all further writes of a transaction that has read a damaged page, so the batch
    // would fail forever. Another connection sees the same bytes, except those of this batch.
    String url = sql.connection().getMetaData().getURL();
    try (var other = new Statements(new SqliteDriver().connect(url, new Properties()))) {
      for (PartKey key : keys) {
        Optional<StoredPart> committed = new StoredParts(other).read(key);
        addChecksum(key, committed.isPresent() ? committed : parts.read(key));
      }
    }
  }

  private void addChecksum(PartKey key, Optional<StoredPart> part) throws SQLException {
    new FileTables(sql).addChecksum(key, part.map(StoredPart::bytes).orElse(new byte[0]));
  }
}
