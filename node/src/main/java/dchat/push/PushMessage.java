package dchat.push;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.SharedFile;
import dchat.chat.event.ChatEvent;
import dchat.chat.message.MessageDetails;
import dchat.http.message.Json;

/**
 * A message as its notification shows it.
 *
 * @param chat the conversation as the reader knows it: {@code #ops}, {@code @bob} or
 *     {@code @bob,carl}
 * @param text its beginning
 */
record PushMessage(long index, String id, String chat, String user, String text) {
  /** Phones show less. */
  private static final int MAX_CHARACTERS = 200;

  static PushMessage of(ChatEvent posted, String chat) {
    return new PushMessage(
        posted.index(),
        posted.id(),
        chat,
        posted.user(),
        beginning(posted.text().orElse(""), posted.details()));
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
