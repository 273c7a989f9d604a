package dchat.export;

import dchat.backup.BackupContent;
import dchat.backup.BackupFormat;
import dchat.backup.BackupHeader;
import dchat.backup.UnusableBackup;
import dchat.chat.ChatStorageException;
import dchat.chat.file.PartKey;
import dchat.chat.file.StoredPart;
import dchat.chat.snapshot.OlderBackup;
import dchat.chat.snapshot.SnapshotRows;
import dchat.storage.RowInserts;
import dchat.storage.Statements;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/**
 * A backup's tables in a temporary database, migrated to the present schema. The bytes of files
 * stay in the backup, because a copy would need their space once more. The table {@code
 * export_part} says where they are.
 */
final class BackupTables implements AutoCloseable {
  /** Credentials, and large tables that an export doesn't read. */
  private static final Set<String> SKIPPED =
      Set.of(
          "chat_password",
          "chat_session",
          "chat_two_factor",
          "chat_invitation",
          "chat_reset",
          "chat_push",
          "chat_mail",
          "chat_mail_next",
          "chat_mail_request",
          "chat_push_sender",
          "chat_hook_target",
          "chat_accepted",
          "chat_activity",
          "chat_mention",
          "chat_file_checksum");

  private static final String PARTS = "chat_file_part";

  /** Handles one row. */
  interface Visitor {
    void visit(ResultSet row) throws SQLException, IOException;
  }

  private final Path file;
  private final BackupHeader header;
  private final Statements sql;

  /** The parts of many small files may be in one chunk of rows. */
  private List<SnapshotRows.Row> lastChunk = List.of();

  private long lastPosition = -1;
  private String lastSource = "";

  private BackupTables(Path file, BackupHeader header, DataSource database) throws SQLException {
    this.file = file;
    this.header = header;
    sql = Statements.open(database);
  }

  /**
   * Reads and checks the whole backup.
   *
   * @param database the file to create
   * @throws UnusableBackup if it is damaged, or this version can't read it
   */
  static BackupTables load(Path file, Path database, Progress progress)
      throws IOException, SQLException {
    BackupContent content = BackupContent.of(file);
    BackupHeader header = content.header();
    if (header.isEmpty()) {
      throw new UnusableBackup(file + " is the backup of an empty cluster");
    }
    progress.begin("Reading " + file, content.bytes());
    DataSource source = withoutJournal(database);
    Flyway toPresent = migrations(source).load();
    requireKnownSchema(file, header.schema(), toPresent.info().all());
    migrations(source).target(header.schema()).load().migrate();
    var tables = new BackupTables(file, header, source);
    try {
      tables.fill(content, progress);
      toPresent.migrate();
      return tables;
    } catch (SQLException | RuntimeException e) {
      tables.close();
      throw e;
    }
  }

  private static DataSource withoutJournal(Path database) {
    var config = new SQLiteConfig();
    config.setJournalMode(SQLiteConfig.JournalMode.OFF);
    config.setSynchronous(SQLiteConfig.SynchronousMode.OFF);
    config.setCacheSize(-16 * 1024);
    config.setGetGeneratedKeys(false);
    var source = new SQLiteDataSource(config);
    source.setUrl("jdbc:sqlite:" + database.toUri());
    return source;
  }

  private static FluentConfiguration migrations(DataSource source) {
    return Flyway.configure(BackupTables.class.getClassLoader())
        .dataSource(source)
        .locations("classpath:db/chat/sqlite")
        .group(true);
  }

  private static void requireKnownSchema(Path file, String schema, MigrationInfo[] known) {
    int present = known[known.length - 1].getVersion().getMajor().intValue();
    int version = schema.matches("[0-9]{1,9}") ? Integer.parseInt(schema) : Integer.MAX_VALUE;
    if (version > present || version < OlderBackup.OLDEST_SCHEMA) {
      // Damage to the header is the likelier cause, so report that first.
      BackupFormat.check(file);
      throw new UnusableBackup(
          version > present
              ? file + " was written by a newer DChat; export it with that version"
              : file + " is older than DChat 0.2.0; upgrade its cluster and make a new backup");
    }
  }

