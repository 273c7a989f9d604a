package dchat.client.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator.ValidationResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The tools' arguments. They are flat, so checking them needs no JSON Schema library. */
final class Arguments {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private Arguments() {}

  static Map<String, Object> schema(boolean paged, String... names) {
    Map<String, Object> all = new TreeMap<>();
    Stream.concat(Stream.of(names), Stream.of("cursor").filter(any -> paged))
        .forEach(n -> all.put(n, Map.of("type", n.equals("include_read") ? "boolean" : "string")));
    var required = Stream.of("query", "text").filter(all::containsKey).toList();
    return Map.of("type", "object", "properties", all, "required", required);
  }

  /** Drops null and empty values, which models often send for arguments that they don't need. */
  static JsonNode of(Object given) {
    ObjectNode args = given == null ? Results.object() : MAPPER.valueToTree(given);
    return args.removeIf(value -> value.isNull() || "".equals(value.textValue()));
  }

  static ValidationResponse validate(Map<String, Object> schema, Object given) {
    JsonNode args = of(given);
    JsonNode rules = MAPPER.valueToTree(schema);
    return args.propertyStream().allMatch(arg -> rules.get("properties").has(arg.getKey()))
            && args.valueStream().allMatch(JsonNode::isValueNode)
            && rules.get("required").valueStream().allMatch(name -> args.has(name.asText()))
        ? ValidationResponse.asValid(args.toString())
        : ValidationResponse.asInvalid("Use only these arguments: " + rules);
  }
}
