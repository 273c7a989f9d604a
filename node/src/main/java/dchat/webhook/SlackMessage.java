package dchat.webhook;

import static dchat.slack.Values.joined;
import static dchat.slack.Values.text;
import static dchat.webhook.ProgramMessage.optional;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.slack.SlackReader;
import java.util.Map;
import java.util.Optional;

/** Reads messages for Slack's incoming webhooks, which Mattermost and Rocket.Chat take, too. */
final class SlackMessage {
  /** Those that alerts and builds use. */
  private static final Map<String, String> EMOJI_CODES =
      Map.ofEntries(
          Map.entry("white_check_mark", "✅"),
          Map.entry("heavy_check_mark", "✅"),
          Map.entry("ok", "✅"),
          Map.entry("x", "❌"),
          Map.entry("no_entry", "⛔"),
          Map.entry("warning", "⚠️"),
          Map.entry("exclamation", "❗"),
          Map.entry("rotating_light", "🚨"),
          Map.entry("fire", "🔥"),
          Map.entry("boom", "💥"),
          Map.entry("bell", "🔔"),
          Map.entry("red_circle", "🔴"),
          Map.entry("large_red_circle", "🔴"),
          Map.entry("large_yellow_circle", "🟡"),
          Map.entry("large_orange_circle", "🟠"),
          Map.entry("large_green_circle", "🟢"),
          Map.entry("rocket", "🚀"),
          Map.entry("tada", "🎉"),
          Map.entry("hourglass", "⌛"),
          Map.entry("information_source", "ℹ️"),
          Map.entry("chart_with_upwards_trend", "📈"),
          Map.entry("wrench", "🔧"),
          Map.entry("bug", "🐛"),
          Map.entry("eyes", "👀"));

  private static final SlackReader READER =
      new SlackReader(name -> Optional.ofNullable(EMOJI_CODES.get(name)));

  private SlackMessage() {}

  static ProgramMessage read(ObjectNode message) {
    ObjectNode slack = message.objectNode().setAll(message);
    // Senders that were made for other chats have other names for the text, and a title.
    slack.put("text", text(message, "text", "msg", "message", "content", "body"));
    String text = READER.read(slack).text();
    String title = text(message, "title", "subject");
    // Discord's embeds and Mattermost's card. Alone, they make an empty message, which is refused.
    String other =
        joined(
            "\n",
            message.path("embeds").isEmpty() ? "" : "[not shown: embeds]",
            text(message.path("props"), "card").isEmpty() ? "" : "[not shown: card]");
    return new ProgramMessage(
        joined("\n", text.startsWith(title) ? "" : title, text, text.isEmpty() ? "" : other),
        optional(message, "username", "alias"),
        optional(message, "channel"),
        ThreadFields.of(name -> text(message, name)));
  }
}
