package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.chat.account.Account;
import dchat.chat.account.LinkQueries;
import dchat.chat.account.PasswordUse;
import dchat.chat.account.SecondFactor;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.TwoFactorCommand.OfferSecret;
import dchat.chat.command.TwoFactorCommand.Purpose;
import dchat.chat.command.TwoFactorCommand.RemoveSecondFactor;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.service.Authenticator;
import dchat.service.Caller;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/accounts/me/totp}: set up a second factor, and turn it off. Owners can remove it. */
public final class TwoFactorEndpoints extends Endpoint {
  private final Authenticator authenticator;
  private final CodeRequests codes;
  private final Enrolment enrolment = new Enrolment();

  /** Creates the routes. */
  public TwoFactorEndpoints(Context context) {
    super(context);
    authenticator = services.authenticator();
    codes = new CodeRequests(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/accounts/me/totp",
            () ->
                concat(
                    get(() -> asMember(this::describe)),
                    post(() -> asAnyone(this::offer)),
                    put(() -> asMember(this::turnOn)))),
        api.resource(
            "/v1/accounts/me/totp/recovery-codes", () -> post(() -> asMember(this::renew))),
        api.resource("/v1/accounts/me/totp/removal", () -> post(() -> asMember(this::turnOff))),
        api.resource(
            "/v1/accounts/{name}/totp",
            name -> delete(() -> asAuthority((request, by) -> remove(request, by, name)))));
  }

  private HttpResponse describe(Request request, Caller member) {
    request.parameters();
    SecondFactor factor = query(() -> codes.factorOf(member.id()));
    boolean required = services.moderation().needsSecondFactor(member.id()) && usesPassword(member);
    return Json.response(
        Json.object()
            .put("enabled", factor.isOn())
            .put("required", required)
            .put("recoveryCodesLeft", factor.recovery().size()));
  }

  private boolean usesPassword(Caller member) {
    PasswordUse use = query(() -> new LinkQueries(services.history()).passwordUse(member.id()));
    return use.exists() && use.isAllowed(services.moderation());
  }

  private HttpResponse offer(Request request) {
    Optional<Caller> member = request.token().map(token -> api.memberOf(request));
    JsonFields fields = await(request.optionalFields("name", "password", "code"));
    Account account =
        member
            .map(caller -> signedIn(request, fields, caller))
            .orElseGet(() -> withoutSession(request, fields));
    var command =
        new OfferSecret(
            request.idempotencyKey(),
            account.id(),
            account.passwordIndex(),
            enrolment.newSecret(),
            codes.code(fields),
            request.addressName());
    String host = settings.publicHost().or(() -> request.header("Host")).orElse("");
    return codes.submit(
        request,
        account.id(),
        command,
        // A repetition gets the secret of the first request, and never a later one.
        (accepted, factor) ->
            factor
                .offerOf(accepted.index())
                .map(secret -> Enrolment.json(secret, account.name(), withoutPort(host)))
                .map(body -> Responses.of(StatusCodes.OK, body, accepted))
                .orElseGet(() -> Rejections.of(Reason.ID_REUSED, "").response()));
  }

  private static String withoutPort(String host) {
    return host.replaceFirst(":[0-9]+$", "");
  }

  private Account signedIn(Request request, JsonFields fields, Caller member) {
    if (fields.optionalName("name").filter(n -> !n.equalsIgnoreCase(member.name())).isPresent()) {
      throw ProblemType.NOT_YOUR_NAME.exception("name", "You are signed in under another name.");
    }
    if (!usesPassword(member)) {
      throw ProblemType.PASSWORDS_OFF.exception(
          "You don't sign in with a password here. Set up a second factor where you sign in.");
    }
    return confirm(request, fields, member);
  }

  /** Somebody who must have a second factor gets no session before they have one. */
  private Account withoutSession(Request request, JsonFields fields) {
    if (!fields.has("name")) {
      throw Rejections.of(Reason.SIGN_IN_REQUIRED, "").asException();
    }
    String password = fields.required("password");
    Account account =
        await(authenticator.verify(request.addressName(), fields.name("name"), password)).account();
    if (!services.moderation().needsSecondFactor(account.id())) {
      throw Rejections.of(Reason.SIGN_IN_REQUIRED, "").asException();
    }
    return account;
  }

  private Account confirm(Request request, JsonFields fields, Caller member) {
    return await(authenticator.confirm(request.addressName(), member, fields.required("password")));
  }

  private HttpResponse turnOn(Request request, Caller member) {
    JsonFields fields = await(request.fields("code"));
    return codes.use(request, member, fields, Purpose.TURN_ON, TwoFactorEndpoints::recoveryCodes);
  }

  private HttpResponse renew(Request request, Caller member) {
    JsonFields fields = await(request.fields("password", "code"));
    confirm(request, fields, member);
    return codes.use(
        request, member, fields, Purpose.NEW_RECOVERY_CODES, TwoFactorEndpoints::recoveryCodes);
  }

  private static HttpResponse recoveryCodes(Accepted accepted, SecondFactor factor) {
    return Responses.of(
        StatusCodes.OK,
        Json.object()
            .put("index", accepted.index())
            .putPOJO("recoveryCodes", factor.recoveryCodesOf(accepted.index())),
        accepted);
  }

  private HttpResponse turnOff(Request request, Caller member) {
    JsonFields fields = await(request.fields("password", "code"));
    confirm(request, fields, member);
    return codes.use(request, member, fields, Purpose.TURN_OFF, (done, off) -> Responses.ok(done));
  }

  private HttpResponse remove(Request request, Authority by, String name) {
    var command = new RemoveSecondFactor(by.origin(), await(lookups.account(name)).id());
    return proposals.submit(request, command, name, Responses::ok);
  }
}
