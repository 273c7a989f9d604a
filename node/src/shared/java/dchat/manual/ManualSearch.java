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
  private static final int EXCERPT_LENGTH = 240;
  private static final double WORDS_PER_SECTION = 100;
  private static final double WORDS_PER_PASSAGE = 20;

  /** Some pages mention nearly everything, and one is where an error message should lead. */
  private static final Map<String, Double> PAGE_WEIGHTS =
      Map.of(
          "CHANGELOG",
          0.6,
          "reference/api",
          0.6,
          "reference/cli",
          0.6,
          "integrate/api-messages",
          0.7,
          "operate/troubleshooting",
          1.3);

  /** A section, and the start of its passage that matches best. */
  public record Hit(Section section, String excerpt, double score) {}

  /** The stems of a section's words. */
  private record Entry(
      Section section, List<String> heading, List<String> topic, List<List<String>> passages) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, Integer> sectionsWith = new HashMap<>();

  public ManualSearch() {
    var stems = new Stems();
    for (String page : Manual.pagesIn("")) {
      if (!page.startsWith("develop/")) {
        List<String> topic = stems.of(Manual.description(page));
        Section.of(page, Manual.read(page).orElse("")).forEach(part -> add(part, topic, stems));
      }
    }
  }

  private void add(Section section, List<String> topic, Stems stems) {
    List<List<String>> passages = section.passages().stream().map(stems::of).toList();
    List<String> heading = stems.of(section.heading());
    entries.add(new Entry(section, heading, topic, passages));
    Set<String> all = passages.stream().flatMap(List::stream).collect(Collectors.toSet());
    all.addAll(heading);
    all.forEach(word -> sectionsWith.merge(word, 1, Integer::sum));
  }

  /** Returns the best sections first. */
  public List<Hit> find(String question) {
    Map<String, Double> weights =
        new Stems()
            .of(question).stream().distinct().collect(Collectors.toMap(w -> w, this::rarity));
    return entries.stream()
        .map(entry -> rate(entry, weights))
        .filter(hit -> hit.score() > 0)
        .sorted(Comparator.comparingDouble(Hit::score).reversed())
        .limit(MAX_HITS)
        .toList();
  }

  private double rarity(String word) {
    return Math.log(1 + (double) entries.size() / sectionsWith.getOrDefault(word, 1));
  }

  private static Hit rate(Entry entry, Map<String, Double> weights) {
    Map<String, Integer> counts = new HashMap<>();
    int length = 0;
    String excerpt = "";
    double best = 0;
    for (int i = 0; i < entry.passages().size(); i++) {
      List<String> passage = entry.passages().get(i);
      passage.stream().filter(weights::containsKey).forEach(w -> counts.merge(w, 1, Integer::sum));
      length += passage.size();
      double weight =
          weightOf(passage, weights) * (0.5 + 1 / (1 + passage.size() / WORDS_PER_PASSAGE));
      if (i == 0 || weight > best) {
        best = weight;
        excerpt = entry.section().passages().get(i);
      }
    }
    // A heading counts more if it says little else.
    double score =
        best + weightOf(entry.heading(), weights) * (0.5 + matchingShare(entry.heading(), weights));
    score += weightOf(entry.topic(), weights) * (entry.section().isIntroduction() ? 1.5 : 1);
    for (Map.Entry<String, Integer> count : counts.entrySet()) {
      double share = count.getValue() / (count.getValue() + 0.5 + length / WORDS_PER_SECTION);
      score += share * weights.get(count.getKey());
    }
    score *= PAGE_WEIGHTS.getOrDefault(entry.section().page(), 1.0);
    return new Hit(entry.section(), shortened(excerpt), score);
  }

  private static double matchingShare(List<String> words, Map<String, Double> weights) {
    return words.stream().mapToInt(word -> weights.containsKey(word) ? 1 : 0).average().orElse(0);
  }

  private static double weightOf(List<String> words, Map<String, Double> weights) {
    return words.stream().filter(weights::containsKey).distinct().mapToDouble(weights::get).sum();
  }

  private static String shortened(String text) {
    return text.length() <= EXCERPT_LENGTH
        ? text
        : text.substring(0, text.lastIndexOf(' ', EXCERPT_LENGTH) + 1) + "...";
  }
}
