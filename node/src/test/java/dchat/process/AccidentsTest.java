package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.config.CommandRunner;
import dchat.node.restore.RestoreCommand;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Accidents of administrators. After each, every acknowledged message is on every node that reports
 * that it is ready, or the one command that a log names brings it back.
 */
@Timeout(600)
@Tag("processes")
@Tag("extended")
@Tag("disks")
class AccidentsTest {
  private static final String TOKEN = "the-admin-token-of-all-nodes-in-this-test";
  private static final Pattern RECOVER =
      Pattern.compile("dchat recover --data (/\\S+) --node (http\\S+[0-9])");

  private static final Pattern ADD =
      Pattern.compile("dchat cluster add (node[0-9]) --raft (\\S+[0-9])");

  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(3, "dchat.http.admin-token=" + TOKEN).inThisJvm();

  private final Set<String> acknowledged = new HashSet<>();
  private final Set<String> done = new HashSet<>();

  @Test
  void one_a_founder_was_started_alone_and_returns_last() throws Exception {
    startAlone(0);
    post("a", 0);
    stop(0);
    start(1, 2);
    post("b", 1, 2);
    start(0);
    post("c", 1, 2);
    requireAllMessages();
  }

  @Test
  void two_a_founder_was_started_alone_and_returns_first() throws Exception {
    startAlone(0);
    post("a", 0);
    stop(0);
    start(0);
    start(1, 2);
    stop(0, 1, 2);
    start(1, 2);
    start(0);
    post("b", 1, 2);
    requireAllMessages();
  }

  @Test
  void four_a_disk_is_set_back_while_another_node_is_away() throws Exception {
    start(0, 1, 2);
    post("a", 0, 1, 2);
    requireReady(3);
    stop(2);
    Path data = cluster.node(2).data();
    Path backup = data.resolveSibling("backup");
    copy(data, backup);
    start(2);
    stop(0);
    post("b", 1, 2);
    stop(1, 2);
    ProcessCluster.delete(data);
    copy(backup, data);
    start(0, 2);
    post("c", 0, 2);
    start(1);
    Await.until(
        "the node has counted",
        Duration.ofSeconds(90),
        () -> cluster.node(1).log(1000).contains("has joined again. The chat lacks"));
    Await.answer(
        "health reports the messages",
        ProcessCluster.TIMEOUT,
        this::warnings,
        names -> names.contains("unrecovered:node1"));
    requireAllMessages();
    Await.answer(
        "the warning has ended",
        ProcessCluster.TIMEOUT,
        this::warnings,
        names -> !names.contains("unrecovered:node1"));
  }

  private List<String> warnings() {
    return new ApiClient(cluster.http(), TOKEN)
        .json(cluster.node(0), "GET", "/v1/cluster/health", "")
        .findValuesAsText("name");
  }

  @Test
  void six_a_byte_of_the_journal_changes() throws Exception {
    start(0, 1, 2);
    post("a", 0, 1, 2);
    requireReady(3);
    stop(0);
    post("pay-1000", 1, 2);
    stop(1, 2);
    Path journal = cluster.node(2).data().resolve("journal.db");
    String content = Files.readString(journal, StandardCharsets.ISO_8859_1);
    assertThat(content).contains("pay-1000");
    Files.writeString(
        journal, content.replace("pay-1000", "pay-9000"), StandardCharsets.ISO_8859_1);
    start(0, 1);
    start(2);
    requireAllMessages();
    assertThat(ready()).noneMatch(node -> idsOn(node).contains("pay-9000"));
  }

  @Test
  void seven_the_folder_of_a_running_node_is_deleted() throws Exception {
    start(0, 1, 2);
    post("a", 0, 1, 2);
    requireReady(3);
    NodeProcess victim = cluster.node(2);
    ProcessCluster.delete(victim.data());
    assertThat(victim.awaitExit()).as("it stops by itself").isEqualTo(1);
    post("b", 0, 1);
    start(2);
    requireAllMessages();
    requireReady(3);
  }

  @Test
  void eight_the_first_list_has_two_addresses_exchanged() throws Exception {
    start(1, 2);
    NodeProcess node = cluster.node(0);
    node.start(
        "node0=%s,node1=%s,node2=%s"
            .formatted(
                node.raftAddress(), cluster.node(2).raftAddress(), cluster.node(1).raftAddress()));
    post("a", 1, 2);
    stop(0);
    start(0);
    requireAllMessages();
    requireReady(3);
  }

  @Test
  void nine_the_third_founder_starts_only_after_one_of_the_others_is_lost() throws Exception {
    start(0, 1);
    post("a", 0, 1);
    requireAllMessages();
    stop(0);
    NodeProcess survivor = cluster.node(1);
    Await.until(
        "node1 gives up", ProcessCluster.TIMEOUT, () -> survivor.hasLogged("has had no leader"));
    start(2);
    for (NodeProcess node : cluster.nodesExcept(cluster.node(0))) {
      Await.until(
          node.id() + " names the missing node and the way out",
          ProcessCluster.TIMEOUT,
          () ->
              node.hasLogged("Start node0 with its data")
                  && node.hasLogged("'dchat backup --local FILE' on node1"));
    }

    Path backup = survivor.data().resolveSibling("chat.backup");
    cluster
        .http()
        .send(
            HttpRequest.newBuilder(survivor.uri("/v1/cluster/backup"))
                .header("Authorization", "Bearer " + TOKEN)
                .build(),
            HttpResponse.BodyHandlers.ofFile(backup));
    stop(1, 2);
    ProcessCluster.delete(survivor.data());
    ProcessCluster.delete(cluster.node(2).data());
    String[] arguments = {backup.toString(), "--data", survivor.data().toString()};
    assertThat(CommandRunner.run("restore", new RestoreCommand(System.out), arguments, System.out))
        .isZero();
    startInNewCluster(survivor, "--peers", "node1=" + survivor.raftAddress());
    cluster.awaitReady(survivor);
    startInNewCluster(cluster.node(2), "--join", survivor.uri("").toString());
    post("b", 1, 2);
    requireAllMessages();
  }

