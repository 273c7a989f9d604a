package dchat.storage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import org.sqlite.NativeLibraryNotFoundException;

/**
 * Chooses where SQLite's driver unpacks its native library. By default, each killed process leaves
 * a copy of more than a megabyte in the system's temporary folder. In the data folder, which one
 * process uses at a time, old copies can be removed.
 */
final class NativeLibrary {
  private static final String PROPERTY = "org.sqlite.tmpdir";

  private NativeLibrary() {}

  /**
   * Call this while the data folder is locked and before the driver is first used. Doesn't override
   * {@code -Dorg.sqlite.tmpdir}, which operators need if the data folder is mounted {@code noexec}.
   *
   * @throws StorageException if the folder can't be created or cleared
   */
  static void unpackUnder(Path dataFolder) {
    if (System.getProperty(PROPERTY) != null) {
      return;
    }
    Path folder = dataFolder.resolve("native");
    try {
      Files.createDirectories(folder);
      try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(folder, "sqlite-*")) {
        for (Path leftover : leftovers) {
          Files.deleteIfExists(leftover);
        }
      }
    } catch (IOException e) {
      throw new StorageException("can't write to " + folder + ": " + DataFolder.reason(e), e);
    }
    System.setProperty(PROPERTY, folder.toString());
  }

  /**
   * Returns advice if the library couldn't be loaded, which the driver reports as a missing one.
   */
  static Optional<String> explain(SQLException failure) {
    if (!(failure.getCause() instanceof NativeLibraryNotFoundException)) {
      return Optional.empty();
    }
    String folder = System.getProperty(PROPERTY, System.getProperty("java.io.tmpdir"));
    return Optional.of(
        """
        SQLite's native library can't be loaded from %s. That folder must be writable, have free \
        space, and not be mounted noexec. To use another, set DCHAT_JAVA_OPTS=-D%s=FOLDER, \
        or give the demo --data FOLDER\
        """
            .formatted(folder, PROPERTY));
  }
}
