package dchat.webhook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.http.message.ProblemType;
import dchat.io.ByteOrderMark;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.model.ContentType;

/** Turns bytes into text, by their byte-order mark or the declared charset. Never guesses. */
final class Encoding {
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
    Charset charset = ByteOrderMark.of(bytes, declared).charset();
    return decoded(bytes, charset)
        .filter(text -> !isMisread(text))
        .map(ByteOrderMark::strip)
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

  /** UTF-16 without a mark can be valid UTF-8, with a control character for each letter. */
  private static boolean isMisread(String text) {
    long controls = IntStream.range(0, text.length()).filter(i -> text.charAt(i) < '\b').count();
    return controls > 1 && controls * 3 > text.length();
  }
}
