package dchat.node.setup;

import dchat.io.DurableFile;
import dchat.node.config.StartException.InTheWay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes a folder, completely or not at all. */
final class SetupFiles {
  /** The user that the package creates for the service. */
  private static final String SERVICE = "dchat";

  private SetupFiles() {}

  /** Who may read a file. */
  enum Reader {
    EVERYBODY("rw-r--r--"),
    THE_SERVICE("rw-r-----"),
    THE_OWNER("rw-------"),
    /** For a file to which an administrator may have added secrets. */
    AS_BEFORE("rw-r--r--");

    private final String mode;

    Reader(String mode) {
      this.mode = mode;
    }
  }

  /** The text of a file, and its readers. */
  record Content(Reader reader, String text) {}

  /** Creates {@code folder} with these files. It must not exist. */
  static void write(Path folder, Map<String, Content> files) {
    Path parent = folder.toAbsolutePath().getParent();
    Path temporary = null;
    try {
      Files.createDirectories(parent);
      temporary = Files.createTempDirectory(parent, "." + folder.getFileName() + "-setup-");
      for (Map.Entry<String, Content> file : files.entrySet()) {
        replace(temporary.resolve(file.getKey()), file.getValue());
      }
      Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.move(temporary, folder, StandardCopyOption.ATOMIC_MOVE);
      DurableFile.syncFolder(parent);
    } catch (AccessDeniedException e) {
      delete(Optional.ofNullable(temporary));
      throw new InTheWay(
          "You can't write to %s. Run this with sudo, or choose other folders with --config and --data."
              .formatted(parent),
          e);
    } catch (IOException e) {
      delete(Optional.ofNullable(temporary));
      throw new InTheWay(
          "Can't write to %s: %s. Nothing was changed.".formatted(folder, reason(e)), e);
    }
  }

  /** Writes a file anew, so that readers see either the old text or the new one. */
  static void replace(Path file, Content content) throws IOException {
    DurableFile.replace(
        file,
        content.text().getBytes(StandardCharsets.UTF_8),
        next -> {
          if (content.reader() == Reader.AS_BEFORE && Files.exists(file)) {
            copyAccess(file, next);
            return;
          }
          if (content.reader() == Reader.THE_SERVICE) {
            giveToService(next);
          }
          Files.setPosixFilePermissions(
              next, PosixFilePermissions.fromString(content.reader().mode));
        });
  }

  /** Copies a file's owner, group and mode. */
  static void copyAccess(Path from, Path to) throws IOException {
    copyOwner(from, to);
    Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
  }

  /** Gives a folder and its files to the owner of its parent, such as the service's user. */
  static void inheritOwner(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        copyOwner(folder.getParent(), file);
      }
    }
  }

  private static void copyOwner(Path from, Path to) throws IOException {
    var wanted = Files.readAttributes(from, PosixFileAttributes.class);
    var view =
        Files.getFileAttributeView(to, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    try {
      view.setGroup(wanted.group());
      view.setOwner(wanted.owner());
    } catch (FileSystemException e) {
      // Only root can give files away. Other users run the node themselves.
    }
  }

  /**
   * Replaces a file if its text differs.
   *
   * @return whether it did
   */
  static boolean update(Path file, Content content) throws IOException {
    boolean differs = !Files.exists(file) || !Files.readString(file).equals(content.text());
    if (differs) {
      replace(file, content);
    }
    return differs;
  }

  /** Returns what went wrong, in a few words. */
  static String reason(Exception e) {
    return e instanceof FileSystemException f && f.getReason() != null
        ? f.getReason()
        : Optional.ofNullable(e.getMessage()).orElse(e.toString());
  }

  private static void giveToService(Path file) throws IOException {
    try {
      GroupPrincipal group =
          file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(SERVICE);
      Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setGroup(group);
    } catch (UserPrincipalNotFoundException e) {
      // Without the package, the node runs as the current user.
    } catch (FileSystemException e) {
      // Only root can change a file's owner. For other users it isn't needed.
    }
  }

  /** Deletes the files of a failed attempt. */
  static void delete(Optional<Path> folder) {
    if (folder.isEmpty() || !Files.exists(folder.get())) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder.get())) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    } catch (IOException e) {
      throw new InTheWay("can't remove " + folder.get() + "; remove it yourself", e);
    }
  }
}
