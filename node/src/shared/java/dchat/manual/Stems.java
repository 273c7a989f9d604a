package dchat.manual;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reduces English text to the stems that the search compares. Not thread-safe. */
final class Stems {
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

  /** Phrases whose words would mislead one by one, such as "log" in "log in". */
  private static final Map<Pattern, String> PHRASES =
      Map.of(
          Pattern.compile("\\b(?:log|sign)(?:s|g?ed|g?ing)?[ -]?in\\b"), "signin",
          Pattern.compile("\\b(?:log|sign)(?:s|g?ed|g?ing)?[ -]?(?:out|off)\\b"), "signout",
          Pattern.compile("\\b(back|set|sign|shut)(?:ed|t?ing)?[ -](up|down)\\b"), "$1$2",
          Pattern.compile("\\bprivate (?=message|chat|conversation)"), "direct ",
          Pattern.compile("\\bsingle sign[ -]on\\b"), "sso",
          Pattern.compile("\\blet['’]?s ?encrypt\\b"), "letsencrypt",
          Pattern.compile("\\bon[ -]call\\b"), "oncall",
          Pattern.compile("\\b(?:[a-z]+n['’]t|(?:ca|wo|do|does|did|is|are)nt|cannot)\\b"), "not");

  /** Also takes the second of two equal consonants, as in "stopped". */
  private static final Pattern ENDING =
      Pattern.compile(
          "(?<=\\p{L}{3})(?:(?<=([^sl]))\\1)?(?:(?<=[cp]t)ions?|(?<=if)ications?"
              + "|at(?:ions?|e[sd]?|ing)|y?ings?|i?e[sd]|(?<!p)ly|e|y|(?<!s)s)$");

  private static final Set<String> FILLERS =
      Set.of(
          """
          a about also am an and another any anything are as at be been but by can could did do does
          for from get go got had has have how i if in into is it just let ll m me must my need now of
          on or our please possible re s should so some something t that the their them there they
          this to turn us ve want was way we what when where which why will with would you
          """
              .split("\\s"));

  /** Lets an index keep only one copy of each stem. */
  private final Map<String, String> known = new HashMap<>();

  Set<String> of(String text) {
    return Set.copyOf(inOrder(text));
  }

  List<String> inOrder(String text) {
    String words = text.toLowerCase(Locale.ROOT);
    for (Map.Entry<Pattern, String> phrase : PHRASES.entrySet()) {
      words = phrase.getKey().matcher(words).replaceAll(phrase.getValue());
    }
    return WORD.matcher(words)
        .results()
        .map(MatchResult::group)
        .filter(word -> !FILLERS.contains(word))
        .map(word -> known.computeIfAbsent(word, whole -> ENDING.matcher(whole).replaceFirst("")))
        .toList();
  }
}
