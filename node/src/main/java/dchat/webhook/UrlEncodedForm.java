package dchat.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads {@code application/x-www-form-urlencoded}. {@code curl -d} declares this type for any text
 * and encodes nothing, so a body may be a real form, one that was written by hand, or no form.
 */
final class UrlEncodedForm {
  private static final Pattern ENCODED_FIELD = Pattern.compile("[\\w.%\\[\\]-]++=[^\\s?]*+");

  private static final String KNOWN_NAME = "(?:" + String.join("|", HookBody.FIELDS) + ")=";
  private static final Pattern BEGINNING = Pattern.compile(KNOWN_NAME);

  /** In a form that was written by hand, other ampersands are part of the text. */
  private static final Pattern BETWEEN_KNOWN_FIELDS = Pattern.compile("&(?=" + KNOWN_NAME + ")");

  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

  private UrlEncodedForm() {}

  /** Returns the fields in their order, or none if the body is no form. */
  static List<Map.Entry<String, String>> fields(String body, Charset declared) {
    // Escapes stand for bytes between ASCII characters, which UTF-16 doesn't have.
    Charset charset = declared.canEncode() && "%".getBytes(declared).length == 1 ? declared : UTF_8;
    if (split(body).allMatch(field -> ENCODED_FIELD.matcher(field).matches())) {
      return bounded(split(body).map(field -> field(field, charset, false)));
    }
    return BEGINNING.matcher(body).lookingAt()
        ? bounded(BETWEEN_KNOWN_FIELDS.splitAsStream(body).map(one -> field(one, charset, true)))
        : List.of();
  }

  /** Keeps only enough of an oversized form to show that it is one, and has a message. */
  private static List<Map.Entry<String, String>> bounded(Stream<Map.Entry<String, String>> fields) {
    var count = new AtomicInteger();
    return fields
        .filter(
            field ->
                count.getAndIncrement() <= HookBody.MAX_FIELDS
                    || field.getKey().equals("payload")
                    || field.getKey().equals("text"))
        .limit(HookBody.MAX_FIELDS + 2)
        .toList();
  }

  private static Stream<String> split(String body) {
    return Pattern.compile("&").splitAsStream(body).filter(field -> !field.isEmpty());
  }

  private static Map.Entry<String, String> field(String field, Charset charset, boolean byHand) {
    String[] parts = field.split("=", 2);
    // Whoever writes a space as such means a plus, as in "C++ build".
    byte[] bytes = bytes(parts[1].contains(" ") ? parts[1] : parts[1].replace('+', ' '), charset);
    return Map.entry(
        parts[0],
        byHand ? Encoding.decoded(bytes, charset).orElse(parts[1]) : Encoding.text(bytes, charset));
  }

  private static byte[] bytes(String value, Charset charset) {
    var bytes = new ByteArrayOutputStream();
    Matcher escape = ESCAPE.matcher(value);
    int end = 0;
    while (escape.find()) {
      bytes.writeBytes(value.substring(end, escape.start()).getBytes(charset));
      bytes.write(HexFormat.fromHexDigits(escape.group(1)));
      end = escape.end();
    }
    bytes.writeBytes(value.substring(end).getBytes(charset));
    return bytes.toByteArray();
  }
}
