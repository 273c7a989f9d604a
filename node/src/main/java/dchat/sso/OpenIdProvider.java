package dchat.sso;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dchat.chat.account.Link;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.command.SsoPolicy;
import dchat.service.OidcSettings;
import dchat.sso.ProviderException.Kind;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The client of the OpenID provider. Its methods block, so call them on virtual threads. They throw
 * a {@link ProviderException} if they fail. Thread-safe.
 */
final class OpenIdProvider {
  private static final Duration EXCHANGE_WITHIN = Duration.ofSeconds(8);

  /** Long, because an answer that nobody waits for may contain the only valid refresh token. */
  private static final Duration REFRESH_WITHIN = Duration.ofSeconds(30);

  private static final String OFFLINE = "offline_access";
  private static final Set<Integer> ANSWER_LOST = Set.of(ProviderException.NO_ANSWER, 502, 504);
  private static final Set<Integer> DENIALS = Set.of(401, 403, 404);

  private final String clientId;
  private final ProviderHttp http;
  private final Discovery discovery;
  private final TokenEndpoint tokenEndpoint;
  private final IdTokens idTokens;

  /** What the userinfo endpoint knows about a person. */
  enum Profile {
    SENT,
    /** It answers with neither a name, an address nor groups. */
    EMPTY,
    /** It rejects the access token. */
    DENIED,
    /** It wasn't asked, or has failed. */
    UNKNOWN
  }

  /**
   * The provider's yes.
   *
   * @param groups those of the person that the policy names; empty if they are unknown
   * @param lacksClaim whether all claims could be read, and that with the groups isn't among them
   * @param remark what an administrator should know about missing claims
   */
  record Answer(
      Claims claims,
      Optional<String> refreshToken,
      Optional<List<String>> groups,
      boolean lacksClaim,
      Profile profile,
      Optional<String> remark) {

    /** A missing claim doesn't matter for a person who has nothing from their groups. */
    Optional<String> whyGroupsAreKept(Link link) {
      return remark
          .filter(why -> groups.isEmpty() && (!lacksClaim || link.hasRoleOrGroups()))
          .map(why -> "role and groups stay as they are, because " + why);
    }

    @Override
    public String toString() {
      return "Answer";
    }
  }

  OpenIdProvider(OidcSettings settings, InstantSource clock) {
    clientId = settings.clientId();
    http = new ProviderHttp(settings.trust(), settings.proxy());
    discovery = new Discovery(settings.issuer(), http);
    tokenEndpoint = new TokenEndpoint(settings, http);
    idTokens = new IdTokens(clientId, http, clock);
  }

  /**
   * Returns where to send a person. Fails if the provider is down, so that nobody is sent there.
   */
  URI authorizationUrl(Flow flow, String state, SsoPolicy policy) {
    return authorizationUrl(discovery.fresh(), clientId, flow, state, policy);
  }

  static URI authorizationUrl(
      OIDCProviderMetadata provider, String clientId, Flow flow, String state, SsoPolicy policy) {
    var scope = new Scope("openid", "profile", "email");
    policy.scopes().forEach(scope::add);
    if (provider.getScopes() != null && provider.getScopes().contains(OFFLINE)) {
      scope.add(OFFLINE);
    }
    var request =
        new AuthenticationRequest.Builder(
                ResponseType.CODE, scope, new ClientID(clientId), flow.returnTo())
            .endpointURI(provider.getAuthorizationEndpointURI())
            .state(new State(state))
            .nonce(new Nonce(flow.nonce()))
            // The SDK's own method needs the verifier, which the client keeps.
            .customParameter("code_challenge", flow.challenge())
            .customParameter("code_challenge_method", "S256");
    Vendor vendor = Vendor.of(provider.getIssuer().getValue());
    if (vendor == Vendor.GOOGLE) {
      request.customParameter("access_type", "offline");
    }
    // OpenID Connect Core, section 11: otherwise there may be no refresh token.
    if (vendor == Vendor.GOOGLE || vendor == Vendor.STANDARD && scope.contains(OFFLINE)) {
      request.prompt(new Prompt(Prompt.Type.CONSENT));
    }
    return request.build().toURI();
  }

