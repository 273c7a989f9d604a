package dchat.http.leak;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The random choices of one step of a history. A step chooses the same things if other steps are
 * left out, so a history can be shortened.
 */
final class LeakDice {
  private final SplittableRandom random;

  LeakDice(long seed, int step) {
    random = new SplittableRandom(new SplittableRandom(seed).nextLong() + step);
  }

  int below(int bound) {
    return (int) (random.nextDouble() * bound);
  }

  boolean percent(int chance) {
    return below(100) < chance;
  }

  /** Chooses by the names of the candidates, and not by their positions. */
  <T> Optional<T> any(Stream<T> candidates) {
    long salt = random.nextLong();
    return candidates.min(
        Comparator.comparingLong(
            one -> new SplittableRandom(salt + one.toString().hashCode()).nextLong()));
  }

  <T> T of(Collection<T> candidates) {
    return any(candidates.stream()).orElseThrow();
  }

  String of(String... candidates) {
    return of(List.of(candidates));
  }
}
