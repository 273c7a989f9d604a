package dchat.process.overload;

import dchat.process.FreePorts;
import dchat.process.NodeJar;
import dchat.tls.Authority;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A node process with TLS, the launchers' JVM options and a given heap. */
final class SmallNode {
  static final String ADMIN_TOKEN = "an-admin-token-for-all-nodes";

  private static final Optional<String> OTHER_JAR =
      Optional.ofNullable(System.getProperty("dchat.overload.jar"));
  private static final Path JAR =
      Path.of(OTHER_JAR.orElse("target/dchat-node.jar")).toAbsolutePath();

  /**
   * No limit differs from its default. The election timeouts keep a busy machine from causing
   * elections. The send buffer is that of a slow link: on loopback, the kernel would take megabytes
   * of each answer off the node's hands.
   */
  private static final String SETTINGS =
      """
      dchat.node { id = %s, data = "%s" }
      dchat.http { port = %d, admin-token = %s, tls = ${dchat.raft.tls} }
      dchat.raft { port = %d, heartbeat-interval = 250ms, election-timeout { min = 2s, max = 3s } }
      dchat.raft.tls { enabled = true, certificate = "%s", key = "%s", ca = "%s" }
      pekko.http.server.socket-options.so-send-buffer-size = 32768
      """;

  private final String id;
  private final int heapMib;
  private final int httpPort = FreePorts.one();
  private final int raftPort = FreePorts.one();
  private final Path config;
  private final Path log;

  /** Null while the node is meant to be down. */
  private volatile Process process;

  SmallNode(String id, int heapMib, Path folder, Authority ca)
      throws IOException, GeneralSecurityException {
    this.id = id;
    this.heapMib = heapMib;
    log = folder.resolve(id + ".log");
    TlsFiles keys = ca.issue(folder, id, Authority.Options.defaults().hosts("127.0.0.1"));
    config =
        Files.writeString(
            folder.resolve(id + ".conf"),
            SETTINGS.formatted(
                id,
                folder.resolve(id),
                httpPort,
                ADMIN_TOKEN,
                raftPort,
                keys.certificate(),
                keys.key(),
                keys.ca().orElseThrow()));
  }

  String id() {
    return id;
  }

  InetSocketAddress address() {
    return new InetSocketAddress("127.0.0.1", httpPort);
  }

  void start(List<SmallNode> all) throws IOException {
    List<String> peers = all.stream().map(node -> node.id + "=127.0.0.1:" + node.raftPort).toList();
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("@jvm.options", "-Xmx" + heapMib + "m"));
    command.addAll(NodeJar.SHORT_LIVED);
    command.addAll(OTHER_JAR.isEmpty() ? NodeJar.aotCache() : List.of());
    command.add("-Djdk.tls.client.cipherSuites=" + String.join(",", Connection.CHACHA));
    command.addAll(List.of("-jar", JAR.toString(), "--config", config.toString()));
    command.addAll(List.of("--peers", String.join(",", peers)));
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
  }

  /** Kills the process with SIGKILL. */
  void kill() {
    Process running = process;
    process = null;
    if (running != null) {
      running.destroyForcibly().onExit().join();
    }
  }

  /** Fails if the process has exited although nobody killed it. */
  void assertNoExit() {
    Process started = process;
    if (started != null && !started.isAlive() && started == process) {
      throw new AssertionError(
          "%s exited with code %d: %s".formatted(id, started.exitValue(), log().getLast()));
    }
  }

  /** Returns the CPU time since the last start. */
  Duration cpuTime() {
    return Optional.ofNullable(process)
        .flatMap(one -> one.info().totalCpuDuration())
        .orElse(Duration.ZERO);
  }

  private List<String> log() {
    try {
      return Files.readAllLines(log, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
