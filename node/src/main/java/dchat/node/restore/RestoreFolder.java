package dchat.node.restore;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The hidden folder that a restore fills, and that gets its name when it is complete. It is deleted
 * if the program ends earlier, and after {@code kill -9} by the next restore.
 */
final class RestoreFolder implements AutoCloseable {
  /** Locked while a restore is using the folder. */
  private static final String IN_USE = "restoring";

  /** On a signal, the restore goes on creating and deleting files until the program has ended. */
  private static final int DELETE_ATTEMPTS = 10;

  private final Path target;
  private final Path path;
  private final PrintStream out;
  private final FileChannel lock;
  private final Thread onSignal = new Thread(this::discard, "discard-restore");
  private boolean isDiscarded;

  /**
   * @param target an absolute path
   * @param out receives the names of folders that can't be deleted
   */
  RestoreFolder(Path target, PrintStream out) throws IOException {
    this.target = target;
    this.out = out;
    String prefix = "." + target.getFileName() + ".restoring-";
    Path parent = Files.createDirectories(target.getParent());
    try (Stream<Path> siblings = Files.list(parent)) {
      siblings
          .filter(folder -> folder.getFileName().toString().startsWith(prefix))
          .filter(folder -> Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
          .toList()
          .forEach(this::deleteIfAbandoned);
    }
    path = Files.createTempDirectory(parent, prefix);
    Runtime.getRuntime().addShutdownHook(onSignal);
    lock = openLock(path);
    lock.lock();
  }

  Path path() {
    return path;
  }

  /** Gives the folder its name. Durable on return. */
  synchronized void publish() throws IOException {
    if (isDiscarded) {
      throw new IOException("interrupted, so nothing was restored");
    }
    Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
    Files.delete(target.resolve(IN_USE));
    try (FileChannel parent = FileChannel.open(target.getParent(), StandardOpenOption.READ)) {
      parent.force(true);
    } catch (IOException e) {
      // Not every file system supports this.
    }
  }

  private static FileChannel openLock(Path folder) throws IOException {
    return FileChannel.open(
        folder.resolve(IN_USE),
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE,
        LinkOption.NOFOLLOW_LINKS);
  }

  private void deleteIfAbandoned(Path folder) {
    try (FileChannel other = openLock(folder)) {
      if (other.tryLock() != null) {
        delete(folder);
      }
    } catch (OverlappingFileLockException e) {
      // This process is using it.
    } catch (IOException e) {
      reportLeftover(folder);
    }
  }

  private synchronized void discard() {
    isDiscarded = true;
    delete(path);
  }

  private void delete(Path folder) {
    for (int attempt = 0; attempt < DELETE_ATTEMPTS && Files.exists(folder); attempt++) {
      try (Stream<Path> walk = Files.walk(folder)) {
        List<Path> files = walk.sorted(Comparator.reverseOrder()).toList();
        for (Path file : files) {
          Files.deleteIfExists(file);
        }
      } catch (IOException | UncheckedIOException e) {
        // Reported below, if the folder stays.
      }
    }
    if (Files.exists(folder)) {
      reportLeftover(folder);
    }
  }

  private void reportLeftover(Path folder) {
    out.println(folder + " is left from an unfinished restore and can't be deleted. Delete it.");
  }

  @Override
  public void close() throws IOException {
    discard();
    try {
      Runtime.getRuntime().removeShutdownHook(onSignal);
    } catch (IllegalStateException e) {
      // The program is ending already.
    }
    lock.close();
  }
}
