package dchat.manual;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text from one heading of a page to the next.
 *
 * @param anchor the heading's id on GitHub and on the served page
 * @param passages its paragraphs, list items, table rows and examples, without markup
 */
public record Section(
    String page, String pageTitle, String heading, String anchor, List<String> passages) {
  private static final Pattern FENCED = Pattern.compile("(?ms)^ *```[^`\n]*$\n(.*?)^ *```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ ");
  private static final Pattern TABLE_HEADER = Pattern.compile("(?m)^ *\\|.*\n *\\|[-:| ]+\\|$");
  private static final Pattern ROW = Pattern.compile("(?m)^ *\\|(.*)\\|$");
  private static final Pattern BREAK = Pattern.compile("\n\\s*(?:- |\\d+\\. )|\n\\s*\n");
  private static final Pattern MARKUP =
      Pattern.compile("]\\([^)\\s]*\\)|!?\\[(?=[^\\]]*]\\()|<img [^>]*>|<!--.*?-->|`|\\*\\*");

  public boolean isIntroduction() {
    return heading.equals(pageTitle);
  }

  public String title() {
    return isIntroduction() ? pageTitle : pageTitle + " > " + heading;
  }

  public static List<Section> of(String page, String markdown) {
    // The indentation keeps a shell comment from passing for a heading.
    String text =
        FENCED
            .matcher(markdown.replace("\r\n", "\n"))
            .replaceAll(code -> Matcher.quoteReplacement(code.group(1).indent(1)));
    text = ROW.matcher(TABLE_HEADER.matcher(text).replaceAll("")).replaceAll(Section::sentence);
    List<Section> sections = new ArrayList<>();
    Set<String> anchors = new HashSet<>();
    for (String part : HEADING.splitAsStream(text).skip(1).toList()) {
      String heading = plain(part.lines().findFirst().orElse(""));
      String name =
          heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
      String anchor = name;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = name + "-" + repeat;
      }
      String pageTitle = sections.isEmpty() ? heading : sections.getFirst().pageTitle();
      List<String> passages =
          BREAK.splitAsStream(part).skip(1).map(Section::plain).filter(p -> !p.isEmpty()).toList();
      sections.add(new Section(page, pageTitle, heading, anchor, passages));
    }
    return sections;
  }

  /** Turns a table's row into a paragraph of the form "first: second; third". */
  private static String sentence(MatchResult row) {
    List<String> cells =
        Stream.of(row.group(1).split("(?<!\\\\)\\|"))
            .map(cell -> cell.strip().replace("\\|", "|"))
            .filter(cell -> !cell.isEmpty())
            .toList();
    String rest = cells.stream().skip(1).collect(Collectors.joining("; "));
    return Matcher.quoteReplacement(
        "\n " + (rest.isEmpty() ? String.join("", cells) : cells.getFirst() + ": " + rest) + "\n");
  }

  private static String plain(String markdown) {
    return MARKUP.matcher(markdown).replaceAll("").replaceAll("\\s+", " ").strip();
  }
}
