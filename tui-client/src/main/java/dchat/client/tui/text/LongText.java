package dchat.client.tui.text;

import dchat.client.text.CodeDetection;
import dchat.client.text.Excerpts;
import dchat.client.text.KnownNames;
import dchat.client.text.Token;
import dchat.client.unicode.Sanitizer;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A text that is too long for a message, divided into a file and the words around it. */
public record LongText(String message, String file) {
  /** The nodes' default limit for a message, and the highest that they accept. */
  private static final int MAX_CHARACTERS = 16_384;

  /** Fences, or a mention in a short first line. */
  private static final Pattern SENTENCE =
      Pattern.compile("```|^(?=.{0,500}\\R).*(?<![\\w\"'/])@[\\w.-]+(?![\\w.-]|/\\w)");

  /** Returns whether nodes refuse a message with this text. They count characters of Unicode. */
  public static boolean isTooLong(String text) {
    return text.codePointCount(0, text.length()) > MAX_CHARACTERS;
  }

  /**
   * Takes out the longest block. If it is small, or the rest is still too long, the file has
   * everything, and the message repeats a short first line. Either way, the message mentions the
   * same people as the text.
   */
  public static LongText of(String text, Predicate<String> known) {
    String first = text.lines().findFirst().orElse("");
    String heading = first.length() > Excerpts.MAX_LINE || first.contains("```") ? "" : first;
    List<Token> tokens = Token.in(text, KnownNames.ANYBODY);
    return tokens.stream()
        .filter(Token::isBlock)
        .max(Comparator.comparing(block -> block.text().length()))
        .filter(block -> block.text().length() > text.length() / 4)
        .map(
            block ->
                new LongText(
                    Excerpts.withMentions(without(text, tokens, block), text, known), block.text()))
        .filter(parts -> !isTooLong(parts.message))
        .filter(parts -> Excerpts.missing(parts.message, text).isEmpty())
        .orElseGet(() -> new LongText(Excerpts.withMentions(heading, text, known), text));
  }

  /**
   * Makes a paste the file, and keeps its mentions except those in code. Without other words, it
   * may have brought its own sentence.
   */
  public static LongText pasted(
      String before, String paste, String after, Predicate<String> known) {
    String text = Sanitizer.sendable(paste);
    boolean isCode = CodeDetection.language(text).isPresent();
    if (!isCode && (before + after).isBlank() && SENTENCE.matcher(text).find()) {
      return of(text, known);
    }
    String mentions =
        isCode
            ? Excerpts.sentenceAbove(text, known)
            : Excerpts.withMentions("", before.isBlank() ? text : "\n" + text, known);
    String message = joined(joined(before, mentions), after);
    return new LongText(Excerpts.withLead(message, before + text), paste);
  }

  /** Joins the words around a removed part, which must not merge into another name. */
  private static String joined(String before, String after) {
    return (before.stripTrailing() + "\n" + after.replaceFirst("^\n+", "")).strip();
  }

  private static String without(String text, List<Token> tokens, Token block) {
    int at = tokens.stream().limit(tokens.indexOf(block)).mapToInt(t -> t.typed().length()).sum();
    return joined(text.substring(0, at), text.substring(at + block.typed().length()));
  }
}
