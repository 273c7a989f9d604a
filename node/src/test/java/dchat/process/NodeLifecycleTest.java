package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.storage.DataFolder;
import dchat.storage.Identity;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Starts and stops of a node's process. */
@Tag("processes")
@Tag("extended")
@Tag("operations")
class NodeLifecycleTest {
  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(3);

  @Test
  void nodes_that_know_only_addresses_form_a_cluster_and_restart_with_a_majority() {
    cluster.nodes().forEach(cluster::startWithAddressesOnly);
    cluster.nodes().forEach(cluster::awaitReady);

    cluster.nodes().forEach(NodeProcess::kill);
    List<NodeProcess> majority = cluster.nodesExcept(cluster.node(1));
    majority.forEach(cluster::startWithAddressesOnly);
    majority.forEach(cluster::awaitReady);
  }

  @Test
  void a_node_stops_on_a_signal_with_exit_code_0() {
    NodeProcess node = cluster.node(0);
    node.start(node.raftAddress());
    cluster.awaitReady(node);
    node.terminate();

    assertThat(node.awaitExit()).isZero();
    List<String> lines = node.log(100).lines().toList();
    assertThat(lines.getLast()).endsWith("INFO  node0 stopped (signal)");
    assertThat(lines).noneMatch(line -> line.contains("ERROR") || line.contains("WARN "));
  }

  @Test
  void a_data_folder_in_use_is_reported_with_exit_code_1() {
    NodeProcess node = cluster.node(0);
    node.start(node.raftAddress());
    cluster.awaitReady(node);

    NodeProcess second = cluster.node(1);
    second.start(
        List.of(
            "--id",
            "node0",
            "--http-port",
            Integer.toString(second.uri("").getPort()),
            "--raft-port",
            second.raftAddress().replaceAll(".*:", ""),
            "--data",
            node.data().toString()));
    assertThat(second.awaitExit()).isEqualTo(1);
    assertThat(second.log(100).lines())
        .singleElement()
        .asString()
        .startsWith("dchat node: data folder " + node.data() + " is in use by a running node");
  }

  @Test
  void a_port_in_use_is_reported_with_exit_code_1_before_a_data_folder_is_created()
      throws Exception {
    NodeProcess node = cluster.node(0);
    int port = node.uri("").getPort();
    try (ServerSocket busy = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
      node.start(node.raftAddress());
      assertThat(node.awaitExit()).isEqualTo(1);
      assertThat(node.log(100).lines())
          .singleElement()
          .asString()
          .startsWith("dchat node: can't listen for http at 127.0.0.1:" + busy.getLocalPort());
    }
    assertThat(Files.exists(node.data())).isFalse();
  }

  @Test
  void a_data_folder_of_another_node_is_reported_with_exit_code_1() {
    NodeProcess node = cluster.node(0);
    DataFolder.open(node.data(), new Identity("node7", "dchat")).close();
    node.start(node.raftAddress());
    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(100).lines())
        .singleElement()
        .asString()
        .endsWith("journal.db belongs to node7 of cluster dchat, not to node0 of cluster dchat");
  }

  @Test
  void a_node_that_fails_to_start_exits_with_code_1_so_that_its_supervisor_restarts_it() {
    NodeProcess node = cluster.node(0);
    // Pekko throws a checked exception that it doesn't declare, as it does after a timeout.
    node.setJvmOptions("-Dpekko.actor.provider=Missing");
    node.start(node.raftAddress());
    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(10)).contains("failed to start: ").contains("ClassNotFoundException");
  }

  @Test
  void a_node_without_heap_space_exits_so_that_its_supervisor_restarts_it() {
    NodeProcess node = cluster.node(0);
    node.setJvmOptions(
        "@" + Path.of("jvm.options").toAbsolutePath(),
        "-Xmx32m",
        // This ring needs more heap than that.
        "-Ddchat.http.events.ring-events=10000000");
    node.start(node.raftAddress());
    assertThat(node.awaitExit()).isEqualTo(3);
    assertThat(node.log(10)).contains("java.lang.OutOfMemoryError");
  }
}
