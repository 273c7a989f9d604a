package dchat.slack;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads JSON as leniently as senders write it, and joins the results. */
public final class Values {
  private Values() {}

  /** Returns the first of these fields that isn't blank. Senders also use numbers and null. */
  public static String text(JsonNode object, String... fields) {
    for (String field : fields) {
      String value = object.path(field).asText("");
      if (!value.isBlank()) {
        return value;
      }
    }
    return "";
  }

  /** Returns the elements of a list. Some senders leave out the list around a single element. */
  static Stream<JsonNode> each(JsonNode list) {
    if (list.isArray()) {
      return list.valueStream();
    }
    return list.isMissingNode() || list.isNull() ? Stream.empty() : Stream.of(list);
  }

  /** Joins the parts that aren't blank. */
  public static String joined(String separator, String... parts) {
    return joined(separator, Stream.of(parts));
  }

  /** Joins the parts that aren't blank. */
  public static String joined(String separator, Stream<String> parts) {
    return parts
        .filter(part -> !part.isBlank())
        .map(String::stripTrailing)
        .collect(Collectors.joining(separator));
  }

  static String quoted(String text) {
    return joinedLines(text.lines().map(line -> ("> " + line).stripTrailing()));
  }

  /** {@code Collectors.joining} would keep every line, and a short one takes 25 times its size. */
  public static String joinedLines(Stream<String> lines) {
    var text = new StringBuilder();
    lines.forEachOrdered(line -> text.append(line).append('\n'));
    return text.substring(0, Math.max(0, text.length() - 1));
  }
}
