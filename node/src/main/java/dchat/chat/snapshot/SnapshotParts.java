package dchat.chat.snapshot;

import dchat.backup.HeldFiles;
import dchat.chat.file.PartKey;
import dchat.chat.file.PartRecovery;
import dchat.chat.file.StoredPart;
import dchat.chat.file.StoredParts;
import dchat.chat.snapshot.PartRanges.Range;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the parts of files for a snapshot or a backup, and lets no damaged byte into it.
 *
 * <p>A part that no peer can supply is copied with its checksum but without bytes. The receiver
 * treats it as damaged and fetches it when a peer with a good copy returns. Failing instead would
 * let one file prevent every backup, and keep a node out that the cluster may need for a majority.
 */
final class SnapshotParts {
  static final String TABLE = "chat_file_part";

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotParts.class);
  private static final int KEYS_AT_A_TIME = 256;

  /** Lists the parts to be read. */
  private interface Selection {
    /** Returns the next keys in order, or none at the end. */
    List<PartKey> after(PartKey last) throws SQLException;
  }

  private final StoredParts parts;
  private final PartRecovery recovery;
  private final Selection selection;
  private final Deque<PartKey> keys = new ArrayDeque<>();
  private PartKey last = PartKey.BEFORE_ALL;
  private long lastIncompleteFile = PartKey.BEFORE_ALL.file();
  private boolean askedPeers;
  private Optional<HeldFiles> held = Optional.empty();

  private SnapshotParts(StoredParts parts, PartRecovery recovery, Selection selection) {
    this.parts = parts;
    this.recovery = recovery;
    this.selection = selection;
  }

  /**
   * @param parts in the snapshot's transaction
   */
  static SnapshotParts all(StoredParts parts, PartRecovery recovery) {
    return new SnapshotParts(parts, recovery, last -> parts.keysAfter(last, KEYS_AT_A_TIME));
  }

  /** Reads the parts from before 0.4.0 that have no checksum yet, so no receiver can list them. */
  static SnapshotParts withoutChecksum(StoredParts parts, PartRecovery recovery) {
    String condition =
        StoredParts.isNotIn("chat_file_checksum") + " AND " + StoredParts.isNotIn("received_part");
    return new SnapshotParts(
        parts, recovery, last -> parts.keysAfter(last, KEYS_AT_A_TIME, TABLE, condition));
  }

  /** Reads the parts in these ranges that have a checksum. */
  static SnapshotParts within(List<Range> ranges, StoredParts parts, PartRecovery recovery) {
    return new SnapshotParts(parts, recovery, last -> keysWithin(ranges, parts, last));
  }

  private static List<PartKey> keysWithin(List<Range> ranges, StoredParts parts, PartKey last)
      throws SQLException {
    Optional<Range> next = ranges.stream().filter(r -> r.last().compareTo(last) > 0).findFirst();
    if (next.isEmpty()) {
      return List.of();
    }
    Range range = next.get();
    PartKey after = range.after().compareTo(last) > 0 ? range.after() : last;
    return parts.keysAfter(after, KEYS_AT_A_TIME, "chat_file_checksum", "true").stream()
        .takeWhile(key -> key.compareTo(range.last()) <= 0)
        .toList();
  }

  void leaveOut(HeldFiles files) {
    held = Optional.of(files);
  }

  /** Returns the next encoded row, or empty at the end. */
  Optional<byte[]> nextRow() throws SQLException {
    askedPeers = false;
    if (keys.isEmpty()) {
      keys.addAll(selection.after(last));
    }
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    long file = keys.getFirst().file();
    if (held.isPresent() && file != last.file()) {
      OptionalLong fingerprint = parts.fingerprint(file);
      if (fingerprint.isPresent() && held.get().contains(file, fingerprint.getAsLong())) {
        keys.removeIf(key -> key.file() == file);
        last = new PartKey(file, Long.MAX_VALUE);
        return Optional.of(
            SnapshotRows.encode(HeldFiles.ROW, List.of(file, fingerprint.getAsLong())));
      }
    }
    last = keys.removeFirst();
    StoredPart part =
        parts
            .readInTransaction(last)
            .orElseThrow(() -> new SQLException(last + " is listed, but can't be found"));
    byte[] bytes = part.isIntact() ? part.bytes() : recovered(part);
    return Optional.of(SnapshotRows.encode(TABLE, List.of(last.file(), last.number(), bytes)));
  }

  /** Returns whether the last row may have taken seconds. */
  boolean askedPeers() {
    return askedPeers;
  }

  private byte[] recovered(StoredPart damaged) throws SQLException {
    askedPeers = true;
    Optional<byte[]> copy = recovery.recover(damaged);
    if (copy.isEmpty() && lastIncompleteFile != last.file()) {
      lastIncompleteFile = last.file();
      LOG.warn(
          "a snapshot or backup lacks part {} of file {}: it is damaged here, and no other node has"
              + " supplied a good copy",
          last.number(),
          parts.idOf(last.file()).orElse("?"));
    }
    return copy.orElse(new byte[0]);
  }
}
