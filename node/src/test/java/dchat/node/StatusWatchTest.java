package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.CapturedLog;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Member.Suffrage;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the cluster can tell a node that has lost its disk from one that starts late. */
class StatusWatchTest {
  private static final NodeId SELF = new NodeId("watched");

  @ParameterizedTest
  @CsvSource({"true, LEARNER, 1", "true, VOTER, 0", "true, OBSERVER, 0", "false, LEARNER, 0"})
  void an_empty_node_mentions_its_disk_once_if_the_cluster_takes_its_vote_away(
      boolean startedEmpty, Suffrage suffrage, int warnings) {
    try (var log = new CapturedLog(StatusWatch.class.getName())) {
      var watch = new StatusWatch(status(Suffrage.VOTER), true, startedEmpty, "a:1", List.of());
      watch.accept(status(suffrage));
      watch.accept(status(suffrage));

      assertThat(log.lines())
          .filteredOn(line -> line.startsWith("watched ") && line.contains("disk is mounted"))
          .hasSize(warnings);
    }
  }

  private static RaftStatus status(Suffrage suffrage) {
    return new RaftStatus(
        SELF,
        RaftStatus.Role.FOLLOWER,
        1,
        Optional.empty(),
        0,
        0,
        0,
        0,
        Membership.of(Member.voter(SELF, "a:1").with(suffrage)),
        false,
        false,
        Optional.empty());
  }
}
