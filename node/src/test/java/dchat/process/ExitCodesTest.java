package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit code and the last log line of a node tell a crash from a requested stop. */
@Tag("processes")
@Tag("extended")
@Tag("operations")
@EnabledOnOs(OS.LINUX)
class ExitCodesTest {
  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(1);
  @TempDir Path temp;
  private NodeProcess node;

  @BeforeEach
  void chooseNode() {
    node = cluster.node(0);
    node.useDefaultSignals();
  }

  @ParameterizedTest
  @CsvSource({
    "TERM, 0, INFO  node0 stopped (signal)",
    "INT, 0, INFO  node0 stopped (signal)",
    "HUP, 1, ERROR node0 stopped: it received SIGHUP"
  })
  void only_sigterm_and_sigint_exit_with_0(String signal, int code, String line) {
    start();
    node.signal(signal);

    assertThat(node.awaitExit()).isEqualTo(code);
    assertThat(node.log(1)).endsWith(line);
  }

  @ParameterizedTest
  @CsvSource({"TERM, 0, stopped by a signal before it had started", "HUP, 1, it received SIGHUP"})
  void the_same_holds_while_the_node_looks_for_its_cluster(String signal, int code, String line)
      throws IOException {
    try (var silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      silent.setSoTimeout((int) ProcessCluster.TIMEOUT.toMillis());
      node.start(node.options("--join", "http://127.0.0.1:" + silent.getLocalPort()));
      try (Socket request = silent.accept()) {
        assertThat(request.getInputStream().read()).isPositive();
        node.signal(signal);
        assertThat(node.awaitExit()).isEqualTo(code);
      }
    }
    assertThat(node.log(1)).endsWith(line);
  }

  /** The driver fails in the same way in a folder that is mounted noexec. */
  @Test
  void a_folder_that_cannot_hold_the_sqlite_library_is_named_in_the_last_line() {
    Path missing = temp.resolve("missing");
    node.setJvmOptions("-Dorg.sqlite.tmpdir=" + missing);
    node.start(node.raftAddress());

    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(1)).contains("can't be loaded from " + missing, "noexec");
  }

  @Test
  void a_fatal_error_on_a_pekko_thread_exits_with_1_and_is_named_in_the_last_line()
      throws Exception {
    start();
    load(StackOverflowAgent.class);

    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(1))
        .contains("ERROR The node crashed: java.lang.StackOverflowError in thread dchat-pekko.");
    assertThat(node.log(10_000).lines())
        .as("the first lines of stack traces")
        .containsOnlyOnce("java.lang.StackOverflowError");
  }

  @Test
  void an_error_on_the_main_thread_exits_with_1_and_is_named_in_the_last_line() throws Exception {
    node.setJvmOptions(
        "-javaagent:" + jar(BrokenLibrary.class),
        "-Dpekko.library-extensions.0=" + BrokenLibrary.class.getName());
    node.start(node.raftAddress());

    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(1))
        .endsWith("ERROR The node crashed: java.lang.NoClassDefFoundError: Missing in thread main");
  }

  /** Fails while Pekko starts. It is an agent only to get onto the node's class path. */
  public static final class BrokenLibrary extends AbstractExtensionId<Extension> {
    public static void premain(String unused) {}

    @Override
    public Extension createExtension(ExtendedActorSystem system) {
      throw new NoClassDefFoundError("Missing");
    }
  }

  @Test
  void a_library_that_exits_with_0_is_a_crash() throws Exception {
    start();
    load(ExitAgent.class);

    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(1)).endsWith("ERROR The node crashed: thread library ended the JVM");
  }

  @Test
  void the_owner_of_a_single_node_is_told_of_three_crashes_in_a_row() {
    node.setJvmOptions("-Ddchat.node.warn-of-absence-after=10s");
    start();
    ApiClient olga = ApiClient.registered(cluster.http(), node, "olga");
    for (int i = 0; i < 3; i++) {
      node.kill();
      start();
    }
    awaitMessage(olga, "node0 keeps restarting: it has crashed or been killed 3 times in a row.");

    node.terminate();
    assertThat(node.awaitExit()).isZero();
    start();
    awaitMessage(olga, "The repeated restarts have stopped.");
  }

  private void awaitMessage(ApiClient owner, String text) {
    Await.until(
        text,
        ProcessCluster.TIMEOUT,
        () -> owner.answer(node, "GET", "/v1/dms/dchat/messages", "").body().contains(text));
  }

  private void start() {
    node.start(node.raftAddress());
    cluster.awaitReady(node);
  }

  /** Ignores the exit code of jcmd, because the node may end before it has answered. */
  private void load(Class<?> agent) throws IOException, InterruptedException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    new ProcessBuilder(jcmd, Long.toString(node.pid()), "JVMTI.agent_load", jar(agent).toString())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  private Path jar(Class<?> agent) throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    for (String key : List.of("Agent-Class", "Premain-Class")) {
      manifest.getMainAttributes().putValue(key, agent.getName());
    }
    Path jar = temp.resolve("agent.jar");
    String name = agent.getName().replace('.', '/') + ".class";
    try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream code = agent.getResourceAsStream("/" + name)) {
      out.putNextEntry(new JarEntry(name));
      code.transferTo(out);
    }
    return jar;
  }
}
