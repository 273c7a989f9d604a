package dchat.chat.snapshot;

import dchat.chat.command.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Hashes the replicated tables. Equal rows give equal hashes on SQLite and PostgreSQL. Nodes with
 * the same schema compare these hashes, so the method may change only together with the schema.
 *
 * <p>A table's hash is the sum of the first 128 bits of each row's SHA-256. A sum doesn't depend on
 * the order of the rows, so the database needn't sort them.
 */
public final class TableHashes {

  /** The names of the replicated tables. */
  public static final List<String> TABLES = SnapshotRows.TABLES;

  /** Reading gigabytes of files would take too long, so their checksums stand in for them. */
  public static final String CONTENT_OF_FILES = "chat_file_part";

  /** The hash of a table without rows. */
  public static final String EMPTY = "0".repeat(32);

  private static final byte NULL = 0;
  private static final byte NUMBER = 1;
  private static final byte BYTES = 2;

  private TableHashes() {}

  /** Returns the hash of each table. Call it in a transaction if another connection writes. */
  public static SortedMap<String, String> of(Connection connection) throws SQLException {
    SortedMap<String, String> hashes = new TreeMap<>();
    for (String table : TABLES) {
      hashes.put(table, of(connection, table, () -> {}));
    }
    return hashes;
  }

  /**
   * Returns the hash of one table.
   *
   * @param afterRow may pause, or throw to end the work
   */
  public static String of(Connection connection, String table, Runnable afterRow)
      throws SQLException {
    String columns = CONTENT_OF_FILES.equals(table) ? "file, number" : "*";
    MessageDigest digest = Sha256.newDigest();
    ByteBuffer prefix = ByteBuffer.allocate(1 + Long.BYTES);
    long high = 0;
    long low = 0;
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT " + columns + " FROM " + table)) {
      boolean[] numeric = numericColumns(row.getMetaData());
      while (row.next()) {
        for (int i = 0; i < numeric.length; i++) {
          byte[] bytes = numeric[i] ? null : row.getBytes(i + 1);
          long number = numeric[i] ? row.getLong(i + 1) : 0;
          if (bytes != null) {
            digest.update(prefix.clear().put(BYTES).putLong(bytes.length).flip());
            digest.update(bytes);
          } else if (numeric[i] && (number != 0 || !row.wasNull())) {
            digest.update(prefix.clear().put(NUMBER).putLong(number).flip());
          } else {
            digest.update(NULL);
          }
        }
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        high += hash.getLong();
        low += hash.getLong();
        afterRow.run();
      }
    }
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }

  /** All other columns contain text or bytes. Both drivers return text as UTF-8. */
  private static boolean[] numericColumns(ResultSetMetaData columns) throws SQLException {
    boolean[] numeric = new boolean[columns.getColumnCount()];
    for (int i = 0; i < numeric.length; i++) {
      numeric[i] = columns.getColumnTypeName(i + 1).toLowerCase(Locale.ROOT).contains("int");
    }
    return numeric;
  }
}
