package dchat.process;

import static dchat.process.ProcessCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.compat.OldJar;
import dchat.process.NodeProcess.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows the manual's steps for an upgrade that skips a release. */
@Tag("processes")
@Timeout(600)
@Tag("extended")
@Tag("upgrades")
class SkippedReleaseTest {
  private static final String WAY_OUT = "Stop all such nodes, upgrade them";

  @RegisterExtension
  final ProcessCluster cluster = new ProcessCluster(3, ApiClient.ADMIN_TOKEN_SETTING);

  private final ApiClient admin = new ApiClient(cluster.http(), ApiClient.ADMIN_TOKEN);

  @BeforeAll
  static void requireOldReleases() {
    OldJar.assumePresent(SkippedReleaseTest.class);
    assumeTrue(Files.isRegularFile(OldJar.REFUSED), "no version 0.11.0: -Ddchat.refused.jar=FILE");
  }

  static Stream<Path> oldReleases() {
    return Stream.of(OldJar.PATH, OldJar.REFUSED);
  }

  @ParameterizedTest
  @MethodSource("oldReleases")
  void stopping_all_nodes_works_with_unapplied_entries_in_their_logs(Path jar) throws Exception {
    startAllWith(jar);
    post("applied");
    for (NodeProcess node : cluster.nodes()) {
      saveTables(node);
    }
    var ann = ApiClient.registered(cluster.http(), cluster.awaitLeader(), "ann2");
    ann.json(cluster.node(0), "PUT", "/v1/rooms/general/messages/unapplied", "{\"text\":\"a\"}");
    List<Message> before = ProcessCluster.awaitSameMessages(cluster.nodes());
    cluster.nodes().forEach(NodeProcess::kill);
    for (NodeProcess node : cluster.nodes()) {
      rollBackTables(node);
      node.useThisVersion();
    }

    cluster.startAll();

    assertThat(ProcessCluster.awaitSameMessages(cluster.nodes())).isEqualTo(before);
    ann.json(cluster.node(1), "PUT", "/v1/rooms/general/messages/new", "{\"text\":\"@ann2\"}");
    requireFinishedUpgrade("applied", "unapplied", "new");
  }

  /** Kubernetes replaces the last pod, and waits for it to become ready. */
  @Test
  void a_rolling_update_stalls_at_its_first_node_until_the_others_are_replaced_together() {
    startAllWith(OldJar.REFUSED);
    post("before");
    NodeProcess first = cluster.node(2);
    upgrade(List.of(first));

    requireRefusal(first);
    assertThat(first.get("/ready").orElseThrow().body()).contains(WAY_OUT);
    post("meanwhile");
    assertThat(first.isReady()).isFalse();

    upgrade(cluster.nodesExcept(first));
    cluster.nodes().forEach(cluster::awaitReady);
    post("after");
    requireFinishedUpgrade("before", "meanwhile", "after");
  }

  @Test
  void a_member_that_missed_a_release_catches_up_once_it_is_upgraded() {
    startAllWith(OldJar.REFUSED);
    post("before");
    NodeProcess missed = cluster.node(2);
    missed.kill();
    upgrade(cluster.nodesExcept(missed));
    cluster.nodesExcept(missed).forEach(cluster::awaitReady);

    missed.startAgain();
    requireRefusal(cluster.awaitLeader());
    post("meanwhile");

    upgrade(List.of(missed));
    cluster.awaitReady(missed);
    requireFinishedUpgrade("before", "meanwhile");
  }

  @Test
  void newer_requests_wait_for_an_observer_that_stays_off_until_it_is_removed() {
    NodeProcess voter = cluster.node(0);
    NodeProcess observer = cluster.node(1);
    cluster.nodes().forEach(node -> node.useJar(OldJar.PATH));
    voter.start(voter.id() + "=" + voter.raftAddress());
    cluster.awaitReady(voter);
    observer.observe(voter);
    cluster.awaitReady(observer);
    observer.kill();
    upgrade(List.of(voter));
    cluster.awaitReady(voter);

    var refused = admin.attempt(voter, "POST", "/v1/cluster/verification", "").orElseThrow();
    assertThat(refused.statusCode()).isEqualTo(503);
    assertThat(refused.body()).contains("upgrade-under-way", observer.id());
    Await.until(
        "the status names the way out",
        TIMEOUT,
        () -> admin.cluster(voter).path("warnings").toString().contains("Start node1 with this"));

    admin.json(voter, "DELETE", "/v1/cluster/members/" + observer.id(), "");
    assertThat(admin.verify(voter).at("/verification/agreeing")).hasSize(1);
    ApiClient.registered(cluster.http(), voter, "bob");
  }

  private void startAllWith(Path jar) {
    cluster.nodes().forEach(node -> node.useJar(jar));
    cluster.startAll();
  }

  private static void upgrade(List<NodeProcess> nodes) {
    nodes.forEach(NodeProcess::terminate);
    nodes.forEach(NodeProcess::awaitExit);
    nodes.forEach(NodeProcess::useThisVersion);
    nodes.forEach(NodeProcess::startAgain);
  }

  private void post(String id) {
    Await.until(id + " is stored", TIMEOUT, () -> cluster.awaitLeader().post(id));
  }

  private void requireRefusal(NodeProcess node) {
    Await.until(node.id() + " logs the way out", TIMEOUT, () -> node.hasLogged(WAY_OUT));
    Await.until(
        "its health names the way out",
        TIMEOUT,
        () ->
            admin
                .attempt(node, "GET", "/v1/cluster/health", "")
                .filter(health -> health.body().contains(WAY_OUT))
                .isPresent());
  }

  private void requireFinishedUpgrade(String... ids) {
    assertThat(ProcessCluster.awaitSameMessages(cluster.nodes()))
        .extracting(Message::id)
        .containsSubsequence(ids);
    NodeProcess leader = cluster.awaitLeader();
    assertThat(admin.verify(leader).at("/verification/agreeing")).hasSize(3);
    Await.until(
        "no warning is left", TIMEOUT, () -> admin.cluster(leader).path("warnings").isEmpty());
  }

  private static Path savedTables(NodeProcess node) {
    return node.data().resolveSibling(node.id() + ".db");
  }

  private static void saveTables(NodeProcess node) throws SQLException {
    try (var chat = DriverManager.getConnection("jdbc:sqlite:" + node.data().resolve("chat.db"));
        var sql = chat.createStatement()) {
      sql.executeUpdate("backup to " + savedTables(node));
    }
  }

  /** As after a power failure, the tables lack what the journal has. */
  private static void rollBackTables(NodeProcess node) throws Exception {
    for (String database : List.of("chat.db", "search.db")) {
      for (String suffix : List.of("", "-wal", "-shm")) {
        Files.deleteIfExists(node.data().resolve(database + suffix));
      }
    }
    Files.move(savedTables(node), node.data().resolve("chat.db"));
  }
}
