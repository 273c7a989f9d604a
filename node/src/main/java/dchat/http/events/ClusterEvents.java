package dchat.http.events;

import dchat.chat.ChatView;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.util.ByteString;

/**
 * Sends {@code cluster} events to all streams: when leader, term, members or risk change, when this
 * node begins or ends catching up, and regularly in between so that clients notice a broken stream.
 * The status is read once for all streams.
 */
public final class ClusterEvents {
  private static final Duration LOOK_EVERY = Duration.ofMillis(100);

  private final Supplier<RaftStatus> status;
  private final BooleanSupplier hasWrongTables;
  private final Supplier<ChatView> chat;
  private final BooleanSupplier atRisk;
  private final Supplier<List<String>> publicUrls;
  private final ReconnectSpread spread;
  private final long heartbeatNanos;
  private final Set<Listener> listeners = ConcurrentHashMap.newKeySet();
  private final ActorSystem<?> system;

  /** Runs only while there are streams. */
  private Optional<Cancellable> ticks = Optional.empty();

  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private volatile boolean closed;
  private volatile boolean handingOver;

  // Used only by the tick.
  private Optional<State> sent = Optional.empty();
  private long sentAtNanos;

  private record State(
      long term,
      Optional<Member> leader,
      Membership membership,
      Optional<String> clusterId,
      boolean isStale,
      boolean isAtRisk) {}

  /** An event stream. Called on any thread; must not block. */
  interface Listener {
    void onClusterEvent(ByteString frame);

    /** The stream must send this last event, and end. */
    void onHandOver(ByteString frame);

    /** The stream must end, because the server is stopping or this node was removed. */
    void onClose();
  }

  public ClusterEvents(
      ActorSystem<?> system,
      Supplier<RaftStatus> status,
      BooleanSupplier hasWrongTables,
      Supplier<ChatView> chat,
      BooleanSupplier atRisk,
      Supplier<List<String>> publicUrls,
      ReconnectSpread spread,
      Duration heartbeatInterval) {
    this.spread = spread;
    this.system = system;
    this.status = status;
    this.hasWrongTables = hasWrongTables;
    this.chat = chat;
    this.atRisk = atRisk;
    this.publicUrls = publicUrls;
    heartbeatNanos = heartbeatInterval.toNanos();
  }

  /** Returns the current state as an event. */
  ByteString frame() {
    return frame(spread.millis(listening()));
  }

  private ByteString frame(long spreadMillis) {
    return EventFrames.cluster(
        status.get(),
        chat.get().clusterId(),
        atRisk.getAsBoolean(),
        publicUrls.get(),
        spreadMillis);
  }

  void add(Listener listener) {
    listeners.add(listener);
    if (closed) {
      listener.onClose();
    } else {
      startTicks();
    }
  }

  private synchronized void startTicks() {
    if (ticks.isEmpty()) {
      ticks =
          Optional.of(
              system
                  .scheduler()
                  .scheduleWithFixedDelay(
                      LOOK_EVERY, LOOK_EVERY, this::look, system.executionContext()));
    }
  }

  private synchronized void stopTicks() {
    if (listeners.isEmpty() || closed) {
      ticks.ifPresent(Cancellable::cancel);
      ticks = Optional.empty();
    }
  }

  void remove(Listener listener) {
    listeners.remove(listener);
    endIfEmpty();
  }

  /** Returns the number of open streams. */
  public int listening() {
    return listeners.size();
  }

  private void look() {
    stopTicks();
    RaftStatus now = status.get();
    if (now.removed() || hasWrongTables.getAsBoolean()) {
      // This node gets no more messages or shows wrong ones, so readers must continue on another
      // node.
      listeners.forEach(Listener::onClose);
    }
    Optional<String> clusterId = chat.get().clusterId();
    var state =
        new State(
            now.term(),
            now.leader(),
            now.membership(),
            clusterId,
            now.isStale(),
            atRisk.getAsBoolean());
    boolean due = System.nanoTime() - sentAtNanos >= heartbeatNanos;
    if (due || !sent.equals(Optional.of(state))) {
      sent = Optional.of(state);
      sentAtNanos = System.nanoTime();
      if (!listeners.isEmpty()) {
        ByteString frame =
            EventFrames.cluster(
                now, clusterId, state.isAtRisk(), publicUrls.get(), spread.millis(listening()));
        listeners.forEach(listener -> listener.onClusterEvent(frame));
      }
    }
  }

  boolean isHandingOver() {
    return handingOver;
  }

  /** Ends the open streams at even intervals, and completes after the last one. */
  public CompletableFuture<Done> closeGradually(Duration within) {
    handingOver = true;
    List<Listener> open = List.copyOf(listeners);
    long needed = spread.millis(open.size());
    // At this pace, a client needn't wait. It learns that last, because the node may stop sooner.
    long spreadMillis = within.toMillis() >= needed ? 0 : needed;
    for (int i = 0; i < open.size(); i++) {
      Listener listener = open.get(i);
      system
          .scheduler()
          .scheduleOnce(
              within.multipliedBy(i + 1).dividedBy(open.size()),
              () -> listener.onHandOver(frame(spreadMillis)),
              system.executionContext());
    }
    return ended
        .copy()
        .completeOnTimeout(Done.getInstance(), within.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Ends all streams. New ones end at once.
   *
   * @return completes when the last one has ended
   */
  public CompletableFuture<Done> close() {
    closed = true;
    stopTicks();
    listeners.forEach(Listener::onClose);
    endIfEmpty();
    return ended;
  }

  private void endIfEmpty() {
    if ((closed || handingOver) && listeners.isEmpty()) {
      ended.complete(Done.getInstance());
    }
  }
}
