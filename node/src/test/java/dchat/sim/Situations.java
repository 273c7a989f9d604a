package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;

/** Counts what a search has reached, so that it can't pass by never testing a rule. */
public final class Situations {
  private final Map<String, Integer> counts = new TreeMap<>();

  public void count(String situation) {
    counts.merge(situation, 1, Integer::sum);
  }

  public void countIf(boolean isReached, String situation) {
    if (isReached) {
      count(situation);
    }
  }

  /**
   * Fails unless each situation was reached. Only the gate's seeds have to reach them all.
   *
   * @param seedProperties the prefix of the system properties that choose other seeds
   * @param situations separated by semicolons or line breaks
   */
  public void require(String seedProperties, String situations) {
    if (Boolean.getBoolean("dchat.situations")) {
      counts.forEach((situation, count) -> System.out.printf("%7d %s%n", count, situation));
    }
    if (System.getProperties().stringPropertyNames().stream()
        .noneMatch(name -> name.startsWith(seedProperties))) {
      assertThat(situations.strip().split("\\s*[;\n]\\s*"))
          .filteredOn(situation -> !counts.containsKey(situation))
          .as("situations that no seed has reached")
          .isEmpty();
    }
  }
}
