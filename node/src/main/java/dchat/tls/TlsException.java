package dchat.tls;

/**
 * Keys or certificates can't be used. The message is one line that names the file and the reason.
 */
public sealed class TlsException extends RuntimeException {
  /** The certificate has expired or isn't valid yet. */
  public static final class NotValidNow extends TlsException {
    NotValidNow(String line) {
      super(line);
    }
  }

  TlsException(String line) {
    super(line);
  }

  TlsException(String line, Throwable cause) {
    super(line, cause);
  }
}
