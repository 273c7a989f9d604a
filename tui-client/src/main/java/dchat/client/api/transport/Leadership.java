package dchat.client.api.transport;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * What the terminal knows about reaching the current leader. It ends when the stream reports
 * another leader or none, or ends itself. So a late answer can't change what is known about the
 * next leader. Thread-safe.
 */
final class Leadership {
  private final CountDownLatch end = new CountDownLatch(1);
  private volatile Optional<URI> url = Optional.empty();
  private volatile boolean isOutOfReach;

  /** Returns where the last redirect has led. */
  Optional<URI> url() {
    return url;
  }

  boolean isAt(URI node) {
    return url.equals(Optional.of(node));
  }

  void redirectedTo(URI leader) {
    url = Optional.of(leader);
  }

  void forget(URI node) {
    url = url.filter(leader -> !leader.equals(node));
  }

  boolean isOutOfReach() {
    return isOutOfReach;
  }

  void cannotReach() {
    isOutOfReach = true;
  }

  /** A leader that answers in the end was only slow. */
  void answered(URI node, Answer answer) {
    if (isAt(node) && answer instanceof Answer.Certain) {
      isOutOfReach = false;
    }
  }

  void end() {
    end.countDown();
  }

  boolean hasEnded() {
    return end.getCount() == 0;
  }

  /** Returns whether it has ended within that time. */
  boolean awaitEnd(Duration timeout) throws InterruptedException {
    return end.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }
}
