package dchat.webhook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.http.message.ProblemType;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.model.ContentType;

/** Turns bytes into text, by their byte-order mark or the declared charset. Never guesses. */
final class Encoding {
  private static final String MARK = "\uFEFF";

  /** The mark of UTF-32LE begins with that of UTF-16LE, so it comes first. */
  private static final List<Charset> WITH_MARK =
      List.of(UTF_8, Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);

  private Encoding() {}

  /**
   * Returns the charset that a type declares, or UTF-8.
   *
   * @throws dchat.http.message.ProblemException if it is unknown
   */
  static Charset declared(ContentType type) {
    return type.getCharsetOption().map(charset -> named(charset.value())).orElse(UTF_8);
  }

  /** Returns the charset with this name. */
  static Charset named(String name) {
    Charset charset;
    try {
      charset = Charset.forName(name);
    } catch (IllegalArgumentException e) {
      throw ProblemType.BAD_REQUEST.exception("The charset in Content-Type is unknown. Use UTF-8.");
    }
    if (charset.equals(US_ASCII)) {
      return UTF_8;
    }
    // As in browsers: Windows declares Latin-1 for its superset, which has € and typographic
    // quotes.
    return charset.equals(ISO_8859_1) ? Charset.forName("windows-1252") : charset;
  }

  /**
   * @throws dchat.http.message.ProblemException if the bytes aren't a text in this charset
   */
  static String text(byte[] bytes, Charset declared) {
    Charset charset =
        WITH_MARK.stream().filter(one -> hasMark(bytes, one)).findFirst().orElse(declared);
    return decoded(bytes, charset)
        .filter(text -> !isMisread(text))
        .map(text -> text.startsWith(MARK) ? text.substring(1) : text)
        .orElseThrow(
            () ->
                ProblemType.BAD_REQUEST.exception(
                    "The body isn't valid "
                        + charset.name()
                        + ". Send UTF-8, or name the charset, as in Content-Type: text/plain;"
                        + " charset=windows-1252."));
  }

  static Optional<String> decoded(byte[] bytes, Charset charset) {
    try {
      return Optional.of(charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  private static boolean hasMark(byte[] bytes, Charset charset) {
    byte[] mark = MARK.getBytes(charset);
    return bytes.length >= mark.length
        && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
  }

  /** UTF-16 without a mark can be valid UTF-8, with a control character for each letter. */
  private static boolean isMisread(String text) {
    long controls = IntStream.range(0, text.length()).filter(i -> text.charAt(i) < '\b').count();
    return controls > 1 && controls * 3 > text.length();
  }
}
