package dchat.sim;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Records votes and leaders of every term of a run, and checks them (paper, section 5.2). */
final class Elections {

  private record Ballot(NodeId voter, long term) {}

  private record Vote(Ballot ballot, NodeId candidate) {}

  private final Judge judge;

  /** The votes that the nodes' present disks must remember. */
  private final Map<Ballot, NodeId> votes = new HashMap<>();

  /** All votes. One that was sent stays valid if its voter loses the disk afterwards. */
  private final Set<Vote> sent = new HashSet<>();

  private final TreeMap<Long, NodeId> leaders = new TreeMap<>();

  Elections(Judge judge) {
    this.judge = judge;
  }

  /** A node votes at most once per term, even if it crashes in between. */
  void voted(NodeId voter, long term, NodeId candidate) {
    var ballot = new Ballot(voter, term);
    sent.add(new Vote(ballot, candidate));
    NodeId earlier = votes.putIfAbsent(ballot, candidate);
    judge.require(
        earlier == null || earlier.equals(candidate),
        "%s votes for %s in term %d, but has already voted for %s",
        voter,
        candidate,
        term,
        earlier);
  }

  /** A leader has the votes of a majority of the voters in its log, given in this very term. */
  void requireElected(NodeId leader, long term, Membership membership) {
    List<NodeId> voters =
        membership.members().stream()
            .map(Member::id)
            .filter(id -> sent.contains(new Vote(new Ballot(id, term), leader)))
            .toList();
    judge.require(
        membership.isMajority(voters),
        "%s leads term %d with votes from %s only",
        leader,
        term,
        voters);
  }

  /** Election safety: there is never more than one leader per term. */
  void leads(NodeId leader, long term) {
    NodeId earlier = leaders.putIfAbsent(term, leader);
    judge.require(
        earlier == null || earlier.equals(leader),
        "two leaders in term %d: %s and %s",
        term,
        earlier,
        leader);
  }

  boolean hasLed(long term, NodeId node) {
    return node.equals(leaders.get(term));
  }

  /** Returns whether that node has led the given term or a later one. */
  boolean hasLedSince(long term, NodeId leader) {
    return leaders.tailMap(term, true).containsValue(leader);
  }

  /** The node returns without its data, so it counts as another node with the same name. */
  void forgetVotesOf(NodeId node) {
    votes.keySet().removeIf(ballot -> ballot.voter().equals(node));
  }

  /** Returns how many terms had a leader. */
  int leaderships() {
    return leaders.size();
  }
}
