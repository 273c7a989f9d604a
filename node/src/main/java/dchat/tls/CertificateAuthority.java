package dchat.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The certificate authority of one cluster. It is derived from a secret of 32 bytes, so every
 * machine that knows the secret can issue its own certificate.
 */
public final class CertificateAuthority {
  public static final int SECRET_BYTES = 32;

  private static final String CURVE = "secp256r1";
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The authority's own. People import it into their devices, so it lasts as long as they do. */
  private static final Duration OWN_LIFETIME = Duration.ofDays(3650);

  /** Apple's devices refuse certificates that are valid for more than 825 days. */
  private static final Duration LIFETIME = Duration.ofDays(818);

  /** How long before its end a certificate is renewed: early, so that many attempts may fail. */
  private static final Duration RENEWED_BEFORE = Duration.ofDays(270);

  /** The clocks of the machines may differ a little. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofDays(2);

  private static final int SERIAL_BITS = 126;

  private final String name;
  private final byte[] secret;
  private final KeyPair keys;

  private CertificateAuthority(String name, byte[] secret, KeyPair keys) {
    this.name = name;
    this.secret = secret;
    this.keys = keys;
  }

  /** A key and its certificate, both in PEM. */
  public record Issued(String certificate, String key) {
    /** Doesn't contain the key. */
    @Override
    public String toString() {
      return "Issued[" + certificate.length() + "]";
    }
  }

  /** Returns the secret of a new authority. */
  public static byte[] newSecret() {
    BigInteger order = CustomNamedCurves.getByName("P-256").getN();
    byte[] secret = new byte[SECRET_BYTES];
    BigInteger key;
    do {
      RANDOM.nextBytes(secret);
      key = new BigInteger(1, secret);
    } while (key.signum() == 0 || key.compareTo(order) >= 0);
    return secret;
  }

  /**
   * Returns the authority with this secret.
   *
   * @param name appears in its certificates
   */
  public static CertificateAuthority of(String name, byte[] secret)
      throws GeneralSecurityException {
    BigInteger key = new BigInteger(1, secret);
    var point = CustomNamedCurves.getByName("P-256").getG().multiply(key).normalize();
    AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
    parameters.init(new ECGenParameterSpec(CURVE));
    ECParameterSpec curve = parameters.getParameterSpec(ECParameterSpec.class);
    KeyFactory factory = KeyFactory.getInstance("EC");
    return new CertificateAuthority(
        name,
        secret.clone(),
        new KeyPair(
            factory.generatePublic(
                new ECPublicKeySpec(
                    new ECPoint(
                        point.getAffineXCoord().toBigInteger(),
                        point.getAffineYCoord().toBigInteger()),
                    curve)),
            factory.generatePrivate(new ECPrivateKeySpec(key, curve))));
  }

  /** Returns the authority's own certificate in PEM. */
  public String certificate() throws GeneralSecurityException {
    return pem(own());
  }

  private X509Certificate own() throws GeneralSecurityException {
    return sign(new X500Name("CN=" + name), keys.getPublic(), List.of(), OWN_LIFETIME);
  }

