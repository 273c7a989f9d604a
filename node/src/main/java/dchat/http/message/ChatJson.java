package dchat.http.message;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.attention.Attention;
import dchat.chat.attention.Cause;
import dchat.chat.attention.Mentioned;
import dchat.chat.attention.QuietHours;
import dchat.chat.attention.UnreadIndexes;
import dchat.chat.attention.WeeklyHours;
import dchat.chat.command.SharedFile;
import dchat.chat.conversation.Room;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent;
import dchat.chat.message.AttachedFile;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.DirectUnread;
import dchat.chat.message.ConversationHistory.Unread;
import dchat.chat.message.MessageDetails;
import dchat.chat.paging.PageState;
import dchat.chat.paging.PageStatus;
import dchat.chat.thread.UnreadThreads;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Writes events, rooms and unread counts without a tree, because the event stream sends many of
 * them. {@link ObjectNode#putPOJO} adds them to an answer.
 */
public final class ChatJson {
  /** A room in a list. Guests have no unread count, and don't join rooms. */
  public record ListedRoom(
      Room room, OptionalInt unread, Optional<Boolean> joined, boolean mayPost) {}

  private interface Format<T> {
    void write(JsonGenerator json, T value) throws IOException;
  }

  private ChatJson() {}

  static SimpleModule module() {
    return new SimpleModule()
        .addSerializer(ChatEvent.class, serializer(ChatJson::writeEvent))
        .addSerializer(PersonalEvent.class, serializer(ChatJson::writePersonal))
        .addSerializer(UnreadThreads.Entry.class, serializer(ThreadJson::writeListed))
        .addSerializer(PageState.class, serializer((json, state) -> json.writeString(state.code())))
        .addSerializer(PageStatus.class, serializer(ThreadJson::writePage))
        .addSerializer(ListedRoom.class, serializer(ChatJson::writeListed))
        .addSerializer(QuietHours.class, serializer(ChatJson::writeQuietHours))
        .addSerializer(Unread.class, serializer(ChatJson::writeUnread))
        .addSerializer(DirectUnread.class, serializer(ChatJson::writeDirect));
  }

  private static <T> JsonSerializer<T> serializer(Format<T> format) {
    return new JsonSerializer<>() {
      @Override
      public void serialize(T value, JsonGenerator json, SerializerProvider provider)
          throws IOException {
        format.write(json, value);
      }
    };
  }

  public static void writeEvent(JsonGenerator json, ChatEvent event) throws IOException {
    json.writeStartObject();
    json.writeNumberField("index", event.index());
    json.writeStringField("type", event.wireType());
    if (event.isDirect()) {
      json.writeStringField("from", event.user());
      json.writeStringField("to", event.where().name());
      writeNames(json, "participants", event.where().participants(event.user()));
    } else {
      json.writeStringField("user", event.user());
    }
    switch (event.type()) {
      case CHAT -> {
        json.writeStringField("text", event.text().orElse(""));
        if (event.text().isEmpty()) {
          json.writeBooleanField("deleted", true);
        }
        if (event.isDirect()) {
          json.writeStringField("id", event.id());
        }
        Optional<String> kind = event.standing().code();
        if (kind.isPresent()) {
          json.writeStringField("authorKind", kind.get());
        }
        writeDetails(json, event.details());
        writeMentioned(json, event.details().mentioned());
      }
      case MESSAGE_EDIT -> {
        writeEdit(json, event.changedMessage(), event.text());
        writeMentioned(json, event.details().mentioned());
      }
      case MESSAGE_CHANGE -> writeChange(json, event.changedMessage(), event.text());
      case REACTION_ADD, REACTION_DELETE ->
          writeReaction(json, event.changedMessage(), event.text());
      case ROOM_TOPIC -> json.writeStringField("topic", event.text().orElse(""));
      case MESSAGE_DELETE -> json.writeStringField("message", event.text().orElse(""));
      case ROOM_ADD, ROOM_CHANGE -> writeFields(json, event.text().orElse("{}"));
      case ROOM_DELETE -> {}
    }
    if (event.roomId().isPresent()) {
      json.writeNumberField("conversationId", event.roomId().getAsLong());
    }
    ThreadJson.writeFields(json, event);
    if (event.isDirect()) {
      json.writeStringField("at", Json.time(event.atMillis()));
      json.writeEndObject();
      return;
    }
    json.writeStringField("room", event.room());
    json.writeStringField("id", event.id());
    json.writeStringField("at", Json.time(event.atMillis()));
    switch (event.standing()) {
      case GUEST, WEBHOOK, UNKNOWN -> {}
      case MEMBER, BOT -> json.writeBooleanField("member", true);
      case GONE -> json.writeBooleanField("gone", true);
    }
    json.writeEndObject();
  }

  /** Writes the fields of a JSON object. */
  private static void writeFields(JsonGenerator json, String object) throws IOException {
    for (Map.Entry<String, JsonNode> field : Json.MAPPER.readTree(object).properties()) {
      json.writeObjectField(field.getKey(), field.getValue());
    }
  }

  /** Omits an empty list. */
  static void writeNames(JsonGenerator json, String field, List<String> names) throws IOException {
    if (!names.isEmpty()) {
      json.writeArrayFieldStart(field);
      for (String name : names) {
        json.writeString(name);
      }
      json.writeEndArray();
    }
  }

  /** Omits empty fields. */
  private static void writeDetails(JsonGenerator json, MessageDetails details) throws IOException {
    if (!details.files().isEmpty()) {
      writeFiles(json, details.files());
    }
    if (details.about().isPresent()) {
      MessageDetails.Quote quote = details.about().get();
      json.writeStringField("replyTo", quote.id());
      json.writeObjectFieldStart("quote");
      json.writeStringField("user", quote.user());
      if (quote.text().isPresent()) {
        json.writeStringField("text", quote.text().get());
      }
      json.writeEndObject();
    }
    if (details.editedAtMillis().isPresent()) {
      json.writeStringField("editedAt", Json.time(details.editedAtMillis().getAsLong()));
    }
    for (String mark : details.marks()) {
      json.writeBooleanField(mark, true);
    }
    if (!details.reactions().isEmpty()) {
      json.writeObjectFieldStart("reactions");
      for (Map.Entry<String, List<String>> reaction : details.reactions().entrySet()) {
        writeNames(json, reaction.getKey(), reaction.getValue());
      }
      json.writeEndObject();
    }
  }

  private static void writeMentioned(JsonGenerator json, Mentioned mentioned) throws IOException {
    writeNames(json, "mentions", mentioned.names());
    if (mentioned.cause().isPresent()) {
      json.writeStringField("cause", mentioned.cause().get().apiCode());
      ThreadJson.writeFlag(json, "paged", mentioned.cause().get() == Cause.PAGE);
    }
  }

  private static void writeFiles(JsonGenerator json, List<AttachedFile> files) throws IOException {
    json.writeArrayFieldStart("files");
    for (AttachedFile attached : files) {
      SharedFile file = attached.file();
      json.writeStartObject();
      json.writeStringField("id", file.id());
      json.writeStringField("name", file.name());
      json.writeStringField("type", file.type());
      json.writeNumberField("size", file.size());
      if (file.width() > 0 && file.height() > 0) {
        json.writeNumberField("width", file.width());
        json.writeNumberField("height", file.height());
      }
      if (attached.hasPreview()) {
        json.writeBooleanField("preview", true);
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeEdit(JsonGenerator json, String message, Optional<String> text)
      throws IOException {
    json.writeStringField("message", message);
    json.writeStringField("text", text.orElse(""));
    if (text.isEmpty()) {
      json.writeBooleanField("deleted", true);
    }
  }

  private static void writeChange(JsonGenerator json, String message, Optional<String> changes)
      throws IOException {
    json.writeStringField("message", message);
    json.writeFieldName("changes");
    json.writeRawValue(changes.orElse("{}"));
  }

  private static void writeReaction(JsonGenerator json, String message, Optional<String> emoji)
      throws IOException {
    json.writeStringField("message", message);
    json.writeStringField("emoji", emoji.orElse(""));
  }

  public static void writePersonal(JsonGenerator json, PersonalEvent event) throws IOException {
    if (event instanceof PersonalEvent.Addressed(ChatEvent inRoom, var _, var _)) {
      writeEvent(json, inRoom);
      return;
    }
    json.writeStartObject();
    json.writeNumberField("index", event.index());
    json.writeStringField("type", typeOf(event));
    switch (event) {
      case PersonalEvent.MarkerMoved moved -> {
        json.writeStringField(
            moved.conversation().room().isPresent() ? "room" : "user", moved.conversation().name());
        json.writeNumberField("marker", moved.marker());
        if (moved.back()) {
          json.writeBooleanField("back", true);
        }
      }
      case PersonalEvent.RoleChanged changed ->
          json.writeStringField("role", changed.role().code());
      case PersonalEvent.Reminded reminded ->
          json.writeNumberField("messageIndex", reminded.message());
      case PersonalEvent.MessagesErased erased when erased.parts().isPresent() -> {
        long[] indexes = erased.messages();
        json.writeFieldName("messageIndexes");
        json.writeArray(indexes, 0, indexes.length);
      }
      case PersonalEvent.PeopleChanged changed ->
          ThreadJson.writeFlag(json, "authors", changed.authors());
      case PersonalEvent.ReportsChanged changed -> json.writeBooleanField("added", changed.added());
      default -> {}
    }
    json.writeEndObject();
  }

  public static String typeOf(PersonalEvent event) {
    return switch (event) {
      case PersonalEvent.MarkerMoved _ -> "read";
      case PersonalEvent.PreferencesChanged _ -> "preferences";
      case PersonalEvent.Reminded _ -> "reminder";
      case PersonalEvent.RoleChanged _ -> "role";
      case PersonalEvent.SessionsChanged _ -> "session";
      case PersonalEvent.PeopleChanged _ -> "people";
      case PersonalEvent.ReportsChanged _ -> "reports";
      case PersonalEvent.AccessChanged _ -> "access";
      case PersonalEvent.MessagesErased _ -> "erased";
      case PersonalEvent.Addressed addressed -> addressed.event().wireType();
      case PersonalEvent.HistoryChanged changed -> throw neverSent(changed);
      case PersonalEvent.Audited audited -> throw neverSent(audited);
    };
  }

  private static IllegalArgumentException neverSent(PersonalEvent event) {
    return new IllegalArgumentException(
        event.getClass().getSimpleName() + " is never sent to clients");
  }

  /** Writes unread counts by conversation. */
  public static void writeUnread(JsonGenerator json, Unread unread) throws IOException {
    json.writeStartObject();
    json.writeNumberField("cursor", unread.cursor());
    if (unread.pausedUntilMillis().isPresent()) {
      json.writeStringField("pausedUntil", Json.time(unread.pausedUntilMillis().get()));
    }
    if (!unread.quietHours().isEmpty()) {
      json.writeFieldName("quietHours");
      writeQuietHours(json, unread.quietHours());
    }
    json.writeArrayFieldStart("rooms");
    for (ConversationHistory.RoomUnread room : unread.rooms()) {
      json.writeStartObject();
      json.writeStringField("room", room.room().name());
      writeCount(json, room.unread());
      json.writeNumberField("marker", room.marker());
      json.writeBooleanField("joined", room.attention().joined());
      if (room.joinIndex() > 0) {
        json.writeNumberField("joinIndex", room.joinIndex());
      }
      writeAttention(json, room.attention());
      json.writeNumberField("conversationId", room.room().createdIndex());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("dms");
    for (DirectUnread direct : unread.directs()) {
      writeDirect(json, direct);
    }
    json.writeEndArray();
    ThreadJson.writeUnread(json, unread.threads().newest());
    json.writeNumberField("activity", unread.activity());
    json.writeEndObject();
  }

  private static void writeQuietHours(JsonGenerator json, QuietHours quiet) throws IOException {
    json.writeStartObject();
    json.writeStringField("timeZone", quiet.timeZone());
    json.writeStringField("hours", quiet.hours());
    json.writeArrayFieldStart("periods");
    for (WeeklyHours.Period period : quiet.week().periods()) {
      json.writeStartObject();
      json.writeNumberField("from", period.from());
      json.writeNumberField("to", period.to());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("rooms");
    for (QuietHours.Breakthrough room : quiet.rooms()) {
      json.writeStartObject();
      json.writeStringField("room", room.name());
      json.writeNumberField("conversationId", room.id());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static void writeDirect(JsonGenerator json, DirectUnread direct) throws IOException {
    json.writeStartObject();
    json.writeStringField("user", direct.with().name());
    writeNames(json, "participants", direct.participants());
    if (direct.gone()) {
      json.writeBooleanField("gone", true);
    }
    json.writeNumberField("lastIndex", direct.lastIndex());
    json.writeNumberField("lastMessage", direct.lastMessage());
    writeCount(json, direct.unread());
    json.writeNumberField("marker", direct.marker());
    writeAttention(json, direct.attention());
    json.writeNumberField("conversationId", direct.conversationId());
    json.writeEndObject();
  }

  private static void writeAttention(JsonGenerator json, Attention attention) throws IOException {
    json.writeNumberField("mentions", attention.mentions());
    if (attention.mentions() > 0) {
      json.writeNumberField("firstMention", attention.firstMention());
    }
    writeIndexes(json, attention.indexes());
    json.writeStringField("level", attention.level());
    if (attention.starred()) {
      json.writeBooleanField("starred", true);
    }
  }

  static void writeIndexes(JsonGenerator json, UnreadIndexes indexes) throws IOException {
    if (!indexes.messages().isEmpty()) {
      json.writeObjectField("unreadIndexes", indexes.messages());
    }
    if (!indexes.mentions().isEmpty()) {
      json.writeArrayFieldStart("mentionItems");
      for (UnreadIndexes.Item item : indexes.mentions()) {
        json.writeStartObject();
        json.writeNumberField("index", item.index());
        if (item.message() > 0) {
          json.writeNumberField("messageIndex", item.message());
        }
        json.writeEndObject();
      }
      json.writeEndArray();
    }
  }

  /** Marks a count that has reached its limit, because there may be more. */
  static void writeCount(JsonGenerator json, int unread) throws IOException {
    json.writeNumberField("unread", unread);
    if (unread == ConversationHistory.MAX_UNREAD) {
      json.writeBooleanField("orMore", true);
    }
  }

  /** Writes the fields of a room, with {@code mayPost} only if posting is restricted. */
  public static void writeRoom(JsonGenerator json, Room room, boolean mayPost) throws IOException {
    json.writeStringField("name", room.name());
    json.writeNumberField("conversationId", room.createdIndex());
    json.writeStringField("createdAt", Json.time(room.createdAtMillis()));
    json.writeStringField("topic", room.topic());
    if (room.owner().isPresent()) {
      Room.Owner owner = room.owner().get();
      json.writeStringField("owner", (owner.account().isPresent() ? "" : "~") + owner.name());
    }
    if (room.isPrivate()) {
      json.writeBooleanField("private", true);
    }
    if (room.isArchived()) {
      json.writeBooleanField("archived", true);
    }
    if (!room.isPrivate() && !room.isDefault()) {
      json.writeBooleanField("default", false);
    }
    writeNames(json, "formerNames", room.formerNames());
    if (room.posting().isRestricted()) {
      json.writeStringField("posting", "some");
      json.writeBooleanField("mayPost", mayPost);
    }
    writeNames(json, "posters", room.posting().names());
    if (room.settings().slowModeSeconds() > 0) {
      json.writeNumberField("slowMode", room.settings().slowModeSeconds());
    }
    if (room.settings().retention().isPresent()) {
      json.writeStringField("retention", room.settings().retention().get());
    }
  }

  private static void writeListed(JsonGenerator json, ListedRoom listed) throws IOException {
    json.writeStartObject();
    writeRoom(json, listed.room(), listed.mayPost());
    if (listed.joined().isPresent()) {
      json.writeBooleanField("joined", listed.joined().get());
    }
    if (listed.unread().isPresent()) {
      writeCount(json, listed.unread().getAsInt());
    }
    json.writeEndObject();
  }
}
