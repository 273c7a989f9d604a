package dchat.client.api.transport;

import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Describes failed connections in a few words, short enough for a status line. */
public final class Failures {
  static final String UNKNOWN_HOST = "unknown host";

  private static final String NO_TLS = "nrecognized SSL message";
  private static final String NOTHING_CAME = "header parser received no bytes";

  private static final String NEEDS_TLS = "refused plain HTTP";
  private static final String TRY_TLS = "; try https://";

  /** The beginning of Java's messages about missing names or addresses. */
  private static final String WRONG_HOST = "No ";

  private Failures() {}

  public static String describe(IOException e) {
    if (e instanceof SSLException tls) {
      return describeTls(tls);
    }
    if (isFromRelay(e)) {
      return e.getMessage().endsWith("407")
          ? "refused: check USER:PASSWORD in HTTPS_PROXY"
          : "refused";
    }
    if (e instanceof HttpTimeoutException) {
      return "timeout";
    }
    if (e instanceof ConnectException) {
      return e.getCause() instanceof UnresolvedAddressException
              || e.getCause() != null
                  && e.getCause().getCause() instanceof UnresolvedAddressException
          ? UNKNOWN_HOST
          : "refused";
    }
    // The message may quote what a server has sent.
    return Optional.ofNullable(e.getMessage())
        .map(Sanitizer::line)
        .map(why -> why.contains(NOTHING_CAME) ? "closed the connection" + TRY_TLS : why)
        .orElse("connection lost");
  }

  /** Describes the failure of a URL that has worked, such as that of a proxy whose node is down. */
  public static String afterAnswers(IOException e) {
    return describe(e).replace(TRY_TLS, "");
  }

  /**
   * Returns whether a {@link Relay} or another proxy couldn't connect, so that nothing was sent.
   */
  static boolean isFromRelay(IOException e) {
    return String.valueOf(e.getMessage()).startsWith("Tunnel failed");
  }

  /** Returns whether the node has refused plain HTTP, without reading the request. */
  static boolean needsTls(IOException e) {
    return String.valueOf(e.getMessage()).startsWith(NEEDS_TLS);
  }

  /**
   * Throws if a proxy wants credentials, which Java reports as a response with a null body, or if
   * the node's port needs TLS.
   */
  public static <T> HttpResponse<T> requireConnected(HttpResponse<T> response) throws IOException {
    if (response.statusCode() == 407) {
      throw new IOException("Tunnel failed, got: 407");
    }
    if (response.headers().firstValue("X-DChat-Needs-TLS").isPresent()) {
      boolean isProxied = "https".equalsIgnoreCase(response.uri().getScheme());
      throw new IOException(
          NEEDS_TLS + (isProxied ? " from its proxy, which must use https://" : TRY_TLS));
    }
    return response;
  }

  /** Returns whether the request wasn't sent, because the TLS handshake failed before. */
  static boolean cameBeforeRequest(SSLException e) {
    return e instanceof SSLHandshakeException || String.valueOf(e.getMessage()).contains(NO_TLS);
  }

  private static String describeTls(SSLException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        return "has an expired certificate";
      }
      if (cause instanceof CertPathBuilderException
          || cause instanceof CertPathValidatorException) {
        return String.valueOf(cause.getMessage()).contains("validity check")
            ? "has a certificate that isn't valid now"
            : "has a certificate from an unknown CA; if it is yours, use --ca FILE";
      }
      if (String.valueOf(cause.getMessage()).startsWith(WRONG_HOST)) {
        return "has a certificate for another host";
      }
    }
    return String.valueOf(e.getMessage()).contains(NO_TLS)
        ? "doesn't use TLS; try http://"
        : Sanitizer.line("TLS failed: " + e.getMessage());
  }

  /** Describes an answer that isn't a success. */
  public static String answered(int status) {
    return status == 401
        ? "shows this only to people who have signed in, or with the admin token"
        : "answered " + status;
  }

  /** Returns host and port of a node, and the proxy that leads to it. */
  public static String show(URI node) {
    return node.getHost() + (node.getPort() < 0 ? "" : ":" + node.getPort()) + Routes.via(node);
  }
}
