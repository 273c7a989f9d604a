package dchat.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.sqlite.SQLiteConnection;

/**
 * Notices that somebody has deleted or replaced the files of a running node. The system keeps a
 * deleted file as long as it is open, so SQLite would go on writing to a disk that nobody can read
 * again.
 */
public final class PresentFiles {
  private final Path folder;

  /** The files and their identities. Those are empty on systems without inodes. */
  private final Map<Path, Optional<Object>> files = new LinkedHashMap<>();

  /**
   * @param names of files that exist in {@code folder}, or their absolute paths
   */
  PresentFiles(Path folder, List<String> names) throws IOException {
    this.folder = folder;
    for (String name : names) {
      Path file = folder.resolve(name);
      files.put(file, identity(file));
    }
  }

  /**
   * Watches the files of the connection's database. Returns empty if it has none on this machine.
   *
   * @return supplies their {@link #loss}, cheaply enough for every commit; for one thread at a time
   */
  public static Optional<Supplier<Optional<String>>> lossOf(Connection connection)
      throws SQLException {
    if (!connection.isWrapperFor(SQLiteConnection.class)) {
      return Optional.empty();
    }
    try (Statement statement = connection.createStatement();
        ResultSet main = statement.executeQuery("PRAGMA database_list")) {
      main.next();
      Path file = Path.of(main.getString("file"));
      String name = file.getFileName().toString();
      var files = new PresentFiles(file.getParent(), List.of(name, name + "-wal"));
      return Optional.of(
          new CachedFolderCheck(file.getParent(), files::loss, InstantSource.system())::trouble);
    } catch (IOException e) {
      throw new SQLException(DataFolder.reason(e), e);
    }
  }

  /** Returns what has happened to the files, or empty if all are in their place. */
  Optional<String> loss() {
    Optional<String> lostFile = lostFile();
    // Checked last, or a folder that goes in between would be reported as one of its files.
    return Files.notExists(folder)
        ? Optional.of("its data folder was deleted: " + folder)
        : lostFile;
  }

  private Optional<String> lostFile() {
    for (var file : files.entrySet()) {
      try {
        if (!identity(file.getKey()).equals(file.getValue())) {
          return Optional.of(file.getKey() + " was replaced while the node was running");
        }
      } catch (IOException e) {
        if (Files.notExists(file.getKey())) {
          return Optional.of(file.getKey() + " was deleted while the node was running");
        }
        // Otherwise the disk doesn't answer, which the next write will tell.
      }
    }
    return Optional.empty();
  }

  private static Optional<Object> identity(Path file) throws IOException {
    return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
  }
}
