package dchat.process.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.Await;
import dchat.process.NodeJar;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One chat on Kubernetes, as its administrator sees it. Its namespace must be the current one.
 *
 * @param name the name of its StatefulSet, and of its release if it has one
 */
record Installation(Kubernetes cluster, String namespace, String name) {
  static final String IN_TIME = " --timeout=" + Kubernetes.TIMEOUT.toSeconds() + "s";

  /** Starting pods stall the others for longer than the default election timeout. */
  static final String JVM_OPTIONS =
      String.join(" ", NodeJar.SHORT_LIVED)
          + " -XX:+UseSerialGC -Ddchat.raft.heartbeat-interval=250ms"
          + " -Ddchat.raft.election-timeout.min=2s -Ddchat.raft.election-timeout.max=3s";

  /** All pods must fit on one machine with two cores. */
  private static final String VALUES =
      """
      image: {tag: dev}
      resources: {requests: {cpu: 100m, memory: 256Mi}}
      env: [{name: JAVA_TOOL_OPTIONS, value: "%s"}]
      """;

  /** Installs the chart with these options of Helm, and returns the notes. */
  String install(String options) {
    return cluster.run(
        "helm install " + name + " k8s/chart -f - " + options + IN_TIME,
        VALUES.formatted(JVM_OPTIONS));
  }

  void upgrade(String options) {
    cluster.run("helm upgrade " + name + " k8s/chart --reuse-values " + options + IN_TIME);
  }

  /** Returns the host name of the Service for clients. */
  String service() {
    return service("");
  }

  String service(String suffix) {
    return name + suffix + "." + namespace + ".svc";
  }

  /** Returns the host name of a voter's pod. */
  String host(String pod) {
    return pod + "." + service("-nodes");
  }

  List<String> pods(int count) {
    return IntStream.range(0, count).mapToObj(ordinal -> name + "-" + ordinal).toList();
  }

  List<String> hosts(int count) {
    return pods(count).stream().map(this::host).toList();
  }

  /** Returns the ids of the voters' containers, in the pods' order. A restart changes the id. */
  List<String> containers() {
    String pods = "pods -l app.kubernetes.io/component=node,app.kubernetes.io/name=" + name;
    return List.of(get(pods, ".items[*].status.containerStatuses[0].containerID").split(" "));
  }

  String leader() {
    String path = "/v1/cluster?consistency=linearizable";
    Client administrator = administrator();
    return Await.value(
        "there is a leader",
        Kubernetes.TIMEOUT,
        () ->
            Optional.ofNullable(
                administrator.await("GET", service(), path, "").json().path("leader").textValue()));
  }

  /** Returns a part of an object, such as {@code get("pod/chat-0", ".status.phase")}. */
  String get(String object, String path) {
    return cluster.run("kubectl get %s -o 'jsonpath={%s}'".formatted(object, path));
  }

  String secret(String suffix, String key) {
    String value = get("secret/" + name + suffix, ".data." + key.replace(".", "\\."));
    return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8).strip();
  }

  Client guest() {
    return Client.trusting(secret("-tls", "ca.crt"), cluster.tunnel());
  }

  Client administrator() {
    return guest().as(secret("-admin", "token"));
  }

  /** Waits until exactly so many pods exist, are up to date and ready, and are the voters. */
  void awaitVoters(int count) {
    String set = "statefulset/" + name;
    cluster.run("kubectl rollout status " + set + IN_TIME);
    awaitValue(set, ".status.replicas", Integer.toString(count));
    awaitReady(pods(count));
    awaitMembers(pods(count));
  }

  /** Waits until each of these pods knows that they are the voters. */
  void awaitMembers(List<String> expected) {
    Client administrator = administrator();
    expected.forEach(
        pod -> awaitEqual("the voters of " + pod, expected, () -> voters(administrator, pod)));
  }

  private List<String> voters(Client administrator, String pod) {
    List<String> voters = new ArrayList<>();
    for (var member :
        administrator.await("GET", host(pod), "/v1/cluster", "").json().get("members")) {
      if (member.get("suffrage").asText().equals("voter")) {
        voters.add(member.get("id").asText());
      }
    }
    return voters.stream().sorted().toList();
  }

  void awaitValue(String object, String path, String value) {
    await("%s --for='jsonpath={%s}=%s'".formatted(object, path, value));
  }

  void awaitReady(List<String> pods) {
    await("pod " + String.join(" ", pods) + " --for=condition=Ready");
  }

  void awaitGone(List<String> pods) {
    await("pod " + String.join(" ", pods) + " --for=delete");
  }

  /** Repeats "kubectl wait", which fails if an object is being replaced or doesn't exist yet. */
  void await(String arguments) {
    String line = "kubectl wait --timeout=20s " + arguments;
    Await.until(line, Kubernetes.TIMEOUT, () -> cluster.attempt(line).succeeded());
  }

  /** Waits for a value, and shows the last one if it doesn't come. */
  static <T> void awaitEqual(String what, T expected, Supplier<T> actual) {
    try {
      Await.until(what, Kubernetes.TIMEOUT, () -> expected.equals(actual.get()));
    } catch (AssertionError late) {
      assertThat(actual.get()).as(late.getMessage()).isEqualTo(expected);
      throw late;
    }
  }

  /**
   * Deletes a pod and its claim, and waits for their successors. kubectl's own wait can miss the
   * deletion, because the StatefulSet creates them again at once with the same names.
   */
  void replaceWithItsVolume(String pod) {
    String both = "pvc/data-%s pod/%1$s".formatted(pod);
    String ids = "kubectl get " + both + " --ignore-not-found -o 'jsonpath={..metadata.uid}'";
    List<String> before = List.of(cluster.run(ids).strip().split(" "));
    assertThat(before).hasSize(2);
    cluster.run("kubectl delete --wait=false " + both);
    Await.until(
        both + " are replaced",
        Kubernetes.TIMEOUT,
        () -> {
          List<String> now = List.of(cluster.run(ids).strip().split(" "));
          return now.size() == 2 && now.stream().noneMatch(before::contains);
        });
  }

  /** Asks to evict a pod, as draining its machine does. */
  Command evict(String pod) {
    String eviction =
        "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"%s\"}}";
    String path = "/api/v1/namespaces/%s/pods/%s/eviction".formatted(namespace, pod);
    return Command.run(cluster.shell("kubectl create -f - --raw " + path), eviction.formatted(pod));
  }

  /** Keeps the pod from being replaced after it has stopped, as if no machine had room for it. */
  void holdBack(String pod) {
    cluster.run(
        "kubectl patch pod " + pod + " -p '{\"metadata\":{\"finalizers\":[\"dchat.test/held\"]}}'");
  }

  /** Waits until a pod that is held back has stopped, and checks that it did so by itself. */
  void awaitCleanStop(String pod) {
    String end = ".status.containerStatuses[0].state.terminated";
    await("pod/%s --for='jsonpath={%s.reason}'".formatted(pod, end));
    assertThat(get("pod/" + pod, end + ".exitCode")).as("exit code of " + pod).isEqualTo("0");
  }

  /** Removes a stopped pod that was held back. */
  void letGo(String pod) {
    String uid = get("pod/" + pod, ".metadata.uid");
    cluster.run("kubectl patch pod " + pod + " -p '{\"metadata\":{\"finalizers\":null}}'");
    Await.until(
        pod + " is gone",
        Kubernetes.TIMEOUT,
        () -> !get("pods", ".items[*].metadata.uid").contains(uid));
  }
}
