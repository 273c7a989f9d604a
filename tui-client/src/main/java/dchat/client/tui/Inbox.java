package dchat.client.tui;

import dchat.client.tui.model.Msg;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Messages for the thread that owns the model. Keys come first, so that the reader never waits
 * behind thousands of events.
 */
final class Inbox {
  private final Queue<Msg> keys = new ConcurrentLinkedQueue<>();
  private final Queue<Msg> others = new ConcurrentLinkedQueue<>();
  private final Semaphore waiting = new Semaphore(0);

  /** Used only by the thread that takes the messages. */
  private boolean typed;

  void addKey(Msg key) {
    keys.add(key);
    waiting.release();
  }

  void add(Msg message) {
    others.add(message);
    waiting.release();
  }

  /** Returns whether keys were taken since the last call, and no further one is waiting. */
  boolean hasTypingPaused() {
    boolean paused = typed && keys.isEmpty();
    typed &= !paused;
    return paused;
  }

  /** Returns the next message, or empty if none arrives within this time. */
  Optional<Msg> next(long nanos) throws InterruptedException {
    if (!waiting.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
      return Optional.empty();
    }
    Optional<Msg> key = Optional.ofNullable(keys.poll());
    typed |= key.isPresent();
    return key.or(() -> Optional.ofNullable(others.poll()));
  }
}
