package dchat.http.endpoint.moderation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.ChatView;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Restriction;
import dchat.chat.command.Restriction.Subject;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.endpoint.Periods;
import dchat.http.endpoint.moderation.Consequences.Action;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Services;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/restrictions}: bans and mutes, and the preview of what they would stop. */
public final class RestrictionEndpoints extends Endpoint {
  private static final int MAX_REASON_LENGTH = 256;

  /** How long a kicked user stays out. */
  private static final Duration KICKED_FOR = Duration.ofMinutes(1);

  public RestrictionEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/restrictions", () -> get(() -> asAuthority(this::list))),
        api.resource(
            "/v1/accounts/{name}/preview",
            name -> get(() -> asAuthority((request, by) -> preview(request, by, name)))),
        api.resource(
            "/v1/restrictions/{id}",
            id ->
                concat(
                    put(() -> asAuthority((request, by) -> restrict(request, by, id))),
                    delete(() -> asAuthority((request, by) -> lift(request, by, id))))));
  }

  private HttpResponse list(Request request, Authority by) {
    request.parameters();
    ObjectNode body = Json.object();
    ArrayNode list = body.putArray("restrictions");
    shownTo(by, services).forEach(restriction -> write(list.addObject(), restriction));
    return Json.response(body);
  }

  private HttpResponse preview(Request request, Authority by, String name) {
    QueryParameters parameters = request.parameters("action", "room");
    Action action =
        Stream.of(Action.values())
            .filter(one -> one.name().equalsIgnoreCase(parameters.text("action").orElse("")))
            .findAny()
            .orElseThrow(
                () ->
                    QueryParameters.invalid(
                        "action", "action must be mute, ban, kick, deactivate or limit."));
    await(consensus.awaitLatest());
    Optional<Room> room =
        parameters.text("room").map(one -> await(lookups.room(one, by.account())));
    if (room.filter(one -> by.moderates(one, services.moderation())).isEmpty()) {
      require(Role.MODERATOR, by);
    }
    var consequences = new Consequences(services, await(lookups.account(name)), room, by.account());
    return answerFromDatabase(() -> Json.object().putPOJO("warnings", consequences.of(action)));
  }

  /** Returns the restrictions that are in force now and that this person may see. */
  public static Stream<Restriction> shownTo(Authority by, Services services) {
    ChatView chat = services.chat().get();
    return chat.moderation().restrictions().values().stream()
        .filter(restriction -> restriction.appliesAt(services.clock().millis()))
        .filter(restriction -> mayRead(by, restriction, chat))
        .sorted(Comparator.comparing(Restriction::id));
  }

  private static boolean mayRead(Authority by, Restriction restriction, ChatView chat) {
    return restriction.room().isEmpty()
        ? by.role(chat.moderation()).includes(Role.MODERATOR)
        : Optional.ofNullable(chat.rooms().get(restriction.room().get()))
            .filter(room -> by.moderates(room, chat.moderation()))
            .isPresent();
  }

  public static void write(ObjectNode json, Restriction restriction) {
    json.put("id", restriction.id());
    json.put("kind", restriction.kind().code());
    json.put(restriction.subject().type().code(), restriction.subject().value());
    restriction.room().ifPresent(room -> json.put("room", room));
    json.put("reason", restriction.reason());
    restriction.untilMillis().ifPresent(until -> json.put("until", Json.time(until)));
  }

  private HttpResponse restrict(Request request, Authority by, String id) {
    Valid.id("id", id);
    JsonFields fields =
        await(request.fields("kind", "account", "guest", "address", "room", "reason", "duration"));
    String kind = kind(fields);
    Duration duration =
        fields
            .optional("duration")
            .map(text -> Periods.parse("duration", text))
            .orElse(kind.equals("kick") ? KICKED_FOR : Duration.ZERO);
    Optional<String> room = fields.optionalName("room");
    String reason = fields.optionalText("reason", MAX_REASON_LENGTH);
    Subject subject = subject(request, fields);
    return proposals.submit(
        request,
        new ModerationCommand.Restrict(
            by.origin(),
            id,
            Restriction.Kind.ofCode(kind),
            subject,
            room,
            reason,
            duration.toMillis()),
        Responses::ok,
        why -> rejection(why, subject, room).response());
  }

  private static Problem rejection(
      ChatResult.Reason reason, Subject subject, Optional<String> room) {
    return Rejections.of(
        reason, reason == ChatResult.Reason.UNKNOWN_ROOM ? room.orElse("") : subject.value());
  }

  private static String kind(JsonFields fields) {
    String kind = fields.required("kind");
    if (!kind.equals("ban") && !kind.equals("mute") && !kind.equals("kick")) {
      throw ProblemType.WRONG_FIELD_TYPE.exception("kind", "kind must be ban, mute or kick.");
    }
    return kind;
  }

  private Subject subject(Request request, JsonFields fields) {
    Optional<String> account = fields.optional("account");
    Optional<String> guest = fields.optional("guest");
    Optional<String> address = fields.optional("address");
    if (address.isPresent()
        && (fields.optional("room").isPresent() || fields.required("kind").equals("mute"))) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          "address", "An address can only be banned, and only from the whole chat.");
    }
    long subjects = Stream.of(account, guest, address).filter(Optional::isPresent).count();
    if (subjects != 1) {
      throw Problem.ofField(
              subjects == 0 ? ProblemType.MISSING_FIELD : ProblemType.WRONG_FIELD_TYPE,
              "account",
              "Give exactly one of account, guest and address.")
          .asException();
    }
    if (account.isPresent()) {
      return Subject.account(await(lookups.account(account.get())).id(), account.get());
    }
    if (guest.isPresent()) {
      return Subject.guest(Valid.name("guest", guest.get()));
    }
    return Subject.address(Valid.addressesToBan("address", address.get(), request.address()));
  }

  private HttpResponse lift(Request request, Authority by, String id) {
    return proposals.submit(
        request,
        new ModerationCommand.Lift(by.origin(), Valid.id("id", id)),
        Responses::ok,
        reason ->
            (reason == ChatResult.Reason.UNKNOWN_ROOM
                    ? Problem.of(
                        ProblemType.UNKNOWN_ROOM,
                        "The room of this ban or mute doesn't exist any more.")
                    : Rejections.of(reason, id))
                .response());
  }
}
