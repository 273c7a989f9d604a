package dchat.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What programs, scripts and configurations of the previous release rely on: names of commands,
 * settings, routes, fields, events and metrics. This version may remove only announced ones.
 */
public final class PromisedInterface {
  private static final Path FOLDER = Path.of("../node/src/test/resources/compat");
  private static final JsonNode RELEASE;
  private static final List<String> REMOVALS;

  static {
    try {
      RELEASE = new ObjectMapper().readTree(FOLDER.resolve("previous.interface.json").toFile());
      REMOVALS = Files.readAllLines(FOLDER.resolve("announced-removals.txt"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private PromisedInterface() {}

  /** Returns the promised settings, calls, codes, events or metrics. */
  public static Set<String> names(String kind) {
    return promised(kind, RELEASE.required(kind));
  }

  /** Returns the promised commands with their options, or the fields of each schema. */
  public static Map<String, Set<String>> groups(String kind) {
    Map<String, Set<String>> groups = new TreeMap<>();
    for (Map.Entry<String, JsonNode> group : RELEASE.required(kind).properties()) {
      String name = kind + " " + group.getKey();
      if (!REMOVALS.contains(name)) {
        groups.put(group.getKey(), promised(name, group.getValue()));
      }
    }
    return groups;
  }

  private static Set<String> promised(String prefix, JsonNode array) {
    Set<String> names = new TreeSet<>();
    array.forEach(name -> names.add(name.asText()));
    names.removeIf(name -> REMOVALS.contains(prefix + " " + name));
    return names;
  }
}
