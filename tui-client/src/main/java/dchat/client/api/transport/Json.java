package dchat.client.api.transport;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.accounts.DisplayName;
import dchat.client.api.cluster.ClusterStatus;
import dchat.client.api.cluster.Timing;
import dchat.client.api.cluster.VerificationStatus;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Mentions;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Converts the bodies of the HTTP API. Unknown fields are ignored, missing ones are empty. Strings
 * pass {@link Sanitizer} here, so that nothing from the cluster can control a terminal. The trees
 * stay as they were sent, for scripts.
 */
public final class Json {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}

  static SharedFile file(JsonNode node) {
    return new SharedFile(
        text(node, "id"),
        raw(node, "name"),
        text(node, "type"),
        node.path("size").asLong(),
        node.path("width").asLong(),
        node.path("height").asLong());
  }

  private static MessageDetails details(JsonNode node) {
    Map<String, List<String>> reactions = new LinkedHashMap<>();
    node.path("reactions")
        .forEachEntry((emoji, people) -> reactions.put(Sanitizer.line(emoji), texts(people)));
    Optional<MessageDetails.Quote> answered =
        optional(node, "replyTo")
            .map(
                id ->
                    new MessageDetails.Quote(
                        id,
                        text(node.path("quote"), "user"),
                        Sanitizer.text(raw(node.path("quote"), "text"))));
    Map<String, Boolean> flags = new HashMap<>();
    node.properties().stream()
        .filter(field -> field.getValue().isBoolean())
        .forEach(field -> flags.put(Sanitizer.line(field.getKey()), field.getValue().asBoolean()));
    if (node.has("editedAt")) {
      flags.put(MessageDetails.EDITED, true);
    }
    List<SharedFile> files = new ArrayList<>();
    node.path("files").forEach(file -> files.add(file(file)));
    Mentions mentions =
        new Mentions(texts(node.path("mentions")), optional(node, "cause").map(Cause::named));
    MessageDetails details =
        new MessageDetails(
            answered,
            Collections.unmodifiableMap(reactions),
            flags,
            files,
            mentions,
            ThreadJson.threading(node));
    return details.equals(MessageDetails.NONE) ? MessageDetails.NONE : details;
  }

  /** Writes a map or a tree. */
  static String write(Object fields) {
    return MAPPER.valueToTree(fields).toString();
  }

  /** Parses a body. Returns empty if it isn't JSON. */
  public static Optional<JsonNode> tree(String body) {
    try {
      return Optional.ofNullable(MAPPER.readTree(body)).filter(JsonNode::isObject);
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  public static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  /**
   * Returns empty for an event of an unknown type.
   *
   * @param me the reader, to whom direct messages belong
   */
  public static Optional<ChatEvent> event(JsonNode node, String me) {
    boolean direct = node.has("from");
    String user = text(node, direct ? "from" : "user");
    ConversationId conversation =
        direct
            ? direct(node, user.equals(me) ? text(node, "to") : user, me)
            : ConversationId.room(text(node, "room"));
    MessageDetails details = details(node.has("changes") ? node.path("changes") : node);
    return ChatEvent.Type.named(text(node, "type"))
        .filter(type -> node.path("index").isIntegralNumber())
        // Other changes of a room, such as its slow mode, aren't shown.
        .filter(
            type ->
                type != ChatEvent.Type.ROOM_CHANGE
                    || node.has("renamedFrom")
                    || node.has("archived")
                    || node.has("postingChanged"))
        .map(
            type ->
                new ChatEvent(
                    node.path("index").asLong(),
                    type,
                    user,
                    said(raw(node, type.textField())),
                    conversation,
                    text(node, type.idField()),
                    instant(node, "at"),
                    direct ? ChatEvent.Standing.MEMBER : standing(node),
                    details,
                    number(node, "conversationId")));
  }

  /** Returns the group that an event names, or otherwise the conversation with {@code other}. */
  private static ConversationId direct(JsonNode node, String other, String me) {
    return node.has("participants")
        ? new ConversationId.Direct(texts(node.path("participants"))).seenBy(me)
        : ConversationId.direct(other);
  }

  public static StreamEvent.Typing typing(JsonNode node, String me) {
    String user = text(node, "user");
    return new StreamEvent.Typing(
        user,
        node.has("room") ? conversation(node) : direct(node, user, me),
        Optional.ofNullable(node.path("thread").textValue()));
  }

  public static Room room(JsonNode node) {
    return new Room(
        text(node, "name"),
        instant(node, "createdAt"),
        text(node, "topic"),
        texts(node.path("formerNames")),
        node.path("archived").asBoolean(),
        node.has("mayPost") ? Optional.of(node.path("mayPost").asBoolean()) : Optional.empty(),
        number(node, "conversationId"),
        node.path("private").asBoolean());
  }

  /** If nothing is left of a message after sanitizing, it must not look like a deleted one. */
  private static String said(String raw) {
    String text = Sanitizer.text(raw);
    return text.isEmpty() && !raw.isEmpty() ? "\uFFFD" : text;
  }

  public static List<ChatEvent> events(JsonNode array, String me) {
    return array.valueStream().flatMap(node -> event(node, me).stream()).toList();
  }

  private static ChatEvent.Standing standing(JsonNode node) {
    return node.path("gone").asBoolean()
        ? ChatEvent.Standing.GONE
        : node.path("member").asBoolean() ? ChatEvent.Standing.MEMBER : ChatEvent.Standing.GUEST;
  }

  /** Parses a moved read marker. */
  public static StreamEvent read(JsonNode node) {
    return new StreamEvent.Read(
        conversation(node), node.path("marker").asLong(), node.path("back").asBoolean());
  }

  /** Returns the room, or the direct conversation with the user if there is none. */
  public static ConversationId conversation(JsonNode node) {
    return optional(node, "room")
        .<ConversationId>map(ConversationId::room)
        .orElseGet(() -> ConversationId.direct(text(node, "user")));
  }

  public static ActivePeople people(JsonNode node) {
    Map<String, Instant> spoke = new HashMap<>();
    Set<String> guests = new HashSet<>();
    for (JsonNode speaker : node.path("spoke")) {
      String user = text(speaker, "user");
      spoke.put(user, instant(speaker, "at"));
      if (standing(speaker) == ChatEvent.Standing.GUEST) {
        guests.add(user);
      }
    }
    return new ActivePeople(
        texts(node.path("connected")), Set.copyOf(texts(node.path("idle"))), spoke, guests);
  }

  public static Map<String, DisplayName> displayNames(JsonNode node) {
    Map<String, DisplayName> names = new HashMap<>();
    for (JsonNode one : node.path("people")) {
      boolean mistakable = one.path("mistakable").asBoolean();
      optional(one, "displayName")
          .ifPresent(name -> names.put(text(one, "name"), new DisplayName(name, mistakable)));
    }
    return names;
  }

  public static StreamEvent.Snapshot snapshot(JsonNode node) {
    List<Room> rooms = node.path("rooms").valueStream().map(Json::room).toList();
    return new StreamEvent.Snapshot(
        node.path("cursor").asLong(),
        rooms,
        events(node.path("lines"), ""),
        Optional.of(node.path("unread")).filter(JsonNode::isObject).map(Unread::of));
  }

  public static StreamEvent.Heartbeat heartbeat(JsonNode node) {
    return new StreamEvent.Heartbeat(
        text(node, "node"),
        optional(node, "leader"),
        node.path("term").asLong(),
        node.path("commitIndex").asLong(),
        node.path("appliedIndex").asLong(),
        node.path("atRisk").asBoolean());
  }

  /** Returns the members' addresses from a {@code cluster} event, or an empty list. */
  public static List<URI> nodes(JsonNode event) {
    return urls(event.path("nodes"));
  }

  /** The same for their public names. */
  public static List<URI> publicNodes(JsonNode event) {
    return urls(event.path("publicNodes"));
  }

  private static List<URI> urls(JsonNode list) {
    return list.valueStream().flatMap(url -> Addresses.parse(url.asText()).stream()).toList();
  }

  public static ClusterStatus status(JsonNode node) {
    List<ClusterStatus.Member> members = new ArrayList<>();
    node.path("members").forEach(m -> members.add(member(m)));
    return new ClusterStatus(
        text(node, "node"),
        text(node, "role"),
        optional(node, "leader"),
        node.path("term").asLong(),
        node.path("commitIndex").asLong(),
        node.path("appliedIndex").asLong(),
        node.path("lastLogIndex").asLong(),
        number(node, "behind"),
        optional(node, "trouble"),
        members,
        node.path("warnings").valueStream().map(JsonNode::asText).toList(),
        VerificationStatus.of(node),
        Timing.of(node));
  }

  private static ClusterStatus.Member member(JsonNode node) {
    return new ClusterStatus.Member(
        text(node, "id"),
        text(node, "suffrage"),
        text(node, "raft"),
        optional(node, "http").flatMap(Addresses::parse),
        optional(node, "publicUrl").flatMap(Addresses::parse),
        node.path("leader").asBoolean(),
        number(node, "matchIndex"),
        number(node, "lag"),
        number(node, "lastContactMs"),
        node.path("reachable").isBoolean()
            ? Optional.of(node.path("reachable").asBoolean())
            : Optional.empty(),
        optional(node, "presence"));
  }

  /**
   * Copies an object while reading, in constant memory. Returns the number of bytes read.
   *
   * @param files receives the files in its list of this name
   */
  public static long copy(
      InputStream body, Writer out, boolean indented, Consumer<SharedFile> files)
      throws IOException {
    try (JsonParser parser = MAPPER.createParser(body);
        JsonGenerator copy = MAPPER.createGenerator(out)) {
      copy.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
      if (indented) {
        copy.useDefaultPrettyPrinter();
      }
      while (parser.nextToken() != null) {
        copy.copyCurrentEvent(parser);
        if (parser.currentToken() == JsonToken.START_ARRAY
            && "files".equals(parser.currentName())) {
          while (parser.nextToken() == JsonToken.START_OBJECT) {
            JsonNode file = MAPPER.readTree(parser);
            files.accept(file(file));
            MAPPER.writeTree(copy, file);
          }
          copy.copyCurrentEvent(parser);
        }
      }
      return parser.currentLocation().getByteOffset();
    }
  }

  /**
   * Passes each element of a JSON array to {@code each} while reading, in constant memory. Returns
   * the number of bytes read.
   */
  public static long elements(InputStream body, Consumer<JsonNode> each) throws IOException {
    try (JsonParser parser = MAPPER.createParser(body)) {
      if (parser.nextToken() != JsonToken.START_ARRAY) {
        throw new IOException("the answer isn't a JSON array");
      }
      while (parser.nextToken() == JsonToken.START_OBJECT) {
        each.accept(MAPPER.readTree(parser));
      }
      if (parser.currentToken() != JsonToken.END_ARRAY) {
        throw new IOException("the answer is incomplete");
      }
      return parser.currentLocation().getByteOffset();
    }
  }

  /** Returns a string as it was sent. It must not be shown like this. */
  static String raw(JsonNode node, String field) {
    return node.path(field).asText("");
  }

  /** Returns a string as one line that is safe to show. */
  public static String text(JsonNode node, String field) {
    return Sanitizer.line(raw(node, field));
  }

  public static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).map(Sanitizer::line).toList();
  }

  public static Optional<String> optional(JsonNode node, String field) {
    return Optional.ofNullable(node.path(field).textValue())
        .map(Sanitizer::line)
        .filter(text -> !text.isEmpty());
  }

  public static OptionalLong number(JsonNode node, String field) {
    JsonNode value = node.path(field);
    return value.isIntegralNumber() ? OptionalLong.of(value.asLong()) : OptionalLong.empty();
  }

  private static Instant instant(JsonNode node, String field) {
    return optionalInstant(node, field).orElse(Instant.EPOCH);
  }

  public static Optional<Instant> optionalInstant(JsonNode node, String field) {
    try {
      return optional(node, field).map(Instant::parse);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
