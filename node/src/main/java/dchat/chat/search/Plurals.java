package dchat.chat.search;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The regular plurals of English. They are added to the search, not to the index, so that quotes
 * still find exactly one form. A form that isn't a word finds nothing, and does no harm.
 */
final class Plurals {
  private static final Pattern WORD = Pattern.compile("[a-z]{3,40}");
  private static final Pattern NEEDS_ES = Pattern.compile(".*(s|x|z|ch|sh)");
  private static final Pattern NEEDS_IES = Pattern.compile(".*[^aeiou]y");

  private Plurals() {}

  /** Returns the plural of a normalized word, and every word whose plural it could be. */
  static List<String> otherForms(String word) {
    if (!WORD.matcher(word).matches()) {
      return List.of();
    }
    List<String> forms = new ArrayList<>(List.of(plural(word)));
    int length = word.length();
    for (String singular :
        List.of(
            word.substring(0, length - 1),
            word.substring(0, length - 2),
            word.substring(0, length - 3) + "y")) {
      if (WORD.matcher(singular).matches() && plural(singular).equals(word)) {
        forms.add(singular);
      }
    }
    return forms;
  }

  private static String plural(String word) {
    if (NEEDS_IES.matcher(word).matches()) {
      return word.substring(0, word.length() - 1) + "ies";
    }
    return word + (NEEDS_ES.matcher(word).matches() ? "es" : "s");
  }
}
