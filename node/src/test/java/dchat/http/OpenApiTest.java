package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.http.HttpFixture.Reply;
import dchat.http.message.ProblemType;
import dchat.http.web.OpenApiEndpoint;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** The API and its description have the same routes and error codes. */
@Tag("gate")
class OpenApiTest extends HttpTest {
  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE", "PATCH");

  @BeforeEach
  void open() throws Exception {
    start();
  }

  @Test
  void the_description_is_served() {
    Reply reply = node.get("/openapi.yaml");
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.header("Content-Type"))
        .hasValueSatisfying(type -> assertThat(type).startsWith("application/yaml"));
    assertThat(reply.body()).startsWith("openapi: 3.1.0").isEqualTo(OpenApiEndpoint.text());
  }

  @Test
  void exactly_the_described_methods_exist() {
    Map<String, Set<String>> described = described();
    assertThat(described).hasSizeGreaterThan(25);
    described.forEach(
        (path, methods) -> {
          for (String method : METHODS) {
            // An event stream never ends. EventsTest covers it.
            if (path.equals("/v1/events") && method.equals("GET")) {
              continue;
            }
            Reply reply = ask(method, path);
            assertThat(reply.status() == 405)
                .as(method + " " + path + " is " + reply.status())
                .isEqualTo(!methods.contains(method));
            assertThat(reply.body()).as(method + " " + path).doesNotContain("\"not-found\"");
          }
        });
  }

  @Test
  void every_route_is_described_and_measured_under_its_path() {
    Set<String> known = new TreeSet<>(described().keySet());
    known.add("other");
    assertThat(node.meter.routes).containsExactlyInAnyOrderElementsOf(known);
  }

  @Test
  void every_problem_code_is_described() {
    Matcher list = Pattern.compile("enum:\n((?: {12}- .*\n)+)").matcher(OpenApiEndpoint.text());
    assertThat(list.find()).isTrue();
    assertThat(list.group(1).lines().map(line -> line.strip().substring(2)))
        .containsExactlyInAnyOrderElementsOf(
            Arrays.stream(ProblemType.values()).map(ProblemType::code).toList());
  }

  @Test
  void every_reference_has_a_target() {
    List<String> lines = OpenApiEndpoint.text().lines().toList();
    Matcher reference =
        Pattern.compile("#/components/(\\w+)/([\\w-]+)").matcher(OpenApiEndpoint.text());
    while (reference.find()) {
      int section = lines.indexOf("  " + reference.group(1) + ":");
      assertThat(lines.subList(section, lines.size()))
          .as(reference.group())
          .contains("    " + reference.group(2) + ":");
    }
  }

  /** Generated clients name their methods by it. */
  @Test
  void every_operation_has_its_own_id() {
    assertThat(description().findValuesAsText("operationId"))
        .doesNotHaveDuplicates()
        .hasSize(described().values().stream().mapToInt(Set::size).sum());
  }

  /** Webhooks take what other programs send, so their object has no fields here. */
  @Test
  void every_request_refuses_unknown_fields_as_nodes_do() {
    JsonNode api = description();
    assertThat(api.findValues("requestBody"))
        .map(body -> body.path("content").path("application/json").path("schema"))
        .map(
            schema ->
                schema.has("$ref") ? api.at(schema.get("$ref").asText().substring(1)) : schema)
        .filteredOn(schema -> schema.has("properties"))
        .isNotEmpty()
        .allMatch(schema -> schema.path("additionalProperties").asText().equals("false"));
  }

  private static JsonNode description() {
    return new ObjectMapper().valueToTree(new Yaml().<Object>load(OpenApiEndpoint.text()));
  }

  private Reply ask(String method, String path) {
    String concrete =
        path.replace("{room}", "general")
            .replace("{user}", "bob")
            .replace("{name}", "bob")
            .replace("{code}", "abc")
            .replace("{token}", "abc")
            .replace("{index}", "1")
            .replace("{id}", "m1")
            .replace("{emoji}", "%F0%9F%91%8D");
    return node.send(
        node.request(concrete).method(method, HttpRequest.BodyPublishers.noBody()).build());
  }

  private static Map<String, Set<String>> described() {
    Map<String, Set<String>> paths = new LinkedHashMap<>();
    List<String> open = new ArrayList<>();
    for (String line :
        OpenApiEndpoint.text().lines().dropWhile(l -> !l.equals("paths:")).skip(1).toList()) {
      if (line.equals("components:")) {
        break;
      }
      if (line.matches("  /.*:")) {
        open.add(line.strip().replaceAll(":$", ""));
        paths.put(open.getLast(), new TreeSet<>());
      } else if (line.matches(" {4}(get|post|put|delete|patch):")) {
        paths.get(open.getLast()).add(line.strip().replace(":", "").toUpperCase(Locale.ROOT));
      }
    }
    return paths;
  }
}
