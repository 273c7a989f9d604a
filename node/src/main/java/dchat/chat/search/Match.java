package dchat.chat.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a text that a search has found, in UTF-16 code units.
 *
 * @param end the first position after it
 */
public record Match(int start, int end) {
  /** A pasted log can contain a word thousands of times, but clients show only a few lines. */
  static final int MAX_PER_TEXT = 50;

  private static final Pattern CHARACTER = Pattern.compile("\\X");

  /**
   * Returns the first matches in a text, in order and without overlaps.
   *
   * @param normalized forms of the text that differ only in their spaces
   */
  static List<Match> find(Wanted wanted, String text, List<String> normalized) {
    List<Match> found = new ArrayList<>();
    for (String form : normalized) {
      found.addAll(withoutSpaces(merged(wanted.matchesIn(form)), form));
    }
    return merged(inOriginal(merged(found), text));
  }

  private static List<Match> merged(List<Match> matches) {
    List<Match> merged = new ArrayList<>();
    for (Match match : matches.stream().sorted(Comparator.comparingInt(Match::start)).toList()) {
      if (!merged.isEmpty() && match.start < merged.getLast().end) {
        Match last = merged.removeLast();
        merged.add(new Match(last.start, Math.max(last.end, match.end)));
      } else if (merged.size() < MAX_PER_TEXT) {
        merged.add(match);
      }
    }
    return merged;
  }

  /** Converts positions in a normalized text to numbers of letters. */
  private static List<Match> withoutSpaces(List<Match> matches, String normalized) {
    List<Match> converted = new ArrayList<>();
    int position = 0;
    int letters = 0;
    for (Match match : matches) {
      int start = letters + letters(normalized.substring(position, match.start));
      letters = start + letters(normalized.substring(match.start, match.end));
      position = match.end;
      converted.add(new Match(start, letters));
    }
    return converted;
  }

  /**
   * Converts numbers of letters to positions in the original text. One character can become no
   * letter or several: ß becomes ss.
   */
  private static List<Match> inOriginal(List<Match> matches, String text) {
    List<Match> converted = new ArrayList<>();
    Matcher character = CHARACTER.matcher(text);
    int letters = 0;
    for (Match match : matches) {
      while (letters <= match.start && character.find()) {
        letters += letters(Words.normalized(character.group()));
      }
      if (letters <= match.start) {
        break;
      }
      int start = character.start();
      int end = character.end();
      while (letters < match.end && character.find()) {
        letters += letters(Words.normalized(character.group()));
        end = character.end();
      }
      converted.add(new Match(start, end));
    }
    return converted;
  }

  private static int letters(String normalized) {
    return (int) normalized.chars().filter(c -> c != ' ').count();
  }
}
