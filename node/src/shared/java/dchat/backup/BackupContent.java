package dchat.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.InflaterInputStream;

/**
 * A backup of either kind, with the stored files that it needs. An incremental backup lists them in
 * its last chunk, which ends with its own length so that it can be found without reading the rest.
 *
 * @param store the folder that should contain {@code files}
 * @param files none for a full backup
 * @param bytes about the size of a full backup of the same chat
 */
public record BackupContent(
    Path path, BackupHeader header, Path store, List<StoredFile> files, long bytes) {
  /** What to do about unusable files if no backup can replace them. */
  public static final String ADVICE =
      "Get them from another copy, or restore with --skip-damaged-files";

  /** What to do about a file that another user has written. */
  public static final String OWNER_ADVICE =
      "Run the command as the file's owner, or change the owner with chown -R";

  /** The first byte of a chunk that contains a deflated chunk of rows. */
  static final byte DEFLATED = 'Z';

  private static final byte FILE_LIST = 'F';
  private static final int MAX_NAMES = 10;

  /**
   * Reads only the header and the list of files.
   *
   * @throws UnusableBackup if one of them is unreadable
   */
  public static BackupContent of(Path path) {
    BackupHeader header = BackupFormat.header(path);
    try {
      if (!BackupFormat.isIncremental(path)) {
        return new BackupContent(path, header, path, List.of(), Files.size(path));
      }
      var list = new DataInputStream(new ByteArrayInputStream(BackupFormat.lastChunk(path)));
      list.readByte();
      Path store = storeFor(path.toRealPath().getParent(), list.readUTF());
      long bytes = list.readLong();
      List<StoredFile> files = new ArrayList<>();
      while (list.available() > Integer.BYTES) {
        files.add(new StoredFile(list.readLong(), list.readLong(), list.readLong()));
        bytes += files.getLast().bytes();
      }
      return new BackupContent(path, header, store, files, bytes);
    } catch (IOException e) {
      throw BackupFormat.unreadable(path, e);
    }
  }

  /** Also looks one level up, because people move the backups they want to keep to a subfolder. */
  private static Path storeFor(Path folder, String chat) {
    Path beside = StoredFile.folderOf(folder, chat);
    Path above = StoredFile.folderOf(folder.resolve("..").normalize(), chat);
    return Files.notExists(beside.getParent()) && Files.exists(above) ? above : beside;
  }

  static byte[] fileList(String chat, long tableBytes, List<StoredFile> files) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var list = new DataOutputStream(bytes);
    list.writeByte(FILE_LIST);
    list.writeUTF(chat);
    list.writeLong(tableBytes);
    for (StoredFile file : files) {
      list.writeLong(file.index());
      list.writeLong(file.fingerprint());
      list.writeLong(file.bytes());
    }
    list.writeInt(list.size() + Integer.BYTES);
    return bytes.toByteArray();
  }

  /** Estimates the space that these rows take in a node. Unlike files, tables get indexes. */
  public static long restoredBytes(byte[] chunk) {
    long parts =
        BackupRow.split(chunk).stream()
            .mapToLong(row -> row instanceof BackupRow.Part part ? part.bytes().length : 0)
            .sum();
    return parts + parts / 32 + 2 * (chunk.length - parts);
  }

  /** Returns the backup without these stored files. */
  public BackupContent without(Set<StoredFile> skipped) {
    return new BackupContent(
        path,
        header,
        store,
        files.stream().filter(file -> !skipped.contains(file)).toList(),
        bytes);
  }

  /**
   * Passes all rows on, and checks them meanwhile. The parts of files are never deflated, so they
   * can be read again at their position.
   *
   * @throws UnusableBackup at the first damage
   */
  public void read(BackupFormat.Chunks chunks) {
    requirePresent();
    readOwn(chunks);
    files.forEach(file -> file.read(store.resolve(file.name()), chunks));
  }

  /**
   * Passes all rows on, and returns the stored files that are missing or damaged.
   *
   * @throws UnusableBackup if the backup's own file is damaged, or access to a file is denied
   */
  public List<StoredFile> check(Consumer<byte[]> chunks) {
    readOwn((chunk, source, position) -> chunks.accept(chunk));
    return failing(file -> file.isIntactIn(store, chunks));
  }

  private List<StoredFile> failing(Predicate<StoredFile> test) {
    List<StoredFile> unusable = files.stream().filter(test.negate()).toList();
    for (StoredFile file : unusable) {
      Path stored = store.resolve(file.name());
      // The file may well be intact, so nobody should skip it.
      if (isDenied(stored)) {
        throw BackupFormat.unreadable(stored, new AccessDeniedException(stored.toString()));
      }
    }
    return unusable;
  }

  /** Returns whether permissions, rather than a failing disk, make this file unreadable. */
  public static boolean isDenied(Path file) {
    try {
      file.getFileSystem().provider().checkAccess(file, AccessMode.READ);
      return false;
    } catch (IOException e) {
      return e instanceof AccessDeniedException;
    }
  }

  /** Throws {@link UnusableBackup} if a stored file is missing or truncated. Reads none. */
  public void requirePresent() {
    requireNone(failing(file -> file.isIn(store)), ADVICE);
  }

  /** Throws {@link UnusableBackup} with the names of these files, if there are any. */
  public void requireNone(List<StoredFile> unusable, String advice) {
    if (!unusable.isEmpty() && !Files.exists(store)) {
      throw new UnusableBackup(
          "%s is an incremental backup, and the folder with its attachments is missing: %s. Copy %s beside the backup"
              .formatted(path, store, StoredFile.FOLDER));
    }
    if (!unusable.isEmpty()) {
      String names =
          unusable.stream()
              .limit(MAX_NAMES)
              .map(StoredFile::name)
              .collect(Collectors.joining(", ", "", unusable.size() > MAX_NAMES ? ", ..." : ""));
      throw new UnusableBackup(
          "%s is an incremental backup, and needs files that are missing or damaged in %s (%s of %s): %s. %s"
              .formatted(path, store, unusable.size(), files.size(), names, advice));
    }
  }

  private void readOwn(BackupFormat.Chunks chunks) {
    BackupFormat.read(
        path,
        (chunk, source, position) -> {
          if (chunk[0] == DEFLATED) {
            try (var rows =
                new InflaterInputStream(new ByteArrayInputStream(chunk, 1, chunk.length - 1))) {
              chunks.accept(rows.readNBytes(BackupFormat.MAX_PART_BYTES), source, position);
            }
          } else if (chunk[0] != FILE_LIST) {
            chunks.accept(chunk, source, position);
          }
        });
  }
}
