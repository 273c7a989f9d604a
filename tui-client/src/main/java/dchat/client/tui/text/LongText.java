package dchat.client.tui.text;

import dchat.client.text.CodeDetection;
import dchat.client.text.Excerpts;
import dchat.client.text.Excerpts.Mention;
import dchat.client.text.KnownNames;
import dchat.client.text.Token;
import dchat.client.unicode.Sanitizer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A text that is too long for a message, divided into a file and the words around it.
 *
 * @param whole the text as the sender wrote it, in which names are looked for
 */
public record LongText(String message, String file, String whole) {
  /** The nodes' default limit for a message, and the highest that they accept. */
  private static final int MAX_CHARACTERS = 16_384;

  /** Fences, or a mention in a short first line. */
  private static final Pattern SENTENCE = Pattern.compile("```|^(?=.{0,500}\\R).*(?<!\\w)@\\w");

  private static final Pattern FENCES =
      Pattern.compile(
          "(?s)(?<fence>(?<!`)`{4,16}(?=[\\w+#-]*\n)|```)(?<head>[\\w+#-]*(?:\n|\\z))?"
              + ".*?(?:(?<tail>\\k<fence>)|\\z)");

  /**
   * The names that only the file has.
   *
   * @param people those whom the sender can choose to notify
   * @param silent those that never notify from a file
   * @param message the message if the sender chooses to notify
   */
  public record Offer(List<Mention> people, List<Mention> silent, String message) {}

  /** Returns whether nodes refuse a message with this text. They count characters of Unicode. */
  public static boolean isTooLong(String text) {
    return text.codePointCount(0, text.length()) > MAX_CHARACTERS;
  }

  /**
   * Takes out the longest block. If it is small, or the rest is still too long, the file has
   * everything, and the message repeats a short first line.
   */
  public static LongText of(String text) {
    String whole = withCodeEnded(text);
    String first = text.lines().findFirst().orElse("");
    String heading = first.length() > Excerpts.MAX_LINE || first.contains("```") ? "" : first;
    List<Token> tokens = Token.in(whole, KnownNames.ANYBODY);
    return tokens.stream()
        .filter(Token::isBlock)
        .max(Comparator.comparing(block -> block.text().length()))
        .filter(block -> block.text().length() > text.length() / 4)
        .map(block -> new LongText(without(whole, tokens, block), block.text(), whole))
        .filter(parts -> !isTooLong(parts.message))
        .filter(parts -> Excerpts.missing(parts.message, whole).isEmpty())
        .orElseGet(() -> new LongText(Excerpts.withLead(heading.strip(), text), text, whole));
  }

  /** Makes a paste the file. Without other words, the message repeats a part of it. */
  public static LongText pasted(String before, String paste, String after) {
    String text = Sanitizer.sendable(paste);
    if ((before + after).isBlank()) {
      return new LongText(messageOf(text), paste, withCodeEnded(text));
    }
    if (withCodeEnded(before).equals(before)) {
      String whole = (before.isBlank() ? "" : before + "\n") + text + "\n" + after;
      return new LongText(Excerpts.withLead(joined(before, after), whole), paste, whole);
    }
    // The sender has put the paste into a block, which is dropped unless it has other code.
    String above = before.replaceFirst("`{3,}[\\w+#-]*\n?\\z", "");
    boolean isAlone = !above.equals(before) && after.matches("(?s)\\s*(?:```.*)?");
    String words =
        isAlone
            ? joined(above, after.replaceFirst("^\\s*`*", ""))
            : withCodeEnded(before + after).strip();
    String message = Excerpts.withLead(words, before);
    return new LongText(message, paste, message);
  }

  /** Returns the names that only the file has, and that may be people or groups. */
  public List<Mention> candidates() {
    return Excerpts.missing(whole, message).stream().filter(one -> !one.isEverybody()).toList();
  }

  /** Returns the offer, given the names that a node knows. Without its answer, all may exist. */
  public Offer offer(Optional<List<String>> existing) {
    Optional<Set<String>> known =
        existing.map(names -> names.stream().map(Excerpts::nameOf).collect(Collectors.toSet()));
    List<Mention> found =
        Excerpts.missing(whole, message).stream()
            .filter(one -> one.isEverybody() || known.map(k -> k.contains(one.name())).orElse(true))
            .toList();
    List<Mention> people = found.stream().filter(one -> !one.isEverybody()).toList();
    String notifying = Excerpts.withMentions(message, whole, people);
    return isTooLong(notifying)
        ? new Offer(List.of(), found, message)
        : new Offer(people, found.stream().filter(Mention::isEverybody).toList(), notifying);
  }

  /**
   * Returns the sentence that a paste has brought, or else a short first line that notifies nobody.
   */
  private static String messageOf(String paste) {
    boolean hasSentence = SENTENCE.matcher(paste).find() && CodeDetection.language(paste).isEmpty();
    String sentence = hasSentence ? of(paste).message : "";
    String line = paste.strip().split("\n|```", 2)[0].strip();
    if (!sentence.isEmpty() || line.length() > Excerpts.MAX_LINE) {
      return sentence;
    }
    String first = Excerpts.withLead(line, "");
    return Excerpts.missing(first, "").isEmpty() ? first : "`" + line.replace("`", "") + "`";
  }

  /** Ends a block that lacks its closing fence. Backticks within a sentence begin none. */
  private static String withCodeEnded(String text) {
    return FENCES
        .matcher(text)
        .results()
        .filter(block -> block.group("tail") == null)
        .filter(
            b -> b.group("head") != null || b.start() == 0 || text.charAt(b.start() - 1) == '\n')
        .findFirst()
        .map(block -> text + "\n" + block.group("fence"))
        .orElse(text);
  }

  /** Joins the words around a removed part, which must not merge into another name. */
  private static String joined(String before, String after) {
    return (before.stripTrailing() + "\n" + after.replaceFirst("^\n+", "")).strip();
  }

  private static String without(String text, List<Token> tokens, Token block) {
    int at = tokens.stream().limit(tokens.indexOf(block)).mapToInt(t -> t.typed().length()).sum();
    return Excerpts.withLead(
        joined(text.substring(0, at), text.substring(at + block.typed().length())), text);
  }
}
