package dchat.chat.search;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Splits texts into words. Does this itself, because databases disagree about it, and search
 * results must not depend on the node. Words match regardless of case, width and the accents of
 * European letters.
 *
 * <p>Some languages put no spaces between words. Their texts are found by overlapping pairs of
 * characters, as in Lucene's {@code CJKAnalyzer}.
 */
final class Words {
  private static final Set<UnicodeScript> WITHOUT_SPACES =
      EnumSet.of(
          UnicodeScript.HAN,
          UnicodeScript.HIRAGANA,
          UnicodeScript.KATAKANA,
          UnicodeScript.BOPOMOFO,
          UnicodeScript.HANGUL,
          UnicodeScript.THAI,
          UnicodeScript.LAO,
          UnicodeScript.KHMER,
          UnicodeScript.MYANMAR,
          UnicodeScript.TIBETAN);

  /** Everything below is written with spaces. */
  private static final int FIRST_WITHOUT_SPACES = 0xe00;

  /** Makes Arabic words longer, without a meaning. */
  private static final int TATWEEL = 0x640;

  /** The databases limit the length of a term. */
  private static final int MAX_TERM_CHARACTERS = 64;

  /** Between the parts of {@code Q3BudgetPDFExport2027}. */
  private static final Pattern INSIDE_FILE_NAME =
      Pattern.compile(
          "(?<=\\p{Ll})(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})"
              + "|(?<=\\p{L})(?=\\d)|(?<=\\d)(?=\\p{L})");

  private Words() {}

  /** Returns the normal forms of a message's text and of the names of its files. */
  static List<String> normalized(String text, List<String> fileNames) {
    List<String> all = new ArrayList<>(List.of(normalized(text)));
    fileNames.forEach(name -> all.addAll(normalizedFileName(name)));
    return all;
  }

  /** Returns a name's words as they are, and split where people leave out spaces. */
  static List<String> normalizedFileName(String name) {
    return Stream.of(name, INSIDE_FILE_NAME.matcher(name).replaceAll(" "))
        .map(Words::normalized)
        .distinct()
        .toList();
  }

  /**
   * Returns the words in their normal form, each between two single spaces. A change between
   * languages with and without spaces separates words, too.
   */
  static String normalized(String text) {
    boolean ascii = text.chars().allMatch(c -> c < 0x80);
    String folded =
        ascii
            ? text.toLowerCase(Locale.ROOT)
            : folded(Normalizer.normalize(text, Normalizer.Form.NFKD));
    var words = new StringBuilder(folded.length() + 2).append(' ');
    boolean withoutSpaces = false;
    for (int i = 0; i < folded.length(); ) {
      int c = folded.codePointAt(i);
      i += Character.charCount(c);
      boolean begins = words.charAt(words.length() - 1) == ' ';
      if (Character.isLetterOrDigit(c) || isNumber(c) || isMark(c) && !begins) {
        boolean now = isMark(c) ? withoutSpaces : isWithoutSpaces(c, withoutSpaces);
        if (now != withoutSpaces && !begins) {
          words.append(' ');
        }
        withoutSpaces = now;
        words.appendCodePoint(c);
      } else if (!begins) {
        words.append(' ');
      }
    }
    if (words.charAt(words.length() - 1) != ' ') {
      words.append(' ');
    }
    return words.toString();
  }

  /**
   * Removes case, and marks that many people leave out.
   *
   * @param text in which each accent follows its letter
   */
  private static String folded(String text) {
    var kept = new StringBuilder(text.length());
    UnicodeScript script = UnicodeScript.COMMON;
    int letter = 0;
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      i += Character.charCount(c);
      if (!isMark(c)) {
        script = c < 0x80 ? UnicodeScript.LATIN : UnicodeScript.of(c);
        letter = c;
      }
      if (!isLeftOut(c, letter, script)) {
        kept.appendCodePoint(c);
      }
    }
    // The capital of ß is SS, so this makes both spellings equal.
    return Normalizer.normalize(kept, Normalizer.Form.NFC)
        .toUpperCase(Locale.ROOT)
        .toLowerCase(Locale.ROOT)
        .replace('ς', 'σ');
  }

  private static boolean isLeftOut(int c, int letter, UnicodeScript script) {
    if (!isMark(c)) {
      // Invisible characters, such as soft hyphens.
      return Character.getType(c) == Character.FORMAT || c == TATWEEL;
    }
    return switch (script) {
      case LATIN, GREEK, ARABIC, HEBREW -> Character.getType(c) == Character.NON_SPACING_MARK;
      // Russian ё is often written as е, but й and и are different letters.
      case CYRILLIC -> letter == 'е' || letter == 'Е';
      default -> c >= 0xfe00 && c <= 0xfe0f || c >= 0xe0100 && c <= 0xe01ef;
    };
  }

  private static boolean isMark(int c) {
    if (c < 0x300) {
      return false;
    }
    int type = Character.getType(c);
    return type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK
        || type == Character.ENCLOSING_MARK;
  }

  private static boolean isNumber(int c) {
    int type = Character.getType(c);
    return type == Character.LETTER_NUMBER || type == Character.OTHER_NUMBER;
  }

  /**
   * @param before what the previous character was; some signs are used in several scripts
   */
  private static boolean isWithoutSpaces(int c, boolean before) {
    if (c < FIRST_WITHOUT_SPACES) {
      return false;
    }
    UnicodeScript script = UnicodeScript.of(c);
    return script == UnicodeScript.COMMON ? before : WITHOUT_SPACES.contains(script);
  }

  static boolean isWithoutSpaces(String word) {
    return isWithoutSpaces(word.codePointAt(0), false);
  }

  /** Returns the words of a normalized text. */
  static List<String> of(String normalized) {
    List<String> words = new ArrayList<>();
    for (String word : normalized.split(" ")) {
      if (!word.isEmpty()) {
        words.add(word);
      }
    }
    return words;
  }

  /** Returns the terms under which a message is found. */
  static List<String> terms(String text, List<String> fileNames) {
    List<String> terms = new ArrayList<>();
    for (String normalized : normalized(text, fileNames)) {
      of(normalized).forEach(word -> addTerms(word, terms));
    }
    return terms;
  }

  /**
   * Adds the terms of a word to {@code terms}: itself, or its characters and pairs of characters.
   */
  static void addTerms(String word, List<String> terms) {
    if (!isWithoutSpaces(word)) {
      terms.add(shortened(word));
      return;
    }
    int[] characters = word.codePoints().toArray();
    for (int i = 0; i < characters.length; i++) {
      terms.add(new String(characters, i, 1));
      if (i > 0) {
        terms.add(new String(characters, i - 1, 2));
      }
    }
  }

  static String shortened(String word) {
    return word.codePointCount(0, word.length()) <= MAX_TERM_CHARACTERS
        ? word
        : word.substring(0, word.offsetByCodePoints(0, MAX_TERM_CHARACTERS));
  }
}
