package dchat.chat.snapshot;

import dchat.chat.SqlDialect;
import dchat.chat.file.PartKey;
import dchat.chat.file.StoredPart;
import dchat.chat.file.StoredParts;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the parts of files for a snapshot, without reading, copying or rewriting those that the
 * node already has.
 *
 * <p>A new part goes straight into {@code chat_file_part}. Until a snapshot is installed, a row of
 * {@code received_part} marks it as not being in the state. Both rows survive a restart, so the
 * next snapshot doesn't need to contain that part.
 *
 * <p>The queries use subqueries instead of joins, so that PostgreSQL looks up each key even without
 * statistics, and SQLite reads only indexes.
 */
final class IncomingParts {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingParts.class);

  /** The checksums of the snapshot's parts. */
  private static final String LISTED = "staged_chat_file_checksum";

  /** The keys of the parts whose bytes the snapshot has contained. */
  private static final String ARRIVED = "staged_arrived_part";

  /** Parts whose key means other bytes in the current state. There are none within one history. */
  private static final String CONFLICTING = "staged_chat_file_part";

  private static final String OF_KEY = " WHERE file = ? AND number = ?";
  private static final String REPLACE_BYTES =
      " ON CONFLICT (file, number) DO UPDATE SET bytes = excluded.bytes";

  /** Whether the node has the bytes of {@code p}, a row of {@link #LISTED}. */
  private static final String IS_HELD =
      "(%s AND %s AND coalesce(coalesce(%s, %s) = p.checksum, false))"
          .formatted(
              StoredParts.isIn("chat_file_part"),
              StoredParts.isNotIn("released_part"),
              StoredParts.lookUp("checksum", "received_part"),
              StoredParts.lookUp("checksum", "chat_file_checksum"));

  /** Whether the snapshot lacks {@code p}, a row of {@code chat_file_part}. */
  private static final String IS_OBSOLETE =
      StoredParts.isNotIn(LISTED) + " AND " + StoredParts.isNotIn(ARRIVED);

  private static final int KEYS_AT_A_TIME = 4096;

  /** At most 4 MiB, so that the write-ahead log stays short. */
  private static final int PARTS_PER_TRANSACTION = 32;

  private final Statements sql;
  private final StoredParts parts;

  IncomingParts(Statements sql) {
    this.sql = sql;
    parts = new StoredParts(sql);
  }

  void prepare(SqlDialect dialect) throws SQLException {
    dialect.createLike(sql, "released_part", ARRIVED);
  }

  void drop() throws SQLException {
    sql.execute("DROP TABLE IF EXISTS " + ARRIVED);
  }

  /** Returns the listed parts that the node lacks. Reads no bytes of files. */
  PartRanges missing() throws SQLException {
    record Listed(PartKey key, boolean isHeld) {}
    var ranges = new PartRanges();
    PartKey previous = PartKey.BEFORE_ALL;
    long held = 0;
    long lacking = 0;
    List<Listed> page;
    do {
      page =
          sql.list(
              ("SELECT file, number, %s FROM %s p WHERE (file, number) > (?, ?)"
                      + " ORDER BY file, number LIMIT %s")
                  .formatted(IS_HELD, LISTED, KEYS_AT_A_TIME),
              row -> new Listed(new PartKey(row.getLong(1), row.getLong(2)), row.getBoolean(3)),
              previous.file(),
              previous.number());
      for (Listed listed : page) {
        if (listed.isHeld()) {
          held++;
        } else {
          lacking++;
          ranges.add(previous, listed.key());
        }
        previous = listed.key();
      }
    } while (page.size() == KEYS_AT_A_TIME);
    LOG.info("this node has {} parts of the snapshot's files, and fetches {}", held, lacking);
    return ranges;
  }

  /**
   * Frees the space of the parts that the snapshot lacks, because the disk may not hold them
   * together with the new ones. Their erasure is committed. A part of the state keeps its row and
   * its checksum, so rules and hashes give the same results if no snapshot is installed after all.
   */
  void releaseObsolete() throws SQLException {
    deleteReceived(IS_OBSOLETE);
    inTransactions(
        "chat_file_part",
        String.join(
            " AND ",
            IS_OBSOLETE,
            StoredParts.isIn("chat_file_checksum"),
            StoredParts.isNotIn("released_part")),
        key -> {
          update("INSERT INTO released_part (file, number) VALUES (?, ?)", key);
          put("chat_file_part", key, new byte[0]);
        });
  }

  /** Stores a part of the snapshot, in the caller's transaction. */
  void store(PartKey key, byte[] bytes) throws SQLException {
    update("INSERT INTO " + ARRIVED + " (file, number) VALUES (?, ?)", key);
    long checksum = StoredPart.checksumOf(bytes);
    Optional<Long> received =
        sql.first(
            "SELECT checksum FROM received_part" + OF_KEY,
            row -> row.getLong(1),
            key.file(),
            key.number());
    if (received.equals(Optional.of(checksum))) {
      return;
    }
    Optional<StoredPart> own =
        received.isPresent() ? Optional.empty() : parts.readInTransaction(key);
    if (own.isEmpty()) {
      put("chat_file_part", key, bytes);
      sql.update(
          "INSERT INTO received_part (file, number, checksum) VALUES (?, ?, ?)"
              + " ON CONFLICT (file, number) DO UPDATE SET checksum = excluded.checksum",
          key.file(),
          key.number(),
          checksum);
    } else if (bytes.length == 0 || !Arrays.equals(own.get().bytes(), bytes)) {
      boolean repairs = own.get().checksum().isPresent() && own.get().matches(bytes);
      put(repairs ? "chat_file_part" : CONFLICTING, key, bytes);
      if (repairs) {
        update("DELETE FROM released_part" + OF_KEY, key);
      }
    }
  }

  /** Refuses a snapshot that would leave a hole. Call it before the state changes. */
  void requireComplete() throws SQLException {
    refuseAny(LISTED, StoredParts.isNotIn(ARRIVED) + " AND NOT " + IS_HELD);
    // Applying an entry discards what has arrived.
    refuseAny(
        ARRIVED,
        StoredParts.isNotIn("chat_file_part") + " AND " + StoredParts.isNotIn(CONFLICTING));
  }

  private void refuseAny(String table, String condition) throws SQLException {
    List<PartKey> lacking = parts.keysAfter(PartKey.BEFORE_ALL, 1, table, condition);
    if (!lacking.isEmpty()) {
      throw new SQLException(
          "it lacks part %d of the file at log index %d"
              .formatted(lacking.getFirst().number(), lacking.getFirst().file()));
    }
  }

  /** Makes the snapshot's parts those of the state, in the caller's transaction. */
  void install() throws SQLException {
    PartKey last = PartKey.BEFORE_ALL;
    List<PartKey> obsolete;
    do {
      obsolete = parts.keysAfter(last, KEYS_AT_A_TIME, "chat_file_part", IS_OBSOLETE);
      for (PartKey key : obsolete) {
        update("DELETE FROM chat_file_part" + OF_KEY, key);
        last = key;
      }
    } while (obsolete.size() == KEYS_AT_A_TIME);
    // Without WHERE, SQLite takes ON for the beginning of a join condition.
    sql.execute(
        "INSERT INTO chat_file_part SELECT * FROM " + CONFLICTING + " WHERE true" + REPLACE_BYTES);
    sql.execute("DELETE FROM received_part");
    sql.execute("DELETE FROM released_part");
  }

  boolean hasReceived() throws SQLException {
    return sql.exists("SELECT 1 FROM received_part LIMIT 1");
  }

  void discardReceived() throws SQLException {
    deleteReceived("true");
  }

  private void deleteReceived(String condition) throws SQLException {
    inTransactions(
        "received_part",
        condition,
        key -> {
          update("DELETE FROM chat_file_part" + OF_KEY, key);
          update("DELETE FROM received_part" + OF_KEY, key);
        });
  }

  private interface Change {
    void make(PartKey key) throws SQLException;
  }

  private void inTransactions(String table, String condition, Change change) throws SQLException {
    List<PartKey> keys =
        parts.keysAfter(PartKey.BEFORE_ALL, PARTS_PER_TRANSACTION, table, condition);
    while (!keys.isEmpty()) {
      sql.begin();
      try {
        for (PartKey key : keys) {
          change.make(key);
        }
        sql.commit();
      } finally {
        sql.connection().rollback();
        sql.connection().setAutoCommit(true);
      }
      keys = parts.keysAfter(keys.getLast(), PARTS_PER_TRANSACTION, table, condition);
    }
  }

  private void put(String table, PartKey key, byte[] bytes) throws SQLException {
    sql.update(
        "INSERT INTO " + table + " (file, number, bytes) VALUES (?, ?, ?)" + REPLACE_BYTES,
        key.file(),
        key.number(),
        bytes);
  }

  private void update(String statement, PartKey key) throws SQLException {
    sql.update(statement, key.file(), key.number());
  }
}
