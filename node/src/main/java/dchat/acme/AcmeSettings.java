package dchat.acme;

import com.typesafe.config.Config;
import dchat.service.OutboundProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings under {@code dchat.http.acme}. They are documented in {@code reference.conf}.
 *
 * @param directory the CA's URL
 * @param ca the certificates to trust when talking to the CA; empty for those that Java trusts
 */
public record AcmeSettings(
    URI directory, Path folder, Optional<Path> ca, Duration retryAfter, OutboundProxy proxy) {
  public static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";

  private static final String KEY = "dchat.http.acme";

  /**
   * Returns empty if ACME is off.
   *
   * @param root the node's whole configuration
   * @throws IllegalArgumentException with one line that names the key
   */
  public static Optional<AcmeSettings> from(Config root) {
    Config config = root.getConfig(KEY);
    if (config.getString("url").isEmpty()) {
      return Optional.empty();
    }
    if (!config.getBoolean("accept-terms")) {
      throw new IllegalArgumentException(
          KEY + ".accept-terms must be yes, once you have read the CA's terms of service");
    }
    if (config.getString("folder").isEmpty() || !config.getDuration("retry-after").isPositive()) {
      throw new IllegalArgumentException(KEY + " needs a folder, and a positive retry-after");
    }
    return Optional.of(
        new AcmeSettings(
            directory(config.getString("url"), KEY + ".url"),
            Path.of(config.getString("folder")).toAbsolutePath(),
            Optional.of(config.getString("ca")).filter(file -> !file.isEmpty()).map(Path::of),
            config.getDuration("retry-after"),
            OutboundProxy.from(root.getConfig("dchat.http"))));
  }

  /**
   * Parses the URL of a CA's directory.
   *
   * @param source the setting or option, for the message
   * @throws IllegalArgumentException if it isn't an https URL
   */
  public static URI directory(String url, String source) {
    if (!url.strip().matches("https://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[\\w./~=?&-]*)?")) {
      throw new IllegalArgumentException(
          "%s must be a URL such as %s, not '%s'".formatted(source, LETS_ENCRYPT, url));
    }
    return URI.create(url.strip());
  }

  /** Makes the node reset its backoff within seconds. Works from another process, also as root. */
  public void requestRetry() throws IOException {
    new AcmeFolder(folder).requestRetry();
  }

  /** Returns the file with the certificate and its key. One file, so that both change at once. */
  public Path certificate() {
    return folder.resolve("certificate.pem");
  }
}
