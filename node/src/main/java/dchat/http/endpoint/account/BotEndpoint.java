package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import dchat.chat.account.Account;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.RenewBot;
import dchat.chat.command.ChatResult;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Role;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.ChosenToken;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Valid;
import dchat.service.Passwords;
import dchat.service.Tokens;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/bots}: accounts for programs, which nobody has to register and sign in. */
public final class BotEndpoint extends Endpoint {
  static final Problem NO_OWNER_YET =
      Problem.of(
          ProblemType.LAST_OWNER, "Register your own account first: the first one owns the chat.");

  private final Passwords passwords;
  private final Tokens tokens = new Tokens();

  public BotEndpoint(Context context) {
    super(context);
    passwords = services.authenticator().passwords();
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/bots", () -> post(() -> asAuthority(this::add))),
        api.resource(
            "/v1/bots/{name}",
            name -> post(() -> asAuthority((request, by) -> renew(request, by, name)))));
  }

  private HttpResponse renew(Request request, Authority by, String name) {
    String id = request.idempotencyKey();
    String token = ChosenToken.in(await(request.optionalFields(ChosenToken.FIELD)), tokens);
    require(Role.OWNER, by);
    Account bot = await(lookups.account(name));
    long validMillis = SessionEndpoints.OF_BOTS.toMillis();
    Function<String, LogCommand> withPassword =
        phc -> new RenewBot(by.origin(), bot.id(), phc, Tokens.hash(token), validMillis);
    return redirects.orRedirect(
        request,
        () ->
            proposals.prepareAndSubmit(
                request,
                withPassword.apply(""),
                () -> withPassword.apply(await(passwords.hash(token, id, bot.name()))),
                accepted ->
                    Json.response(Json.object().put("name", bot.name()).put("token", token)),
                reason -> Rejections.of(reason, name).response()));
  }

  private HttpResponse add(Request request, Authority by) {
    String id = request.idempotencyKey();
    JsonFields fields = await(request.fields("name", ChosenToken.FIELD));
    String name = Valid.accountName("name", fields.name("name"));
    String token = ChosenToken.in(fields, tokens);
    return redirects.orRedirect(request, () -> add(request, by, id, name, token));
  }

  private HttpResponse add(Request request, Authority by, String id, String name, String token) {
    require(Role.OWNER, by);
    long validMillis = SessionEndpoints.OF_BOTS.toMillis();
    Function<String, LogCommand> withPassword =
        phc -> new AddBot(by.origin(), id, name, phc, Tokens.hash(token), validMillis);
    return proposals.prepareAndSubmit(
        request,
        withPassword.apply(""),
        () -> withPassword.apply(await(passwords.hash(token, id, name))),
        accepted ->
            Json.response(Json.object().put("name", name).put("token", token))
                .withStatus(StatusCodes.CREATED),
        reason -> refusal(reason, name).response());
  }

  private static Problem refusal(ChatResult.Reason reason, String name) {
    return reason == ChatResult.Reason.LAST_OWNER ? NO_OWNER_YET : Rejections.of(reason, name);
  }
}
