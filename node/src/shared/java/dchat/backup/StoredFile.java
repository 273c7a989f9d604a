package dchat.backup;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shared file in a backup folder: the framed rows of its parts, then a length of zero. Its name
 * determines its content, so two runs can write it at the same time.
 *
 * @param index the log index at which it was announced
 * @param bytes its size in the folder
 */
public record StoredFile(long index, long fingerprint, long bytes) {
  /** The folder beside the backups. It has a subfolder for each chat. */
  public static final String FOLDER = "dchat-files";

  /** The suffix of an empty file that records since when no backup has needed a stored file. */
  public static final String UNUSED = ".unused";

  /** Matches stored files, unfinished ones, and the markers of both. */
  public static final Pattern ANY_NAME =
      Pattern.compile("([0-9]{1,18})-([0-9a-f]{16})(?:-([0-9]{1,18})|\\.part)(\\.unused)?");

  /** Returns the subfolder of a chat. */
  public static Path folderOf(Path backups, String chat) {
    return backups.resolve(FOLDER).resolve(DatedBackup.plain(chat));
  }

  /** Returns empty for anything but the name of a complete stored file. */
  public static Optional<StoredFile> named(String name) {
    Matcher match = ANY_NAME.matcher(name);
    return match.matches() && match.group(3) != null && match.group(4) == null
        ? Optional.of(
            new StoredFile(
                Long.parseLong(match.group(1)),
                HexFormat.fromHexDigitsToLong(match.group(2)),
                Long.parseLong(match.group(3))))
        : Optional.empty();
  }

  /** Returns its name in the chat's subfolder. */
  public String name() {
    return index + "-" + HexFormat.of().toHexDigits(fingerprint) + "-" + bytes;
  }

  /** Returns whether it exists with the right size, without reading it. */
  public boolean isIn(Path folder) {
    return folder.resolve(name()).toFile().length() == bytes;
  }

  /**
   * Passes each chunk on, and checks the file meanwhile.
   *
   * @throws UnusableBackup if it is missing or damaged
   */
  void read(Path path, BackupFormat.Chunks chunks) {
    var found = new Fingerprint();
    BackupFormat.readWithoutHeader(
        path,
        (chunk, source, position) -> {
          for (BackupRow row : BackupRow.split(chunk)) {
            if (row instanceof BackupRow.Part part && part.file() == index) {
              found.add(part.number(), Fingerprint.checksumOf(part.bytes()));
            }
          }
          chunks.accept(chunk, source, position);
        });
    if (found.value() != fingerprint) {
      throw new UnusableBackup(path + " is damaged: its checksum doesn't match");
    }
  }

  /** Reads the whole file, and passes each chunk on. */
  public boolean isIntactIn(Path folder, Consumer<byte[]> chunks) {
    try {
      read(folder.resolve(name()), (chunk, source, position) -> chunks.accept(chunk));
      return true;
    } catch (UnusableBackup e) {
      return false;
    }
  }
}
