package dchat.http;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Describes the schemas of {@code openapi.yaml} in Markdown. */
final class SchemaTables {
  /** Patterns that many strings have. The page explains their names. */
  private static final Map<String, String> PATTERNS =
      Map.of(
          "^[A-Za-z0-9_.-]{1,32}$", "name",
          "^[!-~]{1,64}$", "id",
          "^[^\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f]*$", "text");

  /** Schemas that no call links to, because only events and errors have them. */
  private static final List<String> OF_EVENTS_AND_ERRORS =
      List.of(
          "Snapshot",
          "ReadMarker",
          "RoleChange",
          "PeopleChange",
          "PreferencesChange",
          "Reminder",
          "SessionsChange",
          "AccessChange",
          "MessagesErased",
          "ReportsChange",
          "Typing",
          "ClusterState",
          "SessionEnded",
          "StreamEnd",
          "Problem");

  private static final int MAX_LISTED_VALUES = 20;

  private final JsonNode api;
  private final Set<String> linked = new TreeSet<>(OF_EVENTS_AND_ERRORS);

  SchemaTables(JsonNode api) {
    this.api = api;
  }

  JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? api.at(node.get("$ref").asText().substring(1)) : node;
  }

  /** Returns a heading and a table for each object that a type has linked to. */
  List<String> linkedObjects() {
    Map<String, String> sections = new TreeMap<>();
    // Describing an object can link to further ones.
    while (sections.size() < linked.size()) {
      for (String name : List.copyOf(linked)) {
        JsonNode schema = api.requiredAt("/components/schemas/" + name);
        String note = schema.has("description") ? schema.get("description").asText() + "\n\n" : "";
        sections.put(name, "### " + name + " object\n\n" + note + fields(schema, "field"));
      }
    }
    return List.copyOf(sections.values());
  }

  /** Returns a table of an object's fields, including nested ones; empty for other schemas. */
  String fields(JsonNode schema, String heading) {
    return table(List.of(heading, "type", "meaning"), rows(resolved(schema), ""));
  }

  private List<List<String>> rows(JsonNode object, String prefix) {
    List<String> required = elements(object.path("required")).map(JsonNode::asText).toList();
    List<List<String>> rows = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : object.path("properties").properties()) {
      String name = prefix + field.getKey();
      JsonNode schema = field.getValue();
      rows.add(
          List.of(
              name(name, required.contains(field.getKey())),
              type(schema),
              resolved(schema).path("description").asText()));
      rows.addAll(rows(schema, name + "."));
      rows.addAll(rows(schema.path("items"), name + "[]."));
    }
    return rows;
  }

  /** Returns the type of a value, with its limits and default. */
  String type(JsonNode reference) {
    JsonNode schema = resolved(reference);
    if (reference.has("$ref") && schema.has("properties")) {
      String name = reference.get("$ref").asText().replaceAll(".*/", "");
      linked.add(name);
      return link(name, name + " object");
    }
    return kind(schema)
        + range(schema, "minimum", "maximum", "")
        + range(schema, "minLength", "maxLength", " characters")
        + (schema.has("multipleOf") ? ", a multiple of " + schema.get("multipleOf") : "")
        + (schema.has("default") ? ", default `" + schema.get("default").asText() + "`" : "");
  }

  private String kind(JsonNode schema) {
    if (schema.has("oneOf")) {
      return elements(schema.get("oneOf")).map(this::type).collect(joining(" or "));
    }
    if (schema.has("const")) {
      return "`" + schema.get("const").asText() + "`";
    }
    if (schema.has("enum") && schema.get("enum").size() <= MAX_LISTED_VALUES) {
      return elements(schema.get("enum"))
          .map(one -> "`" + one.asText() + "`")
          .collect(joining(", "));
    }
    if (schema.has("items")) {
      return "array"
          + range(schema, "minItems", "maxItems", " items").replaceAll(", (.+)", " ($1)")
          + " of "
          + type(schema.get("items"));
    }
    if (schema.has("pattern")) {
      String pattern = schema.get("pattern").asText();
      return PATTERNS.getOrDefault(pattern, "`" + pattern + "`");
    }
    JsonNode type = schema.path("type");
    String types =
        type.isArray()
            ? elements(type).map(JsonNode::asText).collect(joining(" or "))
            : type.asText();
    return schema.path("format").asText().equals("date-time")
        ? types.replace("string", "time")
        : types;
  }

  private static String range(JsonNode schema, String min, String max, String unit) {
    if (schema.has(min) && schema.has(max)) {
      return ", %s to %s%s".formatted(schema.get(min), schema.get(max), unit);
    }
    if (schema.has(max)) {
      return ", at most " + schema.get(max) + unit;
    }
    return schema.has(min) ? ", " + schema.get(min) + " or more" + unit : "";
  }

  static String name(String name, boolean required) {
    return required ? "**`" + name + "`**" : "`" + name + "`";
  }

  /** Returns a link to a heading on the same page, with the anchor that GitHub gives it. */
  static String link(String text, String heading) {
    String anchor = heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    return "[" + text + "](#" + anchor + ")";
  }

  /** Returns a table, or nothing if there are no rows. */
  static String table(List<String> head, List<List<String>> rows) {
    return rows.isEmpty()
        ? ""
        : Stream.concat(
                Stream.of(row(head), "|---".repeat(head.size()) + "|"),
                rows.stream().map(SchemaTables::row))
            .collect(joining("\n"));
  }

  private static String row(List<String> cells) {
    return cells.stream().map(cell -> cell.replace("|", "\\|")).collect(joining(" | ", "| ", " |"));
  }

  private static Stream<JsonNode> elements(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }
}
