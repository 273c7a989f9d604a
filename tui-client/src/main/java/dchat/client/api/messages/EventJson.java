package dchat.client.api.messages;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.files.SharedFile;
import dchat.client.api.threads.PageStatus;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.ThreadSummary;
import dchat.client.api.threads.Threading;
import dchat.client.api.transport.Json;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decodes messages and other events, for streams and for pages of history. */
public final class EventJson {
  private EventJson() {}

  /**
   * Returns empty for an event of an unknown type.
   *
   * @param me the reader, to whom direct messages belong
   */
  public static Optional<ChatEvent> event(JsonNode node, String me) {
    boolean direct = node.has("from");
    String user = Json.text(node, direct ? "from" : "user");
    ConversationId conversation =
        direct
            ? direct(node, user.equals(me) ? Json.text(node, "to") : user, me)
            : ConversationId.room(Json.text(node, "room"));
    MessageDetails details = details(node.has("changes") ? node.path("changes") : node);
    return ChatEvent.Type.named(Json.text(node, "type"))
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
                    said(Json.raw(node, type.textField())),
                    conversation,
                    Json.text(node, type.idField()),
                    Json.instant(node, "at"),
                    standing(node),
                    details,
                    Json.number(node, "conversationId")));
  }

  public static List<ChatEvent> events(JsonNode array, String me) {
    return array.valueStream().flatMap(node -> event(node, me).stream()).toList();
  }

  private static MessageDetails details(JsonNode node) {
    Map<String, List<String>> reactions = new LinkedHashMap<>();
    node.path("reactions")
        .forEachEntry((emoji, people) -> reactions.put(Sanitizer.line(emoji), Json.texts(people)));
    Optional<MessageDetails.Quote> answered =
        Json.optional(node, "replyTo")
            .map(
                id ->
                    new MessageDetails.Quote(
                        id,
                        Json.text(node.path("quote"), "user"),
                        Sanitizer.text(Json.raw(node.path("quote"), "text"))));
    Map<String, Boolean> flags = new HashMap<>();
    node.properties().stream()
        .filter(field -> field.getValue().isBoolean())
        .forEach(field -> flags.put(Sanitizer.line(field.getKey()), field.getValue().asBoolean()));
    if (node.has("editedAt")) {
      flags.put(MessageDetails.EDITED, true);
    }
    List<SharedFile> files = new ArrayList<>();
    node.path("files").forEach(file -> files.add(SharedFile.of(file)));
    Mentions mentions =
        new Mentions(
            Json.texts(node.path("mentions")), Json.optional(node, "cause").map(Cause::named));
    MessageDetails details =
        new MessageDetails(
            answered,
            Collections.unmodifiableMap(reactions),
            flags,
            files,
            mentions,
            threading(node));
    return details.equals(MessageDetails.NONE) ? MessageDetails.NONE : details;
  }

  /** If nothing is left of a message after sanitizing, it must not look like a deleted one. */
  private static String said(String raw) {
    String text = Sanitizer.text(raw);
    return text.isEmpty() && !raw.isEmpty() ? "\uFFFD" : text;
  }

  public static ChatEvent.Standing standing(JsonNode node) {
    // Events other than messages have only the flags, and so have some messages stored by 0.11.0.
    boolean isMember = node.path("member").asBoolean() || node.has("from");
    var byFlags = isMember ? ChatEvent.Standing.MEMBER : ChatEvent.Standing.GUEST;
    return ChatEvent.Standing.of(node.path("authorKind").asText())
        .orElse(node.path("gone").asBoolean() ? ChatEvent.Standing.GONE : byFlags);
  }

  /** Returns the room, or the direct conversation with the user if there is none. */
  public static ConversationId conversation(JsonNode node) {
    return Json.optional(node, "room")
        .<ConversationId>map(ConversationId::room)
        .orElseGet(() -> ConversationId.direct(Json.text(node, "user")));
  }

  /** Returns the group that an event names, or otherwise the conversation with {@code other}. */
  public static ConversationId direct(JsonNode node, String other, String me) {
    return node.has("participants")
        ? new ConversationId.Direct(Json.texts(node.path("participants"))).seenBy(me)
        : ConversationId.direct(other);
  }

  private static Threading threading(JsonNode message) {
    return new Threading(
        Json.optional(message, "thread").map(id -> root(id, message.path("root"))),
        summary(message));
  }

  private static ThreadRoot root(String id, JsonNode root) {
    return new ThreadRoot(
        id,
        root.path("index").asLong(),
        Json.text(root, "user"),
        Sanitizer.text(Json.raw(root, "text")),
        summary(root).orElse(ThreadSummary.NONE));
  }

  private static Optional<ThreadSummary> summary(JsonNode root) {
    if (!root.path("replies").isIntegralNumber()) {
      return Optional.empty();
    }
    return Optional.of(
        new ThreadSummary(
            Math.max(0, root.path("replies").asInt()),
            root.path("lastReply").asLong(),
            Json.optionalInstant(root, "lastReplyAt"),
            Json.texts(root.path("repliedBy")),
            state(Json.raw(root, "state")),
            PageStatus.of(root.path("page")),
            root.path("threadVersion").asLong()));
  }

  private static Optional<ThreadSummary.State> state(String name) {
    return switch (name) {
      case "firing" -> Optional.of(ThreadSummary.State.FIRING);
      case "resolved" -> Optional.of(ThreadSummary.State.RESOLVED);
      default -> Optional.empty();
    };
  }
}
