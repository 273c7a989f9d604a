package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.post;

import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.Lift;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Origin;
import dchat.chat.command.PeopleCommand.SetDeactivated;
import dchat.chat.command.PeopleCommand.SetLimited;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.chat.command.TwoFactorCommand.RemoveSecondFactor;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.service.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/accounts/{name}/recovery}: the admin token gets an owner back in. Each step is a usual
 * command, which the audit log shows and which can be repeated.
 */
public final class OwnerRecoveryEndpoint extends Endpoint {
  private final Tokens tokens = new Tokens();

  /** Creates the route of one node. */
  public OwnerRecoveryEndpoint(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/accounts/{name}/recovery",
        name -> post(() -> asAdministrator(request -> recover(request, name))));
  }

  private HttpResponse recover(Request request, String name) {
    request.parameters();
    boolean lostFactor =
        await(request.optionalFields("removeSecondFactor")).flag("removeSecondFactor");
    long account = await(lookups.account(name)).id();
    // This node may not know the latest ban yet.
    await(consensus.awaitLatest());
    Origin origin = Origin.administrator(request.addressName());
    List<LogCommand> steps = new ArrayList<>();
    steps.add(new SetDeactivated(origin, account, false));
    services.moderation().restrictions().values().stream()
        .filter(ban -> ban.kind() == Restriction.Kind.BAN && ban.room().isEmpty())
        .filter(ban -> ban.subject().account() == account)
        .forEach(ban -> steps.add(new Lift(origin, ban.id())));
    if (lostFactor) {
      steps.add(new RemoveSecondFactor(origin, account));
    }
    if (services.moderation().isLimited(account)) {
      steps.add(new SetLimited(origin, account, false, Optional.empty()));
    }
    steps.add(new SetRole(origin, account, Role.OWNER));
    String code = tokens.shortCode();
    long validMillis = PersonEndpoints.RESET_CODE_VALID.toMillis();
    steps.add(new AllowReset(origin, account, Tokens.hash(code), validMillis));
    return proposals.submitAsOne(
        request,
        steps,
        () -> Json.response(PersonEndpoints.resetCode(code, services.clock().millis())));
  }
}
