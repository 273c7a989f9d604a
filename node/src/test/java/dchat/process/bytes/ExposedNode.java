package dchat.process.bytes;

import dchat.process.Await;
import dchat.process.FreePorts;
import dchat.tls.Authority;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * A node process with the launchers' JVM options and the chart's default heap. {@code
 * -Ddchat.bytes.node=DIR} runs another build's {@code dchat-node.jar} with the {@code jvm.options}
 * beside it, and {@code -Ddchat.bytes.java=DIR} uses another JDK.
 */
final class ExposedNode implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Enough to fill the heap, if a message can. */
  static final Duration LONG_WORK = Duration.ofSeconds(20);

  /** The test's own requests come from here. Everything from 127.0.0.1 has a stranger's limits. */
  private static final String OWN_ADDRESS = "127.0.0.2";

  private static final String HEAP = "-Xmx460m";
  private static final int QUIET_LOOKS = 3;
  private static final Path JDK =
      Path.of(System.getProperty("dchat.bytes.java", System.getProperty("java.home")));

  /** What a node holds. The heap is measured after a full collection. */
  record Usage(long threads, long descriptors, long heapMib) {}

  private final Path folder;
  private final Optional<SSLContext> tls;
  private final int httpPort = FreePorts.one();
  private final int raftPort = FreePorts.one();

  /** Its own address, so that several nodes can have port 80. */
  private final String host = "127.80.%d.%d".formatted(httpPort / 250, 1 + httpPort % 250);

  private final boolean hasPortEighty;
  private final List<String> settings = new ArrayList<>();
  private final HttpClient http;
  private Process process;

  /**
   * @param authority issues the node's certificate; empty for a node without TLS
   */
  ExposedNode(Path folder, Optional<Authority> authority)
      throws IOException, GeneralSecurityException {
    this.folder = folder;
    hasPortEighty = authority.isPresent() && mayListenOnPortEighty();
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n" + host + " chat.test\n");
    set("dchat.http.limits.exempt = [\"%s/32\"]".formatted(OWN_ADDRESS));
    set(
        "dchat.http { host = \"%s\", port = %d, allowed-hosts = [\"*\"] }"
            .formatted(host, httpPort));
    set("dchat.raft.port = " + raftPort);
    set("dchat.node { id = node0, data = \"%s\" }".formatted(folder.resolve("data")));
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .localAddress(InetAddress.getByName(OWN_ADDRESS));
    if (authority.isPresent()) {
      TlsFiles keys =
          authority
              .get()
              .issue(folder, "node0", Authority.Options.defaults().hosts(host, "127.0.0.1"));
      set(
          "dchat.raft.tls { enabled = true, certificate = \"%s\", key = \"%s\", ca = \"%s\" }"
              .formatted(keys.certificate(), keys.key(), keys.ca().orElseThrow()));
      set("dchat.http.tls = ${dchat.raft.tls}");
      tls = Optional.of(authority.get().clientContext());
    } else {
      tls = Optional.empty();
    }
    tls.ifPresent(client::sslContext);
    http = client.build();
  }

  private boolean mayListenOnPortEighty() {
    try (var probe = new ServerSocket(80, 1, InetAddress.getByName(host))) {
      return probe.isBound();
    } catch (IOException e) {
      System.out.println("Port 80 is left out: " + e.getMessage());
      return false;
    }
  }

  /** Adds a line to the configuration. */
  void set(String setting) {
    settings.add(setting);
  }

  /** Starts the node with an empty log, and waits until it is ready. */
  void start() throws IOException {
    Path config = Files.write(folder.resolve("node.conf"), settings);
    Optional<Path> build =
        Optional.ofNullable(System.getProperty("dchat.bytes.node")).map(Path::of);
    var command =
        new ProcessBuilder(
            JDK.resolve("bin/java").toString(),
            "@" + build.orElse(Path.of(".")).resolve("jvm.options"),
            HEAP,
            "--enable-native-access=ALL-UNNAMED",
            "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
            "-jar",
            build.orElse(Path.of("target")).resolve("dchat-node.jar").toString(),
            "--config",
            config.toString());
    process = command.redirectErrorStream(true).redirectOutput(logFile().toFile()).start();
    Await.until(
        "the node is ready",
        TIMEOUT,
        () -> {
          if (!isRunning()) {
            throw new AssertionError("the node doesn't start: " + log());
          }
          return attempt("", "GET", "/ready", "").filter(r -> r.statusCode() == 200).isPresent();
        });
  }

  Optional<SSLContext> tls() {
    return tls;
  }

  String url() {
    return (tls.isPresent() ? "https://" : "http://") + host + ":" + httpPort;
  }

  InetSocketAddress clientPort() {
    return new InetSocketAddress(host, httpPort);
  }

  /** Returns the ports for Raft, presence and, if this user may open it, ACME. */
  List<InetSocketAddress> otherPorts() {
    return Stream.concat(
            Stream.of(raftPort, raftPort + 1000).map(p -> new InetSocketAddress("127.0.0.1", p)),
            Stream.of(new InetSocketAddress(host, 80)).filter(port -> hasPortEighty))
        .toList();
  }

  boolean isRunning() {
    return process.isAlive();
  }

  /** Repeats a request until it succeeds, and returns the body. Fails if the node has ended. */
  String ask(String token, String method, String path, String body) {
    return Await.value(
        method + " " + path + " succeeds",
        TIMEOUT,
        () -> {
          if (!isRunning()) {
            throw new AssertionError("the node has exited with code " + process.exitValue());
          }
          Optional<HttpResponse<String>> answer = attempt(token, method, path, body);
          int status = answer.map(HttpResponse::statusCode).orElse(503);
          if (status / 100 == 4 && status != 429) {
            throw new AssertionError(method + " " + path + ": " + answer.get().body());
          }
          return answer.filter(any -> status < 300).map(HttpResponse::body);
        });
  }

  /** Sends a request once. */
  Optional<HttpResponse<String>> attempt(String token, String method, String path, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url() + path))
            .timeout(Duration.ofSeconds(30))
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    try {
      return Optional.of(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Waits until the node has processed what it will, or until this time is over. */
  void awaitQuiet(Duration longest) {
    long begun = System.nanoTime();
    var quietLooks = new AtomicInteger();
    Await.until(
        "the node is quiet",
        TIMEOUT,
        () ->
            quietLooks.updateAndGet(looks -> isWorking() ? 0 : looks + 1) >= QUIET_LOOKS
                || System.nanoTime() - begun > longest.toNanos());
  }

  /** Fails if a thread never stops working. */
  void awaitIdle() {
    awaitQuiet(TIMEOUT.multipliedBy(2));
  }

  /** Returns whether a thread is running or wants to. The JIT compilers stay busy for minutes. */
  private boolean isWorking() {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid(), "task"))) {
      for (Path thread : threads.toList()) {
        String stat = Files.readString(thread.resolve("stat"));
        if (stat.contains(") R ") && !stat.contains("Compiler")) {
          return true;
        }
      }
    } catch (IOException | UncheckedIOException e) {
      // A thread or the whole process has just ended.
    }
    return false;
  }

  Usage usage() {
    Path proc = Path.of("/proc/" + process.pid());
    try (Stream<Path> threads = Files.list(proc.resolve("task"));
        Stream<Path> descriptors = Files.list(proc.resolve("fd"))) {
      // Before the collection, which would close forgotten descriptors.
      return new Usage(threads.count(), descriptors.count(), liveHeapMib());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private long liveHeapMib() throws IOException {
    Process jcmd =
        new ProcessBuilder(
                JDK.resolve("bin/jcmd").toString(), "" + process.pid(), "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Matcher total = Pattern.compile("Total +\\d+ +(\\d+)").matcher(histogram);
    if (!total.find()) {
      throw new AssertionError(histogram);
    }
    return Long.parseLong(total.group(1)) >> 20;
  }

  List<String> log() {
    try {
      return Files.readAllLines(logFile(), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path logFile() {
    return folder.resolve("node.log");
  }

  void kill() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  @Override
  public void close() {
    kill();
    http.shutdownNow();
  }
}
