package dchat.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.http.web.OpenApiEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.yaml.snakeyaml.Yaml;

/**
 * A route as {@code openapi.yaml} describes it.
 *
 * @param body the schema of its JSON body
 * @param fields every place of a request that holds a value
 */
record DescribedRoute(
    String method,
    String path,
    boolean needsAdminToken,
    Optional<JsonNode> body,
    List<Field> fields) {
  private static final JsonNode DESCRIPTION =
      new ObjectMapper().valueToTree(new Yaml().<Object>load(OpenApiEndpoint.text()));

  /**
   * @param in {@code path}, {@code query}, {@code header} or {@code body}
   * @param name in a body, a JSON pointer
   */
  record Field(String in, String name, boolean required, JsonNode schema) {}

  String name() {
    return method + " " + path;
  }

  static List<DescribedRoute> all() {
    List<DescribedRoute> routes = new ArrayList<>();
    for (var path : DESCRIPTION.path("paths").properties()) {
      for (var method : path.getValue().properties()) {
        if (method.getValue().has("responses")) {
          routes.add(of(method.getKey(), path.getKey(), path.getValue(), method.getValue()));
        }
      }
    }
    return routes;
  }

  private static DescribedRoute of(
      String method, String path, JsonNode shared, JsonNode operation) {
    List<Field> fields = new ArrayList<>();
    for (JsonNode owner : List.of(shared, operation)) {
      for (JsonNode reference : owner.path("parameters")) {
        JsonNode parameter = resolved(reference);
        fields.add(
            new Field(
                parameter.path("in").asText(),
                parameter.path("name").asText(),
                parameter.path("required").asBoolean(),
                resolved(parameter.path("schema"))));
      }
    }
    Optional<JsonNode> body =
        Optional.of(resolved(operation.path("requestBody")).at("/content/application~1json/schema"))
            .filter(JsonNode::isObject)
            .map(DescribedRoute::resolved);
    body.ifPresent(schema -> collect("", schema, fields));
    JsonNode security = operation.path("security");
    return new DescribedRoute(
        method.toUpperCase(Locale.ROOT),
        path,
        security.size() == 1 && security.path(0).has("admin"),
        body,
        fields);
  }

  private static void collect(String pointer, JsonNode schema, List<Field> fields) {
    if (schema.has("properties")) {
      for (var property : schema.path("properties").properties()) {
        collect(pointer + "/" + property.getKey(), resolved(property.getValue()), fields);
      }
    } else if (!pointer.isEmpty()) {
      fields.add(new Field("body", pointer, false, schema));
      if (schema.has("items")) {
        collect(pointer + "/0", resolved(schema.path("items")), fields);
      }
    }
  }

  /** Follows references. Of several alternatives, takes the first. */
  static JsonNode resolved(JsonNode schema) {
    if (schema.has("$ref")) {
      return resolved(DESCRIPTION.at(schema.path("$ref").asText().substring(1)));
    }
    // The second type is null.
    if (schema.path("type").isArray()) {
      return schema.<ObjectNode>deepCopy().set("type", schema.at("/type/0"));
    }
    return schema.has("oneOf") && !schema.has("type") ? resolved(schema.at("/oneOf/0")) : schema;
  }
}
