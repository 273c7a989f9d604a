package dchat.client.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Events and answers as nodes send them. A test of the node writes these examples. */
public final class Examples {
  private static final Path FOLDER = Path.of("../node/src/test/examples");
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** What belongs only to some messages. */
  private static final List<String> DETAILS =
      List.of("member", "replyTo", "quote", "files", "changes");

  private Examples() {}

  public static ObjectNode event(String type) {
    return read("events", type);
  }

  public static ObjectNode answer(String name) {
    return read("answers", name);
  }

  /** Returns the outcome of a command that has this log index. */
  public static Outcome<Reply> committed(long index, boolean replayed) {
    return new Outcome.Done<>(new Reply(MAPPER.createObjectNode().put("index", index), replayed));
  }

  /** Returns texts as people write them, and the parts that clients find in them. */
  public static JsonNode texts() {
    return read("texts");
  }

  /** Returns pasted texts, and the language of those that are code. */
  public static JsonNode pastes() {
    return read("pastes");
  }

  /** Returns what readers do, and where a conversation then opens. */
  public static JsonNode places() {
    return read("places");
  }

  /** Returns unread conversations, and the order in which "next unread" visits them. */
  public static JsonNode nextUnread() {
    return read("next-unread");
  }

  /** Returns open pages, and what {@code /take} does. */
  public static JsonNode take() {
    return read("take").required("cases");
  }

  /** Returns realistic messages: program output, notes and everyday sentences. */
  public static JsonNode messages() {
    return read("messages");
  }

  /** Returns pastes that are too long for a message, and how they are divided. */
  public static JsonNode longTexts() {
    return read("long-texts");
  }

  /** Returns times of reminders as people type them, and what they mean. */
  public static JsonNode times() {
    return read("times");
  }

  private static ObjectNode read(String kind, String name) {
    return (ObjectNode) read(kind + "/" + name);
  }

  private static JsonNode read(String name) {
    try {
      return MAPPER.readTree(Files.readString(FOLDER.resolve(name + ".json")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns an event as a node would send it: the example of its type, with other values. */
  public static ObjectNode of(ChatEvent event) {
    ObjectNode node = event(event.type().wireName());
    node.remove(DETAILS);
    node.put("index", event.index())
        .put("user", event.user())
        .put("room", event.conversation().name());
    node.put(node.has("message") ? "message" : "id", event.id()).put("at", "" + event.at());
    for (String text : List.of("text", "topic", "emoji")) {
      if (node.has(text)) {
        node.put(text, event.text());
      }
    }
    add(node, event.standing());
    add(node, event.details());
    if (event.isTakenBack()) {
      node.remove("text");
      add(node, "deleted", true);
    }
    return node;
  }

  private static void add(ObjectNode node, ChatEvent.Standing standing) {
    switch (standing) {
      case GUEST -> {}
      case MEMBER -> add(node, "member", true);
      case GONE -> add(node, "gone", true);
    }
  }

  private static void add(ObjectNode node, MessageDetails details) {
    details
        .answered()
        .ifPresent(
            quote -> {
              add(node, "replyTo", quote.id());
              ObjectNode quoted = MAPPER.createObjectNode().put("user", quote.user());
              add(node, "quote", quoted.put("text", quote.text()));
            });
    details.flags().forEach((flag, value) -> add(node, flag, value));
    if (!details.files().isEmpty()) {
      add(node, "files", details.files());
    }
    if (!details.reactions().isEmpty()) {
      add(node, "reactions", details.reactions());
    }
  }

  private static void add(ObjectNode node, String field, Object value) {
    if (((ArrayNode) answer("room-messages").path("messages")).findValue(field) == null) {
      throw new AssertionError("no example of a message has " + field);
    }
    JsonNode added = MAPPER.valueToTree(value);
    node.set(field, added);
  }

  /** Returns a page of a room with one message. There are older ones down to index 1. */
  public static String page(long index) {
    ObjectNode page = answer("room-messages");
    ObjectNode message = (ObjectNode) page.path("messages").get(0);
    page.putArray("messages").add(message.put("index", index).put("id", "m" + index));
    return page.put("more", index > 1)
        .put("prev", index > 1 ? "c" + index : null)
        .put("next", "c" + index)
        .toString();
  }
}
