package dchat.service;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the places in a text that look like mentions. Clients show what this class decides. */
public final class MentionSyntax {
  /** Code, links and e-mail addresses contain no mentions, so they are skipped as a whole. */
  private static final String SKIPPED =
      "(?<fence>(?<!`)`{4,16}(?=[\\w+#-]*\n)|```).+?\\k<fence>"
          + "|`[^`\n"
          + "]+`|\\[[^\\[\\]\n"
          + "]{1,200}+\\]\\((?:https?://|mailto:)(?:[^\\s()]++|\\([^\\s()]*+\\))++\\)"
          + "|(?:https?://|(?<![a-z0-9@./-])www\\.(?=[a-z0-9-]{1,63}\\.[a-z]))"
          + "[[\\p{ASCII}&&[^\\s<>\"`]][^\\p{ASCII}\\p{P}\\p{Z}]]+";

  private static final Pattern PARTS = afterMarks("(?<name>[\\w.-]{1,38})");

  /** Display names may have spaces and any letters. */
  private static final Pattern PHRASES =
      afterMarks("(?=(?<name>\\p{L}[\\p{L}\\p{M}\\p{N} ._'’-]{0,64}))");

  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,38}");

  /** For example {@code ann: look at this}. */
  private static final Pattern ADDRESS = Pattern.compile("([\\w.-]{1,32})[:,]");

  private MentionSyntax() {}

  private static Pattern afterMarks(String name) {
    return Pattern.compile(
        SKIPPED + "|(?<![a-z0-9]_{0,3}|@)@" + name, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  /** Returns the words after each {@code @}, as they were typed. */
  static Stream<String> phrases(String text) {
    return PHRASES.matcher(text).results().map(part -> part.group("name")).filter(Objects::nonNull);
  }

  /** Returns whether the words after an {@code @} mention somebody. */
  static boolean beginsWithName(String phrase, Predicate<String> exists) {
    Matcher name = NAME.matcher(phrase);
    return name.lookingAt() && longest(name.group().toLowerCase(Locale.ROOT), exists).isPresent();
  }

  /** Returns false for most texts without a mention, much faster than the patterns. */
  static boolean mayMention(String text) {
    int space = text.indexOf(' ');
    int firstWordEnd = space < 0 ? text.length() : space;
    return text.indexOf('@') >= 0
        || text.indexOf(':', 0, firstWordEnd) >= 0
        || text.indexOf(',', 0, firstWordEnd) >= 0;
  }

  /** Returns the name with which a text begins, in lower case. It may belong to nobody. */
  static Optional<String> addressed(String text) {
    Matcher address = ADDRESS.matcher(text);
    return address.lookingAt()
        ? Optional.of(address.group(1).toLowerCase(Locale.ROOT))
        : Optional.empty();
  }

  /**
   * Returns the names after each {@code @}, in lower case.
   *
   * @param exists decides whether a full stop, dash or underscore at the end belongs to the name
   */
  public static List<String> marked(String text, Predicate<String> exists) {
    if (text.indexOf('@') < 0) {
      return List.of();
    }
    return PARTS
        .matcher(text)
        .results()
        .filter(part -> part.group("name") != null)
        .flatMap(part -> longest(part.group("name").toLowerCase(Locale.ROOT), exists).stream())
        .distinct()
        .toList();
  }

  /** Returns the other words that may be names, in lower case and without closing punctuation. */
  public static List<String> namesExcept(Collection<String> known, String text) {
    return marked(text, name -> known.contains(name) || !name.matches(".*[._-]")).stream()
        .filter(name -> !known.contains(name))
        .toList();
  }

  /** Puts an invisible word joiner after each {@code @} that could mention somebody. */
  public static String withoutMarks(String text) {
    String joined =
        PARTS
            .matcher(text)
            .replaceAll(part -> part.group("name") == null ? "$0" : "@\u2060${name}");
    // That may have turned a name into the start of a URL, which changes how the rest is read.
    return marked(joined, name -> true).isEmpty() ? joined : withoutAnyMarks(text);
  }

  /** The same for every {@code @}, also in code, links and e-mail addresses. */
  public static String withoutAnyMarks(String text) {
    return text.replaceAll("@\u2060?", "@\u2060");
  }

  private static Optional<String> longest(String word, Predicate<String> exists) {
    for (String name = word; !name.isEmpty(); name = name.substring(0, name.length() - 1)) {
      if (exists.test(name)) {
        return Optional.of(name);
      }
      if (".-_".indexOf(name.charAt(name.length() - 1)) < 0) {
        break;
      }
    }
    return Optional.empty();
  }
}
