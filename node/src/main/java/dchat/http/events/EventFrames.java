package dchat.http.events;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dchat.chat.ChatView;
import dchat.chat.conversation.Room;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent;
import dchat.chat.event.PublicHistory.Snapshot;
import dchat.chat.message.ConversationHistory;
import dchat.http.message.ChatJson;
import dchat.http.message.Json;
import dchat.http.message.Problem;
import dchat.presence.Typing;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.apache.pekko.util.ByteString;

/** Encodes server-sent events. Only events that advance a reader's position have an {@code id}. */
public final class EventFrames {
  private EventFrames() {}

  public static ByteString event(Event event) {
    return switch (event) {
      case ChatEvent shared -> inConversation(shared);
      case PersonalEvent personal ->
          frame(
              Optional.of(personal.index()),
              ChatJson.typeOf(personal),
              Json.write(json -> ChatJson.writePersonal(json, personal)));
    };
  }

  /** Notifies the reader that the session has ended, and the stream with it. */
  static ByteString sessionEnded(Problem why) {
    var body = Json.object();
    body.put("code", why.type().code());
    body.put("detail", why.detail());
    why.more().forEach(body::put);
    return frame(Optional.empty(), "session-ended", Json.bytes(body));
  }

  /** Marks a complete answer, because a stream also ends when its node stops. */
  static ByteString end(long cursor) {
    return frame(Optional.of(cursor), "end", Json.bytes(Json.object().put("cursor", cursor)));
  }

  private static ByteString inConversation(ChatEvent event) {
    return frame(
        Optional.of(event.index()),
        event.wireType(),
        Json.write(json -> ChatJson.writeEvent(json, event)));
  }

  /**
   * @param chat the state in memory, for the settings of the rooms
   * @param reader empty for a guest
   * @param unread empty for a guest
   */
  static ByteString snapshot(
      Snapshot snapshot,
      ChatView chat,
      OptionalLong reader,
      Optional<ConversationHistory.Unread> unread,
      Predicate<Room> mayPost) {
    Optional<String> clusterId = chat.clusterId();
    return frame(
        Optional.of(snapshot.cursor()),
        "snapshot",
        Json.write(
            json -> {
              json.writeStartObject();
              json.writeNumberField("cursor", snapshot.cursor());
              if (clusterId.isPresent()) {
                json.writeStringField("clusterId", clusterId.get());
              }
              json.writeArrayFieldStart("rooms");
              for (Room room : snapshot.rooms()) {
                json.writeStartObject();
                Room whole = chat.withSettings(room, reader);
                ChatJson.writeRoom(json, whole, mayPost.test(whole));
                json.writeEndObject();
              }
              json.writeEndArray();
              json.writeArrayFieldStart("lines");
              for (ChatEvent line : snapshot.lines()) {
                ChatJson.writeEvent(json, line);
              }
              json.writeEndArray();
              if (unread.isPresent()) {
                json.writeFieldName("unread");
                ChatJson.writeUnread(json, unread.get());
              }
              json.writeEndObject();
            }));
  }

  static ByteString cluster(
      RaftStatus status,
      Optional<String> clusterId,
      boolean isAtRisk,
      List<String> publicUrls,
      long spreadMillis) {
    var body = Json.object();
    clusterId.ifPresent(id -> body.put("clusterId", id));
    body.put("node", status.self().value());
    body.put("leader", status.leader().map(Member::id).map(id -> id.value()).orElse(null));
    body.put("term", status.term());
    // The log of a node that is catching up ends early, and readers must learn what they lack.
    body.put("commitIndex", status.isStale() ? status.heardCommitIndex() : status.commitIndex());
    body.put("appliedIndex", status.appliedIndex());
    if (status.isStale()) {
      body.put("behind", status.lag());
    }
    if (isAtRisk) {
      body.put("atRisk", true);
    }
    if (spreadMillis > 0) {
      body.put("reconnectSpreadMillis", spreadMillis);
    }
    // Readers need the current members so that they can reconnect to another node if this one
    // fails.
    ArrayNode nodes = body.putArray("nodes");
    status.membership().members().stream()
        .flatMap(member -> member.clientUrl().stream())
        .forEach(nodes::add);
    if (!publicUrls.isEmpty()) {
      publicUrls.forEach(body.putArray("publicNodes")::add);
    }
    return frame(Optional.empty(), "cluster", Json.bytes(body));
  }

  /** Adds an id to an event that has none. */
  static ByteString withId(long index, ByteString frame) {
    return ByteString.fromString("id: " + index + "\n", StandardCharsets.US_ASCII).concat(frame);
  }

  /** Has no id, because it isn't part of the history. */
  static ByteString typing(Typing typing) {
    var body = Json.object();
    typing.room().ifPresent(room -> body.put("room", room));
    body.put("user", typing.user());
    if (!typing.participants().isEmpty()) {
      body.putPOJO("participants", typing.participants());
    }
    typing.thread().ifPresent(root -> body.put("thread", root));
    // A client that doesn't know the field would show the notice in the conversation.
    String type = typing.thread().isPresent() ? "thread-typing" : "typing";
    return frame(Optional.empty(), type, Json.bytes(body));
  }

  private static ByteString frame(Optional<Long> id, String event, byte[] data) {
    String head =
        id.map(index -> "id: " + index + "\n").orElse("") + "event: " + event + "\ndata: ";
    return ByteString.fromString(head, StandardCharsets.US_ASCII)
        .concat(ByteString.fromArrayUnsafe(data))
        .concat(ByteString.fromString("\n\n", StandardCharsets.US_ASCII))
        .compact();
  }
}
