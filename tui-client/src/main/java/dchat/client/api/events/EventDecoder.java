package dchat.client.api.events;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.messages.EventJson;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import dchat.client.api.transport.Json;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Turns the frames of successive connections into events, and drops repeats. Not thread-safe. */
public final class EventDecoder {
  private static final long NOTHING = -1;

  private final Records records;
  private final Consumer<StreamEvent> listener;
  private final LongConsumer onPosition;
  private long lastSeen;

  EventDecoder(
      OptionalLong after,
      Records records,
      Consumer<StreamEvent> listener,
      LongConsumer onPosition) {
    this.lastSeen = after.orElse(NOTHING);
    this.records = records;
    this.listener = listener;
    this.onPosition = onPosition;
  }

  /** Returns the index after which to resume, or empty if a snapshot is needed. */
  OptionalLong position() {
    return lastSeen == NOTHING ? OptionalLong.empty() : OptionalLong.of(lastSeen);
  }

  void reset() {
    see(NOTHING);
  }

  /**
   * Passes a frame on to the listener.
   *
   * @param reader the account's name; empty for a guest
   * @param onCluster gets the data of a {@code cluster} event first
   */
  void decode(SseParser.Frame frame, String reader, Scope scope, Consumer<JsonNode> onCluster) {
    JsonNode data = Json.tree(frame.data()).orElseGet(Json::object);
    switch (frame.event()) {
      case "snapshot" -> {
        records.past(StreamSupport.stream(data.path("lines").spliterator(), false).toList());
        onSnapshot(snapshot(data));
      }
      case "cluster" -> {
        onCluster.accept(data);
        // Has an id if the node has skipped messages of other rooms.
        onUnknown(frame.id());
        listener.accept(heartbeat(data));
      }
      case "session-ended" -> throw new SessionOverException(data);
      case "typing", "thread-typing" -> listener.accept(typing(data, reader));
      case "read" -> onPersonal(data, read(data));
      case "preferences" ->
          onPersonal(data, new StreamEvent.PreferencesChanged(data.path("index").asLong()));
      case "reminder" ->
          onEvent(
              data,
              new StreamEvent.Reminded(
                  data.path("index").asLong(), data.path("messageIndex").asLong()));
      case "erased" -> onPersonal(data, erased(data));
      case "people" ->
          onEvent(data, new StreamEvent.PeopleChanged(data.path("authors").asBoolean()));
      case "reports" ->
          onEvent(data, new StreamEvent.ReportsChanged(data.path("added").asBoolean()));
      case "role" -> onEvent(data, new StreamEvent.RoleChanged(Json.text(data, "role")));
      default -> {
        if (Records.isRecord(frame.event(), data)
            && data.path("index").asLong(NOTHING) > lastSeen) {
          records.happened(data);
        }
        EventJson.event(data, reader)
            .ifPresentOrElse(
                event -> onEvent(data, new StreamEvent.Happened(event)),
                () -> onOther(frame, data, scope));
      }
    }
  }

  private void see(long index) {
    lastSeen = index;
    onPosition.accept(Math.max(0, index));
  }

  private void onSnapshot(StreamEvent.Snapshot snapshot) {
    see(Math.max(lastSeen, snapshot.cursor()));
    listener.accept(snapshot);
  }

  private void onEvent(JsonNode data, StreamEvent event) {
    long index = data.path("index").asLong(NOTHING);
    if (index > lastSeen) {
      see(index);
      listener.accept(event);
    }
  }

  /**
   * One entry can cause several of these events, such as one for each conversation that it marks.
   */
  private void onPersonal(JsonNode data, StreamEvent event) {
    long index = data.path("index").asLong(NOTHING);
    if (index >= lastSeen) {
      see(index);
      listener.accept(event);
    }
  }

  /** A changed setting of a room has no line, but it can change who has joined and who may read. */
  private void onOther(SseParser.Frame frame, JsonNode data, Scope scope) {
    if (scope instanceof Scope.Joined && "room_change".equals(frame.event())) {
      onEvent(data, new StreamEvent.RoomChanged(ConversationId.room(Json.text(data, "room"))));
    }
    onUnknown(frame.id());
  }

  /** Skips an event of a later version, so that it isn't requested again. */
  private void onUnknown(String id) {
    if (id.matches("\\d{1,18}")) {
      see(Math.max(lastSeen, Long.parseLong(id)));
    }
  }

  public static StreamEvent.Typing typing(JsonNode node, String me) {
    String user = Json.text(node, "user");
    return new StreamEvent.Typing(
        user,
        node.has("room") ? EventJson.conversation(node) : EventJson.direct(node, user, me),
        Optional.ofNullable(node.path("thread").textValue()));
  }

  private static StreamEvent erased(JsonNode node) {
    return new StreamEvent.Erased(
        Optional.ofNullable(node.get("messageIndexes"))
            .map(all -> all.valueStream().map(JsonNode::asLong).collect(Collectors.toSet())));
  }

  /** Parses a moved read marker. */
  public static StreamEvent read(JsonNode node) {
    return new StreamEvent.Read(
        EventJson.conversation(node), node.path("marker").asLong(), node.path("back").asBoolean());
  }

  public static StreamEvent.Snapshot snapshot(JsonNode node) {
    List<Room> rooms = node.path("rooms").valueStream().map(Room::of).toList();
    return new StreamEvent.Snapshot(
        node.path("cursor").asLong(),
        rooms,
        EventJson.events(node.path("lines"), ""),
        Optional.of(node.path("unread")).filter(JsonNode::isObject).map(Unread::of));
  }

  public static StreamEvent.Heartbeat heartbeat(JsonNode node) {
    return new StreamEvent.Heartbeat(
        Json.text(node, "node"),
        Json.optional(node, "leader"),
        node.path("term").asLong(),
        node.path("commitIndex").asLong(),
        node.path("appliedIndex").asLong(),
        node.path("atRisk").asBoolean());
  }
}
