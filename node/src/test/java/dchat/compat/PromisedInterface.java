package dchat.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What programs, scripts and configurations of versions 0.2.0 to 0.11.0 rely on: names of commands,
 * settings, routes, fields, events and metrics. Later versions may add to them but not remove any.
 */
public final class PromisedInterface {
  private static final List<JsonNode> RELEASES =
      List.of(
          read("4f279f9"),
          read("3020de5"),
          read("224c263"),
          read("68bc6cf"),
          read("3b85a65"),
          read("44c0db0"),
          read("10201d4"),
          read("83c4353"),
          read("ed19a31"),
          read("1baaeef"));

  private PromisedInterface() {}

  /**
   * @param kind settings, calls, codes, events or metrics
   */
  public static Set<String> names(String kind) {
    Set<String> names = new TreeSet<>();
    RELEASES.forEach(release -> names.addAll(strings(release.required(kind))));
    return names;
  }

  /**
   * @param kind commands, with their options, or fields, by the names of their schemas
   */
  public static Map<String, Set<String>> groups(String kind) {
    return groups(kind, RELEASES);
  }

  /** Returns the fields of a schema that clients without threads know: those up to 0.3.0. */
  public static Set<String> fieldsBeforeThreads(String schema) {
    return groups("fields", RELEASES.subList(0, 2)).get(schema);
  }

  private static Map<String, Set<String>> groups(String kind, List<JsonNode> releases) {
    Map<String, Set<String>> groups = new TreeMap<>();
    for (JsonNode release : releases) {
      for (Map.Entry<String, JsonNode> group : release.required(kind).properties()) {
        groups
            .computeIfAbsent(group.getKey(), name -> new TreeSet<>())
            .addAll(strings(group.getValue()));
      }
    }
    return groups;
  }

  private static Set<String> strings(JsonNode array) {
    Set<String> strings = new TreeSet<>();
    array.forEach(string -> strings.add(string.asText()));
    return strings;
  }

  private static JsonNode read(String commit) {
    try (InputStream file =
        PromisedInterface.class.getResourceAsStream("/compat/" + commit + ".interface.json")) {
      return new ObjectMapper().readTree(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
