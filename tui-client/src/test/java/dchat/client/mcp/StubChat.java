package dchat.client.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A node with a few rooms and messages. Its search ignores filters, and everything is unread. */
final class StubChat implements AutoCloseable {
  static final Instant START = Instant.parse("2026-03-01T00:00:00Z");

  /** Names by conversation id. */
  final List<String> rooms = new CopyOnWriteArrayList<>(List.of("general", "ops", "board"));

  final List<String> requests = new CopyOnWriteArrayList<>();
  final List<JsonNode> posts = new CopyOnWriteArrayList<>();
  final ArrayNode misnamed = Results.object().arrayNode();
  volatile int notified;
  volatile boolean stopsSearches;
  final ArrayNode pages = Results.object().arrayNode();
  volatile boolean confirmsPosts = true;
  volatile String token = "first";
  volatile String level = "mentions";
  volatile Runnable beforeRead = () -> {};

  private final List<ObjectNode> messages = new CopyOnWriteArrayList<>();
  private final HttpServer server;

  StubChat() {
    try {
      server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::handle);
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Adds a message that is as many minutes after {@link #START} as its index says. */
  ObjectNode say(long index, String room, String text) {
    ObjectNode message = Results.object().put("index", index).put("type", "chat").put("text", text);
    message.put("id", "m" + index).put("at", START.plusSeconds(60 * index).toString());
    messages.add(message.put("user", "bob").put("member", true).put("roomId", rooms.indexOf(room)));
    return message;
  }

  void reply(long index, String room, long root, String text) {
    say(index, room, text).put("thread", "m" + root).putObject("root").put("index", root);
  }

  void direct(long index, String text) {
    say(index, "", text).put("type", "dm").put("from", "bob").put("to", "ann");
  }

  private void handle(HttpExchange exchange) throws IOException {
    URI uri = exchange.getRequestURI();
    requests.add(
        exchange.getRequestMethod()
            + " "
            + URLDecoder.decode(uri.toString(), StandardCharsets.UTF_8));
    JsonNode body = new ObjectMapper().readTree(exchange.getRequestBody());
    if (!("Bearer " + token).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      send(exchange, 401, Results.object().put("code", "session-ended"));
    } else if (uri.getPath().equals("/chat")) {
      if (posts.stream().noneMatch(post -> post.get("id").equals(body.get("id")))) {
        say(100 + messages.size(), body.path("room").asText(), body.path("text").asText())
            .set("id", body.get("id"));
      }
      posts.add(body);
      send(
          exchange,
          confirmsPosts ? 200 : 504,
          Results.object().put("status", "ok").put("index", 99));
    } else {
      send(exchange, 200, answer(uri));
    }
  }

  private static void send(HttpExchange exchange, int status, JsonNode body) throws IOException {
    byte[] bytes = body.toString().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("X-DChat-Node", "stub");
    exchange.getResponseHeaders().add("Connection", "close");
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  private JsonNode answer(URI uri) {
    String[] path = uri.getPath().split("/");
    ObjectNode json = Results.object();
    switch (path[path.length - 1]) {
      case "cluster" -> json.put("node", "stub").put("role", "leader").putArray("members");
      case "people" ->
          json.putArray("people")
              .addObject()
              .put("name", "Gus")
              .put("displayName", "Gus Lee")
              .put("limited", true);
      case "audience" ->
          json.put("notified", notified)
              .put("confirm", false)
              .setAll(Map.of("misnamed", misnamed, "pages", pages));
      case "rooms", "unread" -> conversations(json, uri.getQuery().contains("archived"));
      case "search" -> {
        json.putArray("messages").addAll(page(uri, json, any -> true).reversed());
        if (stopsSearches) {
          json.put("prev", "7").put("stoppedEarly", true);
        }
      }
      case "activity" -> {
        for (ObjectNode one : page(uri, json, any -> true).reversed()) {
          json.withArray("items").addObject().put("index", index(one)).set("message", one);
        }
      }
      case "messages" -> {
        beforeRead.run();
        int room = rooms.indexOf(path[3]);
        json.putArray("messages").addAll(page(uri, json, one -> one.get("roomId").asInt() == room));
      }
      case "replies" -> {
        String root = message(path[5]).path("thread").asText(path[5]);
        json.set("root", message(root));
        json.putArray("messages")
            .addAll(page(uri, json, one -> one.path("thread").asText().equals(root)));
      }
      default -> json.setAll(message("m" + path[3]));
    }
    return json;
  }

  private void conversations(ObjectNode json, boolean archived) {
    ArrayNode list = json.putArray("rooms");
    for (String room : archived ? List.<String>of() : rooms) {
      ObjectNode entry = list.addObject().put("name", room).put("room", room).put("level", level);
      entry
          .put("conversationId", rooms.indexOf(room))
          .put("unread", 1)
          .put("topic", "t".repeat(256))
          .putArray("unreadIndexes")
          .add(1);
    }
    json.putArray("dms")
        .addObject()
        .put("user", "bob")
        .put("unread", 1)
        .putArray("unreadIndexes")
        .add(1);
    for (ObjectNode reply : named().filter(one -> one.has("thread")).toList()) {
      json.withArray("threads")
          .addObject()
          .put("root", index(reply.get("root")))
          .put("id", reply.get("thread").asText())
          .set("room", reply.get("room"));
    }
  }

  private Stream<ObjectNode> named() {
    return messages.stream()
        .map(one -> one.has("to") ? one : one.put("room", rooms.get(one.get("roomId").asInt())));
  }

  private ObjectNode message(String id) {
    return named().filter(one -> one.get("id").asText().equals(id)).findAny().orElseThrow();
  }

  private List<ObjectNode> page(URI uri, ObjectNode json, Predicate<ObjectNode> wanted) {
    long after = parameter(uri, "after", -1);
    long before = parameter(uri, "before", Long.MAX_VALUE);
    var all = named().filter(wanted).filter(m -> index(m) > after && index(m) < before).toList();
    int size = (int) Math.min(all.size(), parameter(uri, "limit", 50));
    var page = after >= 0 ? all.subList(0, size) : all.subList(all.size() - size, all.size());
    if (size < all.size()) {
      json.put("more", true).put("prev", Long.toString(index(page.getFirst())));
    }
    return page;
  }

  private static long parameter(URI uri, String name, long otherwise) {
    Matcher value = Pattern.compile(name + "=(\\d+)").matcher(uri.getQuery());
    return value.find() ? Long.parseLong(value.group(1)) : otherwise;
  }

  private static long index(JsonNode message) {
    return message.get("index").asLong();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
