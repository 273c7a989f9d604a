package dchat.client.text;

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

/**
 * Decodes text that other programs have written to a pipe or a file. It is UTF-8, or UTF-16 from
 * PowerShell and some editors. Anything else is refused, because a wrong guess loses letters.
 */
public final class PipedText {
  /** The replacement for what a decoder can't read. */
  private static final char LOST = '\uFFFD';

  private PipedText() {}

  /** An encoding, and the number of bytes at the beginning that only announce it. */
  private record Encoding(Charset charset, int mark) {
    static Encoding of(byte[] begin) {
      int first = begin.length > 0 ? begin[0] & 0xFF : -1;
      int second = begin.length > 1 ? begin[1] & 0xFF : -1;
      if (first == 0xEF && second == 0xBB && begin.length > 2 && (begin[2] & 0xFF) == 0xBF) {
        return new Encoding(StandardCharsets.UTF_8, 3);
      }
      if (first == 0xFF && second == 0xFE) {
        return new Encoding(StandardCharsets.UTF_16LE, 2);
      }
      if (first == 0xFE && second == 0xFF) {
        return new Encoding(StandardCharsets.UTF_16BE, 2);
      }
      // Without a mark, UTF-16 shows by the zero beside the first letter.
      if (first > 0 && second == 0) {
        return new Encoding(StandardCharsets.UTF_16LE, 0);
      }
      boolean bigEndian = first == 0 && second > 0;
      return new Encoding(bigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8, 0);
    }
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
    byte[] begin = new byte[3];
    int count = Math.max(0, in.read(begin));
    // Don't wait for more after the first letter of something typed.
    if (count > 0 && (begin[0] & 0xFF) >= 0x80) {
      count += in.readNBytes(begin, count, begin.length - count);
    }
    byte[] known = Arrays.copyOf(begin, count);
    Encoding encoding = Encoding.of(known);
    InputStream rest = new ByteArrayInputStream(known, encoding.mark, count - encoding.mark);
    return new StrictReader(new SequenceInputStream(rest, in), encoding.charset);
  }

  private static String decode(byte[] bytes) throws IOException {
    Encoding encoding = Encoding.of(bytes);
    ByteBuffer text = ByteBuffer.wrap(bytes, encoding.mark, bytes.length - encoding.mark);
    try {
      return encoding.charset.newDecoder().decode(text).toString();
    } catch (CharacterCodingException e) {
      return Optional.of(new String(bytes, StandardCharsets.UTF_8))
          .filter(lossy -> encoding.charset.equals(StandardCharsets.UTF_8))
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
