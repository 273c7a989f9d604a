package dchat.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that strict programs accept the certificates of {@code dchat setup}. */
class CertificateAuthorityTest {
  private static final List<String> HOSTS = List.of("10.0.0.1", "chat.example.org", "127.0.0.1");

  private final byte[] secret = CertificateAuthority.newSecret();
  private final CertificateAuthority authority = authority(secret);
  @TempDir private Path folder;

  @Test
  void apple_devices_accept_the_lifetime_of_certificates() throws Exception {
    X509Certificate issued = read(authority.issue("node0", HOSTS).certificate());
    assertThat(life(issued)).isLessThanOrEqualTo(Duration.ofDays(825));
    assertThat(life(read(authority.certificate()))).isGreaterThan(Duration.ofDays(3000));
  }

  @Tag("gate")
  @Test
  void openssl_finds_nothing_wrong_in_strict_mode() throws Exception {
    OpenSsl.require();
    Path ca = Files.writeString(folder.resolve("ca.pem"), authority.certificate());
    String issued = authority.issue("node0", List.of("10.0.0.1", "[fd00::1]")).certificate();
    assertThat(CertificateNames.include(read(issued), "fd00::1")).isTrue();
    Path own = Files.writeString(folder.resolve("own.pem"), issued);
    OpenSsl.verifyStrictly(folder, ca, own);
  }

  @Test
  void a_certificate_is_renewed_long_before_it_ends_and_keeps_its_key() throws Exception {
    String old = authority.issue("node0", HOSTS).certificate();
    Instant end = read(old).getNotAfter().toInstant();
    assertThat(authority.renewed(old, Instant.now())).isEmpty();
    X509Certificate renewed =
        read(authority.renewed(old, end.minus(Duration.ofDays(200))).orElseThrow());
    assertThat(renewed.getPublicKey()).isEqualTo(read(old).getPublicKey());
    assertThat(renewed.getSubjectX500Principal()).isEqualTo(read(old).getSubjectX500Principal());
    assertThat(CertificateNames.of(renewed)).isEqualTo(HOSTS);
    assertThat(authority.renewed(authority.certificate(), end)).isEmpty();
  }

  @Test
  void certificates_of_others_are_left_alone() throws Exception {
    Instant late = Instant.now().plus(Duration.ofDays(4000));
    CertificateAuthority other = authority(CertificateAuthority.newSecret());
    String foreign = other.issue("node0", HOSTS).certificate();
    assertThat(authority.renewed(foreign, late)).isEmpty();
    assertThat(authority.renewed(other.certificate(), late)).isEmpty();
    assertThat(authority.renewed(authority.certificate() + other.certificate(), late)).isEmpty();
  }

  private static CertificateAuthority authority(byte[] secret) {
    try {
      return CertificateAuthority.of("chat CA", secret);
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static Duration life(X509Certificate certificate) {
    return Duration.between(
        certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  private static X509Certificate read(String pem) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
  }
}
