package dchat.push;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.ChatEvent;
import dchat.chat.Event;
import dchat.chat.MessageDetails;
import dchat.chat.PersonalEvent;
import dchat.chat.command.Conversation;
import dchat.chat.command.SharedFile;
import dchat.http.message.Json;
import java.util.Optional;

/**
 * A message as its notification shows it.
 *
 * @param chat the conversation as the reader knows it: {@code #ops} or {@code @bob}
 * @param where the same as it is stored
 * @param text its beginning
 */
record PushMessage(
    long index, String id, String chat, Conversation where, String user, String text) {
  /** Phones show less. */
  private static final int MAX_CHARACTERS = 200;

  /** Returns a message, unless it was deleted. */
  static Optional<PushMessage> of(Event event) {
    return switch (event) {
      case ChatEvent posted when posted.type() == ChatEvent.Type.CHAT ->
          posted
              .text()
              .map(
                  text ->
                      new PushMessage(
                          posted.index(),
                          posted.id(),
                          "#" + posted.room(),
                          new Conversation.InRoom(posted.room()),
                          posted.user(),
                          beginning(text, posted.details())));
      case PersonalEvent.Addressed(ChatEvent posted, var accounts, var toOthers) -> of(posted);
      case PersonalEvent.Direct sent when sent.type() == PersonalEvent.Direct.Type.MESSAGE ->
          sent.text()
              .map(
                  text ->
                      new PushMessage(
                          sent.index(),
                          sent.id(),
                          "@" + sent.parties().fromName(),
                          new Conversation.With(sent.parties().from(), sent.parties().fromName()),
                          sent.parties().fromName(),
                          beginning(text, sent.details())));
      default -> Optional.empty();
    };
  }

  private static String beginning(String text, MessageDetails details) {
    String shown =
        text.isBlank()
            ? details.files().stream().findFirst().map(SharedFile::name).orElse("")
            : text.strip();
    return shown.codePointCount(0, shown.length()) <= MAX_CHARACTERS
        ? shown
        : shown.substring(0, shown.offsetByCodePoints(0, MAX_CHARACTERS)) + "…";
  }

  /**
   * @param withText whether to add the text, which is on the screen of a locked phone
   */
  byte[] json(boolean withText) {
    ObjectNode json =
        Json.object().put("id", id).put("index", index).put("chat", chat).put("user", user);
    return Json.bytes(withText ? json.put("text", text) : json);
  }
}
