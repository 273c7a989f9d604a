package dchat.tls;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * Logs why a connection failed if the other side doesn't use TLS or refuses this node's
 * certificate. Pekko logs nothing about that, and no trust manager is asked in these cases. The JDK
 * only tells them apart in the messages of its exceptions.
 */
final class ExplainingEngine extends LimitingEngine {
  private static final String ALERT = "Received fatal alert: ";
  private static final String NO_TLS = "nrecognized SSL message";

  /** The message if a client has no certificate from a CA that the server accepts. */
  private static final String NO_CERTIFICATE = "Empty client certificate chain";

  private final String other;
  private final Consumer<String> warnings;

  /**
   * @param other describes the other side in log lines
   */
  ExplainingEngine(SSLEngine engine, String other, Consumer<String> warnings) {
    super(engine);
    this.other = other;
    this.warnings = warnings;
  }

  private SSLException explained(SSLException failure) {
    String message = String.valueOf(failure.getMessage());
    if (message.contains(NO_TLS)) {
      warnings.accept("refused " + other + ": it doesn't use TLS");
    } else if (message.contains(NO_CERTIFICATE)) {
      warnings.accept(
          "refused " + other + ": it has no certificate from a CA that this node trusts");
    } else if (message.contains(ALERT)) {
      String alert = message.substring(message.indexOf(ALERT) + ALERT.length());
      warnings.accept(other + " refuses this node's certificate (" + alert + ")");
    }
    return failure;
  }

  @Override
  public SSLEngineResult wrap(ByteBuffer[] from, int offset, int length, ByteBuffer to)
      throws SSLException {
    try {
      return super.wrap(from, offset, length, to);
    } catch (SSLException e) {
      throw explained(e);
    }
  }

  @Override
  public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] to, int offset, int length)
      throws SSLException {
    try {
      return super.unwrap(from, to, offset, length);
    } catch (SSLException e) {
      throw explained(e);
    }
  }
}
