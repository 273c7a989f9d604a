package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.ChatView;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.PeopleCommand.SetLimited;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.moderation.LimitedAccounts;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/accounts/{name}/limited}: limits an account to some rooms, or lifts the limit. */
public final class LimitEndpoints extends Endpoint {

  /** Creates the routes of one node. */
  public LimitEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/accounts/{name}/limited",
        name ->
            concat(
                get(() -> asAuthority((request, by) -> show(request, by, name))),
                put(() -> asAuthority((request, by) -> limit(request, by, name))),
                delete(() -> asAuthority((request, by) -> lift(request, by, name)))));
  }

  /** Catches up first, because clients send the list back with their changes. */
  private HttpResponse show(Request request, Authority by, String name) {
    request.parameters();
    require(Role.OWNER, by);
    await(consensus.awaitLatest());
    long account = await(lookups.account(name)).id();
    ChatView chat = services.chat().get();
    boolean limited = chat.moderation().isLimited(account);
    List<Room> all =
        chat.rooms().values().stream()
            .filter(room -> limited && room.isVisibleTo(OptionalLong.of(account)))
            .toList();
    List<Room> seen = all.stream().filter(room -> room.isVisibleTo(by.account())).toList();
    return Json.response(
        Json.object()
            .put("limited", limited)
            .putPOJO("rooms", names(seen, false))
            .putPOJO("privateRooms", names(seen, true))
            .put("hiddenRooms", all.size() - seen.size()));
  }

  private static List<String> names(List<Room> rooms, boolean isPrivate) {
    return rooms.stream()
        .filter(room -> room.isPrivate() == isPrivate)
        .map(Room::name)
        .sorted()
        .toList();
  }

  private HttpResponse limit(Request request, Authority by, String name) {
    JsonFields fields = await(request.optionalFields("rooms"));
    require(Role.OWNER, by);
    List<Room> rooms =
        fields.names("rooms", SetLimited.MAX_ROOMS).stream()
            .map(room -> publicRoom(room, by))
            .toList();
    List<Long> ids = rooms.stream().map(Room::createdIndex).toList();
    Problem banned = Problem.of(ProblemType.BANNED, name + " is banned. Lift the ban first.");
    long account = await(lookups.account(name)).id();
    return proposals.submit(
        request,
        new SetLimited(
            by.origin(), account, true, fields.has("rooms") ? Optional.of(ids) : Optional.empty()),
        done ->
            Responses.of(
                StatusCodes.OK,
                withWarning(Json.object().put("index", done.index()), services.policy(), rooms),
                done),
        why -> (why == Reason.BANNED ? banned : Rejections.of(why, "with this name")).response());
  }

  private Room publicRoom(String name, Authority by) {
    Room room = await(lookups.room(name, by.account()));
    if (room.isPrivate()) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "rooms", "The room " + name + " is private. Add the person as a member there instead.");
    }
    return room;
  }

  static Optional<String> passwordWarning(Policy policy) {
    return policy.allowsPasswords(Role.MEMBER, true)
        ? Optional.empty()
        : Optional.of(
            "Passwords are off, so external people need an account with your single sign-on"
                + " provider, unless an owner runs 'dchat policy set limited.passwords=allow'.");
  }

  static ObjectNode withWarning(ObjectNode body, Policy policy, List<Room> rooms) {
    List<String> warnings = new ArrayList<>();
    passwordWarning(policy).ifPresent(warnings::add);
    LimitedAccounts.warning(policy)
        .ifPresent(text -> warnings.add(text + " " + LimitedAccounts.ADVICE));
    if (policy.sso().admitsWithoutInvitation()) {
      warnings.add(
          "People in a domain or group that single sign-on admits can create a full account.");
    }
    if (rooms.stream().anyMatch(room -> room.isDefault() && !room.isPrivate())) {
      warnings.add(
          "Everybody is in a default room, so this account can see and message everybody.");
    }
    return warnings.isEmpty() ? body : body.put("warning", String.join(" ", warnings));
  }

  private HttpResponse lift(Request request, Authority by, String name) {
    long account = await(lookups.account(name)).id();
    var command = new SetLimited(by.origin(), account, false, Optional.empty());
    return proposals.submit(request, command, name, Responses::ok);
  }
}
