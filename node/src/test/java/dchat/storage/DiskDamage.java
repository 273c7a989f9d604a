package dchat.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dchat.process.Await;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Damages stored files as a failing disk does. A SQLite database must not be open in this process.
 */
public final class DiskDamage {
  private static final int PAGE_BYTES = 4096;

  /** Finds the offsets of some content in a database's file. */
  private interface Search {
    List<Integer> places(Statements sql) throws SQLException, IOException;
  }

  private DiskDamage() {}

  /** Changes a byte where the database holds {@code content} from this offset on. */
  public static void changeByte(Path database, byte[] content, int offset) throws Exception {
    byte[] changed = {(byte) (content[offset] ^ 8)};
    overwrite(database, sql -> find(database, content, offset), changed);
  }

  /** Fills the page with zeros on which the database holds {@code content} from this offset on. */
  public static void zeroPage(Path database, byte[] content, int offset) throws Exception {
    overwrite(database, sql -> find(database, content, offset), new byte[PAGE_BYTES]);
  }

  /**
   * Fills the page with zeros that holds a table's first rows. Unlike the last overflow page of a
   * large row, which {@link #zeroPage} may hit, such a page keeps SQLite from deleting them.
   */
  public static void zeroFirstLeaf(Path database, String table) throws Exception {
    String leaves =
        "SELECT pgoffset FROM dbstat WHERE name = ? AND pagetype = 'leaf' ORDER BY path";
    overwrite(
        database,
        sql -> {
          List<Integer> places = sql.list(leaves, row -> row.getInt(1), table);
          // New rows go to the last leaf, so they would fail.
          return places.size() > 1 ? places.subList(0, 1) : List.of();
        },
        new byte[PAGE_BYTES]);
  }

  /**
   * Adds a stray chunk to each large part of a file, so that reading it fails. A deleted chunk
   * would stay readable until its page is pruned, which any open transaction can delay.
   */
  public static void corruptChunks(PostgresServer server, String database) {
    // PostgreSQL lets nobody change a TOAST table, so it is an ordinary one for a moment.
    server.sql(
        database,
        """
        DO $$ DECLARE chunks regclass; BEGIN
          SELECT reltoastrelid INTO chunks FROM pg_class WHERE relname = 'chat_file_part';
          UPDATE pg_class SET relkind = 'r' WHERE oid = chunks;
          EXECUTE format('INSERT INTO %1$s SELECT chunk_id, 1000, chunk_data FROM %1$s'
            || ' WHERE chunk_seq = 3', chunks);
          UPDATE pg_class SET relkind = 't' WHERE oid = chunks;
        END $$\
        """);
  }

  /**
   * Replaces each aligned block that holds the content. Keeps the write lock meanwhile: if a
   * running node changed the same page, its intact copy would replace the damaged one.
   */
  private static void overwrite(Path database, Search search, byte[] block)
      throws SQLException, IOException {
    String url = "jdbc:sqlite:" + database + "?busy_timeout=30000";
    try (var sql = new Statements(DriverManager.getConnection(url))) {
      List<Integer> places =
          Await.value(
              "the content is in " + database + ", and its write-ahead log is empty",
              Duration.ofMinutes(1),
              () -> lockAndFind(sql, database, search));
      for (int at : places) {
        write(database, at / block.length * block.length, block);
      }
      // After a commit of another connection, a running node reads its pages from the file again.
      sql.execute("PRAGMA user_version = 0");
      sql.execute("COMMIT");
    }
  }

  /** Keeps the write lock only if it returns places. */
  private static Optional<List<Integer>> lockAndFind(Statements sql, Path database, Search search) {
    try {
      sql.execute("PRAGMA wal_checkpoint(TRUNCATE)");
      sql.execute("BEGIN IMMEDIATE");
      boolean isLogEmpty = new File(database + "-wal").length() == 0;
      List<Integer> places = isLogEmpty ? search.places(sql) : List.of();
      if (places.isEmpty()) {
        sql.execute("ROLLBACK");
        return Optional.empty();
      }
      return Optional.of(places);
    } catch (SQLException | IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns all places, because free pages keep an old copy after a snapshot was installed. */
  private static List<Integer> find(Path database, byte[] content, int offset) throws IOException {
    String wanted = new String(content, offset, 6, ISO_8859_1);
    String stored = Files.readString(database, ISO_8859_1);
    List<Integer> places = new ArrayList<>();
    for (int at = stored.indexOf(wanted); at >= 0; at = stored.indexOf(wanted, at + 1)) {
      places.add(at);
    }
    return places;
  }

  private static void write(Path database, int at, byte[] bytes) throws IOException {
    try (var file = new RandomAccessFile(database.toFile(), "rw")) {
      file.seek(at);
      file.write(bytes);
    }
  }
}
