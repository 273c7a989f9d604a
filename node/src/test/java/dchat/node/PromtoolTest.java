package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.process.Await;
import dchat.tls.Authority;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus's own tool evaluates the alerts, with the series of a real node. */
@Tag("extended")
@Tag("operations")
class PromtoolTest {
  private static final String ALERT = "DChatNeedsAttention";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path folder;

  @BeforeEach
  void writeRules() throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(place -> Files.isExecutable(Path.of(place, "promtool"))),
        "promtool is not installed");
    Object shipped = Manifests.read("monitoring/alerts.yaml").only().get("spec");
    JSON.writeValue(folder.resolve("shipped.yaml").toFile(), shipped);
    String page = Files.readString(Path.of("docs/admin/standby.md"));
    Files.writeString(folder.resolve("manual.yaml"), page.split("```yaml\n")[1].split("```")[0]);
  }

  @Test
  void it_fires_for_a_group_without_a_device_and_for_an_expiring_certificate() throws Exception {
    promtool("check", "rules", "shipped.yaml", "manual.yaml");
    try (var node = new SingleNode(folder.resolve("data"), withExpiringCertificate())) {
      String olga = node.register("olga");
      node.put(olga, "/v1/groups/oncall", "{\"members\":[\"olga\"]}");
      node.put(olga, "/v1/groups/oncall/paging", "{\"every\":10}");
      String metrics = awaitProblems(node, 2);
      assertThat(metrics).doesNotContain("oncall", "olga");
      assertFires(metrics, "certificate:node0", "paging/unreachable");
      // A real unanswered page would take over a minute. FindingTest checks its kind.
      assertFires(metrics.replace("paging/unreachable", "paging/unanswered"), "certificate:node0");

      node.delete(olga, "/v1/groups/oncall/paging");
      assertFires(awaitProblems(node, 1), "certificate:node0");
    }
  }

  private Map<String, Object> withExpiringCertificate() throws Exception {
    var soon = Authority.Options.defaults().expires(Instant.now().plus(Duration.ofMinutes(10)));
    TlsFiles keys = new Authority("the CA").issue(folder, "node0", soon);
    return Map.of(
        "dchat.node.warn-of-absence-after", "2s",
        "dchat.raft.tls.enabled", true,
        "dchat.raft.tls.certificate", keys.certificate().toString(),
        "dchat.raft.tls.key", keys.key().toString(),
        "dchat.raft.tls.ca", keys.ca().orElseThrow().toString());
  }

  private static String awaitProblems(SingleNode node, int count) {
    Await.until(
        count + " problems",
        TIMEOUT,
        () ->
            node.metrics().lines().filter(line -> line.startsWith("dchat_health_")).count()
                == count);
    return node.metrics();
  }

  /** Repeats one scrape every minute, and expects these alerts from the 15th minute on. */
  private void assertFires(String metrics, String... kinds) throws Exception {
    List<Map<String, String>> series =
        metrics
            .lines()
            .filter(line -> line.startsWith("dchat_"))
            .map(line -> line.split(" (?=\\S+$)"))
            .map(parts -> Map.of("series", parts[0], "values", parts[1] + "+0x20"))
            .toList();
    String firing =
        "count by (kind) (ALERTS{alertname='%s',alertstate='firing',severity='warning'})"
            .formatted(ALERT);
    var samples =
        Stream.of(kinds)
            .map(kind -> Map.of("labels", "{kind='" + kind + "'}", "value", 1))
            .toList();
    var expectations =
        List.of(
            Map.of("expr", firing, "eval_time", "14m", "exp_samples", List.of()),
            Map.of("expr", firing, "eval_time", "15m", "exp_samples", samples));
    var test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", expectations);
    for (String rules : List.of("shipped.yaml", "manual.yaml")) {
      JSON.writeValue(
          folder.resolve("test.yaml").toFile(),
          Map.of("rule_files", List.of(rules), "tests", List.of(test)));
      promtool("test", "rules", "test.yaml");
    }
  }

  private void promtool(String... arguments) throws Exception {
    Process process =
        new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
