package dchat.client.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Repeats the mentions of a file in its message, because nodes don't read files. Mirrors the
 * browser's {@code excerpts.js}.
 */
public final class Excerpts {
  public static final int MAX_LINE = 500;
  private static final int CONTEXT = 200;

  /** A text with more names is data rather than a request. */
  private static final int MAX_NAMES = 50;

  /** Leaves room on nodes with a lower limit. */
  private static final int MAX_LENGTH = 2_000;

  private static final Pattern MENTION = Pattern.compile("(?<![A-Za-z0-9]_{0,3}|@)@[\\w.-]{1,38}");
  private static final Pattern ADDRESS = Pattern.compile("[\\w.-]{1,32}[:,](?=\\s)");

  /** What logs put before a message: a time, a field, a source or a level. */
  private static final Pattern LOG_PREFIX =
      Pattern.compile(
          "[\\d:=|<\\[{]|INFO|WARN|ERROR|DEBUG|TRACE|FATAL"
              + "|^\\s*(?:info|[Ww]arn|[Ee]rror|debug|trace|fatal)");

  /** The same for a first line, where people also write "Urgent:" or a number. */
  private static final Pattern LOG_START =
      Pattern.compile(
          "^\\[? *(?:\\d{4}[-/]\\d|[\\d./-]+[-./]\\d{4}|(?:[\\d./-]+ )?\\d\\d?:\\d\\d|\\d+\\.\\d{3}"
              + "|[{<]|\\w+=|(?:INFO|WARN|DEBUG|TRACE)\\b|ERROR\\])|\\d\\d:\\d\\d:\\d\\d");

  /** Whatever nodes may take for an address, except a time. */
  private static final Pattern LEADING_NAME = Pattern.compile("[\\w.-]+[:,](?!(?<=\\d:)\\d)");

  private static final Pattern EVERYBODY = Pattern.compile("here|channel|all|everyone");

  /** The beginning of a key, a package or a log's level. */
  private static final Pattern DATA = Pattern.compile("(?<=[\"'])@|@[\\w.-]+/\\w|[A-Z]+[:,]");

  /**
   * A comment, an annotation with arguments, a statement, a loop, a name in a string or an option,
   * or an assignment.
   */
  private static final Pattern CODE =
      Pattern.compile(
          "^(?://|/\\*|# |-- |\\* |<!--|@[\\w.]+\\(|[^@].*(?:;|\\) *\\{)$"
              + "|[^\"@]*(?:\"[^\"]*|(?<![^\\s=(\\[{,:])'(?=[^']*'(?!\\w))[^']*)(?<!\\w)@"
              + "|for(?:each)?(?: my)?(?: \\$\\w+)? *\\(@all\\))| --\\w+ @|@\\w+ *:?=");

  /** An annotation, a directive or the start of a block, unless it has somebody's name. */
  private static final Pattern LIKELY_CODE = Pattern.compile("^@[A-Z][\\w.]*$|[{;]$");

  public record Mention(String typed, int at) {
    String name() {
      return typed.replaceAll("^@|[:,._-]+$", "").toLowerCase(Locale.ROOT);
    }

    boolean isEverybody() {
      return EVERYBODY.matcher(name()).matches();
    }

    /** Returns whether a line begins with this name, and it means the whole room. */
    boolean callsRoom(String text) {
      return text.startsWith("\n", at - 1) && isEverybody();
    }

    boolean isKnown(Predicate<String> names) {
      return isEverybody() || names.test(name());
    }

    boolean isData(String text) {
      return DATA.matcher(text).useTransparentBounds(true).region(at, text.length()).lookingAt();
    }
  }

  private Excerpts() {}

  /**
   * Appends an excerpt for each mention of a text that its message lacks. No client knows every
   * account, so unknown names are kept unless they look like data, but are worth no excerpts.
   *
   * @param known tests the name of a person or group, in lower case
   */
  public static String withMentions(String message, String text, Predicate<String> known) {
    List<Mention> all = new ArrayList<>(missing(text, message));
    Matcher address = ADDRESS.matcher(text);
    if (message.isEmpty() && address.lookingAt()) {
      all.addFirst(new Mention(address.group(), 0));
    }
    List<Mention> lost =
        all.stream()
            .filter(one -> !isStray(text, one) && (!one.isData(text) || one.isKnown(known)))
            .limit(MAX_NAMES)
            .toList();
    String names = lost.stream().map(Mention::typed).collect(Collectors.joining(" "));
    String lines =
        lost.stream().map(one -> excerpt(text, one)).distinct().collect(Collectors.joining("\n"));
    // Cutting a line can change what is a link or code, and a whole line may contain a stray name.
    boolean isFaithful =
        missing(lines, text).isEmpty()
            && missing(names, lines).isEmpty()
            && missing(lines, names + "\n" + message).stream().noneMatch(Mention::isEverybody);
    // A leading word alone, such as "Hi,", would make no sense, and a leading name begins a
    // sentence.
    boolean isWanted = lost.stream().anyMatch(one -> one.isKnown(known) || one.at == 0);
    String added = isWanted && isFaithful && lines.length() <= MAX_LENGTH ? lines : names;
    return withLead((message + "\n" + added).strip(), text);
  }

