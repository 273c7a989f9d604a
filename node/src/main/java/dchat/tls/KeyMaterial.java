package dchat.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key, its certificates and the CAs to trust. Loading checks everything that would make others
 * refuse the certificate later.
 *
 * @param chain the node's certificate first
 * @param anchors the CAs to trust; empty for the JDK's
 */
record KeyMaterial(
    TlsFiles files, PrivateKey key, List<X509Certificate> chain, List<X509Certificate> anchors) {
  /** Its index in the key usage. */
  private static final int DIGITAL_SIGNATURE = 0;

  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  /**
   * @param host the name that the certificate must include
   * @throws TlsException if key and certificate don't match, or others would refuse the
   *     certificate. One for clients may have expired: they can ignore that, and the cluster keeps
   *     its member
   */
  static KeyMaterial of(
      TlsFiles files, TlsFiles.Contents contents, Credentials.Use use, String host, Instant now) {
    List<X509Certificate> chain =
        ordered(Pem.certificates(contents.certificate(), files.certificate()));
    X509Certificate own = chain.getFirst();
    List<X509Certificate> anchors =
        contents
            .ca()
            .map(text -> Pem.certificates(text, files.ca().orElseThrow()))
            .orElse(List.of());
    PrivateKey key = Pem.key(contents.key(), files.key(), own.getPublicKey());
    refuseStrangers(own, key, files);
    KeyMaterial material = new KeyMaterial(files, key, chain, anchors);
    if (use == Credentials.Use.PEERS) {
      material.requireValid(now);
    }
    refuseWrongUse(own, use, files.certificate());
    if (CertificateNames.includeAsName(own, host)) {
      throw new TlsException(
          "%s has %s as a DNS name; it must be an IP address (in openssl, subjectAltName = IP:%s)"
              .formatted(files.certificate(), host, host));
    }
    if (!CertificateNames.include(own, host)) {
      throw new TlsException(
          "%s is for %s, not for %s, where %s reach this node"
              .formatted(
                  files.certificate(),
                  CertificateNames.of(own).isEmpty()
                      ? "no host"
                      : String.join(", ", CertificateNames.of(own)),
                  host,
                  use == Credentials.Use.PEERS ? "its peers" : "clients"));
    }
    if (use == Credentials.Use.PEERS && !isSigned(chain, anchors)) {
      throw new TlsException(
          "%s isn't signed by a CA in %s".formatted(files.certificate(), files.ca().orElseThrow()));
    }
    return material;
  }

  /**
   * Returns the node's certificate, followed by that of its issuer, and so on. Some authorities
   * send them in another order.
   */
  private static List<X509Certificate> ordered(List<X509Certificate> certificates) {
    List<X509Certificate> rest = new ArrayList<>(certificates);
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next =
        rest.stream()
            .filter(certificate -> certificate.getBasicConstraints() < 0)
            .findFirst()
            .or(() -> Optional.of(rest.getFirst()));
    while (next.isPresent()) {
      X509Certificate last = next.get();
      chain.add(last);
      rest.remove(last);
      next =
          rest.stream()
              .filter(
                  issuer -> issuer.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
              .findFirst();
    }
    return List.copyOf(chain);
  }

  /**
   * @throws TlsException if the certificate has expired or isn't valid yet
   */
  void requireValid(Instant now) {
    validity(own(), now)
        .ifPresent(
            why -> {
              throw new TlsException.NotValidNow(files.certificate() + ": the certificate " + why);
            });
  }

  X509Certificate own() {
    return chain.getFirst();
  }

  /** Returns why the certificate isn't valid at {@code now}, in a few words. */
  static Optional<String> validity(X509Certificate certificate, Instant now) {
    if (now.isAfter(certificate.getNotAfter().toInstant())) {
      return Optional.of("expired at " + certificate.getNotAfter().toInstant());
    }
    return now.isBefore(certificate.getNotBefore().toInstant())
        ? Optional.of("isn't valid before " + certificate.getNotBefore().toInstant())
        : Optional.empty();
  }

  /** Returns whether the chain leads from its first certificate to one of {@code anchors}. */
  static boolean isSigned(List<X509Certificate> chain, List<X509Certificate> anchors) {
    try {
      Set<TrustAnchor> trusted =
          anchors.stream().map(ca -> new TrustAnchor(ca, null)).collect(Collectors.toSet());
      PKIXParameters parameters = new PKIXParameters(trusted);
      parameters.setRevocationEnabled(false);
      List<X509Certificate> path =
          chain.stream().filter(certificate -> !anchors.contains(certificate)).toList();
      CertPathValidator.getInstance("PKIX")
          .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
      return true;
    } catch (CertPathValidatorException e) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new TlsException("can't check certificates: " + e.getMessage(), e);
    }
  }

  private static void refuseStrangers(X509Certificate own, PrivateKey key, TlsFiles files) {
    try {
      Signature signature = Signature.getInstance(signatureAlgorithm(own));
      byte[] probe = own.getSerialNumber().toByteArray();
      signature.initSign(key);
      signature.update(probe);
      byte[] signed = signature.sign();
      signature.initVerify(own.getPublicKey());
      signature.update(probe);
      if (signature.verify(signed)) {
        return;
      }
    } catch (GeneralSecurityException e) {
      // Reported below, because the key doesn't match the certificate.
    }
    throw new TlsException(files.key() + " isn't the key of " + files.certificate());
  }

  private static String signatureAlgorithm(X509Certificate own) {
    return switch (own.getPublicKey().getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      case String other -> other;
    };
  }

  private static void refuseWrongUse(X509Certificate own, Credentials.Use use, Path file) {
    boolean[] usage = own.getKeyUsage();
    if (usage != null && !usage[DIGITAL_SIGNATURE]) {
      throw new TlsException(file + " can't be used: its key usage lacks digitalSignature");
    }
    try {
      List<String> uses = own.getExtendedKeyUsage();
      if (uses == null) {
        return;
      }
      if (!uses.contains(SERVER_AUTH)) {
        throw new TlsException(
            file + " isn't for servers: its extended key usage lacks serverAuth");
      }
      if (use == Credentials.Use.PEERS && !uses.contains(CLIENT_AUTH)) {
        throw new TlsException(
            file
                + " isn't for nodes, which are both clients and servers: its extended key usage"
                + " lacks clientAuth");
      }
    } catch (CertificateParsingException e) {
      throw new TlsException(file + " has an extended key usage that can't be read", e);
    }
  }

  X509ExtendedKeyManager keyManager() throws GeneralSecurityException, java.io.IOException {
    char[] password = {};
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", key, password, chain.toArray(X509Certificate[]::new));
    // "PKIX" would decrypt the key again for each handshake, which costs far more than the rest.
    KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
    factory.init(store, password);
    for (KeyManager manager : factory.getKeyManagers()) {
      if (manager instanceof X509ExtendedKeyManager keys) {
        return keys;
      }
    }
    throw new TlsException("this JDK can't use keys");
  }

  static KeyStore trustStore(List<X509Certificate> anchors)
      throws GeneralSecurityException, java.io.IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (int i = 0; i < anchors.size(); i++) {
      store.setCertificateEntry("ca" + i, anchors.get(i));
    }
    return store;
  }
}
