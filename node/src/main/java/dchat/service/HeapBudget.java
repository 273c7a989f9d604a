package dchat.service;

import dchat.raft.LogSpace;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The part of the heap that requests borrow for whatever an idle connection doesn't hold. It
 * includes the part of the log's share that the log isn't using. Thread-safe.
 */
public final class HeapBudget implements LogSpace {
  /**
   * What memory is borrowed for, the least urgent first. A use and all before it may together take
   * only a part of the budget, so that they can't starve the later ones.
   */
  public enum Use {
    /** An upload, a download or an export. */
    TRANSFER(4),
    /** Bytes that wait for their reader. */
    ANSWER(6),
    /** A read whose answer has no known size yet. */
    QUERY(7),
    /** Bytes that a client has sent. */
    MESSAGE(8);

    private final int eighths;

    Use(int eighths) {
      this.eighths = eighths;
    }
  }

  /**
   * Sizes in bytes.
   *
   * @param own what can be borrowed while the log is full
   * @param log the log's share
   * @param lendable the part of that share that the log needs only while a peer is behind
   */
  public record Size(long own, long log, long lendable) {}

  private record Waiter(Loan loan, Use use, long bytes, CompletableFuture<Boolean> granted) {}

  private static final Use[] USES = Use.values();

  private final Size size;
  private final Function<Duration, Executor> delayed;
  private final long[] borrowed = new long[USES.length];
  private final List<Set<Waiter>> waiting =
      Stream.of(USES).<Set<Waiter>>map(_ -> new LinkedHashSet<>()).toList();
  private long logBytes;

  public HeapBudget(Size size) {
    this(size, delay -> CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS));
  }

  /**
   * @param delayed returns an executor that waits for that long, and uses another thread
   */
  HeapBudget(Size size, Function<Duration, Executor> delayed) {
    this.size = size;
    this.delayed = delayed;
  }

  /** Returns an empty loan. */
  public Loan loan() {
    return new Loan();
  }

  @Override
  public synchronized void use(long bytes) {
    logBytes = bytes;
    grantWaiting();
  }

  /**
   * A transfer is never cut, so the log does without what it has lent until that comes back. It
   * also leaves the more urgent uses their shares.
   */
  @Override
  public synchronized long limit() {
    long needed = 0;
    for (Use use : USES) {
      needed = Math.max(needed, borrowedUpTo(use) * 8 / use.eighths);
    }
    return size.log() - Math.clamp(needed - size.own(), 0, size.lendable());
  }

  /** Returns whether more is waiting for this use than can be borrowed at once. */
  public synchronized boolean hasLongQueue(Use use) {
    return waiting.get(use.ordinal()).stream().mapToLong(Waiter::bytes).sum() > share(use);
  }

  /** Returns the part of the budget that is borrowed. It exceeds 1 after an overdraft. */
  public synchronized double usage() {
    return (double) borrowedUpTo(Use.MESSAGE) / share(Use.MESSAGE);
  }

  private long share(Use use) {
    return (size.own() + Math.clamp(size.log() - logBytes, 0, size.lendable())) / 8 * use.eighths;
  }

  private long borrowedUpTo(Use use) {
    long sum = 0;
    for (int i = 0; i <= use.ordinal(); i++) {
      sum += borrowed[i];
    }
    return sum;
  }

  private void grantWaiting() {
    for (Set<Waiter> queue : waiting.reversed()) {
      for (Iterator<Waiter> each = queue.iterator(); each.hasNext(); ) {
        Waiter first = each.next();
        if (!first.loan().isClosed && !first.loan().fits(first.use(), first.bytes())) {
          break;
        }
        each.remove();
        boolean granted = first.loan().set(first.use(), first.bytes());
        // Its request must run neither under this lock nor on the thread of consensus.
        delayed.apply(Duration.ZERO).execute(() -> first.granted().complete(granted));
      }
    }
  }

  private void giveUp(Waiter waiter) {
    synchronized (this) {
      if (!waiting.get(waiter.use().ordinal()).remove(waiter)) {
        return;
      }
      grantWaiting();
    }
    waiter.granted().complete(false);
  }

  /** One amount of borrowed memory. Each method replaces the amount and its use. */
  public final class Loan {
    private Use use = Use.MESSAGE;
    private long bytes;
    private boolean isClosed;

    private Loan() {}

    /** Borrows memory that isn't allocated yet. Changes nothing if it doesn't fit. */
    public boolean tryBorrow(Use wanted, long wantedBytes) {
      synchronized (HeapBudget.this) {
        return fits(wanted, wantedBytes) && change(wanted, wantedBytes);
      }
    }

    /** Waits in line for the memory. Completes with false if it doesn't fit in time. */
    public CompletionStage<Boolean> borrow(Use wanted, long wantedBytes, Duration within) {
      var waiter = new Waiter(this, wanted, wantedBytes, new CompletableFuture<>());
      synchronized (HeapBudget.this) {
        Set<Waiter> queue = waiting.get(wanted.ordinal());
        if (wantedBytes == 0 || queue.isEmpty() && fits(wanted, wantedBytes)) {
          return CompletableFuture.completedFuture(change(wanted, wantedBytes));
        }
        queue.add(waiter);
      }
      delayed.apply(within).execute(() -> giveUp(waiter));
      return waiter.granted();
    }

    /**
     * Borrows memory for an answer that exists already, unless other answers have used up their
     * share. A very large one needs only a quarter of that, or it could never be sent.
     */
    public boolean tryKeep(long answerBytes) {
      synchronized (HeapBudget.this) {
        long share = share(Use.ANSWER);
        return others(Use.ANSWER) + Math.min(answerBytes, share / 4) <= share
            && others(Use.MESSAGE) < share(Use.MESSAGE)
            && change(Use.ANSWER, answerBytes);
      }
    }

    /** Counts memory that can't be refused any more, even if that overdraws the budget. */
    public void hold(Use held, long heldBytes) {
      synchronized (HeapBudget.this) {
        change(held, heldBytes);
      }
    }

    /** Returns the memory. The loan can be used again. */
    public void release() {
      hold(Use.MESSAGE, 0);
    }

    /** Returns the memory, and refuses any that work in progress still asks for. */
    public void close() {
      synchronized (HeapBudget.this) {
        set(use, 0);
        isClosed = true;
        grantWaiting();
      }
    }

    private boolean fits(Use wanted, long wantedBytes) {
      for (int i = wanted.ordinal(); i < USES.length; i++) {
        if (others(USES[i]) + wantedBytes > share(USES[i])) {
          return false;
        }
      }
      return true;
    }

    private long others(Use upTo) {
      return borrowedUpTo(upTo) - (use.compareTo(upTo) <= 0 ? bytes : 0);
    }

    private boolean change(Use newUse, long newBytes) {
      boolean frees = newBytes < bytes || newUse != use && bytes > 0;
      boolean isChanged = set(newUse, newBytes);
      if (frees) {
        grantWaiting();
      }
      return isChanged;
    }

    private boolean set(Use newUse, long newBytes) {
      if (!isClosed) {
        borrowed[use.ordinal()] -= bytes;
        borrowed[newUse.ordinal()] += newBytes;
        use = newUse;
        bytes = newBytes;
      }
      return !isClosed;
    }
  }
}
