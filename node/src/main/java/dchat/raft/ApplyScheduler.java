package dchat.raft;

import dchat.raft.log.LogEntry;
import dchat.raft.log.SnapshotMeta;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides on behalf of the RaftActor what its {@link Applier} may apply, compact or install now,
 * and handles the applier's reports. Used only by the {@link RaftActor}, on its thread. Its methods
 * return the role to continue with.
 */
final class ApplyScheduler {
  private final Replica replica;
  private final DiskHealth diskHealth;
  private final Compaction compaction;

  /** The batch under way. Empty while the applier is idle. */
  private List<LogEntry> applying = List.of();

  private long begunNanos;

  /** Last index of the newest snapshot that couldn't be stored. */
  private long unstoredIndex;

  ApplyScheduler(Replica replica, StateMachine stateMachine) {
    this.replica = replica;
    this.diskHealth = replica.diskHealth();
    this.compaction = new Compaction(replica.settings(), stateMachine);
    this.begunNanos = replica.nanos() - replica.settings().batchingDelay().toNanos();
  }

  /**
   * Sends committed entries to the applier, one batch at a time, so that batches grow while the
   * database is busy. Never sends entries that aren't durable in this node's journal, because the
   * state must not be ahead of the journal.
   */
  void applyCommitted(Role role) {
    if (mayApply(role) && shouldApplyNow(role)) {
      begunNanos = replica.nanos();
      int atMost = replica.settings().maxApplyEntries();
      long from = replica.appliedIndex() + 1;
      applying = replica.log().slice(from, appliable(), Integer.MAX_VALUE, atMost);
      replica.applyWatchdog().batchBegan(applying.getLast().index());
      replica.applier().tell(new Applier.Apply(applying, role.takeWaiters()));
    }
  }

  /**
   * Each batch costs a transaction, and clients rarely wait for a follower. So under load a
   * follower applies several batches as one, unless they already fill a transaction. A leader's
   * clients wait for every batch.
   */
  private boolean shouldApplyNow(Role role) {
    return role instanceof Leader
        || appliable() - replica.appliedIndex() >= replica.settings().maxApplyEntries()
        || replica.nanos() - begunNanos >= replica.settings().batchingDelay().toNanos()
        || !replica.appliedReads().isEmpty();
  }

  /**
   * Returns whether entries could be applied now. After {@link #applyCommitted} this means that
   * they are delayed until more arrive.
   */
  boolean mayApply(Role role) {
    boolean idle = !(role instanceof Recovering) && applying.isEmpty();
    return idle && replica.appliedIndex() < appliable();
  }

  private long appliable() {
    return Math.min(replica.commitIndex(), replica.persistent().durableIndex());
  }

  Role onReport(Applier.Report report, Role role) {
    return switch (report) {
      case Applier.StateOpened opened -> {
        diskHealth.end(DiskHealth.Kind.STATE);
        replica.stateOpened(opened);
        yield role.onStateOpened();
      }
      case Applier.Applied(var index) -> onApplied(index, role);
      case Applier.ApplyFailed(var reason) -> onApplyFailed(reason, role);
      case Applier.StateDurable(var index) -> {
        onStateDurable(index, role);
        yield role;
      }
      case Applier.StateNotDurable(var reason) -> {
        diskHealth.begin(DiskHealth.Kind.COMPACTION, reason);
        yield role;
      }
      case Applier.ChunkStored stored -> {
        diskHealth.end(DiskHealth.Kind.SNAPSHOT);
        role.onChunkStored(stored);
        yield role;
      }
      case Applier.SnapshotInstalled installed -> onSnapshotInstalled(installed, role);
      case Applier.SnapshotFailed(var lastIndex, var reason) -> {
        unstoredIndex = Math.max(unstoredIndex, lastIndex);
        diskHealth.begin(DiskHealth.Kind.SNAPSHOT, reason);
        yield role;
      }
    };
  }

  private Role onApplied(long stored, Role role) {
    List<LogEntry> done = applying;
    // The state is further if an installation succeeded but was reported as failed. The entries
    // that the snapshot replaces must not count as committed, because they may differ from it.
    long index = Math.min(stored, Math.max(done.getLast().index(), replica.appliedIndex()));
    applying = List.of();
    replica.applyWatchdog().batchEnded();
    replica.delays().applied(done, Duration.ofNanos(replica.nanos() - begunNanos));
    replica.appliedUpTo(index);
    diskHealth.end(DiskHealth.Kind.STATE);
    if (index >= unstoredIndex) {
      // The leader still has the entries that this snapshot replaces, and has sent them meanwhile.
      diskHealth.end(DiskHealth.Kind.SNAPSHOT);
    }
    Role next = role.onApplied(done);
    compaction.onApplied(replica.log(), index, replica.nanos());
    compactIfDue(next);
    return next;
  }

  /** A node that can't apply entries can't answer its clients, so another one should lead. */
  private Role onApplyFailed(String reason, Role role) {
    replica.applyWatchdog().batchEnded();
    diskHealth.begin(DiskHealth.Kind.STATE, reason);
    return role.onDiskFailure("can't apply entries");
  }

  void discardLogStart(Role role) {
    if (replica.appliedIndex() > 0) {
      compaction.discardStart();
      compactIfDue(role);
    }
  }

  /** Before the log may be compacted, the state has to be durable. */
  private void compactIfDue(Role role) {
    replica.reportLogSize();
    boolean due =
        compaction.isDue(replica.log())
            && !(role instanceof Recovering)
            && compaction
                .upTo(replica.log(), replica.appliedIndex(), role.compactionLimit())
                .isPresent();
    if (due) {
      compaction.begin();
      replica.applier().tell(new Applier.MakeDurable());
    }
  }

  private void onStateDurable(long index, Role role) {
    diskHealth.end(DiskHealth.Kind.COMPACTION);
    compaction.end();
    if (!(role instanceof Recovering)) {
      // As in onApplied, the state may be beyond entries that were never committed.
      long applied = Math.min(index, replica.appliedIndex());
      long held = Math.min(applied, replica.persistent().durableIndex());
      compaction
          .upTo(replica.log(), held, role.compactionLimit())
          .ifPresent(replica.persistent()::compactTo);
      replica.reportLogSize();
    }
  }

  private Role onSnapshotInstalled(Applier.SnapshotInstalled installed, Role role) {
    diskHealth.end(DiskHealth.Kind.SNAPSHOT);
    SnapshotMeta meta = installed.meta();
    boolean isNew = meta.lastIndex() > replica.appliedIndex();
    if (isNew) {
      // Recovery needs this position if it reads the journal before the journal contains the
      // snapshot.
      replica.stateOpened(new Applier.StateOpened(meta.lastIndex(), Optional.of(meta)));
    }
    if (role instanceof Recovering recovering && !recovering.hasReadJournal()) {
      return role;
    }
    if (isNew) {
      replica.persistent().install(meta);
      replica.advanceCommit(meta.lastIndex());
      replica.appliedUpTo(meta.lastIndex());
    }
    return role.onSnapshotInstalled(installed);
  }
}
