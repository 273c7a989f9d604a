package dchat.io;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The bytes at the start of a text that announce its charset. Programs on Windows write them.
 *
 * @param length 0 if the text has no mark
 */
public record ByteOrderMark(Charset charset, int length) {
  public static final int MAX_LENGTH = 4;

  private static final String MARK = "\uFEFF";

  /** The mark of UTF-32LE begins with that of UTF-16LE, so it comes first. */
  private static final List<String> CHARSETS =
      List.of("UTF-8", "UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE");

  /** Returns the mark with which the bytes begin, or an empty one for {@code otherwise}. */
  public static ByteOrderMark of(byte[] bytes, Charset otherwise) {
    for (String name : CHARSETS) {
      Charset charset = Charset.forName(name);
      byte[] mark = MARK.getBytes(charset);
      if (Arrays.equals(bytes, 0, Math.min(bytes.length, mark.length), mark, 0, mark.length)) {
        return new ByteOrderMark(charset, mark.length);
      }
    }
    return new ByteOrderMark(otherwise, 0);
  }

  /** Decodes by the mark or as UTF-8, and replaces invalid bytes. */
  public static String decodeLeniently(byte[] bytes) {
    return strip(new String(bytes, of(bytes, StandardCharsets.UTF_8).charset));
  }

  /** Removes the mark from a text that is decoded already. */
  public static String strip(String text) {
    return text.startsWith(MARK) ? text.substring(1) : text;
  }
}
