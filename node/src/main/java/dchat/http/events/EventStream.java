package dchat.http.events;

import dchat.chat.event.EventFeed;
import dchat.chat.event.EventFeed.Batch;
import dchat.chat.event.StreamScope;
import dchat.http.api.Exchange;
import dchat.http.message.Problem;
import dchat.service.HeapBudget;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The body of an {@code /v1/events} stream. It fetches events only after the reader has accepted
 * the previous ones, so a slow reader costs at most one batch of memory. A reader that accepts no
 * data for too long is disconnected and can resume later. So is a reader for whose batch from the
 * tables there is no memory.
 */
final class EventStream extends GraphStage<SourceShape<ByteString>> {
  private static final Logger LOG = LoggerFactory.getLogger(EventStream.class);
  private static final int BATCH_EVENTS = 64;

  /** Larger, because each batch of a selection needs several queries. */
  private static final int SELECTED_BATCH_EVENTS = 512;

  /** A snapshot event and the position after which to continue. */
  record SnapshotFrame(ByteString frame, long cursor) {}

  /**
   * The part of the history that a stream sends.
   *
   * @param after position to resume from; empty to begin with a snapshot
   * @param until position at which the stream ends; empty to wait for new events
   * @param limitChanged returns the index at which the reader's limit last changed, or 0; cheap
   */
  record Range(OptionalLong after, OptionalLong until, LongSupplier limitChanged) {}

  private final Outlet<ByteString> out = Outlet.create("EventStream.out");
  private final SourceShape<ByteString> shape = SourceShape.of(out);
  private final Range range;
  private final EventFeed<ByteString> feed;
  private final ClusterEvents clusterEvents;
  private final TypingEvents typingEvents;
  private final Supplier<CompletionStage<SnapshotFrame>> snapshots;
  private final long stallNanos;
  private final HeapBudget.Loan loan;
  private final Reader reader;

  /**
   * The reader of a stream.
   *
   * @param ended returns why the reader's session has ended, or empty if it hasn't; cheap
   * @param enter records that the reader is connected; run its result when the stream ends
   */
  record Reader(StreamScope scope, Supplier<Optional<Problem>> ended, Supplier<Runnable> enter) {
    /** Returns a reader that is also recorded by {@code other}. */
    Reader entering(Supplier<Runnable> also) {
      return new Reader(
          scope,
          ended,
          () -> {
            Runnable leave = enter.get();
            Runnable leaveThere = also.get();
            return () -> {
              leave.run();
              leaveThere.run();
            };
          });
    }
  }

  /**
   * @param snapshots creates a snapshot
   * @param loan covers a snapshot or a batch from the tables until the connection sends it
   */
  EventStream(
      Range range,
      EventFeed<ByteString> feed,
      ClusterEvents clusterEvents,
      TypingEvents typingEvents,
      Supplier<CompletionStage<SnapshotFrame>> snapshots,
      Duration stallTimeout,
      HeapBudget.Loan loan,
      Reader reader) {
    this.loan = loan;
    this.reader = reader;
    this.range = range;
    this.feed = feed;
    this.clusterEvents = clusterEvents;
    this.typingEvents = typingEvents;
    this.snapshots = snapshots;
    stallNanos = stallTimeout.toNanos();
  }

  @Override
  public SourceShape<ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  /** Messages from other threads. */
  private sealed interface Message {}

  private record ClusterChanged(ByteString frame) implements Message {}

  private record TypingChanged(ByteString frame) implements Message {}

  private record Answer(Batch<ByteString> batch) implements Message {}

  private record SnapshotTaken(SnapshotFrame snapshot) implements Message {}

  private record Failed(Throwable cause) implements Message {}

  private record HandedOver(ByteString frame) implements Message {}

  private record Closed() implements Message {}

  private final class Logic extends GraphStageLogic implements ClusterEvents.Listener {
    private final AsyncCallback<Message> callback = createAsyncCallback(this::on);

    /** The reader has received everything up to this position. Empty until the snapshot is sent. */
    private OptionalLong cursor = range.after();

    /** The position of the last snapshot, or that from which the stream has resumed. */
    private long startedAt = range.after().orElse(0);

    private Optional<ByteString> frames = Optional.empty();
    private Optional<ByteString> clusterFrame = Optional.empty();
    private Optional<ByteString> lastFrame = Optional.empty();

    /** Only the latest notice is kept. */
    private Optional<ByteString> typingFrame = Optional.empty();

    private final HeldNotices heldNotices = new HeldNotices(System::nanoTime);
    private Runnable leaveTyping = () -> {};
    private Runnable withdraw = () -> {};
    private boolean asked;
    private boolean ending;
    private volatile boolean borrows = true;
    private Runnable leave = () -> {};
    private long takenAtNanos = System.nanoTime();

