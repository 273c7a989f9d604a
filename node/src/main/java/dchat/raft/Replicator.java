package dchat.raft;

import dchat.raft.cluster.NodeId;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends a leader's messages to one peer during one term, and runs the {@link SnapshotSender}.
 * {@link Peer} decides what to send. An exception while sending affects only this peer.
 *
 * <p>It sends no heartbeats by itself. Otherwise followers would stay with a leader whose RaftActor
 * is blocked.
 */
final class Replicator extends AbstractMatchingBehavior<Replicator.Command> {

  sealed interface Command {}

  record Send(PeerMessage message) implements Command {}

  /**
   * Starts sending a snapshot, or makes its sender repeat a part that wasn't acknowledged in time.
   * The leader repeats this message as long as the peer needs a snapshot.
   *
   * @param peerAnswers whether the peer is there to receive a new one
   */
  record SendSnapshot(boolean peerAnswers) implements Command {}

  /** The peer has the snapshot. */
  record StopSnapshot() implements Command {}

  /** The peer has stored a part of a snapshot and needs the next. */
  record ChunkStored(long snapshotId, long nextChunk, Optional<byte[]> request)
      implements Command {}

  private record SenderEnded(ActorRef<SnapshotSender.Command> ended) implements Command {}

  /** This Replicator has stopped because of an exception, and {@code peer} needs another one. */
  record Failed(NodeId peer, ActorRef<Command> replicator) implements RaftActor.Internal {}

  /** Asks the leader for the description of a snapshot before it is sent. */
  record DescribeSnapshot(
      long term, NodeId peer, long index, ActorRef<SnapshotSender.Command> replyTo)
      implements RaftActor.Internal {}

  /**
   * What doesn't change during one term of leadership.
   *
   * @param peer the receiver
   * @param snapshots shared by all peers
   * @param send sends to this peer
   * @param nanos a clock that never jumps
   */
  record Setup(
      RaftSettings settings,
      NodeId self,
      String clientUrl,
      long term,
      ActorRef<RaftActor.Command> leader,
      NodeId peer,
      SnapshotSource snapshots,
      Consumer<PeerMessage> send,
      LongSupplier nanos) {}

  static Behavior<Command> create(Setup setup) {
    return Behaviors.setup(context -> new Replicator(context, setup));
  }

  private final Setup setup;
  private Optional<ActorRef<SnapshotSender.Command>> sender = Optional.empty();

  private Replicator(ActorContext<Command> context, Setup setup) {
    super(context);
    this.setup = setup;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    try {
      handle(command);
      return Behaviors.same();
    } catch (RuntimeException e) {
      getContext().getLog().error("{} failed to send to {}", setup.self(), setup.peer(), e);
      setup.leader().tell(new Failed(setup.peer(), getContext().getSelf()));
      return Behaviors.stopped();
    }
  }

  private void handle(Command command) {
    switch (command) {
      case Send(var message) -> setup.send().accept(message);
      case SendSnapshot(var peerAnswers) -> {
        sender.ifPresent(s -> s.tell(new SnapshotSender.Heartbeat()));
        if (sender.isEmpty() && peerAnswers) {
          sender = Optional.of(start());
        }
      }
      case StopSnapshot ignored -> {
        sender.ifPresent(getContext()::stop);
        sender = Optional.empty();
      }
      case ChunkStored(var snapshotId, var next, var request) ->
          sender.ifPresent(s -> s.tell(new SnapshotSender.Wanted(snapshotId, next, request)));
      case SenderEnded(var ended) -> sender = sender.filter(s -> !s.equals(ended));
    }
  }

  private ActorRef<SnapshotSender.Command> start() {
    ActorRef<SnapshotSender.Command> started =
        getContext()
            .spawnAnonymous(
                // The sender itself logs the reason of a failure, in one line.
                Behaviors.supervise(SnapshotSender.create(setup))
                    .onFailure(SupervisorStrategy.stop().withLoggingEnabled(false)),
                DispatcherSelector.blocking());
    getContext().watchWith(started, new SenderEnded(started));
    return started;
  }
}
