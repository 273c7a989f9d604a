package dchat.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.storage.DiskDamage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Damages the journals of running nodes. */
@Timeout(600)
@Tag("processes")
@Tag("extended")
@Tag("disks")
class DamagedJournalTest {
  @RegisterExtension
  final ProcessCluster cluster = new ProcessCluster(3, ApiClient.ADMIN_TOKEN_SETTING);

  @Test
  void a_verification_repairs_journals_while_their_nodes_run() throws Exception {
    cluster.startAll();
    NodeProcess leader = cluster.awaitLeader();
    NodeProcess intact = cluster.nodesExcept(leader).getFirst();
    List<NodeProcess> damaged = cluster.nodesExcept(intact);
    ApiClient admin = new ApiClient(cluster.http(), ApiClient.ADMIN_TOKEN);
    post(leader, "pay-1000");
    ProcessCluster.awaitSameMessages(cluster.nodes());
    for (NodeProcess node : damaged) {
      DiskDamage.changeByte(journal(node), "pay-1000".getBytes(UTF_8), 0);
    }

    admin.verify(leader);
    damaged.forEach(NodeProcess::terminate);
    damaged.forEach(NodeProcess::awaitExit);

    assertThat(damaged).allMatch(node -> node.hasLogged("rewrites it from memory"));
    assertThat(intact.hasLogged("is damaged")).isFalse();
    intact.kill();
    damaged.forEach(cluster::start);
    post(leader, "after-restart");
    assertThat(ProcessCluster.awaitSameMessages(damaged))
        .extracting(NodeProcess.Message::id)
        .contains("pay-1000", "after-restart");
    assertThat(damaged).allMatch(node -> !node.hasLogged("keeps its data in"));

    // SQLite can't delete the rows of a broken page, so that node needs a new database.
    cluster.startAll();
    ApiClient olga = ApiClient.registered(cluster.http(), leader, "olga");
    for (String id : List.of("fills", "several", "pages")) {
      String body = "{\"text\":\"" + "x".repeat(2800) + "\"}";
      olga.json(leader, "PUT", "/v1/rooms/general/messages/" + id, body);
      ProcessCluster.awaitSameMessages(cluster.nodes());
    }
    DiskDamage.zeroFirstLeaf(journal(intact), "event_journal");
    admin.startVerification(leader);
    Await.until(
        "the node sets its data aside",
        ProcessCluster.TIMEOUT,
        () -> intact.hasLogged("keeps its data in"));
    assertThat(intact.hasLogged("can't repair its journal")).isTrue();
    cluster.awaitReady(intact);
  }

  private static Path journal(NodeProcess node) {
    return node.data().resolve("journal.db");
  }

  private static void post(NodeProcess node, String id) {
    Await.until(id + " is stored", ProcessCluster.TIMEOUT, () -> node.post(id));
  }
}
