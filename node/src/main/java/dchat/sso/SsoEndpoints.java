package dchat.sso;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.account.Link;
import dchat.chat.account.LinkQueries;
import dchat.chat.account.PasswordUse;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Origin;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.command.SsoCommand;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.command.TwoFactorCommand.Purpose;
import dchat.chat.message.ConversationHistory;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.endpoint.account.CodeRequests;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.AccountSettings;
import dchat.service.Caller;
import dchat.service.OidcSettings;
import dchat.service.Outcome;
import dchat.service.Tokens;
import dchat.sso.OpenIdProvider.Answer;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/sso}: sign in through the provider. {@code /v1/accounts/me/sso}: link an account. A
 * code works only once, so these routes never redirect to the leader.
 */
public final class SsoEndpoints extends Endpoint {
  private static final int MAX_DEVICE_LENGTH = 64;

  private final Optional<AuthorizationFlow> configured;
  private final LinkQueries links;
  private final Admission admission;
  private final ConversationHistory history;
  private final CodeRequests codes;
  private final Tokens tokens = new Tokens();

  /** Creates the routes, which also exist without a provider. */
  public SsoEndpoints(Context context) {
    super(context);
    configured =
        services.accountSettings().oidc().map(oidc -> new AuthorizationFlow(context, oidc));
    links = new LinkQueries(services.history());
    admission = new Admission(services);
    codes = new CodeRequests(context);
    history = new ConversationHistory(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/sso", () -> get(() -> asAnyone(this::describe))),
        api.resource("/v1/sso/authorization", () -> post(() -> asAnyone(this::beginSignIn))),
        api.resource("/v1/sso/session", () -> post(() -> asAnyone(this::signIn))),
        api.resource(
            "/v1/accounts/me/sso",
            () -> concat(get(() -> asMember(this::ownLink)), post(() -> asMember(this::link)))),
        api.resource(
            "/v1/accounts/me/sso/authorization", () -> post(() -> asMember(this::beginLink))));
  }

  private AuthorizationFlow authorization() {
    return configured.orElseThrow(
        () -> ProblemType.SSO_OFF.exception("This node has no single sign-on."));
  }

  private HttpResponse describe(Request request) {
    request.parameters();
    ObjectNode body = Json.object().put("enabled", configured.isPresent());
    if (configured.isPresent()) {
      Policy policy = services.policy();
      body.put("name", policy.sso().name()).put("passwords", policy.values().get(Policy.PASSWORDS));
      if (!policy.allowsPasswords(Role.MEMBER) && policy.allowsPasswords(Role.MEMBER, true)) {
        body.put("limitedPasswords", true);
      }
      if (policy.sso().allowsPasswords()) {
        body.put("linkedPasswords", true);
      }
    }
    return Json.response(body);
  }

  private HttpResponse beginSignIn(Request request) {
    JsonFields fields = await(request.fields("origin", "state", "challenge", "verifier"));
    return begin(
        Flow.toSignIn(authorization().admit(request, fields), AuthorizationFlow.challenge(fields)),
        fields);
  }

  private HttpResponse beginLink(Request request, Caller member) {
    JsonFields fields =
        await(request.fields("origin", "state", "challenge", "verifier", "password", "code"));
    URI returnTo = authorization().admit(request, fields);
    String challenge = AuthorizationFlow.challenge(fields);
    String password = fields.required("password");
    await(services.authenticator().confirm(request.addressName(), member, password));
    if (query(() -> codes.factorOf(member.id())).isOn()) {
      HttpResponse checked =
          codes.use(request, member, fields, Purpose.LINK, (done, on) -> Responses.ok(done));
      if (!checked.status().equals(StatusCodes.OK)) {
        return checked;
      }
    }
    return begin(linkFlow(returnTo, challenge, member), fields);
  }

  private HttpResponse begin(Flow flow, JsonFields fields) {
    ObjectNode body = Json.object().put("url", authorization().begin(flow, fields).toString());
    // Without guests, a new browser would otherwise know no other node if this one dies meanwhile.
    List<String> nodes = authorization().reachableNodes();
    if (nodes.size() > 1) {
      nodes.forEach(body.putArray("nodes")::add);
    }
    return Json.response(body);
  }

  private Flow linkFlow(URI returnTo, String challenge, Caller member) {
    String hash =
        query(() -> services.history().password(member.id()))
            .orElseThrow(AuthorizationFlow::failed);
    return Flow.toLink(returnTo, challenge, member.session(), hash);
  }

  private HttpResponse signIn(Request request) {
    JsonFields fields =
        await(
            request.fields(
                "origin",
                "verifier",
                "code",
                "iss",
                "error",
                "errorDescription",
                "device",
                "takeover",
                "invitation",
                "newAccount"));
    URI returnTo = authorization().admit(request, fields);
    Flow flow = Flow.toSignIn(returnTo, Flow.challengeOf(AuthorizationFlow.verifier(fields)));
    String token = tokens.next();
    SsoCommand.NewSession session = newSession(request, fields, token);
    Optional<String> invitation =
        fields.optional("invitation").map(code -> Valid.id("invitation", Tokens.typedCode(code)));
    boolean insists = fields.flag("newAccount");

    Answer answer = end(flow, fields);
    Claims claims = answer.claims();
    var newcomer =
        new SsoCommand.Newcomer(
            claims.names(),
            claims.displayName(),
            claims.domain(),
            answer.groups().orElse(List.of()),
            invitation,
            insists);
    String sealed = authorization().sealed(answer, this::latestLinks);
    var command =
        new SsoCommand.SsoSignIn(flow.challenge(), claims.identity(), sealed, newcomer, session);
    return signedIn(token, commit(command, answer), answer);
  }

