package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.api.AdminToken;
import dchat.node.SingleNode;
import dchat.process.CapturedLog;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A backup has e-mail addresses, but not the settings that are needed to write to them. */
@ResourceLock(value = CapturedLog.TLS, mode = ResourceAccessMode.READ)
@Tag("extended")
@Tag("operations")
class RestoredMailTest {
  /** Has one confirmed address, and one that isn't. */
  private static final String BACKUP = "src/test/resources/compat/d384a2b.incremental";

  private static final String MISSING = "Missing: e-mail (dchat.mail). Confirmed addresses: 1";
  private static final String WARNING = "e-mail isn't configured";

  @TempDir private Path root;

  @Test
  void the_restore_names_mail_settings_that_are_missing() throws Exception {
    var machine = new Machine(root, "one");
    assertThat(machine.setup(0, "--restore", SetupRestoreTest.BACKUP)).doesNotContain("e-mail");
    assertThat(machine.setup(0, "--restore", BACKUP, "--name", "chat.example.org"))
        .contains(MISSING);
    machine.configure("dchat.mail { host = smtp.test, from = \"chat@example.org\" }");
    assertThat(machine.setup(0, "--restore", BACKUP)).doesNotContain("Missing: e-mail");
    machine.configure("dchat.mail.host = none");
    assertThat(machine.setup(0, "--restore", BACKUP)).doesNotContain("Missing: e-mail");
  }

  @Test
  void the_health_warns_until_mail_is_turned_off_on_purpose() throws Exception {
    var machine = new Machine(root, "one");
    machine.setup(0, "--restore", BACKUP);
    assertThat(health(machine, "")).contains(WARNING);
    assertThat(health(machine, "none")).doesNotContain(WARNING);
  }

  private static String health(Machine machine, String host) throws Exception {
    var settings =
        Map.of(
            "dchat.node.cluster-name", machine.settings().clusterName(), "dchat.mail.host", host);
    try (var node = new SingleNode(machine.data(), settings)) {
      return node.get(AdminToken.keptIn(machine.data()).text(), "/v1/cluster/health");
    }
  }
}
