package dchat.process;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Probe;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A pod with one container, run as Kubernetes does: with the user, limits, variables, volumes and
 * probes of its manifest.
 */
final class Pod {
  static final String NAMESPACE = "dchat";

  /** Where a pod is in the network: the namespace of its machine, and its address there. */
  record Place(String network, String address) {}

  private final Containers containers;
  private final String name;
  private final V1PodTemplateSpec template;
  private final Place place;
  private final String container;
  private int failedProbes;
  private volatile boolean ready;
  private volatile boolean stopping;

  Pod(Containers containers, String name, V1PodTemplateSpec template, Place place) {
    this.containers = containers;
    this.name = name;
    this.template = template;
    this.place = place;
    // A new pod may start while the old one with its name stops.
    this.container = name + "-" + place.address();
  }

  /**
   * @param volumes the folder of each volume
   * @param hosts the file with the names that the cluster's DNS server knows
   */
  void start(Map<String, Path> volumes, Path hosts) {
    String options = "JDK_JAVA_OPTIONS=" + String.join(" ", NodeJar.SHORT_LIVED);
    run(List.of("--detach", "--env", options), volumes, hosts);
  }

  /** Runs a pod that ends by itself, and returns its output. */
  String runToEnd(Map<String, Path> volumes, Path hosts) {
    return run(List.of("--rm"), volumes, hosts);
  }

  private String run(List<String> mode, Map<String, Path> volumes, Path hosts) {
    List<String> options = new ArrayList<>(mode);
    var security = template.getSpec().getSecurityContext();
    options.addAll(List.of("--name", container, "--hostname", name));
    options.addAll(List.of("--network", "ns:" + place.network()));
    options.addAll(List.of("--read-only", "--read-only-tmpfs=false", "--cap-drop", "ALL"));
    options.addAll(List.of("--security-opt", "no-new-privileges"));
    options.addAll(List.of("--user", security.getRunAsUser() + ":" + security.getRunAsGroup()));
    options.addAll(List.of("--group-add", security.getFsGroup().toString()));
    Map<String, io.kubernetes.client.custom.Quantity> limits = spec().getResources().getLimits();
    options.addAll(List.of("--memory", limits.get("memory").getNumber().toBigInteger() + "b"));
    options.addAll(List.of("--cpus", limits.get("cpu").getNumber().toPlainString()));
    for (V1EnvVar variable : spec().getEnv()) {
      options.addAll(List.of("--env", variable.getName() + "=" + valueOf(variable)));
    }
    options.addAll(List.of("--volume", hosts + ":/etc/hosts:ro"));
    for (V1VolumeMount mount : spec().getVolumeMounts()) {
      String access = Boolean.TRUE.equals(mount.getReadOnly()) ? ":ro" : "";
      options.addAll(
          List.of("--volume", volumes.get(mount.getName()) + ":" + mount.getMountPath() + access));
    }
    return containers.run(
        options,
        spec().getArgs().stream()
            .map(
                argument ->
                    argument.replace("$(POD_NAME)", name).replace("$(POD_NAMESPACE)", NAMESPACE))
            .toArray(String[]::new));
  }

  private V1Container spec() {
    return template.getSpec().getContainers().getFirst();
  }

  private String valueOf(V1EnvVar variable) {
    if (variable.getValue() != null) {
      return variable.getValue();
    }
    String field = variable.getValueFrom().getFieldRef().getFieldPath();
    return switch (field) {
      case "metadata.name" -> name;
      case "metadata.namespace" -> NAMESPACE;
      case "status.podIP" -> place.address();
      default -> throw new AssertionError("unknown field " + field);
    };
  }

  String name() {
    return name;
  }

  String address() {
    return place.address();
  }

  boolean hasLabels(Map<String, String> labels) {
    return template.getMetadata().getLabels().entrySet().containsAll(labels.entrySet());
  }

  // --- its life

  boolean isReady() {
    return ready && !stopping;
  }

  /** Asks whether the pod is ready. Called regularly, on one thread. */
  void probe(PodClient client) {
    V1Probe probe = spec().getReadinessProbe();
    boolean passed =
        client
            .get(this, probe.getHttpGet().getPath(), Duration.ofSeconds(probe.getTimeoutSeconds()))
            .filter(PodClient.Answer::isOk)
            .isPresent();
    synchronized (this) {
      failedProbes = passed ? 0 : failedProbes + 1;
      ready = passed || ready && failedProbes < probe.getFailureThreshold();
    }
  }

  /**
   * Deletes the pod. While the container still runs, the Services stop sending clients to it.
   *
   * @return the container's exit code
   */
  int stop() {
    stopping = true;
    long preStop = spec().getLifecycle().getPreStop().getSleep().getSeconds();
    long end = System.nanoTime() + Duration.ofSeconds(preStop).toNanos();
    Await.until("preStop is over", Duration.ofSeconds(2 * preStop), () -> System.nanoTime() >= end);
    long grace = template.getSpec().getTerminationGracePeriodSeconds() - preStop;
    containers.podman("stop", "--time", Long.toString(grace), container);
    int code = Integer.parseInt(containers.podman("wait", container));
    if (code != 0) {
      System.err.println("--- log of " + name + "\n" + log());
    }
    containers.podman("rm", container);
    return code;
  }

  /** Kills the container. The pod keeps its address. */
  void kill() {
    containers.podman("kill", container);
    containers.podman("wait", container);
  }

  /** Starts a killed container again. It isn't ready before its first probe. */
  void restart() {
    synchronized (this) {
      ready = false;
    }
    containers.podman("start", container);
  }

  String log() {
    return containers.podman("logs", "--tail", "30", container);
  }
}
