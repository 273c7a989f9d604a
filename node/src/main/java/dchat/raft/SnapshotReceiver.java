package dchat.raft;

import dchat.raft.cluster.NodeId;
import dchat.raft.log.RaftCbor;
import dchat.raft.log.SnapshotMeta;
import java.util.Optional;

/**
 * Receives a snapshot: stores its parts in order, then installs it. An incomplete snapshot from a
 * deposed leader is dropped when another one begins.
 */
final class SnapshotReceiver {

  private record Incoming(
      NodeId leader, long term, long snapshotId, StateMachine.SnapshotWriter writer) {

    boolean isOf(PeerMessage.InstallSnapshot part) {
      return leader.equals(part.from()) && term == part.term() && snapshotId == part.snapshotId();
    }
  }

  private final StateMachine stateMachine;
  private Optional<Incoming> incoming = Optional.empty();
  private long nextChunk;

  SnapshotReceiver(StateMachine stateMachine) {
    this.stateMachine = stateMachine;
  }

  /**
   * Stores a part if it is the next one needed.
   *
   * @return number of the next part needed; 0 if this one can't be used without the earlier ones
   * @throws RuntimeException if it can't be stored; the snapshot must then start again
   */
  long store(PeerMessage.InstallSnapshot part) {
    boolean known = incoming.filter(i -> i.isOf(part)).isPresent();
    if (!known && part.chunk() != 0) {
      return 0;
    }
    if (!known) {
      begin(part);
    }
    if (part.chunk() == nextChunk) {
      try {
        incoming.orElseThrow().writer().write(part.data());
      } catch (RuntimeException e) {
        drop();
        throw e;
      }
      nextChunk++;
    }
    return nextChunk;
  }

  /**
   * Returns the request that the sender of this part waits for, if any. Every answer repeats it
   * until the next part has arrived, because answers may get lost.
   */
  Optional<byte[]> requestAfter(PeerMessage.InstallSnapshot part) {
    return incoming.filter(i -> i.isOf(part)).flatMap(i -> i.writer().request());
  }

  /** Replaces the current state by the received one. */
  void install(SnapshotMeta meta) {
    try {
      incoming.orElseThrow().writer().install(RaftCbor.write(meta));
    } finally {
      drop();
    }
  }

  private void begin(PeerMessage.InstallSnapshot part) {
    drop();
    incoming =
        Optional.of(
            new Incoming(
                part.from(), part.term(), part.snapshotId(), stateMachine.receiveSnapshot()));
    nextChunk = 0;
  }

  /** Forgets the parts first, because a database that lost some of them can't delete any either. */
  private void drop() {
    Optional<Incoming> dropped = incoming;
    incoming = Optional.empty();
    dropped.ifPresent(i -> i.writer().close());
  }
}
