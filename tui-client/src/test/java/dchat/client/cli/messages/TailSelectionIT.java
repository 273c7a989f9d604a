package dchat.client.cli.messages;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dchat.client.cli.Main;
import dchat.client.demo.DemoCluster;
import dchat.client.fake.RealNodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares {@code dchat tail} on a node that selects a conversation's events with one that sends
 * all. {@code -Ddchat.tail.seeds=N} runs more seeds.
 */
@Tag("extended")
@Tag("operations")
class TailSelectionIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(120);

  private final AtomicBoolean sendsAll = new AtomicBoolean();
  private final AtomicLong eventBytes = new AtomicLong();
  private final AtomicLong liveStreams = new AtomicLong();
  @TempDir private Path folder;
  private DemoCluster cluster;
  private HttpServer proxy;
  private URI node;

  /** Runs each argument as a command, because a process for each would be slow. */
  static final class Commands {
    private Commands() {}

    public static void main(String[] commands) {
      var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
      for (String command : commands) {
        out.println("$ " + command);
        out.println("exit " + Main.run(out, out, command.split(" ")));
      }
      System.exit(0);
    }
  }

  @BeforeEach
  void start() throws Exception {
    cluster = RealNodes.prepare(1, folder.resolve("data"), Optional.empty());
    cluster.start();
    node = cluster.urls().getFirst();
    eventually(TIMEOUT, () -> assertThat(status("/ready")).isEqualTo(200));
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    proxy.createContext("/", this::forward);
    proxy.start();
  }

  @AfterEach
  void stop() throws Exception {
    proxy.stop(0);
    cluster.close();
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("dchat.tail.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void the_output_is_the_same_as_from_all_events(long seed) throws Exception {
    try (var history = new RandomHistory(node, seed)) {
      for (int i = 0; i < 600; i++) {
        history.step();
      }
      List<String> commands = new ArrayList<>();
      for (String room : RandomHistory.NAMES) {
        commands.add("tail --no-follow --all -o json --room " + room);
        commands.add("tail --no-follow --after 150 --room " + room);
      }
      for (String others : List.of("@bob", "@ann", "@Olga,bob,ann", "@nobody")) {
        commands.add("tail --no-follow --all -o json --room " + others);
      }
      history.roots.stream()
          .limit(14)
          .map(
              root ->
                  root.conversation().replace("/v1/rooms/", "").replace("/v1/dms/", "@")
                      + " --thread "
                      + root.id())
          .forEach(thread -> commands.add("tail --no-follow --all -o json --room " + thread));

      List<String> selected = output(history, commands);
      sendsAll.set(true);
      assertThat(selected).containsExactlyElementsOf(output(history, commands));
      assertThat(String.join("", selected))
          .contains("message_edit", "message_delete", "reaction_add", "\"dm\"", "\"thread\"");
    }
  }

  @Test
  void a_small_room_or_thread_is_read_alone_and_then_followed() throws Exception {
    try (var history = new RandomHistory(node, 0)) {
      history.send("ann", "PUT", "/v1/rooms/small", "{'private':true}");
      history.send("ann", "PUT", "/v1/rooms/small/messages/s1", "{'text':'first'}");
      history.send("ann", "PUT", "/v1/rooms/general/messages/root", "{'text':'root'}");
      history.send("ann", "PUT", "/v1/dms/bob/messages/d1", "{'text':'direct'}");
      for (int i = 0; i < 600; i++) {
        history.send("bob", "PUT", "/v1/rooms/general/messages/g" + i, "{'text':'other'}");
      }
      history.send("ann", "PATCH", "/v1/rooms/small", "{'name':'tiny'}");
      history.send("ann", "DELETE", "/v1/rooms/general/messages/root", "");

      String tail = "tail --all --no-follow --room ";
      assertThat(
              String.join(
                  "\n",
                  output(
                      history,
                      List.of(
                          tail + "small",
                          tail + "@bob",
                          tail + "general --thread root",
                          tail + "typo"))))
          .contains("first", "direct", "deleted");
      assertThat(eventBytes.get()).isBetween(1L, 15_000L);
      assertThat(output(history, List.of(tail + "general")))
          .filteredOn(line -> line.endsWith("other"))
          .hasSize(600);

      Process following = launch(history, List.of("tail --all --room small"));
      try {
        eventually(TIMEOUT, () -> assertThat(liveStreams).hasPositiveValue());
        history.send("ann", "PUT", "/v1/rooms/general/messages/g", "{'text':'other'}");
        history.send("ann", "PUT", "/v1/rooms/tiny/messages/s2", "{'text':'second'}");
        eventually(
            TIMEOUT,
            () ->
                assertThat(folder.resolve("output"))
                    .content()
                    .containsSubsequence("first", "second")
                    .containsOnlyOnce("first")
                    .doesNotContain("other"));
      } finally {
        following.destroyForcibly();
      }
    }
  }

  private List<String> output(RandomHistory history, List<String> commands) throws Exception {
    assertThat(launch(history, commands).waitFor()).isZero();
    return Files.readAllLines(folder.resolve("output"));
  }

  /** Runs commands as ann. */
  private Process launch(RandomHistory history, List<String> commands) throws Exception {
    String url = "http://127.0.0.1:" + proxy.getAddress().getPort();
    String chat =
        history
            .send("ann", "GET", "/v1/cluster", "")
            .headers()
            .firstValue("X-DChat-Cluster")
            .orElseThrow();
    Path state = Files.createTempDirectory(folder, "state");
    Files.writeString(
        Files.createDirectories(state.resolve("dchat/sessions")).resolve("ann.json"),
        "{\"chat\":\"%s\",\"token\":\"%s\",\"nodes\":[\"%s\"]}"
            .formatted(chat, history.token("ann"), url));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    var builder =
        new ProcessBuilder(
                java, "-XX:TieredStopAtLevel=1", "-cp", classes, Commands.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
    builder.command().addAll(commands);
    builder.environment().put("XDG_STATE_HOME", state.toString());
    builder.environment().put("DCHAT_NODES", url);
    builder.environment().put("DCHAT_NAME", "ann");
    return builder.start();
  }

  private int status(String path) {
    try {
      return ((HttpURLConnection) node.resolve(path).toURL().openConnection()).getResponseCode();
    } catch (IOException e) {
      return 0;
    }
  }

  /** Without a selection, the node sends all events, and the client has to select. */
  private void forward(HttpExchange exchange) throws IOException {
    String asked = exchange.getRequestURI().toString();
    boolean isEvents = asked.startsWith("/v1/events");
    String target =
        isEvents && sendsAll.get() ? asked.replaceAll("&(room|dm|thread)=[^&]*", "") : asked;
    var upstream = (HttpURLConnection) node.resolve(target).toURL().openConnection();
    for (String header : List.of("Authorization", "Last-Event-ID")) {
      Optional.ofNullable(exchange.getRequestHeaders().getFirst(header))
          .ifPresent(value -> upstream.setRequestProperty(header, value));
    }
    int status = upstream.getResponseCode();
    upstream
        .getHeaderFields()
        .forEach(
            (name, values) -> {
              if (name != null && name.startsWith("X-DChat")) {
                exchange.getResponseHeaders().put(name, values);
              }
            });
    liveStreams.addAndGet(isEvents && !asked.contains("follow=false") ? 1 : 0);
    exchange.sendResponseHeaders(status, 0);
    try (exchange;
        var body = status < 400 ? upstream.getInputStream() : upstream.getErrorStream()) {
      byte[] chunk = new byte[16_384];
      for (int length = body.read(chunk); length >= 0; length = body.read(chunk)) {
        eventBytes.addAndGet(isEvents ? length : 0);
        exchange.getResponseBody().write(chunk, 0, length);
        exchange.getResponseBody().flush();
      }
    }
  }
}
