package dchat.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.NodeTls;
import dchat.node.config.CommandRunner;
import dchat.node.config.NodeSettings;
import dchat.node.config.OwnAddress;
import dchat.process.CapturedLog;
import dchat.process.FreePorts;
import dchat.tls.Authority;
import dchat.tls.Authority.Options;
import dchat.tls.Credentials;
import dchat.tls.Credentials.Use;
import dchat.tls.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives a chat one name for all its machines. */
@ResourceLock(value = CapturedLog.TLS, mode = ResourceAccessMode.READ)
@Tag("gate")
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
    arguments.addAll(List.of(more));
    arguments.add("--no-start");
    Map.of("--address", "127.0.0.1", "--id", "one", "--http-port", http, "--raft-port", raft)
        .forEach(
            (option, value) -> {
              if (!arguments.contains(option)) {
                arguments.addAll(List.of(option, "" + value));
              }
            });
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
    assertThat(SetupName.of(settings()).orElseThrow().url(443))
        .isEqualTo("https://chat.example.org");
    assertThat(settings().clients().forward()).isTrue();
    assertThat(out.toString()).containsPattern("--join \\S+ --name " + NAME);
    // This refuses a certificate for other names.
    var own = new TlsFiles(path("node.pem"), path("node-key.pem"), Optional.empty());
    assertThat(
            Credentials.load(own, Use.CLIENTS, NAME, clock)
                .presentsOneCertificateFor(NAME, "one." + NAME))
        .isTrue();
  }

  @Test
  void behind_a_proxy_people_use_its_port_and_further_machines_trust_it() throws Exception {
    assertThat(setup("--name", NAME, "--proxy", " Apache2", "--proxy-address", "10.0.0.5"))
        .as("%s", err)
        .isZero();
    assertThat(out.toString())
        .contains("<VirtualHost *:443>", "BalancerMember https://127.0.0.1:" + http)
        .contains("--name " + NAME + " --proxy apache --proxy-address 10.0.0.5\n")
        .doesNotContain("DNS records");
    assertThat(settings().clients().publicHost()).contains(NAME);
    assertThat(settings().clients().hasNoNodeHost()).isTrue();
    assertThat(settings().clients().trustedProxies())
        .anyMatch(proxy -> proxy.contains(new byte[] {10, 0, 0, 5}));

    assertThat(setup("--name", "talk.example.org")).as("%s", err).isZero();
    assertThat(out.toString()).contains("ServerName talk.example.org", "on 10.0.0.5");
    assertThat(setup("--proxy", "apache")).as("%s", err).isZero();
    assertThat(out.toString()).as("nothing changes").startsWith("Put these lines");

    assertThat(setup("--proxy", "off")).as("%s", err).isZero();
    assertThat(settings().clients().publicHost()).contains("talk.example.org:" + http);
    assertThat(settings().clients().trustedProxies()).isEmpty();
    assertThat(out.toString()).contains("one.talk.example.org.");
    assertThat(root.resolve("etc/join-command")).content().doesNotContain("--proxy");
  }

  @ParameterizedTest
  @CsvSource({"172.18.0.0/16, 172.18.3.4, 172.19.0.1", "fd00:1::/64, fd00:1::7, fd00:2::7"})
  void a_proxy_whose_address_changes_is_trusted_by_its_network(
      String network, String inside, String outside) throws Exception {
    assertThat(setup("--name", NAME, "--proxy", "caddy", "--proxy-address", network))
        .as("%s", err)
        .isZero();
    assertThat(out.toString()).contains("on the proxy's machine", "--proxy-address " + network);
    assertThat(setup("--proxy", "nginx")).as("%s", err).isZero();
    assertThat(settings().clients().isProxy(InetAddress.getByName(inside))).isTrue();
    assertThat(settings().clients().isProxy(InetAddress.getByName(outside))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "--name chat.example.org --proxy caddy --proxy-address 10.0.0.0/33, isn't an address",
    "--name chat.example.org --proxy caddy --proxy-address 0.0.0.0/0, could forge",
    "--name chat.example.org --proxy caddy --proxy-address 203.0.0.0/8, could forge",
    "--name chat.example.org --proxy caddy --proxy-address 10.0.0.30/24, the address alone",
    "--proxy caddy, need --name",
    "--name chat.example.org --proxy traefik, adapt its lines",
    "--name chat.example.org --proxy caddy --acme, --proxy off",
    "--name chat.example.org --proxy-port 8443, need --proxy",
    "--name chat.example.org --proxy caddy --proxy-port 0, 1 to 65535",
    "--name chat.example.org --proxy caddy --http-port 443, The proxy needs port 443"
  })
  void wrong_options_for_a_proxy_change_nothing(String options, String why) {
    assertThat(setup(options.split(" "))).isEqualTo(2);
    assertThat(err.toString()).contains(why);
    assertThat(root.resolve("etc")).doesNotExist();
  }

  @Test
  void a_node_behind_nat_doesnt_warn_about_its_address() {
    assertThat(setup("--address", "203.0.113.77", "--nat")).as("%s", err).isZero();
    assertThat(OwnAddress.warning(settings())).isEmpty();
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

  @Test
  void another_port_keeps_the_certificate_and_the_former_port() throws Exception {
    TlsFiles files = issue(NAME, Instant.now().plus(Duration.ofDays(50)));
    setup("--name", NAME, "--certificate", "" + files.certificate(), "--key", "" + files.key());
    int port = FreePorts.one();

    assertThat(setup("--http-port", "" + port)).as("%s", err).isZero();

    assertThat(settings().http().port()).isEqualTo(port);
    assertThat(settings().clients().formerPort()).isEqualTo(http);
    assertThat(settings().clients().publicHost()).contains(NAME + ":" + port);
    assertThat(SetupName.of(settings()).orElseThrow().files()).isPresent();
    assertThat(path("client.env")).content().contains(":" + port);
    assertThat(path("join-command")).content().contains("" + files.certificate());
    assertThat(SetupRenewal.code(path("join-command")).address()).endsWith(":" + port);

    String names = Files.readString(path("name.conf"));
    Files.writeString(path("name.conf"), names.replace("former-port = " + http, "former-port = 0"));
    assertThat(setup("--name", NAME, "--http-port", "" + port)).as("%s", err).isZero();
    assertThat(settings().http().port()).as("without the former port").isEqualTo(port);
  }

  @Test
  void a_forgotten_cron_job_does_not_turn_automatic_certificates_off() throws Exception {
    assertThat(setup("--name", NAME)).as("%s", err).isZero();
    String acme = "acme { url = \"https://ca.test/dir\", accept-terms = yes, folder = keys }";
    Files.writeString(path("name.conf"), "dchat.http." + acme, StandardOpenOption.APPEND);
    TlsFiles files = issue(NAME, Instant.now().plus(Duration.ofDays(50)));

    assertRefused(files, "Delete the cron job");
    assertThat(setup("--no-acme")).as("%s", err).isZero();
    assertThat(out.toString()).contains("Browsers will show a warning");
    assertThat(SetupName.of(settings()).orElseThrow().acme()).isEmpty();
  }

  @Test
  void a_new_name_and_a_retry_keep_the_ca() throws Exception {
    assertThat(setup("--name", NAME)).as("%s", err).isZero();
    String acme = "acme { url = \"https://ca.test/dir\", accept-terms = yes, folder = keys }";
    Files.writeString(path("name.conf"), "dchat.http." + acme, StandardOpenOption.APPEND);

    assertThat(setup("--name", "talk.example.org")).as("%s", err).isZero();
    assertThat(out.toString()).contains(NAME + " no longer works", "webhooks");
    assertThat(path("name.conf")).content().contains("https://ca.test/dir");

    assertThat(setup("--acme")).as("%s", err).isZero();
    assertThat(path("name.conf")).content().contains("https://ca.test/dir");
  }

  @Test
  void the_address_in_the_cluster_cannot_get_a_public_certificate() {
    String address = "one." + NAME;

    assertThat(setup("--address", address, "--name", NAME, "--acme", "--accept-terms"))
        .isEqualTo(2);

    assertThat(err.toString()).contains(address + " is this node's address in the cluster");
  }

  @Test
  void a_node_name_stays_until_another_is_given_and_must_be_in_the_certificate() throws Exception {
    assertThat(setup("--name", NAME, "--node-name", "Berlin.example.org.")).isZero();
    assertThat(out.toString()).contains("berlin.example.org.  300  A  127.0.0.1");
    assertThat(setup("--name", NAME)).as("%s", err).isZero();
    assertThat(settings().clients().nodeHost()).isEqualTo("berlin.example.org:" + http);

    assertRefused(
        issue(NAME, Instant.now().plus(Duration.ofDays(9))), "not for berlin.example.org");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--address 127.0.0.2 | --address can't change",
        "--id two | --id can't change",
        "--raft-port 1 | --raft-port can't change",
        "--cluster-name other | --cluster-name can't change",
        "--open | --open can't change",
        "--renew | --renew can't be combined",
        "--http-port 70000 | must be 1 to 65535",
        "--accept-terms | needs --acme",
        "--node-name chat.example.org | must differ",
        "--acme-url http://127.0.0.1:1/dir | must be a URL such as https://",
        "--acme-url https://127.0.0.1:1/dir | add --accept-terms"
      })
  void no_option_is_ignored(String options, String reason) {
    assertThat(setup()).as("%s", err).isZero();

    assertThat(setup(("--name " + NAME + " " + options).split(" "))).isEqualTo(2);

    assertThat(err.toString()).contains(reason);
    assertThat(path("name.conf")).doesNotExist();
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

  private Path path(String file) {
    return root.resolve("etc").resolve(file);
  }
}
