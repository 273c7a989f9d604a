package dchat.service;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Splits a large change. What is proposed together is applied together, within one timeout, and
 * everybody's messages wait for it. They get their turn between two portions.
 */
public final class Portions {
  private Portions() {}

  /**
   * Writes each portion when the previous one is done.
   *
   * @param write must not block; completes with whether to continue
   */
  public static <T> CompletionStage<Boolean> write(
      List<T> all, int size, Function<List<T>, CompletionStage<Boolean>> write) {
    CompletionStage<Boolean> last = CompletableFuture.completedFuture(true);
    for (List<T> next : all.stream().gather(Gatherers.windowFixed(size)).toList()) {
      last =
          last.thenCompose(ok -> ok ? write.apply(next) : CompletableFuture.completedStage(false));
    }
    return last;
  }
}
