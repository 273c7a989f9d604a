package dchat.process.kubernetes;

import static dchat.process.kubernetes.Installation.awaitEqual;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.Await;
import dchat.process.NodeJar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Takes a release of the chart through its life on a real Kubernetes, while people write. It is one
 * test, because starting pods takes most of its time. Needs {@code -Ddchat.image.tar=FILE}.
 */
@Tag("processes")
@Timeout(1800)
@Isolated("the pods would take the processor time of nodes beside them")
@Tag("extended")
@Tag("kubernetes")
class ChartOnKubernetesTest {
  private static final String NAMESPACE = "team";

  /** A command in a pod starts a JVM, with the pod's small share of the processors. */
  private static final String LONG_TIMEOUT = " --timeout 2m";

  @TempDir Path temp;
  private Kubernetes cluster;
  private Installation chat;
  private People people;
  private String notes;
  private Set<String> backedUp;

  @BeforeEach
  void startKubernetes() throws IOException {
    cluster = Kubernetes.start(getClass(), "dchat.image.tar");
    cluster.createNamespace(NAMESPACE);
    chat = new Installation(cluster, NAMESPACE, "chat");
  }

  @AfterEach
  void stopKubernetes() {
    Optional.ofNullable(people).ifPresent(People::close);
    Optional.ofNullable(cluster).ifPresent(Kubernetes::close);
  }

  @Test
  void no_acknowledged_message_is_lost_from_installing_to_restoring() throws Exception {
    cluster.step("install", this::installWhileOnePodHasNoVolume);
    cluster.step("invite", this::inviteAsTheNotesSay);
    whileWriting("administer", this::administer);
    whileWriting("replace the token", this::replaceToken);
    whileWriting("too little memory", this::giveTooLittleMemory);
    whileWriting("upgrade", this::upgrade);
    whileWriting("evict", this::evictTwoPods);
    whileWriting("scale to 5", this::scaleUp);
    whileWriting("scale to 3 and evict", this::scaleDownAndEvict);
    whileWriting("return with a kept volume", this::returnWithKeptVolume);
    whileWriting("renew the keys, add an observer", this::renewKeysAndAddObserver);
    whileWriting("kill the leader", this::killLeader);
    whileWriting("lose a volume", this::loseVolume);
    whileWriting("lose the majority, scale to 0 and back", this::stopAllAndStartAgain);
    whileWriting("back up", this::backUp);
    cluster.step("compare", () -> people.stopAndRequireAllOn(chat.hosts(3)));
    cluster.step("uninstall", this::uninstall);
    cluster.step("restore", this::restore);
  }

  private void whileWriting(String name, Kubernetes.Step step) throws Exception {
    cluster.step(name, () -> people.writeThrough(step));
  }

  private void installWhileOnePodHasNoVolume() throws IOException {
    cluster.run(
        "kubectl create -f -",
        """
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-chat-2"},
         "spec": {"storageClassName": "missing", "accessModes": ["ReadWriteOnce"],
                  "resources": {"requests": {"storage": "1Gi"}}}}\
        """);
    notes = chat.install("--set backup.enabled=true --set 'backup.schedule=0 0 29 2 *'");
    // A majority of the first pods is enough.
    chat.awaitReady(chat.pods(2));

    Files.writeString(temp.resolve("ca.crt"), chat.secret("-tls", "ca.crt"));
    Files.writeString(temp.resolve("token"), chat.secret("-admin", "token"));
    cluster.run(
        "DCHAT_ADMIN_TOKEN_FILE=%s/token %s remove --id chat-2 --node https://%s:9000 --ca %1$s/ca.crt"
            .formatted(temp, java("node/target/dchat-node.jar"), chat.service()));
    chat.awaitMembers(chat.pods(2));

    // One of the first pods joins if it isn't a member.
    chat.replaceWithItsVolume("chat-2");
    chat.awaitVoters(3);
  }

  /** Returns the command that runs a jar beside the Services. */
  private static String java(String jar, String... options) {
    return "in-cluster " + String.join(" ", NodeJar.command(Path.of(jar), List.of(options)));
  }

  private void inviteAsTheNotesSay() {
    String printed = cluster.run(find(notes, "(kubectl .* dchat invite.*)") + LONG_TIMEOUT);
    String more = People.invite(chat);
    people = People.register(chat, List.of(find(printed, "#invite=(\\w+)"), more, more));
  }

  private static String find(String text, String group) {
    Matcher found = Pattern.compile(group).matcher(text);
    assertThat(found.find()).as("%s in:%n%s", group, text).isTrue();
    return found.group(1);
  }

