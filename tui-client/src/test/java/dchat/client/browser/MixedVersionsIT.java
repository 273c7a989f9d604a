package dchat.client.browser;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.client.cli.Main;
import dchat.client.demo.DemoNode;
import dchat.client.fake.RealNodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Administrators' commands and webhooks work on every node during a rolling upgrade. */
@Tag("extended")
@Tag("upgrades")
class MixedVersionsIT {
  private static final Path PREVIOUS = Path.of(System.getProperty("dchat.previous.jar", ""));
  private static final Path CURRENT = Path.of("../node/target/dchat-node.jar").toAbsolutePath();
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final int firstPort = NamedChat.freePorts();
  private final DemoNode[] nodes = new DemoNode[2];
  private final JsonClient api = new JsonClient();
  @TempDir private Path folder;

  @AfterEach
  void stop() throws InterruptedException {
    api.close();
    for (DemoNode node : nodes) {
      if (node != null) {
        node.kill();
      }
    }
  }

  @Test
  void they_work_under_an_old_leader_and_under_a_new_one() throws Exception {
    assumeTrue(Files.isRegularFile(PREVIOUS), "no last release: -Ddchat.previous.jar=FILE");
    Files.writeString(folder.resolve("token"), "the-admin-token-of-a-mixed-cluster");
    start(0, PREVIOUS);
    start(1, PREVIOUS);
    dchat(0, "cluster ready --timeout 3m");
    String hook = URI.create(administer(0, "hook add alerts --room general").strip()).getPath();
    nodes[1].kill();
    start(1, CURRENT);

    for (int leader = 0; leader < nodes.length; leader++) {
      String transfer = "cluster transfer node" + leader;
      eventually(TIMEOUT, () -> administer(0, transfer));
      for (int node = 0; node < nodes.length; node++) {
        String name = "at-node" + node + "-under-node" + leader;
        dchat(node, "cluster ready --timeout 3m");
        assertThat(administer(node, "cluster status")).contains("node0", "node1");
        api.post(url(node).resolve(hook), name);
        URI messages = url(1 - node).resolve("/v1/rooms/general/messages");
        eventually(TIMEOUT, () -> assertThat(api.text(messages)).contains(name));
        administer(node, "backup " + folder.resolve(name));
        assertThat(folder.resolve(name)).isNotEmptyFile();
      }
    }
    assertThat(administer(1, "cluster status")).contains("an earlier version still runs on node0");
  }

  private String administer(int node, String command) {
    return dchat(node, command + " --admin-token-file " + folder.resolve("token"));
  }

  private String dchat(int node, String command) {
    var out = new StringWriter();
    var err = new StringWriter();
    String[] words = (command + " --node " + url(node)).split(" ");
    int code = Main.run(new PrintWriter(out), new PrintWriter(err), words);
    assertThat(code).as("%s: %s%s", command, out, err).isZero();
    return out.toString();
  }

  private URI url(int node) {
    return URI.create("http://127.0.0.1:" + (firstPort + 2 * node));
  }

  private void start(int node, Path jar) throws IOException {
    String id = "node" + node;
    int port = url(node).getPort();
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"));
    command.addAll(RealNodes.NO_STRAY_ELECTIONS);
    command.add("-Ddchat.http.admin-token-file=" + folder.resolve("token"));
    command.addAll(List.of("-jar", jar.toString(), "--id", id));
    command.addAll(List.of("--http-port", "" + port, "--raft-port", "" + (port + 1)));
    command.add("--peers");
    command.add("node0=127.0.0.1:%d,node1=127.0.0.1:%d".formatted(firstPort + 1, firstPort + 3));
    command.addAll(List.of("--data", folder.resolve(id).toString()));
    nodes[node] = new DemoNode(id, url(node), command, folder.resolve(id + ".log"), _ -> {});
    nodes[node].start();
  }
}
