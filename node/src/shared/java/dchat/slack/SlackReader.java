package dchat.slack;

import static dchat.slack.Values.each;
import static dchat.slack.Values.joined;
import static dchat.slack.Values.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts a Slack message with its text, blocks and attachments. Shortens nothing, and names the
 * parts that only Slack can show. The message's own {@code files} are left to the caller.
 */
public final class SlackReader {
  /** What Slack stores as the text of a message that has only blocks. */
  private static final String PLACEHOLDER = "This content can't be displayed.";

  /** Searching for longer lines could take quadratic time. They count as not repeated. */
  private static final int MAX_SEARCHED_LINE = 1_000;

  private static final Pattern SPACES_AND_STYLES = Pattern.compile("[\\s*_~`>]++");
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]++");

  private final SlackMarkup markup;

  public SlackReader(SlackNames names) {
    markup = new SlackMarkup(names);
  }

  /** Converts everything in a message. */
  public SlackContent read(JsonNode message) {
    return read(message, false);
  }

  /** Converts a stored message, without the previews that Slack has added. Their URLs stay. */
  public SlackContent readWithoutPreviews(JsonNode message) {
    return read(message, true);
  }

  /** Converts one text in mrkdwn. */
  public String mrkdwn(String text) {
    return markup.mrkdwn(text);
  }

  /** Converts mentions, links and emoji, but no styles. For a topic, which has none. */
  public String plain(String text) {
    return markup.markdown(text);
  }

  private SlackContent read(JsonNode message, boolean omitsPreviews) {
    var blocks = new SlackBlocks(markup);
    var attachments = new SlackAttachments(markup, blocks);
    String source = text(message, "text");
    String text = markup.mrkdwn(source);
    String inBlocks = blocks.read(message.path("blocks"));
    if (isOnlyRichText(message) && !text.isBlank() && isSameText(message, text, inBlocks)) {
      inBlocks = "";
    }
    List<String> parts = new ArrayList<>(List.of(inBlocks));
    int previews = 0;
    for (JsonNode attachment : each(message.path("attachments")).toList()) {
      String url = omitsPreviews ? SlackAttachments.previewed(attachment) : "";
      if (url.isEmpty()) {
        parts.add(attachments.read(attachment));
      } else {
        previews++;
        boolean isLinked = SlackMarkup.unescaped(source).contains(url) || inBlocks.contains(url);
        parts.add(isLinked ? "" : url);
      }
    }
    String rest = joined("\n", parts.stream());
    boolean addsNothing = !rest.isEmpty() && (source.equals(PLACEHOLDER) || repeats(text, rest));
    return new SlackContent(
        addsNothing ? rest : joined("\n", text, rest), blocks.notShown(), previews);
  }

  private static boolean isOnlyRichText(JsonNode message) {
    return each(message.path("blocks")).allMatch(block -> text(block, "type").equals("rich_text"));
  }

  /**
   * Slack stores a plain message twice, as text and as rich text. Only the text has the names of
   * groups. A message that was typed in Slack's editor has a {@code client_msg_id}.
   */
  private static boolean isSameText(JsonNode message, String text, String inBlocks) {
    return message.has("client_msg_id")
        || words(text + " " + text(message, "text")).containsAll(words(inBlocks));
  }

  private static Set<String> words(String text) {
    return BETWEEN_WORDS
        .splitAsStream(text)
        .filter(word -> !word.isEmpty())
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether each line of the text occurs in the rest, in whole words and in order. Many
   * senders say everything twice, for receivers that show only one of both.
   */
  private static boolean repeats(String text, String rest) {
    String others = comparable(rest);
    int from = 0;
    Iterable<String> lines = text.lines().map(SlackReader::comparable)::iterator;
    for (String line : lines) {
      if (!line.isBlank()) {
        int at = line.length() > MAX_SEARCHED_LINE ? -1 : others.indexOf(line, from);
        if (at < 0) {
          return false;
        }
        from = at + line.length() - 1;
      }
    }
    return true;
  }

  private static String comparable(String text) {
    return SPACES_AND_STYLES.matcher(" " + text + " ").replaceAll(" ");
  }
}
