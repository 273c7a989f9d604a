package dchat.http.api;

import java.util.concurrent.CompletionStage;

/** Lets code on a handler's virtual thread wait for results. */
public final class Futures {
  private Futures() {}

  /** Returns the result, or throws its failure inside a {@code CompletionException}. */
  public static <T> T await(CompletionStage<T> result) {
    assert Thread.currentThread().isVirtual() : "waiting would block a dispatcher";
    return result.toCompletableFuture().join();
  }
}