  // --- what administrators do

  private void startAlone(int i) {
    NodeProcess node = cluster.node(i);
    node.start(node.id() + "=" + node.raftAddress());
  }

  private static void startInNewCluster(NodeProcess node, String way, String others) {
    List<String> options = new ArrayList<>(node.options(way, others));
    options.addAll(List.of("--cluster-name", "chat2"));
    node.start(options);
  }

  private void start(int... nodes) {
    for (int i : nodes) {
      cluster.start(cluster.node(i));
    }
  }

  private void stop(int... nodes) {
    for (int i : nodes) {
      NodeProcess node = cluster.node(i);
      if (node.isRunning()) {
        node.terminate();
        node.awaitExit();
      }
    }
  }

  /** Posts a line in the chat of these nodes. */
  private void post(String id, int... nodes) {
    Await.until(
        id + " is acknowledged",
        ProcessCluster.TIMEOUT,
        () -> {
          for (int i : nodes) {
            if (cluster.node(i).post(id)) {
              return true;
            }
          }
          doAsLogged();
          return false;
        });
    acknowledged.add(id);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }

  // --- what must hold

  /** A node that has no data yet can't replace the vote of a node whose disk is lost. */
  private void requireReady(int count) {
    Await.until(count + " nodes are ready", ProcessCluster.TIMEOUT, () -> ready().size() == count);
  }

  private void requireAllMessages() {
    Await.until(
        "every ready node has " + acknowledged,
        ProcessCluster.TIMEOUT,
        () -> {
          List<NodeProcess> ready = ready();
          boolean complete =
              ready.size() >= 2
                  && ready.stream().allMatch(node -> idsOn(node).containsAll(acknowledged));
          if (!complete) {
            doAsLogged();
          }
          return complete;
        });
  }

  private List<NodeProcess> ready() {
    return cluster.nodes().stream()
        .filter(NodeProcess::isRunning)
        .filter(NodeProcess::isReady)
        .toList();
  }

  private static Set<String> idsOn(NodeProcess node) {
    return node.messages().orElse(List.of()).stream()
        .map(NodeProcess.Message::id)
        .collect(Collectors.toSet());
  }

  /** Runs the commands that the logs name, unless a later line has made them obsolete. */
  private void doAsLogged() {
    for (NodeProcess node : cluster.nodes()) {
      String log = node.log(1000);
      RECOVER
          .matcher(log)
          .results()
          .filter(command -> done.add(command.group()))
          .forEach(command -> recover(Path.of(command.group(1)), command.group(2)));
      ADD.matcher(log)
          .results()
          .filter(command -> !done.contains(command.group()))
          .filter(command -> log.indexOf("is a member of the cluster again", command.end()) < 0)
          .filter(command -> add(command.group(1), command.group(2)))
          .forEach(command -> done.add(command.group()));
    }
  }

  /** Does the same as {@code dchat cluster add}. Returns whether a node has done it. */
  private boolean add(String id, String address) {
    return cluster.nodes().stream()
        .filter(node -> node.isRunning() && !node.id().equals(id))
        .map(
            node ->
                HttpRequest.newBuilder(node.uri("/v1/cluster/members/" + id))
                    .header("Authorization", "Bearer " + TOKEN)
                    .PUT(HttpRequest.BodyPublishers.ofString("{\"raft\":\"" + address + "\"}"))
                    .build())
        .anyMatch(this::succeeds);
  }

  private boolean succeeds(HttpRequest request) {
    try {
      return cluster.http().send(request, HttpResponse.BodyHandlers.discarding()).statusCode()
          == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** The log says to stop a node first if the folder is its own. */
  private void recover(Path folder, String url) {
    Optional<NodeProcess> owner =
        cluster.nodes().stream().filter(node -> node.data().equals(folder)).findFirst();
    owner.filter(NodeProcess::isRunning).ifPresent(NodeProcess::terminate);
    owner.ifPresent(NodeProcess::awaitExit);
    List<String> line = new ArrayList<>(NodeJar.command(List.of()));
    line.addAll(List.of("recover", "--data", folder.toString(), "--node", url, "--yes"));
    ProcessBuilder recovery = new ProcessBuilder(line).redirectErrorStream(true);
    recovery.environment().put("DCHAT_ADMIN_TOKEN", TOKEN);
    try {
      Process process = recovery.start();
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      process.getInputStream().transferTo(System.out);
      assertThat(process.exitValue()).as(String.join(" ", line)).isZero();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
    owner.ifPresent(cluster::start);
  }
}
