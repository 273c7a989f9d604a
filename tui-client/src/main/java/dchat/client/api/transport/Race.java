package dchat.client.api.transport;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Probes several servers at once and picks one. It compares them with each other, never with a
 * fixed time, because a slow connection delays them all.
 */
final class Race {
  /** How much later than another one the present server may answer. */
  private static final Duration AFTER_READY = Duration.ofMillis(400);

  /** A server that is cut off may be much nearer than those that work. */
  private static final Duration AFTER_NOT_READY = Duration.ofSeconds(1);

  /** What a probe of {@code /ready} has shown, the worst first. */
  enum State {
    SILENT,
    NOT_READY,
    READY
  }

  private Race() {}

  /**
   * Returns the first candidate, unless another one is in a better state, or answers much sooner.
   * Returns empty if none answers.
   *
   * @param probe must complete normally, within its own timeout
   */
  static <T> Optional<T> winner(List<T> candidates, Function<T, CompletableFuture<State>> probe)
      throws InterruptedException {
    T incumbent = candidates.getFirst();
    long began = System.nanoTime();
    BlockingQueue<Map.Entry<T, State>> results = new LinkedBlockingQueue<>();
    candidates.forEach(one -> probe.apply(one).thenAccept(s -> results.add(Map.entry(one, s))));
    Map.Entry<T, State> best = Map.entry(incumbent, State.SILENT);
    boolean hasIncumbentEnded = false;
    long endNanos = began + Duration.ofMinutes(1).toNanos();
    for (int left = candidates.size(); left > 0; left--) {
      Map.Entry<T, State> next = results.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (next == null) {
        break;
      }
      if (next.getValue().compareTo(best.getValue()) > 0) {
        long now = System.nanoTime();
        Duration least = next.getValue() == State.READY ? AFTER_READY : AFTER_NOT_READY;
        endNanos = now + Math.max(least.toNanos(), (now - began) / 2);
      }
      boolean isIncumbent = next.getKey().equals(incumbent);
      hasIncumbentEnded |= isIncumbent;
      int order = next.getValue().compareTo(best.getValue());
      if (order > 0 || order == 0 && isIncumbent) {
        best = next;
      }
      if (hasIncumbentEnded && best.getValue() == State.READY) {
        break;
      }
    }
    return best.getValue() == State.SILENT ? Optional.empty() : Optional.of(best.getKey());
  }
}
