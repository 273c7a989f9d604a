package dchat.slack;

import static dchat.slack.Values.each;
import static dchat.slack.Values.joined;
import static dchat.slack.Values.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads a {@code rich_text} block: paragraphs, lists, quotes and code, made of styled pieces. */
final class SlackRichText {
  /** Slack's editor indents no further. */
  private static final int MAX_INDENT = 8;

  private final SlackMarkup markup;
  private final UnaryOperator<String> notShown;

  /**
   * @param notShown returns what stands in place of an element of an unknown type
   */
  SlackRichText(SlackMarkup markup, UnaryOperator<String> notShown) {
    this.markup = markup;
    this.notShown = notShown;
  }

  String read(JsonNode block) {
    return joined("\n", each(block.path("elements")).map(this::paragraph));
  }

  private String paragraph(JsonNode paragraph) {
    return switch (text(paragraph, "type")) {
      case "rich_text_section" -> pieces(paragraph);
      case "rich_text_quote" -> Values.quoted(pieces(paragraph));
      case "rich_text_preformatted" ->
          each(paragraph.path("elements"))
              .map(this::piece)
              .collect(Collectors.joining("", "```\n", "\n```"));
      case "rich_text_list" -> list(paragraph);
      default -> piece(paragraph);
    };
  }

  private String list(JsonNode list) {
    String indent = "  ".repeat(Math.clamp(list.path("indent").asInt(), 0, MAX_INDENT));
    boolean isOrdered = text(list, "style").equals("ordered");
    long first = list.path("offset").asInt() + 1L;
    List<String> items = each(list.path("elements")).map(this::pieces).toList();
    return joined(
        "\n",
        IntStream.range(0, items.size())
            .mapToObj(i -> indent + (isOrdered ? (first + i) + ". " : "- ") + items.get(i)));
  }

  /** Neighbours with the same style share their signs: {@code **a****b**} wouldn't be bold. */
  private String pieces(JsonNode section) {
    var all = new StringBuilder();
    var run = new StringBuilder();
    String signs = "";
    for (JsonNode piece : each(section.path("elements")).toList()) {
      String next = signs(piece.path("style"));
      if (!next.equals(signs)) {
        all.append(styled(run.toString(), signs));
        run.setLength(0);
        signs = next;
      }
      run.append(piece(piece));
    }
    return all.append(styled(run.toString(), signs)).toString();
  }

  private static String signs(JsonNode style) {
    return (style.path("strike").asBoolean() ? "~~" : "")
        + (style.path("bold").asBoolean() ? "**" : "")
        + (style.path("italic").asBoolean() ? "*" : "")
        + (style.path("code").asBoolean() ? "`" : "");
  }

  /** Clients need the signs in each line, and right next to the words. */
  private static String styled(String text, String signs) {
    String closing = new StringBuilder(signs).reverse().toString();
    // The stream would drop empty lines at the end.
    String spaces = text.substring(text.stripTrailing().length());
    return Values.joinedLines(
            Pattern.compile("\n")
                .splitAsStream(text.stripTrailing())
                .map(
                    line -> {
                      int start = line.length() - line.stripLeading().length();
                      int end = line.stripTrailing().length();
                      return line.isBlank()
                          ? line
                          : line.substring(0, start)
                              + signs
                              + line.strip()
                              + closing
                              + line.substring(end);
                    }))
        + spaces;
  }

  private String piece(JsonNode piece) {
    String type = text(piece, "type");
    return switch (type) {
      case "text" -> piece.path("text").asText("");
      case "link" -> SlackMarkup.link(text(piece, "url"), text(piece, "text"));
      case "emoji" ->
          markup.emoji(joined("::skin-tone-", text(piece, "name"), text(piece, "skin_tone")));
      case "user" -> markup.user(text(piece, "user_id"), "");
      case "channel" -> markup.channel(text(piece, "channel_id"), "");
      case "usergroup", "broadcast" -> "@" + text(piece, "range", "usergroup_id");
      case "date" -> SlackMarkup.link(text(piece, "url"), text(piece, "fallback", "timestamp"));
      case "color" -> text(piece, "value");
      default -> {
        String shown = SlackMarkup.link(text(piece, "url"), text(piece, "text"));
        yield shown.isEmpty() ? notShown.apply(type) : shown;
      }
    };
  }
}
