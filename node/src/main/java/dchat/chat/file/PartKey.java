package dchat.chat.file;

import java.util.Comparator;

/**
 * Identifies a part of a file. Within one history, a key is never used for other bytes.
 *
 * @param file the log index at which the file was announced
 * @param number from 0, or {@link #PREVIEW}
 */
public record PartKey(long file, long number) implements Comparable<PartKey> {
  /** A preview is a part, so it is checked, repaired, copied and erased with its file. */
  public static final long PREVIEW = -1;

  public static final PartKey BEFORE_ALL = new PartKey(Long.MIN_VALUE, 0);
  static final PartKey AFTER_ALL = new PartKey(Long.MAX_VALUE, 0);

  private static final Comparator<PartKey> ORDER =
      Comparator.comparingLong(PartKey::file).thenComparingLong(PartKey::number);

  @Override
  public int compareTo(PartKey other) {
    return ORDER.compare(this, other);
  }
}
