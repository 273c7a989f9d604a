package dchat.io;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Replaces files atomically: after a power cut, a file has either its old or its new content. Each
 * file must have one writer at a time.
 */
public final class DurableFile {
  private DurableFile() {}

  /** Sets the owner or mode of the temporary file, which starts out readable only by its owner. */
  public interface Attributes {
    void apply(Path temporary) throws IOException;
  }

  /** Creates or replaces a file that only its owner can read. Durable on return. */
  public static void replace(Path file, String text) throws IOException {
    replace(file, text.getBytes(StandardCharsets.UTF_8), temporary -> {});
  }

  /** Creates or replaces a file. Durable on return, including its attributes. */
  public static void replace(Path file, byte[] content, Attributes attributes) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    // A crash may have left one, with another mode.
    Files.deleteIfExists(temporary);
    try (var channel =
        FileChannel.open(temporary, Set.of(CREATE_NEW, WRITE), mode(file, "rw-------"))) {
      Channels.newOutputStream(channel).write(content);
      attributes.apply(temporary);
      channel.force(true);
    }
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    syncFolder(file.toAbsolutePath().getParent());
  }

  /** Makes the creation, renaming or deletion of a folder's entries durable. */
  public static void syncFolder(Path folder) {
    try (var channel = FileChannel.open(folder, READ)) {
      channel.force(true);
    } catch (IOException e) {
      // Windows and some network file systems can't sync a folder.
    }
  }

  /** Returns the attribute for creating a file with this mode, if the file system has modes. */
  public static FileAttribute<?>[] mode(Path where, String permissions) {
    return where.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
