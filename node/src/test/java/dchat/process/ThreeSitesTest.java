package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.testing.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the soak trial of {@code src/test/sites} briefly, without its aims for time. */
@Tag("processes")
@Timeout(300)
@Tag("extended")
@Tag("network")
class ThreeSitesTest {
  private static final String TRIAL =
      "python3 -B src/test/sites/sites.py --node target/dchat-node.jar --rtt 80 --loss 1"
          + " --warmup 0 --minutes 0.1 --allow-elections soak";

  @TempDir Path folder;

  @BeforeAll
  static void needsNamespaces() {
    Hosts.assumeSupported(ThreeSitesTest.class);
  }

  @Test
  void messages_and_files_reach_all_sites_once_despite_delay_and_packet_loss()
      throws IOException, InterruptedException {
    assumeTrue(
        Files.isWritable(Path.of("/dev/net/tun")), "network namespaces need root and /dev/net/tun");
    List<String> node = NodeJar.command(List.of());
    String jvmOptions = String.join(" ", node.subList(1, node.indexOf("-jar")));
    Path output = folder.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(TRIAL.split(" "))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("DCHAT_JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("DCHAT_JAVA_OPTS", jvmOptions);

    Process trial = builder.start();
    try {
      trial.waitFor(280, TimeUnit.SECONDS);
    } finally {
      trial.destroy();
    }
    int exitCode = trial.waitFor();

    String report = Files.readString(output);
    assertThat(exitCode).as(report).isZero();
    assertThat(report).contains("same tables on n0, n1, n2");
    for (String id : List.of("n0", "n1", "n2")) {
      assertThat(report)
          .containsPattern(
              id
                  + ", of [1-9]\\d* messages and [1-9]\\d* files:"
                  + " 0 missing, 0 duplicated, 0 wrong texts, 0 wrong files");
    }
  }
}
