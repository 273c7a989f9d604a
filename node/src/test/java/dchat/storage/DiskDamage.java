package dchat.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;

/** Damages stored files as a failing disk does. A SQLite database must be closed meanwhile. */
public final class DiskDamage {
  private static final int PAGE_BYTES = 4096;

  private DiskDamage() {}

  /** Changes a byte where the database holds {@code content} from this offset on. */
  public static void changeByte(Path database, byte[] content, int offset) throws Exception {
    byte[] stored = checkpointed(database);
    stored[find(stored, content, offset)] ^= 8;
    Files.write(database, stored);
  }

  /** Fills the page with zeros on which the database holds {@code content} from this offset on. */
  public static void zeroPage(Path database, byte[] content, int offset) throws Exception {
    byte[] stored = checkpointed(database);
    int page = find(stored, content, offset) / PAGE_BYTES * PAGE_BYTES;
    Arrays.fill(stored, page, page + PAGE_BYTES, (byte) 0);
    Files.write(database, stored);
  }

  /** Removes a piece of each large part of a file, so that reading it fails. */
  public static void loseChunks(PostgresServer server, String database) {
    // PostgreSQL lets nobody change a TOAST table, so it is an ordinary one for a moment.
    server.sql(
        database,
        """
        DO $$ DECLARE chunks regclass; BEGIN
          SELECT reltoastrelid INTO chunks FROM pg_class WHERE relname = 'chat_file_part';
          UPDATE pg_class SET relkind = 'r' WHERE oid = chunks;
          EXECUTE 'DELETE FROM ' || chunks || ' WHERE chunk_seq = 3';
          UPDATE pg_class SET relkind = 't' WHERE oid = chunks;
        END $$\
        """);
  }

  private static byte[] checkpointed(Path database) throws SQLException, IOException {
    try (var sql = new Statements(DriverManager.getConnection("jdbc:sqlite:" + database))) {
      sql.execute("PRAGMA wal_checkpoint(TRUNCATE)");
    }
    return Files.readAllBytes(database);
  }

  private static int find(byte[] stored, byte[] content, int offset) {
    int at = new String(stored, ISO_8859_1).indexOf(new String(content, offset, 12, ISO_8859_1));
    assertThat(at).as("the place of the content in the database").isPositive();
    return at;
  }
}
