package dchat.chat.snapshot;

import dchat.chat.file.PartKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of files that the receiver of a snapshot requests, as ranges of keys in ascending
 * order. A node misses what was uploaded while it was away, so there are usually only a few.
 */
final class PartRanges {
  /** Keeps a request within 64 KiB. Beyond this number, the last range grows instead. */
  static final int MAX_RANGES = 2048;

  private static final int BYTES_PER_RANGE = 4 * Long.BYTES;

  /** The keys after {@code after}, up to and including {@code last}. */
  record Range(PartKey after, PartKey last) {}

  private final List<Range> ranges = new ArrayList<>();

  /**
   * Adds a key that is higher than all earlier ones.
   *
   * @param previous the key before it in the snapshot, whether that was added or not
   */
  void add(PartKey previous, PartKey key) {
    boolean extendsLast =
        ranges.size() == MAX_RANGES
            || !ranges.isEmpty() && ranges.getLast().last().equals(previous);
    ranges.add(new Range(extendsLast ? ranges.removeLast().after() : previous, key));
  }

  byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(ranges.size() * BYTES_PER_RANGE);
    for (Range range : ranges) {
      bytes.putLong(range.after().file()).putLong(range.after().number());
      bytes.putLong(range.last().file()).putLong(range.last().number());
    }
    return bytes.array();
  }

  /**
   * @throws IllegalArgumentException if the bytes don't come from {@link #encode}
   */
  static List<Range> decode(byte[] request) {
    if (request.length % BYTES_PER_RANGE != 0) {
      throw new IllegalArgumentException("a request for parts of files is damaged");
    }
    List<Range> ranges = new ArrayList<>();
    ByteBuffer bytes = ByteBuffer.wrap(request);
    while (bytes.hasRemaining()) {
      ranges.add(new Range(key(bytes), key(bytes)));
    }
    return ranges;
  }

  private static PartKey key(ByteBuffer bytes) {
    return new PartKey(bytes.getLong(), bytes.getLong());
  }
}
