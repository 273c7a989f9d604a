package dchat.sim;

import dchat.raft.StateMachine;
import dchat.raft.cluster.NodeId;
import dchat.raft.log.LogEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A node's state as one incarnation of the node uses it. Once that incarnation is dead, it can't
 * reach the state any more.
 */
final class LivingState implements StateMachine {
  private final SimulatedStateMachine state;
  private final SimulatedCluster cluster;
  private final NodeId node;
  private final BooleanSupplier isDead;
  private final Consumer<CrashPoint> onCrashPoint;

  LivingState(
      SimulatedStateMachine state,
      SimulatedCluster cluster,
      NodeId node,
      BooleanSupplier isDead,
      Consumer<CrashPoint> onCrashPoint) {
    this.state = state;
    this.cluster = cluster;
    this.node = node;
    this.isDead = isDead;
    this.onCrashPoint = onCrashPoint;
  }

  private SimulatedStateMachine opened() {
    if (isDead.getAsBoolean()) {
      throw new IllegalStateException("the node is dead");
    }
    return state;
  }

  /**
   * Reports that the node has reached this point. The listener may crash the node, which ends the
   * operation.
   */
  private void reach(CrashPoint crashPoint) {
    onCrashPoint.accept(crashPoint);
    opened();
  }

  @Override
  public boolean isBeingBackedUp() {
    return state.isBeingBackedUp();
  }

  @Override
  public long lastAppliedIndex() {
    return state.lastAppliedIndex();
  }

  @Override
  public Optional<String> historyId() {
    return state.historyId();
  }

  @Override
  public List<byte[]> apply(List<LogEntry> entries) {
    reach(CrashPoint.BEFORE_APPLY);
    List<byte[]> results = opened().apply(entries);
    cluster.check(safety -> safety.onApplied(node, entries));
    reach(CrashPoint.AFTER_APPLY);
    return results;
  }

  @Override
  public long makeDurable() {
    long index = opened().makeDurable();
    reach(CrashPoint.STATE_DURABLE);
    return index;
  }

  @Override
  public SnapshotReader openSnapshot() {
    return state.openSnapshot();
  }

  @Override
  public Optional<SnapshotReader> openSnapshotForPeer() {
    if (!isDead.getAsBoolean()) {
      onCrashPoint.accept(CrashPoint.SNAPSHOT_OPENED);
    }
    return state.openSnapshotForPeer();
  }

  @Override
  public SnapshotWriter receiveSnapshot() {
    SnapshotWriter staging = opened().receiveSnapshot();
    return new SnapshotWriter() {
      @Override
      public void write(byte[] chunk) {
        staging.write(chunk);
        reach(CrashPoint.SNAPSHOT_PART_STORED);
      }

      @Override
      public Optional<byte[]> request() {
        return staging.request();
      }

      @Override
      public void install(byte[] label) {
        reach(CrashPoint.BEFORE_INSTALL);
        opened();
        staging.install(label);
        cluster.check(safety -> safety.onInstalled(node, state.lastAppliedIndex()));
        reach(CrashPoint.AFTER_INSTALL);
      }

      @Override
      public void close() {
        staging.close();
      }
    };
  }

  @Override
  public Optional<byte[]> installedLabel() {
    return state.installedLabel();
  }
}
