package dchat.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/**
 * Moves the databases of a stopped node into a folder inside its data folder. The node then starts
 * without data, and nothing is lost: {@code dchat recover} reads what was set aside.
 */
public final class SetAside {
  /** Begins the names of these folders. */
  public static final String PREFIX = "aside-";

  /** An empty file in such a folder, for as long as it has messages that the chat lacks. */
  public static final String UNRECOVERED = "unrecovered";

  /** An empty file in such a folder, once the node has counted those messages. */
  public static final String COUNTED = "counted";

  /** The folder's name until it is complete. As soon as it exists, the node's data is given up. */
  private static final String MOVING = "setting-aside";

  /** The name of a folder with a copy, until that is complete. */
  private static final String COPYING = "copying-aside";

  private static final Logger log = LoggerFactory.getLogger(SetAside.class);

  static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  private SetAside() {}

  /** Returns whether a node uses this folder, or would at its next start. */
  public static boolean isNodesFolder(Path folder) {
    return Files.exists(folder.resolve("lock"));
  }

  /**
   * @throws StorageException if a node is using the folder
   */
  public static void requireStopped(Path folder) {
    DataFolder.requireUnlocked(folder);
  }

  private static List<Path> filesOf(Path folder, String prefix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(prefix))
          .sorted()
          .toList();
    }
  }

  /** Returns the folders with databases that were set aside in {@code folder}, oldest first. */
  public static List<Path> foldersIn(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return filesOf(folder, PREFIX).stream()
        .filter(aside -> Files.exists(aside.resolve("chat.db")))
        .toList();
  }

  /**
   * Returns the folder that contains the databases now. After a crash, either all of them are still
   * in use, or the next start moves the rest.
   *
   * @throws StorageException if they can't be moved, or a node is using them
   */
  public static Path databases(Path folder, Instant now) {
    Path moving = folder.resolve(MOVING);
    try {
      FileChannel lock = DataFolder.lock(folder.toAbsolutePath().normalize());
      try (lock) {
        Files.createDirectories(moving);
        DataFolder.syncDirectory(moving);
        // The journal goes first, before the latest changes beside it (journal.db-wal). Without it,
        // older versions refuse to start with what is left.
        for (String name : List.of("journal.db", "chat.db", "search.db")) {
          for (Path file : filesOf(folder, name)) {
            Files.move(file, moving.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
          }
        }
        DataFolder.syncDirectory(moving);
        Path aside = Files.move(moving, unusedName(folder, now), StandardCopyOption.ATOMIC_MOVE);
        DataFolder.syncDirectory(aside);
        return aside;
      }
    } catch (IOException e) {
      throw new StorageException(
          "can't move the databases of " + folder + " to " + moving + ": " + DataFolder.reason(e),
          e);
    }
  }

  /** Copies the chat's database of a running node page by page, so damage doesn't stop it. */
  static Path copyOfChat(Path folder, Database chat, Instant now) {
    Path copy = folder.resolve(COPYING, "chat.db");
    try (Connection source = chat.snapshots().getConnection()) {
      Files.createDirectories(copy.getParent());
      Files.deleteIfExists(copy);
      // The attempt is repeated, and must not fill the disk of the journal each time.
      long needed = Files.size(folder.resolve("chat.db")) * 11 / 10;
      if (Files.getFileStore(folder).getUsableSpace() < needed) {
        throw new IOException("it needs %d MiB of free space".formatted((needed >> 20) + 1));
      }
      int result =
          source.unwrap(SQLiteConnection.class).getDatabase().backup("main", copy.toString(), null);
      if (result != SQLiteErrorCode.SQLITE_OK.code) {
        Files.deleteIfExists(copy);
        throw new SQLException(SQLiteErrorCode.getErrorCode(result).toString());
      }
      Path aside =
          Files.move(copy.getParent(), unusedName(folder, now), StandardCopyOption.ATOMIC_MOVE);
      DataFolder.syncDirectory(aside);
      return aside;
    } catch (IOException | SQLException e) {
      throw new StorageException(
          "can't keep a copy of the tables in " + copy + ": " + RootCause.describe(e), e);
    }
  }

  /** Creates an empty file in a folder that was set aside. Durable on return. */
  public static void mark(Path aside, String name) throws IOException {
    Files.write(aside.resolve(name), new byte[0]);
    DataFolder.syncDirectory(aside);
  }

  private static Path unusedName(Path folder, Instant now) {
    String name = PREFIX + TIME.format(now);
    Path aside = folder.resolve(name);
    for (int number = 2; Files.exists(aside, LinkOption.NOFOLLOW_LINKS); number++) {
      aside = folder.resolve(name + "-" + number);
    }
    return aside;
  }

  static boolean isInterrupted(Path folder) {
    return Files.isDirectory(folder.resolve(MOVING));
  }

  /**
   * Moves what a crash has left behind.
   *
   * @throws StorageException if it can't be moved
   */
  public static void finishIfInterrupted(Path folder) {
    if (isInterrupted(folder)) {
      Path aside = databases(folder, Instant.now());
      log.warn("Setting the databases aside was interrupted. They are now in {}", aside);
    }
  }
}
