package dchat.chat.event;

import dchat.chat.ChatListener;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events to any number of readers. Each reader requests the events after its own position.
 * Recent events come from a ring buffer in memory, older ones from the tables. If there are no new
 * events, the reader waits for the next one: it is delivered at once after a quiet moment, and
 * otherwise together with others, because waking a thousand readers costs as much for one event as
 * for five. A crowd of readers is woken in small groups. Thread-safe.
 *
 * @param <F> the rendered form of an event, created once for all readers; immutable
 */
public final class EventFeed<F> implements ChatListener {
  private static final Logger LOG = LoggerFactory.getLogger(EventFeed.class);

  /**
   * How many readers are woken at once. Requests and messages between nodes share their threads,
   * and each of their steps would otherwise wait until the whole crowd is served.
   */
  public static final int GROUP = 32;

  /**
   * Where and when the feed does its work.
   *
   * @param blocking reads the tables and answers readers
   * @param afterReaders same as {@code blocking}, but once the woken readers have had their turn
   * @param later same as {@code blocking}, but with a short delay in which more events may arrive
   */
  public record Threads(Executor blocking, Executor afterReaders, Executor later) {}

  /**
   * Limits of the shared memory.
   *
   * @param ringEvents maximum number of events in memory, at least 1
   * @param ringCharacters approximate maximum of characters in memory
   * @param batchCharacters approximate maximum of characters in one answer
   */
  public record Limits(int ringEvents, int ringCharacters, int batchCharacters) {
    public static final Limits DEFAULT = new Limits(4096, 8 * 1024 * 1024, 64 * 1024);
  }

  /**
   * The events after the reader's position, up to {@code cursor}.
   *
   * @param frames in order; at least one if the reader waits
   * @param cursor the position to ask for next
   */
  public record Batch<F>(List<F> frames, long cursor) {}

  private final PublicHistory queries;
  private final Threads threads;
  private final Limits limits;
  private final Function<Event, Optional<F>> render;

  private final Object lock = new Object();
  // Guarded by lock, like the position of each waiting reader.
  private final EventRing<Optional<F>> ring;
  private final Set<Waiter<F>> waiters = new LinkedHashSet<>();
  private boolean servingWaiters;

  /** Compared by identity, because two readers may have the same position. */
  private static final class Waiter<F> {
    final CompletableFuture<Batch<F>> answer = new CompletableFuture<>();
    final int max;
    final OptionalLong account;
    final boolean waits;
    long after;

    Waiter(long after, int max, OptionalLong account, boolean waits) {
      this.waits = waits;
      this.after = after;
      this.max = max;
      this.account = account;
    }
  }

  /**
   * Starts with the events that are stored now. Register it as the state machine's listener before
   * any further batch is applied.
   */
  public EventFeed(
      PublicHistory queries, Threads threads, Limits limits, Function<Event, F> render) {
    this.queries = queries;
    this.threads = threads;
    this.limits = limits;
    this.render = event -> rendered(event, render);
    ring =
        new EventRing<>(
            limits.ringEvents(), limits.ringCharacters(), this.render, queries.appliedIndex());
  }

  /** Leaves out an event that can't be rendered, so that readers get the events after it. */
  private static <F> Optional<F> rendered(Event event, Function<Event, F> render) {
    try {
      return Optional.of(render.apply(event));
    } catch (RuntimeException e) {
      LOG.error("event {} can't be sent to clients", event.index(), e);
      return Optional.empty();
    }
  }

  /**
   * Requests the events after {@code after}, which may be higher than this node's last index.
   * Cancel the result to withdraw the request.
   *
   * @param max maximum number of events, at least 1
   * @return completes at once if such events are in memory, and exceptionally if the tables can't
   *     be read
   */
  public CompletableFuture<Batch<F>> after(long after, int max) {
    return after(after, max, OptionalLong.empty());
  }

  /**
   * Same as the other method, but includes the private events of an account.
   *
   * @param account empty for public events only
   */
  public CompletableFuture<Batch<F>> after(long after, int max, OptionalLong account) {
    return request(new Waiter<>(after, max, account, true));
  }

  /** Same as {@link #after}, but answers with an empty batch instead of waiting for an event. */
  public CompletableFuture<Batch<F>> poll(long after, int max, OptionalLong account) {
    return request(new Waiter<>(after, max, account, false));
  }

  /** Returns a position that no event so far comes after. */
  public long last() {
    synchronized (lock) {
      return ring.last();
    }
  }

  private CompletableFuture<Batch<F>> request(Waiter<F> waiter) {
    waiter.answer.whenComplete((batch, failure) -> forget(waiter));
    serve(waiter);
    return waiter.answer;
  }

