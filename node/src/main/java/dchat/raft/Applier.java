package dchat.raft;

import dchat.raft.cluster.NodeId;
import dchat.raft.log.LogEntry;
import dchat.raft.log.RaftCbor;
import dchat.raft.log.SnapshotMeta;
import dchat.storage.RootCause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Applies committed entries to the state machine in order, and answers the clients that wait for
 * them. Runs on a blocking dispatcher, so that the RaftActor never waits for SQL.
 */
final class Applier extends AbstractMatchingBehavior<Applier.Command> {

  sealed interface Command {}

  /**
   * Applies these committed entries. The RaftActor sends one such message at a time.
   *
   * @param waiters clients that get the outcome of their entries, which may come after these
   *     entries
   */
  record Apply(List<LogEntry> entries, List<Waiter> waiters) implements Command {}

  /**
   * A client that waits for the entry at {@code index}. If the entry there has another term, the
   * client's own entry was lost. Looked up by index alone, it would get another client's result.
   */
  record Waiter(long index, long term, Consumer<RaftActor.ProposeReply> replyTo) {}

  /**
   * This node no longer learns what happens to entries after {@code commitIndex}. Entries up to
   * that index are still applied, and their clients answered.
   *
   * @param waiters the most recent ones
   */
  record LeadershipLost(List<Waiter> waiters, long commitIndex, String reason) implements Command {}

  /**
   * Makes the applied state durable, so that the log may be compacted. A failure is reported and
   * the attempt repeated until it succeeds, because a quiet cluster might not trigger another
   * attempt.
   */
  record MakeDurable() implements Command {}

  /** Stores this part of the leader's state. After the last part, installs it. */
  record Store(PeerMessage.InstallSnapshot part) implements Command {}

  /** A message to the RaftActor. */
  sealed interface Report extends RaftActor.Internal {}

  /**
   * The state machine's position when it was opened.
   *
   * @param installed the snapshot that replaced the beginning of the log, if there was one
   */
  record StateOpened(long appliedIndex, Optional<SnapshotMeta> installed) implements Report {}

  /** The state machine holds all entries up to this index. */
  record Applied(long index) implements Report {}

  /** The state machine couldn't be opened or couldn't store a batch. The attempt is repeated. */
  record ApplyFailed(String reason) implements Report {}

  /** The state up to this index survives a power cut. */
  record StateDurable(long index) implements Report {}

  record StateNotDurable(String reason) implements Report {}

  /** A part of {@code leader}'s state is stored. */
  record ChunkStored(
      NodeId leader, long term, long snapshotId, long nextChunk, Optional<byte[]> request)
      implements Report {}

  /** The state machine durably holds the state of this snapshot or a later one. */
  record SnapshotInstalled(NodeId leader, SnapshotMeta meta) implements Report {}

  /**
   * A part of the snapshot up to {@code lastIndex} couldn't be stored, or the snapshot couldn't be
   * installed. The leader keeps sending it.
   */
  record SnapshotFailed(long lastIndex, String reason) implements Report {}

  private enum Attempt implements Command {
    OPEN,
    APPLY_AGAIN
  }

