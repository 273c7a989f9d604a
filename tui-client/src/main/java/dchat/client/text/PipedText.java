package dchat.client.text;

import dchat.io.ByteOrderMark;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decodes text that other programs have written to a pipe or a file. It is UTF-8, or UTF-16 from
 * PowerShell and some editors. Anything else is refused, because a wrong guess loses letters.
 */
public final class PipedText {
  /** The replacement for what a decoder can't read. */
  private static final char LOST = '\uFFFD';

  /** The output of {@code find . -print0} also has a zero beside its first character. */
  private static final Pattern NAMES = Pattern.compile(".\0[ -~]{2}[^\n]*\0");

  private PipedText() {}

  /** Without a mark, UTF-16 shows by the zero beside the first letter. */
  private static ByteOrderMark mark(byte[] begin) {
    Charset unmarked = StandardCharsets.UTF_8;
    if (begin.length > 1 && (begin[0] == 0) != (begin[1] == 0)) {
      unmarked = begin[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }
    return ByteOrderMark.of(begin, unmarked);
  }

  /**
   * Returns the whole text, or empty if it is longer than {@code most} bytes. Stops reading there,
   * because the input may be endless.
   *
   * @throws IOException with a sentence for the user if it can't be decoded
   */
  public static Optional<String> read(InputStream in, int most) throws IOException {
    byte[] bytes = in.readNBytes(most + 1);
    return bytes.length > most ? Optional.empty() : Optional.of(decode(bytes));
  }

  /**
   * Returns a reader for texts that arrive line by line. It throws an {@link IOException} with a
   * sentence for the user if it can't decode them.
   */
  public static Reader reader(InputStream in) throws IOException {
    byte[] begin = new byte[ByteOrderMark.MAX_LENGTH];
    int count = Math.max(0, in.read(begin));
    // Don't wait for more after the first letter of something typed.
    if (count > 0 && (begin[0] & 0xFF) >= 0xEF) {
      count += in.readNBytes(begin, count, begin.length - count);
    }
    byte[] known = Arrays.copyOf(begin, count);
    ByteOrderMark mark = mark(known);
    InputStream rest = new ByteArrayInputStream(known, mark.length(), count - mark.length());
    return new StrictReader(new SequenceInputStream(rest, in), mark.charset());
  }

  private static String decode(byte[] bytes) throws IOException {
    boolean isList = NAMES.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).matches();
    ByteOrderMark mark = isList ? ByteOrderMark.of(bytes, StandardCharsets.UTF_8) : mark(bytes);
    ByteBuffer text = ByteBuffer.wrap(bytes, mark.length(), bytes.length - mark.length());
    try {
      return mark.charset().newDecoder().decode(text).toString();
    } catch (CharacterCodingException e) {
      return Optional.of(new String(bytes, StandardCharsets.UTF_8))
          .filter(lossy -> mark.charset().equals(StandardCharsets.UTF_8))
          .flatMap(PipedText::withoutHalves)
          .orElseThrow(() -> refusal(e));
    }
  }

  /**
   * Returns the text without half a character at either end, where {@code head -c} or {@code tail
   * -c} has cut it. Returns empty if it isn't UTF-8 apart from that. Other letters beyond ASCII
   * must prove it.
   */
  private static Optional<String> withoutHalves(String text) {
    int from = 0;
    int to = text.length();
    while (from < 3 && from < to && text.charAt(from) == LOST) {
      from++;
    }
    if (to > from && text.charAt(to - 1) == LOST) {
      to--;
    }
    String whole = text.substring(from, to);
    return whole.indexOf(LOST) < 0 && whole.chars().anyMatch(c -> c >= 0x80)
        ? Optional.of(whole)
        : Optional.empty();
  }

  private static IOException refusal(CharacterCodingException e) {
    return new IOException(
        "the text isn't UTF-8. Convert it, for example with: iconv -f WINDOWS-1252 -t UTF-8", e);
  }

  /** Refuses what a normal reader would replace. */
  private static final class StrictReader extends InputStreamReader {
    StrictReader(InputStream in, Charset charset) {
      super(in, charset.newDecoder());
    }

    @Override
    public int read(char[] text, int from, int length) throws IOException {
      try {
        return super.read(text, from, length);
      } catch (CharacterCodingException e) {
        throw refusal(e);
      }
    }
  }
}
