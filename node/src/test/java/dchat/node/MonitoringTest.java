package dchat.node;

import static dchat.node.Manifests.FOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.chat.file.FileHealth;
import dchat.http.api.HttpMeter;
import dchat.node.Manifests.Manifest;
import dchat.process.Await;
import dchat.raft.RaftActor.ClusterView;
import dchat.raft.RaftActor.PeerProgress;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Timing;
import dchat.service.Overload;
import dchat.service.PushOutcomes;
import dchat.verification.Difference;
import dchat.verification.VerificationStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The dashboard, the alerts and the documentation only use metrics that a node really has. */
class MonitoringTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Path MONITORING = FOLDER.resolve("monitoring");
  private static final Pattern METRIC = Pattern.compile("\\b(?:dchat|jvm|process|system)_[a-z_]+");
  private static final Pattern LABEL = Pattern.compile("[{,]\\s*([a-z]+)\\s*(?:=~|!~|!=|=)\"");

  @Test
  void every_metric_in_an_alert_exists() {
    List<String> expressions = rules().stream().map(rule -> (String) rule.get("expr")).toList();
    assertThat(expressions).hasSizeGreaterThan(8);
    assertExist(expressions);
  }

  @Test
  void observers_never_count_as_voters() {
    assertThat(rules())
        .extracting(rule -> (String) rule.get("expr"))
        .filteredOn(expression -> expression.contains("count by (namespace, cluster) (dchat_ready"))
        .hasSize(2)
        .allMatch(e -> e.contains("unless on (namespace, cluster, node) dchat_raft_voter == 0"));
  }

  @Test
  void every_alert_has_a_description_and_a_severity() {
    rules()
        .forEach(
            rule -> {
              assertThat(rule.keySet())
                  .containsExactlyInAnyOrder("alert", "expr", "for", "labels", "annotations");
              assertThat(Manifests.at(rule, "labels", "severity")).isIn("critical", "warning");
              assertThat(Manifests.object(rule.get("annotations")))
                  .containsOnlyKeys("summary", "description");
            });
    assertThat(rules()).extracting(rule -> rule.get("alert")).doesNotHaveDuplicates();
  }

  @Test
  void every_metric_on_the_dashboard_exists() throws Exception {
    JsonNode dashboard =
        new ObjectMapper().readTree(Manifests.text(MONITORING.resolve("dchat.json")));
    List<String> expressions = new ArrayList<>();
    Set<Integer> ids = new TreeSet<>();
    for (JsonNode panel : dashboard.path("panels")) {
      assertThat(panel.path("title").asText()).isNotBlank();
      assertThat(ids.add(panel.path("id").asInt())).isTrue();
      panel.path("targets").forEach(target -> expressions.add(target.path("expr").asText()));
    }
    assertThat(expressions).hasSizeGreaterThan(20);
    assertExist(expressions);
  }

  @Test
  void panels_by_route_say_that_they_need_a_token() throws Exception {
    JsonNode dashboard =
        new ObjectMapper().readTree(Manifests.text(MONITORING.resolve("dchat.json")));
    assertThat(dashboard.path("panels"))
        .filteredOn(panel -> panel.path("targets").toString().contains("route"))
        .isNotEmpty()
        .allMatch(panel -> panel.path("title").asText().contains("token"));
  }

  @Test
  void the_documentation_has_exactly_the_metrics_of_a_node() {
    String document = Manifests.text(Path.of("docs", "operate", "monitoring.md"));
    String section = document.substring(document.indexOf("\n## Metrics"));
    Set<String> described =
        Pattern.compile(
                "`((?:raft|http|ready|overloaded|verification|warnings|health|file|push|page)[a-z_]*)(?:\\{[a-z,]+})?`")
            .matcher(section)
            .results()
            .map(found -> "dchat_" + found.group(1))
            .collect(Collectors.toCollection(TreeSet::new));
    Set<String> measured =
        measured().stream()
            .filter(name -> name.startsWith("dchat_"))
            .map(name -> name.replaceAll("_(bucket|count|sum|max)$", ""))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(described).isEqualTo(measured);
  }

  @Test
  void prometheus_scrapes_nodes_and_observers() {
    Map<String, Object> monitor = Manifests.read("monitoring/servicemonitor.yaml").only();
    Map<String, Object> endpoint =
        Manifests.object(
            Manifests.list(Manifests.object(monitor.get("spec")), "endpoints").getFirst());
    assertThat(endpoint).containsEntry("port", "http").containsEntry("path", "/metrics");
    var selector = Manifests.object(Manifests.at(monitor, "spec", "selector"));
    var components = Manifests.object(Manifests.list(selector, "matchExpressions").getFirst());
    for (Manifest service :
        List.of(
            Manifests.read("base/services.yaml").find("Service", "dchat-nodes"),
            Manifests.read("observers/services.yaml").find("Service", "dchat-observers"))) {
      var labels = Manifests.object(Manifests.at(service.tree(), "metadata", "labels"));
      assertThat(labels).containsAllEntriesOf(Manifests.object(selector.get("matchLabels")));
      assertThat(labels.get(components.get("key"))).isIn(Manifests.list(components, "values"));
    }
  }

  @Test
  void prometheus_needs_no_token_even_if_its_pod_has_a_public_address() {
    for (String file : List.of("base/statefulset.yaml", "observers/statefulset.yaml")) {
      assertThat(Manifests.read(file).only().toString())
          .contains("{name=DCHAT_METRICS_WITHOUT_TOKEN, value=any}");
    }
  }

  private static List<Map<String, Object>> rules() {
    Map<String, Object> alerts = Manifests.read("monitoring/alerts.yaml").only();
    List<Map<String, Object>> rules = new ArrayList<>();
    for (Object group : Manifests.list(Manifests.object(alerts.get("spec")), "groups")) {
      Manifests.list(Manifests.object(group), "rules")
          .forEach(rule -> rules.add(Manifests.object(rule)));
    }
    return rules;
  }

  private static void assertExist(List<String> expressions) {
    Set<String> measured = measured();
    Set<String> labels = labels();
    for (String expression : expressions) {
      List<String> named = METRIC.matcher(expression).results().map(r -> r.group()).toList();
      assertThat(named).as(expression).isNotEmpty();
      assertThat(measured).as(expression).containsAll(named);
      assertThat(labels)
          .as(expression)
          .containsAll(LABEL.matcher(expression).results().map(r -> r.group(1)).toList());
      for (String pair : List.of("()", "{}", "[]")) {
        assertThat(count(expression, pair.charAt(0)))
            .as(expression)
            .isEqualTo(count(expression, pair.charAt(1)));
      }
    }
  }

  private static long count(String text, char wanted) {
    return text.chars().filter(c -> c == wanted).count();
  }

  private static Set<String> measured() {
    return page()
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.replaceAll("[{ ].*", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> labels() {
    return Pattern.compile("([a-z]+)=\"")
        .matcher(page())
        .results()
        .map(found -> found.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the metrics page of a node that has done everything once. */
  private static String page() {
    Member self = Member.voter(new NodeId("node0"), "a:1");
    Member peer = Member.voter(new NodeId("node1"), "b:1");
    RaftStatus leading =
        new RaftStatus(
            self.id(),
            RaftStatus.Role.LEADER,
            1,
            Optional.of(self),
            1,
            1,
            1,
            1,
            Membership.of(self, peer),
            true,
            false,
            Optional.empty());
    try (NodeMetrics metrics = new NodeMetrics("chat", leading)) {
      metrics.bindPaging(new PushOutcomes(InstantSource.system()), () -> 0, new RoundCount());
      metrics.bindHealth(() -> Map.of("backup", 1L));
      metrics.accept(leading);
      metrics.route("POST", "/chat").answered(200, 1);
      HttpMeter.Moment moment =
          new HttpMeter.Moment(
              new ClusterView(
                  leading,
                  List.of(new PeerProgress(peer.id(), 1, Optional.of(1L))),
                  List.of(),
                  Optional.of(new Timing(TIMEOUT, TIMEOUT, Map.of(peer.id(), TIMEOUT)))),
              true,
              1,
              new VerificationStatus(
                  Optional.empty(),
                  List.of(
                      new Difference(
                          peer.id(),
                          List.of("chat_room"),
                          1,
                          Instant.EPOCH,
                          Difference.State.DISPUTED)),
                  Optional.empty(),
                  false),
              new FileHealth(0, 0, 0, 0, List.of()),
              Overload.State.IDLE,
              1);
      System.gc();
      // The JVM reports the collection a moment later.
      Await.until(
          "the garbage collection is reported",
          TIMEOUT,
          () -> metrics.page(moment).contains("jvm_gc_pause"));
      return metrics.page(moment);
    }
  }
}
