package dchat.chat.snapshot;

import dchat.backup.BackupContent;
import dchat.backup.BackupHeader;
import dchat.backup.StoredFile;
import dchat.backup.UnusableBackup;
import dchat.raft.StateMachine;
import java.io.ByteArrayOutputStream;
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
  private final BackupContent content;
  private final Set<Long> skipped;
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
   * @param skipsFiles whether missing or damaged stored files are left out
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

  /** Returns the log indexes of the files that {@link #writeTo} leaves out. */
  Set<Long> skipped() {
    return new TreeSet<>(skipped);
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
      writer.write(skipped.isEmpty() ? part : withoutSkipped(part));
    } catch (IllegalArgumentException e) {
      throw new UnusableBackup(
          path() + " was written by another version of DChat: " + e.getMessage());
    }
  }

  /** Nodes would treat a checksum without its part as damage, and keep trying to repair it. */
  private byte[] withoutSkipped(byte[] part) {
    var kept = new ByteArrayOutputStream();
    kept.write(SnapshotRows.VERSION);
    for (SnapshotRows.Row row : SnapshotRows.decode(part)) {
      if (!(row.table().equals("chat_file_checksum") && skipped.contains(row.cells().getFirst()))) {
        kept.writeBytes(SnapshotRows.encode(row.table(), row.cells()));
      }
    }
    return kept.toByteArray();
  }
}
