package dchat.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * Reads PEM, the format used by openssl, Kubernetes and certificate authorities. Bouncy Castle's
 * parser misses blocks that are indented, on one line or after a byte-order mark, and loading it
 * would delay each start.
 */
final class Pem {
  /** Type, headers (of encrypted keys in an old format), and content. */
  private static final Pattern BLOCK =
      Pattern.compile(
          "-----BEGIN ([A-Z0-9 ]+)-----((?:\\s*[A-Za-z-]+:.*)*)([A-Za-z0-9+/=\\s]*)-----END"
              + " \\1-----");

  private static final String PKCS8 = "PRIVATE KEY";

  private Pem() {}

  /**
   * @param file the source of the text, for messages
   * @return at least one certificate, in the order of the text
   * @throws TlsException if there is none, or one that can't be read
   */
  static List<X509Certificate> certificates(String text, Path file) {
    List<X509Certificate> certificates =
        BLOCK
            .matcher(text)
            .results()
            .filter(block -> block.group(1).equals("CERTIFICATE"))
            .map(block -> certificate(block, file))
            .toList();
    if (certificates.isEmpty()) {
      throw new TlsException(file + " has no certificate in PEM");
    }
    return certificates;
  }

  private static X509Certificate certificate(MatchResult block, Path file) {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(decode(block)));
    } catch (CertificateException | IllegalArgumentException e) {
      throw new TlsException(file + " has a certificate that can't be read", e);
    }
  }

  /**
   * @param owner the public key it belongs to, which decides the algorithm
   * @throws TlsException if there is no such key
   */
  static PrivateKey key(String text, Path file, PublicKey owner) {
    Matcher block = BLOCK.matcher(text);
    while (block.find()) {
      String type = block.group(1);
      if (type.startsWith("ENCRYPTED") || block.group(2).contains("ENCRYPTED")) {
        throw new TlsException(
            "%s is encrypted; store the key without a password: openssl pkey -in %s -out NEW"
                .formatted(file, file));
      }
      if (type.equals(PKCS8) || type.endsWith(" " + PKCS8)) {
        return key(block, file, owner);
      }
    }
    throw new TlsException(file + " has no private key in PEM");
  }

  private static PrivateKey key(MatchResult block, Path file, PublicKey owner) {
    try {
      byte[] pkcs8 = block.group(1).equals(PKCS8) ? decode(block) : wrapped(decode(block), owner);
      return KeyFactory.getInstance(owner.getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (InvalidKeySpecException e) {
      throw new TlsException(
          "%s isn't an %s key like the one in its certificate"
              .formatted(file, owner.getAlgorithm()),
          e);
    } catch (IOException | NoSuchAlgorithmException | IllegalArgumentException e) {
      throw new TlsException(file + " has a private key that can't be read", e);
    }
  }

  /** Adds the algorithm, which the older formats PKCS#1 (RSA) and SEC 1 (EC) lack. */
  private static byte[] wrapped(byte[] key, PublicKey owner) throws IOException {
    var algorithm = SubjectPublicKeyInfo.getInstance(owner.getEncoded()).getAlgorithm();
    return new PrivateKeyInfo(algorithm, ASN1Primitive.fromByteArray(key)).getEncoded();
  }

  private static byte[] decode(MatchResult block) {
    return Base64.getMimeDecoder().decode(block.group(3));
  }
}
