package dchat.http;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.http.HttpFixture.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns responses into text for the manual. Random values become variables such as {@code $TOKEN},
 * so that the text is the same in each run, and later requests can use them.
 */
final class Transcript {
  private static final int WIDTH = 110;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern VARIABLE = Pattern.compile("\\$[A-Z][A-Z0-9]+");
  private static final Pattern HOOK_URL = Pattern.compile("/v1/hooks/[^/]+/([\\w-]+)");

  private final HttpFixture node;
  private final DescribedAnswers description;
  private final Map<String, String> values = new HashMap<>();
  private final Map<String, String> variables = new HashMap<>();

  Transcript(HttpFixture node, DescribedAnswers description) {
    this.node = node;
    this.description = description;
  }

  void define(String variable, String value) {
    values.put(variable, value);
    variables.put(value, variable);
  }

  /** Defines a variable for requests only. Six digits can be part of any response by chance. */
  void supply(String variable, String value) {
    values.put(variable, value);
  }

  /** Replaces variables with their latest values. */
  String expand(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(name -> Matcher.quoteReplacement(values.getOrDefault(name.group(), "")));
  }

  /** Checks a request and its response against {@code openapi.yaml}, and returns the body. */
  String record(String method, String path, String body, Reply reply) {
    String call = method + " " + path;
    if (body.startsWith("{") && reply.status() < 400) {
      assertThat(description.mistakesOfRequest(method, path, parse(body))).as(call).isEmpty();
    }
    assertThat(description.mistakes(method, path, reply)).as(call).isEmpty();
    String type = reply.header("Content-Type").orElse("");
    if (type.contains("json")) {
      rememberSecrets(reply);
      return format(parse(stable(reply.body())));
    }
    if (type.startsWith("text/event-stream")) {
      // The number of cluster events depends on timing.
      return stable(reply.body()).replaceAll("event: cluster\n.*\n\n", "").strip();
    }
    return reply.body().contains("\n") || type.startsWith("image/")
        ? "(" + type.split(";")[0] + ")"
        : reply.body();
  }

  private void rememberSecrets(Reply reply) {
    for (String field : List.of("token", "code", "key", "deviceCode")) {
      if (reply.status() < 400 && reply.json().has(field)) {
        define("$" + field.toUpperCase(Locale.ROOT), reply.json().get(field).asText());
      }
    }
    Matcher hook = HOOK_URL.matcher(reply.json().path("url").asText());
    if (hook.find()) {
      define("$SECRET", hook.group(1));
    }
  }

  private String stable(String body) {
    String text =
        TotpExamples.stable(body).replace(node.uri("").toString(), "http://127.0.0.1:9000");
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      text = text.replace(variable.getKey(), variable.getValue());
    }
    return text.replaceAll("\\w{8}(-\\w{4}){3}-\\w{12}", "\\$UUID");
  }

  /** Returns JSON with line breaks only in values that don't fit into a line. */
  static String format(JsonNode value) {
    return format("", value, "");
  }

  private static String format(String label, JsonNode value, String indent) {
    String line = indent + label + value;
    if (line.length() <= WIDTH || !value.isContainerNode()) {
      return line;
    }
    List<String> parts = new ArrayList<>();
    if (value.isArray()) {
      value.forEach(item -> parts.add(format("", item, indent + "  ")));
    }
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      parts.add(format('"' + field.getKey() + "\":", field.getValue(), indent + "  "));
    }
    String open = indent + label + (value.isArray() ? "[\n" : "{\n");
    String close = "\n" + indent + (value.isArray() ? "]" : "}");
    return packed(parts).stream().collect(joining(",\n", open, close));
  }

  /** Joins neighbours that fit into one line. */
  private static List<String> packed(List<String> parts) {
    List<String> lines = new ArrayList<>();
    for (String part : parts) {
      String joined = lines.isEmpty() ? "\n" : lines.getLast() + ", " + part.strip();
      if (joined.length() <= WIDTH && !joined.contains("\n")) {
        lines.set(lines.size() - 1, joined);
      } else {
        lines.add(part);
      }
    }
    return lines;
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