  /**
   * Exchanges a code, and verifies the ID token.
   *
   * @param issuer the parameter {@code iss} that came with the code (RFC 9207)
   */
  Answer exchange(
      Flow flow, String code, String verifier, Optional<String> issuer, SsoPolicy policy) {
    OIDCProviderMetadata provider = discovery.known();
    String own = provider.getIssuer().getValue();
    if (issuer.isPresent()
        ? !issuer.get().equals(own)
        : provider.supportsAuthorizationResponseIssuerParam()) {
      throw new ProviderException(
          Kind.INVALID,
          "the code came with the issuer %s instead of %s"
              .formatted(ProviderException.printable(issuer.orElse("(none)")), own));
    }
    var grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), flow.returnTo(), new CodeVerifier(verifier));
    OIDCTokens tokens = request(provider, grant, EXCHANGE_WITHIN);
    if (tokens.getIDToken() == null) {
      throw new ProviderException(
          Kind.MISCONFIGURED, "the provider sent no ID token; allow the client the scope openid");
    }
    Claims claims = claims(provider, tokens, Optional.of(flow.nonce()));
    boolean needsMore = claims.lackProfile() || needsGroups(claims, policy);
    return needsMore
        ? completed(provider, tokens, claims, policy)
        : answer(claims, tokens, policy, Profile.UNKNOWN, Optional.empty());
  }

  /** Returns the issuer as the provider spells it. */
  String issuer() {
    return discovery.known().getIssuer().getValue();
  }

  /** Asks whether the provider still accepts a person. */
  Answer refresh(String refreshToken, Identity person, SsoPolicy policy) {
    OIDCProviderMetadata provider = discovery.known();
    OIDCTokens tokens = renew(provider, new RefreshTokenGrant(new RefreshToken(refreshToken)));
    var bare = new Claims(person.issuer(), Map.of("sub", person.subject()));
    try {
      Claims claims =
          tokens.getIDToken() == null || policy.namedGroups().isEmpty()
              ? bare
              : claims(provider, tokens, Optional.empty());
      requireSubject(claims.values(), person.subject());
      return completed(provider, tokens, claims, policy);
    } catch (ProviderException e) {
      // The new refresh token must be kept in any case.
      return answer(bare, tokens, policy, Profile.UNKNOWN, Optional.of(e.getMessage()));
    }
  }

  /**
   * If an answer is lost, the provider may have rotated the token. Some providers accept the old
   * one for a few more seconds, so the next round would be too late.
   */
  private OIDCTokens renew(OIDCProviderMetadata provider, AuthorizationGrant grant) {
    try {
      return request(provider, grant, REFRESH_WITHIN);
    } catch (ProviderException e) {
      if (e.kind() == Kind.UNAVAILABLE && ANSWER_LOST.contains(e.status())) {
        return request(provider, grant, REFRESH_WITHIN);
      }
      throw e;
    }
  }

  private OIDCTokens request(
      OIDCProviderMetadata provider, AuthorizationGrant grant, Duration within) {
    try {
      return tokenEndpoint.request(provider, grant, within);
    } catch (ProviderException e) {
      if (e.kind() != Kind.REFUSED) {
        discovery.forget();
      }
      throw e;
    }
  }

  private Claims claims(OIDCProviderMetadata provider, OIDCTokens tokens, Optional<String> nonce) {
    return new Claims(
        provider.getIssuer().getValue(),
        idTokens.verify(tokens.getIDToken(), provider, nonce).getClaims());
  }

  private static boolean needsGroups(Claims claims, SsoPolicy policy) {
    return !policy.namedGroups().isEmpty() && claims.strings(policy.groupsClaim()).isEmpty();
  }

  /** Adds the claims of the userinfo endpoint. */
  private Answer completed(
      OIDCProviderMetadata provider, OIDCTokens tokens, Claims known, SsoPolicy policy) {
    if (provider.getUserInfoEndpointURI() == null) {
      return answer(known, tokens, policy, Profile.UNKNOWN, Optional.empty());
    }
    try {
      var info = new Claims(known.issuer(), userInfo(provider, tokens, known));
      Profile profile = info.describePerson(policy.groupsClaim()) ? Profile.SENT : Profile.EMPTY;
      return answer(known.with(info.values()), tokens, policy, profile, Optional.empty());
    } catch (ProviderException e) {
      Profile profile = DENIALS.contains(e.status()) ? Profile.DENIED : Profile.UNKNOWN;
      return answer(known, tokens, policy, profile, Optional.of(e.getMessage()));
    }
  }

  private static Answer answer(
      Claims claims, OIDCTokens tokens, SsoPolicy policy, Profile profile, Optional<String> error) {
    String claim = policy.groupsClaim();
    Optional<String> next = refreshToken(tokens);
    if (!needsGroups(claims, policy)) {
      Set<String> named = policy.namedGroups();
      List<String> all = claims.strings(claim).orElse(List.of());
      List<String> groups = all.stream().filter(named::contains).distinct().sorted().toList();
      return new Answer(claims, next, Optional.of(groups), false, profile, error);
    }
    Optional<String> unreadable =
        claims.isElsewhere(claim)
            ? Optional.of("the person has too many groups for the ID token")
            : error;
    String why = unreadable.orElse("the provider sends no claim " + claim);
    return new Answer(
        claims, next, Optional.empty(), unreadable.isEmpty(), profile, Optional.of(why));
  }

  private static Optional<String> refreshToken(OIDCTokens tokens) {
    return Optional.ofNullable(tokens.getRefreshToken()).map(RefreshToken::getValue);
  }

  private Map<String, Object> userInfo(
      OIDCProviderMetadata provider, OIDCTokens tokens, Claims known) {
    var request = new UserInfoRequest(provider.getUserInfoEndpointURI(), tokens.getAccessToken());
    try {
      String body = http.get(request.toHTTPRequest()).strip();
      Map<String, Object> info =
          body.startsWith("{")
              ? JSONObjectUtils.parse(body)
              : idTokens.verifyUserInfo(JWTParser.parse(body), provider).getClaims();
      requireSubject(info, known.identity().subject());
      return info;
    } catch (ParseException e) {
      throw new ProviderException(
          Kind.INVALID, "the userinfo endpoint sent neither JSON nor a JWT");
    }
  }

  /** OpenID Connect Core, sections 5.3.2 and 12.2. */
  private static void requireSubject(Map<String, Object> claims, String subject) {
    if (!subject.equals(claims.get("sub"))) {
      throw new ProviderException(Kind.INVALID, "the provider sent the claims of another subject");
    }
  }
}
