package dchat.client.tui.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Mentions;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Level;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.PageCalls;
import dchat.client.api.transport.Json;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Ann's client, and a node that keeps her rooms, markers and Activity. The node answers when the
 * test calls {@link #settle}.
 */
final class Account {
  private static final int PAGE = 20;

  final TestClient c;
  final Set<String> joined = new HashSet<>(Set.of("general"));
  final Map<String, String> levels = new HashMap<>();
  final Map<String, Long> markers = new HashMap<>();
  final Map<String, Long> joinIndexes = new HashMap<>();
  final Set<String> starred = new HashSet<>();
  final Set<String> privateRooms = new HashSet<>();

  /** The method and path of each change that the client has sent. */
  final List<String> changes = new ArrayList<>();

  String role = "member";
  boolean isLimited;
  final ObjectNode groups = Json.object();
  Optional<JsonNode> quietHours = Optional.empty();
  private final List<String> rooms = new ArrayList<>(List.of("general"));
  private final List<ChatEvent> messages = new ArrayList<>();
  private final Set<Long> additions = new HashSet<>();
  private final Set<Long> readItems = new HashSet<>();
  private final Set<ConversationId> visited = new HashSet<>();
  private Optional<String> pausedUntil = Optional.empty();
  private long index = 1;
  private int answered;
  private boolean online;
  private boolean isCut;

  Account(int columns, int rows, String... joinedRooms) {
    c = new TestClient(Optional.of("ann"), columns, rows);
    c.model = c.model.identity(new Identity.Member(new Session("ann", "token"), TestClient.START));
    rooms.addAll(List.of(joinedRooms));
    joined.addAll(rooms);
  }

  Account unjoined(String room) {
    rooms.add(room);
    return this;
  }

  /** Posts messages of bob that are numbered from 1. */
  Account chatter(String where, int count) {
    IntStream.rangeClosed(1, count).forEach(i -> post(where, "line " + i + ".", Optional.empty()));
    return this;
  }

  long mention(String where, String text) {
    return post(where, text, Optional.of(Cause.MENTION));
  }

  long post(String where, String text, Optional<Cause> cause) {
    return post("bob", where, text, cause);
  }

  long post(String user, String where, String text, Optional<Cause> cause) {
    ConversationId id = ConversationId.parse(where);
    var details =
        new MessageDetails(
            Optional.empty(), Map.of(), Map.of(), List.of(), new Mentions(List.of(), cause));
    var message =
        new ChatEvent(
            ++index,
            ChatEvent.Type.CHAT,
            user,
            text,
            id,
            "m" + index,
            c.model.now(),
            ChatEvent.Standing.MEMBER,
            details);
    messages.add(message);
    if (online
        && (id.isDirect() || joined.contains(where) || visited.contains(id) || cause.isPresent())) {
      c.stream(new StreamEvent.Happened(message));
    }
    return index;
  }

  /** Bob adds ann to a private room. The event has no cause, but there is an item of Activity. */
  Account addedTo(String room) {
    return add(room).settle();
  }

  /** Does the same, but answers no request yet. */
  Account add(String room) {
    post(room, "", Optional.empty());
    rooms.add(room);
    joined.add(room);
    additions.add(index);
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                index,
                ChatEvent.Type.ROOM_ADD,
                "bob",
                "",
                ConversationId.room(room),
                "room " + index,
                c.model.now(),
                ChatEvent.Standing.MEMBER,
                MessageDetails.NONE)));
    return this;
  }

  /** Connects the client. The snapshot has no messages, as if many had come since. */
  Account connect() {
    return connect(Optional.of(Unread.of(unread())), List.of());
  }

  private Account connect(Optional<Unread> counts, List<ChatEvent> lines) {
    online = true;
    isCut = false;
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    List<Room> all = rooms.stream().map(name -> new Room(name, TestClient.START)).toList();
    c.stream(new StreamEvent.Snapshot(index, all, lines, counts));
    c.stream(new StreamEvent.Heartbeat("node0", Optional.of("node1"), 7, index, index, false));
    return settle();
  }

  /** Connects with a snapshot that has the latest messages. */
  Account connectWithMessages() {
    var latest = messages.subList(Math.max(0, messages.size() - PAGE), messages.size());
    return connect(Optional.of(Unread.of(unread())), List.copyOf(latest));
  }

  void disconnect() {
    online = false;
    isCut = true;
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(1)));
  }

  /** Connects before ann has signed in, so the snapshot has no counts. */
  Account connectAsGuest() {
    c.model = c.model.identity(new Identity.Guest());
    return connect(Optional.empty(), List.of());
  }

  Account enter(String text) {
    c.enter(text);
    return settle();
  }

  Account press(Key.Name key) {
    c.press(key);
    return settle();
  }

  /** Answers all requests, and lets some seconds pass for those that wait. */
  Account settle() {
    for (int i = 0; i < 4; i++) {
      while (answered < c.commands.size()) {
        answer(c.commands.get(answered++));
      }
      c.pass(Duration.ofSeconds(i < 3 ? 1 : 0));
    }
    return this;
  }

  int badge(String where) {
    return c.model.listing().badge(ConversationId.parse(where));
  }

  int bells() {
    return c.requested(Cmd.Bell.class).size();
  }

  private void answer(Cmd command) {
    switch (command) {
      case Cmd.Query<?> query
          when query.request() instanceof Request.Page(ConversationId id, Part part, var _) ->
          c.reply(query, page(id, part));
      case Cmd.Query<?> query
          when query.request() instanceof Request.Marker(Place place, long upTo, var _) -> {
        ConversationId id = place.conversation();
        c.reply(query, new Reply(Json.object(), false));
        move(id, Math.max(upTo, marker(id)), false);
      }
      case Cmd.Query<?> query when query.request() instanceof Request.OwnPages ->
          c.reply(query, new PageCalls.Open(List.of(), false));
      case Cmd.Visit(Set<ConversationId> open) -> {
        visited.clear();
        visited.addAll(open);
      }
      case Cmd.Query<?> query when query.request() instanceof Request.Action<?>(Call<?> call) -> {
        if (!"GET".equals(call.method())) {
          change(call);
        }
      }
      case Cmd.Query<?> query -> reply(query);

      default -> {}
    }
  }

  private <T> void reply(Cmd.Query<T> query) {
    if (query.request() instanceof Request.Api<T>(Call<T> call)) {
      JsonNode body = "GET".equals(call.method()) ? read(call.path()) : change(call);
      c.send(query.replied(call.read(new Reply(body, false))));
    }
  }

  /** Joins a room on another device, and returns the index of that. */
  long rejoin(String room) {
    joined.add(room);
    joinIndexes.put(room, ++index);
    return index;
  }

  private JsonNode read(String path) {
    String[] parts = path.split("[/?]");
    return switch (parts[2]) {
      case "unread" -> unread();
      case "activity" -> activity(path);
      case "groups" -> groups;
      case "accounts" -> Json.object().put("role", role).put("limited", isLimited);
      default -> path.contains("?") ? directory() : room(parts[3]);
    };
  }

  private ObjectNode room(String name) {
    return Json.object().put("name", name).put("private", privateRooms.contains(name));
  }

  private JsonNode directory() {
    ObjectNode body = Json.object();
    rooms.forEach(name -> body.withArray("rooms").add(room(name)));
    return body;
  }

  private JsonNode change(Call<?> call) {
    changes.add(call.method() + " " + call.path());
    String[] parts = call.path().split("\\?")[0].split("/");
    JsonNode body = call.body().orElseGet(Json::object);
    String key = parts.length < 4 ? "" : ("dms".equals(parts[2]) ? "@" : "") + parts[3];
    boolean puts = "PUT".equals(call.method());
    switch (parts[parts.length - 1]) {
      case "me" -> set(joined, key, puts);
      case "star" -> set(starred, key, puts);
      case "notifications" -> levels.put(key, body.path("level").asText());
      case "read" -> readItems.add(Long.parseLong(key));
      case "pause" -> pausedUntil = Json.optional(body, "until");
      case "unread" -> move(ConversationId.parse(key), body.path("index").asLong() - 1, true);
      case "read-markers" ->
          conversations().forEach(id -> move(id, body.path("index").asLong(), false));
      default -> {}
    }
    index++;
    c.stream(new StreamEvent.PreferencesChanged(0));
    return Json.object().put("index", index);
  }

  private static void set(Set<String> all, String key, boolean isIn) {
    if (isIn) {
      all.add(key);
    } else {
      all.remove(key);
    }
  }

  /** Moves a marker, as any device can. */
  void move(ConversationId id, long marker, boolean back) {
    markers.put(id.key(), marker);
    if (back) {
      readItems.removeIf(item -> item > marker && in(id).anyMatch(m -> m.index() == item));
    }
    index++;
    if (!isCut) {
      c.stream(new StreamEvent.Read(id, marker, back));
    }
  }

  long marker(ConversationId id) {
    return markers.getOrDefault(id.key(), 0L);
  }

  List<ConversationId> conversations() {
    return Stream.concat(
            rooms.stream().map(ConversationId::parse),
            messages.stream().map(ChatEvent::conversation))
        .distinct()
        .toList();
  }

  private Stream<ChatEvent> in(ConversationId id) {
    return messages.stream().filter(message -> message.conversation().equals(id));
  }

  private boolean isUnreadItem(ChatEvent message) {
    return (message.cause().isPresent() || additions.contains(message.index()))
        && message.index() > marker(message.conversation())
        && !readItems.contains(message.index());
  }

  JsonNode unread() {
    ObjectNode body = Json.object().put("cursor", index);
    quietHours.ifPresent(quiet -> body.set("quietHours", quiet));
    pausedUntil.ifPresent(end -> body.put("pausedUntil", end));
    for (ConversationId id : conversations()) {
      List<ChatEvent> items = in(id).filter(this::isUnreadItem).toList();
      List<Long> unread =
          in(id)
              .filter(m -> m.index() > marker(id) && !"ann".equals(m.user()))
              .map(ChatEvent::index)
              .toList();
      boolean isIn = id.isDirect() || joined.contains(id.key());
      if (isIn || !items.isEmpty()) {
        ObjectNode entry = body.withArray(id.isDirect() ? "dms" : "rooms").addObject();
        entry.put(id.isDirect() ? "user" : "room", id.name()).put("joined", isIn);
        entry.put("marker", marker(id));
        unread.stream()
            .skip(Math.max(0, unread.size() - (id.isDirect() ? 100 : 1)))
            .forEach(entry.putArray("unreadIndexes")::add);
        entry.put("joinIndex", joinIndexes.getOrDefault(id.key(), 0L));
        entry.put("level", levels.getOrDefault(id.key(), Level.usual(id).wireName()));
        entry.put("mentions", items.size()).put("starred", starred.contains(id.key()));
        items.stream().limit(1).forEach(first -> entry.put("firstMention", first.index()));
      }
    }
    return body;
  }

  private JsonNode activity(String path) {
    long before =
        path.contains("before=") ? Long.parseLong(path.replaceFirst(".*before=", "")) : index + 1;
    List<ChatEvent> all =
        messages.reversed().stream()
            .filter(m -> m.cause().isPresent() && m.index() < before)
            .filter(m -> !path.contains("unread=true") || isUnreadItem(m))
            .toList();
    ObjectNode body = Json.object().put("more", all.size() > AttentionCalls.PAGE);
    ArrayNode items = body.putArray("items");
    for (ChatEvent m : all.subList(0, Math.min(all.size(), AttentionCalls.PAGE))) {
      ObjectNode item = items.addObject().put("index", m.index()).put("read", !isUnreadItem(m));
      item.put("cause", m.cause().orElseThrow().wireName())
          .putObject("message")
          .put("index", m.index())
          .put("type", "chat")
          .put(m.conversation().isDirect() ? "from" : "room", m.conversation().name())
          .put("user", m.user())
          .put("member", true)
          .put("text", m.text());
    }
    return body;
  }

  private MessagePage page(ConversationId id, Part part) {
    List<ChatEvent> all = in(id).toList();
    long next =
        switch (part) {
          case Part.Before(long before) -> before;
          case Part.After(long after) -> after + 1;
          case Part.Around(long around) -> around + 1;
          default -> Long.MAX_VALUE;
        };
    int at = (int) all.stream().filter(message -> message.index() < next).count();
    int from = part instanceof Part.After ? at : Math.max(0, at - PAGE);
    boolean forwards = part instanceof Part.After || part instanceof Part.Around;
    int to = forwards ? Math.min(all.size(), at + PAGE) : at;
    return new MessagePage(all.subList(from, to), from > 0, to < all.size());
  }
}