    Logic() {
      super(shape);
      setHandler(
          out,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              takenAtNanos = System.nanoTime();
              if (borrows
                  && range.until().isEmpty()
                  && cursor.isPresent()
                  && frames.isEmpty()
                  && !asked) {
                borrows = false;
                loan.release();
              }
              goOn();
            }
          });
    }

    @Override
    public void preStart() {
      clusterFrame = Optional.of(clusterEvents.frame());
      clusterEvents.add(this);
      leaveTyping = typingEvents.add(reader.scope(), this::onTyping);
      leave = reader.enter().get();
    }

    @Override
    public void postStop() {
      clusterEvents.remove(this);
      leaveTyping.run();
      leave.run();
      withdraw.run();
    }

    @Override
    public void onClusterEvent(ByteString frame) {
      callback.invoke(new ClusterChanged(frame));
    }

    @Override
    public void onHandOver(ByteString frame) {
      callback.invoke(new HandedOver(frame));
    }

    @Override
    public void onClose() {
      callback.invoke(new Closed());
    }

    private void onTyping(ByteString frame) {
      if (!heldNotices.hold(frame)) {
        callback.invoke(new TypingChanged(frame));
      }
    }

    private void on(Message message) {
      if (message instanceof Answer || message instanceof SnapshotTaken) {
        // Drop the completed future, because it would keep the answer in memory.
        withdraw = () -> {};
      }
      switch (message) {
        case ClusterChanged(ByteString frame) -> {
          clusterFrame = Optional.of(frame);
          endIfStalled();
        }
        case TypingChanged(ByteString frame) -> typingFrame = Optional.of(frame);
        case Answer(Batch<ByteString>(var events, long next)) -> {
          asked = false;
          cursor = OptionalLong.of(next);
          // Notices come first, because a message ends its author's typing.
          frames =
              events.stream()
                  .reduce(ByteString::concat)
                  .map(news -> heldNotices.take().concat(news));
        }
        case SnapshotTaken(SnapshotFrame snapshot) -> {
          asked = false;
          cursor = OptionalLong.of(snapshot.cursor());
          startedAt = snapshot.cursor();
          frames = Optional.of(snapshot.frame());
        }
        case Failed(Throwable cause) -> {
          LOG.warn("Event stream closed: {}", cause.toString());
          completeStage();
        }
        case HandedOver(ByteString frame) -> lastFrame = Optional.of(frame);
        case Closed() -> completeStage();
      }
      endIfSessionEnded();
      goOn();
    }

    /**
     * Ends the stream before it could send events for a session that has ended. Checks again until
     * the client has received the reason, because events may still arrive and replace it.
     */
    private void endIfSessionEnded() {
      reader
          .ended()
          .get()
          .ifPresent(
              why -> {
                ending = true;
                frames = Optional.of(EventFrames.sessionEnded(why));
              });
    }

    private void endIfStalled() {
      if (!isAvailable(out) && System.nanoTime() - takenAtNanos > stallNanos) {
        LOG.info("Event stream closed: the client accepted no data");
        completeStage();
      }
    }

    /** Sends the next waiting event, or fetches more. */
    private void goOn() {
      if (isClosed(out) || !isAvailable(out)) {
        return;
      }
      if (frames.isPresent()) {
        push(out, frames.get());
        frames = Optional.empty();
        if (ending) {
          completeStage();
        }
      } else if (cursor.isPresent() && lastFrame.isPresent()) {
        push(out, lastFrame.get());
        completeStage();
      } else if (cursor.isPresent() && clusterFrame.isPresent()) {
        push(out, heldNotices.take().concat(withPosition(clusterFrame.get())));
        clusterFrame = Optional.empty();
      } else if (cursor.isPresent() && typingFrame.isPresent()) {
        push(out, heldNotices.take().concat(typingFrame.get()));
        typingFrame = Optional.empty();
      } else if (isComplete()) {
        push(out, EventFrames.end(cursor.getAsLong()));
        completeStage();
      } else if (!asked) {
        asked = true;
        ask();
      }
    }

    /**
     * Reports how far the stream has skipped the messages of other rooms, so that a reader of quiet
     * rooms resumes from memory and not from the tables.
     */
    private ByteString withPosition(ByteString frame) {
      long position = reader.scope().position();
      return reader.scope().isJoinedOnly() && position > cursor.getAsLong()
          ? EventFrames.withId(position, frame)
          : frame;
    }

    private boolean isComplete() {
      return cursor.isPresent()
          && range.until().stream().anyMatch(until -> cursor.getAsLong() >= until);
    }

    private void ask() {
      // Any number of rooms may have come or gone, and a snapshot replaces them all.
      if (range.until().isEmpty() && range.limitChanged().getAsLong() > startedAt) {
        cursor = OptionalLong.empty();
      }
      if (cursor.isEmpty()) {
        receive(
            snapshots
                .get()
                .thenApply(taken -> kept(taken.frame().size(), new SnapshotTaken(taken))));
        return;
      }
      int max = reader.scope().isSelective() ? SELECTED_BATCH_EVENTS : BATCH_EVENTS;
      var answer =
          range.until().isPresent()
              ? feed.poll(cursor.getAsLong(), max, reader.scope())
              : feed.after(cursor.getAsLong(), max, reader.scope());
      withdraw = () -> answer.cancel(false);
      receive(answer.thenApply(batch -> kept(ownBytes(batch), new Answer(batch))));
    }

    private long ownBytes(Batch<ByteString> batch) {
      long bytes = batch.frames().stream().mapToLong(ByteString::size).sum();
      return bytes > Exchange.SMALL_BYTES && feed.isFromTables(batch.cursor(), reader.scope())
          ? bytes
          : 0;
    }

    /** Runs on the thread that has read the bytes, so that they can't pile up in a queue. */
    private Message kept(long bytes, Message message) {
      if (bytes <= Exchange.SMALL_BYTES) {
        return message;
      }
      if (range.until().isPresent()) {
        // Its reader might take an early end for the last event, so it keeps its first loan.
        loan.hold(HeapBudget.Use.ANSWER, Math.max(bytes, Exchange.PAGE_BYTES));
        return message;
      }
      borrows = true;
      return loan.tryKeep(bytes) ? message : new Closed();
    }

    private void receive(CompletionStage<? extends Message> message) {
      message.whenComplete(
          (value, failure) -> callback.invoke(failure == null ? value : new Failed(failure)));
    }
  }
}
