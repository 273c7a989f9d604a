package dchat.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dchat.node.AwkwardValues.Change;
import dchat.node.DescribedRoute.Field;
import dchat.node.MixedCluster.Reply;
import dchat.process.Await;
import dchat.storage.Postgres;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * No request stops the cluster or fails a node. Sends NUL, lone surrogates, and the longest and too
 * long values in each field of otherwise valid requests. {@code -Ddchat.seed=N} chooses other
 * values, and {@code -Ddchat.routes=REGEX} only some routes.
 */
@Timeout(1_200)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("extended")
@Tag("operations")
class AwkwardRequestsTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private static final long SEED = Long.getLong("dchat.seed", 1);
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .build();

  private static final Field NO_FIELD = new Field("", "", false, JSON.missingNode());

  private final Random random = new Random(SEED);
  private final AwkwardValues values = new AwkwardValues(random);
  private MixedCluster cluster;
  private ValidRequests valid;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    cluster = new MixedCluster(folder, POSTGRES.server());
    valid = new ValidRequests(cluster);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  /** The search index has its own tables, and would stop at a value that it can't store. */
  @AfterEach
  void both_nodes_find_a_new_message() {
    String word = valid.filled("word<new>");
    valid.ask("PUT", "/v1/rooms/general/messages/" + word, "{'text':'" + word + "'}");
    for (int node : List.of(0, 1)) {
      Await.until(
          "node" + node + " finds " + word,
          MixedCluster.DEADLINE,
          () ->
              cluster
                  .send(node, "GET", "/v1/search?q=" + word, Map.of(), new byte[0])
                  .body()
                  .contains('"' + word + '"'));
    }
  }

  // --- routes

  @Test
  void every_field_of_every_route() throws IOException {
    List<String> failures = new ArrayList<>();
    int sent = 0;
    int accepted = 0;
    for (DescribedRoute route : DescribedRoute.all()) {
      // Single sign-on needs a provider, so SsoRefusalsTest has its awkward values.
      // Addresses need a mail server, and MailAddressTest has theirs.
      if (route.fields().isEmpty()
          || route.name().matches("POST .*/sso(/.*)?")
          || route.name().matches("(GET|PUT) .*/email|\\w+ /mail/.*")
          || !route.name().matches(System.getProperty("dchat.routes", ".*"))) {
        continue;
      }
      valid.startAfresh();
      // Otherwise the values would be refused for another reason, long before they reach the log.
      if (route.fields().stream().anyMatch(field -> !field.in().equals("header"))) {
        Reply usual = send(0, route, NO_FIELD, new Change("nothing", value -> value));
        if (!usual.isSuccess()) {
          failures.add(route.name() + " needs values in ValidRequests: " + usual);
        }
      }
      for (Field field : route.fields()) {
        // This header has the same effect everywhere, and never gets into a command.
        if (field.name().equals("Prefer") && !route.path().equals("/chat")) {
          continue;
        }
        for (Change change : values.of(field)) {
          String what = "%s with %s in %s".formatted(route.name(), change.name(), field.name());
          // Both nodes apply what either has proposed, but they query different databases first.
          boolean toBoth = change.name().equals("NUL");
          for (int node : toBoth ? List.of(0, 1) : List.of(random.nextInt(MixedCluster.NODES))) {
            Reply reply = send(node, route, field, change);
            if (reply.status() >= 500) {
              failures.add(what + " at node" + node + ": " + reply);
            }
            requireMessageAfter(what, failures);
            sent++;
            accepted += reply.isSuccess() ? 1 : 0;
          }
        }
      }
    }
    System.out.printf("%d awkward requests, %d of them accepted%n", sent, accepted);
    assertThat(failures).as("seed " + SEED).isEmpty();
  }

  private Reply send(int node, DescribedRoute route, Field changed, Change change)
      throws IOException {
    Map<String, String> headers =
        new HashMap<>(Map.of("Authorization", "Bearer " + valid.token(route)));
    String path = route.path();
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    for (Field field : route.fields()) {
      // A key makes another command of a change.
      boolean isSent =
          field == changed
              || field.required()
              || valid.isAlwaysSent(route, field.name())
              || field.name().equals("Idempotency-Key") && random.nextBoolean();
      if (field.in().equals("body") || !isSent) {
        continue;
      }
      JsonNode usual = value(route, "/" + field.name(), field.schema(), "");
      String value = (field == changed ? change.of().apply(usual) : usual).asText();
      switch (field.in()) {
        case "path" -> path = path.replace("{" + field.name() + "}", encoded(value));
        case "query" -> query.add(field.name() + "=" + encoded(value));
        default -> headers.put(field.name(), value);
      }
    }
    Reply reply =
        cluster.send(node, route.method(), path + query, headers, body(route, changed, change));
    if (reply.isSuccess() && !route.method().equals("GET")) {
      valid.startAfresh();
      if (route.name().equals("PUT /v1/cluster/members/{id}")) {
        // Only one change of members can be under way.
        String member = path;
        Await.until(
            "the member is removed",
            MixedCluster.DEADLINE,
            () -> cluster.send(node, "DELETE", member, headers, new byte[0]).isSuccess());
      }
    }
    return reply;
  }

  private byte[] body(DescribedRoute route, Field changed, Change change) throws IOException {
    if (route.name().equals("PUT /v1/files/{id}/preview")) {
      return ValidRequests.PREVIEW;
    }
    if (route.body().isEmpty()) {
      boolean isUpload = route.name().matches("P.* /v1/files/.*");
      return isUpload ? ValidRequests.PICTURE : new byte[0];
    }
    if (route.path().endsWith("{token}")) {
      return "hello".getBytes(UTF_8);
    }
    String pointer = changed.in().equals("body") ? changed.name() : "";
    JsonNode body = value(route, "", route.body().get(), pointer);
    // These fields need or exclude others.
    if (body instanceof ObjectNode fields) {
      switch (route.name() + " " + pointer) {
        case "POST /v1/hooks /to" -> fields.put("word", "deploy");
        case "POST /v1/hooks /word" -> fields.put("to", valid.filled("<url>"));
        case "PUT /v1/cluster/messages/{id} /to" -> fields.put("member", true).remove("room");
        case "PUT /v1/restrictions/{id} /guest" -> fields.remove("account");
        case "PUT /v1/restrictions/{id} /address" -> fields.put("kind", "ban").remove("account");
        default -> {}
      }
    }
    return JSON.writeValueAsBytes(pointer.isEmpty() ? body : changed(body, pointer, change));
  }

  /** Returns a valid value with all that is required, and with the field {@code wanted}. */
  private JsonNode value(DescribedRoute route, String pointer, JsonNode described, String wanted) {
    JsonNode schema = DescribedRoute.resolved(described);
    String type = schema.path("type").asText("string");
    if (type.equals("array")) {
      return JSON.createArrayNode().add(value(route, pointer + "/0", schema.path("items"), wanted));
    }
    if (type.equals("object")) {
      ObjectNode object = JSON.createObjectNode();
      for (var field : schema.path("properties").properties()) {
        String name = field.getKey();
        if (schema.path("required").toString().contains('"' + name + '"')
            || valid.isAlwaysSent(route, name)
            || (wanted + "/").startsWith(pointer + "/" + name + "/")) {
          object.set(name, value(route, pointer + "/" + name, field.getValue(), wanted));
        }
      }
      return object;
    }
    String name = pointer.replace("/0", "").substring(1);
    Optional<String> given =
        valid.value(route, name).or(() -> valid.value(route, name.replaceFirst(".*/", "")));
    return switch (type) {
      case "boolean" -> BooleanNode.valueOf(given.isPresent());
      case "integer" ->
          LongNode.valueOf(
              Long.parseLong(given.filter(text -> text.matches("[0-9]+")).orElse("1")));
      default ->
          TextNode.valueOf(
              given.orElse(schema.at("/enum/0").asText(schema.path("const").asText("hello"))));
    };
  }

  private static JsonNode changed(JsonNode body, String pointer, Change change) {
    JsonNode copy = body.deepCopy();
    JsonPointer place = JsonPointer.compile(pointer);
    JsonNode value = change.of().apply(copy.at(place));
    switch (copy.at(place.head())) {
      case ArrayNode list -> list.set(place.last().getMatchingIndex(), value);
      case JsonNode object -> ((ObjectNode) object).set(place.last().getMatchingProperty(), value);
    }
    return copy;
  }

  /** Unlike Java's encoders, writes a lone surrogate as the three bytes that some clients send. */
  private static String encoded(String value) {
    var text = new StringBuilder();
    for (int c : value.codePoints().toArray()) {
      if (c < 0x80 && Character.isLetterOrDigit(c)) {
        text.append((char) c);
      } else if (Character.getType(c) == Character.SURROGATE) {
        text.append("%%ED%%%02X%%%02X".formatted(0x80 | c >> 6 & 0x3f, 0x80 | c & 0x3f));
      } else {
        for (byte b : Character.toString(c).getBytes(UTF_8)) {
          text.append("%%%02X".formatted(b));
        }
      }
    }
    return text.toString();
  }

  /** A node answers only when it has applied all earlier entries. */
  private void requireMessageAfter(String what, List<String> failures) {
    String id = valid.filled("<new>");
    Reply reply = valid.post(random.nextInt(MixedCluster.NODES), id);
    assertThat(reply.status())
        .as("seed %d, the message after %s: %s. Before that: %s", SEED, what, reply, failures)
        .isEqualTo(201);
  }

  // --- webhooks

  @Test
  void every_field_of_every_webhook_format_arrives() throws Exception {
    valid.startAfresh();
    String url = valid.filled("/v1/hooks/<hook>/<token>");
    List<String> failures = new ArrayList<>();
    int sent = 0;
    for (Map.Entry<String, String> sample : webhookSamples().entrySet()) {
      for (Map.Entry<String, byte[]> body : variants(sample.getValue()).entrySet()) {
        String what = sample.getKey() + " with " + body.getKey();
        Reply reply =
            cluster.send(
                random.nextInt(MixedCluster.NODES), "POST", url, Map.of(), body.getValue());
        if (reply.status() != 200) {
          failures.add(what + ": " + reply);
        }
        requireMessageAfter(what, failures);
        sent++;
      }
    }
    for (String header : List.of("Idempotency-Key", "X-GitHub-Delivery", "X-Gitlab-Event-UUID")) {
      Map<String, String> key = Map.of(header, header.repeat(400));
      assertThat(cluster.send(0, "POST", url, key, header.getBytes(UTF_8)).status()).isEqualTo(200);
      requireMessageAfter("a long " + header, failures);
    }
    System.out.printf("%d awkward messages to a webhook%n", sent);
    assertThat(failures).as("seed " + SEED).isEmpty();
  }

  private static Map<String, String> webhookSamples() throws Exception {
    Path folder = Path.of(AwkwardRequestsTest.class.getResource("/dchat/webhook/cron.txt").toURI());
    Map<String, String> samples = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder.getParent())) {
      for (Path file : files.filter(each -> each.toString().endsWith(".txt")).toList()) {
        samples.put(file.getFileName().toString(), Files.readString(file).split("\n=====\n")[0]);
      }
    }
    samples.put("a form", "text=hello");
    return samples;
  }

  private Map<String, byte[]> variants(String sample) throws JsonProcessingException {
    Map<String, byte[]> variants = new LinkedHashMap<>();
    boolean isForm = sample.startsWith("payload=");
    String content = isForm ? URLDecoder.decode(sample.substring(8), UTF_8) : sample;
    for (Change change : values.forWebhooks()) {
      if (!content.startsWith("{")) {
        String text = change.of().apply(TextNode.valueOf(sample)).asText();
        variants.put(change.name(), text.getBytes(UTF_8));
        continue;
      }
      JsonNode body = JSON.readTree(content);
      for (String pointer : leaves("", body)) {
        byte[] json = JSON.writeValueAsBytes(changed(body, pointer, change));
        variants.put(
            change.name() + " in " + pointer,
            isForm ? ("payload=" + encoded(new String(json, UTF_8))).getBytes(UTF_8) : json);
      }
    }
    return variants;
  }

  private static List<String> leaves(String pointer, JsonNode node) {
    List<String> leaves = new ArrayList<>(node.isValueNode() ? List.of(pointer) : List.of());
    node.properties()
        .forEach(field -> leaves.addAll(leaves(pointer + "/" + field.getKey(), field.getValue())));
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      leaves.addAll(leaves(pointer + "/" + i, node.path(i)));
    }
    return leaves;
  }

  @Test
  void every_answer_of_a_program_is_followed_by_a_message() throws Exception {
    valid.startAfresh();
    valid.ask("POST", "/v1/hooks", "{'name':'program','room':'<room>','to':'<url>','word':'run'}");
    for (Change change : values.forWebhooks()) {
      JsonNode answer = JSON.createObjectNode().put("text", "done");
      cluster.programAnswer =
          new String(JSON.writeValueAsBytes(changed(answer, "/text", change)), UTF_8);
      valid.ask("PUT", "/v1/rooms/<room>/messages/<new>", "{'text':'run'}");
      Await.until(
          "the answer with " + change.name() + ", or why it is missing, is posted",
          MixedCluster.DEADLINE,
          () ->
              valid
                  .ask("GET", "/v1/rooms/<room>/messages?limit=1", "")
                  .toString()
                  .contains("program"));
      requireMessageAfter("an answer with " + change.name(), List.of());
    }
  }
}
