package dchat.client.tui.text;

import dchat.client.unicode.Sanitizer;
import java.util.Comparator;
import java.util.regex.Pattern;

/** A text that is too long for a message, divided into a file and the words around it. */
public record LongText(String message, String file) {
  /** The nodes' default limit for a message, and the highest that they accept. */
  private static final int MAX_CHARACTERS = 16_384;

  private static final int MAX_FIRST_LINE = 500;

  /** Fences, or a mention in a short first line. */
  private static final Pattern SENTENCE = Pattern.compile("```|^(?=.{0,500}\\R).*(?<!\\w)@\\w");

  /** Returns whether nodes refuse a message with this text. They count characters of Unicode. */
  public static boolean isTooLong(String text) {
    return text.codePointCount(0, text.length()) > MAX_CHARACTERS;
  }

  /**
   * Takes out the longest block. If it is small, or the rest is still too long, the file has
   * everything, and the message repeats a short first line.
   */
  public static LongText of(String text) {
    String first = text.lines().findFirst().orElse("");
    return Token.in(text, KnownNames.ANYBODY).stream()
        .filter(Token::isBlock)
        .max(Comparator.comparing(block -> block.text().length()))
        .filter(block -> block.text().length() > text.length() / 4)
        .map(block -> new LongText(without(text, block), block.text()))
        .filter(parts -> !isTooLong(parts.message))
        .orElse(
            new LongText(
                first.length() > MAX_FIRST_LINE || first.contains("```") ? "" : first, text));
  }

  /** Makes a paste the file. Without other words, it may have brought its own sentence. */
  public static LongText pasted(String words, String paste) {
    return words.isEmpty() && SENTENCE.matcher(paste).find()
        ? of(Sanitizer.sendable(paste))
        : new LongText(words, paste);
  }

  private static String without(String text, Token block) {
    int at = text.indexOf(block.typed());
    return (text.substring(0, at) + text.substring(at + block.typed().length())).strip();
  }
}
