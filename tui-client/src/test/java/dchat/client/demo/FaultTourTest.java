package dchat.client.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.cli.common.ExitCode;
import dchat.client.fake.RealNodes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class FaultTourTest {
  @Test
  void nodes_that_make_no_progress_break_no_guarantee(@TempDir Path data) throws Exception {
    var out = new StringWriter();
    try (var neverStarted = RealNodes.prepare(3, data, Optional.empty());
        var client = new ClusterClient(neverStarted.clientSettings())) {
      var screen = new TourScreen(new PrintWriter(out), false, false);
      var tour =
          new FaultTour(
              neverStarted, client, screen, System.nanoTime(), () -> new StartWatch(Duration.ZERO));

      assertThat(tour.play()).isEqualTo(ExitCode.UNKNOWN);
    }
    assertThat(out.toString()).contains("couldn't finish").doesNotContain("broken", "NO  ");
    assertThat(out.toString().lines().filter(line -> !line.contains("logs are in")))
        .allMatch(line -> line.length() < 80);
  }
}
