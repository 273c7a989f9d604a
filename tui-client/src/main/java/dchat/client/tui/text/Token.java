package dchat.client.tui.text;

import static java.util.regex.Pattern.CASE_INSENSITIVE;
import static java.util.regex.Pattern.DOTALL;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a message: code, a link, a mention, or words between them.
 *
 * @param text what is shown
 * @param before what was typed before it, such as backticks
 * @param after what was typed after it
 */
record Token(Kind kind, String text, String before, String after) {
  enum Kind {
    WORDS,
    CODE,
    /** Code with lines, or columns as from {@code df -h}. */
    BLOCK,
    LINK,
    MENTION
  }

  private static final Pattern TOKENS =
      Pattern.compile(
          "```(?:[\\w+#-]*\n)?(?<block>.+?)```\n?"
              + "|`(?<code>[^`\n]+)`"
              + ("|(?<link>" + Links.ADDRESS + ")")
              + "|(?<![\\w@.-])(?<mention>@[\\w.-]{1,32})",
          CASE_INSENSITIVE | DOTALL);

  private static final Pattern COLUMNS = Pattern.compile("\\S(?: {2,}|\t)\\S");

  private Token(Kind kind, String text) {
    this(kind, text, "", "");
  }

  /** Splits a text. Together, the tokens have all its characters. */
  static List<Token> in(String text) {
    if (isTable(text)) {
      return List.of(new Token(Kind.BLOCK, text));
    }
    List<Token> tokens = new ArrayList<>();
    Matcher found = TOKENS.matcher(text);
    int end = 0;
    while (found.find()) {
      Token token = of(text, found);
      if (token.text.isEmpty()) {
        continue;
      }
      if (found.start() > end) {
        tokens.add(new Token(Kind.WORDS, text.substring(end, found.start())));
      }
      tokens.add(token);
      end = found.start() + token.typed().length();
    }
    if (end < text.length()) {
      tokens.add(new Token(Kind.WORDS, text.substring(end)));
    }
    return tokens;
  }

  private static Token of(String text, Matcher found) {
    if (found.group("block") != null) {
      String block = found.group("block");
      String shown = block.endsWith("\n") ? block.substring(0, block.length() - 1) : block;
      int start = found.start("block") - found.start();
      String whole = found.group();
      return new Token(
          Kind.BLOCK, shown, whole.substring(0, start), whole.substring(start + shown.length()));
    }
    if (found.group("code") != null) {
      return new Token(Kind.CODE, found.group("code"), "`", "`");
    }
    // What ends a sentence belongs neither to an address nor to a name.
    return found.group("link") != null
        ? new Token(Kind.LINK, Links.withoutEnd(text, found.start(), found.end()))
        : new Token(Kind.MENTION, found.group().replaceFirst("[.-]+$", ""));
  }

  /** Returns all characters of this token. */
  String typed() {
    return before + text + after;
  }

  /** Returns whether most lines have columns. */
  private static boolean isTable(String text) {
    if (text.contains("```")) {
      return false;
    }
    List<String> lines = Arrays.stream(text.split("\n")).filter(line -> !line.isBlank()).toList();
    long columns = lines.stream().filter(line -> COLUMNS.matcher(line).find()).count();
    return lines.size() > 2 && columns * 3 > lines.size() * 2L;
  }
}
