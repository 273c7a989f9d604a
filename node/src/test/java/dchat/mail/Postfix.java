package dchat.mail;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.mail.TestMailServer.Received;
import dchat.process.FreePorts;
import dchat.tls.Authority;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Debian's Postfix on loopback, with all its files in one folder. It has one mailbox, and neither
 * an SMTP client nor DNS lookups, so no mail can leave.
 */
final class Postfix implements AutoCloseable {
  static final String MAILBOX = "ann@example.org";

  private static final String MASTER = "/usr/lib/postfix/sbin/master";
  private static final String SASLPASSWD = "/usr/sbin/saslpasswd2";
  private static final String PASSWORD = "sieben blaue Vögel";

  private static final String MAIN =
      """
      compatibility_level = 3.6
      queue_directory = $config_directory/queue
      data_directory = $config_directory/data
      maillog_file = /dev/stdout
      myhostname = mail.test
      inet_interfaces = 127.0.0.1
      inet_protocols = ipv4
      mynetworks =
      mydestination =
      alias_maps =
      default_transport = error
      relay_transport = error
      smtpd_peername_lookup = no
      smtpd_client_event_limit_exceptions = static:all
      # Each connection gets a new process, which reads the rules again.
      max_use = 1
      virtual_mailbox_domains = example.org
      virtual_mailbox_base = $config_directory/mail
      virtual_mailbox_maps = inline:{ann@example.org=ann/, chat@example.org=chat/}
      virtual_uid_maps = static:65534
      virtual_gid_maps = static:65534
      smtpd_tls_cert_file = %s
      smtpd_tls_key_file = %s
      smtpd_tls_security_level = encrypt
      smtpd_sasl_auth_enable = yes
      smtpd_sasl_local_domain = mail.test
      cyrus_sasl_config_path = $config_directory/sasl
      smtpd_client_restrictions = permit_sasl_authenticated, reject
      smtpd_helo_restrictions = reject_invalid_helo_hostname, reject_non_fqdn_helo_hostname
      smtpd_sender_restrictions = reject_unlisted_sender
      smtpd_relay_restrictions = reject_unauth_destination
      smtpd_recipient_restrictions = check_recipient_access texthash:$config_directory/rules
      """;

  private static final String SERVICES =
      """
      127.0.0.1:%d inet n - n - - smtpd
      127.0.0.1:%d inet n - n - - smtpd -o smtpd_tls_wrappermode=yes
      cleanup unix n - n - 0 cleanup
      qmgr unix n - n 300 1 qmgr
      tlsmgr unix - - n - 1 tlsmgr
      rewrite unix - - n - - trivial-rewrite
      proxymap unix - - n - - proxymap
      virtual unix - n n - - virtual
      postlog unix-dgram n - n - 1 postlogd
      """;

  private final int startTlsPort = FreePorts.one();
  private final int implicitTlsPort = FreePorts.one();
  private final Path folder;
  private final Process master;

  Postfix(Path folder) throws Exception {
    assumeTrue(
        Stream.of(MASTER, SASLPASSWD).map(Path::of).allMatch(Files::isExecutable)
            && System.getProperty("user.name").equals("root"),
        "needs root, and the packages postfix, sasl2-bin and libsasl2-modules");
    this.folder = folder;
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    TlsFiles keys = new Authority("mail").issue(folder, "mail");
    Files.writeString(folder.resolve("main.cf"), MAIN.formatted(keys.certificate(), keys.key()));
    Files.writeString(
        folder.resolve("master.cf"), SERVICES.formatted(startTlsPort, implicitTlsPort));
    Files.createDirectories(folder.resolve("queue/pid"));
    for (String queue : List.of("private", "public", "incoming", "active", "deferred", "hold")) {
      giveTo("postfix", Files.createDirectories(folder.resolve("queue").resolve(queue)));
    }
    giveTo("postfix", Files.createDirectories(folder.resolve("data")));
    giveTo("nobody", Files.createDirectories(folder.resolve("mail")));
    addUser();
    answer("DUNNO");
    master =
        new ProcessBuilder(MASTER, "-s", "-c", folder.toString()).redirectErrorStream(true).start();
    awaitLog("daemon started");
  }

  int port(boolean implicitTls) {
    return implicitTls ? implicitTlsPort : startTlsPort;
  }

  /** Returns the settings under {@code dchat.mail} that this server needs, besides its port. */
  Map<String, String> settings() {
    return Map.of(
        "user", "dchat", "password", PASSWORD, "ca-file", folder.resolve("ca.pem").toString());
  }

  /** Sets what happens to mail for {@link #MAILBOX}, as an action of access(5). */
  void answer(String action) throws IOException {
    Files.writeString(folder.resolve("rules"), MAILBOX + " " + action + "\n");
  }

  /** Waits for a delivery, and returns the only mail in the mailbox. */
  Received delivered() throws IOException {
    awaitLog("status=sent");
    try (Stream<Path> files = Files.list(folder.resolve("mail/ann/new"))) {
      List<Path> mails = files.toList();
      assertThat(mails).hasSize(1);
      return Received.of(MAILBOX, Files.readAllBytes(mails.getFirst()));
    }
  }

  @Override
  public void close() {
    master.destroy();
    master.onExit().join();
  }

  private void addUser() throws IOException, InterruptedException {
    Path users = folder.resolve("users");
    Files.writeString(
        Files.createDirectories(folder.resolve("sasl")).resolve("smtpd.conf"),
        "mech_list: PLAIN LOGIN\nsasldb_path: " + users + "\n");
    Process adding =
        new ProcessBuilder(
                SASLPASSWD, "-p", "-c", "-f", users.toString(), "-u", "mail.test", "dchat")
            .start();
    try (var input = adding.getOutputStream()) {
      input.write(PASSWORD.getBytes(UTF_8));
    }
    assertThat(adding.waitFor()).isZero();
    giveTo("postfix", users);
  }

  private void awaitLog(String text) {
    assertThat(
            master
                .inputReader()
                .lines()
                .peek(System.out::println)
                .filter(line -> line.contains(text) || line.contains("fatal:"))
                .findFirst())
        .get()
        .asString()
        .contains(text);
  }

  private static void giveTo(String user, Path file) throws IOException {
    Files.setOwner(
        file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user));
  }
}