  /** Returns the first line of pasted code if it is addressed to somebody, or an empty string. */
  public static String sentenceAbove(String code, Predicate<String> known) {
    String line = code.stripLeading().lines().findFirst().orElse("").stripTrailing();
    if (line.length() > MAX_LINE || line.contains("```") || CODE.matcher(line).find()) {
      return "";
    }
    boolean isAddressed =
        missing(line, "").stream()
            .filter(one -> !one.isData(line) || one.at == 0 && one.isKnown(known))
            .anyMatch(one -> one.isKnown(known) || !LIKELY_CODE.matcher(line).find());
    return isAddressed ? line : "";
  }

  /** Keeps a message from beginning with "tom:", which notifies Tom, unless its text does too. */
  public static String withLead(String message, String text) {
    Matcher address = LEADING_NAME.matcher(message);
    return address.lookingAt() && !text.stripLeading().startsWith(address.group())
        ? "… " + message
        : message;
  }

  /** Returns a sentence about the known names that a message lacks, or an empty string. */
  public static String warning(String message, String text, Predicate<String> known) {
    List<Mention> lost = missing(text, message).stream().filter(one -> one.isKnown(known)).toList();
    if (lost.isEmpty()) {
      return "";
    }
    String others = lost.size() > 1 ? " and " + (lost.size() - 1) + " more" : "";
    return "It won't notify " + nameOf(lost.getFirst().typed) + others + ". ";
  }

  /** Returns the mentions of a text that another text lacks. */
  public static List<Mention> missing(String text, String other) {
    if (!text.contains("@")) {
      return List.of();
    }
    Map<String, Mention> found = mentionsIn(text);
    found.keySet().removeAll(mentionsIn(other).keySet());
    return List.copyOf(found.values());
  }

  /**
   * Returns a mention of each name outside code and links: one that calls the room, or the first
   * that isn't data.
   */
  private static Map<String, Mention> mentionsIn(String text) {
    Map<String, Mention> found = new LinkedHashMap<>();
    int at = 0;
    for (Token token : Token.inProse(text, KnownNames.NOTHING, false)) {
      Matcher mention = MENTION.matcher(token.kind() == Token.Kind.WORDS ? token.text() : "");
      while (mention.find()) {
        found.merge(
            nameOf(mention.group()).toLowerCase(Locale.ROOT),
            new Mention(mention.group(), at + mention.start()),
            (earlier, later) -> earlier.isData(text) || later.callsRoom(text) ? later : earlier);
      }
      at += token.typed().length();
    }
    found.remove("@");
    return found;
  }

  /**
   * Returns whether a name for the whole room may be a variable or quoted in a log. People write it
   * in the first or last line, or in one that begins with a name, and not after a log's prefix.
   */
  private static boolean isStray(String text, Mention mention) {
    if (!mention.isEverybody()) {
      return false;
    }
    String before = text.substring(text.lastIndexOf('\n', mention.at) + 1, mention.at);
    boolean isFirst = !text.substring(0, mention.at).stripLeading().contains("\n");
    boolean isInside = !isFirst && text.substring(mention.at).stripTrailing().contains("\n");
    Pattern prefix = isFirst && before.length() <= MAX_LINE ? LOG_START : LOG_PREFIX;
    boolean isQuoted =
        isInside && before.matches("(?s)\\h*[^\\h@].*")
            || prefix.matcher(before.replaceAll("@[\\w.-]+:?", "")).find();
    return isQuoted || mention.isData(text) || CODE.matcher(excerpt(text, mention)).find();
  }

  private static String nameOf(String typed) {
    return typed.replaceFirst("[._-]+$", "");
  }

  /** Returns a mention's line, or in a long line the words around it. */
  private static String excerpt(String text, Mention mention) {
    String before = text.substring(text.lastIndexOf('\n', mention.at) + 1, mention.at);
    String after = text.substring(mention.at + mention.typed.length()).split("\n", 2)[0];
    String line = before + mention.typed + after;
    if (line.length() <= MAX_LINE && !line.contains("```")) {
      return line.strip();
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
            + mention.typed
            + right.replaceFirst("(?s)[{}\\[\\]`].*", ""))
        .strip();
  }
}
