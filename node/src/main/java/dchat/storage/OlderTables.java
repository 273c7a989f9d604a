package dchat.storage;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.flywaydb.core.api.MigrationVersion;

/**
 * Empty tables of an earlier release, for the rows of its backup. The next {@link
 * DataFolder#openForRestore} migrates them.
 */
public final class OlderTables implements AutoCloseable {
  private final SqliteDatabase chat;

  /**
   * Replaces the chat's database.
   *
   * @param folder just created by {@link DataFolder#openForRestore}, and closed
   * @throws StorageException if there is no such schema, or the folder can't be written
   */
  public OlderTables(Path folder, String clusterName, String schema) {
    chat = new SqliteDatabase(folder.resolve("chat.db"), Durability.EVERY_CHECKPOINT);
    chat.renew(Identity.restoredFrom(clusterName), MigrationVersion.fromVersion(schema));
  }

  public DataSource writer() {
    return chat.writer();
  }

  @Override
  public void close() {
    chat.close();
  }
}
