package dchat.node.join;

import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.util.List;

/**
 * A running cluster, as it was when this node asked to join.
 *
 * @param members all members except this node
 */
public record JoinedCluster(JoinPosition point, List<Member> members) {

  public JoinedCluster {
    members = List.copyOf(members);
  }

  /** Returns the cluster that a member joins again after it has set its data aside. */
  public static JoinedCluster seenBy(RaftStatus status) {
    return new JoinedCluster(
        new JoinPosition(status.term(), status.commitIndex()),
        status.membership().othersThan(status.self()));
  }

  /** Returns the cluster without {@code self}: a node without data isn't a member yet. */
  JoinedCluster without(NodeId self) {
    return new JoinedCluster(
        point, members.stream().filter(member -> !member.id().equals(self)).toList());
  }
}
