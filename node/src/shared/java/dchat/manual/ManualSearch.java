package dchat.manual;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the sections of the manual that best answer a question, for {@code /help/} and {@code dchat
 * manual}. It leaves out the pages for contributors.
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

  /** Some pages mention nearly everything, and one is where an error message should lead. */
  private static final Map<String, Double> PAGE_WEIGHTS =
      Map.of(
          "CHANGELOG", 0.6,
          "reference/api", 0.6,
          "reference/cli", 0.6,
          "integrate/api-messages", 0.7,
          "operate/troubleshooting", 1.3);

  /** A section, and the start of its passage that matches best. */
  public record Hit(Section section, String excerpt) {}

  /** The stems of a section's words. */
  private record Entry(
      Section section, Set<String> heading, Set<String> topic, List<Set<String>> passages) {}

  private record Word(String stem, double weight) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, Integer> sectionsWith = new HashMap<>();

  public ManualSearch() {
    var stems = new Stems();
    for (String page : Manual.pagesIn("")) {
      if (!page.startsWith("develop/")) {
        Set<String> topic = stems.of(Manual.description(page));
        Section.of(page, Manual.read(page).orElse("")).forEach(part -> add(part, topic, stems));
      }
    }
  }

  private void add(Section section, Set<String> topic, Stems stems) {
    List<Set<String>> passages = section.passages().stream().map(stems::of).toList();
    Set<String> heading = stems.of(section.heading());
    entries.add(new Entry(section, heading, topic, passages));
    Set<String> all = passages.stream().flatMap(Set::stream).collect(Collectors.toSet());
    all.addAll(heading);
    all.addAll(section.isIntroduction() ? topic : Set.of());
    all.forEach(word -> sectionsWith.merge(word, 1, Integer::sum));
  }

  /** Returns the best sections first. Of a long question, only the rarest words count. */
  public List<Hit> find(String question) {
    List<Word> words =
        new Stems()
            .of(question).stream()
                .filter(sectionsWith::containsKey)
                .map(stem -> new Word(stem, rarity(stem)))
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

  private double rarity(String stem) {
    return Math.log(1 + (double) entries.size() / sectionsWith.get(stem));
  }

  private static double score(Entry entry, List<Word> words) {
    double best = 0;
    int length = 0;
    for (Set<String> passage : entry.passages()) {
      double brevity = 0.5 + 1 / (1 + passage.size() / WORDS_PER_PASSAGE);
      best = Math.max(best, weightIn(passage, words) * brevity);
      length += passage.size();
    }
    double score =
        best + weightIn(entry.topic(), words) * (entry.section().isIntroduction() ? 1.5 : 1);
    for (Word word : best > 0 ? words : List.<Word>of()) {
      long count = entry.passages().stream().filter(stems -> stems.contains(word.stem())).count();
      score += word.weight() * count / (count + 0.5 + length / WORDS_PER_SECTION);
    }
    // A heading counts more if it says little else.
    double inHeading = words.stream().filter(word -> entry.heading().contains(word.stem())).count();
    score +=
        weightIn(entry.heading(), words) * (0.5 + inHeading / Math.max(1, entry.heading().size()));
    return score * PAGE_WEIGHTS.getOrDefault(entry.section().page(), 1.0);
  }

  private static double weightIn(Set<String> stems, List<Word> words) {
    double sum = 0;
    for (Word word : words) {
      sum += stems.contains(word.stem()) ? word.weight() : 0;
    }
    return sum;
  }

  private static String excerpt(Entry entry, List<Word> words) {
    String text =
        entry.passages().stream()
            .max(Comparator.comparingDouble(passage -> weightIn(passage, words)))
            .map(best -> entry.section().passages().get(entry.passages().indexOf(best)))
            .orElse("");
    return text.length() <= EXCERPT_LENGTH
        ? text
        : text.substring(0, text.lastIndexOf(' ', EXCERPT_LENGTH) + 1) + "...";
  }
}
