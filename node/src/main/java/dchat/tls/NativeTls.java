package dchat.tls;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import org.conscrypt.Conscrypt;
import org.slf4j.LoggerFactory;

/**
 * BoringSSL, through Conscrypt. The JDK's handshakes take far more CPU time, especially until they
 * are compiled. The provider isn't installed, so all other cryptography stays with the JDK.
 */
public final class NativeTls {
  private final Provider provider = Conscrypt.newProvider();

  /** Conscrypt would also offer suites that the JDK's security policy has disabled. */
  private final List<String> permittedSuites;

  private NativeTls() throws NoSuchAlgorithmException {
    permittedSuites = List.of(SSLContext.getDefault().getDefaultSSLParameters().getCipherSuites());
  }

  /** Loads the library, or logs why it can't be used on this system. */
  public static Optional<NativeTls> load() {
    try {
      return Optional.of(new NativeTls());
    } catch (LinkageError | NoSuchAlgorithmException e) {
      LoggerFactory.getLogger(NativeTls.class)
          .warn("native TLS is unavailable, so HTTPS uses Java's slower TLS: {}", e.toString());
      return Optional.empty();
    }
  }

  static boolean supports(KeyMaterial keys) {
    return List.of("RSA", "EC").contains(keys.key().getAlgorithm());
  }

  SSLContext newContext() throws NoSuchAlgorithmException {
    return SSLContext.getInstance("TLS", provider);
  }

  /** Prepares a server's engine for Pekko, unless it is the JDK's. */
  SSLEngine adapt(SSLEngine engine) {
    if (!Conscrypt.isConscrypt(engine)) {
      return engine;
    }
    // TLS 1.3 can't resume a session without tickets.
    Conscrypt.setUseSessionTickets(engine, true);
    engine.setEnabledCipherSuites(
        Stream.of(engine.getEnabledCipherSuites())
            .filter(permittedSuites::contains)
            .toArray(String[]::new));
    return new Engine(engine);
  }

  /** Conscrypt doesn't report its pending close_notify, so Pekko would leave the socket open. */
  static final class Engine extends ForwardingEngine {
    private boolean closing;

    private Engine(SSLEngine engine) {
      super(engine);
    }

    @Override
    public void closeOutbound() {
      closing = true;
      super.closeOutbound();
    }

    @Override
    public HandshakeStatus getHandshakeStatus() {
      return closing && !isOutboundDone() ? HandshakeStatus.NEED_WRAP : super.getHandshakeStatus();
    }
  }
}
