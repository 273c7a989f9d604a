package dchat.chat.event;

import dchat.chat.ChatListener;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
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
 * <p>A stream that resumes gets the same events from memory as it would from the tables, plus those
 * that no table has. So it reads the tables up to the last entry that may have changed earlier
 * events. Changes after a stream was opened don't send it to the tables: it gets each event as it
 * was, and then the change, as a faster reader has.
 *
 * @param <F> the rendered form of an event, shared by all readers whom it doesn't mention;
 *     immutable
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
   * @param blocking answers readers, and reads their rooms after a change
   * @param afterReaders same as {@code blocking}, but once the woken readers have had their turn
   * @param later same as {@code blocking}, but with a short delay in which more events may arrive
   * @param resuming reads the tables for readers who are behind, so that the others don't wait
   */
  public record Threads(
      Executor blocking, Executor afterReaders, Executor later, Executor resuming) {}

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
  private long applied;

  /** Compared by identity, because two readers may have the same position. */
  private static final class Waiter<F> {
    final CompletableFuture<Batch<F>> answer = new CompletableFuture<>();
    final int max;
    final StreamScope scope;
    final boolean waits;
    long after;

    Waiter(long after, int max, StreamScope scope, boolean waits) {
      this.waits = waits;
      this.after = after;
      this.max = max;
      this.scope = scope;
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
    applied = queries.appliedIndex();
    ring = new EventRing<>(limits.ringEvents(), limits.ringCharacters(), this.render, applied);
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
   * @param max maximum number of events, at least 1; those of one index always come together
   * @param scope the same in all requests of a stream
   * @return completes at once if such events are in memory, and exceptionally if the tables can't
   *     be read
   */
  public CompletableFuture<Batch<F>> after(long after, int max, StreamScope scope) {
    return request(new Waiter<>(after, max, scope, true));
  }

  /** Same as {@link #after}, but answers with an empty batch instead of waiting for an event. */
  public CompletableFuture<Batch<F>> poll(long after, int max, StreamScope scope) {
    return request(new Waiter<>(after, max, scope, false));
  }

  /** Returns a position that no event so far comes after. */
  public long last() {
    synchronized (lock) {
      return ring.last();
    }
  }

  /** Returns whether all events after a position are in memory, including the unstored ones. */
  public boolean hasAllAfter(long position) {
    synchronized (lock) {
      return position >= ring.floor();
    }
  }

  /** Returns whether a batch that ends at this position shares no frames with other readers. */
  public boolean isFromTables(long cursor, StreamScope scope) {
    synchronized (lock) {
      return cursor <= Math.max(ring.floor(), scope.staleAtOpening(ring::last, ring.last()));
    }
  }

  private CompletableFuture<Batch<F>> request(Waiter<F> waiter) {
    waiter.answer.whenComplete((batch, failure) -> forget(waiter));
    waiter.scope.askedAfter(waiter.after);
    serve(waiter);
    return waiter.answer;
  }

  /** Returns how many readers are waiting. */
  public int waiting() {
    synchronized (lock) {
      return waiters.size();
    }
  }

  /** Returns a number that changes whenever guests may no longer read something. */
  public long withdrawals() {
    synchronized (lock) {
      return ring.withdrawals();
    }
  }

  @Override
  public void onApplied(long appliedIndex, List<Event> events) {
    boolean serve;
    synchronized (lock) {
      events.forEach(ring::add);
      applied = appliedIndex;
      serve = beginsToServe();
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
      applied = appliedIndex;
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
        if (waiter.after < ring.last() && !waiter.scope.isAheadOf(applied)) {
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
      for (int woken = 0; woken < GROUP && ready.hasNext(); ) {
        woken += serve(ready.next()) ? 1 : 0;
      }
    } finally {
      if (ready.hasNext()) {
        runOn(threads.afterReaders(), () -> serveGroup(ready));
      } else {
        runOn(threads.later(), this::serveWaiters);
      }
    }
  }

  /** Returns false if the reader wasn't woken, because there is nothing for it. */
  private boolean serve(Waiter<F> waiter) {
    Optional<Runnable> step;
    synchronized (lock) {
      if (waiter.answer.isDone()) {
        return false;
      }
      step = nextStep(waiter);
      if (step.isEmpty()) {
        waiter.scope.waitsAt(waiter.after);
        waiters.add(waiter);
      }
    }
    step.ifPresent(Runnable::run);
    return step.isPresent();
  }

  /** Returns what to do for a reader once the lock is released, or empty if it has to wait. */
  private Optional<Runnable> nextStep(Waiter<F> waiter) {
    StreamScope scope = waiter.scope;
    if (scope.isSelective()) {
      return Optional.of(selectiveStep(waiter, scope.staleAtOpening(ring::last, ring.last())));
    }
    long stale = scope.staleAtOpening(() -> ring.staleUpTo(waiter.after, scope), ring.last());
    long floor = Math.max(ring.floor(), stale);
    if (waiter.after < floor) {
      // The tables don't keep every event that has changed the reader's rooms.
      scope.require(floor);
    }
    if (scope.needsRooms(applied)) {
      boolean resumes = scope.rooms().isEmpty() || waiter.after < floor;
      Executor executor = resumes ? threads.resuming() : threads.blocking();
      return Optional.of(() -> readTables(executor, waiter, () -> serveWithNewRooms(waiter)));
    }
    if (waiter.after < floor) {
      List<Event> unstored = ring.unstored(waiter.after, floor, scope);
      return Optional.of(
          () ->
              readTables(
                  threads.resuming(), waiter, () -> serveFromTables(waiter, floor, unstored)));
    }
    if (waiter.after < ring.last()) {
      if (scope.isAheadOf(applied)) {
        return Optional.empty();
      }
      var slice = ring.slice(waiter.after, waiter.max, limits.batchCharacters(), scope);
      if (!slice.isEmpty()) {
        return Optional.of(() -> serveFromRing(waiter, slice));
      }
      // Skip the events that aren't for this reader, so that it doesn't fall out of the ring.
      waiter.after = ring.last();
    }
    return waiter.waits
        ? Optional.empty()
        : Optional.of(() -> waiter.answer.complete(new Batch<>(List.of(), waiter.after)));
  }

  /** Uses only the tables, because events in memory have no ids of conversations. */
  private Runnable selectiveStep(Waiter<F> waiter, long end) {
    return waiter.after < end
        ? () ->
            readTables(threads.resuming(), waiter, () -> serveFromTables(waiter, end, List.of()))
        : () -> waiter.answer.complete(new Batch<>(List.of(), waiter.after));
  }

  private void serveFromRing(Waiter<F> waiter, List<EventRing.Slot<Optional<F>>> slice) {
    long cursor = slice.getLast().index();
    for (EventRing.Slot<Optional<F>> slot : slice) {
      if (waiter.scope.isOutdatedBy(slot.event())) {
        waiter.scope.require(cursor);
      }
    }
    answer(waiter, slice.stream().map(slot -> slot.frame(waiter.scope.account())), cursor);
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

  private void readTables(Executor executor, Waiter<F> waiter, Runnable reading) {
    try {
      executor.execute(
          () -> {
            try {
              // The reader may have left while this was queued.
              if (!waiter.answer.isDone()) {
                reading.run();
              }
            } catch (RuntimeException e) {
              waiter.answer.completeExceptionally(e);
            }
          });
    } catch (RejectedExecutionException e) {
      waiter.answer.completeExceptionally(e);
    }
  }

  private void serveWithNewRooms(Waiter<F> waiter) {
    queries.reading().inTransaction(waiter.scope::readRooms);
    serve(waiter);
  }

  /**
   * @param floor the index after which the ring serves this reader; the tables contained all stored
   *     events up to it at the time of the request
   */
  private void serveFromTables(Waiter<F> waiter, long floor, List<Event> unstored) {
    List<Event> next =
        queries.eventsBetween(waiter.after, floor, waiter.max, waiter.scope, unstored);
    if (next.isEmpty()) {
      // The tables have no event between the reader's position and the floor, so the ring has all
      // of them.
      waiter.after = floor;
      serve(waiter);
    } else {
      // Continue at the floor if nothing was left out, which saves a second read that finds
      // nothing.
      boolean isAll =
          next.size() < waiter.max
              && next.stream().mapToInt(Event::weight).sum() < PublicHistory.MAX_PAGE_WEIGHT;
      answer(waiter, next.stream().map(render), isAll ? floor : next.getLast().index());
    }
  }

  private void forget(Waiter<F> waiter) {
    synchronized (lock) {
      waiters.remove(waiter);
    }
  }
}
