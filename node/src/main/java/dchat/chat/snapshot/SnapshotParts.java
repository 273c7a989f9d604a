package dchat.chat.snapshot;

import dchat.chat.file.PartKey;
import dchat.chat.file.PartRecovery;
import dchat.chat.file.StoredPart;
import dchat.chat.file.StoredParts;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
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

  private final StoredParts parts;
  private final PartRecovery recovery;
  private final Deque<PartKey> keys = new ArrayDeque<>();
  private PartKey last = PartKey.BEFORE_ALL;
  private long lastIncompleteFile = PartKey.BEFORE_ALL.file();
  private boolean askedPeers;

  /**
   * @param parts in the snapshot's transaction
   */
  SnapshotParts(StoredParts parts, PartRecovery recovery) {
    this.parts = parts;
    this.recovery = recovery;
  }

  /** Returns the next encoded row, or empty at the end. */
  Optional<byte[]> nextRow() throws SQLException {
    askedPeers = false;
    if (keys.isEmpty()) {
      keys.addAll(parts.keysAfter(last, KEYS_AT_A_TIME));
    }
    if (keys.isEmpty()) {
      return Optional.empty();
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
