package dchat.process;

import static dchat.process.NodeFiles.asides;
import static dchat.process.NodeFiles.change;
import static dchat.process.NodeFiles.changeBoth;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Changes the data of real nodes behind their backs. The first node was started alone and the
 * others have joined it, so its configuration doesn't name any node that it could heal from.
 */
@Tag("processes")
@Timeout(600)
@Tag("extended")
@Tag("disks")
class ReplicasDifferTest {

  @RegisterExtension
  static final ProcessCluster CLUSTER =
      new ProcessCluster(3, ApiClient.ADMIN_TOKEN_SETTING).inThisJvm();

  private static final ApiClient ADMIN = new ApiClient(CLUSTER.http(), ApiClient.ADMIN_TOKEN);
  private static final String BACKUP = "/v1/cluster/backup?consistency=linearizable";
  private static final String BOARD = "/v1/rooms/board/messages";

  @BeforeAll
  static void start() {
    NodeProcess first = CLUSTER.node(0);
    first.start(first.id() + "=" + first.raftAddress());
    CLUSTER.awaitReady(first);
    CLUSTER.nodesExcept(first).forEach(node -> node.join(first));
    CLUSTER.nodes().forEach(CLUSTER::awaitReady);
    ApiClient olga = ApiClient.registered(CLUSTER.http(), first, "olga");
    olga.json(first, "PUT", "/v1/rooms/general/messages/m1", "{\"text\":\"pay-1000\"}");
    olga.json(first, "PUT", "/v1/rooms/board", "{\"private\":true}");
    olga.json(first, "PUT", BOARD + "/m2", "{\"text\":\"secret\"}");
    // On a busy machine, the first node may lose its leadership anyway.
    CLUSTER.makeLeader(CLUSTER.node(1));
    awaitAgreement();
  }

  @Test
  void a_follower_that_starts_with_a_changed_byte_heals() throws IOException {
    NodeProcess leader = CLUSTER.awaitLeader();
    NodeProcess odd = CLUSTER.nodesExcept(leader).getLast();
    odd.terminate();
    odd.awaitExit();
    Path file = odd.data().resolve("chat.db");
    String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
    assertThat(bytes.indexOf("pay-1000")).isPositive();
    Files.writeString(file, bytes.replace("pay-1000", "pay-9000"), StandardCharsets.ISO_8859_1);
    odd.startAgain();

    awaitRepair(odd, "chat_event", leader);
    assertThat(new ApiClient(CLUSTER.http(), "").answer(odd, "GET", "/messages", "").body())
        .contains("pay-1000");
    assertThat(
            Files.readString(asides(odd).getLast().resolve("chat.db"), StandardCharsets.ISO_8859_1))
        .contains("pay-9000");
  }

  @Test
  void a_leader_with_a_changed_member_makes_no_backup_and_heals() throws SQLException {
    NodeProcess odd = CLUSTER.node(0);
    CLUSTER.makeLeader(odd);
    ApiClient eve = ApiClient.registered(CLUSTER.http(), odd, "eve");
    change(
        odd,
        "UPDATE chat_membership SET account = (SELECT id FROM chat_account WHERE name = 'eve')");

    assertThat(ADMIN.attempt(odd, "GET", BACKUP, "").filter(answer -> answer.statusCode() == 200))
        .isEmpty();
    awaitRepair(odd, "chat_membership", CLUSTER.node(1));
    assertThat(eve.answer(odd, "GET", BOARD, "").statusCode()).isEqualTo(404);
    assertThat(ADMIN.answer(odd, "GET", BACKUP, "").headers().firstValue("DChat-Verified"))
        .contains("true");
  }

  /** Replaying the log gives what the odd node had, as it may after a mistake in a rule. */
  @Test
  void the_odd_node_gets_the_state_of_the_majority_and_not_its_log() {
    NodeProcess leader = CLUSTER.awaitLeader();
    NodeProcess odd = CLUSTER.nodesExcept(leader).getFirst();
    List<NodeProcess> others = CLUSTER.nodesExcept(odd);
    int before = asides(odd).size();
    String update = "UPDATE chat_audit SET at = at + 1";
    changeBoth(others.getFirst(), update, others.getLast(), update);
    ADMIN.startVerification(leader);

    awaitRepair(odd, "chat_audit", leader);
    assertThat(asides(odd)).hasSize(before + 1);
  }

  @Test
  void without_a_majority_all_nodes_warn_and_nothing_is_repaired() throws Exception {
    List<List<Path>> before = CLUSTER.nodes().stream().map(NodeFiles::asides).toList();
    String shift = "UPDATE chat_event SET at = at + %d WHERE id = 'm1'";
    changeBoth(CLUSTER.node(1), shift.formatted(1), CLUSTER.node(2), shift.formatted(2));

    for (NodeProcess node : CLUSTER.nodes()) {
      assertThat(ADMIN.verify(node).path("warnings").toString())
          .contains("node1", "chat_event", "nothing is repaired");
      assertThat(node.hasLogged("nothing is repaired")).isTrue();
    }
    NodeProcess any = CLUSTER.node(0);
    assertThat(ADMIN.attempt(any, "GET", BACKUP, "").map(HttpResponse::statusCode)).contains(503);
    assertThat(
            ADMIN
                .answer(any, "GET", "/v1/cluster/backup", "")
                .headers()
                .allValues("DChat-Verified"))
        .containsExactly("false");
    Await.until("a message is stored", ProcessCluster.TIMEOUT, () -> any.post("still-works"));

    changeBoth(CLUSTER.node(1), shift.formatted(-1), CLUSTER.node(2), shift.formatted(-2));
    awaitAgreement();
    assertThat(ADMIN.cluster(any).toString()).doesNotContain("disputed");
    assertThat(CLUSTER.nodes().stream().map(NodeFiles::asides)).isEqualTo(before);
  }

  /** Prints how long it took, from the moment of the call. */
  private static void awaitRepair(NodeProcess odd, String table, NodeProcess witness) {
    long begun = System.nanoTime();
    String line = odd.id() + " differs from the majority in " + table;
    Await.until("it is noticed", ProcessCluster.TIMEOUT, () -> witness.hasLogged(line));
    long noticed = System.nanoTime();
    String metric = "replica=\"%s\",state=\"resolved\",table=\"%s\"} 1".formatted(odd.id(), table);
    Await.until(
        "it is repaired",
        ProcessCluster.TIMEOUT,
        () -> ADMIN.answer(witness, "GET", "/metrics", "").body().contains(metric));
    CLUSTER.awaitReady(odd);
    System.out.printf(
        "%s: noticed after %d ms, repaired after %d ms%n",
        table,
        Duration.ofNanos(noticed - begun).toMillis(),
        Duration.ofNanos(System.nanoTime() - begun).toMillis());
    assertThat(odd.hasLogged(line)).isTrue();
    assertThat(ADMIN.cluster(witness).path("warnings").toString())
        .contains(odd.id() + " differed in " + table);
    awaitAgreement();
  }

  private static void awaitAgreement() {
    for (NodeProcess node : CLUSTER.nodes()) {
      JsonNode view = ADMIN.verify(node);
      assertThat(view.at("/verification/agreeing")).as(view.toString()).hasSize(3);
    }
  }
}
