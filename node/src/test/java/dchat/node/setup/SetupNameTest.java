package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.NodeTls;
import dchat.node.config.CommandRunner;
import dchat.node.config.NodeSettings;
import dchat.process.CapturedLog;
import dchat.process.FreePorts;
import dchat.tls.Authority;
import dchat.tls.Authority.Options;
import dchat.tls.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Gives a chat one name for all its machines. */
@ResourceLock(value = CapturedLog.TLS, mode = ResourceAccessMode.READ)
class SetupNameTest {
  private static final String NAME = "chat.example.org";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final InstantSource clock = InstantSource.system();
  private final int http = FreePorts.one();
  private final int raft = FreePorts.one();
  @TempDir private Path root;

  private int setup(String... more) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--config",
                root.resolve("etc").toString(),
                "--data",
                root.resolve("data").toString()));
    arguments.addAll(List.of("--no-start", "--address", "127.0.0.1", "--id", "one"));
    arguments.addAll(List.of("--http-port", "" + http, "--raft-port", "" + raft));
    arguments.addAll(List.of(more));
    out.reset();
    err.reset();
    return CommandRunner.run(
        "setup",
        new SetupCommand(new PrintStream(out, true, StandardCharsets.UTF_8), clock),
        arguments.toArray(String[]::new),
        new PrintStream(err, true, StandardCharsets.UTF_8));
  }

  private NodeSettings settings() {
    return SetupName.settings(root.resolve("etc/dchat.conf"));
  }

  private TlsFiles issue(String host, Instant expires) throws Exception {
    return new Authority("a public CA")
        .issue(
            root.resolve("public ones"), "chat", Options.defaults().hosts(host).expires(expires));
  }

  @Test
  void without_a_certificate_the_nodes_own_one_includes_the_name() throws Exception {
    assertThat(setup("--name", "Chat.Example.org")).as("%s", err).isZero();
    assertThat(settings().clients().publicHost()).contains(NAME + ":" + http);
    assertThat(SetupName.of(NAME, Optional.empty(), Optional.empty(), clock).url(443))
        .isEqualTo("https://chat.example.org");
    assertThat(settings().clients().forward()).isTrue();
    assertThat(out.toString()).containsPattern("--join \\S+ --name " + NAME);
    // This refuses a certificate for other names.
    SetupName.of(NAME, path("node.pem"), path("node-key.pem"), clock);
  }

  @Test
  void a_node_that_runs_already_gets_a_name_and_later_new_certificates() throws Exception {
    assertThat(setup()).as("%s", err).isZero();
    String command = Files.readString(root.resolve("etc/join-command")).strip();
    TlsFiles files = issue(NAME, Instant.now().plus(Duration.ofDays(50)));
    String[] options = {
      "--name", NAME, "--certificate", "" + files.certificate(), "--key", "" + files.key()
    };
    assertThat(setup(options)).as("%s", err).isZero();
    assertThat(out.toString()).contains("one is configured for https://chat.example.org:" + http);
    assertThat(settings().clients().publicHost()).contains(NAME + ":" + http);
    assertThat(NodeTls.load(settings(), clock).clients()).isPresent();
    assertThat(root.resolve("etc/join-command"))
        .content()
        .startsWith(command + " --name chat.example.org --certificate '" + files.certificate());

    issue(NAME, Instant.now().plus(Duration.ofDays(90)));
    assertThat(setup(options)).as("%s", err).isZero();
    assertThat(out.toString())
        .isEqualToIgnoringNewLines(
            "The node uses this certificate, within ten seconds if it is new.");
    assertThat(root.resolve("etc/name.pem")).hasSameTextualContentAs(files.certificate());
  }

  @Test
  void a_certificate_that_browsers_would_refuse_changes_nothing() throws Exception {
    assertThat(setup()).as("%s", err).isZero();
    TlsFiles other = issue("mail.example.org", Instant.now().plus(Duration.ofDays(50)));
    assertRefused(other, "is for mail.example.org, not for chat.example.org");
    assertRefused(
        issue(NAME, Instant.now().minus(Duration.ofDays(1))), "the certificate expired at");
    assertThat(setup("--name", "https://chat.example.org")).isEqualTo(2);
    assertThat(err.toString()).contains("isn't a host name such as chat.example.org");
    assertThat(setup("--certificate", "" + other.certificate())).isEqualTo(2);
    assertThat(root.resolve("etc").toFile().list()).noneMatch(file -> file.startsWith("name"));
  }

  private void assertRefused(TlsFiles files, String reason) {
    assertThat(
            setup(
                "--name",
                NAME,
                "--certificate",
                "" + files.certificate(),
                "--key",
                "" + files.key()))
        .isEqualTo(2);
    assertThat(err.toString().lines()).singleElement().asString().contains(reason);
  }

  private Optional<Path> path(String file) {
    return Optional.of(root.resolve("etc").resolve(file));
  }
}
