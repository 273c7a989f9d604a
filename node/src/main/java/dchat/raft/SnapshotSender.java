package dchat.raft;

import dchat.raft.log.SnapshotMeta;
import dchat.storage.RootCause;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends a snapshot to one peer, part by part, as fast as its {@link ChunkWindow} allows. Runs on a
 * blocking dispatcher because it reads the database. Stops with its Replicator, or when the peer
 * needs a new snapshot.
 *
 * <p>A snapshot may pause after it has listed its content, until the peer requests what it lacks.
 *
 * <p>While a snapshot is open, the database can't shorten its write-ahead log, which then grows
 * with every message. So it is closed as soon as everything is read, and when the peer makes no
 * progress.
 */
final class SnapshotSender extends AbstractMatchingBehavior<SnapshotSender.Command> {

  sealed interface Command {}

  /**
   * The description of the snapshot: the leader's answer to {@link Replicator.DescribeSnapshot}.
   *
   * @param header for its messages
   * @param snapshotId its id, as in {@link PeerMessage.InstallSnapshot}
   */
  record Described(PeerMessage.Header header, SnapshotMeta meta, long snapshotId)
      implements Command {}

  /** The log has since been compacted beyond this snapshot, so the peer needs a new one. */
  record Outdated() implements Command {}

  /** The peer needs that part next. See {@link PeerMessage.SnapshotChunkStored}. */
  record Wanted(long snapshotId, long nextChunk, Optional<byte[]> request) implements Command {

    Wanted(long snapshotId, long nextChunk) {
      this(snapshotId, nextChunk, Optional.empty());
    }
  }

  /** The leader is alive. Repeats a part that wasn't answered in time. */
  record Heartbeat() implements Command {}

  /** How long to wait until the peer has stored a part. Far longer than slow disks need. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The pause before the next attempt. Long enough for the database to shorten its log. */
  static final Duration REST = Duration.ofSeconds(5);

  /** Stops at once if no snapshot can be opened yet. */
  static Behavior<Command> create(Replicator.Setup setup) {
    return Behaviors.setup(
        context -> {
          Optional<StateMachine.SnapshotReader> opened =
              reading(setup, context, setup.snapshots()::open);
          return opened.isPresent()
              ? new SnapshotSender(context, setup, opened.get())
              : Behaviors.stopped();
        });
  }

  private final Replicator.Setup setup;
  private final StateMachine.SnapshotReader reader;
  private final ChunkWindow window;
  private Optional<Described> described = Optional.empty();
  private Optional<byte[]> ahead;
  private long nextChunk;
  private long progressNanos;

  private SnapshotSender(
      ActorContext<Command> context, Replicator.Setup setup, StateMachine.SnapshotReader reader) {
    super(context);
    this.setup = setup;
    this.reader = reader;
    this.window = new ChunkWindow(setup.send());
    this.ahead = readChunk();
    this.progressNanos = setup.nanos().getAsLong();
    setup
        .leader()
        .tell(
            new Replicator.DescribeSnapshot(
                setup.term(), setup.peer(), reader.position().index(), context.getSelf()));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    return switch (command) {
      case Described answer -> {
        described = Optional.of(answer);
        fillWindow();
        yield this;
      }
      case Outdated ignored -> Behaviors.stopped();
      case Wanted wanted -> onWanted(wanted);
      case Heartbeat ignored -> onHeartbeat();
    };
  }

  private Behavior<Command> onHeartbeat() {
    if (hasMore() && hasPassed(PATIENCE, progressNanos)) {
      reader.close();
      return rest();
    }
    window.repeatIfOverdue(setup.nanos().getAsLong());
    return this;
  }

  private Behavior<Command> rest() {
    long begun = setup.nanos().getAsLong();
    return Behaviors.receiveMessage(
        message ->
            message instanceof Heartbeat && hasPassed(REST, begun)
                ? Behaviors.stopped()
                : Behaviors.same());
  }

  private boolean hasPassed(Duration time, long sinceNanos) {
    return setup.nanos().getAsLong() - sinceNanos >= time.toNanos();
  }

  private Behavior<Command> onWanted(Wanted wanted) {
    if (described.isEmpty() || wanted.snapshotId() != described.get().snapshotId()) {
      return this;
    }
    if (window.isLostByPeer(wanted.nextChunk())) {
      // The Replicator starts another sender, with a new snapshot.
      return Behaviors.stopped();
    }
    long now = setup.nanos().getAsLong();
    if (window.onStored(wanted.nextChunk(), now)) {
      progressNanos = now;
      if (reader.awaitsRequest() && wanted.request().isPresent()) {
        reader.request(wanted.request().get());
        ahead = readChunk();
      }
      fillWindow();
    }
    return this;
  }

  private void fillWindow() {
    Described snapshot = described.orElseThrow();
    while (ahead.isPresent() && window.hasRoom()) {
      byte[] data = ahead.get();
      ahead = readChunk();
      window.send(
          new PeerMessage.InstallSnapshot(
              snapshot.header(),
              snapshot.meta(),
              snapshot.snapshotId(),
              nextChunk++,
              data,
              !hasMore(),
              setup.clientUrl()),
          setup.nanos().getAsLong());
    }
  }

  private boolean hasMore() {
    return ahead.isPresent() || reader.awaitsRequest();
  }

  private Optional<byte[]> readChunk() {
    Optional<byte[]> chunk = Optional.empty();
    try {
      int bytes = window.chunkBytes(setup.settings().maxBatchBytes());
      chunk = reading(setup, getContext(), () -> reader.nextChunk(bytes));
      return chunk;
    } finally {
      if (chunk.isEmpty() && !reader.awaitsRequest()) {
        reader.close();
      }
    }
  }

  /**
   * Logs why the state can't be read. The Replicator starts another sender as long as the peer
   * needs a snapshot.
   */
  private static <T> T reading(
      Replicator.Setup setup, ActorContext<Command> context, Supplier<T> read) {
    try {
      return read.get();
    } catch (RuntimeException e) {
      context
          .getLog()
          .warn(
              "{} can't read its state for {}: {}",
              setup.self(),
              setup.peer(),
              RootCause.describe(e));
      throw e;
    }
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      reader.close();
    }
    return this;
  }
}
