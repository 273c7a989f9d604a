package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.Manifests;
import dchat.tls.Authority;
import dchat.tls.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the manifests of {@code k8s/} as real containers, while four people write. Needs the image:
 * {@code -Ddchat.image.tar=FILE}.
 */
@Tag("processes")
@Tag("pods")
@Tag("thorough")
@Timeout(600)
@Isolated("the containers would take the processor time of nodes beside them")
class PodsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  @TempDir static Path temp;
  private static Containers containers;

  private Authority authority;
  private PodClient administrator;
  private Pods pods;

  @BeforeAll
  static void needsContainers() throws Exception {
    Hosts.assumeSupported(PodsTest.class);
    Path image = Path.of(System.getProperty("dchat.image.tar", ""));
    containers = Containers.load(PodsTest.class, temp.resolve("containers"), image);
  }

  @AfterAll
  static void removeContainers() throws Exception {
    // Without containers, the test was skipped.
    if (containers != null) {
      containers.close();
    }
  }

  @BeforeEach
  void publishConfiguration() throws Exception {
    authority = new Authority("the cluster's CA");
    Map<String, Object> overlay =
        Manifests.kustomization(Manifests.FOLDER.resolve("overlays/kind"));
    var secret = Manifests.object(Manifests.list(overlay, "secretGenerator").getFirst());
    String token = ((String) Manifests.list(secret, "literals").getFirst()).replace("token=", "");
    administrator = new PodClient(authority.clientContext(), Optional.of(token));
    pods = new Pods(containers, temp, administrator);
    pods.publish("dchat-admin", Map.of("token", token));
    String configuration = Manifests.text(Manifests.FOLDER.resolve("base/dchat.conf"));
    pods.publish("dchat-config", Map.of("dchat.conf", configuration));
    publishKeys();
  }

  @AfterEach
  void stop() {
    pods.close();
  }

  /** Issues one certificate for all pods, as cert-manager does. */
  private void publishKeys() throws Exception {
    TlsFiles keys =
        authority.issue(
            temp.resolve("keys"),
            "dchat",
            Authority.Options.defaults()
                .hosts(
                    "dchat",
                    "dchat.dchat.svc",
                    "*.dchat-nodes.dchat.svc",
                    "*.dchat-observers.dchat.svc"));
    pods.publish(
        "dchat-tls",
        Map.of(
            "tls.crt",
            Files.readString(keys.certificate()),
            "tls.key",
            Files.readString(keys.key()),
            "ca.crt",
            Files.readString(keys.ca().orElseThrow())));
  }

  @Test
  void people_chat_on_while_pods_are_replaced_and_fail() throws Exception {
    List<Pod> first = List.of(create(0), create(1), create(2));
    first.forEach(pods::awaitReady);
    try (PodWriters writers = new PodWriters(() -> pods.behind("dchat"), administrator)) {
      writers.awaitMore();

      Certificate old =
          Await.value(
              "a pod shows its certificate",
              ProcessCluster.TIMEOUT,
              () -> certificateOf(first.getFirst()));
      publishKeys();
      until(
          "all pods use the new keys",
          () ->
              pods.pods().stream()
                  .allMatch(pod -> certificateOf(pod).filter(now -> !now.equals(old)).isPresent()));
      report("new keys", writers);

      for (int ordinal = 2; ordinal >= 0; ordinal--) {
        pods.delete("dchat-" + ordinal);
        pods.awaitReady(reportStart(create(ordinal)));
        writers.awaitMore();
      }
      report("rolling update", writers);

      Pod leader = leader();
      leader.kill();
      writers.awaitMore();
      leader.restart();
      pods.awaitReady(leader);
      report("killed leader", writers);

      pods.awaitReady(create(3));
      pods.removeMember("dchat-3");
      pods.delete("dchat-3");
      until("dchat-3 isn't a member", () -> !isMember("dchat-3"));
      report("four pods, then three", writers);

      Pod observer = pods.create("dchat-observer", 0);
      pods.awaitReady(observer);
      awaitMessages(writers, observer, writers.acknowledged());
      until("readers find it", () -> pods.behind("dchat-readers").equals(List.of(observer)));
      pods.delete(observer.name());
      report("observer", writers);

      pods.delete("dchat-1");
      pods.deleteClaim("dchat-1");
      pods.awaitReady(create(1));
      report("lost volume", writers);

      Pod last = pods.pod("dchat-0");
      List<String> seen = writers.acknowledged();
      awaitMessages(writers, last, seen);
      List<Pod> failed = List.of(pods.pod("dchat-1"), pods.pod("dchat-2"));
      failed.forEach(Pod::kill);
      until("no pod is ready", () -> pods.behind("dchat").isEmpty());
      assertThat(pods.behind("dchat-any")).contains(last);
      // The last pod still shows the chat.
      awaitMessages(writers, last, seen);
      failed.forEach(Pod::restart);
      failed.forEach(pods::awaitReady);
      writers.awaitMore();
      report("no majority", writers);

      writers.stop();
      pods.pods().forEach(pod -> awaitMessages(writers, pod, writers.acknowledged()));
    }
  }

  private static void awaitMessages(PodWriters writers, Pod pod, List<String> messages) {
    until(pod.name() + " has all messages", () -> writers.areOn(pod, messages));
  }

  private Pod create(int ordinal) {
    return pods.create("dchat", ordinal);
  }

  private static void until(String what, BooleanSupplier condition) {
    Await.until(what, ProcessCluster.TIMEOUT, condition);
  }

  private Optional<Certificate> certificateOf(Pod pod) {
    return administrator.get(pod, "/live", PATIENCE).map(PodClient.Answer::certificate);
  }

  private boolean isMember(String node) {
    return administrator
        .get(pods.pod("dchat-0"), "/instances", PATIENCE)
        .filter(PodClient.Answer::isOk)
        .filter(answer -> !answer.body().contains(node))
        .isEmpty();
  }

  private Pod leader() {
    return Await.value(
        "there is a leader",
        ProcessCluster.TIMEOUT,
        () ->
            pods.pods().stream()
                .filter(
                    pod ->
                        administrator
                            .get(pod, "/metrics", PATIENCE)
                            .filter(
                                answer ->
                                    answer
                                        .body()
                                        .lines()
                                        .anyMatch(
                                            line ->
                                                line.startsWith("dchat_raft_role")
                                                    && line.endsWith("role=\"leader\"} 1.0")))
                            .isPresent())
                .findFirst());
  }

  private Pod reportStart(Pod pod) {
    System.out.printf(
        "pods: %s listens after %d ms, and is ready %d ms later%n",
        pod.name(), millisUntilOk(pod, "/health"), millisUntilOk(pod, "/ready"));
    return pod;
  }

  private long millisUntilOk(Pod pod, String probe) {
    long begun = System.nanoTime();
    until(
        pod.name() + " answers " + probe,
        () -> administrator.get(pod, probe, PATIENCE).filter(PodClient.Answer::isOk).isPresent());
    return Duration.ofNanos(System.nanoTime() - begun).toMillis();
  }

  private static void report(String situation, PodWriters writers) {
    System.out.printf(
        "pods: %s, longest wait %d ms%n", situation, writers.longestWait().toMillis());
  }
}
