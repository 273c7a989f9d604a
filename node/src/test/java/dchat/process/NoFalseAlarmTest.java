package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades a cluster, then kills and wipes its nodes under mixed load, while it verifies itself
 * every ten seconds. No node may ever differ. Needs {@code -Ddchat.soak.minutes} and {@code
 * -Ddchat.old.jar}.
 */
@Tag("processes")
@EnabledIfSystemProperty(named = "dchat.soak.minutes", matches = "[0-9]+")
@Tag("extended")
@Tag("upgrades")
class NoFalseAlarmTest {

  private static final int MESSAGES_BETWEEN_FAULTS = 1_500;

  private enum Fault {
    KILL_ANY,
    KILL_LEADER,
    KILL_ALL,
    WIPE,
    WIPE_AND_KILL_LEADER
  }

  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          3,
          ApiClient.ADMIN_TOKEN_SETTING,
          "dchat.node.verify-every=10s",
          "dchat.raft.compaction.after-entries=1000",
          "dchat.raft.compaction.keep-entries=100");

  private final ApiClient admin = new ApiClient(cluster.http(), ApiClient.ADMIN_TOKEN);
  private final Set<Long> compared = ConcurrentHashMap.newKeySet();
  private final Set<Long> comparedByAll = ConcurrentHashMap.newKeySet();

  @Test
  void healthy_nodes_never_differ() throws Exception {
    long seed = Long.getLong("dchat.soak.seed", 1);
    var random = new Random(seed);
    long end = System.nanoTime() + Duration.ofMinutes(Long.getLong("dchat.soak.minutes")).toNanos();
    cluster.nodes().forEach(node -> node.useJar(Path.of(System.getProperty("dchat.old.jar"))));
    cluster.startAll();
    Map<Fault, Integer> faults = new TreeMap<>();
    try (var mixed = new MixedLoad(cluster, seed);
        var load = new Load(cluster, Duration.ofMillis(200));
        ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor()) {
      watch.scheduleWithFixedDelay(this::countVerifications, 0, 2, TimeUnit.SECONDS);
      load.awaitMore(MESSAGES_BETWEEN_FAULTS);
      for (NodeProcess node : cluster.nodes()) {
        node.terminate();
        node.awaitExit();
        node.useThisVersion();
      }
      cluster.startAll();
      while (System.nanoTime() - end < 0) {
        load.awaitMore(MESSAGES_BETWEEN_FAULTS);
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        faults.merge(fault, 1, Integer::sum);
        inject(fault, cluster.node(random.nextInt(3)));
        cluster.startAll();
        requireNoAlarm();
      }
      mixed.stop();
      load.stop();
      int messages = load.requireAllOn(cluster.nodes()).size();
      JsonNode last = admin.verify(cluster.node(0));
      System.out.printf(
          "%d public events, faults %s%n%d verifications with a majority, %d with all nodes%n",
          messages, faults, compared.size(), comparedByAll.size());
      mixed.accepted().forEach((action, count) -> System.out.printf("%6d %s%n", count, action));
      assertThat(last.at("/verification/agreeing")).hasSize(3);
      assertThat(comparedByAll).isNotEmpty();
      requireNoAlarm();
    }
  }

  private void inject(Fault fault, NodeProcess node) throws IOException {
    switch (fault) {
      case KILL_ANY -> node.kill();
      case KILL_LEADER -> cluster.awaitLeader().kill();
      case KILL_ALL -> cluster.nodes().forEach(NodeProcess::kill);
      case WIPE -> wipe(node);
      case WIPE_AND_KILL_LEADER -> {
        wipe(node);
        cluster.start(node);
        Await.until("it has a leader", ProcessCluster.TIMEOUT, () -> node.leader().isPresent());
        cluster.awaitLeader().kill();
      }
    }
  }

  private static void wipe(NodeProcess node) throws IOException {
    node.kill();
    ProcessCluster.delete(node.data());
  }

  private void countVerifications() {
    for (NodeProcess node : cluster.nodes()) {
      admin
          .attempt(node, "GET", "/v1/cluster", "")
          .map(answer -> ApiClient.parse(answer.body()).path("verification"))
          .filter(verification -> !verification.path("agreeing").isEmpty())
          .ifPresent(
              verification -> {
                compared.add(verification.path("index").asLong());
                if (verification.path("agreeing").size() == 3) {
                  comparedByAll.add(verification.path("index").asLong());
                }
              });
    }
  }

  private void requireNoAlarm() {
    for (NodeProcess node : cluster.nodes()) {
      assertThat(node.log(Integer.MAX_VALUE).lines())
          .filteredOn(
              line -> List.of("differ", "damaged", "checksum").stream().anyMatch(line::contains))
          .as("alarms of " + node.id())
          .isEmpty();
    }
  }
}
