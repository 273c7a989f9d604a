package dchat.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Damages stored files as a failing disk does. A SQLite database must not be open in this process.
 */
public final class DiskDamage {
  private static final int PAGE_BYTES = 4096;

  private DiskDamage() {}

  /** Changes a byte where the database holds {@code content} from this offset on. */
  public static void changeByte(Path database, byte[] content, int offset) throws Exception {
    for (int at : find(database, content, offset)) {
      write(database, at, new byte[] {(byte) (content[offset] ^ 8)});
    }
    dropCaches(database);
  }

  /** Fills the page with zeros on which the database holds {@code content} from this offset on. */
  public static void zeroPage(Path database, byte[] content, int offset) throws Exception {
    for (int at : find(database, content, offset)) {
      write(database, at / PAGE_BYTES * PAGE_BYTES, new byte[PAGE_BYTES]);
    }
    dropCaches(database);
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

  /** Returns all places, because free pages keep an old copy after a snapshot was installed. */
  private static List<Integer> find(Path database, byte[] content, int offset)
      throws SQLException, IOException {
    execute(database, "PRAGMA wal_checkpoint(TRUNCATE)");
    String stored = Files.readString(database, ISO_8859_1);
    String wanted = new String(content, offset, 6, ISO_8859_1);
    List<Integer> places = new ArrayList<>();
    for (int at = stored.indexOf(wanted); at >= 0; at = stored.indexOf(wanted, at + 1)) {
      places.add(at);
    }
    assertThat(places).as("the places of the content in the database").isNotEmpty();
    return places;
  }

  /** After a commit of another connection, a running node reads its pages from the file again. */
  private static void dropCaches(Path database) throws SQLException {
    execute(database, "PRAGMA user_version = 0");
  }

  private static void execute(Path database, String statement) throws SQLException {
    String url = "jdbc:sqlite:" + database + "?busy_timeout=30000";
    try (var sql = new Statements(DriverManager.getConnection(url))) {
      sql.execute(statement);
    }
  }

  private static void write(Path database, int at, byte[] bytes) throws IOException {
    try (var file = new RandomAccessFile(database.toFile(), "rw")) {
      file.seek(at);
      file.write(bytes);
    }
  }
}
