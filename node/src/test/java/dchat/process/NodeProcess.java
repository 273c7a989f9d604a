package dchat.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.node.NodeInThisJvm;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A node that runs as a separate process, with its ports, data folder and log file. */
final class NodeProcess {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ADMIN_TOKEN_KEY = "dchat.http.admin-token=";
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** For an answer whose length has no limit. */
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(1);

  private final String id;
  private final String host;
  private final int httpPort;
  private final int raftPort;
  private final Path folder;
  private final List<String> settings;
  private final HttpClient http;
  private List<String> runner;
  private Optional<Process> process = Optional.empty();
  private List<String> lastOptions = List.of();
  private long oldLogBytes;
  private volatile boolean starting;
  private Optional<Path> otherJar = Optional.empty();
  private List<String> jvmOptions = List.of();
  private boolean inThisJvm;

  NodeProcess(
      String id, int httpPort, int raftPort, Path folder, List<String> settings, HttpClient http) {
    this(id, "127.0.0.1", List.of(), httpPort, raftPort, folder, settings, http);
  }

  /**
   * @param host the node's address
   * @param runner prefix of the command, which runs it on another host; empty for this machine
   */
  NodeProcess(
      String id,
      String host,
      List<String> runner,
      int httpPort,
      int raftPort,
      Path folder,
      List<String> settings,
      HttpClient http) {
    this.host = host;
    this.runner = runner;
    this.id = id;
    this.httpPort = httpPort;
    this.raftPort = raftPort;
    this.folder = folder;
    this.settings = settings;
    this.http = http;
  }

  /** Uses this packaged node from the next start on. */
  void useJar(Path jar) {
    otherJar = Optional.of(jar);
  }

  /** Adds JVM options from the next start on. */
  void setJvmOptions(String... options) {
    jvmOptions = List.of(options);
  }

  /** Runs the node as a {@link NodeInThisJvm} from the next start on. */
  void useThisJvm() {
    inThisJvm = true;
  }

  /** Lets the node receive all signals. Background jobs inherit that SIGINT is ignored. */
  void useDefaultSignals() {
    runner = Stream.concat(runner.stream(), Stream.of("env", "--default-signal")).toList();
  }

  /** Sets variables, each as {@code NAME=value}, from the next start on. */
  void setEnvironment(String... variables) {
    runner = Stream.of(runner, List.of("env"), List.of(variables)).flatMap(List::stream).toList();
  }

  void useThisVersion() {
    otherJar = Optional.empty();
  }

  String id() {
    return id;
  }

  String raftAddress() {
    return host + ":" + raftPort;
  }

  URI uri(String path) {
    return URI.create("http://" + host + ":" + httpPort + path);
  }

  Path data() {
    return folder.resolve(id);
  }

  boolean isRunning() {
    return process.filter(Process::isAlive).isPresent();
  }

  /** Returns whether the process runs, but doesn't listen yet. Any thread may ask. */
  boolean isStarting() {
    if (starting && (!isRunning() || hasLogged(" is listening: "))) {
      starting = false;
    }
    return starting;
  }

  void start(String peers) {
    start(options("--peers", peers));
  }

  /** Starts the node so that it joins another node's cluster. */
  void join(NodeProcess other) {
    start(options("--join", other.uri("").toString()));
  }

  /** Starts the node so that it joins another node's cluster as an observer. */
  void observe(NodeProcess other) {
    List<String> options = new ArrayList<>(options("--join", other.uri("").toString()));
    options.add("--observer");
    start(options);
  }

  /** Starts the node with the same options as last time. */
  void startAgain() {
    start(lastOptions);
  }

  List<String> options(String way, String others) {
    return List.of(
        "--id",
        id,
        "--http-port",
        Integer.toString(httpPort),
        "--raft-port",
        Integer.toString(raftPort),
        way,
        others,
        "--data",
        data().toString());
  }

