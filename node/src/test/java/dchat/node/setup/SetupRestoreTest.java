package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.NodeTls;
import dchat.node.config.FirstStartMarker;
import dchat.process.CapturedLog;
import dchat.storage.ReadOnlyDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore keeps what the machine had, wherever it stops. */
@ResourceLock(value = CapturedLog.TLS, mode = ResourceAccessMode.READ)
@Tag("extended")
@Tag("operations")
class SetupRestoreTest {
  static final String BACKUP = "src/test/resources/compat/68bc6cf.backup";
  private static final String LAST_COPY = "the last copy";

  @TempDir private Path root;
  private Machine machine;

  @BeforeEach
  void create() {
    machine = new Machine(root.resolve("machine"), "one");
  }

  private void configure() throws IOException {
    machine.setup(0, "--name", "chat.example.org");
    machine.configure("# Ours.\r\ndchat.http.max-text-length = 77");
    Files.setPosixFilePermissions(
        machine.etc("dchat.conf"), PosixFilePermissions.fromString("rw-r-----"));
    Files.writeString(Files.createDirectories(machine.data()).resolve("chat.db"), LAST_COPY);
  }

  @Test
  void a_configured_machine_keeps_its_names_and_settings_but_not_its_secrets() throws Exception {
    configure();
    machine.configure("dchat.node.join: \"https://old.test:9000\"");
    String code = machine.code();
    String token = Files.readString(machine.etc("admin-token"));

    assertThat(machine.setup(0, "--restore", BACKUP))
        .contains(
            "--join " + machine.code() + " --name chat.example.org",
            "one.chat.example.org.  300  A",
            "Missing: nightly backups")
        .doesNotContain(code, "Missing: a DNS name");

    assertThat(machine.settings().join()).isEmpty();
    assertThat(machine.settings().clients().maxTextLength()).isEqualTo(77);
    assertThat(machine.etc("dchat.conf")).content().contains("# Ours.");
    assertThat(Files.getPosixFilePermissions(machine.etc("dchat.conf"))).hasSize(3);
    assertThat(machine.etc("admin-token")).content().isNotEqualTo(token);
  }

  @Test
  void a_damaged_backup_or_a_wrong_option_changes_nothing() throws Exception {
    configure();
    Map<Path, String> before = files();
    byte[] bytes = Files.readAllBytes(Path.of(BACKUP));
    bytes[bytes.length / 2] ^= 1;

    machine.setup(1, "--restore", "" + Files.write(root.resolve("damaged"), bytes));
    machine.setup(1, "--restore", "" + root.resolve("missing"));
    machine.setup(1, "--restore", BACKUP, "--cluster-name", "dchat");
    machine.setup(2, "--restore", BACKUP, "--cluster-name", "two words");
    machine.setup(2, "--restore", BACKUP, "--join", machine.code());
    machine.setup(2, "--keep-tokens");

    assertThat(files()).isEqualTo(before);
  }

  @Test
  void settings_that_would_defeat_the_restore_are_refused_before_any_change() throws Exception {
    configure();
    Path token = Files.copy(machine.etc("admin-token"), root.resolve("token"));
    machine.configure("dchat.http.admin-token-file = \"" + token + "\"");
    Map<Path, String> before = files();
    assertThat(machine.setup(1, "--restore", BACKUP)).contains("dchat.http.admin-token-file");
    assertThat(files()).isEqualTo(before);

    machine.configure("dchat.node { observer = true, join = [\"https://old.test:9000\"] }");
    before = files();
    assertThat(machine.setup(1, "--restore", BACKUP)).contains("dchat.node.observer");
    assertThat(files()).isEqualTo(before);
  }

  /** Copies the files between the steps, because an exception would let the command clean up. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_crash_at_any_step_loses_nothing_and_the_command_can_be_repeated(boolean isConfigured)
      throws Exception {
    configure();
    if (!isConfigured) {
      SetupFiles.delete(Optional.of(machine.etc("")));
    }
    Set<String> precious =
        Set.copyOf(files().values().stream().filter(text -> !text.isEmpty()).toList());
    List<Map<Path, String>> crashes = new ArrayList<>();
    machine.afterStep = () -> crashes.add(files());
    machine.setup(0, "--restore", BACKUP);
    machine.afterStep = () -> {};
    List<?> messages = messages();
    assertThat(messages).isNotEmpty();
    assertThat(crashes).hasSize(isConfigured ? 11 : 4);

    for (Map<Path, String> crash : crashes.stream().distinct().toList()) {
      rollBackTo(crash);
      assertThat(crash.values()).containsAll(precious);
      if (Files.exists(machine.etc("dchat.conf")) && !Files.exists(machine.data())) {
        assertThat(FirstStartMarker.isUsedUp(machine.settings()))
            .as("a reboot bootstraps nothing")
            .isTrue();
      }

      machine.setup(0, "--restore", BACKUP);

      assertThat(files().values()).containsAll(precious);
      assertThat(files().keySet()).noneMatch(file -> file.toString().contains(".restoring"));
      assertThat(messages()).isEqualTo(messages);
      assertThat(NodeTls.load(machine.settings(), InstantSource.system()).peers()).isPresent();
      assertThat(JoinCode.parse(machine.code()).cluster())
          .isEqualTo(machine.settings().clusterName());
    }
  }

  private List<?> messages() {
    try (var chat = ReadOnlyDatabase.open(machine.data(), "chat.db")) {
      return chat.rows("SELECT text FROM chat_event");
    }
  }

  private Map<Path, String> files() {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> all = Files.walk(machine.root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return contents;
  }

  private void rollBackTo(Map<Path, String> contents) throws IOException {
    SetupFiles.delete(Optional.of(machine.root));
    for (var file : contents.entrySet()) {
      Files.createDirectories(file.getKey().getParent());
      Files.writeString(file.getKey(), file.getValue(), StandardCharsets.ISO_8859_1);
    }
  }
}
