package dchat.sso;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import dchat.net.Subnet;
import dchat.service.OidcSettings;
import dchat.sso.ProviderException.Kind;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Reads the provider's description when it is needed, so that a node starts without it. */
final class Discovery {
  private final String issuer;
  private final ProviderHttp http;
  private final AtomicReference<CompletableFuture<OIDCProviderMetadata>> reading =
      new AtomicReference<>(CompletableFuture.completedFuture(null));
  private volatile Optional<OIDCProviderMetadata> known = Optional.empty();

  Discovery(String issuer, ProviderHttp http) {
    this.issuer = issuer;
    this.http = http;
  }

  /** Returns the description that was read last. */
  OIDCProviderMetadata known() {
    return known.orElseGet(this::fresh);
  }

  /** Makes the next caller read it again, because the provider's URLs may have changed. */
  void forget() {
    known = Optional.empty();
  }

  /** Reads the description. Callers who arrive meanwhile share the request. */
  OIDCProviderMetadata fresh() {
    var own = new CompletableFuture<OIDCProviderMetadata>();
    var shared = reading.updateAndGet(last -> last.isDone() ? own : last);
    if (shared == own) {
      own.completeAsync(this::read, Runnable::run);
    }
    try {
      return shared.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProviderException failure ? failure : e;
    }
  }

  private OIDCProviderMetadata read() {
    URI url = URI.create(issuer + OidcSettings.DISCOVERY);
    OIDCProviderMetadata provider;
    try {
      provider = OIDCProviderMetadata.parse(http.get(url));
    } catch (ParseException | IllegalArgumentException e) {
      throw wrong(
          "%s doesn't describe an OpenID provider (%s)"
              .formatted(url, ProviderException.printable(e.getMessage())));
    }
    String named = provider.getIssuer().getValue();
    if (!named.equals(issuer) && !named.equals(issuer + "/")) {
      throw wrong(
          "the provider calls itself %s, but dchat.accounts.oidc.issuer is %s"
              .formatted(ProviderException.printable(named), issuer));
    }
    if (provider.getAuthorizationEndpointURI() == null || provider.getTokenEndpointURI() == null) {
      throw wrong(url + " lacks the authorization endpoint or the token endpoint");
    }
    Stream.of(
            provider.getAuthorizationEndpointURI(),
            provider.getTokenEndpointURI(),
            provider.getJWKSetURI(),
            provider.getUserInfoEndpointURI())
        .filter(Objects::nonNull)
        .forEach(this::requireSafe);
    known = Optional.of(provider);
    return provider;
  }

  private void requireSafe(URI endpoint) {
    boolean isEncrypted = "https".equalsIgnoreCase(endpoint.getScheme());
    if (!OidcSettings.isSafe(endpoint)
        || !isEncrypted && !Subnet.isLoopback(URI.create(issuer).getHost())) {
      throw wrong(
          "the provider's endpoint "
              + ProviderException.printable(endpoint)
              + " doesn't use https");
    }
  }

  private static ProviderException wrong(String why) {
    return new ProviderException(Kind.MISCONFIGURED, why);
  }
}
