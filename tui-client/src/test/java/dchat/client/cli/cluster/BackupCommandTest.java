package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.cli.Main;
import dchat.client.cli.common.PartialFile;
import dchat.client.fake.Cli;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.FakeNode.Behavior;
import dchat.client.fake.Tmux;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupCommandTest {
  private final FakeCluster cluster = new FakeCluster(2);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    cluster.close();
  }

  private int backup() {
    return backup("0s");
  }

  private int backup(String retryFor) {
    String nodes = cluster.urls().stream().map(URI::toString).collect(Collectors.joining(","));
    return Main.run(
        new PrintWriter(out),
        new PrintWriter(err),
        "backup",
        "--retry-for",
        retryFor,
        "--node",
        nodes,
        file().toString());
  }

  private Path file() {
    return folder.resolve("chat.backup");
  }

  private static byte[] backupOfSize(int length) throws Exception {
    byte[] content = new byte[length];
    new Random(1).nextBytes(content);
    byte[] magic = "DChat backup 1\n".getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(magic, 0, content, 0, magic.length);
    byte[] sum = MessageDigest.getInstance("SHA-256").digest(content);
    return ByteBuffer.allocate(length + sum.length).put(content).put(sum).array();
  }

  private void assertNoFiles() throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).isEmpty();
    }
  }

  @Test
  void the_backup_is_in_a_file_that_only_its_owner_can_read() throws Exception {
    for (int length : new int[] {15, 31, 64 * 1024, 500_000}) {
      byte[] sent = backupOfSize(length);
      cluster.setBackup(sent);
      assertThat(backup()).as("%s", err).isZero();
      assertThat(file()).hasBinaryContent(sent);
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
          .isEqualTo("rw-------");
      Files.delete(file());
    }
    assertNoFiles();
  }

  @Test
  void only_a_stored_backup_is_confirmed() throws Exception {
    cluster.node(0).respond("/v1/cluster/backup/stored", "{\"index\":7}");
    cluster.setBackup(Arrays.copyOf(backupOfSize(100), 110));
    assertThat(backup()).isNotZero();
    cluster.setBackup(backupOfSize(100));
    assertThat(backup()).as("%s", err).isZero();
    assertThat(cluster.node(0).requests())
        .filteredOn(request -> request.path().equals("/v1/cluster/backup/stored"))
        .hasSize(1);
  }

  @Test
  void an_incomplete_or_invalid_backup_leaves_no_file() throws Exception {
    byte[] sent = backupOfSize(200_000);
    for (byte[] bad :
        new byte[][] {
          {},
          Arrays.copyOf(sent, 10),
          Arrays.copyOf(sent, 40),
          Arrays.copyOf(sent, sent.length - 1),
          Arrays.copyOf(sent, sent.length + 1),
          "<html>a page of somebody else, long enough to be one</html>".getBytes("US-ASCII")
        }) {
      cluster.setBackup(bad);
      assertThat(backup()).isNotZero();
      assertNoFiles();
    }
    assertThat(err.toString())
        .contains("sent an incomplete backup")
        .contains("didn't send a backup");
  }

  @Test
  void a_full_disk_is_not_blamed_on_the_nodes() throws Exception {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.isWritable(full), "there is no device that is always full");
    cluster.setBackup(backupOfSize(200_000));
    try (var client = new ClusterClient(ClientSettings.of(cluster.urls()));
        FileChannel file = FileChannel.open(full, StandardOpenOption.WRITE)) {
      assertThatIOException()
          .isThrownBy(
              () ->
                  client
                      .downloads()
                      .backup(true, Optional.of(file), Optional.empty(), bytes -> {}));
    }
  }

  @Test
  void an_existing_file_is_not_overwritten() throws Exception {
    Files.writeString(file(), "precious");
    cluster.setBackup(backupOfSize(100));
    assertThat(backup()).isEqualTo(2);
    assertThat(file()).hasContent("precious");
    assertThat(err.toString()).contains("already exists; choose another name");
  }

  @Test
  void the_file_of_another_backup_is_left_alone() throws Exception {
    Path half = Files.writeString(folder.resolve("chat.backup.part"), "half of it");
    cluster.setBackup(backupOfSize(100));
    try (var running = new PartialFile(file())) {
      running.channel().write(ByteBuffer.wrap(new byte[] {'x'}));
      assertThat(backup()).as("%s", err).isZero();
      running.publish();
    }
    assertThat(file()).hasContent("x");
    assertThat(half).hasContent("half of it");
  }

  @Tag("gate")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_interrupted_backup_leaves_nothing_behind(boolean killed) throws Exception {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      silent.setSoTimeout(60_000);
      String node = "127.0.0.1:" + silent.getLocalPort();
      Process backup =
          new ProcessBuilder(Cli.command("backup", "--node", node, file().toString())).start();
      try (Socket waiting = silent.accept()) {
        assertThat(waiting.isConnected()).isTrue();
        assertThat(folder).isDirectoryContaining("glob:**.part");
        if (killed) {
          backup.destroyForcibly();
        } else {
          backup.destroy();
        }
        backup.waitFor();
      } finally {
        backup.destroyForcibly();
      }
    }
    if (killed) {
      cluster.setBackup(backupOfSize(100));
      assertThat(backup()).as("%s", err).isZero();
      Files.delete(file());
    }
    assertNoFiles();
  }

  @Test
  void only_a_backup_that_is_reported_as_unverified_gets_a_warning() throws Exception {
    cluster.setBackup(backupOfSize(100));
    assertThat(backup()).isZero();
    Files.delete(file());
    cluster.setBackupVerified(true);
    assertThat(backup()).isZero();
    Files.delete(file());
    assertThat(err.toString()).isEmpty();

    cluster.setBackupVerified(false);
    assertThat(backup()).isZero();
    assertThat(file()).exists();
    assertThat(err.toString()).contains("couldn't be compared with a majority of the nodes");
  }

  @Tag("gate")
  @Test
  void a_log_gets_no_escape_codes_even_from_a_terminal() throws Exception {
    assumeTrue(Tmux.isInstalled(), "tmux is not installed");
    cluster.setBackup(backupOfSize(2_000_000));
    Path log = folder.resolve("log");
    Path script = folder.resolve("script");
    String nodes = cluster.urls().getFirst().toString();
    List<String> backup = Cli.command("backup", "--node", nodes, file().toString());
    Files.writeString(script, "'" + String.join("' '", backup) + "' 2>" + log);
    try (Tmux terminal = new Tmux(folder, 80, 24, Map.of(), List.of("sh", script.toString()))) {
      terminal.awaitText("exit 0");
    }
    assertThat(log).isEmptyFile();
  }

  @Test
  void a_node_that_is_not_ready_is_skipped() throws Exception {
    cluster.setBackup(backupOfSize(100));
    cluster.node(0).setBehavior(new Behavior.Refuses(503, "no-quorum", "no leader"));
    assertThat(backup()).as("%s", err).isZero();
  }

  @Test
  void it_tries_again_while_no_node_is_ready() throws Exception {
    cluster.setBackup(backupOfSize(100));
    cluster.nodes().forEach(node -> node.catchUpAfter(2));
    assertThat(backup("0s")).isEqualTo(5);
    assertThat(backup("1m")).as("%s", err).isZero();
    assertThat(file()).hasBinaryContent(backupOfSize(100));
  }

  @Test
  void a_refusal_exits_with_4_and_an_unreachable_cluster_with_5() throws Exception {
    cluster
        .nodes()
        .forEach(n -> n.setBehavior(new Behavior.Refuses(403, "admin-only", "not from there")));
    assertThat(backup()).isEqualTo(4);
    assertThat(err.toString()).contains("refused: not from there (admin-only)");
    cluster.nodes().forEach(FakeNode::stop);
    assertThat(backup()).isEqualTo(5);
    assertNoFiles();
  }
}
