package dchat.http.endpoint.file;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Removes the metadata of a JPEG by copying its other segments (ITU-T T.81, annex B). Nodes never
 * decode pixels, because a file that crashes a decoder would reach each of them in turn.
 */
final class PreviewJpeg {
  private static final int START = 0xffd8;
  private static final int END = 0xffd9;
  private static final int SCAN = 0xffda;
  private static final int FILL = 0xffff;

  /** Application data and comments have this marker or a higher one. */
  private static final int FIRST_METADATA = 0xffe0;

  /** Baseline, extended and progressive: the kinds that browsers show. */
  private static final Set<Integer> FRAMES = Set.of(0xffc0, 0xffc1, 0xffc2);

  /** Huffman tables, quantization tables and the restart interval. */
  private static final Set<Integer> TABLES = Set.of(0xffc4, 0xffdb, 0xffdd);

  /** The only metadata that stays: a leading comment with a video's length in seconds. */
  private static final Pattern DURATION = Pattern.compile("(?s)\\xff\\xfe..duration=\\d{1,6}");

  private PreviewJpeg() {}

  /** Returns empty unless the bytes begin with a complete JPEG. What follows it is dropped. */
  static Optional<byte[]> withoutMetadata(byte[] jpeg) {
    if (word(jpeg, 0) != START) {
      return Optional.empty();
    }
    var kept = new ByteArrayOutputStream();
    kept.write(jpeg, 0, 2);
    int frames = 0;
    boolean hasScan = false;
    int at = 2;
    for (int marker = word(jpeg, at); marker != END; marker = word(jpeg, at)) {
      int end = endOfSegment(jpeg, at);
      boolean isNeeded = marker == SCAN || FRAMES.contains(marker) || TABLES.contains(marker);
      if (end > jpeg.length || !isNeeded && marker < FIRST_METADATA) {
        return Optional.empty();
      }
      if (isNeeded || at == 2 && isDuration(jpeg, at, end)) {
        kept.write(jpeg, at, end - at);
      }
      frames += FRAMES.contains(marker) ? 1 : 0;
      hasScan |= marker == SCAN;
      at = end;
    }
    kept.write(jpeg, at, 2);
    return frames == 1 && hasScan ? Optional.of(kept.toByteArray()) : Optional.empty();
  }

  private static boolean isDuration(byte[] jpeg, int at, int end) {
    return DURATION.matcher(new String(jpeg, at, end - at, StandardCharsets.ISO_8859_1)).matches();
  }

  private static int endOfSegment(byte[] jpeg, int at) {
    int marker = word(jpeg, at);
    int end = marker == FILL ? at + 1 : at + 2 + word(jpeg, at + 2);
    while (marker == SCAN && end < jpeg.length && !endsScan(word(jpeg, end))) {
      end++;
    }
    return end;
  }

  /** Compressed data contains 0xff only before a zero, a fill byte or a restart marker. */
  private static boolean endsScan(int word) {
    return word > 0xff00 && word != FILL && (word < 0xffd0 || word > 0xffd7);
  }

  /** Returns two bytes as a number, or 0 beyond the end. */
  private static int word(byte[] jpeg, int at) {
    return at + 2 > jpeg.length ? 0 : ByteBuffer.wrap(jpeg).getChar(at);
  }
}
