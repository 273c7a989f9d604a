package dchat.service;

import com.typesafe.config.Config;
import dchat.chat.command.SsoCommand;
import dchat.net.Subnet;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The settings under {@code dchat.accounts.oidc}. They are documented in {@code reference.conf}.
 *
 * @param issuer without a slash at its end
 * @param trust has the CAs of the provider's certificate; empty for Java's own
 */
public record OidcSettings(
    String issuer,
    String clientId,
    String clientSecret,
    Optional<String> previousSecret,
    Optional<SSLContext> trust,
    OutboundProxy proxy,
    Duration checkEvery,
    Optional<String> previousIssuer,
    boolean allowsUnchecked,
    boolean requiresGroups) {

  /** The path of a provider's description, after its issuer. */
  public static final String DISCOVERY = "/.well-known/openid-configuration";

  private static final String KEY = "dchat.accounts.oidc.";
  private static final Duration LONGEST_INTERVAL = Duration.ofDays(1);

  /**
   * Returns the settings, or empty if single sign-on is off.
   *
   * @param config the object at {@code dchat.accounts.oidc}
   * @throws IllegalArgumentException if a value isn't valid; the message is one line that names the
   *     key, but never the secret
   */
  public static Optional<OidcSettings> from(Config config, OutboundProxy proxy) {
    if (Stream.of("issuer", "client-id", "client-secret", "client-secret-file")
        .allMatch(key -> config.getString(key).isBlank())) {
      return Optional.empty();
    }
    Duration checkEvery = config.getDuration("check-every");
    if (checkEvery.toSeconds() < 1 || checkEvery.compareTo(LONGEST_INTERVAL) > 0) {
      throw new IllegalArgumentException(KEY + "check-every must be 1 s to 1 day");
    }
    var section = new SettingsSection(config, KEY);
    return Optional.of(
        new OidcSettings(
            issuer("issuer", required(section.optional("issuer"), "issuer")),
            required(section.optional("client-id"), "client-id"),
            required(section.secret("client-secret"), "client-secret"),
            section.optional("previous-client-secret"),
            section.trust(),
            proxy,
            checkEvery,
            section.optional("previous-issuer").map(url -> issuer("previous-issuer", url)),
            config.getBoolean("allow-unchecked"),
            config.getBoolean("require-groups")));
  }

  /** Returns whether this is the issuer, with or without a slash at its end. */
  public boolean isIssuer(String named) {
    return named.equals(issuer) || named.equals(issuer + "/");
  }

  /** Returns whether the provider had this issuer before it moved. */
  public boolean isPreviousIssuer(String named) {
    return !isIssuer(named) && previousIssuer.equals(Optional.of(named.replaceFirst("/$", "")));
  }

  /** Returns whether secrets may be sent to this URL: with TLS, or within this machine. */
  public static boolean isSafe(URI url) {
    return url.getHost() != null
        && ("https".equalsIgnoreCase(url.getScheme())
            || "http".equalsIgnoreCase(url.getScheme()) && Subnet.isLoopback(url.getHost()));
  }

  /** People also paste the URL of the description, which providers show more often. */
  private static String issuer(String key, String given) {
    String issuer = given.replaceFirst("/+$", "").replace(DISCOVERY, "");
    String rule =
        KEY + key + " must be a URL such as https://login.example.org; http works only on loopback";
    try {
      URI url = new URI(issuer);
      if (!isSafe(url)
          || url.getRawQuery() != null
          || url.getRawFragment() != null
          || url.getRawUserInfo() != null
          || issuer.length() >= SsoCommand.MAX_ISSUER_CHARACTERS) {
        throw new IllegalArgumentException(rule);
      }
      return issuer;
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(rule, e);
    }
  }

  private static String required(Optional<String> value, String key) {
    return value.orElseThrow(
        () ->
            new IllegalArgumentException(
                KEY + key + " is missing: single sign-on needs issuer, client id and secret"));
  }

  @Override
  public String toString() {
    return "OidcSettings[" + issuer + ", " + clientId + "]";
  }
}