  /** Starts the node with these options of its command line. */
  void start(List<String> options) {
    lastOptions = options;
    try {
      oldLogBytes = Files.exists(log()) ? Files.size(log()) : 0;
      process = Optional.of(inThisJvm ? startInThisJvm(options) : startPackaged(options));
      starting = true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Process startPackaged(List<String> options) throws IOException {
    List<String> command = new ArrayList<>(runner);
    List<String> keys =
        Stream.concat(settings.stream().map(setting -> "-D" + setting), jvmOptions.stream())
            .toList();
    command.addAll(
        otherJar.map(jar -> NodeJar.command(jar, keys)).orElseGet(() -> NodeJar.command(keys)));
    command.addAll(options);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
        .start();
  }

  private Process startInThisJvm(List<String> options) throws IOException {
    Files.write(log(), new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    return new NodeInThisJvm(options, settings, log());
  }

  /** Kills the process with SIGKILL. */
  void kill() {
    process.ifPresent(
        running -> {
          running.destroyForcibly();
          awaitExit();
        });
  }

  /** Sends SIGTERM. */
  void terminate() {
    if (inThisJvm) {
      // Parts that start during the shutdown keep their ports until the process exits.
      Await.until(id + " has started", ProcessCluster.TIMEOUT, () -> !isStarting());
    }
    process.orElseThrow().destroy();
  }

  /** Pauses the process with SIGSTOP. */
  void pause() {
    signal("STOP");
  }

  void resume() {
    signal("CONT");
  }

  /**
   * @return the exit code
   */
  int awaitExit() {
    try {
      Process ending = process.orElseThrow();
      // This may include a whole start, on a busy machine.
      if (!ending.waitFor(ProcessCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new AssertionError(id + " doesn't exit");
      }
      return ending.exitValue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns a client that doesn't follow redirects, for requests to nodes. */
  static HttpClient httpClient() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .followRedirects(HttpClient.Redirect.NEVER)
        .connectTimeout(Duration.ofSeconds(1))
        .build();
  }

  Optional<String> leader() {
    return get("/v1/cluster")
        .filter(answer -> answer.statusCode() == 200)
        .map(answer -> json(answer.body()).path("leader"))
        .filter(JsonNode::isTextual)
        .map(JsonNode::asText);
  }

  /** Describes what the node has and sees, for messages of tests. */
  String state() {
    String count = messages().map(all -> all.size() + " messages").orElse("no messages");
    return id
        + ": "
        + count
        + ", "
        + get("/v1/cluster").map(HttpResponse::body).orElse("no answer");
  }

  /** Returns the disk failure that the node reports, if any. */
  Optional<String> trouble() {
    return get("/v1/cluster")
        .map(answer -> json(answer.body()).path("trouble"))
        .filter(JsonNode::isTextual)
        .map(JsonNode::asText);
  }

  /** Returns the state of each member in Pekko Cluster, as this node sees it. */
  Map<String, String> presence() {
    Map<String, String> states = new TreeMap<>();
    get("/v1/cluster")
        .ifPresent(
            answer ->
                json(answer.body())
                    .path("members")
                    .forEach(
                        member ->
                            states.put(
                                member.path("id").asText(), member.path("presence").asText())));
    return states;
  }

  /** Returns the last index that the node has applied, or -1 if it doesn't answer. */
  long appliedIndex() {
    return get("/v1/cluster")
        .map(answer -> json(answer.body()).path("appliedIndex").asLong())
        .orElse(-1L);
  }

  /** Returns the node's current term, or -1 if it doesn't answer. */
  long term() {
    return get("/v1/cluster").map(answer -> json(answer.body()).path("term").asLong()).orElse(-1L);
  }

  /**
   * Asks the node to transfer leadership. It may refuse if the other node's log is behind.
   *
   * @return its answer, for messages of tests
   */
  String transferLeadership(NodeProcess to) {
    return sendAsAdministrator("POST", "/v1/cluster/leader", "{\"to\":\"" + to.id() + "\"}")
        .map(answer -> "%d from %s: %s".formatted(answer.statusCode(), id, answer.body()))
        .orElse("none from " + id);
  }

  boolean isReady() {
    return get("/ready").filter(answer -> answer.statusCode() == 200).isPresent();
  }

  /** Returns the ids of the members that this node knows, in order. */
  List<String> memberIds() {
    List<String> ids = new ArrayList<>();
    get("/v1/cluster")
        .ifPresent(
            answer ->
                json(answer.body())
                    .path("members")
                    .forEach(member -> ids.add(member.path("id").asText())));
    return ids;
  }

  /**
   * Posts a line as a guest. A node that doesn't lead forwards it. Returns whether it was
   * acknowledged.
   */
  boolean post(String lineId) {
    String line =
        "{\"type\":\"chat\",\"user\":\"ann\",\"text\":\"x\",\"room\":\"general\",\"id\":\"%s\"}"
            .formatted(lineId);
    return status(request("POST", "/chat", line).header("Prefer", "dchat-not-leader=forward"))
        .equals(Optional.of(200));
  }

  /** Sends a request and returns the status of the response, or empty if there is none. */
  Optional<Integer> send(String method, String path, String body) {
    return status(request(method, path, body));
  }

  /** Sends a request with the node's own admin token. */
  Optional<Integer> administer(String method, String path, String body) {
    return sendAsAdministrator(method, path, body).map(HttpResponse::statusCode);
  }

  private Optional<HttpResponse<String>> sendAsAdministrator(
      String method, String path, String body) {
    var request = request(method, path, body);
    adminToken().ifPresent(token -> request.header("Authorization", "Bearer " + token));
    return send(request);
  }

  /** A node creates a token in its data folder only if none is configured. */
  private Optional<String> adminToken() {
    return settings.stream()
        .filter(setting -> setting.startsWith(ADMIN_TOKEN_KEY))
        .map(setting -> setting.substring(ADMIN_TOKEN_KEY.length()))
        .findFirst()
        .or(this::createdAdminToken);
  }

  private Optional<String> createdAdminToken() {
    try {
      return Optional.of(Files.readString(data().resolve("admin-token")).strip());
    } catch (IOException notYet) {
      return Optional.empty();
    }
  }

  private HttpRequest.Builder request(String method, String path, String body) {
    return HttpRequest.newBuilder(uri(path))
        .timeout(RESPONSE_TIMEOUT)
        .header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body));
  }

  private Optional<Integer> status(HttpRequest.Builder request) {
    return send(request).map(HttpResponse::statusCode);
  }

  /** Returns the committed public events, or empty if the node doesn't answer. */
  Optional<List<Message>> messages() {
    return send(HttpRequest.newBuilder(uri("/messages")).timeout(DOWNLOAD_TIMEOUT))
        .filter(answer -> answer.statusCode() == 200)
        .map(
            answer -> {
              List<Message> messages = new ArrayList<>();
              json(answer.body())
                  .forEach(
                      event ->
                          messages.add(
                              new Message(
                                  event.path("index").asLong(), event.path("id").asText())));
              return messages;
            });
  }

  /** A committed event. */
  record Message(long index, String id) {}

  String log(int lastLines) {
    try {
      List<String> lines = Files.exists(log()) ? Files.readAllLines(log()) : List.of();
      return String.join("\n", lines.subList(Math.max(0, lines.size() - lastLines), lines.size()));
    } catch (IOException e) {
      return "(the log can't be read: " + e + ")";
    }
  }

  /** Returns whether the log contains this text since the last start. */
  boolean hasLogged(String text) {
    try (InputStream log = Files.newInputStream(log())) {
      log.skipNBytes(oldLogBytes);
      return new String(log.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .anyMatch(line -> line.contains(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path log() {
    return folder.resolve(id + ".log");
  }

  Optional<HttpResponse<String>> get(String path) {
    return send(HttpRequest.newBuilder(uri(path)).timeout(RESPONSE_TIMEOUT));
  }

  private Optional<HttpResponse<String>> send(HttpRequest.Builder request) {
    try {
      return Optional.of(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new AssertionError("not JSON: " + text, e);
    }
  }

  long pid() {
    return process.orElseThrow().pid();
  }

  /** Sends a signal, named as for {@code kill}. */
  void signal(String name) {
    try {
      int code = new ProcessBuilder("kill", "-" + name, Long.toString(pid())).start().waitFor();
      if (code != 0) {
        throw new AssertionError("can't send SIG" + name + " to " + id);
      }
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