  /**
   * Issues a certificate for servers and clients.
   *
   * @param hosts the names and IP addresses that others use for the machine
   */
  public Issued issue(String subject, List<String> hosts) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec(CURVE));
    KeyPair own = generator.generateKeyPair();
    return new Issued(
        pem(sign(new X500Name("CN=" + subject), own.getPublic(), hosts, LIFETIME)),
        pem("PRIVATE KEY", own.getPrivate().getEncoded()));
  }

  /**
   * Returns a new certificate for the same key, subject and hosts, or the authority's own new one.
   *
   * @param old in PEM
   * @return empty if the old one is still good, or if this authority hasn't issued it
   * @throws TlsException if {@code old} isn't a certificate
   */
  public Optional<String> renewed(String old, Instant now) throws GeneralSecurityException {
    List<X509Certificate> chain = Pem.certificates(old, Path.of(name));
    X509Certificate first = chain.getFirst();
    if (chain.size() > 1 || !hasIssued(first) || isGood(first, now)) {
      return Optional.empty();
    }
    return Optional.of(
        isAuthority(first) ? certificate() : again(first, CertificateNames.of(first)));
  }

  /**
   * Returns a new certificate for the same key and subject that also includes {@code host}.
   *
   * @param old in PEM
   * @return empty if it includes that host already
   * @throws TlsException if {@code old} isn't a certificate of this authority
   */
  public Optional<String> extended(String old, String host) throws GeneralSecurityException {
    X509Certificate first = Pem.certificates(old, Path.of(name)).getFirst();
    if (!hasIssued(first)) {
      throw new TlsException("the node's certificate isn't from " + name);
    }
    return CertificateNames.include(first, host)
        ? Optional.empty()
        : Optional.of(
            again(
                first,
                Stream.concat(Stream.of(host), CertificateNames.of(first).stream()).toList()));
  }

  private String again(X509Certificate old, List<String> hosts) throws GeneralSecurityException {
    return pem(
        sign(
            X500Name.getInstance(old.getSubjectX500Principal().getEncoded()),
            old.getPublicKey(),
            hosts,
            LIFETIME));
  }

  private boolean hasIssued(X509Certificate certificate) {
    try {
      certificate.verify(keys.getPublic());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Earlier versions made certificates without key identifiers, and valid for too long. */
  private static boolean isGood(X509Certificate certificate, Instant now) {
    Instant end = certificate.getNotAfter().toInstant();
    Duration life = Duration.between(certificate.getNotBefore().toInstant(), end);
    return now.isBefore(end.minus(RENEWED_BEFORE))
        // The clock may have been wrong when it was made.
        && !now.isBefore(certificate.getNotBefore().toInstant())
        && certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId()) != null
        && (isAuthority(certificate) || life.compareTo(LIFETIME.plus(CLOCK_TOLERANCE)) <= 0);
  }

  private static boolean isAuthority(X509Certificate certificate) {
    return certificate.getBasicConstraints() >= 0;
  }

  /** Returns a context that trusts only this authority. */
  public SSLContext clientContext() throws GeneralSecurityException {
    try {
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(KeyMaterial.trustStore(List.of(own())));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException e) {
      throw new GeneralSecurityException("can't use the authority's certificate", e);
    }
  }

  /** Derives another secret of the cluster, the same on every machine. */
  public String derive(String purpose) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(secret, "HmacSHA256"));
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8)));
  }

  /** Returns proof that the holder of {@code token} also has this CA's secret. */
  public String proof(String token) throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(proofText(token));
    return Base64.getUrlEncoder().encodeToString(signature.sign());
  }

  /** Returns whether the first CA in this PEM file has made the {@link #proof}. */
  public static boolean isProof(String proof, String token, Path ca) {
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initVerify(Pem.certificates(Files.readString(ca), ca).getFirst().getPublicKey());
      signature.update(proofText(token));
      return signature.verify(Base64.getUrlDecoder().decode(proof));
    } catch (GeneralSecurityException | IOException | IllegalArgumentException | TlsException e) {
      return false;
    }
  }

  private static byte[] proofText(String token) {
    return ("dchat join proof " + token).getBytes(StandardCharsets.UTF_8);
  }

  private X509Certificate sign(
      X500Name subject, PublicKey owner, List<String> hosts, Duration lifetime)
      throws GeneralSecurityException {
    Instant now = Instant.now();
    var builder =
        new JcaX509v3CertificateBuilder(
            new X500Name("CN=" + name),
            new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS),
            Date.from(now.minus(CLOCK_TOLERANCE)),
            Date.from(now.plus(lifetime)),
            subject,
            owner);
    var ids = new JcaX509ExtensionUtils();
    boolean isCa = owner.equals(keys.getPublic());
    int usage = isCa ? KeyUsage.keyCertSign : KeyUsage.digitalSignature;
    try {
      builder
          .addExtension(
              Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(owner))
          .addExtension(
              Extension.authorityKeyIdentifier,
              false,
              ids.createAuthorityKeyIdentifier(keys.getPublic()))
          .addExtension(Extension.basicConstraints, true, new BasicConstraints(isCa))
          .addExtension(Extension.keyUsage, true, new KeyUsage(usage));
      if (!isCa) {
        var names = hosts.stream().map(CertificateAuthority::name).toArray(GeneralName[]::new);
        KeyPurposeId[] uses = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        builder
            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(uses));
      }
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
      return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    } catch (IOException | OperatorCreationException e) {
      throw new GeneralSecurityException("can't encode the certificate of " + subject, e);
    }
  }

  private static GeneralName name(String host) {
    return new GeneralName(
        CertificateNames.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName,
        // IPv6 addresses have brackets in URLs only.
        host.replaceAll("[\\[\\]]", ""));
  }

  private static String pem(X509Certificate certificate) throws GeneralSecurityException {
    return pem("CERTIFICATE", certificate.getEncoded());
  }

  private static String pem(String type, byte[] content) {
    return "-----BEGIN %s-----%n%s%n-----END %s-----%n"
        .formatted(
            type, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content), type);
  }
}
