package dchat.chat.file;

import dchat.backup.Fingerprint;
import dchat.chat.SqlDialect;
import dchat.storage.Damage;
import dchat.storage.Statements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads the parts of files together with their checksums, and replaces damaged ones.
 *
 * <p>A part exists if it has bytes or a checksum. So neither the loss of its bytes nor their repair
 * changes the result of a rule.
 */
public record StoredParts(Statements sql) {
  private static final String OF_KEY = " WHERE file = ? AND number = ?";
  private static final String CHECKSUM = "SELECT checksum FROM chat_file_checksum" + OF_KEY;
  private static final String BYTES = "SELECT bytes FROM chat_file_part" + OF_KEY;

  /**
   * Returns a table expression with the {@code number} of each part of a file.
   *
   * @param file an SQL expression for the file's log index; it is used twice
   */
  public static String numbersOf(String file) {
    return ("(SELECT number FROM chat_file_part WHERE file = %1$s"
            + " UNION SELECT number FROM chat_file_checksum WHERE file = %1$s) numbers")
        .formatted(file);
  }

  /** Like {@link #numbersOf}, without the preview. Ends with a WHERE clause. */
  static String contentOf(String file) {
    return numbersOf(file) + " WHERE number >= 0";
  }

  /**
   * Returns an SQL expression for a value of the row in {@code table} with the key of {@code p}.
   */
  public static String lookUp(String value, String table) {
    return "(SELECT %s FROM %s o WHERE o.file = p.file AND o.number = p.number)"
        .formatted(value, table);
  }

  /** Returns an SQL condition: {@code table} has the key of {@code p}. */
  public static String isIn(String table) {
    return lookUp("count(*)", table) + " > 0";
  }

  /** PostgreSQL would turn NOT EXISTS into a join that reads the whole table for each page. */
  public static String isNotIn(String table) {
    return lookUp("count(*)", table) + " < 1";
  }

  /** Returns the next keys of the state in order, without reading any bytes. */
  public List<PartKey> keysAfter(PartKey last, int limit) throws SQLException {
    String page = "SELECT file, number FROM (%s) page";
    return sql.list(
        page.formatted(next("chat_file_part", isNotIn("received_part"), limit))
            + " UNION "
            + page.formatted(next("chat_file_checksum", "true", limit))
            + " ORDER BY file, number LIMIT "
            + limit,
        StoredParts::key,
        last.file(),
        last.number(),
        last.file(),
        last.number());
  }

  /**
   * Returns the next keys of one table in order.
   *
   * @param condition in SQL, about the row {@code p}
   */
  public List<PartKey> keysAfter(PartKey last, int limit, String table, String condition)
      throws SQLException {
    return sql.list(next(table, condition, limit), StoredParts::key, last.file(), last.number());
  }

  private static String next(String table, String condition, int limit) {
    return ("SELECT file, number FROM %s p WHERE (file, number) > (?, ?) AND %s"
            + " ORDER BY file, number LIMIT %s")
        .formatted(table, condition, limit);
  }

  /** Returns a file's fingerprint without reading its bytes, unless a part has no checksum yet. */
  public OptionalLong fingerprint(long file) throws SQLException {
    record Listed(long number, long checksum, boolean isUnknown) {}
    List<Listed> parts =
        sql.list(
            """
            SELECT number,
              (SELECT checksum FROM chat_file_checksum c WHERE c.file = ? AND c.number = numbers.number)
            FROM %s ORDER BY number
            """
                .formatted(numbersOf("?")),
            row -> new Listed(row.getLong(1), row.getLong(2), row.wasNull()),
            file,
            file,
            file);
    var fingerprint = new Fingerprint();
    parts.forEach(part -> fingerprint.add(part.number(), part.checksum()));
    return parts.stream().anyMatch(Listed::isUnknown)
        ? OptionalLong.empty()
        : OptionalLong.of(fingerprint.value());
  }

