package dchat.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate a node presents and the CAs it trusts, for one of its two ports. {@link #refresh}
 * reads changed files again; new connections use them. Thread-safe.
 */
public final class Credentials {
  /** Which of the node's ports the credentials are for. */
  public enum Use {
    /** Mutual TLS: both sides present a certificate of the peers' CA. */
    PEERS,
    /** Only the node presents a certificate. */
    CLIENTS
  }

  private static final Logger log = LoggerFactory.getLogger(Credentials.class);
  private static final Duration NEARLY_EXPIRED = Duration.ofDays(14);
  private static final Duration BETWEEN_WARNINGS = Duration.ofDays(1);

  private final TlsFiles files;
  private final Use use;
  private final String host;
  private final InstantSource clock;

  /** For clients that ask for another name. */
  private volatile Optional<Credentials> named;

  private final RepeatedWarnings warnings = new RepeatedWarnings();

  /** The contents that the current keys were created from. */
  private TlsFiles.Contents contents;

  /**
   * Contents that were unusable at the last check. If they are unchanged at the next one, the file
   * wasn't just being written.
   */
  private Optional<TlsFiles.Contents> unusable = Optional.empty();

  private Instant warnedOfExpiry = Instant.MIN;
  private volatile Current current;

  private record Current(KeyMaterial material, X509ExtendedKeyManager keys, SSLContext context) {}

  private Credentials(
      TlsFiles files, Use use, String host, InstantSource clock, Optional<Credentials> named) {
    this.files = files;
    this.use = use;
    this.host = host;
    this.clock = clock;
    this.named = named;
    contents = files.read();
    current = make(contents);
    warnOfExpiry();
  }

  /**
   * @param host the name that others use for this port; the certificate must include it
   * @throws TlsException if the files can't be read, don't match or would be refused by others
   */
  public static Credentials load(TlsFiles files, Use use, String host, InstantSource clock) {
    return load(files, use, host, clock, Optional.empty());
  }

  /**
   * @param named presented to clients that ask for one of its names
   */
  public static Credentials load(
      TlsFiles files, Use use, String host, InstantSource clock, Optional<Credentials> named) {
    return new Credentials(files, use, host, clock, named);
  }

  /**
   * Reads the files again if they have changed. If the new contents are unusable, logs the reason
   * and keeps the old keys.
   */
  public synchronized void refresh() {
    Optional<Current> before = named.map(other -> other.current);
    named.ifPresent(Credentials::refresh);
    if (!before.equals(named.map(other -> other.current))) {
      current = make(contents);
    }
    Optional<TlsFiles.Contents> found = Optional.empty();
    try {
      TlsFiles.Contents now = files.read();
      found = Optional.of(now);
      if (!now.equals(contents)) {
        Current next = make(now);
        next.material().requireValid(clock.instant());
        current = next;
        contents = now;
        log.info(
            "new certificate for {}: {}, valid until {}",
            use.name().toLowerCase(Locale.ROOT),
            CertificateNames.describe(current.material().own()),
            current.material().own().getNotAfter().toInstant());
      }
      unusable = Optional.empty();
    } catch (TlsException e) {
      if (found.equals(unusable) || found.isEmpty()) {
        warnings.warn(
            "the new certificate can't be used, so the old one stays in use: " + e.getMessage());
      }
      unusable = found;
    }
    warnOfExpiry();
  }

  /** Presents another certificate to clients that ask for one of its names, from now on. */
  public synchronized void present(Credentials other) {
    named = Optional.of(other);
    current = make(contents);
  }

  /** Returns whether a client that trusts the certificate for one name can use the other, too. */
  public boolean presentsOneCertificateFor(String name, String other) {
    X509Certificate shown =
        named
            .map(keys -> keys.current.material().own())
            .filter(certificate -> CertificateNames.include(certificate, name))
            .orElse(current.material().own());
    return CertificateNames.include(shown, name) && CertificateNames.include(shown, other);
  }

  /** Returns whether less than a third of the certificate's lifetime is left. */
  public boolean isInLastThird() {
    Expiry own = Expiry.of(current.material().own());
    return clock.instant().isAfter(own.at().minus(own.lifetime().dividedBy(3)));
  }

  /** When a certificate expires, and for how long it was issued. */
  public record Expiry(Instant at, Duration lifetime) {
    static Expiry of(X509Certificate certificate) {
      Instant end = certificate.getNotAfter().toInstant();
      return new Expiry(end, Duration.between(certificate.getNotBefore().toInstant(), end));
    }
  }

  /** Returns when the certificates in use expire, and the CA that has issued them, by file. */
  public Map<Path, Expiry> expiries() {
    KeyMaterial material = current.material();
    Map<Path, Expiry> all = new TreeMap<>(named.map(Credentials::expiries).orElse(Map.of()));
    material.anchors().stream()
        .filter(
            ca ->
                ca.getSubjectX500Principal()
                    .equals(material.chain().getLast().getIssuerX500Principal()))
        .map(Expiry::of)
        .max(Comparator.comparing(Expiry::at))
        .ifPresent(end -> all.put(files.ca().orElseThrow(), end));
    all.put(files.certificate(), Expiry.of(material.own()));
    return all;
  }

  private void warnOfExpiry() {
    Instant now = clock.instant();
    Instant end = current.material().own().getNotAfter().toInstant();
    if (now.plus(NEARLY_EXPIRED).isAfter(end)
        && (warnedOfExpiry.equals(Instant.MIN)
            || now.isAfter(warnedOfExpiry.plus(BETWEEN_WARNINGS)))) {
      warnedOfExpiry = now;
      log.warn(
          "the certificate in {} {} at {}",
          files.certificate(),
          end.isBefore(now) ? "expired" : "expires",
          end);
    }
  }

  private Current make(TlsFiles.Contents of) {
    KeyMaterial material = KeyMaterial.of(files, of, use, host, clock.instant());
    try {
      // Create a new context each time, so that no session with old keys is resumed.
      SSLContext context = SSLContext.getInstance("TLS");
      X509ExtendedKeyManager keys = material.keyManager();
      X509ExtendedKeyManager all =
          named
              .map(other -> other.current)
              .<X509ExtendedKeyManager>map(
                  other -> new KeysByName(keys, other.keys(), other.material().own()))
              .orElse(keys);
      context.init(
          new KeyManager[] {all},
          trust(material.anchors(), files.ca(), clock, warnings::warn),
          null);
      return new Current(material, keys, context);
    } catch (GeneralSecurityException | IOException e) {
      throw new TlsException("can't use " + files.certificate() + ": " + e.getMessage(), e);
    }
  }

  private static TrustManager[] trust(
      List<X509Certificate> anchors,
      Optional<Path> ca,
      InstantSource clock,
      Consumer<String> warnings)
      throws GeneralSecurityException, IOException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    // Null selects the JDK's trust store.
    factory.init(anchors.isEmpty() ? null : KeyMaterial.trustStore(anchors));
    for (TrustManager manager : factory.getTrustManagers()) {
      if (manager instanceof X509ExtendedTrustManager pkix) {
        return new TrustManager[] {new ExplainingTrustManager(pkix, anchors, ca, clock, warnings)};
      }
    }
    throw new TlsException("this JDK can't check certificates");
  }

  /**
   * @throws TlsException if the certificate has expired or isn't valid yet
   */
  public void requireValid() {
    current.material().requireValid(clock.instant());
  }

  /** Returns an engine for an incoming connection. */
  public SSLEngine serverEngine() {
    SSLEngine engine = current.context().createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(protocols());
    parameters.setNeedClientAuth(use == Use.PEERS);
    engine.setSSLParameters(parameters);
    return explaining(engine, "an incoming connection");
  }

  /**
   * Returns an engine for an outgoing connection. The other side must have a certificate for {@code
   * host}.
   */
  public SSLEngine clientEngine(String host, int port) {
    SSLEngine engine = verifyingEngine(current.context(), host, port);
    engine.setEnabledProtocols(protocols());
    return explaining(engine, host + ":" + port);
  }

  /** Returns an engine for a call to another program, which trusts the JDK's CAs. */
  public static SSLEngine defaultClientEngine(String host, int port)
      throws GeneralSecurityException {
    return new LimitingEngine(verifyingEngine(SSLContext.getDefault(), host, port));
  }

  private static SSLEngine verifyingEngine(SSLContext context, String host, int port) {
    SSLEngine engine = context.createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  /**
   * Logs failures only of connections between nodes. Clients report problems themselves, and anyone
   * can connect to the public port.
   */
  private SSLEngine explaining(SSLEngine engine, String other) {
    return switch (use) {
      case PEERS -> new ExplainingEngine(engine, other, warnings::warn);
      case CLIENTS -> new LimitingEngine(engine);
    };
  }

  /**
   * Returns a context for a client of other nodes. If a certificate isn't trusted, the reason is
   * the message of a {@link java.security.cert.CertificateException}. The context doesn't follow
   * later changes of the files.
   */
  public SSLContext clientContext() {
    return clientContext(current.material().anchors(), files.ca(), clock);
  }

  /**
   * Returns a context without a certificate, which trusts only the CAs in {@code ca}.
   *
   * @throws TlsException if the file can't be read or contains no certificate
   */
  public static SSLContext clientContext(Path ca, InstantSource clock) {
    return clientContext(Pem.certificates(TlsFiles.read(ca), ca), Optional.of(ca), clock);
  }

  private static SSLContext clientContext(
      List<X509Certificate> anchors, Optional<Path> ca, InstantSource clock) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust(anchors, ca, clock, line -> {}), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new TlsException("can't use certificates: " + e.getMessage(), e);
    }
  }

  /** Supports TLS 1.2 only for old clients. Nodes use 1.3. */
  private String[] protocols() {
    return switch (use) {
      case PEERS -> new String[] {"TLSv1.3"};
      case CLIENTS -> new String[] {"TLSv1.3", "TLSv1.2"};
    };
  }
}
