package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.config.NodeSettings;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1NetworkPolicySpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Role;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks what a run on Kubernetes doesn't show: limits that it never reaches, and policies that it
 * doesn't enforce. Reads the manifests that are generated from the chart, so it needs no Helm.
 */
@Tag("gate")
class KubernetesTest {
  private static final Map<String, String> NODE =
      Map.of("app.kubernetes.io/name", "dchat", "app.kubernetes.io/component", "node");

  @TempDir Path temp;

  @Test
  void the_first_three_pods_form_the_cluster_and_later_ones_join() throws IOException {
    for (int ordinal = 0; ordinal < 5; ordinal++) {
      NodeSettings settings = settings("dchat-" + ordinal);
      assertThat(settings.founder()).as("dchat-" + ordinal).isEqualTo(ordinal < 3);
      assertThat(settings.raft().host()).isEqualTo("dchat-" + ordinal + ".dchat-nodes.team.svc");
      assertThat(settings.join()).hasToString("[https://dchat.team.svc:9000]");
    }
  }

  @Test
  void ports_match_the_configuration_and_the_image() throws IOException {
    NodeSettings settings = settings("dchat-0");
    Map<String, Integer> ports =
        node().getPorts().stream()
            .collect(Collectors.toMap(V1ContainerPort::getName, V1ContainerPort::getContainerPort));
    assertThat(ports)
        .containsOnly(
            Map.entry("http", settings.http().port()),
            Map.entry("raft", settings.raft().port()),
            Map.entry("presence", settings.presence().port()));
    ports.values().forEach(port -> assertThat(pom()).contains("<port>" + port + "</port>"));
  }

  @Test
  void kubernetes_waits_longer_than_the_node() throws IOException {
    NodeSettings settings = settings("dchat-0");
    assertThat(Duration.ofSeconds(node().getLivenessProbe().getTimeoutSeconds()))
        .isGreaterThan(settings.clients().liveWithin());
    long preStop = node().getLifecycle().getPreStop().getSleep().getSeconds();
    assertThat(Duration.ofSeconds(nodes().getTerminationGracePeriodSeconds()))
        .isGreaterThan(settings.stopWithin().plusSeconds(preStop));
  }

  @Test
  void without_a_ready_pod_an_ingress_still_finds_nodes_that_show_the_chat() {
    Manifests services = Manifests.read("base/services.yaml");
    var clients = services.get(V1Service.class, "dchat").getSpec();
    var fallback = services.get(V1Service.class, "dchat-any").getSpec();
    assertThat(clients.getPublishNotReadyAddresses()).isNull();
    assertThat(fallback.getPublishNotReadyAddresses()).isTrue();
    assertThat(fallback.getSelector()).isEqualTo(NODE);
    assertThat(fallback.getPorts())
        .as("controllers use the first port of a fallback")
        .isEqualTo(clients.getPorts());
  }

  @Test
  void observers_have_valid_arguments() {
    List<String> args = observers().getContainers().getFirst().getArgs();
    Main.commandLine(System.err).parseArgs(args.toArray(String[]::new));
    assertThat(args).contains("--observer", "$(POD_NAME).dchat-observers.$(POD_NAMESPACE).svc");
  }

  @Test
  void pods_have_only_the_privileges_they_need() {
    assertThat(observers().getAutomountServiceAccountToken()).isFalse();
    assertThat(Manifests.read("base/serviceaccount.yaml").get(V1Role.class, "dchat").getRules())
        .singleElement()
        .satisfies(
            rule -> {
              assertThat(rule.getVerbs()).containsExactly("get");
              assertThat(rule.getResources()).containsExactly("statefulsets/scale");
              assertThat(rule.getResourceNames()).containsExactly("dchat");
            });
    assertThat(node().getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
    long user = nodes().getSecurityContext().getRunAsUser();
    assertThat(pom()).contains("<user>" + user + ":" + user);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kind", "production"})
  void deleting_an_overlay_keeps_the_namespace_and_its_volumes(String overlay) {
    var kustomization = Manifests.read("overlays/" + overlay + "/kustomization.yaml").only();
    assertThat(Manifests.list(kustomization, "resources"))
        .map(String.class::cast)
        .contains("../../base")
        .doesNotContain("namespace.yaml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"base/networkpolicy.yaml", "overlays/production/clients.yaml"})
  void only_nodes_can_reach_the_raft_port(String file) {
    assertThat(policy(file, "dchat-nodes").getIngress())
        .filteredOn(
            rule -> rule.getPorts().stream().anyMatch(p -> !p.getPort().toString().equals("http")))
        .singleElement()
        .satisfies(
            rule ->
                assertThat(rule.getFrom())
                    .extracting(from -> from.getPodSelector().getMatchLabels())
                    .containsExactly(NODE));
  }

  @Test
  void observers_admit_only_the_clients_that_nodes_admit() {
    var ofObservers = policy("observers/networkpolicy.yaml", "dchat-observers");
    assertThat(ofObservers.getIngress())
        .allSatisfy(rule -> assertThat(rule.getFrom()).isNotEmpty());
    assertThat(policy("base/networkpolicy.yaml", "dchat-nodes").getPodSelector())
        .isEqualTo(ofObservers.getPodSelector());
  }

  @Test
  void pods_may_ask_any_dns_server_and_nodes_the_api_server() {
    // NodeLocal DNSCache and OpenShift have no pods with the usual label and port.
    List<IntOrString> dns = List.of(new IntOrString(53), new IntOrString(5353));
    assertThat(portsOpenEverywhere("dchat-jobs")).hasSameElementsAs(dns);
    assertThat(portsOpenEverywhere("dchat-nodes"))
        .containsAll(dns)
        .contains(new IntOrString(443), new IntOrString(6443));
  }

  private static List<IntOrString> portsOpenEverywhere(String name) {
    return policy("base/networkpolicy.yaml", name).getEgress().stream()
        .filter(rule -> rule.getTo() == null || rule.getTo().isEmpty())
        .flatMap(rule -> rule.getPorts().stream())
        .map(port -> port.getPort())
        .toList();
  }

  private static V1NetworkPolicySpec policy(String file, String name) {
    return Manifests.read(file).get(V1NetworkPolicy.class, name).getSpec();
  }

  private NodeSettings settings(String pod) throws IOException {
    String configuration = Manifests.text(Manifests.FOLDER.resolve("base/dchat.conf"));
    return Manifests.settings(configuration, pod, temp);
  }

  private static String pom() {
    return Manifests.text(Path.of("pom.xml"));
  }

  private static V1Container node() {
    return nodes().getContainers().getFirst();
  }

  private static V1PodSpec nodes() {
    return pod("base/statefulset.yaml", "dchat");
  }

  private static V1PodSpec observers() {
    return pod("observers/statefulset.yaml", "dchat-observer");
  }

  private static V1PodSpec pod(String file, String name) {
    return Manifests.read(file).get(V1StatefulSet.class, name).getSpec().getTemplate().getSpec();
  }
}
