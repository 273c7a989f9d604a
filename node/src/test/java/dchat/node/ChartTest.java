package dchat.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.node.Manifests.Manifest;
import dchat.node.config.NodeSettings;
import dchat.tls.Credentials;
import dchat.tls.TlsFiles;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the chart and the Kustomize folders with the real programs, without a cluster. */
@Tag("extended")
@Tag("kubernetes")
class ChartTest {
  private static final String CHART = Manifests.FOLDER.resolve("chart").toString();
  private static final String EVERYTHING =
      """
      host: chat.example.org
      trustedProxies: [10.0.0.0/8]
      image: {tag: 20261224, pullSecrets: [registry]}
      onePerMachine: true
      nodeSelector: {disk: ssd}
      tolerations: [{key: chat, operator: Exists}]
      priorityClassName: high
      env: [{name: TZ, value: UTC}]
      ingress: {enabled: true, className: nginx, tlsSecret: public}
      route: {enabled: true, parentRefs: [{name: public}]}
      networkPolicy: {clients: [{ipBlock: {cidr: 10.0.0.0/8}}], egress: [{ports: [{port: 80}]}]}
      certManager: {enabled: true}
      observers: {enabled: true}
      monitoring: {enabled: true}
      backup: {enabled: true}
      sso: {caConfigMap: provider}
      mail: {host: smtp.test, port: 465, from: "A <a@b.test>", secret: smtp, caConfigMap: relay}
      """;

  @TempDir Path temp;

  private record Result(int code, String output, String errors) {}

  @BeforeEach
  void needsPrograms() {
    assumeTrue(isOnPath("helm") && isOnPath("kubectl"), "helm and kubectl must be on the path");
  }

  /** With {@code --reuse-values}, a release of an earlier chart lacks the value, as with null. */
  @ParameterizedTest
  @CsvSource({"1801, 1802", "1, 2", "null, 300"})
  void nodes_and_observers_get_the_configured_time_to_start(String value, int seconds)
      throws Exception {
    Manifests manifests = render("chat", EVERYTHING + "startupTimeoutSeconds: " + value);
    for (String name : List.of("chat", "chat-observer")) {
      var pod = set(manifests, name).getSpec().getTemplate().getSpec();
      var probe = pod.getContainers().getFirst().getStartupProbe();
      assertThat(probe.getPeriodSeconds() * probe.getFailureThreshold()).isEqualTo(seconds);
    }
  }

  @Test
  void prometheus_can_send_a_token() throws Exception {
    assertThat(helm("chat", "monitoring: {enabled: true, tokenSecret: scraper}").output())
        .containsPattern("credentials:\\s+name: \"scraper\"\\s+key: token");
  }

  @Test
  void mail_that_is_turned_off_needs_no_sender_and_opens_no_port() throws Exception {
    assertThat(helm("chat", "mail: {host: none}").output())
        .containsPattern("DCHAT_MAIL_HOST\\s+value: \"none\"")
        .doesNotContain("port: 587");
  }

  @Test
  void the_routes_timeout_can_be_left_out() throws Exception {
    assertThat(helm("chat", EVERYTHING).output()).contains("request: 0s");
    assertThat(helm("chat", EVERYTHING, "--set=route.timeouts=null").output())
        .contains("request: 0s");
    assertThat(helm("chat", EVERYTHING, "--set=route.timeouts=false").output())
        .contains("kind: HTTPRoute")
        .doesNotContain("timeouts:");
  }

  @Test
  void the_kustomize_folders_are_generated_from_the_chart() throws Exception {
    Path generated = Files.createDirectory(temp.resolve("generated"));
    output("bash", Manifests.FOLDER.resolve("generate").toString(), generated.toString());
    for (String folder : List.of("base", "observers", "monitoring", "backups")) {
      Path committed = Manifests.FOLDER.resolve(folder);
      List<String> files = names(committed);
      files.remove("kustomization.yaml");
      assertThat(names(generated.resolve(folder))).hasSameElementsAs(files);
      for (String file : files) {
        assertThat(committed.resolve(file))
            .as("run k8s/generate")
            .hasSameTextualContentAs(generated.resolve(folder).resolve(file), UTF_8);
      }
    }
    assertThat(Manifests.FOLDER.resolve("backup-claim.yaml"))
        .hasSameTextualContentAs(generated.resolve("backup-claim.yaml"), UTF_8);
  }

