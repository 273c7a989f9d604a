package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.Main;
import dchat.client.fake.FakeCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each node requires the admin token from its own data folder. */
class AdminTokenTest {
  private final FakeCluster cluster = new FakeCluster(2);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path folder;

  @BeforeEach
  void createTokens() throws IOException {
    for (int i = 0; i < 2; i++) {
      Files.createDirectory(folder.resolve("node" + i));
      Files.writeString(tokenFile(i), token(i) + "\n");
      cluster.node(i).requireAdminToken(tokenFile(i));
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Path tokenFile(int node) {
    return folder.resolve("node" + node).resolve("admin-token");
  }

  private static String token(int node) {
    return Integer.toString(node).repeat(43);
  }

  private int removeMember(String... more) {
    String line = "cluster remove node1 --timeout 5 --node " + follower();
    return dchat((line + " " + String.join(" ", more)).strip().split(" "));
  }

  private URI follower() {
    return cluster.node(1).url();
  }

  private int dchat(String... args) {
    return Main.run(new PrintWriter(out), new PrintWriter(err), args);
  }

  @Test
  void a_redirected_change_uses_the_token_of_each_node() {
    assertThat(removeMember()).as("%s", err).isZero();
    assertThat(cluster.node(1).authorizations()).containsExactly("", "Bearer " + token(1));
    assertThat(cluster.node(0).authorizations()).containsExactly("", "Bearer " + token(0));
  }

  @Test
  void a_node_can_be_added_to_a_cluster_without_guests() {
    for (int i = 0; i < 2; i++) {
      cluster.node(i).requireToken(token(i));
    }
    String line = "cluster add node1 --raft localhost:7001 --timeout 5 --node " + follower();
    assertThat(dchat(line.split(" "))).as("%s", err).isZero();
    assertThat(out.toString()).startsWith("node1 is now a voter");
  }

  @Test
  void the_state_of_a_cluster_without_guests_is_shown_to_administrators() throws IOException {
    for (int i = 0; i < 2; i++) {
      cluster.node(i).requireToken(token(i));
    }
    assertThat(dchat("cluster", "status", "--node", follower().toString())).as("%s", err).isZero();
    assertThat(out.toString()).contains("node0", "node1");
    Path given = Files.writeString(folder.resolve("given"), "wrong");
    String[] wrong = {"cluster", "status", "--admin-token-file", given.toString(), "--node"};
    assertThat(
            dchat(
                Stream.concat(Stream.of(wrong), Stream.of("" + follower())).toArray(String[]::new)))
        .isEqualTo(5);
    assertThat(err.toString()).contains("doesn't accept this admin token");
  }

  @Test
  void a_token_file_from_an_editor_of_windows_is_read() throws IOException {
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Path given = folder.resolve("given");
      Files.write(given, ("\ufeff" + token(0) + "\r\n").getBytes(charset));
      String line = "cluster remove node1 --admin-token-file " + given + " --node ";
      assertThat(dchat((line + cluster.node(0).url()).split(" "))).as("%s", err).isZero();
    }
  }

  @Test
  void a_backup_uses_the_token_of_its_node() throws Exception {
    byte[] content = "DChat backup 1\n".getBytes(StandardCharsets.US_ASCII);
    byte[] sum = MessageDigest.getInstance("SHA-256").digest(content);
    cluster.setBackup(
        ByteBuffer.allocate(content.length + sum.length).put(content).put(sum).array());
    String file = folder.resolve("chat.backup").toString();
    assertThat(dchat("backup", "--node", follower().toString(), file)).as("%s", err).isZero();
    assertThat(cluster.node(1).authorizations()).containsExactly("", "Bearer " + token(1));
  }

  @Test
  void a_token_from_the_user_is_the_only_one_sent() throws IOException {
    Path given = Files.writeString(folder.resolve("given"), "mine");
    assertThat(removeMember("--admin-token-file", given.toString())).isEqualTo(4);
    assertThat(cluster.node(1).authorizations()).containsExactly("Bearer mine");
    assertThat(err.toString()).contains("This takes the admin token.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "short", "two lines\n", "root:x:0:0:root:/root:/bin/bash:0123456789012"})
  void other_content_of_the_token_file_is_never_sent(String content) throws IOException {
    Files.writeString(tokenFile(1), content);
    assertThat(removeMember()).isEqualTo(4);
    assertThat(cluster.node(1).authorizations()).containsExactly("");
    assertThat(err.toString()).contains(tokenFile(1) + " doesn't contain an admin token");
  }

  @Test
  void no_other_file_is_read() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), token(1));
    cluster.node(1).requireAdminToken(secret);
    assertThat(removeMember()).isEqualTo(4);
    Files.delete(tokenFile(1));
    Files.createSymbolicLink(tokenFile(1), secret);
    cluster.node(1).requireAdminToken(tokenFile(1));
    assertThat(removeMember()).isEqualTo(4);
    assertThat(cluster.node(1).authorizations()).containsExactly("", "");
  }

  @Test
  void an_unreadable_token_file_is_reported_with_instructions() throws IOException {
    Files.delete(tokenFile(1));
    assertThat(removeMember()).isEqualTo(4);
    assertThat(err.toString())
        .contains("can't read " + tokenFile(1))
        .contains("Run this as the user that runs the node, or use --admin-token-file.");
  }
}
