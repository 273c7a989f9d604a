package dchat.client.browser;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The random choices of a walk. Each option draws its own number from the seed, the step and its
 * name. So a control that appears a moment later, or is added to the page, changes a walk only if
 * it is chosen.
 */
final class WalkChoices {
  private final long seed;
  private final Map<String, Integer> uses = new HashMap<>();
  private int step;

  WalkChoices(long seed) {
    this.seed = new SplittableRandom(seed).nextLong();
  }

  void nextStep() {
    step++;
  }

  boolean chance(String question, double probability) {
    return draw(question) < probability;
  }

  <T> T any(String question, List<T> options) {
    return options.get((int) (draw(question) * options.size()));
  }

  <T> T weighted(List<T> options, Function<T, String> name, ToDoubleFunction<T> weight) {
    ToDoubleFunction<T> rank = one -> -Math.log(draw(name.apply(one))) / weight.applyAsDouble(one);
    return options.stream().min(Comparator.comparingDouble(rank)).orElseThrow();
  }

  /** Prefers the names that have been chosen least often. */
  <T> T fresh(List<T> options, Function<T, String> name, ToDoubleFunction<T> weight) {
    ToDoubleFunction<T> wear = one -> Math.pow(1 + uses.getOrDefault(name.apply(one), 0), 2);
    T chosen = weighted(options, name, one -> weight.applyAsDouble(one) / wear.applyAsDouble(one));
    uses.merge(name.apply(chosen), 1, Integer::sum);
    return chosen;
  }

  int namesUsed() {
    return uses.size();
  }

  private double draw(String name) {
    return new SplittableRandom(seed + ((long) step << 32) + name.hashCode()).nextDouble();
  }
}
