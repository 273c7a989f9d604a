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
 * Sends a snapshot to one peer, part by part. It sends a part only when the peer has stored the
 * previous one, so neither side keeps many in memory. Runs on a blocking dispatcher because it
 * reads the database. Stops with its Replicator, or when the peer needs a new snapshot.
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

  /** The peer needs that part next. */
  record Wanted(long snapshotId, long nextChunk) implements Command {}

  /** The leader is alive. Repeats a part that wasn't answered within an election timeout. */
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
  private Optional<Described> described = Optional.empty();
  private Optional<byte[]> ahead;
  private Optional<PeerMessage.InstallSnapshot> underWay = Optional.empty();
  private long transmittedNanos;
  private long progressNanos;

  private SnapshotSender(
      ActorContext<Command> context, Replicator.Setup setup, StateMachine.SnapshotReader reader) {
    super(context);
    this.setup = setup;
    this.reader = reader;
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
        sendNext(0);
        yield this;
      }
      case Outdated ignored -> Behaviors.stopped();
      case Wanted wanted -> onWanted(wanted);
      case Heartbeat ignored -> onHeartbeat();
    };
  }

  private Behavior<Command> onHeartbeat() {
    boolean isOpen = ahead.isPresent();
    if (isOpen && hasPassed(PATIENCE, progressNanos)) {
      reader.close();
      return rest();
    }
    if (hasPassed(setup.settings().electionTimeoutMin(), transmittedNanos)) {
      underWay.ifPresent(this::transmit);
    }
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
    if (underWay.isEmpty() || wanted.snapshotId() != described.orElseThrow().snapshotId()) {
      return this;
    }
    long sent = underWay.get().chunk();
    if (wanted.nextChunk() == sent + 1) {
      progressNanos = setup.nanos().getAsLong();
      sendNext(sent + 1);
      return this;
    }
    // Either a message arrived twice, or the peer has lost the parts it had stored and needs a new
    // snapshot.
    return wanted.nextChunk() < sent ? Behaviors.stopped() : this;
  }

  private void sendNext(long chunk) {
    if (ahead.isEmpty()) {
      underWay = Optional.empty();
      return;
    }
    byte[] data = ahead.get();
    ahead = readChunk();
    PeerMessage.InstallSnapshot message =
        new PeerMessage.InstallSnapshot(
            described.orElseThrow().header(),
            described.orElseThrow().meta(),
            described.orElseThrow().snapshotId(),
            chunk,
            data,
            ahead.isEmpty(),
            setup.clientUrl());
    underWay = Optional.of(message);
    transmit(message);
  }

  private void transmit(PeerMessage.InstallSnapshot message) {
    transmittedNanos = setup.nanos().getAsLong();
    setup.send().accept(message);
  }

  private Optional<byte[]> readChunk() {
    Optional<byte[]> chunk = Optional.empty();
    try {
      chunk =
          reading(setup, getContext(), () -> reader.nextChunk(setup.settings().maxBatchBytes()));
      return chunk;
    } finally {
      if (chunk.isEmpty()) {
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
