package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.SecondFactor;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.Origin;
import dchat.chat.command.RequestIds;
import dchat.chat.command.Role;
import dchat.chat.command.TwoFactorCommand;
import dchat.chat.message.ConversationHistory;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Numbers;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.service.AccountSettings;
import dchat.service.Authenticator;
import dchat.service.Authenticator.Verified;
import dchat.service.Caller;
import dchat.service.Tokens;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/session}: sign in and out. {@code /v1/sessions}: the devices of an account. */
public final class SessionEndpoints extends Endpoint {
  static final int MAX_DEVICE_LENGTH = 64;
  static final Duration OF_BOTS = Duration.ofDays(3_650);

  private final Authenticator authenticator;
  private final ConversationHistory history;
  private final CodeRequests codes;
  private final Tokens tokens = new Tokens();

  public SessionEndpoints(Context context) {
    super(context);
    authenticator = services.authenticator();
    codes = new CodeRequests(context);
    history = new ConversationHistory(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/session",
            () ->
                concat(post(() -> asAnyone(this::signIn)), delete(() -> asMember(this::signOut)))),
        api.resource("/v1/sessions", () -> get(() -> asMember(this::list))),
        api.resource(
            "/v1/sessions/{id}",
            id -> delete(() -> asMember((request, member) -> end(request, member, id)))));
  }

  private record Credentials(
      String id,
      String name,
      String password,
      Optional<TwoFactorCommand.Code> code,
      boolean takeover,
      String device) {}

  private record Lifetime(Duration idle, Duration total) {}

  /** Nobody is there to sign a script in again. */
  private Lifetime lifetime(long account) {
    AccountSettings people = services.accountSettings();
    return services.moderation().role(account) == Role.BOT
        ? new Lifetime(OF_BOTS, OF_BOTS)
        : new Lifetime(people.sessionIdle(), people.sessionTotal());
  }

  private HttpResponse signIn(Request request) {
    String id = request.idempotencyKey();
    JsonFields fields = await(request.fields("name", "password", "code", "takeover", "device"));
    var given =
        new Credentials(
            id,
            fields.name("name"),
            fields.required("password"),
            codes.code(fields),
            fields.flag("takeover"),
            fields.optionalText("device", MAX_DEVICE_LENGTH));
    return redirects.orRedirect(request, () -> signIn(request, given));
  }

  private HttpResponse signIn(Request request, Credentials given) {
    Verified verified =
        await(authenticator.verify(request.addressName(), given.name(), given.password()));
    if (!authenticator.passwords().isOutdated(verified.phc())) {
      return begin(request, given, verified, Optional.empty());
    }
    String phc = await(authenticator.passwords().hash(given.password(), given.id(), given.name()));
    return begin(request, given, verified, Optional.of(phc));
  }

  /**
   * Reads the unread counts before the session begins, so that no session is started if that fails.
   */
  private HttpResponse begin(
      Request request, Credentials given, Verified verified, Optional<String> newPhc) {
    String token = tokens.next();
    Lifetime lifetime = lifetime(verified.account().id());
    var command =
        new AccountCommand.LogIn(
            given.id(),
            verified.account().id(),
            verified.account().passwordIndex(),
            Tokens.hash(token),
            given.takeover(),
            lifetime.idle().toMillis(),
            lifetime.total().toMillis(),
            newPhc);
    ConversationHistory.Unread unread = query(() -> history.unread(verified.account().id()));
    return submit(
        request,
        given,
        new AccountCommand.SignIn(command, given.device(), request.addressName()),
        accepted ->
            Json.object()
                .put("token", token)
                .put("name", verified.account().name())
                .put("index", accepted.index())
                .put("idleSeconds", lifetime.idle().toSeconds())
                .put("totalSeconds", lifetime.total().toSeconds())
                .putPOJO("unread", unread));
  }

  private HttpResponse submit(
      Request request,
      Credentials given,
      AccountCommand.SignIn signIn,
      Function<Accepted, ObjectNode> body) {
    if (given.code().isEmpty()) {
      return proposals.submit(request, signIn, given.name(), done -> created(body.apply(done)));
    }
    return codes.submit(
        request,
        signIn.logIn().account(),
        new TwoFactorCommand.SignInWithCode(signIn, given.code().get()),
        (done, factor) -> created(withRecovery(body.apply(done), signIn.logIn(), factor)));
  }

  /** Adds the recovery codes if this request has set up the second factor, also to a repetition. */
  private ObjectNode withRecovery(ObjectNode body, AccountCommand.LogIn in, SecondFactor factor) {
    services
        .history()
        .findAccepted(RequestIds.withCode(in.account(), in.id()))
        .map(factor::recoveryCodesOf)
        .filter(fresh -> !fresh.isEmpty())
        .ifPresent(fresh -> body.putPOJO("recoveryCodes", fresh));
    return factor.isOn() ? body.put("recoveryCodesLeft", factor.recovery().size()) : body;
  }

  private static HttpResponse created(ObjectNode body) {
    return Json.response(body).withStatus(StatusCodes.CREATED);
  }

  private HttpResponse signOut(Request request, Caller member) {
    return proposals.submit(
        request, new AccountCommand.LogOut(member.session()), member.name(), Responses::ok);
  }

  private HttpResponse list(Request request, Caller member) {
    request.parameters();
    return Json.response(
        query(() -> DeviceList.of(services, member.id(), Optional.of(member.session()))));
  }

  static long id(String text) {
    return Numbers.nonNegative(text)
        .orElseThrow(() -> ProblemType.INVALID_ID.exception("id", "A session's id is a number."));
  }

  private HttpResponse end(Request request, Caller member, String id) {
    long session = id(id);
    return proposals.submit(
        request,
        new AccountCommand.EndSession(
            Origin.member(member.session(), request.addressName()), session),
        id,
        Responses::ok);
  }
}
