package dchat.manual;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the sections of the manual that best answer a question, for {@code /help/} and {@code dchat
 * manual}. Only the client's jar has the pages for contributors.
 *
 * <p>A word counts more the fewer sections contain it. It counts in a section's heading, in its
 * text (as in BM25), again in its best passage, and in the page's line in the index. That line is
 * the place for other words that people search a page by.
 */
public final class ManualSearch {
  private static final int MAX_HITS = 10;
  private static final int MAX_WORDS = 16;
  private static final int EXCERPT_LENGTH = 240;
  private static final double WORDS_PER_SECTION = 100;
  private static final double WORDS_PER_PASSAGE = 20;
  private static final double SYNONYM_WEIGHT = 0.75;

  /**
   * The weights of pages, by the start of their names; two that match multiply. Most readers chat
   * in a browser, some pages mention nearly everything, and one is where an error message should
   * lead.
   */
  private static final Map<String, Double> PAGE_WEIGHTS =
      Map.of(
          "using/", 1.3,
          "using/terminal", 0.85,
          "using/demo", 0.7,
          "operate/troubleshooting", 1.1,
          "integrate/api", 0.7,
          "k8s/", 0.85,
          "reference/api", 0.5,
          "reference/cli", 0.6,
          "CHANGELOG", 0.5,
          "develop/", 0.3);

  /** A section, and the part of its text that matches best. */
  public record Hit(Section section, String excerpt) {}

  /** The stems of a section's words. */
  private record Entry(
      Section section,
      Set<String> heading,
      Set<String> topic,
      List<Set<String>> passages,
      Set<String> all) {}

  /** A word of the question. Its synonyms include its own stem. */
  private record Word(String stem, Set<String> synonyms, double weight) {
    double matchIn(Set<String> stems) {
      return stems.contains(stem)
          ? 1
          : synonyms.stream().anyMatch(stems::contains) ? SYNONYM_WEIGHT : 0;
    }
  }

  private final List<Entry> entries = new ArrayList<>();
  private final Synonyms synonyms = new Synonyms(new Stems());

  public ManualSearch() {
    var stems = new Stems();
    for (String page : Manual.pages()) {
      Set<String> topic = stems.of(Manual.description(page));
      Section.of(page, Manual.read(page).orElse("")).forEach(part -> add(part, topic, stems));
    }
  }

  private void add(Section section, Set<String> topic, Stems stems) {
    List<Set<String>> passages = section.passages().stream().map(stems::of).toList();
    Set<String> heading = stems.of(section.heading());
    Set<String> all = passages.stream().flatMap(Set::stream).collect(Collectors.toSet());
    all.addAll(heading);
    all.addAll(topic);
    entries.add(new Entry(section, heading, topic, passages, Set.copyOf(all)));
  }

  /** Returns the best sections first. Of a long question, only the rarest words count. */
  public List<Hit> find(String question) {
    List<Word> words =
        new Stems()
            .of(question).stream()
                .map(this::word)
                .filter(word -> word.weight() > 0)
                .sorted(
                    Comparator.comparingDouble(Word::weight).reversed().thenComparing(Word::stem))
                .limit(MAX_WORDS)
                .toList();
    return entries.stream()
        .map(entry -> Map.entry(entry, score(entry, words)))
        .filter(scored -> scored.getValue() > 0)
        .sorted(Map.Entry.<Entry, Double>comparingByValue().reversed())
        .limit(MAX_HITS)
        .map(scored -> new Hit(scored.getKey().section(), excerpt(scored.getKey(), words)))
        .toList();
  }

  private Word word(String stem) {
    var word = new Word(stem, synonyms.of(stem), 0);
    double sections = entries.stream().mapToDouble(entry -> word.matchIn(entry.all())).sum();
    double rarity = sections == 0 ? 0 : Math.log(1 + entries.size() / sections);
    return new Word(stem, word.synonyms(), rarity);
  }

  private static double score(Entry entry, List<Word> words) {
    double matched = weightIn(entry.all(), words);
    if (matched == 0) {
      return 0;
    }
    double best = 0;
    int length = 0;
    for (Set<String> passage : entry.passages()) {
      double brevity = 0.5 + 1 / (1 + passage.size() / WORDS_PER_PASSAGE);
      best = Math.max(best, weightIn(passage, words) * brevity);
      length += passage.size();
    }
    double score =
        0.8 * best
            + weightIn(entry.topic(), words) * (entry.section().isIntroduction() ? 2.25 : 1.5);
    double inHeading = 0;
    for (Word word : words) {
      double count = entry.passages().stream().mapToDouble(word::matchIn).sum();
      score += word.weight() * count / (count + 0.5 + length / WORDS_PER_SECTION);
      inHeading += word.matchIn(entry.heading());
    }
    // A heading counts more if it says little else.
    score +=
        weightIn(entry.heading(), words)
            * (1 + 2 * inHeading / Math.max(1, entry.heading().size()));
    for (Map.Entry<String, Double> pages : PAGE_WEIGHTS.entrySet()) {
      score *= entry.section().page().startsWith(pages.getKey()) ? pages.getValue() : 1;
    }
    // Prefers a section that has all the words, but only slightly, because a long one often does.
    return score * Math.pow(matched, 0.25);
  }

  private static double weightIn(Set<String> stems, List<Word> words) {
    double sum = 0;
    for (Word word : words) {
      sum += word.weight() * word.matchIn(stems);
    }
    return sum;
  }

  /** Looks for the words that the heading lacks. If there are none, the section's start is best. */
  private static String excerpt(Entry entry, List<Word> question) {
    List<Word> words = question.stream().filter(word -> word.matchIn(entry.heading()) < 1).toList();
    var stems = new Stems();
    Comparator<String> byMatch =
        Comparator.comparingDouble(part -> weightIn(stems.of(part), words));
    String text = entry.section().passages().stream().max(byMatch).orElse("");
    if (text.length() > EXCERPT_LENGTH) {
      List<String> sentences = List.of(text.split("(?<=\\.) (?=\\p{Lu})"));
      text = text.substring(text.indexOf(Collections.max(sentences, byMatch)));
    }
    return text.length() <= EXCERPT_LENGTH
        ? text
        : text.substring(0, text.lastIndexOf(' ', EXCERPT_LENGTH) + 1) + "...";
  }
}
