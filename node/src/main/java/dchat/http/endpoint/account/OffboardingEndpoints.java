package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.account.HoldingQueries;
import dchat.chat.account.Holdings;
import dchat.chat.account.PersonHistory;
import dchat.chat.command.AccountCommand.EndSessionOf;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.PeopleCommand.SetDeactivated;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.moderation.ModerationHistory;
import dchat.chat.webhook.Hook;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** Offboarding: ends the access of somebody who has left, and lists what they still hold. */
public final class OffboardingEndpoints extends Endpoint {
  /** Creates the routes of one node. */
  public OffboardingEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/accounts/{name}/deactivation",
            name ->
                concat(
                    put(() -> asAuthority((request, by) -> deactivate(request, by, name))),
                    delete(() -> asAuthority((request, by) -> reactivate(request, by, name))))),
        api.resource(
            "/v1/accounts/{name}/holdings",
            name -> get(() -> asAuthority((request, by) -> list(request, by, name)))),
        api.resource(
            "/v1/accounts/{name}/sessions/{id}",
            (name, id) -> delete(() -> asAuthority((request, by) -> end(request, by, name, id)))));
  }

  private HttpResponse deactivate(Request request, Authority by, String name) {
    long account = await(lookups.account(name)).id();
    var command = new SetDeactivated(by.origin(), account, true);
    return proposals.submit(request, command, name, done -> deactivated(done, account, by));
  }

  private HttpResponse deactivated(Accepted accepted, long account, Authority by) {
    ObjectNode body = Json.object().put("index", accepted.index());
    body.set("holdings", holdings(account, by));
    return Responses.of(StatusCodes.OK, body, accepted);
  }

  private HttpResponse reactivate(Request request, Authority by, String name) {
    var command = new SetDeactivated(by.origin(), await(lookups.account(name)).id(), false);
    return proposals.submit(request, command, name, Responses::ok);
  }

  private HttpResponse end(Request request, Authority by, String name, String id) {
    long session = SessionEndpoints.id(id);
    var command = new EndSessionOf(by.origin(), await(lookups.account(name)).id(), session);
    return proposals.submit(request, command, name, Responses::ok);
  }

  private HttpResponse list(Request request, Authority by, String name) {
    request.parameters();
    require(Role.OWNER, by);
    Valid.name("name", name);
    long account = await(lookups.inDatabase(() -> find(name), Reason.UNKNOWN_ACCOUNT, name));
    return Json.response(holdings(account, by));
  }

  /** Finds a deleted account, too. */
  private Optional<Long> find(String name) {
    return services
        .accounts()
        .named(name)
        .map(Account::id)
        .or(() -> new PersonHistory(services.history()).former(name).map(one -> one.account()));
  }

  private ObjectNode holdings(long account, Authority by) {
    long now = services.clock().millis();
    Holdings held =
        query(() -> new HoldingQueries(services.history()).of(account, services.moderation(), now));
    ObjectNode json = query(() -> DeviceList.of(services, account, Optional.empty()));
    ArrayNode bots = json.putArray("bots");
    held.bots()
        .forEach(bot -> bots.addObject().put("name", bot.name()).put("stopped", bot.isStopped()));
    List<Hook> visible =
        held.hooks().stream()
            .filter(hook -> room(hook).filter(room -> !room.isVisibleTo(by.account())).isEmpty())
            .toList();
    visible.stream().map(this::json).forEach(json.putArray("hooks")::add);
    json.put("hiddenHooks", held.hooks().size() - visible.size());
    Set<String> secret =
        query(() -> new ModerationHistory(services.history()).secretCodes(by.id()));
    held.invitations().stream()
        .filter(invitation -> !secret.contains(invitation.code()))
        .map(OffboardingEndpoints::json)
        .forEach(json.putArray("invitations")::add);
    held.resets().stream()
        .map(OffboardingEndpoints::json)
        .forEach(json.putArray("resetCodes")::add);
    return json;
  }

  private Optional<Room> room(Hook hook) {
    return services.chat().get().room(hook.room());
  }

  private ObjectNode json(Hook hook) {
    ObjectNode json = Json.object().put("name", hook.name());
    room(hook).ifPresent(room -> json.put("room", room.name()));
    hook.target().ifPresent(target -> json.put("to", target.url()));
    return json.put("stopped", hook.isStopped());
  }

  private static ObjectNode json(Holdings.Invitation invitation) {
    return Json.object()
        .put("code", invitation.code())
        .put("uses", invitation.usesLeft())
        .put("expiresAt", Json.time(invitation.expiresAtMillis()));
  }

  private static ObjectNode json(Holdings.Reset reset) {
    return Json.object()
        .put("name", reset.name())
        .put("expiresAt", Json.time(reset.expiresAtMillis()));
  }
}
