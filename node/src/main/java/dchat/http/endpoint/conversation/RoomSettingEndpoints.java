package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Account;
import dchat.chat.Room;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.history.DeletedRooms;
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
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** Settings and members of rooms, and deleted rooms. */
public final class RoomSettingEndpoints extends Endpoint {
  private static final int MAX_SLOW_MODE_SECONDS = 3_600;

  private final DeletedRooms deletedRooms;

  public RoomSettingEndpoints(Context context) {
    super(context);
    deletedRooms = new DeletedRooms(services.history());
  }

  /** All routes except {@link #change}, because its path also has methods of another class. */
  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/deleted-rooms", () -> get(() -> api.authority(this::deleted))),
        api.resource(
            "/v1/rooms/{room}/restore",
            room -> post(() -> api.authority((request, by) -> restore(request, by, room)))),
        api.resource(
            "/v1/rooms/{room}/members",
            room -> get(() -> api.member((request, member) -> members(request, member, room)))),
        api.resource(
            "/v1/rooms/{room}/members/{name}",
            (room, name) ->
                concat(
                    put(() -> api.authority((request, by) -> add(request, by, room, name))),
                    delete(
                        () -> api.authority((request, by) -> remove(request, by, room, name))))));
  }

  /** {@code PATCH /v1/rooms/{room}}. */
  CompletionStage<HttpResponse> change(Request request, Authority by, String name) {
    String room = Valid.name("room", name);
    return request
        .fields("private", "slowMode", "retention", "owner")
        .thenCompose(
            fields -> {
              Optional<Boolean> hidden =
                  fields.has("private") ? Optional.of(fields.flag("private")) : Optional.empty();
              OptionalInt slowMode = slowMode(fields);
              Optional<String> retention =
                  fields.optional("retention").map(RoomSettingEndpoints::retention);
              return lookups
                  .account(fields.optional("owner"))
                  .thenCompose(
                      owner ->
                          proposals.submit(
                              request,
                              new ModerationCommand.ChangeRoom(
                                  by.origin(),
                                  room,
                                  hidden,
                                  slowMode,
                                  retention,
                                  owner.map(Account::id)),
                              Responses::ok,
                              reason -> rejection(reason, room, hidden.orElse(false)).response()));
            });
  }

  private static Problem rejection(Reason reason, String room, boolean hides) {
    if (reason == Reason.UNKNOWN_ACCOUNT) {
      return Problem.ofField(
          ProblemType.UNKNOWN_ACCOUNT,
          "owner",
          "The new owner must have an account and be able to see the room.");
    }
    return reason == Reason.ROOM_PROTECTED
        ? Problem.ofField(ProblemType.ROOM_PROTECTED, "private", protection(room, hides))
        : Rejections.of(reason, room);
  }

  private static String protection(String room, boolean hides) {
    if (room.equals(Room.GENERAL)) {
      return "The room general can't be private.";
    }
    return hides
        ? "This room was private before, and its new members could read what was written then."
            + " Create a new private room instead."
        : "A private room can't be made public, because its messages were written for its"
            + " members.";
  }

  private static OptionalInt slowMode(JsonFields fields) {
    if (!fields.has("slowMode")) {
      return OptionalInt.empty();
    }
    long seconds = fields.number("slowMode");
    if (seconds > MAX_SLOW_MODE_SECONDS) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "slowMode", "slowMode must be 0 to " + MAX_SLOW_MODE_SECONDS + " seconds.");
    }
    return OptionalInt.of((int) seconds);
  }

  public static String retention(String value) {
    try {
      if (!value.equals("policy")) {
        Policy.days(value);
      }
      return value;
    } catch (IllegalArgumentException e) {
      throw ProblemType.WRONG_FIELD_TYPE.exception("retention", e.getMessage());
    }
  }

  private CompletionStage<HttpResponse> members(Request request, Caller member, String name) {
    request.parameters();
    return lookups.room(name, OptionalLong.of(member.id())).thenApply(this::members);
  }

  private HttpResponse members(Room room) {
    ObjectNode body = Json.object();
    ArrayNode names = body.putArray("members");
    room.settings().members().stream()
        .flatMap(accounts -> accounts.stream())
        .flatMap(account -> services.accounts().withId(account).stream())
        .map(Account::name)
        .sorted(String.CASE_INSENSITIVE_ORDER)
        .forEach(names::add);
    return Json.response(body);
  }

  /**
   * Finds the account whose membership in a room has to change. Public rooms have no members, so
   * the change would do nothing there.
   */
  private CompletionStage<Account> memberOf(String name, String account) {
    String room = Valid.name("room", name);
    return consensus
        .find(() -> services.room(room).filter(Room::isPrivate), Runnable::run)
        .thenCompose(
            found -> {
              if (found.isEmpty() && services.room(room).isPresent()) {
                throw ProblemType.ROOM_PUBLIC.exception("room", "Everybody can read " + room + ".");
              }
              return lookups.account(account);
            });
  }

  private CompletionStage<HttpResponse> add(
      Request request, Authority by, String room, String name) {
    return memberOf(room, name)
        .thenCompose(
            account ->
                proposals.submit(
                    request,
                    new ModerationCommand.AddToRoom(by.origin(), room, account.id()),
                    Responses::ok,
                    reason ->
                        (reason == Reason.BANNED
                                ? Problem.of(
                                    ProblemType.BANNED, name + " is banned. Lift the ban first.")
                                : Rejections.of(reason, room))
                            .response()));
  }

  private CompletionStage<HttpResponse> remove(
      Request request, Authority by, String room, String name) {
    return memberOf(room, name)
        .thenCompose(
            account ->
                proposals.submit(
                    request,
                    new ModerationCommand.RemoveFromRoom(by.origin(), room, account.id()),
                    room,
                    Responses::ok));
  }

  private CompletionStage<HttpResponse> deleted(Request request, Authority by) {
    request.parameters();
    Role role = by.role(services.moderation());
    return answerFromDatabase(() -> json(deletedRooms.of(by.id(), role)));
  }

  private static ObjectNode json(List<DeletedRooms.Room> rooms) {
    ObjectNode body = Json.object();
    ArrayNode list = body.putArray("rooms");
    for (DeletedRooms.Room room : rooms) {
      ObjectNode one = list.addObject().put("id", room.id()).put("name", room.name());
      one.put("deletedAt", Json.time(room.deletedAtMillis()));
      if (room.isPrivate()) {
        one.put("private", true);
      }
    }
    return body;
  }

  private CompletionStage<HttpResponse> restore(Request request, Authority by, String name) {
    String room = Valid.name("room", name);
    return request
        .optionalFields("id")
        .thenCompose(
            fields ->
                proposals.submit(
                    request,
                    fields.has("id")
                        ? new ModerationCommand.RestoreRoomAs(
                            by.origin(), fields.number("id"), room)
                        : new ModerationCommand.RestoreRoom(by.origin(), room),
                    room,
                    Responses::ok));
  }
}
