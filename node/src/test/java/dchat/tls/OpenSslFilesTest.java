package dchat.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads keys and certificates as people make them with openssl, or get them from others. */
@Tag("gate")
class OpenSslFilesTest {
  private static final String HOST = "chat.example.org";

  @TempDir private Path folder;

  @BeforeEach
  void needsOpenssl() throws Exception {
    OpenSsl.require();
  }

  @Test
  void keys_in_old_formats_are_accepted() throws Exception {
    openssl("genrsa -traditional -out rsa.key 2048");
    assertThat(folder.resolve("rsa.key")).content().contains("BEGIN RSA PRIVATE KEY");
    selfSigned("rsa.key", "DNS:" + HOST);
    load(HOST);
    openssl("ecparam -name prime256v1 -genkey -out ec.key");
    assertThat(folder.resolve("ec.key")).content().contains("BEGIN EC PRIVATE KEY");
    selfSigned("ec.key", "DNS:" + HOST);
    load(HOST);
  }

  /** Editors, YAML and environment variables do this to PEM, and some proxies want one file. */
  @Test
  void files_may_be_reformatted_and_contain_other_things() throws Exception {
    openssl("ecparam -name prime256v1 -genkey -out ec.key");
    selfSigned("ec.key", "DNS:" + HOST);
    String certificate = Files.readString(folder.resolve("cert.pem"));
    String both = certificate + Files.readString(folder.resolve("key.pem"));
    for (String text :
        List.of(
            "\uFEFF" + both,
            both.indent(4),
            both.replace("\n", "\r\n"),
            both.replace("\n", " "),
            both.replace("\n", ""),
            certificate.replaceAll("(?m)^", "# ") + both,
            "-----BEGIN DH PARAMETERS-----\nMAA=\n-----END DH PARAMETERS-----\n" + both)) {
      Files.writeString(folder.resolve("cert.pem"), text);
      Files.writeString(folder.resolve("key.pem"), text);
      load(HOST);
    }
  }

  @Test
  void an_encrypted_key_is_refused_with_a_command_that_decrypts_it() throws Exception {
    openssl("genrsa -traditional -out rsa.key 2048");
    selfSigned("rsa.key", "DNS:" + HOST);
    openssl("rsa -traditional -aes256 -passout pass:secret -in rsa.key -out key.pem");
    assertThat(folder.resolve("key.pem")).content().contains("Proc-Type: 4,ENCRYPTED");
    Path key = folder.resolve("key.pem");
    assertThatExceptionOfType(TlsException.class)
        .isThrownBy(() -> load(HOST))
        .withMessage(
            "%s is encrypted; store the key without a password: openssl pkey -in %s -out NEW",
            key, key);
    openssl("pkey -passin pass:secret -in key.pem -out new.pem");
    Files.move(folder.resolve("new.pem"), key, StandardCopyOption.REPLACE_EXISTING);
    load(HOST);
  }

  @Test
  void the_intermediate_certificate_may_come_first() throws Exception {
    openssl("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out ca.key");
    openssl("req -x509 -new -key ca.key -subj /CN=intermediate -out ca.pem");
    openssl("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key.pem");
    Files.writeString(folder.resolve("names"), "subjectAltName = DNS:" + HOST + "\n");
    openssl("req -new -key key.pem -subj /CN=own -out request");
    openssl("x509 -req -in request -CA ca.pem -CAkey ca.key -set_serial 7 -extfile names -out own");
    Files.writeString(
        folder.resolve("cert.pem"),
        Files.readString(folder.resolve("ca.pem")) + Files.readString(folder.resolve("own")));
    load(HOST);
  }

  @Test
  void certificates_that_java_refuses_later_are_refused_at_once() throws Exception {
    openssl("ecparam -name prime256v1 -genkey -out ec.key");
    selfSigned("ec.key", "DNS:10.0.0.1");
    assertRefused("10.0.0.1", " has 10.0.0.1 as a DNS name; it must be an IP address");
    selfSigned("ec.key", "IP:10.0.0.1,IP:fd00::1");
    load("10.0.0.1");
    load("fd00:0:0::1");
    load("[fd00::1]");
    selfSigned("ec.key", "DNS:" + HOST + " -addext keyUsage=critical,keyAgreement");
    assertRefused(HOST, " can't be used: its key usage lacks digitalSignature");
  }

  private void assertRefused(String host, String reason) {
    assertThatExceptionOfType(TlsException.class)
        .isThrownBy(() -> load(host))
        .withMessageContaining(folder.resolve("cert.pem") + reason);
  }

  private void selfSigned(String key, String names) throws Exception {
    openssl(
        "req -x509 -new -key "
            + key
            + " -subj /CN=x -out cert.pem -addext subjectAltName="
            + names);
    Files.copy(folder.resolve(key), folder.resolve("key.pem"), StandardCopyOption.REPLACE_EXISTING);
  }

  private void load(String host) {
    Credentials.load(
        new TlsFiles(folder.resolve("cert.pem"), folder.resolve("key.pem"), Optional.empty()),
        Credentials.Use.CLIENTS,
        host,
        InstantSource.system());
  }

  private void openssl(String arguments) throws Exception {
    OpenSsl.run(folder, "sh", "-c", "cd '" + folder + "' && openssl " + arguments);
  }
}
