package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.CapturedLog;
import dchat.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Servers join, lose their disks and are restored, long after the cluster's first day. */
@ResourceLock(value = CapturedLog.TLS, mode = ResourceAccessMode.READ)
@Tag("extended")
@Tag("operations")
class SetupClusterTest {
  private static final String SECRET = "a \"secret\" ${with} #symbols";
  private static final String TOKEN = "the-second-admin-token";

  @TempDir private Path root;
  private final List<Machine> machines = new ArrayList<>();

  private Machine machine(String id) {
    machines.add(new Machine(root.resolve("machine" + machines.size()), id));
    return machines.getLast();
  }

  @AfterEach
  void stop() {
    machines.forEach(Machine::close);
  }

  @Test
  void a_server_joins_with_the_current_token_and_settings() throws Exception {
    Machine one = machine("one");
    Machine two = machine("two");
    one.setup(0);
    Files.writeString(one.etc("admin-token"), TOKEN);
    one.configure(
        """
        dchat.accounts.oidc { issuer = "http://127.0.0.1:%d", client-id = chat }
        dchat.accounts.oidc { client-secret-file = "%s", ca-file = "%s" }
        dchat.http.hooks.allowed-targets = ["https://ci.test"]
        """
            .formatted(
                FreePorts.one(),
                Files.writeString(root.resolve("secret"), SECRET),
                one.etc("ca.pem")));
    one.start();
    String chat = one.awaitChat();
    assertThat(one.await("/v1/cluster/settings", 200, "ci.test"))
        .as("without the join code")
        .doesNotContain("symbols");

    assertThat(two.setup(1, "--join", one.code())).contains("admin token has been replaced");
    two.environment.put("DCHAT_ADMIN_TOKEN", TOKEN);
    assertThat(two.setup(1, "--join", one.code(), "--replace", "noe"))
        .contains("noe isn't a member");
    assertThat(two.setup(1, "--join", one.code(), "--replace", "one"))
        .contains("one is still running");
    assertThat(two.root).doesNotExist();
    assertThat(two.setup(0, "--join", one.code()))
        .contains("Copied from the cluster")
        .doesNotContain("symbols", TOKEN, "Not copied");

    var oidc = two.settings().accounts().oidc().orElseThrow();
    assertThat(oidc.clientSecret()).isEqualTo(SECRET);
    assertThat(oidc.trust()).isPresent();
    two.configure("dchat.http.push.contact = \"mailto:ops@example.org\"");
    two.start();
    assertThat(two.awaitChat()).isEqualTo(chat);
    one.await("/v1/cluster/health", 200, "nodes: dchat.http.push.contact (one versus two).");
  }

  @Test
  void a_server_with_an_empty_disk_waits_until_the_leader_finds_it() throws Exception {
    Machine one = machine("one");
    Machine two = machine("two");
    Machine three = machine("three");
    one.setup(0);
    one.start();
    String chat = one.awaitChat();
    // Both know only the first server.
    two.setup(0, "--join", one.code());
    three.setup(0, "--join", one.code());
    two.start();
    three.start();
    awaitVoters("two", "three");

    for (Machine wiped : List.of(one, two)) {
      stop();
      SetupFiles.delete(Optional.of(wiped.data().getParent()));
      wiped.start();
      wiped.await("/v1/accounts/me", 503, "has lost its data");
      wiped.close();
      wiped.start();
      wiped.await("/messages", 503, "has lost its data");
      for (Machine other : machines) {
        if (other != wiped) {
          other.start();
        }
      }
      assertThat(wiped.awaitChat()).isEqualTo(chat);
      awaitVoters("one", "two");
    }
  }

  private void awaitVoters(String... ids) throws Exception {
    for (Machine machine : machines) {
      machine.awaitChat();
      for (String id : ids) {
        machine.await(
            "/v1/cluster?consistency=linearizable", 200, "\"" + id + "\",\"suffrage\":\"voter\"");
      }
    }
  }

  @Test
  void a_server_does_not_start_a_second_chat_while_its_cluster_works() throws Exception {
    Machine one = machine("one");
    Machine two = machine("two");
    Machine three = machine("three");
    one.setup(0);
    one.start();
    one.awaitChat();
    two.setup(0, "--join", one.code());
    three.setup(0, "--join", one.code());
    two.start();
    three.start();
    awaitVoters("two", "three");
    one.close();
    two.await("/v1/cluster?consistency=linearizable", 200, "");
    two.awaitChat();
    String code = one.code();

    assertThat(one.setup(1, "--restore", SetupRestoreTest.BACKUP)).contains("still works");
    assertThat(one.setup(1, "--start-over")).contains("still works", "systemctl stop dchat");
    assertThat(one.code()).isEqualTo(code);
    assertThat(one.data().resolve("chat.db")).exists();

    one.start();
    one.awaitChat();
    three.close();
    one.await("/v1/cluster?consistency=linearizable", 200, "");
    one.awaitChat();
    SetupFiles.delete(Optional.of(three.data()));
    assertThat(three.setup(1, "--start-over")).as("without its data").contains("still works");
    three.setup(0, "--join", one.code(), "--replace", "three", "--start-over");
  }

  @Test
  void configured_servers_move_to_a_restored_chat() throws Exception {
    Machine one = machine("one");
    Machine two = machine("two");
    one.setup(0);
    one.start();
    String old = one.awaitChat();
    two.setup(0, "--join", one.code());
    two.start();
    two.awaitChat();
    one.close();
    assertThat(two.setup(1, "--restore", SetupRestoreTest.BACKUP)).contains("data folder");
    assertThat(two.settings().clusterName()).as("while its node runs").isEqualTo("chat");
    stop();

    two.setup(0, "--restore", SetupRestoreTest.BACKUP);
    two.start();
    String restored = two.awaitChat();
    assertThat(one.setup(1, "--join", two.code())).contains("--start-over");
    assertThat(one.setup(0, "--join", two.code(), "--start-over")).contains("The old data is in");
    one.start();

    assertThat(one.awaitChat()).isEqualTo(restored).isNotEqualTo(old);
  }
}
