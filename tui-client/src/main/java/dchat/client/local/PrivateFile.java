package dchat.client.local;

import static dchat.io.DurableFile.mode;

import dchat.io.DurableFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;

/** Writes files that only their owner can read, and that are complete at every moment. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Creates the folder for its owner alone, unless it exists. */
  public static void createFolder(Path folder) throws IOException {
    Files.createDirectories(folder, mode(folder, "rwx------"));
  }

  /**
   * Replaces the file's content. After a crash the file has either the old or the new content,
   * because the new one is on disk before it replaces the old one.
   */
  public static void write(Path file, String text) throws IOException {
    DurableFile.replace(file, text);
  }

  /** Replaces the file's content in the same way. */
  public static void write(Path file, byte[] content) throws IOException {
    DurableFile.replace(file, content, temporary -> {});
  }

  /** Opens the file for writing and creates it if necessary. */
  public static FileChannel create(Path file) throws IOException {
    return FileChannel.open(
        file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), mode(file, "rw-------"));
  }

  /**
   * Creates the file and opens it for writing.
   *
   * @throws java.nio.file.FileAlreadyExistsException if it exists
   */
  public static FileChannel createNew(Path file) throws IOException {
    return FileChannel.open(
        file,
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        mode(file, "rw-------"));
  }

  /** Deletes a temporary folder with its content, as far as possible. */
  public static void deleteFolder(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException _) {
      // It is gone already, or the system cleans it up. Neither must cost the caller its result.
    }
  }

  /** Describes an error of the file system. Many of Java's messages contain only the path. */
  public static String describe(IOException e) {
    return switch (e) {
      case AccessDeniedException denied -> denied.getFile() + ": permission denied";
      case NoSuchFileException gone -> gone.getFile() + ": no such file or folder";
      default -> String.valueOf(e.getMessage());
    };
  }
}
