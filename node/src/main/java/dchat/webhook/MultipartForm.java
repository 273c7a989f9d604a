package dchat.webhook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.ContentType;

/**
 * Reads {@code multipart/form-data}. Pekko's reader parses every header of every part, without a
 * limit and on the threads that serve all clients. A form can keep it busy for minutes.
 */
final class MultipartForm {
  /** The headers of a part, at most 4 KiB, and the blank line after them. */
  private static final Pattern HEAD = Pattern.compile("(?s)(.{1,4096}?)\r?\n(\r?\n|\\z)");

  private static final Pattern NAME = parameter("Content-Disposition", "name");
  private static final Pattern BOUNDARY = parameter("Content-Type", "boundary");
  private static final Pattern CHARSET = parameter("Content-Type", "charset");

  private MultipartForm() {}

  private static Pattern parameter(String header, String name) {
    return Pattern.compile(
        "(?i)\n%s:[^\n]*?;[ \t]*+%s[ \t]*+=[ \t]*+(?:\"([^\"\n]*+)\"|([^;\\s]++))"
            .formatted(header, name));
  }

  /** Returns the fields in their order. Unknown ones may be files, so their values are left out. */
  static List<Map.Entry<String, String>> fields(ContentType type, byte[] body) {
    String boundary =
        value(BOUNDARY, "\nContent-Type: " + type).orElseThrow(MultipartForm::invalid);
    String[] pieces =
        Pattern.compile("\r?\n--" + Pattern.quote(boundary) + "(?=--|\r?\n)")
            .split("\n" + new String(body, ISO_8859_1), HookBody.MAX_FIELDS + 3);
    HookBody.requireFewFields(pieces.length - 2);
    if (pieces.length < 2 || !pieces[pieces.length - 1].startsWith("--")) {
      throw invalid();
    }
    return Stream.of(pieces).limit(pieces.length - 1).skip(1).map(MultipartForm::field).toList();
  }

  private static Map.Entry<String, String> field(String part) {
    Matcher head = HEAD.matcher(part);
    if (!head.lookingAt()) {
      throw invalid();
    }
    String headers =
        new String(head.group(1).getBytes(ISO_8859_1), UTF_8).replaceAll("\r?\n[ \t]", " ");
    String name = value(NAME, headers).orElseThrow(MultipartForm::invalid);
    if (!HookBody.FIELDS.contains(name)) {
      return Map.entry(name, "");
    }
    Charset charset = value(CHARSET, headers).map(Encoding::named).orElse(UTF_8);
    return Map.entry(name, Encoding.text(part.substring(head.end()).getBytes(ISO_8859_1), charset));
  }

  private static Optional<String> value(Pattern parameter, String headers) {
    Matcher found = parameter.matcher(headers);
    return found.find() ? Optional.of(found.group(found.start(1) < 0 ? 2 : 1)) : Optional.empty();
  }

  private static ProblemException invalid() {
    return ProblemType.BAD_REQUEST.exception(
        "The body isn't valid multipart/form-data, or a part has more than 4 KiB of headers.");
  }
}
