package dchat.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dchat.process.ComparedNodes.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sends requests to a node, and rewrites what differs between any two nodes: log indexes, times and
 * generated ids. Nodes write entries of their own, so an index is replaced by the number of the
 * request that has caused it, its step. In requests, {@code @7@} stands for the index of step 7.
 */
final class ObservedNode {
  private static final Set<String> INDEXES =
      Set.of(
          "index",
          "lastIndex",
          "joinIndex",
          "messageIndex",
          "unreadIndexes",
          "marker",
          "cursor",
          "indexedUpTo",
          "id",
          "message",
          "prev",
          "conversationId");
  private static final Set<String> CURSORS = Set.of("prev", "next");
  private static final Set<String> SECRETS = Set.of("token", "clusterId");
  private static final String FREE_DISK_SPACE = "left";
  private static final Pattern STEP = Pattern.compile("@(\\d+)@");
  private static final Pattern INDEX_IN_TEXT =
      Pattern.compile("(?<=^m|^delete-|^change-|^room )\\d+$");
  private static final Pattern TIME = Pattern.compile("(?!2001)\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
  private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}+){4}");

  /** These events don't come from the log. */
  private static final Set<String> TRANSIENT_EVENTS = Set.of("cluster", "typing", "thread-typing");

  private final HttpClient http;
  private final NodeProcess node;
  private final Map<String, String> tokens = new HashMap<>();
  private final NavigableMap<Long, Integer> stepFrom = new TreeMap<>(Map.of(0L, 0));
  private final Map<Integer, Long> indexOfStep = new HashMap<>(Map.of(0, 0L));
  private long lastIndex;

  ObservedNode(HttpClient http, NodeProcess node) {
    this.http = http;
    this.node = node;
  }

  void useToken(String user, String token) {
    tokens.put(user, token);
  }

  void forgetToken(String user) {
    tokens.remove(user);
  }

  Answer send(String user, String method, String path, String body) {
    HttpResponse<String> response =
        send(
            request(user, path)
                .method(method, HttpRequest.BodyPublishers.ofString(withIndexes(body))),
            HttpResponse.BodyHandlers.ofString());
    boolean isJson = response.headers().firstValue("Content-Type").orElse("").contains("json");
    return new Answer(
        response.statusCode(),
        isJson ? ApiClient.parse(response.body()) : TextNode.valueOf(response.body()));
  }

  /** Records the entries that an accepted request has added to the log. */
  void stepTaken(int step, String user, Answer answer) {
    boolean hasIndex = answer.body().has("index");
    long index = hasIndex ? answer.body().get("index").asLong() : appliedIndex(user);
    if (index > lastIndex) {
      stepFrom.put(hasIndex ? index : lastIndex + 1, step);
      lastIndex = index;
    }
    indexOfStep.put(step, index);
  }

  private long appliedIndex(String user) {
    return send(user, "GET", "/v1/unread", "").body().required("cursor").asLong();
  }

  /** Reads all pages, from the newest one back. */
  Answer pages(String user, String path) {
    ArrayNode pages = JsonNodeFactory.instance.arrayNode();
    Answer page = send(user, "GET", path, "");
    pages.add(page.body());
    while (page.body().path("prev").isTextual()) {
      page = send(user, "GET", path + "&before=" + page.body().get("prev").asText(), "");
      pages.add(page.body());
    }
    return page.isSuccess() ? new Answer(page.status(), pages) : page;
  }

  /** Reads an event stream up to the first event that fits. */
  Answer events(String user, String path, Predicate<JsonNode> isLast) {
    HttpResponse<Stream<String>> response =
        send(request(user, path), HttpResponse.BodyHandlers.ofLines());
    ArrayNode events = JsonNodeFactory.instance.arrayNode();
    try (Stream<String> stream = response.body()) {
      String name = "";
      long deadline = System.nanoTime() + ProcessCluster.TIMEOUT.toNanos();
      for (Iterator<String> lines = stream.iterator(); lines.hasNext(); ) {
        String line = lines.next();
        if (System.nanoTime() > deadline) {
          throw new AssertionError("the last event doesn't arrive at " + node.id());
        } else if (line.startsWith("event: ") || line.isEmpty()) {
          name = line.replace("event: ", "");
        } else if (line.startsWith("data: ") && !TRANSIENT_EVENTS.contains(name)) {
          JsonNode data = ApiClient.parse(line.substring("data: ".length()));
          events.addObject().put("event", name).set("data", data);
          if (isLast.test(data)) {
            break;
          }
        }
      }
    }
    return new Answer(response.statusCode(), events);
  }

  void awaitSearchIndex() {
    Await.until(
        "the search index of " + node.id() + " is complete",
        ProcessCluster.TIMEOUT,
        () ->
            send("", "GET", "/v1/search?q=nothing", "").body().path("indexedUpTo").asLong()
                >= lastIndex);
  }

  /**
   * @param keepsTimes for two answers of the same node, whose times and generated ids must be equal
   */
  JsonNode normalized(String field, JsonNode value, boolean keepsTimes) {
    if (value.isObject()) {
      ObjectNode copy = JsonNodeFactory.instance.objectNode();
      value
          .properties()
          .forEach(f -> copy.set(f.getKey(), normalized(f.getKey(), f.getValue(), keepsTimes)));
      return copy;
    }
    if (value.isArray()) {
      ArrayNode copy = JsonNodeFactory.instance.arrayNode();
      value.forEach(item -> copy.add(normalized(field, item, keepsTimes)));
      return copy;
    }
    if (value.isIntegralNumber() && INDEXES.contains(field)) {
      return TextNode.valueOf(stepOf(value.asLong()));
    }
    if (field.equals(FREE_DISK_SPACE)) {
      return TextNode.valueOf("*");
    }
    if (!value.isTextual()) {
      return value;
    }
    String plain =
        CURSORS.contains(field)
            ? new String(Base64.getUrlDecoder().decode(value.asText()), StandardCharsets.US_ASCII)
            : value.asText();
    String text = INDEX_IN_TEXT.matcher(plain).replaceAll(n -> stepOf(Long.parseLong(n.group())));
    boolean differs =
        SECRETS.contains(field) || TIME.matcher(text).matches() || UUID.matcher(text).matches();
    return TextNode.valueOf(differs && !keepsTimes ? "*" : text);
  }

  private String stepOf(long index) {
    return "@" + stepFrom.floorEntry(index).getValue() + "@";
  }

  private String withIndexes(String text) {
    return STEP.matcher(text)
        .replaceAll(step -> indexOfStep.get(Integer.valueOf(step.group(1))).toString());
  }

  private HttpRequest.Builder request(String user, String path) {
    var request = HttpRequest.newBuilder(node.uri(withIndexes(path)));
    if (tokens.containsKey(user)) {
      request.header("Authorization", "Bearer " + tokens.get(user));
    }
    return request.timeout(ProcessCluster.TIMEOUT);
  }

  private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
    try {
      return http.send(request.build(), body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
