package dchat.client.demo;

import dchat.client.api.common.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for the tour's nodes as long as they make progress. Giving up throws an {@link
 * IOException}, because slow nodes break no promise.
 */
record TourWaits(DemoCluster cluster, Supplier<StartWatch> watches) {
  private static final long LOOK_EVERY_MILLIS = 50;

  /** A promise was broken. The message says which. */
  static final class Failure extends Exception {
    Failure(String message) {
      super(message);
    }
  }

  /** Returns something that the tour waits for, if it is there. */
  interface Look<T> {
    Optional<T> get() throws InterruptedException;
  }

  /** Repeats a request until it succeeds. A rejection breaks a promise. */
  <T> T succeed(String otherwise, Supplier<Outcome<T>> request)
      throws Failure, IOException, InterruptedException {
    return switch (decide(otherwise, request)) {
      case Outcome.Done<T>(T value) -> value;
      case Outcome.Failed<T> failed -> throw new Failure(otherwise + ": " + failed.detail());
    };
  }

  /** Repeats a request until it succeeds or is rejected. */
  <T> Outcome<T> decide(String otherwise, Supplier<Outcome<T>> request)
      throws Failure, IOException, InterruptedException {
    return await(
        otherwise,
        () ->
            Optional.of(request.get())
                .filter(o -> o instanceof Outcome.Done || o instanceof Outcome.Rejected));
  }

  void until(String otherwise, BooleanSupplier isTrue)
      throws Failure, IOException, InterruptedException {
    await(otherwise, () -> Optional.of(isTrue.getAsBoolean()).filter(yes -> yes));
  }

  <T> T await(String otherwise, Look<T> look) throws Failure, IOException, InterruptedException {
    long began = System.nanoTime();
    StartWatch watch = watches.get();
    while (true) {
      Optional<T> found = look.get();
      if (found.isPresent()) {
        return found.get();
      }
      requireNoCrash();
      Duration waited = Duration.ofNanos(System.nanoTime() - began);
      if (watch.hasTimedOut(waited, cluster.cpuTime())) {
        throw new IOException(otherwise + " after " + waited.toSeconds() + " s");
      }
      Thread.sleep(LOOK_EVERY_MILLIS);
    }
  }

  void requireNoCrash() throws Failure {
    if (cluster.nodes().stream().anyMatch(DemoNode::hasDiedByItself)) {
      throw new Failure("a node ended unexpectedly");
    }
  }
}
