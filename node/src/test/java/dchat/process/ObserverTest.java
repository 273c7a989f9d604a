package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An observer joins, serves clients, and is removed automatically after it has gone. */
@Tag("processes")
@Timeout(300)
@Tag("extended")
@Tag("operations")
class ObserverTest {
  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          2, "dchat.node.forget-observers-after=2s", "dchat.http.not-leader=redirect");

  @Test
  void an_observer_joins_is_removed_after_a_crash_and_returns() {
    NodeProcess voter = cluster.node(0);
    NodeProcess observer = cluster.node(1);
    voter.start(voter.id() + "=" + voter.raftAddress());
    cluster.awaitReady(voter);
    observer.observe(voter);
    cluster.awaitReady(observer);

    awaitPosted(observer, "m1");
    assertThat(ProcessCluster.awaitSameMessages(cluster.nodes())).hasSize(1);

    observer.kill();
    awaitMembers(voter, "node0");
    awaitPosted(voter, "m2");

    observer.startAgain();
    awaitMembers(voter, "node0", "node1");
    assertThat(ProcessCluster.awaitSameMessages(cluster.nodes())).hasSize(2);

    observer.terminate();
    assertThat(observer.awaitExit()).isZero();
    awaitMembers(voter, "node0");
  }

  private static void awaitMembers(NodeProcess node, String... ids) {
    Await.until(
        "the members are " + List.of(ids),
        ProcessCluster.TIMEOUT,
        () -> node.memberIds().equals(List.of(ids)));
  }

  /** Posts a line, with retries as a client does. */
  private static void awaitPosted(NodeProcess node, String id) {
    Await.until(id + " is committed", ProcessCluster.TIMEOUT, () -> node.post(id));
  }
}
