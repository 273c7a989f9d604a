package dchat.raft;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.log.LogEntry;
import dchat.raft.log.RaftCbor;
import dchat.raft.log.RaftLog;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Changes the cluster's members on behalf of a leader, one at a time (thesis, sections 4.1 to 4.3):
 * additions, promotions of learners and removals. Each term of leadership has its own instance.
 * Used only by its {@link Leader}, on the RaftActor's thread.
 */
final class MembershipChanges {
  private static final Duration REQUEST_LASTS = Duration.ofSeconds(5);
  private final Leader leader;
  private final Replica replica;
  private final Peers peers;
  private final TreeMap<Long, ActorRef<RaftActor.AdminReply>> waiting = new TreeMap<>();

  /**
   * A voter's request to retire. It lapses unless it is repeated: an administrator may have decided
   * that the voter's data is right after all.
   *
   * @param index of an entry that was appended after the request
   */
  private record Probe(long index, long untilNanos) {}

  private final Map<NodeId, Probe> probes = new TreeMap<>();

  MembershipChanges(Leader leader, Replica replica, Peers peers) {
    this.leader = leader;
    this.replica = replica;
    this.peers = peers;
  }

  void add(RaftActor.AddMember request) {
    Membership membership = replica.membership();
    Optional<RaftActor.Refused> refusal = refusal(request, membership).or(this::refusalNow);
    if (refusal.isPresent()) {
      request.replyTo().tell(refusal.get());
      return;
    }
    replica.directory().isAt(request.id(), request.raftAddress());
    Optional<Member> present = membership.find(request.id());
    if (present.isPresent() && !request.withoutData() && !changes(request, present.get())) {
      confirmUnchanged(RaftActor.Done.ALREADY_MEMBER, request.replyTo());
      return;
    }
    Member added =
        new Member(
            request.id(),
            request.raftAddress(),
            request.clientUrl(),
            request.observer() ? Member.Suffrage.OBSERVER : Member.Suffrage.LEARNER);
    // Needed even if the node is already a learner that lost its data: it must acknowledge this new
    // entry before it may vote, and none of its earlier acknowledgements includes it.
    waiting.put(change(makeRoom(membership, added).with(added)), request.replyTo());
    peers.start(added);
  }

  /**
   * Removes the earlier entry of {@code added}, and any observer with the same address: that
   * observer no longer exists, but may still be listed.
   */
  private static Membership makeRoom(Membership membership, Member added) {
    return new Membership(
        membership.othersThan(added.id()).stream()
            .filter(m -> !m.raftAddress().equals(added.raftAddress()))
            .toList());
  }

  /** An observer can become a learner, or return at another address. */
  private static boolean changes(RaftActor.AddMember request, Member present) {
    return present.isObserver() != request.observer()
        || !present.raftAddress().equals(request.raftAddress());
  }

  void remove(RaftActor.RemoveMember request) {
    Membership membership = replica.membership();
    Optional<RaftActor.Refused> refusal = refusal(request, membership).or(this::refusalNow);
    if (refusal.isPresent()) {
      request.replyTo().tell(refusal.get());
      return;
    }
    if (membership.find(request.id()).isEmpty()) {
      confirmUnchanged("isn't a member", request.replyTo());
      return;
    }
    Membership remaining = membership.without(request.id());
    if (membership.isVoter(request.id()) && !peers.areMajorityInContact(remaining)) {
      request
          .replyTo()
          .tell(
              new RaftActor.Refused(
                  RaftActor.Refusal.LAST_VOTER,
                  "without %s, the chat would stop, because too few of the other voters take part"
                      .formatted(request.id())));
      return;
    }
    waiting.put(change(remaining), request.replyTo());
  }

  /** Takes the vote from a member that gives up its data, as soon as the others can commit. */
  void retire(PeerMessage.Header from) {
    Membership membership = replica.membership();
    Optional<Member> member =
        membership
            .find(from.from())
            .filter(m -> m.disk().isPresent() && m.disk().equals(from.disk()));
    if (member.isPresent()
        && refusalNow().isEmpty()
        && (!member.get().isVoter() || canCommitWithout(from.from()))) {
      probes.remove(from.from());
      change(membership.withUpdated(member.get().retired()));
    }
  }

