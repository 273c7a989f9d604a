package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.storage.Postgres;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Version 0.3.0 can't get past an alert with NUL in its title on PostgreSQL. Needs the packaged
 * node of that version: {@code -Ddchat.old.jar=FILE}.
 */
@Tag("processes")
@Timeout(600)
@Tag("extended")
@Tag("upgrades")
class StuckClusterUpgradeTest {
  private static final Path OLD = Path.of(System.getProperty("dchat.old.jar", ""));
  private static final String ADMIN_TOKEN = "the-admin-token-of-a-stuck-cluster";
  private static final String TOKEN = "t".repeat(32);

  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          3,
          "dchat.storage.kind=postgres",
          "dchat.storage.postgres.port=" + POSTGRES.server().port(),
          "dchat.storage.postgres.password=" + POSTGRES.server().password(),
          "dchat.http.admin-token=" + ADMIN_TOKEN,
          "dchat.node.data=");

  @BeforeAll
  static void prepare() {
    assumeTrue(Files.isRegularFile(OLD), "no older version: -Ddchat.old.jar=FILE");
    for (int i = 0; i < 3; i++) {
      POSTGRES.server().ordinaryDatabase("stuck_node" + i);
    }
  }

  @Test
  void the_upgrade_delivers_the_alert_and_the_chat_goes_on() throws Exception {
    String peers =
        cluster.nodes().stream()
            .map(node -> node.id() + "=" + node.raftAddress())
            .collect(Collectors.joining(","));
    for (NodeProcess node : cluster.nodes()) {
      node.setJvmOptions("-Ddchat.storage.postgres.database=stuck_" + node.id());
      node.useJar(OLD);
      node.start(peers);
    }
    cluster.nodes().forEach(cluster::awaitReady);
    String hook = "{\"name\":\"alerts\",\"room\":\"general\",\"token\":\"" + TOKEN + "\"}";
    HttpRequest add =
        HttpRequest.newBuilder(cluster.awaitLeader().uri("/v1/hooks"))
            .header("Authorization", "Bearer " + ADMIN_TOKEN)
            .POST(BodyPublishers.ofString(hook))
            .build();
    assertThat(cluster.http().send(add, BodyHandlers.discarding()).statusCode()).isEqualTo(201);

    String alert =
        "{\"attachments\":[{\"title\":\"[FIRING:1] Bad\\u0000Line\",\"color\":\"danger\"}]}";
    assertThat(cluster.awaitLeader().send("POST", "/v1/hooks/alerts/" + TOKEN, alert))
        .isNotEqualTo(Optional.of(200));
    Await.until(
        "every node is stuck",
        ProcessCluster.TIMEOUT,
        () -> cluster.nodes().stream().allMatch(node -> node.hasLogged("invalid byte sequence")));

    for (NodeProcess node : cluster.nodes()) {
      node.terminate();
      node.awaitExit();
      node.useThisVersion();
    }
    cluster.nodes().forEach(NodeProcess::startAgain);
    cluster.nodes().forEach(cluster::awaitReady);
    Await.until(
        "a message is acknowledged",
        ProcessCluster.TIMEOUT,
        () -> cluster.awaitLeader().post("after"));
    for (NodeProcess node : cluster.nodes()) {
      Await.until(
          node.id() + " has the alert, once, and the message",
          ProcessCluster.TIMEOUT,
          () -> node.messages().filter(all -> all.size() == 2).isPresent());
      assertThat(
              cluster
                  .http()
                  .send(
                      HttpRequest.newBuilder(node.uri("/messages")).build(),
                      BodyHandlers.ofString())
                  .body())
          .contains("BadLine");
    }
  }
}
