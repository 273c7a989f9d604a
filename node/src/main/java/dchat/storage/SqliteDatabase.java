package dchat.storage;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;
import org.sqlite.SQLiteConfig;

/** One SQLite database in WAL mode. */
public final class SqliteDatabase implements Database {
  private static final byte[] HEADER = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);
  private static final int MAX_READERS = 8;

  /** After a checkpoint, the write-ahead log shrinks to this size. It never does by itself. */
  private static final int LARGEST_IDLE_LOG_BYTES = 64 << 20;

  private static final long BUSY_TIMEOUT_MILLIS = 5_000;

  /** The page cache of each connection, outside the heap. Allocated only as needed. */
  private static final int CACHE_KIBIBYTES = 8 * 1024;

  private final Path file;
  private final Durability durability;
  private final HikariDataSource writer = new HikariDataSource();
  private final HikariDataSource reader = new HikariDataSource();
  private final LongReads snapshots = new LongReads(this::logBytes);
  private String schemaVersion = "";
  private volatile Optional<WriteAheadLog> heldLog = Optional.empty();

  SqliteDatabase(Path file, Durability durability) {
    this.file = file;
    this.durability = durability;
    // Both pools open their first connection on first use.
    configure(writer, "write", url("IMMEDIATE"), 1, 1);
    configure(reader, "read", url("DEFERRED"), 1, MAX_READERS);
    configure(snapshots, "snapshot", url("DEFERRED"), 0, MAX_SNAPSHOTS);
    for (HikariDataSource reading : List.of(reader, snapshots)) {
      reading.setConnectionInitSql("PRAGMA query_only = 1");
    }
  }

  /**
   * Returns a URL for libraries with their own connection pool; needs {@link SqliteDriver}. Its
   * connections have this database's durability, and their transactions take the write lock when
   * they begin.
   */
  public String jdbcUrl() {
    return url("IMMEDIATE");
  }

  /** {@inheritDoc} A transaction takes the write lock when it begins. */
  @Override
  public DataSource writer() {
    return writer;
  }

  @Override
  public DataSource reader() {
    return reader;
  }

  @Override
  public DataSource snapshots() {
    return snapshots;
  }

  /** SQLite has no locks on this file, so closing it here releases none. */
  @Override
  public long flushLog() {
    try (var log = FileChannel.open(WriteAheadLog.fileOf(file), StandardOpenOption.WRITE)) {
      log.force(false);
      return log.size();
    } catch (IOException e) {
      // No commit depends on this, and the next one reports a disk that has failed.
      return 0;
    }
  }

  @Override
  public void requireSpace() {
    // Less than uploads leave free, so that a node can copy a peer whose disk has the same size.
    long reserve = Math.min(FreeSpace.reserve(file.toFile().getTotalSpace()) / 2, 128 << 20);
    long lacking = reserve - file.toFile().getUsableSpace();
    if (lacking > 0) {
      try (UnusedPages unused = unusedPages()) {
        if (unused.bytes() < lacking) {
          throw new StorageException("the disk of " + file + " is almost full. Free some space");
        }
      }
    }
  }

  @Override
  public String schemaVersion() {
    return schemaVersion;
  }

  @Override
  public Map<String, String> slick() {
    return Map.of("db.url", jdbcUrl());
  }

  Path file() {
    return file;
  }

  boolean exists() {
    return Files.exists(file);
  }

  /** Returns whether anything was ever written. An interrupted first start leaves an empty file. */
  boolean hasContent() {
    return file.toFile().length() > 0;
  }

  void refuseIfNotADatabase() {
    if (!exists()) {
      return;
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(HEADER.length);
      // An empty file is fine: a crash between creating and marking a database leaves one.
      if (start.length > 0 && !Arrays.equals(start, HEADER)) {
        throw new StorageException(file + " isn't a database");
      }
    } catch (IOException e) {
      throw new StorageException("can't read " + file + ": " + DataFolder.reason(e), e);
    }
  }

  /**
   * Checks the owner without changing anything, because another program's database must not even be
   * switched to WAL.
   */
  void refuseOtherThan(Identity owner) {
    refuseOtherThan(owner, file.toString());
  }

  /**
   * Reads only the main file, because even a read-only connection creates the log and its index.
   */
  void refuseOtherThanWithoutLog(Identity owner) {
    refuseOtherThan(owner, file.toUri() + "?immutable=1");
  }

  private void refuseOtherThan(Identity owner, String source) {
    if (!exists()) {
      return;
    }
    SQLiteConfig readOnly = new SQLiteConfig();
    readOnly.setReadOnly(true);
    try (Statements sql = connect("jdbc:sqlite:" + source, readOnly.toProperties())) {
      if (sql.exists(
          "SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = ?", IdentityMark.TABLE)) {
        Optional<Identity> found = IdentityMark.read(sql);
        if (found.filter(Identity::isUnset).isPresent()) {
          refuseFormerCluster(found.get(), owner);
        } else if (found.isPresent() && !found.get().equals(owner)) {
          throw new StorageException(file + " belongs to " + found.get() + ", not to " + owner);
        }
      } else if (sql.exists("SELECT 1 FROM sqlite_master")) {
        throw new StorageException(file + " belongs to another program");
      }
    } catch (SQLException e) {
      throw unusable(e);
    }
  }

  private void refuseFormerCluster(Identity found, Identity owner) {
    if (!owner.isUnset() && found.clusterName().equals(owner.clusterName())) {
      throw new StorageException(
          "%s was restored from a backup of cluster %s: it starts a new cluster, which needs another"
                  .formatted(file.getParent(), found.clusterName())
              + " name (--cluster-name, or dchat.node.cluster-name)");
    }
  }

  /** Creates missing tables. Marks the owner first, so that no table exists without one. */
  void prepare(Identity owner) {
    prepare(owner, MigrationVersion.LATEST);
  }

  private void prepare(Identity owner, MigrationVersion schema) {
    boolean isNew = !hasContent();
    String name = file.getFileName().toString().replace(".db", "");
    try (Statements sql = connect(jdbcUrl(), new Properties())) {
      assertDurability(sql);
      // Each commit then returns the pages that it frees. The other databases soon reuse theirs.
      if (name.equals("chat") && !sql.exists("SELECT 1 FROM sqlite_master")) {
        sql.execute("PRAGMA auto_vacuum = FULL");
        // Switching to WAL has written the first page, so the setting needs a rewrite.
        sql.execute("VACUUM");
      }
      IdentityMark.put(sql, owner);
    } catch (SQLException e) {
      throw unusable(e);
    }
    schemaVersion =
        Migrations.apply(
            Flyway.configure(getClass().getClassLoader())
                .dataSource(jdbcUrl(), null, null)
                .target(schema),
            name + "/sqlite",
            file.toString());
    try (Statements sql = connect(jdbcUrl(), new Properties())) {
      OldDeletions.overwrite(file, sql, isNew);
    } catch (SQLException e) {
      throw unusable(e);
    }
  }

  /** Replaces {@link #prepare} for a copy of a database that was prepared already. */
  void assumePrepared(String versionOfOriginal) {
    schemaVersion = versionOfOriginal;
  }

  /**
   * Deletes the file and creates it again. Connections in use see the old file until they are
   * returned.
   */
  void renew(Identity owner) {
    renew(owner, MigrationVersion.LATEST);
  }

  /** Does the same, but stops migrating at this version of the schema. */
  void renew(Identity owner, MigrationVersion schema) {
    try {
      for (String suffix : List.of("", "-wal", "-shm")) {
        Files.deleteIfExists(file.resolveSibling(file.getFileName() + suffix));
      }
    } catch (IOException e) {
      throw new StorageException("can't delete " + file + ": " + DataFolder.reason(e), e);
    }
    prepare(owner, schema);
    // Only now, because a connection opened before the deletion would read the old file forever.
    for (HikariDataSource pool : List.of(snapshots, reader, writer)) {
      Optional.ofNullable(pool.getHikariPoolMXBean())
          .ifPresent(HikariPoolMXBean::softEvictConnections);
    }
  }

  UnusedPages unusedPages() {
    try {
      return new UnusedPages(
          connect(url("DEFERRED"), new Properties()).connection(), file.toFile()::length);
    } catch (SQLException e) {
      throw unusable(e);
    }
  }

  /** Keeps the write-ahead log in its place until {@link #close}. */
  void holdLog() {
    try {
      heldLog = Optional.of(new WriteAheadLog(file, connect(url("DEFERRED"), new Properties())));
    } catch (SQLException e) {
      throw unusable(e);
    }
  }

  long logBytes() {
    try {
      return Files.size(WriteAheadLog.fileOf(file));
    } catch (IOException e) {
      // There is no log while no connection is open.
      return 0;
    }
  }

  LogLimit logLimit(LongSupplier freeBytes) {
    return new LogLimit(this, snapshots, freeBytes);
  }

  void emptyLog() {
    heldLog.ifPresent(WriteAheadLog::empty);
  }

  void close() {
    snapshots.close();
    reader.close();
    writer.close();
    // Last, because an open transaction would block its checkpoint.
    heldLog.ifPresent(WriteAheadLog::close);
    heldLog = Optional.empty();
  }

  private void assertDurability(Statements sql) throws SQLException {
    String mode = sql.first("PRAGMA journal_mode", row -> row.getString(1)).orElse("");
    int synchronous = sql.first("PRAGMA synchronous", row -> row.getInt(1)).orElse(0);
    if (!mode.equalsIgnoreCase("wal") || synchronous != durability.reported) {
      throw new StorageException(
          "%s runs with journal_mode=%s synchronous=%d instead of wal and %d (%s): commits wouldn't"
                  .formatted(file, mode, synchronous, durability.reported, durability.synchronous)
              + " survive a power cut");
    }
  }

  private String url(String transactionMode) {
    // Don't fetch generated keys, because there are none. By default, the driver queries them after
    // every statement, which doubles the cost of an insert.
    return ("jdbc:sqlite:%s?journal_mode=WAL&synchronous=%s&transaction_mode=%s&busy_timeout=%d"
            + "&foreign_keys=on&cache_size=-%d&journal_size_limit=%d"
            + "&jdbc.get_generated_keys=false")
        .formatted(
            file,
            durability.synchronous,
            transactionMode,
            BUSY_TIMEOUT_MILLIS,
            CACHE_KIBIBYTES,
            LARGEST_IDLE_LOG_BYTES);
  }

  private void configure(HikariDataSource pool, String use, String url, int idle, int size) {
    pool.setPoolName(file.getFileName() + "-" + use);
    pool.setDriverClassName(SqliteDriver.class.getName());
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(size);
    pool.setMinimumIdle(idle);
    pool.setConnectionTimeout(BUSY_TIMEOUT_MILLIS);
    // Connections to a file don't need to be renewed.
    pool.setMaxLifetime(0);
  }

  private static Statements connect(String url, Properties properties) throws SQLException {
    return new Statements(new SqliteDriver().connect(url, properties));
  }

  private StorageException unusable(SQLException e) {
    return new StorageException(
        "can't use "
            + file
            + ": "
            + NativeLibrary.explain(e).orElseGet(() -> RootCause.describe(e)),
        e);
  }
}
