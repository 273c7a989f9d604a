package dchat.client.browser;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.demo.DemoNode;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs the installed Alertmanager on loopback, alone, and reports alerts as Prometheus does. */
final class Alertmanager implements AutoCloseable {
  /** The name of all alerts, which therefore form one group. */
  static final String ALERT = "HighLatency";

  private static final String CONFIGURATION =
      """
      route:
        receiver: dchat
        group_by: [alertname]
        group_wait: 0s
        group_interval: 1s
      receivers:
        - name: dchat
          webhook_configs:
      """;

  private final Map<String, Instant> started = new HashMap<>();
  private final Map<String, String> annotations =
      new HashMap<>(Map.of("runbook_url", "https://wiki.example.org/runbooks/latency"));
  private final JsonClient http;
  private final DemoNode process;

  /**
   * @param webhooks each gets every notification
   */
  Alertmanager(Path folder, List<URI> webhooks, JsonClient http) throws IOException {
    this.http = http;
    Path configuration = folder.resolve("alertmanager.yml");
    Files.writeString(
        configuration,
        webhooks.stream()
            .map(url -> "      - url: " + url + "\n")
            .collect(Collectors.joining("", CONFIGURATION, "")));
    String address = "127.0.0.1:" + NamedChat.freePorts();
    List<String> command =
        List.of(
            program().orElseThrow().toString(),
            "--config.file=" + configuration,
            "--storage.path=" + folder.resolve("alertmanager"),
            "--web.listen-address=" + address,
            "--web.external-url=http://alerts.example.org",
            "--cluster.listen-address=");
    Path log = folder.resolve("alertmanager.log");
    process = new DemoNode("alertmanager", URI.create("http://" + address), command, log, x -> {});
    process.start();
  }

  static Optional<Path> program() {
    return WebBrowser.program("prometheus-alertmanager")
        .or(() -> WebBrowser.program("alertmanager"));
  }

  /** Adds an annotation to all later alerts. */
  void annotate(String name, String value) {
    annotations.put(name, value);
  }

  void fire(String instance) {
    started.put(instance, Instant.now());
    report(instance, Instant.now().plus(Duration.ofHours(1)));
  }

  void resolve(String instance) {
    report(instance, Instant.now().minusMillis(1));
  }

  private void report(String instance, Instant end) {
    annotate("summary", "p99 of " + instance + " is 4 s");
    Map<String, Object> alert =
        Map.of(
            "labels",
            Map.of("alertname", ALERT, "instance", instance, "severity", "critical"),
            "annotations",
            annotations,
            "startsAt",
            started.get(instance).toString(),
            "endsAt",
            end.toString());
    http.send("POST", process.url().resolve("/api/v2/alerts"), "", List.of(alert));
  }

  /**
   * Waits until the group is gone. Alertmanager forgets it when every URL has taken the last
   * notification, so no copy is on its way afterwards.
   */
  void awaitAllDelivered() {
    eventually(
        DemoInBrowser.TIMEOUT,
        () ->
            assertThat(http.text(process.url().resolve("/metrics")).lines())
                .contains("alertmanager_dispatcher_aggregation_groups 0"));
  }

  @Override
  public void close() {
    try {
      process.kill();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
