package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.account.PasswordUse;
import dchat.chat.account.Session;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.RequestIds;
import dchat.chat.command.Role;
import dchat.chat.moderation.Moderation;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Authenticator;
import dchat.service.Caller;
import dchat.service.Refusal;
import dchat.service.Services;
import dchat.service.Tokens;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/accounts}: register, find and list accounts, change the password, delete the account.
 */
public final class AccountEndpoints extends Endpoint {
  private static final int MIN_PREFIX_CHARACTERS = 2;
  private static final int MAX_NAMES = 100;
  private static final long DEFAULT_NAMES = 20;

  private final Authenticator authenticator;
  private final AccountList list;
  private final Reauthentication reauthentication;
  private final RegistrationLimit registrations;
  private final Tokens tokens = new Tokens();

  public AccountEndpoints(Context context) {
    super(context);
    authenticator = services.authenticator();
    list = new AccountList(services);
    reauthentication = new Reauthentication(services, blocking);
    registrations = new RegistrationLimit(services, blocking);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/accounts",
            () ->
                concat(
                    post(() -> asAnyone(this::register)),
                    get(() -> asReaderOrAuthority(this::find)))),
        api.resource(
            "/v1/accounts/me",
            () ->
                concat(get(() -> asMember(this::me)), delete(() -> asMember(this::deleteAccount)))),
        // Some proxies refuse a DELETE with a body.
        api.resource("/v1/accounts/me/deletion", () -> post(() -> asMember(this::deleteAccount))),
        api.resource("/v1/accounts/me/password", () -> put(() -> asAnyone(this::changePassword))));
  }

  private HttpResponse register(Request request) {
    String id = request.idempotencyKey();
    JsonFields fields = await(request.fields("name", "password", "invitation", "displayName"));
    String name = Valid.accountName("name", fields.name("name"));
    String password = fields.required("password");
    requireStrong(services, "password", password, name);
    Optional<String> invitation =
        fields.optional("invitation").map(code -> Valid.id("invitation", Tokens.typedCode(code)));
    Optional<String> displayName =
        fields.optional("displayName").map(given -> Valid.displayName("displayName", given));
    String address = request.addressName();
    Function<Runnable, HttpResponse> registration =
        onCreation -> {
          requireInvitedOwner(invitation);
          String phc = await(authenticator.passwords().hash(password, id, name));
          var account = new AccountCommand.Register(id, name, phc);
          var command = new AccountCommand.RegisterFrom(account, invitation, address, displayName);
          return register(request, command, onCreation);
        };
    return redirects.orRedirect(
        request, () -> registrations.run(address, invitation, registration));
  }

  /**
   * Keeps strangers from becoming the owner. Each node checks this instead of the rules, so that it
   * also protects a chat that got its public name later.
   */
  private void requireInvitedOwner(Optional<String> invitation) {
    boolean isExposed =
        settings.publicName().isPresent() || services.accountSettings().invitesOwner();
    if (!isExposed || hasAccounts()) {
      return;
    }
    await(consensus.awaitLatest());
    if (invitation.filter(code -> registrations.usesLeft(code) > 0).isEmpty()
        && !hasAccounts()
        && !services.policy().isRegistrationClosed()) {
      throw ProblemType.INVITATION_INVALID.exception(
          "The first account becomes the owner, so it needs a valid invitation. To get one, run"
              + " 'dchat invite' on a server.");
    }
  }

  private boolean hasAccounts() {
    return services.accounts().beginningWith("").findAny().isPresent();
  }

  private HttpResponse register(
      Request request, AccountCommand.RegisterFrom command, Runnable onCreation) {
    String name = command.account().name();
    return proposals.submit(
        request,
        command,
        name,
        accepted -> {
          if (!accepted.replayed()) {
            onCreation.run();
          }
          return Responses.of(
              StatusCodes.CREATED,
              Json.object()
                  .put("name", name)
                  .put("index", accepted.index())
                  .put("role", role(accepted.index()).code()),
              accepted);
        });
  }

  private Role role(long account) {
    return services.moderation().role(account);
  }

  private HttpResponse me(Request request, Caller member) {
    request.parameters();
    ObjectNode body =
        Json.object()
            .put("name", member.name())
            .put("role", role(member.id()).code())
            .put("createdAt", Json.time(member.account().createdAtMillis()));
    if (services.moderation().isLimited(member.id())) {
      body.put("limited", true);
    }
    member.account().displayName().ifPresent(name -> body.put("displayName", name));
    member
        .account()
        .session(member.session(), services.clock().millis())
        .map(Session::totalLimit)
        .ifPresent(
            limit ->
                body.putObject("session")
                    .put("expiresAt", Json.time(limit.atMillis()))
                    .put("warnAt", Json.time(limit.warnAtMillis())));
    return Json.response(body);
  }

  /** Refuses a new password that is too short, too long or too common. */
  static void requireStrong(Services services, String field, String password, String name) {
    Optional<Refusal> weakness = services.authenticator().passwords().weakness(password, name);
    if (weakness.isPresent()) {
      throw Rejections.of(weakness.get()).about(field).asException();
    }
  }

  private HttpResponse find(Request request, Optional<Authority> reader) {
    QueryParameters parameters = request.parameters("prefix", "search", "after", "role", "limit");
    String prefix =
        parameters
            .text("prefix")
            .filter(text -> !text.isEmpty())
            .map(text -> Valid.name("prefix", text))
            .orElse("");
    String search =
        Valid.text(
            "search", parameters.text("search").orElse(""), ChatSyntax.MAX_DISPLAY_NAME_CHARACTERS);
    Stream<Account> all =
        search.isEmpty()
            ? services.accounts().beginningWith(prefix)
            : services.accounts().matching(search);
    Stream<Account> found =
        all.filter(peopleVisibleTo(reader.map(Authority::id).orElse(0L))::includes);
    long limit = parameters.number("limit").orElse(DEFAULT_NAMES);
    Moderation moderation = services.moderation();
    return reader
        .filter(by -> list.isShownTo(by.role(moderation)))
        .map(by -> answerFromDatabase(() -> list.page(by, found, parameters, limit)))
        .orElseGet(() -> Json.response(names(request, prefix + search, found, parameters, limit)));
  }

  /** Finds names, without showing who else is here. */
  private ObjectNode names(
      Request request,
      String known,
      Stream<Account> found,
      QueryParameters parameters,
      long limit) {
    if (parameters.text("after").or(() -> parameters.text("role")).isPresent()) {
      throw ProblemType.NOT_ALLOWED.exception("Only moderators may list accounts here.");
    }
    if (known.length() < MIN_PREFIX_CHARACTERS) {
      throw QueryParameters.invalid(
          "prefix",
          "Give at least the first 2 letters of a name. Only moderators may list all accounts"
              + " here.");
    }
    authenticator.limits().beforeLookup(request.addressName());
    ObjectNode body = Json.object();
    ArrayNode names = body.putArray("names");
    found
        .filter(account -> !services.moderation().isDeactivated(account.id()))
        .limit(Math.min(limit, MAX_NAMES))
        .forEach(account -> names.add(account.name()));
    return body;
  }

  /**
   * Looks for a repetition before checking the session, because the first request has ended it and
   * made the old password invalid.
   */
  private HttpResponse changePassword(Request request) {
    String id = request.idempotencyKey();
    return earlierChange(request, id)
        .map(index -> Responses.ok(new ChatResult.Accepted(index, true)))
        .orElseGet(() -> changePassword(request, id, api.memberOf(request)));
  }

  private Optional<Long> earlierChange(Request request, String id) {
    Optional<Account> owner = request.token().flatMap(authenticator::owner);
    if (owner.isEmpty() || request.header("Idempotency-Key").isEmpty()) {
      return Optional.empty();
    }
    String change = RequestIds.passwordChange(owner.get().id(), id);
    return await(consensus.find(() -> services.history().findAccepted(change), blocking));
  }

  private HttpResponse changePassword(Request request, String id, Caller member) {
    JsonFields fields = await(request.fields("old", "new"));
    String old = fields.required("old");
    String next = fields.required("new");
    requireStrong(services, "new", next, member.name());
    return redirects.orRedirect(request, () -> replacePassword(request, id, member, old, next));
  }

  private HttpResponse replacePassword(
      Request request, String id, Caller member, String old, String next) {
    PasswordUse use = reauthentication.passwordUse(member);
    Account account = reauthentication.confirmForNewPassword(request, member, old, use);
    String phc = await(authenticator.passwords().hash(next, id, member.name()));
    // Nobody can have signed in with an earlier password, so a first one ends no session.
    Optional<String> renewed = use.exists() ? Optional.of(tokens.next()) : Optional.empty();
    String token = renewed.or(request::token).orElseThrow();
    var command =
        new AccountCommand.ChangePassword(
            id, member.session(), account.passwordIndex(), phc, renewed.map(Tokens::hash));
    return proposals.submit(request, command, member.name(), done -> passwordChanged(token, done));
  }

  /** A repeated request starts no session, because the first response contained the token. */
  private static HttpResponse passwordChanged(String token, ChatResult.Accepted accepted) {
    var body = Json.object().put("index", accepted.index());
    return Responses.of(
        StatusCodes.OK, accepted.replayed() ? body : body.put("token", token), accepted);
  }

  private HttpResponse deleteAccount(Request request, Caller member) {
    JsonFields fields = await(request.fields("password"));
    String password = fields.required("password");
    return redirects.orRedirect(request, () -> deleteAccount(request, member, password));
  }

  private HttpResponse deleteAccount(Request request, Caller member, String password) {
    Account account = reauthentication.confirm(request, member, password);
    var command = new AccountCommand.DeleteAccount(member.session(), account.passwordIndex());
    return proposals.submit(request, command, member.name(), Responses::ok);
  }
}