  private SsoCommand.NewSession newSession(Request request, JsonFields fields, String token) {
    AccountSettings accounts = services.accountSettings();
    return new SsoCommand.NewSession(
        Tokens.hash(token),
        fields.flag("takeover"),
        accounts.sessionIdle().toMillis(),
        accounts.sessionTotal().toMillis(),
        fields.optionalText("device", MAX_DEVICE_LENGTH),
        request.addressName());
  }

  private HttpResponse signedIn(String token, long index, Answer answer) {
    Account account = await(services.authenticator().member(Optional.of(token))).account();
    followProvider(account.id(), index, answer);
    AccountSettings accounts = services.accountSettings();
    return Json.response(
            Json.object()
                .put("token", token)
                .put("name", account.name())
                .put("index", index)
                .put("idleSeconds", accounts.sessionIdle().toSeconds())
                .put("totalSeconds", accounts.sessionTotal().toSeconds())
                .put("created", account.id() == index)
                .putPOJO("unread", query(() -> history.unread(account.id()))))
        .withStatus(StatusCodes.CREATED);
  }

  private HttpResponse link(Request request, Caller member) {
    JsonFields fields =
        await(request.fields("origin", "verifier", "code", "iss", "error", "errorDescription"));
    URI returnTo = authorization().admit(request, fields);
    Flow flow = linkFlow(returnTo, Flow.challengeOf(AuthorizationFlow.verifier(fields)), member);
    Answer answer = end(flow, fields);
    Identity identity = answer.claims().identity();
    Origin origin = Origin.member(member.session(), request.addressName());
    long index =
        commit(
            new SsoCommand.SsoLink(
                origin,
                flow.challenge(),
                identity,
                authorization().sealed(answer, this::latestLinks)),
            answer);
    followProvider(member.id(), index, answer);
    return Json.response(Json.object().put("index", index).put("identity", identity.label()));
  }

  /**
   * A separate command, because the audit log has one entry for each. If it is lost, the next check
   * makes up for it.
   */
  private void followProvider(long account, long version, Answer answer) {
    var confirm = new SsoCommand.SsoConfirm(account, version, "", answer.groups());
    Optional<Link> link = query(() -> links.of(account));
    // A doubt makes the leader check the person soon.
    boolean hasLeft = query(() -> link.filter(it -> admission.seemsEnded(it, answer))).isPresent();
    SsoCommand command =
        (hasLeft ? Optional.of(Admission.LEFT) : link.flatMap(answer::whyGroupsAreKept))
            .<SsoCommand>map(why -> SsoCommand.SsoDoubt.of(confirm, !hasLeft, why))
            .orElse(confirm);
    await(consensus.submitUntilKnown(command));
    query(() -> new ProvidedAddress(services).change(account, answer.claims()))
        .ifPresent(change -> await(consensus.submitUntilKnown(change)));
  }

  /** Moves links first, or the person could get a second account before the leader does that. */
  private Answer end(Flow flow, JsonFields fields) {
    Answer answer = authorization().end(flow, fields);
    OidcSettings settings = services.accountSettings().oidc().orElseThrow();
    if (settings.previousIssuer().isPresent()) {
      IssuerMove.needed(settings, latestLinks(), answer.claims()::issuer)
          .forEach(move -> commit(move, answer));
    }
    refuseIfLeft(answer);
    return answer;
  }

  private void refuseIfLeft(Answer answer) {
    if (!services.policy().sso().hasAdmitGroups()) {
      return;
    }
    await(consensus.awaitLatest());
    Identity person = answer.claims().identity();
    if (query(() -> links.of(person).filter(link -> admission.refusesSignIn(link, answer)))
        .isPresent()) {
      authorization().warn(person.label() + " can't sign in: " + Admission.LEFT);
      throw ProblemType.SSO_NOT_ADMITTED.exception(
          "You are no longer in a group that has access to this chat. Ask your administrator.");
    }
  }

  private List<Link> latestLinks() {
    await(consensus.awaitLatest());
    return query(links::all);
  }

  /** Returns the index of the command. Waits through an election, because the code is used up. */
  private long commit(SsoCommand command, Answer answer) {
    return switch (await(consensus.submitUntilApplied(command))) {
      case Outcome.Applied(ChatResult.Accepted accepted) -> accepted.index();
      case Outcome.Applied(ChatResult.Rejected rejected) -> throw problem(rejected, answer);
      case Outcome.UpgradeUnderWay(String reason) ->
          throw Rejections.upgradeUnderWay(reason).asException();
      default ->
          throw ProblemType.NO_QUORUM.exception(
              "The cluster can't store the sign-in at the moment. Try again.");
    };
  }

  private ProblemException problem(ChatResult.Rejected rejected, Answer answer) {
    if (rejected.reason() == ChatResult.Reason.ID_REUSED) {
      authorization().warn("an answer of the provider was used a second time");
      return AuthorizationFlow.failed();
    }
    if (rejected.reason() == ChatResult.Reason.SSO_NOT_ADMITTED) {
      authorization().explainNotAdmitted(answer);
    }
    return Rejections.of(rejected.reason(), answer.claims().names().getFirst()).asException();
  }

  private HttpResponse ownLink(Request request, Caller member) {
    request.parameters();
    Optional<Link> link = query(() -> links.of(member.id()));
    PasswordUse use = query(() -> links.passwordUse(member.id()));
    ObjectNode body =
        Json.object()
            .put("linked", link.isPresent())
            .put("hasPassword", use.exists())
            .put("mayUsePassword", use.isAllowed(services.moderation()));
    link.ifPresent(found -> body.put("identity", found.identity().label()));
    return Json.response(body);
  }
}
