package dchat.storage;

import dchat.io.DurableFile;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hidden folder in which a command prepares its result. It is deleted if the program ends
 * early, and after {@code kill -9} by the next command with the same target.
 */
public final class WorkFolder implements AutoCloseable {
  /** The command that uses the folder. */
  public enum Work {
    RESTORE("restoring", "restored"),
    EXPORT("exporting", "exported");

    /** Also the name of a file that is locked while the command is using the folder. */
    private final String ongoing;

    private final String done;

    Work(String ongoing, String done) {
      this.ongoing = ongoing;
      this.done = done;
    }
  }

  /** On a signal, the command goes on creating and deleting files until the program has ended. */
  private static final int DELETE_ATTEMPTS = 10;

  private final Work work;
  private final Path target;
  private final Path path;
  private final PrintStream out;
  private final FileChannel lock;
  private final Thread onSignal = new Thread(this::interrupted, "discard-work");
  private boolean isDiscarded;
  private boolean isPublished;

  /**
   * @param target an absolute path
   * @param out receives the names of folders that can't be deleted
   */
  public WorkFolder(Work work, Path target, PrintStream out) throws IOException {
    this.work = work;
    this.target = target;
    this.out = out;
    String prefix = "." + target.getFileName() + "." + work.ongoing + "-";
    Path parent = Files.createDirectories(target.getParent());
    deleteAbandoned(work, parent, Pattern.quote(target.getFileName().toString()), out);
    path = Files.createTempDirectory(parent, prefix);
    Runtime.getRuntime().addShutdownHook(onSignal);
    lock = openLock(work, path);
    lock.lock();
  }

  /**
   * Deletes the folders of killed commands.
   *
   * @param targets a regular expression for the names of their targets
   */
  public static void deleteAbandoned(Work work, Path parent, String targets, PrintStream out)
      throws IOException {
    String names = "\\." + targets + "\\." + work.ongoing + "-.*";
    try (Stream<Path> siblings = Files.isDirectory(parent) ? Files.list(parent) : Stream.empty()) {
      siblings
          .filter(folder -> folder.getFileName().toString().matches(names))
          .filter(folder -> Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
          .toList()
          .forEach(folder -> deleteIfAbandoned(work, folder, out));
    }
  }

  public Path path() {
    return path;
  }

  /** Gives the folder its name. Durable on return. */
  public synchronized void publish() throws IOException {
    requireIntact();
    Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
    Files.delete(target.resolve(work.ongoing));
    published();
  }

  /**
   * Gives the target's name to one file of the folder. Durable on return, if its content is.
   *
   * @throws FileAlreadyExistsException if the target has appeared meanwhile
   */
  public synchronized void publish(Path file) throws IOException {
    requireIntact();
    try {
      // Unlike a move, this checks and creates the name in one step.
      Files.createLink(target, file);
    } catch (IOException | UnsupportedOperationException e) {
      // Not every file system has links.
      Files.move(file, target);
    }
    published();
  }

  private void requireIntact() throws IOException {
    if (isDiscarded) {
      throw new IOException(interruption());
    }
  }

  private String interruption() {
    return "interrupted, so nothing was " + work.done;
  }

  private void published() {
    isPublished = true;
    DurableFile.syncFolder(target.getParent());
  }

  private static FileChannel openLock(Work work, Path folder) throws IOException {
    return FileChannel.open(
        folder.resolve(work.ongoing),
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE,
        LinkOption.NOFOLLOW_LINKS);
  }

  private static void deleteIfAbandoned(Work work, Path folder, PrintStream out) {
    try (FileChannel other = openLock(work, folder)) {
      if (other.tryLock() != null) {
        delete(work, folder, out);
      }
    } catch (OverlappingFileLockException e) {
      // This process is using it.
    } catch (IOException e) {
      reportLeftover(work, folder, out);
    }
  }

  private synchronized void interrupted() {
    discard();
    if (!isPublished) {
      out.println(System.lineSeparator() + interruption());
    }
  }

  private synchronized void discard() {
    isDiscarded = true;
    delete(work, path, out);
  }

  private static void delete(Work work, Path folder, PrintStream out) {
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
      reportLeftover(work, folder, out);
    }
  }

  private static void reportLeftover(Work work, Path folder, PrintStream out) {
    out.println(
        "%s is left from an unfinished %s and can't be deleted. Delete it."
            .formatted(folder, work.name().toLowerCase(Locale.ROOT)));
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
