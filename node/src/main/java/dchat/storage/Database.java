package dchat.storage;

import java.util.Map;
import javax.sql.DataSource;

/**
 * One of a node's databases. It has one writer and any number of concurrent readers, each with a
 * consistent view. The schema comes from the migrations under {@code db/<name>/<kind>} on the class
 * path.
 */
public sealed interface Database permits SqliteDatabase, PostgresDatabase {

  /** Two for peers that need the whole state, one for a backup and one for a verification. */
  int MAX_SNAPSHOTS = 4;

  /**
   * Returns the only connection that may write. If it is in use, callers wait a few seconds, then
   * get an {@link java.sql.SQLException}.
   */
  DataSource writer();

  /**
   * Returns connections that refuse to write. In a transaction ({@code autoCommit} off), all reads
   * see the state as of the first one, regardless of later writes.
   */
  DataSource reader();

  /**
   * Returns further connections like those of {@link #reader}, for reading everything. That can
   * take minutes, and other readers mustn't wait for it.
   */
  DataSource snapshots();

  /**
   * Writes the write-ahead log to the disk, and returns its size in bytes; 0 if that is up to a
   * server. A long read prevents the checkpoints that usually do this. The kernel would then write
   * hundreds of megabytes at once, and the journal's next fsync would wait for them.
   */
  default long flushLog() {
    return 0;
  }

  /**
   * Call it before each step of background work that makes this database grow.
   *
   * @throws StorageException if the rest of the disk must be left to the journal
   */
  default void requireSpace() {}

  /**
   * Returns the version of the last migration. The same version has the same tables on SQLite and
   * PostgreSQL.
   */
  String schemaVersion();

  /**
   * Returns Slick's settings of a database, for libraries with their own connection pool. Commits
   * on its connections are as durable as this database promises.
   */
  Map<String, String> slick();
}