  private void fill(BackupContent content, Progress progress) throws SQLException {
    sql.begin();
    for (String table :
        sql.list(
            "SELECT name FROM sqlite_master WHERE type = 'table' AND name GLOB 'chat_*'",
            row -> row.getString(1))) {
      // Migrations have added the first rows, such as the room general.
      sql.execute("DELETE FROM " + table);
    }
    sql.execute(
        """
        CREATE TABLE export_part (file INTEGER, number INTEGER, size INTEGER, checksum INTEGER,
          source TEXT, position INTEGER, length INTEGER, PRIMARY KEY (file, number)) WITHOUT ROWID
        """);
    long[] left = {content.bytes()};
    content.read(
        (chunk, source, position) -> {
          store(chunk, source.toString(), position);
          left[0] -= chunk.length;
          progress.add(chunk.length);
        });
    progress.add(left[0]);
    sql.commit();
    sql.connection().setAutoCommit(true);
  }

  private void store(byte[] chunk, String source, long position) {
    try (var inserts = new RowInserts(sql.connection())) {
      for (SnapshotRows.Row row : decode(chunk)) {
        List<Object> cells = row.cells();
        if (row.table().equals(PARTS)) {
          if (cells.get(1).equals(PartKey.PREVIEW)) {
            continue;
          }
          byte[] bytes = (byte[]) cells.get(2);
          long checksum = StoredPart.checksumOf(bytes);
          inserts.add(
              "export_part",
              List.of(
                  cells.get(0),
                  cells.get(1),
                  bytes.length,
                  checksum,
                  source,
                  position,
                  chunk.length));
        } else if (!SKIPPED.contains(row.table())) {
          inserts.add(row.table(), cells);
        }
      }
      inserts.flush();
    } catch (SQLException e) {
      throw new ChatStorageException("the backup's rows couldn't be stored", e);
    }
  }

  private List<SnapshotRows.Row> decode(byte[] chunk) {
    try {
      return SnapshotRows.decode(chunk);
    } catch (IllegalArgumentException e) {
      throw new UnusableBackup("can't read " + file + ": " + e.getMessage());
    }
  }

  BackupHeader header() {
    return header;
  }

  Statements sql() {
    return sql;
  }

  /** Returns the result of a query for one number. */
  long number(String query) throws SQLException {
    return sql.first(query, row -> row.getLong(1)).orElseThrow();
  }

  /** Visits the rows of a query without holding them in memory. */
  void each(String query, Visitor visitor, Object... values) throws SQLException, IOException {
    try (PreparedStatement statement = sql.connection().prepareStatement(query)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          visitor.visit(row);
        }
      }
    }
  }

  /** Copies a shared file, whose parts may lie anywhere in the backup of an earlier release. */
  void copy(long shared, OutputStream out, Progress progress) throws SQLException, IOException {
    each(
        """
        SELECT number, checksum, source, position, length FROM export_part
        WHERE file = ? ORDER BY number
        """,
        part -> {
          List<Object> key = List.of(shared, part.getLong(1));
          long checksum = part.getLong(2);
          byte[] bytes =
              chunk(part.getString(3), part.getLong(4), part.getInt(5)).stream()
                  .filter(row -> row.table().equals(PARTS) && row.cells().subList(0, 2).equals(key))
                  .map(row -> (byte[]) row.cells().get(2))
                  .filter(found -> StoredPart.checksumOf(found) == checksum)
                  .findFirst()
                  .orElseThrow(() -> new UnusableBackup(file + " has changed during the export"));
          out.write(bytes);
          progress.add(bytes.length);
        },
        shared);
  }

  private List<SnapshotRows.Row> chunk(String source, long position, int length) {
    if (position != lastPosition || !source.equals(lastSource)) {
      byte[] bytes = new byte[length];
      try (var backup = new RandomAccessFile(source, "r")) {
        backup.seek(position);
        backup.readFully(bytes);
      } catch (IOException e) {
        throw new UnusableBackup("can't read " + source + " again: " + e);
      }
      lastChunk = decode(bytes);
      lastPosition = position;
      lastSource = source;
    }
    return lastChunk;
  }

  @Override
  public void close() throws SQLException {
    sql.close();
  }
}
