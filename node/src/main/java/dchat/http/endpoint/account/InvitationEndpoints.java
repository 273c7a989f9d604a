package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Page;
import dchat.chat.account.Account;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.RevokeInvitation;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Origin;
import dchat.chat.command.PeopleCommand.SetLimited;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.moderation.ModerationHistory;
import dchat.chat.moderation.ModerationHistory.Invitation;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.endpoint.Periods;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Numbers;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import dchat.service.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/invitations}: codes that allow people to register. */
public final class InvitationEndpoints extends Endpoint {
  private static final int MAX_USES = 10_000;
  private static final int MAX_LISTED = 500;

  private final ModerationHistory history;

  public InvitationEndpoints(Context context) {
    super(context);
    history = new ModerationHistory(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/invitations",
            () ->
                concat(
                    get(() -> asAuthority(this::list)),
                    post(() -> asAuthority(this::invite)),
                    delete(() -> asAuthority(this::revokeAll)))),
        api.resource(
            "/v1/invitations/{code}/acceptance",
            code -> post(() -> asMember((request, by) -> accept(request, by, code)))),
        api.resource(
            "/v1/invitations/{code}",
            code -> delete(() -> asAuthority((request, by) -> revoke(request, by, code)))));
  }

  private HttpResponse list(Request request, Authority by) {
    QueryParameters parameters = request.parameters("before", "limit");
    int limit = parameters.number("limit", 1, MAX_LISTED, MAX_LISTED);
    Place before = parameters.text("before").map(Place::of).orElse(Place.START);
    require(Role.MODERATOR, by);
    Page<Invitation> page = read(before, limit, OptionalLong.of(by.id()));
    ObjectNode body = Json.object();
    ArrayNode list = body.putArray("invitations");
    for (Invitation invitation : page.items()) {
      ObjectNode json =
          list.addObject()
              .put("code", invitation.code())
              .put("by", invitation.by())
              .put("uses", invitation.usesLeft())
              .put("expiresAt", Json.time(invitation.expiresAtMillis()));
      if (!invitation.rooms().isEmpty()) {
        describeLimit(json, invitation, by);
      }
    }
    body.put("prev", page.more() ? Place.of(page.items().getLast()).text() : null);
    return Json.response(body);
  }

  /** Adds the rooms that the invitation still opens, and why it might not work. */
  private void describeLimit(ObjectNode json, Invitation invitation, Authority reader) {
    OptionalLong inviter =
        services.accounts().named(invitation.by()).stream().mapToLong(Account::id).findAny();
    List<Room> rooms =
        invitation.rooms().stream()
            .flatMap(id -> services.chat().get().room(id).stream())
            .filter(room -> room.isVisibleTo(inviter) && room.isVisibleTo(reader.account()))
            .toList();
    withRooms(json, rooms);
    if (rooms.size() < invitation.rooms().size()) {
      json.put(
          "warning",
          "This link has lost a room, which was deleted, made private or closed to the inviter.");
    } else if (services.policy().isRegistrationClosed()) {
      json.put("warning", "This link doesn't work while registration is closed.");
    } else if (rooms.stream().anyMatch(Room::isArchived)) {
      json.put("warning", "Existing accounts can't use this link while a room is archived.");
    } else {
      LimitEndpoints.passwordWarning(services.policy()).ifPresent(it -> json.put("warning", it));
    }
  }

  /** A place in the list: before this invitation. */
  private record Place(long madeAtMillis, String code) {
    static final Place START = new Place(Long.MAX_VALUE, "");

    static Place of(Invitation last) {
      return new Place(last.madeAtMillis(), last.code());
    }

    static Place of(String text) {
      String[] parts = text.split("-", 2);
      return Numbers.nonNegative(parts[0])
          .filter(made -> parts.length == 2)
          .map(made -> new Place(made, parts[1]))
          .orElseThrow(
              () -> QueryParameters.invalid("before", "before must be prev of an earlier page."));
    }

    String text() {
      return madeAtMillis + "-" + code;
    }
  }

  private Page<Invitation> read(Place before, int limit, OptionalLong reader) {
    long now = services.clock().millis();
    return query(
        () -> history.invitations(now, before.madeAtMillis(), before.code(), limit, reader));
  }

  private HttpResponse invite(Request request, Authority by) {
    JsonFields fields = await(request.fields("uses", "expires", "limited", "rooms"));
    long uses = fields.has("uses") ? fields.number("uses") : 1;
    if (uses < 1 || uses > MAX_USES) {
      throw ProblemType.WRONG_FIELD_TYPE.exception("uses", "uses must be 1 to " + MAX_USES + ".");
    }
    Duration valid = Periods.parse("expires", fields.optional("expires").orElse("7d"));
    List<Room> rooms = rooms(fields, by);
    String code = Tokens.shortCodeOf(request.secret(by));
    return proposals.submitAndQuery(
        request,
        rooms.isEmpty()
            ? new AccountCommand.Invite(by.origin(), code, (int) uses, valid.toMillis())
            : new AccountCommand.InviteLimited(
                by.origin(),
                code,
                (int) uses,
                valid.toMillis(),
                rooms.stream().map(Room::createdIndex).toList()),
        accepted -> {
          // A repetition may arrive after the invitation has ended.
          long expiry = history.invitationExpiry(code).orElseGet(services.clock()::millis);
          ObjectNode body =
              Json.object()
                  .put("code", code)
                  .put("link", publicUrl(request) + "/#invite=" + code)
                  .put("uses", uses)
                  .put("expiresAt", Json.time(expiry));
          if (!rooms.isEmpty()) {
            LimitEndpoints.withWarning(withRooms(body, rooms), services.policy(), rooms);
          }
          return Json.response(body).withStatus(StatusCodes.CREATED);
        },
        reason -> refusal(reason).response());
  }

  private List<Room> rooms(JsonFields fields, Authority by) {
    List<String> names = fields.names("rooms", SetLimited.MAX_ROOMS);
    if (fields.flag("limited") ? names.isEmpty() : fields.has("rooms")) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "rooms", "To invite a limited account, set limited and name at least one room.");
    }
    return names.stream().map(name -> room(name, by)).distinct().toList();
  }

  private Room room(String name, Authority by) {
    if (by.member().isPresent()) {
      return await(lookups.room(name, by.account()));
    }
    String advice =
        ". To invite people to a private room, run 'dchat login' as a member of it,"
            + " and don't pass the admin token (DCHAT_ADMIN_TOKEN, DCHAT_ADMIN_TOKEN_FILE).";
    return await(
        lookups.inMemory(
            () -> services.room(name).filter(room -> !room.isPrivate()),
            () ->
                Problem.ofField(
                    ProblemType.UNKNOWN_ROOM, "room", "There is no public room " + name + advice)));
  }

  private static ObjectNode withRooms(ObjectNode json, List<Room> rooms) {
    return json.put("limited", true)
        .putPOJO("rooms", rooms.stream().map(Room::name).sorted().toList());
  }

  private static Problem refusal(ChatResult.Reason reason) {
    if (reason == ChatResult.Reason.LAST_OWNER) {
      return BotEndpoint.NO_OWNER_YET;
    }
    return reason == ChatResult.Reason.REGISTRATION_CLOSED
        ? Problem.of(
            ProblemType.REGISTRATION_CLOSED,
            "Registration is closed, so nobody could use the invitation. An owner can allow"
                + " invitations: dchat policy set registration=invite")
        : Rejections.of(reason, "with this name");
  }

  private HttpResponse accept(Request request, Caller by, String code) {
    await(request.optionalFields());
    var command =
        new AccountCommand.AcceptInvitation(
            Origin.member(by.session(), request.addressName()),
            Valid.id("code", Tokens.typedCode(code)));
    return proposals.submit(request, command, Responses::ok, why -> notAccepted(why).response());
  }

  private static Problem notAccepted(ChatResult.Reason reason) {
    return reason == ChatResult.Reason.INVITATION_INVALID
        ? Problem.of(
            ProblemType.INVITATION_INVALID,
            "This invitation is no longer valid, or includes no rooms. Ask for a new one.")
        : Rejections.of(reason, "");
  }

  private HttpResponse revoke(Request request, Authority by, String code) {
    return proposals.submit(
        request,
        new RevokeInvitation(by.origin(), Valid.id("code", Tokens.typedCode(code))),
        "",
        Responses::ok);
  }

  private HttpResponse revokeAll(Request request, Authority by) {
    request.parameters();
    require(Role.MODERATOR, by);
    await(request.optionalFields());
    await(consensus.awaitLatest());
    List<RevokeInvitation> all =
        read(Place.START, Integer.MAX_VALUE - 1, OptionalLong.empty()).items().stream()
            .map(one -> new RevokeInvitation(by.origin(), one.code()))
            .toList();
    return proposals.submitInPortions(
        request, all, () -> Json.response(Json.object().put("revoked", all.size())));
  }
}
