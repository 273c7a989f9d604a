package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.node.Node;
import dchat.node.NodeTls;
import dchat.node.StopReason;
import dchat.node.config.CommandRunner;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.process.Await;
import dchat.process.CapturedLog;
import dchat.process.FreePorts;
import dchat.tls.CertificateAuthority;
import dchat.tls.Credentials;
import dchat.tls.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Sets up the first node of a cluster and the next one, and makes some mistakes. */
@ResourceLock(value = CapturedLog.TLS, mode = ResourceAccessMode.READ)
@Tag("gate")
class SetupCommandTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final List<Node> running = new ArrayList<>();
  private InstantSource clock = InstantSource.system();
  @TempDir private Path root;

  @AfterEach
  void stop() {
    running.forEach(node -> node.stop(new StopReason.Asked("test")));
    running.forEach(Node::awaitEnd);
  }

  private int setup(String folder, String... more) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--config",
                root.resolve(folder).toString(),
                "--data",
                root.resolve(folder + "-data").toString(),
                "--no-start"));
    arguments.addAll(List.of(more));
    for (List<String> option :
        List.of(
            List.of("--address", "127.0.0.1"),
            List.of("--id", folder),
            List.of("--http-port", "" + FreePorts.one()),
            List.of("--raft-port", "" + FreePorts.one()))) {
      if (!arguments.contains(option.getFirst())) {
        arguments.addAll(option);
      }
    }
    return CommandRunner.run(
        "setup",
        new SetupCommand(new PrintStream(out, true, StandardCharsets.UTF_8), clock),
        arguments.toArray(String[]::new),
        new PrintStream(err, true, StandardCharsets.UTF_8));
  }

  private String code() {
    Matcher printed = Pattern.compile("--join (\\S+)").matcher(out.toString());
    assertThat(printed.find()).isTrue();
    return printed.group(1);
  }

  private void assertRefused(String folder, String... words) {
    assertThat(err.toString().lines()).hasSize(1);
    assertThat(err.toString()).contains(words);
    assertThat(root.toFile().list()).noneMatch(name -> name.contains(folder));
  }

  @Test
  void a_machine_that_is_set_up_gets_a_folder_for_backups() throws Exception {
    assertThat(setup("one")).as("%s", err).isZero();
    Path backups = root.resolve("my backups");
    String http = "" + settings("one").http().port();
    String raft = "" + settings("one").raft().port();

    assertThat(setup("one", "--backups", "" + backups, "--http-port", http, "--raft-port", raft))
        .as("%s", err)
        .isZero();
    assertThat(backups.resolve(SetupBackups.MARKER)).exists();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backups)))
        .isEqualTo("rwx------");
    assertThat(out.toString()).contains("dchat backup --into '" + backups + "'");
    assertThat(SetupBackups.of(backups.toString(), List.of()).dropIn(backups.resolve("none")))
        .contains("ReadWritePaths=\"-" + backups + "\"");
  }

  @Test
  void an_unsafe_folder_for_backups_is_refused_before_anything_is_written() {
    for (String folder : List.of("relative", "/", "/mnt/100%", root + "/one-data/backups")) {
      assertThat(setup("one", "--backups", folder)).as(folder).isEqualTo(2);
    }
    assertThat(setup("one", "--backups", root + "/not-mounted/backups")).isEqualTo(1);
    assertThat(err.toString()).contains("not-mounted doesn't exist");
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void an_open_chat_needs_an_invitation_for_its_owner() throws IOException {
    assertThat(setup("one", "--cluster-name", "team", "--open")).as("%s", err).isZero();

    assertThat(settings("one").accounts().firstPolicy().isRegistrationOpen()).isTrue();
    assertThat(settings("one").accounts().invitesOwner()).isTrue();
    assertThat(out.toString()).contains("sudo dchat invite");
  }

  @Test
  void the_configuration_is_valid_and_the_chat_is_closed() throws IOException {
    assertThat(setup("one", "--cluster-name", "team")).as("%s", err).isZero();
    Path folder = root.resolve("one");
    NodeSettings settings = settings("one");
    assertThat(settings.id().value()).isEqualTo("one");
    assertThat(settings.accounts().firstPolicy().values())
        .as("nobody can join the chat without an invitation")
        .containsEntry("guests", "deny")
        .containsEntry("registration", "invite");
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(folder.resolve("node-key.pem"))))
        .isEqualTo("rw-r-----");
    assertThat(Files.readString(folder.resolve("join-command"))).contains(code());
    Credentials.load(
        new TlsFiles(
            folder.resolve("node.pem"),
            folder.resolve("node-key.pem"),
            Optional.of(folder.resolve("ca.pem"))),
        Credentials.Use.PEERS,
        "127.0.0.1",
        InstantSource.system());
  }

  @Test
  void certificates_are_renewed_before_they_end() throws IOException {
    assertThat(setup("one")).as("%s", err).isZero();
    Path certificate = root.resolve("one/node.pem");
    String first = Files.readString(certificate);
    assertThat(setup("one", "--renew")).as("%s", err).isZero();
    assertThat(certificate).hasContent(first);

    clock = InstantSource.offset(clock, Duration.ofDays(700));
    out.reset();
    assertThat(setup("one", "--renew")).as("%s", err).isZero();
    assertThat(out.toString()).isEqualToIgnoringNewLines("Renewed " + certificate);
    assertThat(Files.readString(certificate)).isNotEqualTo(first);
    String second = Files.readString(certificate);

    // Without the package, a running node does the same.
    NodeTls tls = NodeTls.load(settings("one"), clock);
    assertThat(Files.readString(certificate)).isNotEqualTo(second);
    tls.refresh();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(certificate)))
        .isEqualTo("rw-r--r--");
  }

  @Test
  void a_machine_with_a_new_address_gets_a_new_certificate() throws IOException {
    assertThat(setup("one")).as("%s", err).isZero();
    Path config = root.resolve("one/dchat.conf");
    Files.writeString(config, Files.readString(config).replace("127.0.0.1", "127.0.0.9"));

    assertThat(setup("one", "--renew")).as("%s", err).isZero();

    assertThat(NodeTls.load(settings("one"), clock).peers()).isPresent();
    assertThat(SetupRenewal.code(root.resolve("one/join-command")).address())
        .startsWith("127.0.0.9:");
  }

  @Test
  void a_second_setup_leaves_the_first_one_alone() throws IOException {
    setup("one");
    String before = Files.readString(root.resolve("one/dchat.conf"));
    assertThat(setup("one")).isEqualTo(1);
    assertThat(err.toString()).contains("set up already");
    assertThat(root.resolve("one/dchat.conf")).hasContent(before);
  }

  @Test
  void a_mistyped_join_code_is_refused_before_anything_is_written() {
    setup("one");
    String code = code();
    String wrong =
        code.substring(0, 20) + (code.charAt(20) == 'A' ? 'B' : 'A') + code.substring(21);
    assertThat(setup("two", "--join", wrong)).isEqualTo(1);
    assertRefused("two", "incomplete or mistyped");
  }

  @Test
  void a_join_code_that_a_mail_has_wrapped_is_put_together() {
    setup("one");
    String code = code();
    assertThat(JoinCode.parse(code.substring(0, 40) + "\n  " + code.substring(40)).text())
        .isEqualTo(code);
    assertThat(setup("two", "--join", code.substring(0, 40), code.substring(40))).isEqualTo(1);
    assertRefused("two", "doesn't answer");
  }

  @Test
  void a_line_of_a_wrapped_join_code_may_look_like_an_option() {
    byte[] secret = new byte[CertificateAuthority.SECRET_BYTES];
    byte[] dashes = Base64.getUrlDecoder().decode("-hA--A--");
    // After the code's first two bytes, this is at a boundary of Base64.
    System.arraycopy(dashes, 0, secret, 1, dashes.length);
    String code = new JoinCode("chat", secret, "127.0.0.1:" + FreePorts.one(), false).text();

    for (String start : List.of("-h", "--A", "-A")) {
      int wrap = code.indexOf(start);
      err.reset();
      assertThat(setup("two", "--join", code.substring(0, wrap), code.substring(wrap)))
          .as("%s", err)
          .isEqualTo(1);
      assertRefused("two", "doesn't answer");
    }
    err.reset();
    assertThat(setup("two", "--join", code, "--adress")).isEqualTo(2);
    assertRefused("two", "Unknown option: '--adress'");
  }

  @Test
  void a_busy_port_and_a_foreign_address_are_reported() throws IOException {
    try (ServerSocket busy = new ServerSocket(0)) {
      String port = Integer.toString(busy.getLocalPort());
      assertThat(setup("one", "--http-port", port)).isEqualTo(1);
      assertRefused("one", "Port " + port + " is in use", "--http-port");
    }
    err.reset();
    assertThat(setup("one", "--address", "192.0.2.1")).isEqualTo(1);
    assertRefused("one", "isn't an address of this machine", "--nat");
  }

  @Test
  void the_next_machine_joins_a_closed_and_encrypted_cluster() throws Exception {
    List<Integer> ports = FreePorts.take(4);
    assertThat(setup("one", ports(ports.get(0), ports.get(1)))).as("%s", err).isZero();
    String code = code();
    start("one");
    clock = InstantSource.offset(InstantSource.system(), Duration.ofHours(-1));
    assertThat(setup("two", join(code, ports))).isEqualTo(1);
    assertRefused("two", "clock is", "minutes behind that of 127.0.0.1");

    err.reset();
    clock = InstantSource.system();
    assertThat(setup("two", join(code, ports))).as("%s", err).isZero();
    start("two");
    assertThat(setup("two-again", join(code, ports, "--id", "two"))).isEqualTo(1);
  }

  private static String[] ports(int http, int raft) {
    return new String[] {"--http-port", "" + http, "--raft-port", "" + raft};
  }

  private static String[] join(String code, List<Integer> ports, String... more) {
    List<String> arguments = new ArrayList<>(List.of("--join", code));
    arguments.addAll(List.of(ports(ports.get(2), ports.get(3))));
    arguments.addAll(List.of(more));
    return arguments.toArray(String[]::new);
  }

  /** Starts the node and waits until it is a voter. */
  private void start(String folder) throws GeneralSecurityException {
    Node node = Node.start(settings(folder));
    running.add(node);
    try (SetupPeer peer = new SetupPeer(JoinCode.parse(code()))) {
      URI url = URI.create("https://127.0.0.1:" + settings(folder).http().port());
      Await.until(folder + " is ready", Duration.ofSeconds(60), () -> peer.isReady(url));
    }
  }

  private NodeSettings settings(String folder) {
    return NodeSettings.from(
        NodeConfig.load(
            Optional.of(root.resolve(folder).resolve("dchat.conf")), ConfigFactory.empty()));
  }
}
