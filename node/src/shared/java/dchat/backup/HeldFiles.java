package dchat.backup;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.SortedSet;

/**
 * The shared files that a backup folder already has, as sent to a node: the log index and the
 * fingerprint of each, ordered by index. Leaving one out only means that the node sends it again.
 */
public final class HeldFiles {
  /** The name of the row that a node sends instead of a held file's parts. */
  public static final String ROW = "held_file";

  public static final int BYTES_PER_FILE = 2 * Long.BYTES;
  public static final int MAX_BYTES = 32 << 20;

  private final LongBuffer pairs;

  /** Takes a multiple of {@link #BYTES_PER_FILE} bytes. */
  public HeldFiles(byte[] encoded) {
    pairs = ByteBuffer.wrap(encoded).asLongBuffer();
  }

  static byte[] encode(SortedSet<StoredFile> files) {
    int count = Math.min(files.size(), MAX_BYTES / BYTES_PER_FILE);
    ByteBuffer bytes = ByteBuffer.allocate(count * BYTES_PER_FILE);
    files.stream()
        .limit(count)
        .forEach(file -> bytes.putLong(file.index()).putLong(file.fingerprint()));
    return bytes.array();
  }

  /** Returns whether this file is held. Ask once for each file, in ascending order. */
  public boolean contains(long index, long fingerprint) {
    boolean found = false;
    while (pairs.hasRemaining() && pairs.get(pairs.position()) <= index) {
      boolean isSameFile = pairs.get() == index;
      found |= pairs.get() == fingerprint && isSameFile;
    }
    return found;
  }
}
