package dchat.service;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import dchat.chat.command.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that belong to the cluster rather than to one machine, as marked in {@code
 * reference.conf}.
 */
public final class SharedSettings {
  public static final String CLIENT_SECRET = "dchat.accounts.oidc.client-secret";
  public static final String PROVIDER_CA = "dchat.accounts.oidc.ca-file";
  public static final String MAIL_PASSWORD = "dchat.mail.password";
  public static final String MAIL_CA = "dchat.mail.ca-file";
  public static final String PROXY = "dchat.http.outbound-proxy.url";

  /** The request header that proves possession of the join code. */
  public static final String PROOF_HEADER = "DChat-Join-Proof";

  private static final String PREVIOUS_SECRET = "dchat.accounts.oidc.previous-client-secret";

  /** The settings that may contain a password. */
  public static final Set<String> SECRETS =
      Set.of(CLIENT_SECRET, PREVIOUS_SECRET, PROXY, MAIL_PASSWORD);

  /** If these differ, the chat's behaviour depends on which node leads. */
  static final Set<String> MUST_AGREE =
      Set.of(
          "dchat.accounts.oidc.issuer",
          "dchat.accounts.oidc.client-id",
          CLIENT_SECRET,
          PREVIOUS_SECRET,
          "dchat.accounts.oidc.previous-issuer",
          "dchat.accounts.oidc.allow-unchecked",
          "dchat.accounts.oidc.require-groups",
          "dchat.http.hooks.allowed-targets",
          "dchat.http.push.allowed-services",
          "dchat.http.push.contact",
          "dchat.mail.host",
          "dchat.mail.port",
          "dchat.mail.from");

  /** A new server starts with these, but may need its own, for example at another site. */
  static final Set<String> MAY_DIFFER =
      Set.of(
          PROVIDER_CA,
          MAIL_CA,
          MAIL_PASSWORD,
          "dchat.mail.user",
          "dchat.accounts.oidc.check-every",
          "dchat.accounts.session-idle",
          "dchat.accounts.session-total",
          PROXY,
          "dchat.http.outbound-proxy.except",
          "dchat.http.allowed-hosts",
          "dchat.http.allowed-origins",
          "dchat.http.trusted-proxies",
          "dchat.http.limits.requests-per-second",
          "dchat.http.limits.requests-at-once",
          "dchat.http.limits.connections-per-address",
          "dchat.http.limits.commands-at-once",
          "dchat.http.limits.commands-per-second",
          "dchat.http.limits.text-per-hour",
          "dchat.http.limits.exempt",
          "dchat.http.max-text-length",
          "dchat.http.max-request-size");

  private final Map<String, Object> values = new TreeMap<>();

  /** Reads them from a node's complete configuration. */
  public SharedSettings(Config config, Optional<OidcSettings> oidc, Optional<MailSettings> mail) {
    Config defaults =
        ConfigFactory.defaultReferenceUnresolved()
            .withOnlyPath("dchat")
            .resolve(ConfigResolveOptions.noSystem());
    for (String key : Stream.concat(MUST_AGREE.stream(), MAY_DIFFER.stream()).toList()) {
      Object usual = defaults.getAnyRef(key);
      Object value = usual instanceof Boolean ? config.getBoolean(key) : config.getAnyRef(key);
      if (!canonical(value).equals(canonical(usual))) {
        values.put(key, value);
      }
    }
    // These may come from files.
    oidc.ifPresent(provider -> values.put(CLIENT_SECRET, provider.clientSecret()));
    mail.flatMap(MailSettings::login)
        .ifPresent(login -> values.put(MAIL_PASSWORD, login.password()));
  }

  public static boolean isShared(String key) {
    return MUST_AGREE.contains(key) || MAY_DIFFER.contains(key);
  }

  /** Returns those that differ from their defaults, including secrets. */
  public Map<String, Object> values() {
    return new TreeMap<>(values);
  }

  /** Returns a hash of each setting that must agree, or an empty text for a default. */
  public Map<String, String> digests() {
    return MUST_AGREE.stream()
        .collect(Collectors.toMap(key -> key, key -> values.containsKey(key) ? digest(key) : ""));
  }

  /** Four bytes show a difference, and are too few to identify a secret. */
  private String digest(String key) {
    byte[] text = canonical(values.get(key)).getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(Sha256.of(text), 0, 4);
  }

  /** Ignores the order of a list, surrounding spaces, and a slash at the end of a URL. */
  private static String canonical(Object value) {
    return (value instanceof List<?> list ? list.stream() : Stream.of(value))
        .map(entry -> String.valueOf(entry).strip().replaceFirst("/+$", ""))
        .sorted()
        .collect(Collectors.joining(","));
  }
}
