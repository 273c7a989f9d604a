package dchat.slack;

import static dchat.slack.Values.each;
import static dchat.slack.Values.joined;
import static dchat.slack.Values.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the Block Kit blocks of one message, and counts those that it can only name. */
final class SlackBlocks {
  /** Real blocks are nested less deeply than this. */
  private static final int MAX_DEPTH = 8;

  /** The fields in which blocks have texts or other blocks. */
  private static final List<String> CHILDREN =
      List.of(
          "title",
          "subtitle",
          "caption",
          "label",
          "placeholder",
          "hero_image",
          "text",
          "body",
          "description",
          "fields",
          "accessory",
          "element",
          "elements",
          "blocks",
          "child_blocks",
          "options",
          "actions");

  /** The name of a field in its own line. */
  private static final Pattern TITLE = Pattern.compile("^\\*([^*\n]{1,80}?):?\\*:?[ \t]*+\n");

  private final SlackMarkup markup;
  private final SlackRichText richText;
  private int notShown;

  SlackBlocks(SlackMarkup markup) {
    this.markup = markup;
    richText = new SlackRichText(markup, type -> named(type, ""));
  }

  /** Returns the text of all blocks, one per line. */
  String read(JsonNode blocks) {
    return lines(blocks, 0);
  }

  int notShown() {
    return notShown;
  }

  /** Returns what stands in place of a part that only Slack can show. */
  String named(String type, String label) {
    notShown++;
    return "[not shown: "
        + joined(" ", type.replace('_', ' '), label.isBlank() ? "" : '"' + label + '"')
        + "]";
  }

  private String lines(JsonNode elements, int depth) {
    return joined("\n", each(elements).map(element -> element(element, depth + 1)));
  }

  private String element(JsonNode element, int depth) {
    if (element.isValueNode()) {
      return markup.mrkdwn(element.asText(""));
    }
    if (depth > MAX_DEPTH) {
      return named("nested blocks", "");
    }
    String type = text(element, "type");
    return switch (type) {
      case "mrkdwn" -> markup.mrkdwn(text(element, "text"));
      case "markdown" -> markup.markdown(text(element, "text"));
      case "plain_text" -> markup.withEmoji(SlackMarkup.unescaped(text(element, "text")));
      case "raw_text", "raw_number", "text" -> text(element, "text", "value");
      case "rich_text" -> richText.read(element);
      case "divider" -> "";
      case "button" -> button(element, depth);
      case "image" -> image(element, depth);
      case "video" ->
          joined("\n", children(element, depth), text(element, "title_url", "video_url"));
      case "context" -> context(element.path("elements"), depth);
      case "table", "data_table" ->
          joined("\n", children(element, depth), table(element.path("rows"), depth));
      case "", "section", "header", "actions", "alert", "card", "carousel", "container" ->
          joined("\n", children(element, depth), text(element, "url"));
      default -> joined("\n", named(type, ""), children(element, depth), text(element, "url"));
    };
  }

  private String children(JsonNode block, int depth) {
    return joined(
        "\n",
        CHILDREN.stream()
            .filter(block::has)
            .map(
                name ->
                    name.equals("fields")
                        ? joined("\n", each(block.path(name)).map(field -> field(field, depth)))
                        : lines(block.path(name), depth)));
  }

  /** Slack shows fields in two columns, with the name above the value. Here each has one line. */
  private String field(JsonNode field, int depth) {
    return text(field, "type").equals("mrkdwn")
        ? markup.mrkdwn(TITLE.matcher(text(field, "text")).replaceFirst("$1: "))
        : element(field, depth + 1);
  }

  /** A button without a URL calls a Slack app, which nobody can do here. */
  private String button(JsonNode button, int depth) {
    String label = lines(button.path("text"), depth);
    String url = text(button, "url");
    return url.isEmpty() ? named("button", label) : joined(": ", label, url);
  }

  private String image(JsonNode image, int depth) {
    String title = lines(image.path("title"), depth);
    String label = title.isEmpty() ? text(image, "alt_text") : title;
    String url = joined(" ", text(image, "image_url"), text(image.path("slack_file"), "url"));
    return url.isEmpty() ? named("image", label) : joined(": ", label, url);
  }

  /** The images of small print are icons, so their descriptions are enough. */
  private String context(JsonNode elements, int depth) {
    Set<String> texts = each(elements).map(one -> text(one, "text")).collect(Collectors.toSet());
    return joined(
        " · ",
        each(elements)
            .filter(one -> !isImage(one) || !texts.contains(text(one, "alt_text")))
            .map(one -> isImage(one) ? text(one, "alt_text") : element(one, depth + 1)));
  }

  private static boolean isImage(JsonNode element) {
    return text(element, "type").equals("image");
  }

  /** Not code with aligned columns, because links and mentions don't work in code. */
  private String table(JsonNode rows, int depth) {
    return joined(
        "\n",
        each(rows)
            .map(
                row ->
                    each(row)
                        .map(cell -> element(cell, depth + 1).replace('\n', ' '))
                        .collect(Collectors.joining(" | "))));
  }
}
