package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.testing.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the scenarios of {@code src/test/proxies}: Debian's four proxies with their default
 * configuration, and what {@code dchat setup --proxy} prints.
 */
@Tag("processes")
@Tag("extended")
@Tag("network")
@Timeout(900)
class PrintedLinesTest {
  private static final String IN_NAMESPACES =
      "unshare --net --mount --pid --fork --mount-proc --kill-child"
          + " node src/test/proxies/scenarios.mjs";

  @TempDir Path folder;

  @BeforeAll
  static void needsNamespacesAndProxies() {
    Hosts.assumeSupported(PrintedLinesTest.class);
    assumeTrue("root".equals(System.getProperty("user.name")), "mount namespaces need root");
    Stream.of(
            "/usr/bin/caddy",
            "/usr/sbin/nginx",
            "/usr/sbin/haproxy",
            "/usr/sbin/apache2ctl",
            "/usr/bin/node",
            "/usr/bin/curl")
        .forEach(program -> assumeTrue(Files.exists(Path.of(program)), "needs " + program));
  }

  @ParameterizedTest
  @ValueSource(strings = {"crowd", "visitors", "secrets", "minority", "move"})
  void the_printed_lines_pass(String scenario) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(IN_NAMESPACES.split(" ")));
    command.add(scenario);
    command.addAll(NodeJar.command(List.of("-Xmx1g")));
    Path output = folder.resolve("output.txt");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      int exitCode = process.waitFor();
      assertThat(exitCode).as(Files.readString(output)).isZero();
      assertThat(output).content().contains("passed");
    } finally {
      process.destroyForcibly();
    }
  }
}
