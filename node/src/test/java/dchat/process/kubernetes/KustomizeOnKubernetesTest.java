package dchat.process.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Updates an installation from the Kustomize folders of the previous release to today's, while
 * people write. Needs {@code -Ddchat.image.tar=FILE}, and {@code -Ddchat.old.image.tar=FILE} with
 * the image {@code dchat-node:previous}.
 */
@Tag("processes")
@Timeout(2400)
@Isolated("the pods would take the processor time of nodes beside them")
@EnabledIfSystemProperty(named = "dchat.old.image.tar", matches = ".+")
@Tag("extended")
@Tag("kubernetes")
class KustomizeOnKubernetesTest {
  private static final String NAMESPACE = "dchat";

  private static final String OVERLAY =
      """
      namespace: dchat
      resources: [../k8s/overlays/kind%s]
      images: [{name: dchat-node, newTag: "%s"}]
      replicas: [{name: dchat, count: %d}]
      patches:
        - target: {kind: StatefulSet}
          patch: |
            - op: add
              path: /spec/template/spec/containers/0/env/-
              value: {name: JAVA_TOOL_OPTIONS, value: "%s"}
            - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 100m}
      """;

  @TempDir Path temp;
  private Kubernetes cluster;
  private Installation chat;
  private People people;

  @BeforeEach
  void startKubernetes() throws IOException {
    cluster = Kubernetes.start(getClass(), "dchat.image.tar", "dchat.old.image.tar");
    cluster.createNamespace(NAMESPACE);
    chat = new Installation(cluster, NAMESPACE, "dchat");
  }

  @AfterEach
  void stopKubernetes() {
    Optional.ofNullable(people).ifPresent(People::close);
    Optional.ofNullable(cluster).ifPresent(Kubernetes::close);
  }

  @Test
  void an_older_installation_is_updated_with_its_data() throws Exception {
    cluster.step("install the previous release", this::installOldVersion);
    whileWriting("update", this::update);
    whileWriting("apply 5", () -> apply("", "dev", 5));
    whileWriting("apply 3", () -> apply("", "dev", 3));
    whileWriting("scale.sh 4", () -> scaleByScript(4));
    whileWriting("scale.sh 3", () -> scaleByScript(3));
    whileWriting("apply 1", () -> apply("", "dev", 1));
    whileWriting("apply 3 again", () -> apply("", "dev", 3));
    whileWriting("delete, and apply with observers", this::deleteAndApplyWithObservers);
    whileWriting("move to Helm", this::moveToHelm);
    whileWriting("two releases beside it", this::installTwoReleases);
    cluster.step("compare", () -> people.stopAndRequireAllOn(chat.hosts(3)));
  }

  private void whileWriting(String name, Kubernetes.Step step) throws Exception {
    cluster.step(name, () -> people.writeThrough(step));
  }

  private void installOldVersion() throws IOException {
    cluster.run(
        """
        git archive "$(cat .ci/previous-release)" k8s conf/tls | tar -x -C %s
        cd %1$s
        mkdir mine
        conf/tls/make-test-ca keys \
        dchat='dchat.dchat.svc,*.dchat-nodes.dchat.svc,*.dchat-observers.dchat.svc,dchat-readers.dchat.svc'
        kubectl create secret generic dchat-tls --from-file=tls.crt=keys/dchat.pem \
        --from-file=tls.key=keys/dchat-key.pem --from-file=ca.crt=keys/ca.pem
        """
            .formatted(temp));
    apply("", "previous", 3);
    people = People.register(chat);
    people.awaitMore();
  }

  private void update() throws IOException {
    List<String> containers = chat.containers();
    cluster.run("rm -r %s/k8s && cp -r k8s %1$s".formatted(temp));
    apply("", "dev", 3);
    assertThat(chat.containers()).doesNotContainAnyElementsOf(containers);
    assertThat(cluster.run("kubectl exec dchat-0 -- dchat account list")).contains("ann", "carl");
  }

  private void apply(String moreResources, String tag, int replicas) throws IOException {
    Files.writeString(
        temp.resolve("mine/kustomization.yaml"),
        OVERLAY.formatted(moreResources, tag, replicas, Installation.JVM_OPTIONS));
    cluster.run("kubectl apply -k " + temp.resolve("mine"));
    chat.awaitVoters(replicas);
  }

  private void scaleByScript(int replicas) {
    cluster.run("k8s/scale.sh " + replicas + " -n dchat");
    chat.awaitVoters(replicas);
  }

  private void deleteAndApplyWithObservers() throws IOException {
    cluster.run("kubectl delete -k " + temp.resolve("mine"));
    chat.awaitGone(chat.pods(3));
    assertThat(cluster.run("kubectl get pvc --no-headers"))
        .contains("data-dchat-0", "data-dchat-1", "data-dchat-2")
        .doesNotContain("Terminating");

    apply(", ../k8s/observers", "dev", 3);
    for (String pod : List.of("dchat-observer-0", "dchat-observer-1")) {
      chat.awaitReady(List.of(pod));
      people.requireOn(pod + "." + chat.service("-observers"), people.acknowledged());
    }
    people.requireOn(chat.service("-readers"), people.acknowledged());
    cluster.run("kubectl delete -k k8s/observers");
  }

  private void moveToHelm() {
    chat.install("--take-ownership --force-conflicts");
    chat.awaitVoters(3);
  }

  private void installTwoReleases() throws InterruptedException {
    List<Installation> releases =
        List.of(
            new Installation(cluster, NAMESPACE, "a"), new Installation(cluster, NAMESPACE, "b"));
    releases.forEach(release -> release.install("--set replicas=1"));
    for (Installation release : releases) {
      release.awaitVoters(1);
      try (People others = People.register(release)) {
        others.awaitMore();
        others.stopAndRequireAllOn(release.hosts(1));
        assertThat(others.requireOn(release.service(), others.acknowledged()))
            .doesNotContainAnyElementsOf(people.acknowledged());
      }
    }
    chat.awaitVoters(3);
  }
}
