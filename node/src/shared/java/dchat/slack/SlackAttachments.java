package dchat.slack;

import static dchat.slack.Values.each;
import static dchat.slack.Values.joined;
import static dchat.slack.Values.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** Reads the attachments of one message: alerts, forwarded messages and previews of links. */
final class SlackAttachments {
  private final SlackMarkup markup;
  private final SlackBlocks blocks;

  SlackAttachments(SlackMarkup markup, SlackBlocks blocks) {
    this.markup = markup;
    this.blocks = blocks;
  }

  /** Returns the URL for which Slack has added this attachment by itself, or an empty text. */
  static String previewed(JsonNode attachment) {
    return isForward(attachment)
        ? ""
        : SlackMarkup.unescaped(text(attachment, "original_url", "from_url"));
  }

  private static boolean isForward(JsonNode attachment) {
    return attachment.path("is_share").asBoolean();
  }

  String read(JsonNode attachment) {
    if (attachment.isValueNode()) {
      return markup.mrkdwn(attachment.asText(""));
    }
    String author =
        SlackMarkup.unescaped(text(attachment, "author_name", "author_subname", "author_id"));
    String content = content(attachment);
    String footer = mrkdwn(attachment, "footer");
    if (isForward(attachment)) {
      return Values.quoted(
          joined(
              "\n",
              author.isEmpty() ? "Forwarded:" : "Forwarded from " + author + ":",
              content,
              urls(attachment, "title_link", "image_url", "from_url"),
              footer));
    }
    String shown =
        joined(
            "\n",
            content,
            author,
            urls(attachment, "title_link", "author_link", "image_url", "thumb_url", "video_url"),
            joined("\n", each(attachment.path("actions")).map(this::action)),
            footer);
    return shown.isEmpty() ? "" : State.ofColour(text(attachment, "color")).mark(shown);
  }

  private String content(JsonNode attachment) {
    String text = mrkdwn(attachment, "text");
    String content =
        joined(
            "\n",
            mrkdwn(attachment, "pretext"),
            mrkdwn(attachment, "title"),
            text,
            blocks.read(attachment.path("blocks")),
            text.isBlank() ? forwardedBlocks(attachment) : "",
            joined("\n", each(attachment.path("fields")).map(this::field)),
            joined(
                "\n",
                each(attachment.path("files"))
                    .map(file -> blocks.named("file", text(file, "name", "title")))));
    return content.isEmpty() ? mrkdwn(attachment, "fallback") : content;
  }

  private String forwardedBlocks(JsonNode attachment) {
    return joined(
        "\n",
        each(attachment.path("message_blocks"))
            .map(forwarded -> blocks.read(forwarded.path("message").path("blocks"))));
  }

  private String field(JsonNode field) {
    return joined(": ", mrkdwn(field, "title"), mrkdwn(field, "value"));
  }

  private String action(JsonNode action) {
    String label = text(action, "text", "name");
    String url = text(action, "url");
    String type = text(action, "type");
    return url.isEmpty()
        ? blocks.named(type.isEmpty() ? "button" : type, label)
        : joined(": ", label, url);
  }

  private static String urls(JsonNode attachment, String... fields) {
    return joined("\n", Stream.of(fields).map(field -> text(attachment, field)).distinct());
  }

  private String mrkdwn(JsonNode object, String field) {
    return markup.mrkdwn(text(object, field));
  }
}
