package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.compat.OldJar;
import dchat.testing.Hosts;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades from the last release under load, over links of 2 Mbit/s and 40 ms, on which one large
 * message takes longer than an election timeout. Somebody uploads a file after each step.
 */
@Tag("processes")
@Timeout(900)
@Isolated("a node without processor time loses its leader, too")
@Tag("extended")
@Tag("upgrades")
class SlowLinksUpgradeTest {
  private static final int FILE_BYTES = 4 << 20;

  @RegisterExtension
  final ProcessCluster cluster = ProcessCluster.withDefaultTimeouts(3).onSeparateHosts();

  private final List<String> lostLeaders = new ArrayList<>();

  @BeforeAll
  static void requireHostsAndLastRelease() {
    Hosts.assumeSupported(SlowLinksUpgradeTest.class);
    assumeTrue(Files.isRegularFile(OldJar.PREVIOUS), "no last release: -Ddchat.previous.jar=FILE");
  }

  @ParameterizedTest(name = "the leader first: {0}")
  @ValueSource(booleans = {true, false})
  void nothing_is_lost_and_no_follower_loses_its_leader(boolean leaderFirst) throws Exception {
    cluster.limitLinks(2, 40);
    cluster.nodes().forEach(node -> node.useJar(OldJar.PREVIOUS));
    cluster.startAll();
    NodeProcess leader = cluster.awaitLeader();
    var ann = ApiClient.registered(cluster.http(), leader, "ann");
    List<NodeProcess> order = new ArrayList<>(cluster.nodesExcept(leader));
    order.add(leaderFirst ? 0 : 2, leader);

    try (Load load = new Load(cluster)) {
      for (NodeProcess node : order) {
        load.awaitMore(50);
        node.terminate();
        assertThat(node.awaitExit()).isZero();
        node.useThisVersion();
        cluster.startAll();
        // So a new leader has old followers in one order, and an old leader new ones in the other.
        cluster.makeLeader(leader);
        load.awaitMore(50);
        upload(ann, leader, "after-" + node.id());
      }
      load.stop();
      load.requireAllOn(cluster.nodes());
    }

    for (NodeProcess step : order) {
      for (NodeProcess node : cluster.nodes()) {
        requireFile(ann, node, "after-" + step.id());
      }
    }
    assertThat(lostLeaders).as("changes of role during the uploads").isEmpty();
  }

  private void upload(ApiClient person, NodeProcess node, String id) throws Exception {
    List<String> before = changesOfRole();
    var request = fileRequest(person, node, id + "?name=a.bin");
    HttpResponse<String> sent =
        cluster
            .http()
            .send(
                request.PUT(BodyPublishers.ofByteArray(content(id))).build(),
                BodyHandlers.ofString());
    assertThat(sent.statusCode()).as(sent.body()).isEqualTo(200);
    person.json(node, "PUT", "/v1/rooms/general/messages/" + id, "{\"files\":[\"" + id + "\"]}");
    long index = node.appliedIndex();
    Await.until(
        "every node has " + id,
        ProcessCluster.TIMEOUT,
        () -> cluster.nodes().stream().allMatch(other -> other.appliedIndex() >= index));
    changesOfRole().stream()
        .filter(line -> !before.contains(line))
        .forEach(line -> lostLeaders.add(id + ": " + line));
  }

  /** A follower that misses its leader logs that it has become a pre-candidate. */
  private List<String> changesOfRole() {
    return cluster.nodes().stream()
        .flatMap(node -> node.log(Integer.MAX_VALUE).lines())
        .filter(line -> line.matches(".* became \\w+ for term .*"))
        .toList();
  }

  private void requireFile(ApiClient person, NodeProcess node, String id) throws Exception {
    HttpRequest download = fileRequest(person, node, id).build();
    byte[] received = cluster.http().send(download, BodyHandlers.ofByteArray()).body();
    assertThat(Arrays.mismatch(received, content(id))).as(id + " on " + node.id()).isEqualTo(-1);
  }

  private static HttpRequest.Builder fileRequest(ApiClient person, NodeProcess node, String id) {
    return HttpRequest.newBuilder(node.uri("/v1/files/" + id))
        .timeout(ProcessCluster.TIMEOUT)
        .header("Authorization", "Bearer " + person.token());
  }

  private static byte[] content(String id) {
    byte[] content = new byte[FILE_BYTES];
    new Random(id.hashCode()).nextBytes(content);
    return content;
  }
}
