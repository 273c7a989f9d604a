package dchat.chat.search;

import dchat.chat.ChatListener;
import dchat.chat.ChatStorageException;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.SqlDialect;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent;
import dchat.chat.event.PublicHistory;
import dchat.storage.Damage;
import dchat.storage.NodeData;
import dchat.storage.RootCause;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Full-text search in messages. The index is a separate database that is updated in the background,
 * so that messages don't wait for it; under load it lags behind and catches up later. Matches are
 * read from the chat's tables, which decide who may see them.
 */
public final class SearchIndex implements ChatListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SearchIndex.class);

  private static final Duration PAUSE = Duration.ofMillis(20);

  /**
   * The shortest time between two steps while messages arrive one by one. A step for each message
   * used a fifth of the node's CPU time.
   */
  private static final Duration GATHERING = Duration.ofSeconds(1);

  /** With more log entries than this left, the index is being built. */
  private static final long MANY_ENTRIES = 1_000;

  /**
   * The pause on a busy node, which needs its cores for the chat. Indexing many messages together
   * costs less than one by one.
   */
  private static final Duration PAUSE_WHEN_BUSY = Duration.ofSeconds(2);

  /**
   * The pause after removing the words of erased messages, relative to the time it took. So it uses
   * a hundredth of a core at most.
   */
  private static final int PAUSES_PER_SWEEP = 100;

  private static final Duration PAUSE_AFTER_TROUBLE = Duration.ofSeconds(5);

  private final NodeData data;
  private final Indexing indexing;
  private final EarlierIndex earlier;
  private final MessageSearch search;
  private final Executor blocking;
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile long wanted;
  private volatile long indexed;
  private volatile boolean closed;
  private volatile boolean damaged;
  private volatile boolean renewed;
  private volatile Optional<RuntimeException> failure = Optional.empty();

  /**
   * Messages up to this index may have been erased. At first all of them, because they may have
   * been erased just before the node stopped.
   */
  private final AtomicLong erasedUpTo = new AtomicLong(Long.MAX_VALUE);

  private final AtomicReference<CompletableFuture<Void>> purge =
      new AtomicReference<>(CompletableFuture.completedFuture(null));

  private enum Purging {
    NOT_BEGUN,
    SWEEP,
    MERGE
  }

  // Used only by the running step.
  private Purging purging = Purging.NOT_BEGUN;
  private Sweep sweep = new Sweep();
  private boolean building;
  private final IndexingPace pace = new IndexingPace(System.nanoTime() - GATHERING.toNanos());

  /**
   * @param data with the search database, whose writer nobody else uses
   * @param blocking runs the indexing
   */
  public SearchIndex(NodeData data, PublicHistory queries, Executor blocking) {
    this.data = data;
    Jdbi index = Jdbi.create(data.search().writer());
    this.blocking = blocking;
    SqlDialect dialect = index.withHandle(SearchIndex::dialectOf);
    SearchWords words =
        switch (dialect) {
          case SQLITE -> new SqliteWords();
          case POSTGRES -> new PostgresWords();
        };
    earlier = new EarlierIndex(dialect);
    indexing = new Indexing(index, queries.reading(), words);
    search =
        new MessageSearch(
            new ReadOnlyJdbi(data.search().reader()),
            queries.reading(),
            words,
            earlier,
            () -> indexed);
    try {
      index.useHandle(earlier::open);
      indexed = indexing.progress();
    } catch (JdbiException e) {
      if (!noticesDamage(e)) {
        throw e;
      }
    }
    want(queries.appliedIndex());
  }

  /** Returns the log index up to which all messages can be found. */
  public long indexedIndex() {
    return Math.max(indexed, earlier.end());
  }

  /** Returns the same for one search. The index of earlier versions knows no filters. */
  public long indexedIndex(SearchQuery query) {
    return query.hasFilters() ? indexed : indexedIndex();
  }

  /** Returns the time of the first message after {@code complete}, or empty if there is none. */
  public Optional<Long> missingSinceMillis(long complete) {
    return complete < wanted ? search.firstTimeAfter(complete) : Optional.empty();
  }

  @Override
  public void onApplied(long appliedIndex, List<Event> events) {
    for (Event event : events) {
      if (event instanceof PersonalEvent.HistoryChanged changed) {
        erasedUpTo.accumulateAndGet(changed.upTo(), Math::max);
      }
    }
    want(appliedIndex);
  }

  @Override
  public void onReset(long appliedIndex) {
    erasedUpTo.set(Long.MAX_VALUE);
    want(appliedIndex);
  }

  /**
   * Takes the words of erased, deleted and edited messages off the disk, in the background. On
   * SQLite this rewrites the index, unless it is unchanged since the last time.
   */
  public CompletableFuture<Void> purge() {
    CompletableFuture<Void> done =
        purge.updateAndGet(last -> last.isDone() ? new CompletableFuture<>() : last);
    wake();
    return done;
  }

  /** Throws the error of the last step, if work is waiting because of it. */
  public void throwIfFailing() {
    Optional<RuntimeException> last = failure;
    if (last.isPresent() && hasWork()) {
      throw last.get();
    }
  }

  private boolean hasWork() {
    return indexed < wanted || !purge.get().isDone();
  }

  private void proceedWithPurge() {
    CompletableFuture<Void> asked = purge.get();
    if (asked.isDone()) {
      return;
    }
    purging =
        switch (purging) {
          case NOT_BEGUN -> {
            sweep.beginIfOwed();
            yield Purging.SWEEP;
          }
          case SWEEP -> sweep.isUnderWay() ? Purging.SWEEP : merge(true);
          case MERGE -> merge(false);
        };
    if (purging == Purging.NOT_BEGUN) {
      asked.complete(null);
    }
  }

  private Purging merge(boolean begins) {
    return indexing.purge(begins) ? Purging.MERGE : Purging.NOT_BEGUN;
  }

  private void want(long appliedIndex) {
    wanted = appliedIndex;
    wake();
  }

  private void wake() {
    if (!running.getAndSet(true)) {
      // After a quiet moment, index the message at once.
      Duration rest = GATHERING.minus(pace.sinceLook(System.nanoTime()));
      later(this::step, rest.compareTo(PAUSE) > 0 ? rest : PAUSE);
    }
  }

  private void later(Runnable task, Duration pause) {
    try {
      CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, blocking)
          .execute(task);
    } catch (RejectedExecutionException e) {
      // The node is stopping.
    }
  }

  private void step() {
    if (closed) {
      return;
    }
    IndexingPace.Turn turn = pace.look(wanted, System.nanoTime());
    if (turn == IndexingPace.Turn.REST) {
      later(this::step, PAUSE_WHEN_BUSY);
      return;
    }
    BooleanSupplier busy =
        () -> turn == IndexingPace.Turn.BUSY || pace.hasBecomeBusy(wanted, System.nanoTime());
    Duration pause = GATHERING;
    try {
      if (damaged) {
        renew();
      }
      data.search().requireSpace();
      if (purging != Purging.MERGE) {
        update(busy);
      }
      proceedWithPurge();
      failure = Optional.empty();
      // Nothing is indexed during a merge, so it doesn't slow down for a busy chat.
      if (purging != Purging.MERGE && busy.getAsBoolean()) {
        pace.busyStepEnded(System.nanoTime());
        pause = PAUSE_WHEN_BUSY;
      } else if (wanted - indexed > MANY_ENTRIES
          || sweep.isUnderWay()
          || purging != Purging.NOT_BEGUN) {
        pause = PAUSE;
      }
    } catch (RuntimeException e) {
      if (closed) {
        return;
      }
      // A merge that keeps failing must not stop the indexing.
      purging = Purging.NOT_BEGUN;
      if (!noticesDamage(e)) {
        LOG.warn("search lags behind: {}", RootCause.describe(e));
        failure = Optional.of(e);
        pause = PAUSE_AFTER_TROUBLE;
      }
    }
    if (hasWork() || sweep.isUnderWay() || damaged) {
      later(this::step, pause);
      return;
    }
    sweep.remindLater();
    running.set(false);
    if (hasWork()) {
      wake();
    }
  }

  private void update(BooleanSupplier busy) {
    building |= wanted - indexed > MANY_ENTRIES;
    indexed = indexing.next(indexed, () -> !busy.getAsBoolean() && !closed);
    if (earlier.end() > 0 && earlier.end() <= indexed) {
      indexing.delete(earlier);
    }
    if (building && indexed >= wanted) {
      building = false;
      indexing.manyAdded();
    }
    sweep.proceed();
  }

  /**
   * Removes the words of erased messages and files. The chat's tables no longer contain them, so
   * the index has to be compared with the tables.
   */
  private final class Sweep {
    /** How far the index has been compared; empty between two sweeps. */
    private OptionalLong doneTo = OptionalLong.empty();

    private long upTo;
    private long costNanos;
    private long notBeforeNanos = System.nanoTime();
    private final AtomicBoolean reminded = new AtomicBoolean();

    /** Continues after the pause, even if nobody writes anything. */
    void remindLater() {
      if (erasedUpTo.get() > 0 && !reminded.getAndSet(true)) {
        long pause = Math.max(0, notBeforeNanos - System.nanoTime());
        later(
            () -> {
              reminded.set(false);
              wake();
            },
            Duration.ofNanos(pause).plus(PAUSE));
      }
    }

    boolean isUnderWay() {
      return doneTo.isPresent();
    }

    /** Begins again if more was erased meanwhile. */
    void beginIfOwed() {
      long erased = erasedUpTo.getAndSet(0);
      if (erased > 0) {
        upTo = isUnderWay() ? Math.max(upTo, erased) : erased;
        costNanos = 0;
        doneTo = OptionalLong.of(0);
      }
    }

    void proceed() {
      long now = System.nanoTime();
      if (!isUnderWay() && now - notBeforeNanos >= 0 && indexed >= wanted) {
        beginIfOwed();
      }
      if (!isUnderWay()) {
        return;
      }
      long done = indexing.sweep(doneTo.getAsLong());
      long after = System.nanoTime();
      costNanos += after - now;
      if (done < upTo) {
        doneTo = OptionalLong.of(done);
      } else {
        doneTo = OptionalLong.empty();
        notBeforeNanos = after + PAUSES_PER_SWEEP * costNanos;
      }
    }
  }

  /**
   * Returns whether the index has to be built again. That happens only once, because the damage may
   * also be in the chat's own tables.
   */
  private boolean noticesDamage(RuntimeException e) {
    damaged |= !renewed && Damage.isIn(e);
    return damaged;
  }

  private void renew() {
    LOG.warn("The search index is damaged, so it is built again");
    renewed = true;
    damaged = false;
    data.renewSearch();
    earlier.forget();
    indexed = 0;
    sweep = new Sweep();
  }

  /** Stops indexing. The next start continues from here. */
  @Override
  public void close() {
    closed = true;
  }

  private static SqlDialect dialectOf(Handle handle) {
    try {
      return SqlDialect.of(handle.getConnection());
    } catch (SQLException e) {
      throw new ChatStorageException("search can't be opened: " + e.getMessage(), e);
    }
  }

  // --- searching

  /**
   * A search.
   *
   * @param account whose direct messages are searched as well; empty for a guest
   * @param room the only room to search in
   * @param before only messages older than this log index
   */
  public record Question(
      SearchQuery query, OptionalLong account, Optional<String> room, long before) {

    /** Parses a search whose dates are in UTC. */
    public Question(String text, OptionalLong account, Optional<String> room, long before) {
      this(new SearchQuery(text, ZonedDateTime.now(ZoneOffset.UTC)), account, room, before);
    }
  }

  /**
   * Returns matches that the reader may see, newest first.
   *
   * @throws InvalidSearchException if a filter names a person or a room that the reader can't know
   */
  public SearchPage search(Question question, int limit) {
    return search(question, limit, MessageSearch.MAX_MISSES);
  }

  SearchPage search(Question question, int limit, int maxMisses) {
    try {
      return search.run(question, limit, maxMisses);
    } catch (RuntimeException e) {
      if (noticesDamage(e)) {
        wake();
      }
      throw e;
    }
  }
}
