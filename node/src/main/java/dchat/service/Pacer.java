package dchat.service;

import dchat.raft.SendWindow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when this node proposes the next part of a file. A message can't overtake the parts
 * before it in the log. So only as many are in flight as fill the line, evenly spaced, and the rest
 * wait here. All uploads of a node take turns. Thread-safe.
 */
public final class Pacer {
  /** Parts may take a fifth longer than on an empty line. Messages wait in the same queue. */
  private static final double GAIN = 1.2;

  /** The most parts in flight. */
  public static final int MAX_PARTS = 32;

  private record Waiter(int bytes, CompletableFuture<Permit> permit) {}

  private final int partBytes;
  private final LongSupplier term;
  private final LongSupplier nanos;
  private final LongFunction<Executor> delayed;
  private final Deque<Waiter> waiters = new ArrayDeque<>();

  private SendWindow window;
  private long windowTerm;
  private long latestNanos;
  private long nextNanos;
  private boolean isTimerSet;

  /**
   * @param partBytes the size of all parts but a file's last
   * @param term the current term; another leader is behind another line
   */
  public Pacer(int partBytes, LongSupplier term) {
    this(
        partBytes,
        term,
        System::nanoTime,
        delay -> CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS));
  }

  /**
   * @param delayed returns an executor that waits for that many nanoseconds
   */
  Pacer(int partBytes, LongSupplier term, LongSupplier nanos, LongFunction<Executor> delayed) {
    this.partBytes = partBytes;
    this.term = term;
    this.nanos = nanos;
    this.delayed = delayed;
    this.window = newWindow();
    this.nextNanos = nanos.getAsLong();
  }

  private SendWindow newWindow() {
    return new SendWindow(partBytes, MAX_PARTS * partBytes, GAIN);
  }

  /**
   * Proposes a part of that size when it is its turn.
   *
   * @return completes as soon as the part is in flight, with its future result
   */
  public <T> CompletionStage<CompletionStage<T>> start(
      int bytes, Supplier<CompletionStage<T>> propose) {
    return acquire(bytes)
        .thenApply(
            permit ->
                CompletableFuture.completedFuture(propose)
                    .thenCompose(Supplier::get)
                    .whenComplete((result, failure) -> permit.release(failure == null)));
  }

  private CompletionStage<Permit> acquire(int bytes) {
    var permit = new CompletableFuture<Permit>();
    change(() -> waiters.add(new Waiter(bytes, permit)));
    return permit;
  }

  /** The right to have one part in flight. */
  private final class Permit {
    private final SendWindow counting;
    private final SendWindow.Sent sent;

    private Permit(int bytes, long nowNanos) {
      this.counting = window;
      this.sent = window.sent(bytes, nowNanos);
    }

    /** Must be called once, when the part is stored or has failed. */
    void release(boolean stored) {
      change(
          () -> {
            // A smaller part is faster, and would make all others look queued.
            if (stored && sent.bytes() == partBytes) {
              long now = nanos.getAsLong();
              counting.answered(sent, now);
              latestNanos = now - sent.nanos();
            } else {
              counting.dropped(sent);
            }
          });
    }
  }

  /** Changes the state under the lock, and then lets the admitted parts go on without it. */
  private void change(Runnable change) {
    List<Runnable> admitted = new ArrayList<>();
    synchronized (this) {
      change.run();
      followLeader();
      while (!waiters.isEmpty() && window.hasRoom() && isDue()) {
        Waiter waiter = waiters.remove();
        Permit permit = admit(waiter.bytes());
        admitted.add(() -> waiter.permit().complete(permit));
      }
    }
    admitted.forEach(Runnable::run);
  }

  private void followLeader() {
    long current = term.getAsLong();
    if (current != windowTerm) {
      windowTerm = current;
      window = newWindow();
    }
  }

  private boolean isDue() {
    long remaining = nextNanos - nanos.getAsLong();
    if (remaining > 0 && !isTimerSet) {
      isTimerSet = true;
      delayed.apply(remaining).execute(() -> change(() -> isTimerSet = false));
    }
    return remaining <= 0;
  }

  /**
   * Spreads one window over one round trip. A part that has waited for a retransmission or an
   * election doesn't count in full.
   */
  private Permit admit(int bytes) {
    long now = nanos.getAsLong();
    long roundTrip = Math.min(latestNanos, 2 * window.shortest().toNanos());
    boolean isOneByOne = window.bytes() == partBytes;
    nextNanos = isOneByOne ? now : now + roundTrip * bytes / window.bytes();
    return new Permit(bytes, now);
  }
}
