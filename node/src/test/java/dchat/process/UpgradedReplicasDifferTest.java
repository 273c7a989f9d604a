package dchat.process;

import static dchat.process.NodeFiles.asides;
import static dchat.process.NodeFiles.stage;
import static dchat.process.NodeFiles.text;
import static dchat.process.ProcessCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.compat.OldJar;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades a cluster of 0.3.0, {@code -Ddchat.old.jar=FILE}, in which two nodes have the same
 * mistake, as a bug of that version may leave them.
 */
@Tag("processes")
@Timeout(600)
@Tag("extended")
@Tag("upgrades")
class UpgradedReplicasDifferTest {
  @RegisterExtension
  final ProcessCluster cluster = new ProcessCluster(3, ApiClient.ADMIN_TOKEN_SETTING);

  @Test
  void two_wrong_nodes_do_not_outvote_the_right_one() throws Exception {
    OldJar.assumePresent(UpgradedReplicasDifferTest.class);
    var admin = new ApiClient(cluster.http(), ApiClient.ADMIN_TOKEN);
    NodeProcess right = cluster.node(0);
    List<NodeProcess> wrong = cluster.nodesExcept(right);
    cluster.nodes().forEach(node -> node.useJar(OldJar.PATH));
    cluster.startAll();
    post("old");
    ProcessCluster.awaitSameMessages(cluster.nodes());
    cluster.nodes().forEach(NodeProcess::terminate);
    cluster.nodes().forEach(NodeProcess::awaitExit);
    for (NodeProcess node : wrong) {
      NodeFiles.change(node, "UPDATE chat_event SET text = 'wrong' WHERE id = 'old'");
    }
    cluster.nodes().forEach(NodeProcess::useThisVersion);
    cluster.startAll();

    for (NodeProcess node : cluster.nodes()) {
      Await.until(node.id() + " warns", TIMEOUT, () -> node.hasLogged("nothing is repaired"));
    }
    // By now, the journals contain verifications, so only the stored stage tells of the upgrade.
    wrong.forEach(NodeProcess::kill);
    cluster.startAll();
    for (NodeProcess node : cluster.nodes()) {
      JsonNode view = admin.verify(node);
      assertThat(view.at("/verification/agreeing")).as(view.toString()).isEmpty();
      assertThat(view.path("warnings").toString()).contains("chat_event", "dchat cluster trust");
    }
    post("disputed");
    assertThat(cluster.nodes()).allMatch(node -> stage(node).equals("disputed"));
    assertThat(cluster.nodes()).allMatch(node -> asides(node).isEmpty());

    cluster.makeLeader(wrong.getFirst());
    JsonNode decision =
        admin.json(wrong.getLast(), "POST", "/v1/cluster/trust", "{\"node\":\"node0\"}");

    assertThat(decision.path("repairing").toString()).isEqualTo("[\"node1\",\"node2\"]");
    for (NodeProcess node : wrong) {
      Await.until(node.id() + " sets its data aside", TIMEOUT, () -> !asides(node).isEmpty());
      cluster.awaitReady(node);
    }
    Await.until(
        "all agree", TIMEOUT, () -> admin.verify(right).at("/verification/agreeing").size() == 3);
    post("healed");
    assertThat(ProcessCluster.awaitSameMessages(cluster.nodes()))
        .extracting(NodeProcess.Message::id)
        .containsExactly("old", "disputed", "healed");
    for (NodeProcess node : cluster.nodes()) {
      assertThat(text(node.data(), "old")).as(node.id()).contains("x");
      assertThat(stage(node)).as(node.id()).isEqualTo("none");
      assertThat(admin.cluster(node).toString()).doesNotContain("nothing is repaired");
    }
    for (NodeProcess node : wrong) {
      assertThat(asides(node)).hasSize(1);
      assertThat(text(asides(node).getFirst(), "old")).contains("wrong");
    }
    assertThat(asides(right)).isEmpty();
  }

  private void post(String id) {
    Await.until(id + " is stored", TIMEOUT, () -> cluster.awaitLeader().post(id));
  }
}