  /** Returns whether a voter is up to date, and hasn't asked to retire. */
  boolean stays(NodeId voter) {
    return probe(voter).isEmpty() && peers.matchIndex(voter) >= replica.commitIndex();
  }

  private Optional<Probe> probe(NodeId voter) {
    return Optional.ofNullable(probes.get(voter))
        .filter(probe -> probe.untilNanos() - replica.nanos() > 0);
  }

  /**
   * Contact isn't enough: a voter may have died a moment ago, or wait for a snapshot. So a majority
   * of the others must have stored a new entry, and be up to date.
   */
  private boolean canCommitWithout(NodeId voter) {
    Membership remaining = replica.membership().without(voter);
    long probe =
        probe(voter)
            .map(Probe::index)
            .orElseGet(() -> leader.append(LogEntry.Kind.NO_OP, new byte[0]).index());
    probes.put(voter, new Probe(probe, replica.nanos() + REQUEST_LASTS.toNanos()));
    return remaining.isMajority(
        remaining.voters().stream()
            .map(Member::id)
            .filter(id -> peers.matchIndex(id) >= probe && hasCaughtUp(peers.matchIndex(id)))
            .filter(id -> peers.find(id).map(Peer::isInContact).orElse(true))
            .toList());
  }

  /**
   * Confirms that there is nothing to do, provided this node still leads. If a deposed leader
   * confirmed a removal, an administrator might delete the data of a voter.
   */
  private void confirmUnchanged(String what, ActorRef<RaftActor.AdminReply> replyTo) {
    leader.confirmRead(
        index ->
            replyTo.tell(
                index.isPresent() ? new RaftActor.Done(what, Optional.empty()) : leadershipLost()));
  }

  /**
   * Makes a learner a voter once it has the entry that admitted it and has nearly caught up, so
   * that no majority has to wait for it (thesis, section 4.2.1).
   */
  void promoteIfCaughtUp(NodeId peer) {
    Membership membership = replica.membership();
    Optional<Member> learner =
        membership.find(peer).filter(m -> m.suffrage() == Member.Suffrage.LEARNER);
    if (learner.isEmpty() || refusalNow().isPresent()) {
      return;
    }
    RaftLog log = replica.log();
    long match = peers.matchIndex(peer);
    // An earlier version stores entries that it can't apply, and so seems to have caught up.
    boolean isTooOld = peers.find(peer).filter(replica.versions()::isTooOld).isPresent();
    if (hasCaughtUp(match) && match >= log.membershipIndex() && !isTooOld) {
      change(membership.withUpdated(learner.get().asVoter()));
    }
  }

  /**
   * Counting entries isn't enough. A few large ones may be compacted already, or with the next
   * compaction, and the peer then needs a snapshot.
   */
  private boolean hasCaughtUp(long match) {
    RaftLog log = replica.log();
    int keptBytes = replica.settings().keepBytes();
    return log.lastIndex() - match <= replica.settings().catchUpEntries()
        && match >= log.baseIndex()
        && !log.isAsLarge(match + 1, keptBytes);
  }

  /**
   * Records the disk of a voter that takes part for the first time. A voter with another disk than
   * the recorded one has lost its data. It becomes a learner, and a voter again when it has caught
   * up.
   */
  void admitDisk(PeerMessage.Header from) {
    Membership membership = replica.membership();
    replica.directory().diskIs(from.from(), from.disk());
    Optional<Member> member = membership.find(from.from());
    if (from.disk().isEmpty()
        || member.isEmpty()
        || !membership.recordsDisks()
        || membership.counts(from.from(), from.disk())
        || member.get().hasRetired(from.disk().get())
        || refusalNow().isPresent()) {
      return;
    }
    Member returned = member.get().withDisk(from.disk().get());
    boolean hasLostData = member.get().isVoter() && member.get().disk().isPresent();
    if (hasLostData) {
      returned = returned.with(Member.Suffrage.LEARNER);
    }
    change(membership.withUpdated(returned));
    if (hasLostData) {
      peers.start(returned);
    }
  }

