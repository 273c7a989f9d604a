package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.testing.Hosts;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pekko Cluster recovers by itself from crashes, pauses and network cuts, and consensus isn't
 * affected: the leader keeps its term and commits lines all the time. Prints how long it took until
 * every node saw all others again.
 */
@Tag("processes")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("network")
class PresenceProcessTest {
  private static final int SIZE = 3;
  private static final int PRESENCE_PORT = 11_000;
  private static final Duration PAUSE = Duration.ofSeconds(15);
  private static final Duration CUT = Duration.ofSeconds(30);
  private static final Duration BETWEEN_LINES = Duration.ofMillis(250);

  /** The test fails after an election, so a busy machine must not cause one. */
  private static final List<String> SETTINGS =
      List.of(
          "dchat.raft.insecure=yes",
          "dchat.raft.heartbeat-interval=250ms",
          "dchat.raft.election-timeout.min=4s",
          "dchat.raft.election-timeout.max=8s");

  private final HttpClient http = NodeProcess.httpClient();
  private final List<NodeProcess> nodes = new ArrayList<>();
  private Hosts hosts;
  private NodeProcess leader;
  private long term;
  private int lines;

  @BeforeAll
  void startAll(@TempDir Path folder) {
    Hosts.assumeSupported(PresenceProcessTest.class);
    hosts = Hosts.connect(SIZE);
    String peers =
        "node0=%s:10000,node1=%s:10000,node2=%s:10000"
            .formatted(hosts.address(0), hosts.address(1), hosts.address(2));
    for (int i = 0; i < SIZE; i++) {
      List<String> settings = new ArrayList<>(SETTINGS);
      settings.add("dchat.raft.host=" + hosts.address(i));
      settings.add("dchat.http.host=" + hosts.address(i));
      NodeProcess node =
          new NodeProcess(
              "node" + i, hosts.address(i), hosts.on(i), 9000, 10_000, folder, settings, http);
      nodes.add(node);
      node.start(peers);
    }
  }

  /** All tests use the same nodes, and one leaves a node dead. */
  @BeforeEach
  void awaitAll() {
    nodes.stream().filter(node -> !node.isRunning()).forEach(NodeProcess::startAgain);
    awaitPresence("the start");
    nodes.forEach(
        node -> Await.until(node.id() + " is ready", ProcessCluster.TIMEOUT, node::isReady));
    leader =
        Await.value(
            "there is a leader",
            ProcessCluster.TIMEOUT,
            () ->
                nodes
                    .getFirst()
                    .leader()
                    .flatMap(id -> nodes.stream().filter(n -> n.id().equals(id)).findFirst()));
    term = leader.term();
  }

  @AfterAll
  void stop() {
    nodes.forEach(NodeProcess::kill);
    if (hosts != null) {
      hosts.close();
    }
    http.shutdownNow();
  }

  @Test
  void presence_recovers_after_a_node_was_killed_and_restarted() {
    NodeProcess killed = others().getFirst();
    killed.kill();
    commitLine();
    killed.startAgain();
    awaitPresence("a kill and restart");
    commitLine();
    assertSameLeaderAndTerm();
  }

  /**
   * A single node can't remove the two dead ones, but the restarted node must join all the same.
   */
  @Test
  void presence_recovers_with_two_nodes_of_three() {
    others().forEach(NodeProcess::kill);
    NodeProcess back = others().getFirst();
    back.startAgain();
    awaitPresence("two of three were killed and one restarted", List.of(leader, back));
    commitLine();
  }

  @Test
  void presence_recovers_after_a_long_pause() {
    NodeProcess paused = others().getFirst();
    paused.pause();
    commitLinesFor(PAUSE);
    awaitDown(paused);
    paused.resume();
    awaitPresence("a pause of 15 s");
    assertSameLeaderAndTerm();
  }

  @Test
  void presence_recovers_after_long_cuts_of_its_port_or_of_the_whole_network() {
    int cut = nodes.indexOf(others().getFirst());
    for (int other : others(cut)) {
      hosts.dropPort(cut, other, PRESENCE_PORT);
    }
    commitLinesFor(CUT);
    awaitDown(nodes.get(cut));
    hosts.heal();
    awaitPresence("a cut of 30 s between the presence systems");
    assertSameLeaderAndTerm();

    for (int other : others(cut)) {
      hosts.drop(cut, other);
      hosts.drop(other, cut);
    }
    commitLinesFor(CUT);
    hosts.heal();
    awaitPresence("a cut of the whole network for 30 s");
    assertSameLeaderAndTerm();
  }

  private void awaitDown(NodeProcess node) {
    Await.until(
        node.id() + " is down",
        ProcessCluster.TIMEOUT,
        () -> "down".equals(leader.presence().get(node.id())));
  }

  private List<NodeProcess> others() {
    return nodes.stream().filter(node -> node != leader).toList();
  }

  private static Set<Integer> others(int one) {
    return Set.of((one + 1) % SIZE, (one + 2) % SIZE);
  }

  private void awaitPresence(String after) {
    awaitPresence(after, nodes);
  }

  private static void awaitPresence(String after, Collection<NodeProcess> some) {
    long began = System.nanoTime();
    List<String> ids = some.stream().map(NodeProcess::id).toList();
    Await.until(
        "these nodes see each other after " + after + ": " + ids,
        ProcessCluster.TIMEOUT,
        () -> some.stream().allMatch(node -> seesAll(node, ids)));
    System.out.printf(
        "presence recovered %.1f s after %s%n", (System.nanoTime() - began) / 1e9, after);
  }

  private static boolean seesAll(NodeProcess node, List<String> ids) {
    var states = node.presence();
    return ids.stream().allMatch(id -> "up".equals(states.get(id)));
  }

  private void commitLinesFor(Duration duration) {
    long end = System.nanoTime() + duration.toNanos();
    while (System.nanoTime() < end) {
      commitLine();
      LockSupport.parkNanos(BETWEEN_LINES.toNanos());
    }
  }

  private void commitLine() {
    String id = "m" + lines++;
    Await.until("the leader commits a line", ProcessCluster.TIMEOUT, () -> leader.post(id));
  }

  private void assertSameLeaderAndTerm() {
    assertThat(leader.leader()).contains(leader.id());
    assertThat(leader.term()).isEqualTo(term);
  }
}