  private void administer() throws IOException {
    assertThat(cluster.run("kubectl exec chat-0 -- dchat account list" + LONG_TIMEOUT))
        .contains("ann", "carl");
    assertThat(cluster.run("kubectl exec chat-1 -- dchat inspect members"))
        .contains("chat-0", "chat-1", "chat-2");
    assertThat(cluster.run("kubectl logs chat-0").lines())
        .anyMatch(
            line -> line.startsWith("{\"timestamp\":") && line.contains("chat-0 is listening"));

    // An administrator's machine knows none of the cluster's names.
    Path hosts = Files.writeString(temp.resolve("hosts"), "127.0.0.1 localhost\n");
    String status =
        "%s cluster status --node https://localhost:9000 --ca %s/ca.crt --admin-token-file %2$s/token"
            .formatted(java("tui-client/target/dchat.jar", "-Djdk.net.hosts.file=" + hosts), temp);
    String follower = chat.leader().equals("chat-0") ? "chat-1" : "chat-0";
    // On a busy machine, a node may answer too late for one attempt.
    awaitEqual(
        "the status through a port-forward",
        "3 of 3 voters up",
        () -> forwarded(follower, status).replaceAll("(?s).*(. of . voters up).*", "$1"));
  }

  /** Runs a line with its own port-forward, because a client that gives up can end one. */
  private String forwarded(String pod, String line) {
    try {
      Process forward = cluster.shell("exec kubectl port-forward " + pod + " 9000").start();
      try {
        String first = String.valueOf(forward.inputReader().readLine());
        return first.startsWith("Forwarding from") ? cluster.attempt(line).output() : first;
      } finally {
        forward.destroyForcibly().onExit().join();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void replaceToken() {
    Client former = chat.administrator();
    List<String> containers = chat.containers();
    cluster.run(
        "kubectl patch secret chat-admin -p"
            + " '{\"stringData\":{\"token\":\"the-second-token-of-this-test\"}}'");
    Client present = chat.administrator();
    for (String host : chat.hosts(3)) {
      present.await("GET", host, "/v1/cluster", "");
      awaitEqual("the former token", 401, () -> former.get(host, "/v1/cluster").status());
    }
    assertThat(chat.containers()).isEqualTo(containers);
  }

  private void giveTooLittleMemory() {
    List<String> others = chat.containers().subList(0, 2);
    String upgrade =
        "helm upgrade chat k8s/chart --reuse-values --set resources.limits.memory=256Mi";
    assertThat(cluster.attempt(upgrade).errors()).contains("at least 512Mi");

    cluster.run("kubectl set resources statefulset/chat --limits=memory=256Mi");
    String end = ".status.containerStatuses[0].lastState.terminated";
    chat.awaitValue("pod/chat-2", end + ".exitCode", "2");
    // The message is missing for a moment while the kubelet removes an earlier container.
    String message =
        Await.value(
            "the pod reports its termination message",
            Kubernetes.TIMEOUT,
            () ->
                Optional.of(chat.get("pod/chat-2", end + ".message"))
                    .filter(text -> text.contains("MiB")));
    assertThat(message).contains("256 MiB", "at least 512 MiB");
    people.awaitMore();
    assertThat(chat.containers()).startsWith(others.toArray(String[]::new));
  }

  private void upgrade() {
    List<String> containers = chat.containers();
    String secrets = "kubectl get secret chat-tls chat-admin -o 'jsonpath={.items[*].data}'";
    String before = cluster.run(secrets);

    // Takes back the limit, which belongs to kubectl now.
    chat.upgrade("--force-conflicts --set 'config=dchat.node.forget-observers-after = 1h'");
    chat.awaitVoters(3);

    assertThat(chat.containers()).doesNotContainAnyElementsOf(containers);
    assertThat(cluster.run(secrets)).isEqualTo(before);
  }

  private void evictTwoPods() {
    String leader = chat.leader();
    evictAndHoldBack(leader);
    Command second = chat.evict(leader.equals("chat-0") ? "chat-1" : "chat-0");
    assertThat(second.errors()).contains("disruption budget");
    people.awaitMore();
    chat.letGo(leader);
    chat.awaitVoters(3);
  }

  private void evictAndHoldBack(String pod) {
    chat.holdBack(pod);
    Await.until(pod + " may be evicted", Kubernetes.TIMEOUT, () -> chat.evict(pod).succeeded());
    chat.awaitCleanStop(pod);
  }

  private void scaleUp() {
    cluster.run("kubectl scale statefulset/chat --replicas=5");
    chat.awaitVoters(5);
    chat.hosts(5).forEach(host -> people.requireOn(host, people.acknowledged()));
  }

  private void scaleDownAndEvict() {
    List<String> remaining = chat.containers().subList(0, 2);
    // The number belongs to kubectl now.
    chat.upgrade("--set replicas=3 --force-conflicts");
    evictAndHoldBack("chat-2");
    chat.awaitGone(List.of("chat-3", "chat-4"));
    // Two pods are a majority only if both others were removed.
    people.awaitMore();
    chat.letGo("chat-2");
    chat.awaitVoters(3);
    assertThat(chat.containers()).startsWith(remaining.toArray(String[]::new));
  }

  private void returnWithKeptVolume() {
    String volume = chat.get("pvc/data-chat-3", ".spec.volumeName");
    chat.upgrade("--set replicas=4");
    chat.awaitVoters(4);
    people.requireOn(chat.host("chat-3"), people.acknowledged());
    assertThat(chat.get("pvc/data-chat-3", ".spec.volumeName")).isEqualTo(volume);

    cluster.run("kubectl scale statefulset/chat --replicas=3");
    chat.awaitVoters(3);
  }

  private void renewKeysAndAddObserver() {
    List<String> containers = chat.containers();
    String ca = chat.secret("-tls", "ca.crt");
    Certificate former =
        Await.value("a certificate", Kubernetes.TIMEOUT, () -> shown(ca, chat.service()));

    cluster.run("kubectl delete secret chat-tls");
    chat.upgrade(
        "--set replicas=3,observers.enabled=true,observers.minReplicas=1,observers.maxReplicas=1");
    for (String host : chat.hosts(3)) {
      Await.until(
          host + " uses the new keys",
          Kubernetes.TIMEOUT,
          () -> shown(ca, host).filter(now -> !now.equals(former)).isPresent());
    }
    chat.awaitReady(List.of("chat-observer-0"));
    people.requireOn(chat.service("-readers"), people.acknowledged());
    chat.awaitMembers(chat.pods(3));
    assertThat(chat.containers()).isEqualTo(containers);

    chat.holdBack("chat-observer-0");
    chat.upgrade("--set observers.enabled=false");
    chat.awaitCleanStop("chat-observer-0");
    chat.letGo("chat-observer-0");
  }

  private Optional<Certificate> shown(String ca, String host) {
    return Client.trusting(ca, cluster.tunnel()).certificateOf(host);
  }

  private void killLeader() {
    String pod = "pod/" + chat.leader();
    String status = ".status.containerStatuses[0]";
    cluster.crash(chat.get(pod, status + ".containerID"));
    chat.awaitValue(pod, status + ".lastState.terminated.exitCode", "137");
    people.awaitMore();
    chat.awaitVoters(3);
  }

  private void loseVolume() {
    String volume = chat.get("pvc/data-chat-1", ".spec.volumeName");
    chat.replaceWithItsVolume("chat-1");
    chat.awaitVoters(3);
    assertThat(chat.get("pvc/data-chat-1", ".spec.volumeName")).isNotEqualTo(volume);
  }

  private void stopAllAndStartAgain() {
    Set<String> seen = people.acknowledged();
    people.requireOn(chat.host("chat-0"), seen);
    List<String> lost = List.of("chat-1", "chat-2");
    lost.forEach(chat::holdBack);
    cluster.run("kubectl delete pod chat-1 chat-2 --wait=false");
    lost.forEach(chat::awaitCleanStop);
    chat.await("pod/chat-0 --for=condition=Ready=false");
    // The last pod still shows the chat.
    people.requireOn(chat.service("-any"), seen);

    cluster.run("kubectl scale statefulset/chat --replicas=0");
    lost.forEach(chat::letGo);
    chat.awaitGone(chat.pods(3));
    cluster.run("kubectl scale statefulset/chat --replicas=3");
    chat.awaitVoters(3);
  }

  private void backUp() {
    backedUp = people.acknowledged();
    cluster.run("kubectl create job now --from=cronjob/chat-backup");
    chat.await("job/now --for=condition=complete");
    cluster.run("kubectl delete job now");
  }

  private void uninstall() {
    cluster.run("helm uninstall chat");
    chat.awaitGone(chat.pods(3));
    assertThat(cluster.run("kubectl get pvc --no-headers"))
        .contains("data-chat-0", "data-chat-1", "data-chat-2", "chat-backups")
        .doesNotContain("Terminating");
  }

  private void restore() throws InterruptedException {
    Installation restored = new Installation(cluster, NAMESPACE, "restored");
    restored.install("--set restore=chat-backups");
    restored.awaitVoters(3);

    people = People.signIn(restored);
    restored.hosts(3).forEach(host -> people.requireOn(host, backedUp));
    people.awaitMore();
    people.stopAndRequireAllOn(restored.hosts(3));
  }
}