  /**
   * Reports the state machine's position to {@code raft}, first when it opens and then after each
   * batch.
   */
  static Behavior<Command> create(
      StateMachine stateMachine,
      RaftSettings settings,
      LongSupplier nanos,
      RaftMeter meter,
      ActorRef<RaftActor.Command> raft) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  context.getSelf().tell(Attempt.OPEN);
                  return new Applier(context, stateMachine, settings, nanos, meter, timers, raft);
                }));
  }

  private final StateMachine stateMachine;
  private final RaftSettings settings;
  private final LongSupplier nanos;
  private final RaftMeter meter;
  private final TimerScheduler<Command> timers;
  private final ActorRef<RaftActor.Command> raft;
  private final TreeMap<Long, Waiter> waiting = new TreeMap<>();
  private final SnapshotReceiver snapshots;
  private List<LogEntry> failed = List.of();

  private Applier(
      ActorContext<Command> context,
      StateMachine stateMachine,
      RaftSettings settings,
      LongSupplier nanos,
      RaftMeter meter,
      TimerScheduler<Command> timers,
      ActorRef<RaftActor.Command> raft) {
    super(context);
    this.stateMachine = stateMachine;
    this.settings = settings;
    this.nanos = nanos;
    this.meter = meter;
    this.timers = timers;
    this.raft = raft;
    this.snapshots = new SnapshotReceiver(stateMachine);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Apply(var entries, var waiters) -> {
        waiters.forEach(this::await);
        apply(entries);
      }
      case LeadershipLost(var waiters, var commitIndex, var reason) -> {
        waiters.forEach(this::await);
        onLeadershipLost(commitIndex, reason);
      }
      case MakeDurable ignored -> onMakeDurable();
      case Store(var part) -> onStore(part);
      case Attempt.OPEN -> open();
      case Attempt.APPLY_AGAIN -> apply(failed);
    }
    return Behaviors.same();
  }

  private void open() {
    try {
      Optional<SnapshotMeta> installed =
          stateMachine.installedLabel().map(label -> RaftCbor.read(label, SnapshotMeta.class));
      raft.tell(new StateOpened(stateMachine.lastAppliedIndex(), installed));
    } catch (RuntimeException e) {
      raft.tell(new ApplyFailed(RootCause.describe(e)));
      timers.startSingleTimer(Attempt.OPEN, settings.recoveryBackoff());
    }
  }

  private void apply(List<LogEntry> committed) {
    try {
      // The first entries may already be in the state: a snapshot was installed meanwhile, or a
      // batch was stored although its commit was reported as failed.
      long applied = stateMachine.lastAppliedIndex();
      resultsLost(applied);
      List<LogEntry> entries =
          committed.getFirst().index() > applied
              ? committed
              : committed.stream().filter(e -> e.index() > applied).toList();
      if (!entries.isEmpty()) {
        long begun = nanos.getAsLong();
        List<byte[]> results = stateMachine.apply(entries);
        meter.applied(entries.size(), nanos.getAsLong() - begun);
        for (int i = 0; i < results.size(); i++) {
          answer(entries.get(i), results.get(i));
        }
      }
    } catch (RuntimeException e) {
      onApplyFailed(committed, e);
      return;
    }
    raft.tell(new Applied(stateMachine.lastAppliedIndex()));
  }

  private void onMakeDurable() {
    try {
      raft.tell(new StateDurable(stateMachine.makeDurable()));
    } catch (RuntimeException e) {
      raft.tell(new StateNotDurable(RootCause.describe(e)));
      timers.startSingleTimer(new MakeDurable(), settings.recoveryBackoff());
    }
  }

  private void onStore(PeerMessage.InstallSnapshot part) {
    try {
      if (part.meta().lastIndex() <= stateMachine.lastAppliedIndex()) {
        raft.tell(new SnapshotInstalled(part.from(), part.meta()));
        return;
      }
      long nextChunk = snapshots.store(part);
      boolean complete = part.last() && nextChunk == part.chunk() + 1;
      if (complete) {
        snapshots.install(part.meta());
        resultsLost(part.meta().lastIndex());
        raft.tell(new SnapshotInstalled(part.from(), part.meta()));
      } else {
        raft.tell(
            new ChunkStored(
                part.from(),
                part.term(),
                part.snapshotId(),
                nextChunk,
                snapshots.requestAfter(part)));
      }
    } catch (RuntimeException e) {
      // The leader repeats the part, or starts again if it is asked to.
      raft.tell(new SnapshotFailed(part.meta().lastIndex(), RootCause.describe(e)));
    }
  }

  /**
   * No entry of the batch was applied. The batch is retried, because the disk may have free space
   * again later.
   */
  private void onApplyFailed(List<LogEntry> committed, RuntimeException e) {
    failed = committed;
    raft.tell(new ApplyFailed(RootCause.describe(e)));
    timers.startSingleTimer(Attempt.APPLY_AGAIN, settings.recoveryBackoff());
  }

  private void await(Waiter latest) {
    Waiter earlier = waiting.put(latest.index(), latest);
    if (earlier != null) {
      earlier.replyTo().accept(unknown("its entry was replaced"));
    }
  }

  private void answer(LogEntry entry, byte[] result) {
    Waiter found = waiting.remove(entry.index());
    if (found != null) {
      found
          .replyTo()
          .accept(
              found.term() == entry.term()
                  ? new RaftActor.Committed(entry.index(), result)
                  : unknown("another leader's entry replaced it"));
    }
  }

  private void onLeadershipLost(long commitIndex, String reason) {
    Map<Long, Waiter> uncommitted = waiting.tailMap(commitIndex, false);
    uncommitted.values().forEach(found -> found.replyTo().accept(unknown(reason)));
    uncommitted.clear();
  }

  /**
   * The state includes the effects of these entries, but their results aren't known on this node.
   */
  private void resultsLost(long upToIndex) {
    Map<Long, Waiter> applied = waiting.headMap(upToIndex, true);
    applied.values().forEach(found -> found.replyTo().accept(unknown("its result was lost")));
    applied.clear();
  }

  private static RaftActor.OutcomeUnknown unknown(String reason) {
    return new RaftActor.OutcomeUnknown(reason);
  }
}
