package dchat.raft;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;

/**
 * Notices that this node has the chat, but too many other voters have returned without their disks.
 * Then no leader can be elected, and only a backup of this node saves everything: recovering its
 * messages into another chat would leave accounts, private rooms and files behind.
 */
final class LostDisks {
  private final Replica replica;
  private final Logger log;

  /** The voters with another disk than the recorded one, and without this chat on it. */
  private final Set<NodeId> lost = new TreeSet<>();

  /**
   * Whether one of them has committed entries as the leader of another history. The others have
   * then moved on, even if this node hasn't received messages from all of them.
   */
  private boolean isOutvoted;

  private boolean hasLogged;

  LostDisks(Replica replica, Logger log) {
    this.replica = replica;
    this.log = log;
  }

  /** Called for every message, also for those of other chats. */
  void heard(PeerMessage message) {
    if (replica.leader().isPresent() || replica.history().isEmpty()) {
      lost.clear();
    } else if (hasLostItsDisk(message.header())) {
      lost.add(message.from());
      isOutvoted |= message instanceof PeerMessage.AppendEntries append && append.hasCommitted();
    } else {
      lost.remove(message.from());
    }
    isOutvoted &= !lost.isEmpty();
    Optional<String> trouble = trouble();
    if (trouble.isPresent() && !hasLogged) {
      log.error("{} {}", replica.self(), trouble.get());
    }
    hasLogged = trouble.isPresent();
  }

  private boolean hasLostItsDisk(PeerMessage.Header peer) {
    Optional<String> recorded =
        replica.membership().find(peer.from()).filter(Member::isVoter).flatMap(Member::disk);
    return recorded.isPresent()
        && peer.disk().isPresent()
        && !recorded.equals(peer.disk())
        && !peer.history().equals(replica.history());
  }

  boolean include(NodeId voter) {
    return lost.contains(voter);
  }

  /** Returns why the chat can't continue, and what to do. */
  Optional<String> trouble() {
    if (lost.isEmpty() || replica.leader().isPresent() || !isOutvoted && remainMajority()) {
      return Optional.empty();
    }
    return Optional.of(
        ("has the chat, but it can't continue, because too many voters have lost their disks, among"
                + " them %s. If their data still exists, start them with it. Otherwise keep this"
                + " node's data: run 'dchat backup --local FILE' here, restore that file into a new"
                + " cluster ('dchat manual operate/restore'), and let the others join it."
                + " If that was done already, move this node's data aside and let it join")
            .formatted(Candidate.names(lost)));
  }

  private boolean remainMajority() {
    Membership members = replica.membership();
    List<NodeId> remaining =
        members.voters().stream().map(Member::id).filter(id -> !lost.contains(id)).toList();
    return members.isMajority(remaining);
  }
}
