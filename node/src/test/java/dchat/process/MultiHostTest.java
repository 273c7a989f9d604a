package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.testing.Hosts;
import dchat.tls.Authority;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the configuration of {@code conf/multi-host} on three simulated machines, and cuts the
 * network between them.
 */
@Tag("processes")
@Timeout(300)
@Tag("extended")
@Tag("network")
class MultiHostTest {
  private static final int SIZE = 3;
  private static final Duration LONG_CUT = Duration.ofSeconds(60);

  @TempDir Path folder;
  private final HttpClient http = NodeProcess.httpClient();
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final List<String> acknowledged = new ArrayList<>();
  private Hosts hosts;

  @BeforeAll
  static void needsNamespaces() {
    Hosts.assumeSupported(MultiHostTest.class);
  }

  @BeforeEach
  void startAll() throws IOException, GeneralSecurityException {
    hosts = Hosts.connect(SIZE);
    String documented = Files.readString(Path.of("..", "conf", "multi-host", "cluster.conf"));
    String used = documented;
    for (int i = 0; i < SIZE; i++) {
      used = used.replace("10.0.0.1" + i + ":", hosts.address(i) + ":");
    }
    assertThat(used).isNotEqualTo(documented);
    used =
        used.replace("data/keys/", folder.resolve("keys") + "/")
            // The test sends its requests without TLS.
            .replace("http.tls = ${dchat.raft.tls}", "")
            // The test posts as a guest.
            .replace("guests = deny", "guests = allow");
    Authority authority = new Authority("the CA");
    Path file = Files.writeString(folder.resolve("cluster.conf"), used);
    for (int i = 0; i < SIZE; i++) {
      Authority.Options address = Authority.Options.defaults().hosts(hosts.address(i));
      authority.issue(folder.resolve("keys"), "node" + i, address);
      NodeProcess node =
          new NodeProcess(
              "node" + i, hosts.address(i), hosts.on(i), 9000, 10_000, folder, List.of(), http);
      nodes.add(node);
      node.start(
          List.of("--config", file.toString(), "--id", node.id(), "--data", "" + node.data()));
    }
    nodes.forEach(
        node ->
            Await.until(
                node.id() + " is ready", ProcessCluster.TIMEOUT, () -> isReadyOrDead(node)));
  }

  private static boolean isReadyOrDead(NodeProcess node) {
    if (!node.isRunning()) {
      throw new AssertionError(node.id() + " ended: " + node.log(20));
    }
    return node.isReady();
  }

  @AfterEach
  void stop() {
    nodes.forEach(NodeProcess::kill);
    if (hosts != null) {
      hosts.close();
    }
    http.shutdownNow();
  }

  /** Cuts all connections between this machine and the others. */
  private void isolate(NodeProcess one) {
    int cut = nodes.indexOf(one);
    IntStream.range(0, SIZE)
        .filter(other -> other != cut)
        .forEach(
            other -> {
              hosts.drop(cut, other);
              hosts.drop(other, cut);
            });
  }

  /** Returns the leader that all these nodes agree on. */
  private NodeProcess leaderOf(List<NodeProcess> some) {
    return Await.value(
        "these nodes agree on a leader: " + some.stream().map(NodeProcess::id).toList(),
        ProcessCluster.TIMEOUT,
        () ->
            some.stream()
                .filter(
                    candidate ->
                        some.stream()
                            .allMatch(node -> node.leader().equals(Optional.of(candidate.id()))))
                .findFirst());
  }

  /** Posts a line to these nodes until one of them acknowledges it. */
  private void post(List<NodeProcess> some) {
    String id = "m" + acknowledged.size();
    Await.until(
        id + " is committed",
        ProcessCluster.TIMEOUT,
        () -> some.stream().anyMatch(node -> node.post(id)));
    acknowledged.add(id);
  }

  private List<NodeProcess> allExcept(NodeProcess one) {
    return nodes.stream().filter(node -> node != one).toList();
  }

  private void awaitAllLinesOnAllNodes() {
    nodes.forEach(
        node ->
            Await.until(
                node.id() + " has every acknowledged line once, in order",
                ProcessCluster.TIMEOUT,
                () ->
                    node.messages()
                        .map(all -> all.stream().map(NodeProcess.Message::id).toList())
                        .equals(Optional.of(acknowledged))));
  }

  @Test
  void the_others_continue_while_a_machine_is_isolated_fully_or_in_one_direction() {
    post(nodes);

    NodeProcess alone = leaderOf(nodes);
    isolate(alone);
    post(allExcept(alone));
    Await.until(
        "a leader without a majority steps down",
        ProcessCluster.TIMEOUT,
        () -> alone.leader().isEmpty());
    assertThat(alone.messages()).as("the isolated node still serves reads").isPresent();
    hosts.heal();
    NodeProcess next = leaderOf(nodes);
    post(nodes);
    awaitAllLinesOnAllNodes();

    // The leader still receives messages, but its own are lost.
    int mute = nodes.indexOf(next);
    IntStream.range(0, SIZE).filter(other -> other != mute).forEach(o -> hosts.drop(mute, o));
    post(allExcept(next));
    hosts.heal();
    leaderOf(nodes);
    post(nodes);
    awaitAllLinesOnAllNodes();
  }

  @Test
  void health_reports_a_broken_link_that_would_stop_the_chat_without_its_leader()
      throws IOException {
    NodeProcess leader = leaderOf(nodes);
    List<NodeProcess> followers = allExcept(leader);
    var admin = new ApiClient(http, Files.readString(leader.data().resolve("admin-token")).strip());
    awaitHealth(admin, leader, "The chat can survive the failure of one node.");

    String from = hosts.address(nodes.indexOf(followers.getFirst()));
    hosts.filter(
        nodes.indexOf(followers.getLast()), "-s " + from + " -p tcp --dport 10000 -j DROP");
    awaitHealth(
        admin, leader, followers.getFirst().id() + " can't reach " + followers.getLast().id());
    awaitHealth(admin, leader, "One more failure would stop the chat.");
    post(nodes);

    leader.kill();
    for (NodeProcess follower : followers) {
      Await.until("no leader is known", ProcessCluster.TIMEOUT, () -> follower.leader().isEmpty());
      assertThat(follower.post("refused")).isFalse();
    }
    hosts.heal();
    post(followers);
  }

  private static void awaitHealth(ApiClient admin, NodeProcess node, String text) {
    Await.answer(
        "the health contains: " + text,
        ProcessCluster.TIMEOUT,
        () -> admin.json(node, "GET", "/v1/cluster/health", ""),
        health -> health.toString().contains(text));
  }

  /**
   * After a long cut, TCP may wait just as long before it retransmits. The isolated machine must
   * not wait for that, because the majority needs it as soon as another node fails.
   */
  @Test
  void a_machine_takes_part_again_soon_after_a_long_cut() {
    NodeProcess leader = leaderOf(nodes);
    NodeProcess alone = allExcept(leader).getFirst();
    isolate(alone);
    long healNanos = System.nanoTime() + LONG_CUT.toNanos();
    Await.until(
        "the cut has lasted long enough",
        LONG_CUT.multipliedBy(2),
        () -> System.nanoTime() >= healNanos);
    post(allExcept(alone));
    NodeProcess newLeader = leaderOf(allExcept(alone));
    hosts.heal();
    newLeader.kill();

    List<NodeProcess> remaining = allExcept(newLeader);
    Await.until(
        "the other two commit a line",
        LONG_CUT.dividedBy(2),
        () -> remaining.stream().anyMatch(node -> node.post("last")));
  }
}
