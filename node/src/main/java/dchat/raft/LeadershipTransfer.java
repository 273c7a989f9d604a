package dchat.raft;

import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Transfers leadership (thesis, section 3.10). The leader stops accepting commands, brings the
 * target up to date, then asks it to campaign at once. If either step takes too long, the old one
 * continues to lead.
 */
final class LeadershipTransfer {
  /** Within this time, a healthy voter applies an entry and reports that in answer to a ping. */
  private static final Duration REPORTED_WITHIN = RoundTrip.INTERVAL.plusMillis(500);

  private record Handover(
      NodeId target, long deadlineNanos, boolean requested, RaftActor.TransferLeadership request) {

    void answer(RaftActor.AdminReply reply) {
      request.replyTo().tell(reply);
    }
  }

  private final Leader leader;
  private final Replica replica;
  private final Peers peers;
  private Optional<Handover> handover = Optional.empty();

  LeadershipTransfer(Leader leader, Replica replica, Peers peers) {
    this.leader = leader;
    this.replica = replica;
    this.peers = peers;
  }

  boolean isUnderWay() {
    return handover.isPresent();
  }

  void begin(RaftActor.TransferLeadership request) {
    ActorRef<RaftActor.AdminReply> replyTo = request.replyTo();
    Optional<NodeId> target = request.to().or(() -> bestVoter(any -> true));
    if (handover.isPresent()) {
      replyTo.tell(refused("a transfer is already in progress"));
    } else if (target.isEmpty()) {
      replyTo.tell(refused("no other voter is in contact"));
    } else if (target.get().equals(replica.self())) {
      leader.confirmRead(index -> replyTo.tell(leadsAlready(index.isPresent())));
    } else if (!replica.membership().isVoter(target.get())) {
      replyTo.tell(
          new RaftActor.Refused(RaftActor.Refusal.NOT_A_VOTER, target.get() + " isn't a voter"));
    } else {
      handover = Optional.of(new Handover(target.get(), electionTimeoutFromNow(), false, request));
      proceed();
    }
  }

  /** Begins a transfer to the best of these voters, if one of them is in contact. */
  void beginAmong(Predicate<Peer> voters) {
    bestVoter(voters)
        .ifPresent(
            to -> begin(new RaftActor.TransferLeadership(Optional.of(to), replica.nobody())));
  }

  private RaftActor.AdminReply leadsAlready(boolean confirmed) {
    return confirmed
        ? new RaftActor.Done(replica.self() + " already leads", Optional.of(replica.self()))
        : refused(replica.self() + " has just lost its leadership");
  }

  /**
   * Speed decides only among equally complete logs, so that a stop never waits for a fast voter. A
   * voter whose tables hang has all entries, too, and may look fast, but would refuse to campaign.
   */
  private Optional<NodeId> bestVoter(Predicate<Peer> among) {
    long dueMillis = replica.clock().millis() - REPORTED_WITHIN.toMillis();
    long due = replica.log().lastIndexBefore(dueMillis, replica.commitIndex());
    return peers.all().stream()
        .filter(among)
        .filter(peer -> replica.membership().isVoter(peer.id()) && peer.isInContact())
        .max(
            Comparator.comparing(Peer::matchIndex)
                .thenComparing(peer -> Math.min(due, appliedBy(peer)))
                .thenComparing(peer -> replica.comparison().isFast(peer.id()))
                .thenComparing(this::appliedBy))
        .map(Peer::id);
  }

  private long appliedBy(Peer peer) {
    return replica.applyWatchdog().appliedBy(peer.id());
  }

  /** Asks the target to campaign once it has all entries and they are committed. */
  void proceed() {
    long last = replica.log().lastIndex();
    Optional<Handover> ready =
        handover
            .filter(h -> !h.requested())
            .filter(h -> peers.matchIndex(h.target()) == last)
            .filter(h -> replica.commitIndex() == last);
    if (ready.isPresent()) {
      Handover now = ready.get();
      long deadline = Math.min(extendedDeadlineNanos(now), electionTimeoutFromNow());
      handover = Optional.of(new Handover(now.target(), deadline, true, now.request()));
      requestCampaign(now.target());
    }
  }

  /**
   * This node was removed. A successor campaigns now instead of waiting for the election timeout.
   */
  void startSuccessor() {
    bestVoter(any -> true).ifPresent(this::requestCampaign);
  }

  private void requestCampaign(NodeId successor) {
    replica.send(successor, new PeerMessage.TimeoutNow(replica.header()));
  }

  void expire() {
    if (handover.filter(h -> extendedDeadlineNanos(h) - replica.nanos() <= 0).isPresent()) {
      Handover late = handover.get();
      handover = Optional.empty();
      late.answer(
          refused(
              late.target()
                  + " didn't take over in time: check that it is running and connected,"
                  + " then try again"));
    }
  }

  /**
   * Returns the deadline, plus time for slow disks while the target is catching up: it may have to
   * finish one write and make another. No command is accepted meanwhile, so there is no extra time
   * if commits are fast and only the target is slow, or if something else has delayed them.
   */
  private long extendedDeadlineNanos(Handover running) {
    boolean isCatchingUp =
        !running.requested() && peers.find(running.target()).filter(Peer::isInContact).isPresent();
    long write =
        Math.min(leader.commitTime().toNanos(), 2 * replica.diskHealth().writeTime().toNanos());
    return running.deadlineNanos() + (isCatchingUp ? 2 * write : 0);
  }

  private long electionTimeoutFromNow() {
    return replica.nanos() + replica.timeouts().election().max().toNanos();
  }

  /** Only the next leader's messages show whether the target has taken over. */
  void leadershipEnded() {
    handover.ifPresent(h -> replica.awaitSuccessor(h.request().to(), h.request().replyTo()));
    handover = Optional.empty();
  }

  private static RaftActor.Refused refused(String reason) {
    return new RaftActor.Refused(RaftActor.Refusal.TRANSFER_FAILED, reason);
  }
}
