package dchat.process.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * A real Kubernetes from {@code .ci/kubernetes}. It ends and leaves nothing when it is closed, or
 * when this process is killed.
 */
final class Kubernetes implements AutoCloseable {
  /** The bound of every wait. Five pods may be starting on two busy cores. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();

  private static final String SCRIPT = PROJECT.resolve(".ci/kubernetes").toString();

  private final Path folder = Files.createTempDirectory("dchat-kubernetes");
  private final Process holder;
  private final Tunnel tunnel;

  private Kubernetes() throws IOException {
    // In its own session, it outlives a signal to our process group, and can still clean up.
    holder =
        new ProcessBuilder("setsid", SCRIPT, "hold", folder.toString())
            .redirectErrorStream(true)
            .start();
    tunnel = new Tunnel(folder.resolve("bin/in-cluster"));
  }

  /** Starts a cluster with the images that these properties name, or skips the test. */
  static Kubernetes start(Class<?> test, String... imageProperties) throws IOException {
    if (!System.getProperty("os.name").equals("Linux")) {
      throw skip(test, "Kubernetes needs Linux");
    }
    Command check = Command.run(new ProcessBuilder(SCRIPT, "check"), "");
    if (!check.succeeded()) {
      throw skip(test, check.output() + check.errors());
    }
    for (String property : imageProperties) {
      if (!Files.isRegularFile(Path.of(System.getProperty(property, "")))) {
        throw skip(test, "no image: -D" + property + "=FILE, see node/docs/develop/testing.md");
      }
    }
    Kubernetes cluster = new Kubernetes();
    try {
      cluster.awaitReady();
      Stream.of(imageProperties).map(System::getProperty).forEach(f -> cluster.script("load", f));
      return cluster;
    } catch (IOException | RuntimeException | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  private static TestAbortedException skip(Class<?> test, String reason) {
    System.err.println("skipped: " + test.getSimpleName() + ", " + reason);
    return new TestAbortedException(reason);
  }

  private void awaitReady() throws IOException {
    List<String> lines = new ArrayList<>();
    for (String line; (line = holder.inputReader().readLine()) != null; lines.add(line)) {
      if (line.equals("ready")) {
        return;
      }
    }
    throw new AssertionError("Kubernetes didn't start:\n" + String.join("\n", lines));
  }

  private void script(String command, String argument) {
    Command.run(new ProcessBuilder(SCRIPT, command, folder.toString(), argument), "").require();
  }

  /** Kills a container, without warning it. */
  void crash(String containerId) {
    script("crash", containerId.replace("containerd://", ""));
  }

  Tunnel tunnel() {
    return tunnel;
  }

  /** Prepares a line for a shell in the project's folder, whose kubectl and helm lead here. */
  ProcessBuilder shell(String line) {
    ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", line);
    builder.environment().merge("PATH", folder + "/bin", (path, bin) -> bin + ":" + path);
    return builder.directory(PROJECT.toFile());
  }

  Command attempt(String line) {
    return Command.run(shell(line), "");
  }

  /** Runs a line that must succeed, and returns its output. */
  String run(String line) {
    return attempt(line).require();
  }

  String run(String line, String input) {
    return Command.run(shell(line), input).require();
  }

  /** Creates a namespace with the strictest Pod Security, and makes later commands use it. */
  void createNamespace(String namespace) {
    run("kubectl create namespace " + namespace);
    run("kubectl label namespace " + namespace + " pod-security.kubernetes.io/enforce=restricted");
    run("kubectl config set-context --current --namespace " + namespace);
  }

  /** Runs a step of a test. If it fails, prints all that may explain why. */
  void step(String name, Step step) throws Exception {
    long start = System.nanoTime();
    try {
      step.run();
    } catch (Exception | AssertionError e) {
      System.out.printf("kubernetes: %s failed: %s%n%s%n", name, e, diagnosis());
      // Summaries of a run show only the message.
      throw new AssertionError("%s failed: %s%n%s".formatted(name, e, unreadyPods()), e);
    }
    System.out.printf(
        "kubernetes: %s, %d s%n", name, Duration.ofNanos(System.nanoTime() - start).toSeconds());
  }

  interface Step {
    void run() throws Exception;
  }

  private String unreadyPods() {
    String commands =
        """
        set +e
        exec 2>&1
        kubectl get pods
        for pod in $(kubectl get pods --no-headers | awk '$2 ~ /^0/ && $3 != "Completed" { print $1 }'); do
          kubectl get events --field-selector involvedObject.name="$pod" | tail -n 8
          kubectl logs "$pod" --tail=12 | sed 's/.*"formattedMessage"://'
        done | cut -c -300
        """;
    return attempt(commands).output();
  }

  private String diagnosis() {
    String commands =
        """
        set +e
        exec 2>&1
        cat /proc/loadavg
        kubectl get pods,statefulsets,jobs,pvc,pdb,endpointslices -o wide
        kubectl get events --sort-by=.lastTimestamp | tail -n 80
        for pod in $(kubectl get pods -o name); do
          echo "--- $pod"
          kubectl get "$pod" -o jsonpath='{.status.containerStatuses[*].lastState}{"\\n"}'
          kubectl logs "$pod" --previous --tail=30 2> /dev/null
          kubectl logs "$pod" --all-containers --tail=80
        done | cut -c -700
        tail -n 8 %s/log/*.log | cut -c -300
        """;
    // After the test's timeout, the thread is interrupted.
    Thread.interrupted();
    return attempt(commands.formatted(folder)).output();
  }

  @Override
  public void close() {
    try (tunnel) {
      holder.getOutputStream().close();
      List<String> said = holder.inputReader().lines().toList();
      holder.onExit().join();
      if (Files.exists(folder)) {
        throw new AssertionError("Kubernetes has left " + folder + " behind: " + said);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
