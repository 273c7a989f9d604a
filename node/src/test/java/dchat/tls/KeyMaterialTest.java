package dchat.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509ExtendedKeyManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a failover, all clients of a node shake hands with the others at once. */
class KeyMaterialTest {
  @Test
  void a_handshake_does_not_decrypt_the_key_again(@TempDir Path folder) throws Exception {
    var issued =
        CertificateAuthority.of("test", CertificateAuthority.newSecret()).issue("a", List.of("a"));
    Path file = Files.writeString(folder.resolve("both.pem"), issued.key() + issued.certificate());
    var files = new TlsFiles(file, file, Optional.empty());
    X509ExtendedKeyManager keys =
        KeyMaterial.of(files, files.read(), Credentials.Use.CLIENTS, "a", Instant.now())
            .keyManager();

    assertThat(keyOfAHandshake(keys)).isNotNull().isSameAs(keyOfAHandshake(keys));
  }

  private static PrivateKey keyOfAHandshake(X509ExtendedKeyManager keys) {
    return keys.getPrivateKey(keys.chooseEngineServerAlias("EC", null, null));
  }
}
