package dchat.http.endpoint.conversation;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ThreadRef;
import dchat.chat.conversation.Room;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Numbers;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import dchat.http.message.Valid;
import dchat.time.TimeOrderedIds;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses the body of {@code POST /chat}. Checks everything that doesn't depend on the state of the
 * chat, so that invalid commands never enter the log.
 */
final class CommandReader {
  private static final String ALSO_IN_ROOM = "alsoInRoom";
  private static final String CONVERSATION_ID = "conversationId";

  private static final List<String> FIELDS =
      List.of(
          "type", "id", "user", "room", "text", "replyTo", "thread", ALSO_IN_ROOM, CONVERSATION_ID);

  /** A command, and the thread and conversation into which its message goes. */
  record Parsed(ChatCommand command, Optional<ThreadRef> thread, Optional<Long> conversationId) {}

  private final TimeOrderedIds ids = new TimeOrderedIds(InstantSource.system());
  private final int maxTextLength;

  /**
   * @param maxTextLength in Unicode characters
   */
  CommandReader(int maxTextLength) {
    this.maxTextLength = maxTextLength;
  }

  /**
   * @throws ProblemException if the body isn't a valid command
   */
  Parsed read(byte[] body) {
    return parse(body, json -> command(fields(json)));
  }

  /** Returns whether the body is an array of commands. */
  static boolean isList(byte[] body) {
    for (byte b : body) {
      if (b != ' ' && b != '\t' && b != '\r' && b != '\n') {
        return b == '[';
      }
    }
    return false;
  }

  /**
   * Each command needs an id, because clients resend the whole list if only some commands have
   * taken effect.
   *
   * @throws ProblemException if the body isn't an array of valid commands; names the first invalid
   *     one
   */
  List<Parsed> readList(byte[] body) {
    return parse(
        body,
        json -> {
          List<Parsed> commands = new ArrayList<>();
          while (json.nextToken() != JsonToken.END_ARRAY) {
            commands.add(element(json, commands.size()));
          }
          if (commands.isEmpty()) {
            throw ProblemType.MALFORMED_JSON.exception("The list is empty.");
          }
          return commands;
        });
  }

  private Parsed element(JsonParser json, int position) throws IOException {
    try {
      Map<String, String> fields = fields(json);
      required(fields, "id");
      return command(fields);
    } catch (ProblemException e) {
      throw e.problem().inList(position).asException();
    }
  }

  private Parsed command(Map<String, String> fields) {
    String type = required(fields, "type");
    ChatCommand command =
        switch (type) {
          case "chat" ->
              new ChatCommand.Chat(
                  id(fields),
                  user(fields),
                  text(fields),
                  name(fields, "room"),
                  Optional.ofNullable(fields.get("replyTo"))
                      .map(answered -> Valid.id("replyTo", answered)));
          case "room_add" ->
              new ChatCommand.RoomAdd(id(fields), user(fields), name(fields, "room"));
          case "room_delete" ->
              new ChatCommand.RoomDelete(id(fields), user(fields), name(fields, "room"));
          default ->
              throw ProblemType.UNKNOWN_TYPE.exception(
                  "type", "type must be chat, room_add or room_delete.");
        };
    for (String field : List.of("text", "replyTo", "thread", ALSO_IN_ROOM, CONVERSATION_ID)) {
      if (fields.containsKey(field) && !(command instanceof ChatCommand.Chat)) {
        throw ProblemType.UNKNOWN_FIELD.exception(
            field, "A command of type " + type + " has no " + field + ".");
      }
    }
    if (command instanceof ChatCommand.RoomDelete && command.room().equals(Room.GENERAL)) {
      throw ProblemType.ROOM_PROTECTED.exception("room", "The room general can't be deleted.");
    }
    return new Parsed(
        command,
        Valid.thread(
            Optional.ofNullable(fields.get("thread")),
            Boolean.parseBoolean(fields.get(ALSO_IN_ROOM))),
        Optional.ofNullable(fields.get(CONVERSATION_ID)).map(Long::valueOf));
  }

  private interface Content<T> {
    /** The parser is at the first token. */
    T of(JsonParser json) throws IOException;
  }

  private static <T> T parse(byte[] body, Content<T> content) {
    try (JsonParser json = Json.factory().createParser(body)) {
      json.nextToken();
      T read = content.of(json);
      if (json.nextToken() != null) {
        throw ProblemType.MALFORMED_JSON.exception("There is more text after the JSON value.");
      }
      return read;
    } catch (JacksonException e) {
      throw Json.malformed(e);
    } catch (IOException e) {
      throw ProblemType.MALFORMED_JSON.exception(e.getMessage());
    }
  }

  private static Map<String, String> fields(JsonParser json) throws IOException {
    if (json.currentToken() != JsonToken.START_OBJECT) {
      throw ProblemType.MALFORMED_JSON.exception("A command must be a JSON object.");
    }
    Map<String, String> fields = new HashMap<>();
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      readField(json, fields);
    }
    return fields;
  }

  private static void readField(JsonParser json, Map<String, String> fields) throws IOException {
    String name = json.currentName();
    if (!FIELDS.contains(name)) {
      // Ignoring unknown fields would be dangerous: a misspelt "id" would make retries unsafe.
      throw JsonFields.unknown(name, FIELDS);
    }
    JsonToken token = json.nextToken();
    if (token == JsonToken.VALUE_NULL) {
      return;
    }
    if (name.equals(CONVERSATION_ID)) {
      if (token != JsonToken.VALUE_NUMBER_INT || Numbers.nonNegative(json.getText()).isEmpty()) {
        throw JsonFields.wrongType(name, "a non-negative integer");
      }
    } else if (name.equals(ALSO_IN_ROOM)) {
      if (!token.isBoolean()) {
        throw JsonFields.wrongType(name, "true or false");
      }
    } else if (token != JsonToken.VALUE_STRING) {
      throw JsonFields.wrongType(name, "a string");
    }
    if (fields.put(name, json.getText()) != null) {
      throw ProblemType.DUPLICATE_FIELD.exception(name, name + " occurs twice.");
    }
  }

  private static String required(Map<String, String> fields, String name) {
    String value = fields.get(name);
    if (value == null) {
      throw JsonFields.missing(name);
    }
    return Valid.notBlank(name, value);
  }

  private static String user(Map<String, String> fields) {
    return Valid.ownName("user", required(fields, "user"));
  }

  private static String name(Map<String, String> fields, String field) {
    return Valid.name(field, required(fields, field));
  }

  private String id(Map<String, String> fields) {
    return fields.containsKey("id") ? Valid.id("id", required(fields, "id")) : ids.next();
  }

  private String text(Map<String, String> fields) {
    return Valid.text("text", required(fields, "text"), maxTextLength);
  }
}
