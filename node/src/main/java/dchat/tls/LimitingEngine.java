package dchat.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/**
 * Adds two limits that Pekko's TLS stage lacks. Every engine that Pekko gets must be one of these.
 *
 * <ul>
 *   <li>The JDK waits for records of up to 32 KiB. They don't fit into the stage's buffer, so it
 *       would spin for ever.
 *   <li>The stage keeps reading while it can't write. The JDK queues an answer of about 1 kB for
 *       each key update, which would fill the heap.
 * </ul>
 *
 * <p>All other calls go to the wrapped engine, except those for ALPN, which nodes don't use.
 */
sealed class LimitingEngine extends SSLEngine permits ExplainingEngine {
  /** With the header (RFC 5246, section 6.2.3). Pekko's buffer is a little larger. */
  private static final int MAX_RECORD_BYTES = 5 + (1 << 14) + 2048;

  private static final int MAX_UNANSWERED_AS_SERVER = 256;

  /** Leaves room for session tickets that arrive early. */
  private static final int MAX_UNANSWERED_AS_CLIENT = 4 << 10;

  private static final String NO_CIPHER_YET = "SSL_NULL_WITH_NULL_NULL";

  private final SSLEngine engine;

  /** Bytes of control messages since the engine last had nothing to send. */
  private int unanswered;

  LimitingEngine(SSLEngine engine) {
    super(engine.getPeerHost(), engine.getPeerPort());
    this.engine = engine;
  }

  @Override
  public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] to, int offset, int length)
      throws SSLException {
    boolean isEstablished = !engine.getSession().getCipherSuite().equals(NO_CIPHER_YET);
    SSLEngineResult result = engine.unwrap(from, to, offset, length);
    if (result.getStatus() == Status.BUFFER_UNDERFLOW && from.remaining() >= MAX_RECORD_BYTES) {
      throw closed(new SSLException("it sent an oversized TLS record"));
    }
    if (isEstablished
        && result.bytesProduced() == 0
        && result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
      unanswered += result.bytesConsumed();
      if (unanswered > (getUseClientMode() ? MAX_UNANSWERED_AS_CLIENT : MAX_UNANSWERED_AS_SERVER)) {
        throw closed(new SSLException("it sent TLS key updates without reading the answers"));
      }
    }
    return result;
  }

  /**
   * After a failure, Pekko unwraps again, and recurses until the engine reports that it is closed.
   */
  private SSLException closed(SSLException failure) {
    engine.closeOutbound();
    try {
      engine.closeInbound();
    } catch (SSLException closedEarly) {
      failure.addSuppressed(closedEarly);
    }
    return failure;
  }

  @Override
  public SSLEngineResult wrap(ByteBuffer[] from, int offset, int length, ByteBuffer to)
      throws SSLException {
    SSLEngineResult result = engine.wrap(from, offset, length, to);
    if (result.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
      unanswered = 0;
    }
    return result;
  }

  @Override
  public Runnable getDelegatedTask() {
    return engine.getDelegatedTask();
  }

  @Override
  public void closeInbound() throws SSLException {
    engine.closeInbound();
  }

  @Override
  public boolean isInboundDone() {
    return engine.isInboundDone();
  }

  @Override
  public void closeOutbound() {
    engine.closeOutbound();
  }

  @Override
  public boolean isOutboundDone() {
    return engine.isOutboundDone();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return engine.getSupportedCipherSuites();
  }

  @Override
  public String[] getEnabledCipherSuites() {
    return engine.getEnabledCipherSuites();
  }

  @Override
  public void setEnabledCipherSuites(String[] suites) {
    engine.setEnabledCipherSuites(suites);
  }

  @Override
  public String[] getSupportedProtocols() {
    return engine.getSupportedProtocols();
  }

  @Override
  public String[] getEnabledProtocols() {
    return engine.getEnabledProtocols();
  }

  @Override
  public void setEnabledProtocols(String[] protocols) {
    engine.setEnabledProtocols(protocols);
  }

  @Override
  public SSLSession getSession() {
    return engine.getSession();
  }

  @Override
  public SSLSession getHandshakeSession() {
    return engine.getHandshakeSession();
  }

  @Override
  public void beginHandshake() throws SSLException {
    engine.beginHandshake();
  }

  @Override
  public HandshakeStatus getHandshakeStatus() {
    return engine.getHandshakeStatus();
  }

  @Override
  public void setUseClientMode(boolean mode) {
    engine.setUseClientMode(mode);
  }

  @Override
  public boolean getUseClientMode() {
    return engine.getUseClientMode();
  }

  @Override
  public void setNeedClientAuth(boolean need) {
    engine.setNeedClientAuth(need);
  }

  @Override
  public boolean getNeedClientAuth() {
    return engine.getNeedClientAuth();
  }

  @Override
  public void setWantClientAuth(boolean want) {
    engine.setWantClientAuth(want);
  }

  @Override
  public boolean getWantClientAuth() {
    return engine.getWantClientAuth();
  }

  @Override
  public void setEnableSessionCreation(boolean flag) {
    engine.setEnableSessionCreation(flag);
  }

  @Override
  public boolean getEnableSessionCreation() {
    return engine.getEnableSessionCreation();
  }

  @Override
  public SSLParameters getSSLParameters() {
    return engine.getSSLParameters();
  }

  @Override
  public void setSSLParameters(SSLParameters parameters) {
    engine.setSSLParameters(parameters);
  }
}
