package dchat.chat.snapshot;

import dchat.backup.BackupContent;
import dchat.backup.BackupHeader;
import dchat.backup.StoredFile;
import dchat.backup.UnusableBackup;
import dchat.raft.StateMachine;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A {@link Backup} in a file. The whole file is checked before use, so a damaged file changes
 * nothing.
 */
public final class BackupFile {
  // Of chat_file.
  private static final int ID_COLUMN = 1;
  private static final int NAME_COLUMN = 6;

  private final BackupContent content;
  private final Set<Long> skipped;
  private final Set<String> skippedNames = new TreeSet<>();
  private final long restoredBytes;

  private BackupFile(BackupContent content, List<StoredFile> skipped, long restoredBytes) {
    this.restoredBytes = restoredBytes;
    this.content = content.without(Set.copyOf(skipped));
    this.skipped = skipped.stream().map(StoredFile::index).collect(Collectors.toSet());
  }

  /**
   * Checks the whole file.
   *
   * @throws UnusableBackup if it can't be read, isn't a backup or is incomplete
   */
  public static BackupFile check(Path file) {
    return check(BackupContent.of(file), false);
  }

  /**
   * @param skipsFiles whether missing or damaged stored files are restored without their bytes
   */
  public static BackupFile check(BackupContent content, boolean skipsFiles) {
    long[] bytes = {0};
    List<StoredFile> unusable =
        content.check(chunk -> bytes[0] += BackupContent.restoredBytes(chunk));
    if (!skipsFiles) {
      content.requireNone(unusable, BackupContent.ADVICE);
    }
    return new BackupFile(content, unusable, bytes[0]);
  }

  /** Returns about how much space a restore needs. */
  public long restoredBytes() {
    return restoredBytes;
  }

  /** Returns the names and ids of the files that {@link #writeTo} has skipped. */
  public List<String> skippedFiles() {
    return List.copyOf(skippedNames);
  }

  public Path path() {
    return content.path();
  }

  public BackupHeader header() {
    return content.header();
  }

  /**
   * Writes the state in parts, in order.
   *
   * @throws UnusableBackup if the file has changed since it was checked, or comes from a version
   *     with other tables
   */
  public void writeTo(StateMachine.SnapshotWriter writer) {
    content.read((part, source, position) -> write(writer, part));
  }

  private void write(StateMachine.SnapshotWriter writer, byte[] part) {
    try {
      writer.write(part);
      if (!skipped.isEmpty()) {
        SnapshotRows.decode(part).forEach(row -> writeIfSkipped(writer, row));
      }
    } catch (IllegalArgumentException e) {
      throw new UnusableBackup(
          path() + " was written by another version of DChat: " + e.getMessage());
    }
  }

  /** Nodes treat a part with a checksum but no bytes as damaged. */
  private void writeIfSkipped(StateMachine.SnapshotWriter writer, SnapshotRows.Row row) {
    List<Object> cells = row.cells();
    if (row.table().equals("chat_file") && skipped.contains(cells.getFirst())) {
      skippedNames.add("%s (id %s)".formatted(cells.get(NAME_COLUMN), cells.get(ID_COLUMN)));
    }
    if (row.table().equals("chat_file_checksum") && skipped.contains(cells.getFirst())) {
      byte[] empty =
          SnapshotRows.encode(
              SnapshotParts.TABLE, List.of(cells.get(0), cells.get(1), new byte[0]));
      writer.write(
          ByteBuffer.allocate(1 + empty.length).put(SnapshotRows.VERSION).put(empty).array());
    }
  }
}