  /**
   * Called when the latest membership in the log is committed. Answers the waiting requests and
   * notifies removed nodes.
   */
  void committed() {
    Membership membership = replica.membership();
    var done = waiting.headMap(replica.commitIndex(), true);
    done.values()
        .forEach(
            replyTo ->
                replyTo.tell(
                    new RaftActor.Done(
                        "members: " + membership.members().stream().map(Member::id).toList(),
                        Optional.empty())));
    done.clear();
    peers.beginGracePeriods(membership);
  }

  /**
   * Adds the client URLs that members have announced to the membership, so that every node can
   * redirect to every other. The voters stay the same, so no quorum changes.
   */
  void publishLearnedUrls() {
    Membership complete = replica.directory().completedMembership();
    if (refusalNow().isEmpty() && !complete.equals(replica.membership())) {
      change(complete);
    }
  }

  /**
   * Ends waiting requests when the leadership ends, because this node won't learn what happens to
   * the change.
   */
  void abandon() {
    waiting.values().forEach(replyTo -> replyTo.tell(leadershipLost()));
    waiting.clear();
  }

  private static RaftActor.Refused leadershipLost() {
    return new RaftActor.Refused(
        RaftActor.Refusal.OUTCOME_UNKNOWN, "leadership was lost; the change may still take effect");
  }

  /**
   * A change takes effect as soon as it is in the log (thesis, section 4.1).
   *
   * @return its index
   */
  private long change(Membership changed) {
    LogEntry entry = leader.append(LogEntry.Kind.CONFIGURATION, RaftCbor.write(changed));
    return entry.index();
  }

  /**
   * Returns why no change may begin now, or empty if one may. Two overlapping changes could have
   * majorities without a common member, and a leader can't rule out an overlapping change before it
   * has committed an entry of its own term (thesis, section 4.1, and the correction of 2015).
   */
  private Optional<RaftActor.Refused> refusalNow() {
    if (!leader.hasCommittedInItsTerm()) {
      return refused(
          RaftActor.Refusal.CHANGE_UNDER_WAY, "this leader was elected only just now; try again");
    }
    if (replica.log().membershipIndex() > replica.commitIndex()) {
      return refused(
          RaftActor.Refusal.CHANGE_UNDER_WAY, "another change is in progress; try again");
    }
    return Optional.empty();
  }

  /**
   * Returns why {@code request} can't be granted at any time, or empty if it can. A voter that has
   * lost its disk has forgotten its votes and entries, so it returns as a learner.
   */
  private static Optional<RaftActor.Refused> refusal(
      RaftActor.AddMember request, Membership membership) {
    Optional<Member> neighbour =
        membership.othersThan(request.id()).stream()
            .filter(m -> m.raftAddress().equals(request.raftAddress()) && !m.isObserver())
            .findFirst();
    if (neighbour.isPresent()) {
      return refused(
          RaftActor.Refusal.MEMBER_EXISTS,
          neighbour.get().id() + " already has the address " + request.raftAddress());
    }
    Optional<Member> present = membership.find(request.id());
    if (present.isEmpty()) {
      return Optional.empty();
    }
    if (present.get().isVoter() && request.observer()) {
      return refused(
          RaftActor.Refusal.MEMBER_EXISTS, request.id() + " is a voter; remove it first");
    }
    boolean remainsObserver = present.get().isObserver() && request.observer();
    if (!remainsObserver && !present.get().raftAddress().equals(request.raftAddress())) {
      return refused(
          RaftActor.Refusal.MEMBER_EXISTS,
          request.id() + " is a member at " + present.get().raftAddress() + "; remove it first");
    }
    boolean isLastVoter = present.get().isVoter() && membership.voters().size() == 1;
    if (isLastVoter && request.withoutData()) {
      return refused(
          RaftActor.Refusal.MEMBER_EXISTS, request.id() + " is the only voter and has the data");
    }
    return Optional.empty();
  }

  private static Optional<RaftActor.Refused> refusal(
      RaftActor.RemoveMember request, Membership membership) {
    boolean lastVoter = membership.isVoter(request.id()) && membership.voters().size() == 1;
    return lastVoter
        ? refused(
            RaftActor.Refusal.LAST_VOTER, request.id() + " is the last voter and can't be removed")
        : Optional.empty();
  }

  private static Optional<RaftActor.Refused> refused(RaftActor.Refusal why, String reason) {
    return Optional.of(new RaftActor.Refused(why, reason));
  }
}
