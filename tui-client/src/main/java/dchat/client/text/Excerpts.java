package dchat.client.text;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the names in a text that becomes a file, and repeats them in its message, because nodes
 * don't read files. Mirrors the browser's {@code excerpts.js}.
 */
public final class Excerpts {
  public static final int MAX_LINE = 500;
  private static final int CONTEXT = 200;

  /** Leaves room on nodes with a lower limit. */
  private static final int MAX_LENGTH = 2_000;

  private static final Pattern MENTION = Pattern.compile("(?<![A-Za-z0-9]_{0,3}|@)@[\\w.-]{1,38}");

  private static final Pattern OPENING = Pattern.compile("[\\w.-]{1,32}[:,](?!\\S)");

  /** Whatever nodes may take for an address, except a time, and clients for a command. */
  private static final Pattern LEAD = Pattern.compile("[\\w.-]{1,32}[:,](?!//|(?<=\\d:)\\d)|/");

  private static final Pattern SILENCED = Pattern.compile("(?:`|… )(.+?)`?");

  private static final Pattern LINE = Pattern.compile("\\S[^\n]*");

  public record Mention(String typed, int at) {
    public String name() {
      return nameOf(typed);
    }

    String marked() {
      return typed.replaceFirst("^@?(.*?)[:,]?$", "@$1");
    }

    public boolean isEverybody() {
      return name().matches("here|channel|all|everyone");
    }
  }

  private Excerpts() {}

  /** Returns a name in lower case, without the signs around it. */
  public static String nameOf(String typed) {
    return typed.replaceAll("^@|[:,._-]+$", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the first mention of each name in a text that another text lacks. */
  public static List<Mention> missing(String text, String other) {
    Set<String> seen = new HashSet<>(mentionsIn(other).stream().map(Mention::name).toList());
    return mentionsIn(text).stream().filter(one -> seen.add(one.name())).toList();
  }

  /** Returns the mentions outside code and links, including an opening "tom:". */
  private static List<Mention> mentionsIn(String text) {
    List<Mention> found = new ArrayList<>();
    Matcher opening = OPENING.matcher(text);
    if (opening.lookingAt() && !new Mention(opening.group(), 0).isEverybody()) {
      found.add(new Mention(opening.group(), 0));
    }
    int at = 0;
    String prose = text.contains("@") ? text : "";
    for (Token token : Token.inProse(prose, KnownNames.NOTHING, false)) {
      Matcher mention = MENTION.matcher(token.kind() == Token.Kind.WORDS ? token.text() : "");
      while (mention.find()) {
        found.add(new Mention(mention.group(), at + mention.start()));
      }
      at += token.typed().length();
    }
    return found.stream().filter(one -> !one.name().isEmpty()).toList();
  }

  /** Returns the names as a text that mentions them. */
  public static String marked(List<Mention> mentions) {
    return mentions.stream().map(Mention::marked).distinct().collect(Collectors.joining(" "));
  }

  /** Returns a few names for a sentence, and how many others there are. */
  public static String listed(List<Mention> mentions, int max) {
    List<String> names = mentions.stream().limit(max).map(one -> "@" + one.name()).toList();
    int others = mentions.size() - names.size();
    return String.join(", ", names) + (others > 0 ? " and " + others + " more" : "");
  }

  /**
   * Appends the line of each chosen name to a message, or replaces its silenced copy. No such line
   * mentions everybody.
   */
  public static String withMentions(String message, String text, List<Mention> chosen) {
    List<Mention> allowed = mentionsIn(text).stream().filter(one -> !one.isEverybody()).toList();
    String added = repeated(text, chosen, allowed, "@");
    Matcher copy = SILENCED.matcher(message);
    boolean isCopy = copy.matches() && added.contains(copy.group(1));
    return withLead(isCopy ? added : (message + "\n" + added).strip(), text);
  }

  /**
   * Returns those of the first two and last two lines that have a name, for a sender who can't be
   * asked. Blank lines don't count, nor does the middle of a long line.
   */
  public static String outerLines(String text) {
    List<MatchResult> lines = new ArrayList<>(LINE.matcher(text).results().toList());
    if (lines.size() > 4) {
      lines.subList(2, lines.size() - 2).clear();
    }
    List<Mention> kept =
        mentionsIn(text).stream()
            .filter(one -> lines.stream().anyMatch(line -> isNearEnds(one.at, line)))
            .toList();
    return withLead(repeated(text, kept, kept, ""), text);
  }

  private static boolean isNearEnds(int at, MatchResult line) {
    int distance = Math.min(at - line.start(), line.end() - at);
    return distance >= 0 && distance <= MAX_LINE / 2;
  }

  /**
   * Returns an excerpt for each name, or only the name if its excerpt would notify differently.
   *
   * @param sign goes before an opening "tom:", which notifies only at the start of a message
   */
  private static String repeated(
      String text, List<Mention> wanted, List<Mention> allowed, String sign) {
    String bare = marked(wanted);
    if (bare.length() > MAX_LENGTH) {
      return bare;
    }
    Set<String> names = allowed.stream().map(Mention::name).collect(Collectors.toSet());
    Set<String> excerpts = new LinkedHashSet<>();
    for (Mention one : wanted) {
      String excerpt = excerpt(text, one, one.typed.startsWith("@") ? one.typed : sign + one.typed);
      // Cutting a line can change what is code or a link.
      List<String> named = mentionsIn(withLead(excerpt, text)).stream().map(Mention::name).toList();
      excerpts.add(named.contains(one.name()) && names.containsAll(named) ? excerpt : one.marked());
    }
    String lines = String.join("\n", excerpts);
    return lines.length() <= MAX_LENGTH ? lines : bare;
  }

  /** Keeps a message from beginning with "tom:" or a command, unless its text does too. */
  public static String withLead(String message, String text) {
    Matcher lead = LEAD.matcher(message);
    return lead.lookingAt() && !text.startsWith(lead.group()) ? "… " + message : message;
  }

  /** Returns a mention's line, or in a long line the words around it. */
  private static String excerpt(String text, Mention mention, String name) {
    int end = mention.at + mention.typed.length();
    String before = text.substring(Math.max(0, mention.at - MAX_LINE), mention.at);
    before = before.substring(before.lastIndexOf('\n') + 1);
    String after = text.substring(end, Math.min(text.length(), end + MAX_LINE)).split("\n", 2)[0];
    if ((before + name + after).length() <= MAX_LINE && !(before + after).contains("```")) {
      return (before + name + after).strip();
    }
    String left =
        before.length() > CONTEXT
            ? before.substring(before.length() - CONTEXT).replaceFirst("^[^ {}\\[\\]`]*", "")
            : before;
    String right =
        after.length() > CONTEXT
            ? after.substring(0, CONTEXT).replaceFirst("[^ {}\\[\\]`]*$", "") + "…"
            : after;
    return (left.replaceFirst("(?s)^.*(?:[.!?] |[{}\\[\\]`])", "")
            + name
            + right.replaceFirst("(?s)[{}\\[\\]`].*", ""))
        .strip();
  }
}
