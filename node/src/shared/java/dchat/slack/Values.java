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
    return text.lines()
        .map(line -> ("> " + line).stripTrailing())
        .collect(Collectors.joining("\n"));
  }
}
