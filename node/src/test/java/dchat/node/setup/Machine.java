package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.Node;
import dchat.node.StopReason;
import dchat.node.config.CommandRunner;
import dchat.node.config.NodeSettings;
import dchat.node.join.NodeClient;
import dchat.process.Await;
import dchat.process.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A server's folders and ports. Its setup and its node run in this JVM. */
final class Machine implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  final Path root;
  final Map<String, String> environment = new HashMap<>();
  Runnable afterStep = () -> {};

  private final String id;
  private final int http = FreePorts.one();
  private final int raft = FreePorts.one();
  private Optional<Node> node = Optional.empty();

  Machine(Path root, String id) {
    this.root = root;
    this.id = id;
  }

  Path etc(String file) {
    return root.resolve("etc").resolve(file);
  }

  Path data() {
    return root.resolve("data").resolve(id);
  }

  /** Returns the output of a setup that has this exit code. */
  String setup(int exitCode, String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of("--no-start", "--address", "127.0.0.1", "--id", id));
    arguments.addAll(List.of("--config", "" + etc(""), "--data", "" + data().getParent()));
    arguments.addAll(List.of("--http-port", "" + http, "--raft-port", "" + raft));
    var output = new ByteArrayOutputStream();
    var out = new PrintStream(output, true, StandardCharsets.UTF_8);
    var command = new SetupCommand(out, InstantSource.system(), environment, afterStep);
    assertThat(CommandRunner.run("setup", command, arguments.toArray(String[]::new), out))
        .as("%s", output)
        .isEqualTo(exitCode);
    return output.toString(StandardCharsets.UTF_8);
  }

  void configure(String text) throws IOException {
    Files.writeString(etc("dchat.conf"), text + "\n", StandardOpenOption.APPEND);
  }

  NodeSettings settings() {
    return SetupName.settings(etc("dchat.conf"));
  }

  String code() throws IOException {
    return SetupRenewal.code(etc("join-command")).text();
  }

  void start() throws IOException {
    configure("dchat.raft.election-timeout { min = 2 s, max = 3 s }");
    node = Optional.of(Node.start(settings()));
  }

  /** Waits for an answer with this status and text, and returns its body. */
  String await(String path, int status, String text) throws Exception {
    JoinCode code = JoinCode.parse(code());
    try (var client =
        new NodeClient(
            Optional.of(code.authority().clientContext()), settings().clients().adminToken())) {
      return Await.value(
          "%s answers %s with %d %s".formatted(id, path, status, text),
          TIMEOUT,
          () ->
              client
                  .get(code.url(), path)
                  .handle((answer, failure) -> Optional.ofNullable(answer))
                  .join()
                  .filter(answer -> answer.statusCode() == status)
                  .map(HttpResponse::body)
                  .filter(body -> body.contains(text)));
    }
  }

  /** Waits until the node is ready, and returns its chat's id. */
  String awaitChat() throws Exception {
    await("/ready", 200, "");
    return NodeClient.json(await("/v1/cluster", 200, "clusterId"))
        .orElseThrow()
        .path("clusterId")
        .asText();
  }

  @Override
  public void close() {
    node.ifPresent(running -> running.stop(new StopReason.Asked("the test")));
    node.ifPresent(Node::awaitEnd);
    node = Optional.empty();
  }
}
