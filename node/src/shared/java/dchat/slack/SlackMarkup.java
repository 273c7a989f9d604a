package dchat.slack;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts Slack's mrkdwn, and the Markdown that Mattermost takes in its place. */
final class SlackMarkup {
  private static final Pattern CODE = Pattern.compile("```.*?```|`[^`\n]+`", Pattern.DOTALL);

  /**
   * For example {@code <https://example.org|text>}, {@code <!here>} or {@code <@U024BE7LH>}. Many
   * senders don't escape brackets, so {@code <!DOCTYPE html>} and {@code <std::string>} stay.
   */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "<([@#][^<>|\\s]++|![a-z]++(?:\\^[^<>|\n]*+)?"
              + "|(?:mailto:|tel:|[a-zA-Z][a-zA-Z0-9+.-]*+://)[^<>|\n]++"
              + "|[a-zA-Z][a-zA-Z0-9+.-]*+:[^<>|\\s]++(?=\\|))(?:\\|([^<>]*+))?>");

  private static final Pattern MARKDOWN_LINK =
      Pattern.compile("!?\\[([^\\[\\]\n]++)]\\((https?://[^()\\s]++)\\)");

  /** URLs are found only to skip them. An emoji is not part of a time, but may follow another. */
  private static final Pattern EMOJI =
      Pattern.compile(
          "://\\S*|(?:(?<![\\w:])|\\G(?<=:))"
              + ":(?!\\d++:)([a-z0-9_+'-]{1,64}(?:::skin-tone-[2-6])?):(?!\\w)");

  private final SlackNames names;

  SlackMarkup(SlackNames names) {
    this.names = names;
  }

  /** Converts a text in which one star makes words bold. */
  String mrkdwn(String text) {
    return SlackStyles.converted(markdown(text));
  }

  /** Converts links, mentions and emoji. Bold, italic and struck words stay as they are. */
  String markdown(String text) {
    return replaced(text, CODE, code -> code(code.group()), this::prose);
  }

  /** Slack marks links in code, too. */
  private String code(String code) {
    return replaced(code, REFERENCE, this::reference, SlackMarkup::unescaped);
  }

  private String prose(String text) {
    return replaced(text, REFERENCE, this::reference, this::words);
  }

  private String words(String text) {
    return unescaped(
        withEmoji(
            replaced(
                text, MARKDOWN_LINK, link -> link(link.group(2), link.group(1)), rest -> rest)));
  }

  String withEmoji(String text) {
    return replaced(
        text, EMOJI, code -> code.group(1) == null ? code.group() : emoji(code.group(1)), s -> s);
  }

  String emoji(String name) {
    return names.emoji(name).orElse(":" + name + ":");
  }

  String user(String id, String label) {
    return "@" + names.user(id, label.replaceFirst("^@", ""));
  }

  String channel(String id, String label) {
    return "#" + names.channel(id, label.replaceFirst("^#", ""));
  }

  private String reference(MatchResult reference) {
    String target = unescaped(reference.group(1));
    String label = reference.group(2) == null ? "" : unescaped(reference.group(2)).strip();
    return switch (target.charAt(0)) {
      case '@' -> user(target.substring(1), label);
      case '#' -> channel(target.substring(1), label);
      case '!' -> command(target.substring(1).split("\\^", -1), label);
      default -> link(target, withEmoji(label));
    };
  }

  /** For example {@code here}, {@code subteam^S1} or {@code date^1392734382^{date}^URL}. */
  private static String command(String[] parts, String label) {
    String argument = parts.length > 1 ? parts[1] : parts[0];
    return switch (parts[0]) {
      case "date" -> {
        String date = label.isEmpty() ? argument : label;
        yield parts.length > 3 ? link(parts[3], date) : date;
      }
      case "subteam" -> "@" + (label.isEmpty() ? argument : label.replaceFirst("^@", ""));
      case "here", "channel", "everyone", "group" -> "@" + parts[0];
      default -> label.isEmpty() ? "@" + parts[0] : label;
    };
  }

  /** Returns {@code label (URL)}, or only one of both if the other adds nothing. */
  static String link(String url, String label) {
    // Slack makes links of the names of files and hosts.
    if (url.isEmpty() || url.equals("http://" + label)) {
      return label;
    }
    String plain = url.replaceFirst("^(mailto|tel):", "");
    boolean isShortened =
        label.endsWith("…") && bare(plain).startsWith(bare(label.replaceFirst("…$", "")));
    return label.isBlank() || isShortened || bare(label).equals(bare(plain))
        ? plain
        : label + " (" + plain + ")";
  }

  private static String bare(String url) {
    return url.replaceFirst("^https?://", "").replaceFirst("/$", "");
  }

  /** The ampersand comes last, so that {@code &amp;lt;} becomes {@code &lt;}. */
  static String unescaped(String text) {
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
  }

  private static String replaced(
      String text,
      Pattern pattern,
      Function<MatchResult, String> matches,
      UnaryOperator<String> between) {
    var result = new StringBuilder();
    Matcher found = pattern.matcher(text);
    int end = 0;
    while (found.find()) {
      result.append(between.apply(text.substring(end, found.start()))).append(matches.apply(found));
      end = found.end();
    }
    return result.append(between.apply(text.substring(end))).toString();
  }
}
