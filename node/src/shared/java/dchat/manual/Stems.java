package dchat.manual;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reduces English text to the stems that the search compares. Not thread-safe. */
final class Stems {
  private static final Pattern WORD = Pattern.compile("\\bback up\\b|[\\p{L}\\p{N}]+");

  /** Also takes the second of two equal consonants, as in "stopped". */
  private static final Pattern ENDING =
      Pattern.compile(
          "(?<=\\p{L}{3})(?:(?<=([^sl]))\\1)?(?:at(?:ions?|e[sd]?|ing)|y?ings?|i?e[sd]|(?<!p)ly|e|y|(?<!s)s)$");

  private static final Set<String> FILLERS =
      Set.of(
          ("a an and another are be can do does for get how i in is it me must my of on our s t the"
                  + " to we what when where which why with you")
              .split(" "));

  /** Stems that people use, and the manual's for the same thing. */
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "back up", "backup",
          "channel", "room",
          "eras", "delet",
          "login", "sign",
          "server", "nod");

  /** Lets an index keep only one copy of each stem. */
  private final Map<String, String> known = new HashMap<>();

  Set<String> of(String text) {
    return WORD.matcher(text.toLowerCase(Locale.ROOT))
        .results()
        .map(MatchResult::group)
        .filter(word -> !FILLERS.contains(word))
        .map(word -> known.computeIfAbsent(word, Stems::stem))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static String stem(String word) {
    String stem = ENDING.matcher(word).replaceFirst("");
    return SYNONYMS.getOrDefault(stem, stem);
  }
}
