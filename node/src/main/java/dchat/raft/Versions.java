package dchat.raft;

import dchat.raft.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Tells administrators which nodes run an earlier version, going by the formats of commands that
 * they can apply. The leader knows that of all members, a follower only of its leader.
 */
final class Versions {
  /** A leader of 0.2.0 doesn't report the commands that it can apply. These are its formats. */
  private static final int PEER_FORMAT_OF_0_2_0 = 2;

  private static final int COMMAND_FORMAT_OF_0_2_0 = 5;

  private final Replica replica;
  private final StateMachine stateMachine;
  private final Logger log;
  private final Set<NodeId> logged = new TreeSet<>();

  /** The highest format of commands that the leader can apply; 0 if it isn't known. */
  private int leaderFormat;

  Versions(Replica replica, StateMachine stateMachine, Logger log) {
    this.replica = replica;
    this.stateMachine = stateMachine;
    this.log = log;
  }

  void leaderSent(PeerMessage.AppendEntries append) {
    leaderFormat =
        append.format() == PEER_FORMAT_OF_0_2_0 ? COMMAND_FORMAT_OF_0_2_0 : append.commandFormat();
  }

  /**
   * Returns whether the leader can apply this command. A leader before 0.3.0 doesn't check that
   * itself, so its followers must.
   */
  boolean leaderCanRead(byte[] command) {
    return stateMachine.formatOf(command) <= Math.max(leaderFormat, stateMachine.formatInUse());
  }

  /** Returns whether the chat already has commands that the peer can't apply. */
  boolean isTooOld(Peer peer) {
    return isEarlier(peer.commandFormat(), stateMachine.formatInUse());
  }

  /** Snapshots go only from earlier versions to later ones, whose tables may differ. */
  boolean canInstallSnapshot(Peer peer) {
    return !isEarlier(peer.commandFormat(), stateMachine.readableFormat());
  }

  private boolean cannotCatchUp(Peer peer) {
    return isTooOld(peer) || peer.needsSnapshot() && !canInstallSnapshot(peer);
  }

  /** Logs once that a peer is too old. */
  void peerAnswered(Peer peer) {
    if (!cannotCatchUp(peer)) {
      logged.remove(peer.id());
    } else if (logged.add(peer.id())) {
      log.warn("{}", tooOld(peer.id()));
    }
  }

  List<String> warningsOfLeader(Peers peers) {
    int own = stateMachine.readableFormat();
    int newest = peers.all().stream().mapToInt(Peer::commandFormat).reduce(own, Math::max);
    List<String> warnings = new ArrayList<>();
    ids(peers, this::cannotCatchUp).forEach(id -> warnings.add(tooOld(id)));
    Set<NodeId> earlier =
        ids(peers, peer -> isEarlier(peer.commandFormat(), newest) && !cannotCatchUp(peer));
    if (own < newest) {
      earlier.add(replica.self());
    }
    if (!earlier.isEmpty()) {
      warnings.add(unfinished(earlier));
    }
    Set<NodeId> unknown = ids(peers, peer -> peer.commandFormat() == 0 && !peer.isInContact());
    if (!unknown.isEmpty() && stateMachine.formatInUse() < own) {
      warnings.add(
          ("New features wait until every member has reported its version. Start %s with this"
                  + " version, or remove what is gone for good.")
              .formatted(Candidate.names(unknown)));
    }
    return warnings;
  }

  List<String> warningsOfFollower() {
    return replica.leader().stream()
        .filter(leader -> isEarlier(leaderFormat, stateMachine.readableFormat()))
        .map(leader -> unfinished(Set.of(leader)))
        .toList();
  }

  private static boolean isEarlier(int reported, int than) {
    return reported > 0 && reported < than;
  }

  private static Set<NodeId> ids(Peers peers, Predicate<Peer> condition) {
    return peers.all().stream()
        .filter(condition)
        .map(Peer::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String unfinished(Set<NodeId> earlier) {
    return ("The upgrade is unfinished: an earlier version still runs on %s. New features and"
            + " safeguards wait until every node is upgraded.")
        .formatted(Candidate.names(earlier));
  }

  private static String tooOld(NodeId peer) {
    return "%1$s runs an earlier version that can't read this chat, so it can't catch up: upgrade %1$s."
        .formatted(peer);
  }
}
