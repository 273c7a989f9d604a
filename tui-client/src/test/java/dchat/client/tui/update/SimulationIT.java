package dchat.client.tui.update;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.demo.DemoCluster;
import dchat.client.fake.RealNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a few seeds of the {@link Simulation} with a real node's answers and events. */
@Tag("extended")
@Tag("seeds")
class SimulationIT {
  @Test
  void the_invariants_hold_with_a_real_node(@TempDir Path data) throws Exception {
    try (DemoCluster nodes = RealNodes.prepare(1, data, Optional.empty());
        ClusterClient probe = new ClusterClient(ClientSettings.of(nodes.urls()))) {
      nodes.start();
      eventually(Duration.ofSeconds(90), () -> assertThat(nodes.urls()).allMatch(probe::isReady));
      SimulationTest.run(
          SimulationTest.seeds("0-2"),
          seed -> {
            String suffix = "s" + seed;
            try (RealCluster cluster = new RealCluster(nodes.urls().getFirst(), "ann" + suffix)) {
              new Simulation(cluster, seed, suffix, false).run();
            }
          });
    }
  }
}
