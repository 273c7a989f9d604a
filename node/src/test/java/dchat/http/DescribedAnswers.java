package dchat.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.http.HttpFixture.Reply;
import dchat.http.web.OpenApiEndpoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.Yaml;

/**
 * Compares requests and answers with {@code openapi.yaml}. Knows the keywords of JSON Schema that
 * describe the shape of a value, and refuses fields that aren't described.
 */
final class DescribedAnswers {
  private static final List<String> JSON_TYPES =
      List.of("application/json", "application/problem+json");

  final JsonNode api =
      new ObjectMapper().valueToTree(new Yaml().<Object>load(OpenApiEndpoint.text()));

  /** Returns what is wrong with an answer; empty if nothing is. */
  List<String> mistakes(String method, String path, Reply reply) {
    JsonNode response = response(method, path, reply);
    if (response.isMissingNode()) {
      return List.of("status " + reply.status() + " isn't described");
    }
    return schemas(response).isEmpty() ? List.of() : mistakes(schemas(response), reply.json());
  }

  /** Returns what is wrong with data that has this schema; empty if nothing is. */
  List<String> mistakes(String schema, JsonNode data) {
    return mistakes(api.requiredAt("/components/schemas/" + schema), data, "");
  }

  /** Returns what is wrong with the body of a request; empty if nothing is. */
  List<String> mistakesOfRequest(String method, String path, JsonNode body) {
    return mistakes(schemas(operation(method, path).path("requestBody")), body);
  }

  /** Returns the fields that the body of a request must have. */
  List<String> requiredFields(String method, String path) {
    return schemas(operation(method, path).path("requestBody")).stream()
        .flatMap(schema -> elements(schema.path("required")))
        .map(JsonNode::asText)
        .toList();
  }

  /** Returns the schemas to which an answer conforms. */
  List<JsonNode> schemasOf(String method, String path, Reply reply) {
    return schemas(response(method, path, reply)).stream()
        .filter(schema -> mistakes(schema, reply.json(), "").isEmpty())
        .toList();
  }

  /** Returns the operations and statuses that have a JSON answer with any other schema. */
  List<String> answersExcept(Set<JsonNode> schemas) {
    List<String> others = new ArrayList<>();
    for (JsonNode operation : api.findParents("operationId")) {
      for (Map.Entry<String, JsonNode> response : operation.path("responses").properties()) {
        if (!schemas.containsAll(schemas(response.getValue()))) {
          others.add(operation.path("operationId").asText() + " " + response.getKey());
        }
      }
    }
    return others;
  }

  /** Only errors are left to the default, because it promises a problem. */
  private JsonNode response(String method, String path, Reply reply) {
    return operation(method, path)
        .path("responses")
        .path(reply.status() >= 400 ? "default" : Integer.toString(reply.status()));
  }

  /** Returns the schemas that the JSON of a request or response may have. */
  private List<JsonNode> schemas(JsonNode message) {
    return JSON_TYPES.stream()
        .map(type -> resolved(message).path("content").path(type).path("schema"))
        .filter(schema -> !schema.isMissingNode())
        .flatMap(schema -> schema.has("oneOf") ? elements(schema.get("oneOf")) : Stream.of(schema))
        .map(this::resolved)
        .toList();
  }

  /** Prefers paths without parameters, such as {@code /v1/accounts/me}. */
  JsonNode operation(String method, String path) {
    String plain = path.replaceAll("\\?.*", "");
    return api.path("paths").properties().stream()
        .filter(entry -> plain.matches(entry.getKey().replaceAll("\\{\\w+}", "[^/]+")))
        .min(
            Comparator.comparing(
                (Map.Entry<String, JsonNode> entry) -> entry.getKey().contains("{")))
        .orElseThrow()
        .getValue()
        .path(method.toLowerCase(Locale.ROOT));
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? api.at(node.path("$ref").asText().substring(1)) : node;
  }

  private List<String> mistakes(List<JsonNode> alternatives, JsonNode value) {
    return mistakes(alternatives.stream(), value, "");
  }

  private List<String> mistakes(Stream<JsonNode> alternatives, JsonNode value, String where) {
    List<List<String>> each = alternatives.map(one -> mistakes(one, value, where)).toList();
    return each.contains(List.of()) ? List.of() : each.stream().flatMap(List::stream).toList();
  }

  private List<String> mistakes(JsonNode unresolved, JsonNode value, String where) {
    JsonNode schema = resolved(unresolved);
    List<String> mistakes = new ArrayList<>(mistakes(elements(schema.path("oneOf")), value, where));
    for (String keyword : List.of("type", "const", "enum", "pattern", "format")) {
      if (schema.has(keyword) && !conforms(value, keyword, schema.get(keyword))) {
        mistakes.add(
            "%s is %s, but %s is %s".formatted(where, value, keyword, schema.get(keyword)));
      }
    }
    for (JsonNode field : schema.path("required")) {
      if (!value.has(field.asText())) {
        mistakes.add(where + " lacks " + field.asText());
      }
    }
    if (schema.has("properties") || schema.has("additionalProperties")) {
      for (Map.Entry<String, JsonNode> field : value.properties()) {
        JsonNode described =
            schema.path("properties").has(field.getKey())
                ? schema.path("properties").path(field.getKey())
                : schema.path("additionalProperties");
        String name = where + "." + field.getKey();
        mistakes.addAll(
            described.isObject()
                ? mistakes(described, field.getValue(), name)
                : List.of(name + " isn't described"));
      }
    }
    if (value.isArray() && schema.has("items")) {
      value.forEach(item -> mistakes.addAll(mistakes(schema.path("items"), item, where + "[]")));
    }
    return mistakes;
  }

  private static boolean conforms(JsonNode value, String keyword, JsonNode rule) {
    return switch (keyword) {
      case "type" -> hasType(rule, value);
      case "const" -> rule.equals(value);
      case "enum" -> elements(rule).anyMatch(value::equals);
      case "pattern" -> Pattern.compile(rule.asText()).matcher(value.asText()).find();
      case "format" ->
          !rule.asText().equals("date-time")
              || value.isNull()
              || value.asText().matches("\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}\\.\\d{3}Z");
      default -> throw new IllegalArgumentException("unknown keyword " + keyword);
    };
  }

  private static Stream<JsonNode> elements(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  private static boolean hasType(JsonNode type, JsonNode value) {
    if (type.isArray()) {
      return elements(type).anyMatch(one -> hasType(one, value));
    }
    return switch (type.asText()) {
      case "object" -> value.isObject();
      case "array" -> value.isArray();
      case "string" -> value.isTextual();
      case "integer" -> value.isIntegralNumber();
      case "number" -> value.isNumber();
      case "boolean" -> value.isBoolean();
      case "null" -> value.isNull();
      default -> throw new IllegalArgumentException("unknown type " + type);
    };
  }
}
