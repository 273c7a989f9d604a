package dchat.http;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.http.CallExamples.Call;
import dchat.http.CallExamples.Example;
import dchat.http.CallExamples.Sender;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the reference of all calls as Markdown, from {@code openapi.yaml} and the examples. */
final class ApiReference {
  /** Parameters of many calls. The page explains them once. */
  private static final Set<String> COMMON =
      Set.of("Prefer", "Idempotency-Key", "consistency", "X-DChat-Min-Index");

  private record Operation(String title, JsonNode path, JsonNode details) {
    String summary() {
      return details.path("summary").asText();
    }
  }

  private final SchemaTables schemas;
  private final Map<String, Operation> operations = new HashMap<>();
  private final Map<String, Map<Operation, Call>> groups = new LinkedHashMap<>();

  ApiReference(JsonNode api, Map<String, Call> calls) {
    schemas = new SchemaTables(api);
    for (Map.Entry<String, JsonNode> path : api.path("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        String title = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
        operations.put(
            method.getValue().path("operationId").asText(),
            new Operation(title, path.getValue(), method.getValue()));
      }
    }
    calls.forEach(
        (id, call) ->
            groups
                .computeIfAbsent(call.group(), group -> new LinkedHashMap<>())
                .put(operations.get(id), call));
  }

  String markdown() {
    List<String> blocks = new ArrayList<>();
    blocks.add(
        Stream.concat(groups.keySet().stream(), Stream.of("Objects"))
            .map(group -> "- " + SchemaTables.link(group, group))
            .collect(joining("\n")));
    groups.forEach(
        (group, calls) -> {
          blocks.add("## " + group);
          blocks.add(overview(calls));
          calls.forEach((operation, call) -> blocks.addAll(section(operation, call)));
        });
    blocks.add("## Objects");
    blocks.addAll(schemas.linkedObjects());
    return blocks.stream().filter(block -> !block.isEmpty()).collect(joining("\n\n"));
  }

  private static String overview(Map<Operation, Call> calls) {
    return SchemaTables.table(
        List.of("call", "what it does"),
        calls.keySet().stream()
            .map(
                call ->
                    List.of(
                        SchemaTables.link("`" + call.title() + "`", call.title()), call.summary()))
            .toList());
  }

  private List<String> section(Operation operation, Call call) {
    JsonNode details = operation.details();
    List<String> blocks = new ArrayList<>();
    blocks.add("### " + operation.title());
    blocks.add((operation.summary() + ". " + details.path("description").asText()).strip());
    blocks.add("**Least role:** " + leastRole(details.path("security"), call));
    blocks.addAll(parameters(operation));
    blocks.addAll(body(details.path("requestBody")));
    blocks.addAll(responses(details.path("responses")));
    for (Example example : call.examples()) {
      blocks.add(call.examples().size() > 1 ? "As " + role(example.sender()) + ":" : "");
      blocks.add("```http\n" + example.request() + "\n```");
      blocks.add(("```http\n" + example.status() + "\n" + example.response()).strip() + "\n```");
    }
    return blocks;
  }

  private static String leastRole(JsonNode security, Call call) {
    Sender sender = call.examples().getFirst().sender();
    if (security.isEmpty()) {
      return "none; the call needs no token.";
    }
    if (sender == Sender.ADMINISTRATOR) {
      return "administrator, with the admin token.";
    }
    return role(sender)
        + (sender == Sender.GUEST ? ", if the policy admits guests." : ".")
        + (call.emptyForOthers() ? " Other members get an empty list." : "")
        + (security.findValues("admin").isEmpty() ? "" : " The admin token works, too.");
  }

  private static String role(Sender sender) {
    return sender.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private List<String> parameters(Operation operation) {
    List<List<String>> rows = new ArrayList<>();
    List<String> common = new ArrayList<>();
    for (JsonNode owner : List.of(operation.path(), operation.details())) {
      for (JsonNode reference : owner.path("parameters")) {
        JsonNode parameter = schemas.resolved(reference);
        String name = parameter.path("name").asText();
        if (COMMON.contains(name)) {
          common.add("`" + name + "`");
        } else {
          rows.add(
              List.of(
                  SchemaTables.name(name, parameter.path("required").asBoolean()),
                  parameter.path("in").asText(),
                  schemas.type(parameter.path("schema")),
                  parameter.path("description").asText()));
        }
      }
    }
    return List.of(
        SchemaTables.table(List.of("parameter", "in", "type", "meaning"), rows),
        common.isEmpty()
            ? ""
            : "[Common parameters](#common-parameters): " + String.join(", ", common) + ".");
  }

  private List<String> body(JsonNode body) {
    if (body.isMissingNode()) {
      return List.of();
    }
    JsonNode schema = body.at("/content/application~1json/schema");
    String fields = schemas.fields(schema, "body field");
    String types =
        body.path("content").properties().stream()
            .map(type -> "`" + type.getKey() + "`")
            .collect(joining(", "));
    String optional = body.path("required").asBoolean() ? "" : "The body is optional.";
    return fields.isEmpty()
        ? List.of("Body: " + (schema.has("oneOf") ? schemas.type(schema) : types) + ".")
        : List.of(
            body.has("description") ? "Body: " + body.get("description").asText() + "." : optional,
            fields);
  }

  /** Leaves out errors and the redirect that every write can get. The page explains them once. */
  private List<String> responses(JsonNode responses) {
    List<String> lines = new ArrayList<>();
    List<String> tables = new ArrayList<>();
    for (Map.Entry<String, JsonNode> entry : responses.properties()) {
      if (Set.of("default", "307").contains(entry.getKey())) {
        continue;
      }
      JsonNode response = schemas.resolved(entry.getValue());
      JsonNode schema = response.at("/content/application~1json/schema");
      String meaning =
          entry.getValue().path("description").asText(response.path("description").asText());
      String type = schema.has("$ref") || schema.has("oneOf") ? " → " + schemas.type(schema) : "";
      lines.add("- `%s` %s%s".formatted(entry.getKey(), meaning, type));
      for (Map.Entry<String, JsonNode> header : response.path("headers").properties()) {
        if (header.getValue().has("description")) {
          String text = header.getValue().get("description").asText();
          lines.add("  - Header `%s`: %s".formatted(header.getKey(), text));
        }
      }
      tables.add(type.isEmpty() ? schemas.fields(schema, "response field") : "");
    }
    tables.addFirst(String.join("\n", lines));
    return tables;
  }
}
