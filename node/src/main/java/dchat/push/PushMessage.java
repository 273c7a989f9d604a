package dchat.push;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.attention.Cause;
import dchat.chat.push.News;
import dchat.http.message.Json;
import dchat.preview.Previews;
import dchat.push.PushClient.Push;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A message as its notification shows it.
 *
 * @param chat the conversation as the reader knows it: {@code #ops}, {@code @bob} or
 *     {@code @bob,carl}
 * @param reader the name of the account that is notified
 * @param cause why it reaches the reader
 * @param page the newest message that has paged, if this calls the reader. A round shows its text
 */
record PushMessage(
    News news, String chat, String reader, Optional<Cause> cause, Optional<News.Message> page) {
  /** Phones show less. */
  private static final int MAX_CHARACTERS = 200;

  /**
   * @param withText whether to add the message's text, which is on the screen of a locked phone
   */
  Push push(boolean withText) {
    // A phone that comes online shouldn't ring for pages that are long over.
    Duration kept = news.isRound() ? PushSender.TOO_OLD : PushClient.KEPT;
    return new Push(json(withText), kept, topic(), news.atMillis(), page.isPresent());
  }

  /** Follows the worker's tags. A round expires early, so it must not replace its page. */
  private String topic() {
    return page.isPresent()
        ? (news.isRound() ? "round " : "page ") + news.page()
        : chat + " " + (news.isReminder() ? news.index() : news.message().thread());
  }

  private byte[] json(boolean withText) {
    News.Message message = news.message();
    News.Message shown = page.filter(any -> news.isRound()).orElse(message);
    ObjectNode json =
        Json.object()
            .put("id", message.id())
            .put("index", message.index())
            .put("chat", chat)
            .put("user", shown.user());
    message.root().ifPresent(root -> json.put("thread", root.id()));
    cause.ifPresent(why -> json.put("cause", why.apiCode()));
    page.ifPresent(paged -> json.put("page", news.page()));
    if (news.isRound()) {
      json.put("round", true);
    }
    if (news.isEdit()) {
      json.put("edit", news.index());
    }
    if (news.isReminder()) {
      json.put("reminder", news.index());
    }
    if (cause.equals(Optional.of(Cause.ADDED))) {
      json.put("text", "added you to " + chat);
    } else if (withText) {
      json.put("text", beginning(shown));
    }
    return Json.bytes(json);
  }

  /** A push doesn't know through which group it reaches the reader. */
  private String preview(String text) {
    List<String> names =
        cause.equals(Optional.of(Cause.MENTION))
            ? List.of(reader.toLowerCase(Locale.ROOT))
            : List.of("here", "channel", "all", "everyone");
    return Previews.of(text, reader, names, cause.map(Cause::apiCode).orElse(""));
  }

  private String beginning(News.Message message) {
    String shown = message.text().isBlank() ? message.firstFile() : preview(message.text().strip());
    return shown.codePointCount(0, shown.length()) <= MAX_CHARACTERS
        ? shown
        : shown.substring(0, shown.offsetByCodePoints(0, MAX_CHARACTERS)) + "…";
  }
}