  /** Returns whether a part has lost its bytes on purpose, because its erasure is committed. */
  boolean isReleased(PartKey key) throws SQLException {
    return sql.exists("SELECT 1 FROM released_part" + OF_KEY, key.file(), key.number());
  }

  static PartKey key(ResultSet row) throws SQLException {
    return new PartKey(row.getLong(1), row.getLong(2));
  }

  /** Reads a part outside of a transaction. Returns empty if it doesn't exist. */
  public Optional<StoredPart> read(PartKey key) throws SQLException {
    try {
      return select(key);
    } catch (SQLException e) {
      requireDamage(e);
      return Optional.of(unreadable(key));
    }
  }

  /**
   * Reads a part and keeps the transaction usable if the part is unreadable. On SQLite, it can only
   * read from then on.
   */
  public Optional<StoredPart> readInTransaction(PartKey key) throws SQLException {
    if (SqlDialect.of(sql.connection()) == SqlDialect.SQLITE) {
      return read(key);
    }
    sql.execute("SAVEPOINT part");
    Optional<StoredPart> part;
    try {
      part = select(key);
    } catch (SQLException e) {
      requireDamage(e);
      sql.execute("ROLLBACK TO SAVEPOINT part");
      part = Optional.of(unreadable(key));
    }
    sql.execute("RELEASE SAVEPOINT part");
    return part;
  }

  /** Uses one statement, so that a part that is being erased doesn't look damaged. */
  private Optional<StoredPart> select(PartKey key) throws SQLException {
    return sql.first(
            "SELECT (" + CHECKSUM + "), (" + BYTES + ")",
            row -> {
              long value = row.getLong(1);
              OptionalLong checksum = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(value);
              byte[] bytes = row.getBytes(2);
              return bytes == null && checksum.isEmpty()
                  ? Optional.<StoredPart>empty()
                  : Optional.of(
                      new StoredPart(
                          key, checksum, Objects.requireNonNullElse(bytes, new byte[0])));
            },
            key.file(),
            key.number(),
            key.file(),
            key.number())
        .orElseThrow();
  }

  private StoredPart unreadable(PartKey key) throws SQLException {
    return new StoredPart(key, checksum(CHECKSUM, key), new byte[0]);
  }

  private OptionalLong checksum(String query, PartKey key) throws SQLException {
    return sql.first(query, row -> OptionalLong.of(row.getLong(1)), key.file(), key.number())
        .orElse(OptionalLong.empty());
  }

  private static void requireDamage(SQLException e) throws SQLException {
    if (!Damage.isIn(e)) {
      throw e;
    }
  }

  /** Returns the id by which clients know a file. */
  public Optional<String> idOf(long file) throws SQLException {
    return sql.first("SELECT id FROM chat_file WHERE log_index = ?", row -> row.getString(1), file);
  }

  /**
   * Replaces the bytes of a part in a transaction of its own, while entries are being applied. Does
   * nothing if the part has been erased or the bytes don't match its checksum.
   */
  public void replace(PartKey key, byte[] bytes) throws SQLException {
    // Erasure and the installation of a snapshot delete the checksum before the bytes, so this lock
    // keeps both out. SQLite locks the whole database when the transaction begins.
    boolean locksRows = SqlDialect.of(sql.connection()) == SqlDialect.POSTGRES;
    sql.begin();
    OptionalLong checksum = checksum(CHECKSUM + (locksRows ? " FOR UPDATE" : ""), key);
    if (checksum.isEmpty()) {
      sql.update("UPDATE chat_file_part SET bytes = ?" + OF_KEY, bytes, key.file(), key.number());
    } else if (checksum.getAsLong() == StoredPart.checksumOf(bytes)) {
      sql.update(
          "INSERT INTO chat_file_part (file, number, bytes) VALUES (?, ?, ?)"
              + " ON CONFLICT (file, number) DO UPDATE SET bytes = excluded.bytes",
          key.file(),
          key.number(),
          bytes);
    }
    sql.commit();
  }
}