  @Test
  void the_folders_have_all_objects_of_the_chart_except_secrets() throws Exception {
    List<String> objects = new ArrayList<>();
    for (String folder : List.of("base", "observers", "monitoring")) {
      kustomize(Manifests.FOLDER.resolve(folder)).all().stream()
          .map(each -> each.toString().replaceAll("(dchat-config)-.*", "$1"))
          .forEach(objects::add);
    }
    assertThat(render("dchat", "{observers: {enabled: true}, monitoring: {enabled: true}}").all())
        .filteredOn(each -> !each.kind().equals("Secret"))
        .map(Manifest::toString)
        .hasSameElementsAs(objects);
  }

  @Test
  void in_production_two_nodes_never_share_a_machine() throws Exception {
    var overlay = set(kustomize(Manifests.FOLDER.resolve("overlays/production")), "dchat");
    var chart = set(render("dchat", "onePerMachine: true"), "dchat");
    var affinity = chart.getSpec().getTemplate().getSpec().getAffinity();
    assertThat(overlay.getSpec().getTemplate().getSpec().getAffinity()).isEqualTo(affinity);
    assertThat(affinity.getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
        .singleElement()
        .satisfies(
            term -> {
              assertThat(term.getTopologyKey()).isEqualTo("kubernetes.io/hostname");
              assertThat(term.getLabelSelector()).isEqualTo(chart.getSpec().getSelector());
            });
  }

  @Test
  void overlays_of_the_previous_release_build_with_the_new_base_and_change_no_immutable_field()
      throws Exception {
    Path archive = temp.resolve("old.tar");
    String previous = Files.readString(Path.of("../.ci/previous-release")).strip();
    assumeTrue(
        run("git", "-C", "..", "archive", "-o", archive.toString(), previous, "k8s").code() == 0,
        "needs Git's history");
    output("tar", "-xf", archive.toString(), "-C", temp.toString());
    Path copy = temp.resolve("k8s");
    var old = set(kustomize(copy.resolve("base")), "dchat").getSpec();
    for (String folder : List.of("base", "monitoring")) {
      output("cp", "-R", Manifests.FOLDER.resolve(folder).toString(), copy.toString());
    }
    for (Path root : List.of(copy, Manifests.FOLDER)) {
      for (String overlay : List.of("kind", "production")) {
        var updated = set(kustomize(root.resolve("overlays").resolve(overlay)), "dchat").getSpec();
        // The API server lets an update change these two.
        updated.template(old.getTemplate()).minReadySeconds(old.getMinReadySeconds());
        assertThat(updated).isEqualTo(old);
      }
    }
  }

  @Test
  void all_objects_are_valid_and_name_only_their_own_release() throws Exception {
    Manifests first = render("first", EVERYTHING);
    first.all().stream().filter(Manifest::isBuiltIn).forEach(Manifest::strict);
    assertThat(first.all()).map(Manifest::name).allMatch(name -> name.startsWith("first"));
    assertThat(first.all())
        .flatMap(each -> selectors(each.tree()))
        .hasSizeGreaterThan(20)
        .allMatch(selector -> "first".equals(selector.get("app.kubernetes.io/name")));
    var pod = set(first, "first").getSpec().getTemplate().getSpec();
    assertThat(pod.getContainers().getFirst().getImage()).isEqualTo("dchat-node:20261224");
  }

  @Test
  void alerts_and_the_dashboard_cover_only_their_own_release() throws Exception {
    Manifests first = render("first", EVERYTHING);
    JsonNode alerts = new ObjectMapper().valueToTree(first.find("PrometheusRule", "first").tree());
    JsonNode dashboard = dashboard(first, "first");
    String scope = "{namespace=\"team\",job=~\"first-(nodes|observers)\"";
    for (JsonNode tree : List.of(alerts, dashboard)) {
      assertThat(tree.findValuesAsText("expr"))
          .isNotEmpty()
          .allSatisfy(
              query ->
                  assertThat(query.replace(scope, "@"))
                      .contains("@")
                      .doesNotContainPattern("\\b(dchat|jvm|process|system)_[a-z_]++(?!@)"));
    }
    assertThat(dashboard.get("uid"))
        .isNotEqualTo(dashboard(render("second", EVERYTHING), "second").get("uid"));
  }

  @Test
  void the_number_of_replicas_changes_nothing_else() throws Exception {
    String secrets = "secrets: {tls: a, admin: b}\n";
    Manifests five = render("chat", secrets + "replicas: 5");
    Manifests.object(five.find("StatefulSet", "chat").tree().get("spec")).put("replicas", 3);
    assertThat(five).isEqualTo(render("chat", secrets));
    assertThat(five.all()).map(Manifest::kind).doesNotContain("Secret");
  }

  @Test
  void further_settings_stay_intact_override_the_chart_and_restart_the_pods() throws Exception {
    String text = "  # {{ .Values }} \"ü\" 😀 \\n\r\n\tdchat.node.cluster-name = other  \n\n";
    Manifests changed = render("chat", "config: " + new ObjectMapper().writeValueAsString(text));
    Map<String, Object> files =
        Manifests.object(changed.find("ConfigMap", "chat-config").tree().get("data"));
    assertThat(files).containsEntry("values.conf", text);
    Files.writeString(temp.resolve("values.conf"), text);
    NodeSettings settings = Manifests.settings((String) files.get("dchat.conf"), "chat-0", temp);
    assertThat(settings.clusterName()).isEqualTo("other");
    assertThat(set(changed, "chat")).isNotEqualTo(set(render("chat", "{}"), "chat"));
  }

  @Test
  void nodes_and_later_observers_accept_the_generated_keys_for_nine_years() throws Exception {
    var secret =
        Manifests.object(render("chat", "{}").find("Secret", "chat-tls").tree().get("data"));
    assertThat(secret).containsOnlyKeys("tls.crt", "tls.key", "ca.crt");
    for (var file : secret.entrySet()) {
      Files.write(
          temp.resolve(file.getKey()), Base64.getDecoder().decode((String) file.getValue()));
    }
    var files =
        new TlsFiles(
            temp.resolve("tls.crt"), temp.resolve("tls.key"), Optional.of(temp.resolve("ca.crt")));
    InstantSource later = InstantSource.fixed(Instant.now().plus(Duration.ofDays(9 * 366)));
    for (String host :
        List.of(
            "localhost",
            "127.0.0.1",
            "chat",
            "chat-any.team.svc",
            "chat-readers.team.svc.cluster.local",
            "chat-7.chat-nodes.team.svc",
            "chat-observer-0.chat-observers.team.svc")) {
      Credentials.load(files, Credentials.Use.PEERS, host, later).requireValid();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a2345678901234567890123456789012345678901 | {}         | Use at most 40
          1chat | {}                                             | Begin with a letter
          a.b   | {}                                             | Begin with a letter
          no    | {}                                             | keyword of YAML
          chat  | {replica: 5}                                   | replica
          chat  | {storage: {class: ssd}}                        | class
          chat  | {host: "https://chat.example.org"}             | host
          chat  | {resources: {limits: {memory: 256Mi}}}         | needs at least
          chat  | {ingress: {enabled: true}}                     | Set host
          chat  | {host: a, route: {enabled: true}}              | route.parentRefs
          chat  | {certManager: {enabled: true}, secrets: {tls: a}} | only one
          chat  | {observers: {minReplicas: 11}}                 | maxReplicas
          """)
  void mistakes_are_refused_with_their_cause(String release, String values, String cause)
      throws Exception {
    Result result = helm(release, values);
    assertThat(result.code()).isNotZero();
    assertThat(result.errors()).contains(cause);
  }

  @ParameterizedTest
  @CsvSource({"null, auto", "true, true", "false, false"})
  void the_folder_decides_the_kind_of_backup_unless_a_value_does(String value, String expected)
      throws Exception {
    Manifests all = render("chat", "backup: {enabled: true, incremental: %s}".formatted(value));
    assertThat(all.find("CronJob", "chat-backup").tree().toString())
        .contains("name=DCHAT_BACKUP_INCREMENTAL, value=" + expected);
  }

  @Test
  void only_nodes_and_observers_get_the_secret_and_the_ca_of_single_sign_on() throws Exception {
    String env = "env: [{name: DCHAT_OIDC_CLIENT_SECRET, value: hush}, {name: TZ, value: UTC}]";
    Manifests all = render("chat", EVERYTHING.replaceFirst("env: .*", env));
    assertThat(all.all())
        .filteredOn(each -> each.tree().toString().matches("(?s).*(hush|DCHAT_OIDC_CA_FILE).*"))
        .map(Manifest::kind)
        .containsExactly("StatefulSet", "StatefulSet");
    assertThat(all.find("CronJob", "chat-backup").tree().toString()).contains("name=TZ");
    JsonNode pod = new ObjectMapper().valueToTree(all.find("StatefulSet", "chat").tree());
    assertThat(pod.toString())
        .contains("{\"name\":\"DCHAT_OIDC_CA_FILE\",\"value\":\"/etc/dchat-sso/ca.crt\"}")
        .contains("{\"name\":\"sso\",\"mountPath\":\"/etc/dchat-sso\"")
        .contains("{\"name\":\"sso\",\"configMap\":{\"name\":\"provider\"");
  }

  @Test
  void only_nodes_and_observers_can_use_the_mail_server() throws Exception {
    String env = "env: [{name: DCHAT_MAIL_PASSWORD_FILE, value: /own}]";
    Manifests all = render("chat", EVERYTHING.replaceFirst("env: .*", env));
    assertThat(all.all())
        .filteredOn(each -> each.tree().toString().contains("DCHAT_MAIL_"))
        .map(Manifest::kind)
        .containsExactly("StatefulSet", "StatefulSet");
    assertThat(all.find("StatefulSet", "chat").tree().toString())
        .contains(
            "name=DCHAT_MAIL_PORT, value=465",
            "name=DCHAT_MAIL_FROM, value=A <a@b.test>",
            "name=DCHAT_MAIL_PASSWORD, valueFrom={secretKeyRef={name=smtp, key=password}}",
            "name=DCHAT_MAIL_CA_FILE, value=/etc/dchat-mail/ca.crt",
            "name=mail, mountPath=/etc/dchat-mail",
            "name=mail, configMap={name=relay}");
    assertThat(all.find("NetworkPolicy", "chat-nodes").tree().toString()).contains("port=465");
    assertThat(render("chat", "mail: null").find("NetworkPolicy", "chat-nodes").tree().toString())
        .doesNotContain("port=587");
  }

  @Test
  void a_restore_does_not_get_the_secret_of_single_sign_on() throws Exception {
    try (var api = new FakeApiServer(temp.resolve("kubeconfig"))) {
      var claims = List.of(Map.of("metadata", Map.of("name", "old")));
      api.put(
          "/api/v1/namespaces/team/persistentvolumeclaims",
          Map.of("apiVersion", "v1", "kind", "PersistentVolumeClaimList", "items", claims));
      String env = "env: [{name: DCHAT_OIDC_CLIENT_SECRET, value: hush}, {name: TZ, value: UTC}]";

      Result result = helmWithServer("restore: old\n" + env);

      assertThat(result.code()).as(result.errors()).isZero();
      assertThat(Manifests.parse(result.output()).find("Job", "chat-restore").tree().toString())
          .contains("name=TZ")
          .doesNotContain("hush");
    }
  }

  /** A pod is ready (+), not ready (-), terminating (x) or missing (?). */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          +++   | {config: a=1}                           |
          -++   | {config: a=1}                           | chat-0 isn't ready
          +?+   | {image: {tag: next}}                    | chat-1 isn't ready
          x++   | {config: a=1}                           | chat-0 isn't ready
          ++-   | {config: a=1}                           |
          ---   | {config: a=1}                           |
          -++   | {replicas: 5}                           |
          -++   | {config: a=1, replicas: 0}              |
          -++   | {config: a=1, updateStrategy: OnDelete} |
          -++++ | {config: a=1, replicas: 5}              |
          -+++- | {config: a=1, replicas: 5}              |
          -++-+ | {config: a=1, replicas: 5}              | chat-0 isn't ready
          +++-- | {config: a=1, replicas: 5}              |
          """)
  void an_update_is_refused_only_if_it_would_stop_a_pod_that_the_majority_needs(
      String pods, String values, String cause) throws Exception {
    Map<String, Object> installed =
        render("chat", "replicas: " + pods.length()).find("StatefulSet", "chat").tree();
    try (var api = new FakeApiServer(temp.resolve("kubeconfig"))) {
      api.put("/apis/apps/v1/namespaces/team/statefulsets/chat", installed);
      for (int i = 0; i < pods.length(); i++) {
        if (pods.charAt(i) != '?') {
          api.put("/api/v1/namespaces/team/pods/chat-" + i, pod(pods.charAt(i)));
        }
      }

      Result result = helmWithServer(values);

      if (cause == null) {
        assertThat(result.code()).as(result.errors()).isZero();
      } else {
        assertThat(result.code()).isNotZero();
        assertThat(result.errors()).contains(cause, "updateStrategy=OnDelete");
      }
    }
  }

  private Result helmWithServer(String values) throws Exception {
    return helm(
        "chat",
        values,
        "--dry-run=server",
        "--disable-openapi-validation",
        "--take-ownership",
        "--kubeconfig=" + temp.resolve("kubeconfig"));
  }

  private static Map<String, Object> pod(char state) {
    var ready = Map.of("type", "Ready", "status", state == '-' ? "False" : "True");
    return Map.of(
        "apiVersion",
        "v1",
        "kind",
        "Pod",
        "metadata",
        state == 'x' ? Map.of("deletionTimestamp", "2026-01-01T00:00:00Z") : Map.of(),
        "status",
        Map.of("conditions", List.of(ready)));
  }

  /** Returns every set of labels or selector that has a component. */
  private static List<Map<?, ?>> selectors(Object tree) {
    return switch (tree) {
      case Map<?, ?> map when map.containsKey("app.kubernetes.io/component") -> List.of(map);
      case Map<?, ?> map when map.get("matchLabels") instanceof Map<?, ?> labels -> List.of(labels);
      case Map<?, ?> map -> selectors(new ArrayList<>(map.values()));
      case List<?> list -> list.stream().flatMap(each -> selectors(each).stream()).toList();
      case null, default -> List.of();
    };
  }

  private static JsonNode dashboard(Manifests manifests, String release) throws IOException {
    var files = manifests.get(V1ConfigMap.class, release + "-dashboard").getData();
    return new ObjectMapper().readTree(files.values().iterator().next());
  }

  private static V1StatefulSet set(Manifests manifests, String name) {
    return manifests.get(V1StatefulSet.class, name);
  }

  private Manifests kustomize(Path folder) throws Exception {
    return Manifests.parse(output("kubectl", "kustomize", folder.toString()));
  }

  private Manifests render(String release, String values) throws Exception {
    Result result = helm(release, values);
    assertThat(result.code()).as(result.errors()).isZero();
    return Manifests.parse(result.output());
  }

  private Result helm(String release, String values, String... options) throws Exception {
    Path file = Files.writeString(temp.resolve("values.yaml"), values);
    var command = Stream.of("helm", "template", release, CHART, "-n", "team", "-f", "" + file);
    return run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }

  private String output(String... command) throws Exception {
    Result result = run(command);
    assertThat(result.code()).as(result.errors()).isZero();
    return result.output();
  }

  private Result run(String... command) throws Exception {
    Path errors = temp.resolve("errors");
    Process process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output, Files.readString(errors));
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return new ArrayList<>(files.map(file -> file.getFileName().toString()).toList());
    }
  }

  private static boolean isOnPath(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }
}
