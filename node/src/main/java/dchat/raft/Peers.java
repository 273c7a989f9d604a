package dchat.raft;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a leader knows about all other members. A removed member is kept for a short while, so that
 * it learns of its removal. Each term of leadership has its own instance. Used only on the
 * RaftActor's thread.
 */
final class Peers {
  private final Replica replica;
  private final ReadRounds reads;
  private final Map<NodeId, Peer> peers = new TreeMap<>();
  private final Map<NodeId, Long> removedUntilNanos = new TreeMap<>();
  private long lastSnapshotId;

  Peers(Replica replica, ReadRounds reads) {
    this.replica = replica;
    this.reads = reads;
  }

  /**
   * Starts replication to a member. Discards what was known about an earlier member with that id.
   */
  void start(Member member) {
    removedUntilNanos.remove(member.id());
    Optional.ofNullable(peers.remove(member.id())).ifPresent(Peer::stop);
    peers.put(member.id(), new Peer(replica, reads, replica.directory().present(member)));
  }

  void stopAll() {
    peers.values().forEach(Peer::stop);
  }

  Optional<Peer> find(NodeId id) {
    return Optional.ofNullable(peers.get(id));
  }

  /** The peers, ordered by id. */
  Collection<Peer> all() {
    return peers.values();
  }

  // --- what they have reported

  /**
   * Returns the index up to which a member's log is durable, or 0 if that isn't known or doesn't
   * count.
   */
  long matchIndex(NodeId member) {
    if (member.equals(replica.self())) {
      return replica.persistent().durableIndex();
    }
    return replica.counts(member) ? find(member).map(Peer::matchIndex).orElse(0L) : 0;
  }

  /** Returns whether a majority of these members would follow this leader now. */
  boolean areMajorityInContact(Membership members) {
    return members.isMajority(meeting(Peer::isInContact));
  }

  /** Returns whether the leader and the peers that meet {@code condition} form a majority. */
  boolean areMajority(Predicate<Peer> condition) {
    return replica.membership().isMajority(meeting(condition));
  }

  private Set<NodeId> meeting(Predicate<Peer> condition) {
    Set<NodeId> ids =
        peers.values().stream()
            .filter(condition)
            .map(Peer::id)
            .filter(replica::counts)
            .collect(Collectors.toSet());
    ids.add(replica.self());
    return ids;
  }

  /** Returns whether a majority still follows this leader (thesis, section 6.2). */
  boolean isMajorityInContact() {
    return areMajority(Peer::isInContact);
  }

  /**
   * Returns the last index that no peer needs from this leader's log, now or after a restart. The
   * peer would otherwise get the whole chat.
   */
  long heldIndex() {
    return peers.values().stream()
        .filter(Peer::mayReturnSoon)
        .mapToLong(Peer::heldIndex)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  boolean holdEntriesBack() {
    for (Peer peer : peers.values()) {
      if (peer.holdsEntriesBack()) {
        return true;
      }
    }
    return false;
  }

  List<RaftActor.PeerProgress> progress() {
    List<RaftActor.PeerProgress> progress = new ArrayList<>();
    for (Peer peer : peers.values()) {
      progress.add(new RaftActor.PeerProgress(peer.id(), peer.matchIndex(), peer.silenceMillis()));
    }
    return progress;
  }

  /**
   * Looks for silent members at the address that they have announced, or that the configuration
   * names.
   */
  void followMoves() {
    for (Member member : replica.membership().othersThan(replica.self())) {
      Optional<Peer> silent = find(member.id()).filter(peer -> !peer.isInContact());
      Member present = replica.directory().present(member);
      if (silent.isPresent() && !present.raftAddress().equals(silent.get().raftAddress())) {
        start(member);
      }
    }
  }

  // --- their replicators

  void onReplicatorFailed(Replicator.Failed failure) {
    // The request may come from an earlier term, or concern a learner that was added again since.
    find(failure.peer())
        .filter(peer -> peer.uses(failure.replicator()))
        .ifPresent(Peer::replaceReplicator);
  }

  void onDescribeSnapshot(Replicator.DescribeSnapshot request) {
    Optional<Peer> peer = find(request.peer());
    if (peer.isPresent() && replica.log().knowsTerm(request.index())) {
      request.replyTo().tell(peer.get().describeSnapshot(request.index(), ++lastSnapshotId));
    } else {
      request.replyTo().tell(new SnapshotSender.Outdated());
    }
  }

  // --- removed members

  /**
   * Starts the grace period of removed members, in which they learn that their removal is
   * committed. Otherwise they would keep requesting votes that they can't get (thesis, section
   * 4.2.3).
   *
   * @param committed the current members
   */
  void beginGracePeriods(Membership committed) {
    for (NodeId peer : peers.keySet()) {
      if (committed.find(peer).isEmpty()) {
        long graceNanos = replica.timeouts().contact(peer).toNanos();
        removedUntilNanos.putIfAbsent(peer, replica.nanos() + graceNanos);
      }
    }
  }

  void endGracePeriods() {
    removedUntilNanos
        .entrySet()
        .removeIf(
            removed -> {
              boolean over = removed.getValue() - replica.nanos() <= 0;
              if (over) {
                peers.remove(removed.getKey()).stop();
              }
              return over;
            });
  }
}
