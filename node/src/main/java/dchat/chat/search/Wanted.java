package dchat.chat.search;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The words that someone searches for. The index only finds candidates; {@link #matches} decides,
 * so every database gives the same answers.
 *
 * @param phrases a message must contain all of them
 */
record Wanted(List<Phrase> phrases) {

  /**
   * Words that follow each other.
   *
   * @param words not empty
   * @param isOpen whether the last one may be the beginning of a longer word
   * @param otherForms sequences of as many whole words, which may stand in their place
   */
  record Phrase(List<String> words, boolean isOpen, List<List<String>> otherForms) {

    /** Returns the phrase for one word, or for several that were typed without a space. */
    static Phrase unquoted(List<String> words, boolean isOpen) {
      int last = words.size() - 1;
      List<List<String>> forms = new ArrayList<>();
      Plurals.otherForms(words.getLast()).forEach(form -> forms.add(replaced(words, last, form)));
      String first = words.getFirst();
      if (last > 0 && first.matches("v?\\d+")) {
        forms.add(replaced(words, 0, first.startsWith("v") ? first.substring(1) : "v" + first));
      }
      return new Phrase(words, isOpen, forms);
    }

    private static List<String> replaced(List<String> words, int at, String word) {
      List<String> copy = new ArrayList<>(words);
      copy.set(at, word);
      return copy;
    }

    /** Returns the strings of which a normalized text must contain one. */
    private List<String> patterns() {
      boolean partly = isOpen || Words.isWithoutSpaces(words.getLast());
      List<String> patterns = new ArrayList<>();
      patterns.add(
          (Words.isWithoutSpaces(words.getFirst()) ? "" : " ")
              + String.join(" ", words)
              + (partly ? "" : " "));
      otherForms.forEach(form -> patterns.add(" " + String.join(" ", form) + " "));
      return patterns;
    }

    boolean isIn(String normalized) {
      return patterns().stream().anyMatch(pattern -> find(normalized, pattern, 0) >= 0);
    }

    /** Skips longer numbers: 10.0.4.120 is not 10.0.4.12, but 10:30am is 10:30. */
    private int find(String normalized, String pattern, int from) {
      boolean endsWithNumber =
          words.size() > 1
              && !pattern.endsWith(" ")
              && words.getLast().chars().allMatch(Character::isDigit);
      int at = normalized.indexOf(pattern, from);
      while (endsWithNumber
          && at >= 0
          && Character.isDigit(normalized.charAt(at + pattern.length()))) {
        at = normalized.indexOf(pattern, at + 1);
      }
      return at;
    }

    /** Adds the first matches. The beginning of a word matches the whole word. */
    private void addMatches(String normalized, List<Match> matches) {
      boolean endsAnywhere = Words.isWithoutSpaces(words.getLast());
      for (String pattern : patterns()) {
        int at = find(normalized, pattern, 0);
        for (int count = 0; at >= 0 && count < Match.MAX_PER_TEXT; count++) {
          int start = pattern.startsWith(" ") ? at + 1 : at;
          int end =
              endsAnywhere
                  ? at + pattern.length()
                  : normalized.indexOf(' ', at + pattern.length() - 1);
          matches.add(new Match(start, end));
          at = find(normalized, pattern, end);
        }
      }
    }
  }

  /**
   * A term of the index.
   *
   * @param isBeginning whether it stands for all longer terms, too
   * @param otherForms whole terms that may stand in its place
   */
  record Term(String text, boolean isBeginning, List<String> otherForms) {
    Term(String text, boolean isBeginning) {
      this(text, isBeginning, List.of());
    }

    /** Returns this term and its other forms, each as a term. */
    List<Term> alternatives() {
      List<Term> all = new ArrayList<>(List.of(new Term(text, isBeginning)));
      otherForms.forEach(form -> all.add(new Term(form, false)));
      return all;
    }
  }

  static final String QUOTES = "\"“”„‟«»";

  private static final Pattern QUOTE = Pattern.compile("[" + QUOTES + "]");

  /** Includes the punctuation that Chinese and Japanese use without a space. */
  private static final Pattern SPACE = Pattern.compile("(?U)[\\s、。，；]+");

  /** Parses words and phrases in quotes. Nothing else has a special meaning. */
  static Wanted of(String text) {
    List<Phrase> phrases = new ArrayList<>();
    String[] parts = QUOTE.split(text, -1);
    for (int i = 0; i < parts.length; i++) {
      List<String> words = Words.of(Words.normalized(parts[i]));
      if (words.isEmpty()) {
        continue;
      }
      // Too many words begin with the same letter.
      boolean isOpen = i == parts.length - 1 && words.getLast().length() > 1;
      if (i % 2 == 1) {
        phrases.add(new Phrase(words, isOpen, List.of()));
      } else {
        List<List<String>> groups = groups(parts[i]);
        for (int g = 0; g < groups.size(); g++) {
          phrases.add(Phrase.unquoted(groups.get(g), isOpen && g == groups.size() - 1));
        }
      }
    }
    return new Wanted(List.copyOf(phrases));
  }

  /** Groups the words that no space separates, except in scripts that don't use spaces. */
  private static List<List<String>> groups(String text) {
    List<List<String>> groups = new ArrayList<>();
    for (String typed : SPACE.split(text)) {
      boolean continues = false;
      for (String word : Words.of(Words.normalized(typed))) {
        if (!continues || Words.isWithoutSpaces(word)) {
          groups.add(new ArrayList<>());
        }
        groups.getLast().add(word);
        continues = !Words.isWithoutSpaces(word);
      }
    }
    return groups;
  }

  /** Returns whether each phrase is in the text or in the name of one of the files. */
  boolean matches(String text, List<String> fileNames) {
    List<String> normalized = Words.normalized(text, fileNames);
    return phrases.stream().allMatch(phrase -> normalized.stream().anyMatch(phrase::isIn));
  }

  /** Returns where the phrases are in a normalized text, in no order. */
  List<Match> matchesIn(String normalized) {
    List<Match> matches = new ArrayList<>();
    phrases.forEach(phrase -> phrase.addMatches(normalized, matches));
    return matches;
  }

  /** Returns the terms that every matching message has, in one of their forms. */
  List<Term> terms() {
    List<Term> terms = new ArrayList<>();
    for (Phrase phrase : phrases) {
      for (int i = 0; i < phrase.words().size(); i++) {
        String word = phrase.words().get(i);
        List<String> own = new ArrayList<>();
        Words.addTerms(word, own);
        boolean isBeginning =
            phrase.isOpen() && i == phrase.words().size() - 1 && !Words.isWithoutSpaces(word);
        int at = i;
        List<String> forms =
            phrase.otherForms().stream().map(f -> f.get(at)).filter(f -> !f.equals(word)).toList();
        own.forEach(term -> terms.add(new Term(term, isBeginning, forms)));
      }
    }
    return terms;
  }
}
