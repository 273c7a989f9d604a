package dchat.client.text;

import static java.util.regex.Pattern.CASE_INSENSITIVE;
import static java.util.regex.Pattern.DOTALL;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a message: code, a link, a room, a mention, or words between them.
 *
 * @param text what is shown
 * @param before what was typed before it, such as backticks
 * @param after what was typed after it
 */
public record Token(Kind kind, String text, String before, String after) {
  public enum Kind {
    WORDS,
    CODE,
    /** Code between lines of backticks. */
    BLOCK,
    /** A pasted diff or log, or columns as from {@code df -h}. */
    OUTPUT,
    TABLE,
    LINK,
    ROOM,
    MENTION
  }

  static final String FENCE = "(?<fence>(?<!`)`{4,16}(?=[\\w+#-]*\n)|```)";

  private static final Pattern TOKENS =
      Pattern.compile(
          FENCE
              + ("(?:" + Languages.PATTERN + "\n)?(?<block>.+?)\\k<fence>\n?")
              + "|`(?<code>[^`\n]+)`"
              + "|\\[(?<label>[^\\[\\]\n]{1,200}+)\\]"
              + "\\((?<url>(?:https?://|mailto:)(?:[^\\s()]++|\\([^\\s()]*+\\))++)\\)"
              + ("|(?<link>" + Links.ADDRESS + ")")
              + "|(?<sign>(?<![A-Za-z0-9]_{0,3}|@)@|(?<![A-Za-z0-9@#&/])#)"
              + "(?=(?<name>[\\w.-]{1,40}))",
          CASE_INSENSITIVE | DOTALL);

  /** A name that begins a message, before a colon or a comma. */
  private static final Pattern ADDRESSED = Pattern.compile("[\\w.-]+(?=[:,](?!//))");

  private Token(Kind kind, String text) {
    this(kind, text, "", "");
  }

  /** Splits a text. Together, the tokens have all its characters. */
  public static List<Token> in(String text, KnownNames known) {
    List<Token> tokens = new ArrayList<>();
    int end = 0;
    for (Pasted pasted : Pasted.in(text)) {
      tokens.addAll(inProse(text.substring(end, pasted.from()), known, end == 0));
      end = Math.min(text.length(), pasted.to() + 1);
      tokens.add(
          new Token(
              pasted.isTable() ? Kind.TABLE : Kind.OUTPUT,
              text.substring(pasted.from(), pasted.to()),
              "",
              text.substring(pasted.to(), end)));
    }
    tokens.addAll(inProse(text.substring(end), known, end == 0));
    return tokens;
  }

  /** Splits a text without pasted output, which may be the beginning of its message. */
  public static List<Token> inProse(String text, KnownNames known, boolean isFirst) {
    Matcher name = ADDRESSED.matcher(text);
    boolean addresses = isFirst && name.lookingAt() && known.isMentioned().test(name.group());
    List<Token> tokens = new ArrayList<>();
    if (addresses) {
      tokens.add(new Token(Kind.MENTION, name.group()));
    }
    tokens.addAll(split(text, addresses ? name.end() : 0, known, true));
    return tokens;
  }

  /** Splits pasted output, in which backticks and brackets mean nothing. */
  public static List<Token> inOutput(String text, KnownNames known) {
    return split(text, 0, known, false);
  }

  private static List<Token> split(String text, int start, KnownNames known, boolean hasMarkup) {
    List<Token> tokens = new ArrayList<>();
    Matcher found = TOKENS.matcher(text);
    int end = start;
    int from = start;
    while (found.find(from)) {
      Optional<Token> token =
          of(text, found, known)
              .filter(one -> !one.text.isEmpty() && (hasMarkup || one.before.isEmpty()));
      if (token.isEmpty()) {
        // The text of a refused link must not become a link itself.
        from = found.group("url") == null ? found.start() + 1 : found.start("url");
        // Nor may the end of an empty block open another one.
        from = found.group("block") == null ? from : found.end();
        continue;
      }
      if (found.start() > end) {
        tokens.add(new Token(Kind.WORDS, text.substring(end, found.start())));
      }
      tokens.add(token.get());
      end = found.start() + token.get().typed().length();
      from = end;
    }
    if (end < text.length()) {
      tokens.add(new Token(Kind.WORDS, text.substring(end)));
    }
    return tokens;
  }

  private static Optional<Token> of(String text, Matcher found, KnownNames known) {
    if (found.group("block") != null) {
      return Optional.of(block(found));
    }
    if (found.group("code") != null) {
      return Optional.of(new Token(Kind.CODE, found.group("code"), "`", "`"));
    }
    if (found.group("link") != null) {
      return Optional.of(new Token(Kind.LINK, Links.withoutEnd(text, found.start(), found.end())));
    }
    if (found.group("label") != null) {
      String url = found.group("url");
      return Optional.of(found.group("label"))
          .filter(label -> !label.isBlank())
          .map(label -> new Token(Kind.LINK, label, "[", "](" + url + ")"));
    }
    return "@".equals(found.group("sign"))
        ? name(found.group("name"), known.isMentioned()).map(n -> new Token(Kind.MENTION, "@" + n))
        : name(found.group("name"), known.isRoom()).map(n -> new Token(Kind.ROOM, "#" + n));
  }

  private static Token block(Matcher found) {
    String block = found.group("block");
    String shown = block.endsWith("\n") ? block.substring(0, block.length() - 1) : block;
    int start = found.start("block") - found.start();
    String whole = found.group();
    return new Token(
        Kind.BLOCK, shown, whole.substring(0, start), whole.substring(start + shown.length()));
  }

  /** A full stop, a dash or an underscore at the end may belong to the sentence or to emphasis. */
  private static Optional<String> name(String typed, Predicate<String> exists) {
    for (int end = typed.length(); end > 0; end--) {
      if (exists.test(typed.substring(0, end))) {
        return Optional.of(typed.substring(0, end));
      }
      if ("._-".indexOf(typed.charAt(end - 1)) < 0) {
        break;
      }
    }
    return Optional.empty();
  }

  /** Returns all characters of this token. */
  public String typed() {
    return before + text + after;
  }

  /** Returns the URL of a link as it was typed, or an empty string. */
  public String target() {
    if (kind != Kind.LINK) {
      return "";
    }
    return after.isEmpty() ? text : after.substring("](".length(), after.length() - 1);
  }

  /** Returns whether it has whole lines to itself. */
  public boolean isBlock() {
    return kind == Kind.BLOCK || kind == Kind.OUTPUT || kind == Kind.TABLE;
  }
}