  /** Returns how many readers are waiting. */
  public int waiting() {
    synchronized (lock) {
      return waiters.size();
    }
  }

  /** Returns a number that changes whenever earlier events are deleted, edited or hidden. */
  public long earlierChanges() {
    synchronized (lock) {
      return ring.earlierChanges();
    }
  }

  @Override
  public void onApplied(long appliedIndex, List<Event> events) {
    boolean serve;
    synchronized (lock) {
      events.forEach(ring::add);
      serve = !events.isEmpty() && beginsToServe();
    }
    if (serve) {
      // Use another thread, so that a thousand readers don't delay the next batch.
      runOn(threads.blocking(), this::serveWaiters);
    }
  }

  @Override
  public void onReset(long appliedIndex) {
    boolean serve;
    synchronized (lock) {
      ring.clear(appliedIndex);
      serve = beginsToServe();
    }
    if (serve) {
      runOn(threads.blocking(), this::serveWaiters);
    }
  }

  private boolean beginsToServe() {
    boolean begins = !waiters.isEmpty() && !servingWaiters;
    servingWaiters |= begins;
    return begins;
  }

  private static void runOn(Executor executor, Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      // The node is stopping.
    }
  }

  private void serveWaiters() {
    List<Waiter<F>> ready = new ArrayList<>();
    synchronized (lock) {
      for (Iterator<Waiter<F>> each = waiters.iterator(); each.hasNext(); ) {
        Waiter<F> waiter = each.next();
        if (waiter.after < ring.last()) {
          each.remove();
          ready.add(waiter);
        }
      }
      servingWaiters = !ready.isEmpty();
    }
    if (!ready.isEmpty()) {
      serveGroup(ready.iterator());
    }
  }

  private void serveGroup(Iterator<Waiter<F>> ready) {
    try {
      for (int served = 0; served < GROUP && ready.hasNext(); served++) {
        serve(ready.next());
      }
    } finally {
      if (ready.hasNext()) {
        runOn(threads.afterReaders(), () -> serveGroup(ready));
      } else {
        runOn(threads.later(), this::serveWaiters);
      }
    }
  }

  private void serve(Waiter<F> waiter) {
    List<EventRing.Slot<Optional<F>>> slice = List.of();
    long floor;
    synchronized (lock) {
      if (waiter.answer.isDone()) {
        return;
      }
      floor = ring.floor();
      if (waiter.after >= floor) {
        slice = ring.slice(waiter.after, waiter.max, limits.batchCharacters(), waiter.account);
        if (slice.isEmpty()) {
          // The reader may not see the remaining events.
          waiter.after = Math.max(waiter.after, ring.last());
          if (waiter.waits) {
            waiters.add(waiter);
            return;
          }
        }
      }
    }
    if (slice.isEmpty() && waiter.after >= floor) {
      waiter.answer.complete(new Batch<>(List.of(), waiter.after));
    } else if (slice.isEmpty()) {
      readTables(waiter, floor);
    } else {
      answer(waiter, slice.stream().map(EventRing.Slot::frame), slice.getLast().index());
    }
  }

  /** Answers with these events. If none can be rendered, continues after them. */
  private void answer(Waiter<F> waiter, Stream<Optional<F>> events, long cursor) {
    List<F> frames = events.flatMap(Optional::stream).toList();
    if (frames.isEmpty()) {
      waiter.after = cursor;
      serve(waiter);
    } else {
      waiter.answer.complete(new Batch<>(frames, cursor));
    }
  }

  private void readTables(Waiter<F> waiter, long floor) {
    try {
      threads.blocking().execute(() -> serveFromTables(waiter, floor));
    } catch (RejectedExecutionException e) {
      waiter.answer.completeExceptionally(e);
    }
  }

  /**
   * @param floor the ring's floor at the time of the request; the tables contained all events up to
   *     it
   */
  private void serveFromTables(Waiter<F> waiter, long floor) {
    try {
      // Later events are in the ring, with those that no table contains.
      List<Event> next =
          queries.eventsAfter(waiter.after, waiter.max, waiter.account).stream()
              .filter(event -> event.index() <= floor)
              .toList();
      if (next.isEmpty()) {
        // The tables have no event between the reader's position and the floor, so the ring has all
        // of them.
        waiter.after = floor;
        serve(waiter);
      } else {
        answer(waiter, next.stream().map(render), next.getLast().index());
      }
    } catch (RuntimeException e) {
      waiter.answer.completeExceptionally(e);
    }
  }

  private void forget(Waiter<F> waiter) {
    synchronized (lock) {
      waiters.remove(waiter);
    }
  }
}
