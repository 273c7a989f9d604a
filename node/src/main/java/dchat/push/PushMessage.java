package dchat.push;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.attention.Cause;
import dchat.chat.command.ChatSyntax;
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
    if (page.isPresent()) {
      return call(news, json(withText));
    }
    // Follows the worker's tags.
    String topic = chat + " " + (news.isReminder() ? news.index() : news.message().thread());
    return new Push(json(withText), PushClient.KEPT, topic, news.atMillis(), false);
  }

  /**
   * Returns a page's push for a device without a session. It has the shape of any other page,
   * because a phone that nobody opens may keep an old service worker: a new id makes it ring, and
   * the index lets it open the page after the sign-in. A sender chooses a message's real id.
   */
  static Push withoutSession(News news) {
    ObjectNode json =
        Json.object()
            .put("id", "page-" + news.index())
            .put("index", news.index())
            .put("page", news.page())
            .put("chat", "@" + ChatSyntax.CLUSTER_SENDER)
            .put("user", "DChat")
            .put("text", "You are being paged. Sign in to DChat.");
    return call(news, Json.bytes(json));
  }

  /**
   * A phone that comes online shouldn't ring for pages that are long over. So a round expires
   * early, and must not replace its page.
   */
  private static Push call(News news, byte[] content) {
    Duration kept = news.isRound() ? PushSender.TOO_OLD : PushClient.KEPT;
    String topic = (news.isRound() ? "round " : "page ") + news.page();
    return new Push(content, kept, topic, news.atMillis(), true);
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
