package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.patch;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.chat.ChatView;
import dchat.chat.Room;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Conversation;
import dchat.chat.command.MemberCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.history.ConversationHistory;
import dchat.chat.history.ConversationHistory.PageRequest;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.Json.ListedRoom;
import dchat.http.message.QueryParameters;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/rooms}: rooms and their messages. */
public final class RoomEndpoints extends Endpoint {
  private static final int MAX_TOPIC_LENGTH = 256;

  private final ConversationHistory history;
  private final RoomSettingEndpoints roomSettings;
  private final ConversationEndpoints messages;

  public RoomEndpoints(Context context) {
    super(context);
    history = new ConversationHistory(services.history());
    roomSettings = new RoomSettingEndpoints(context);
    messages =
        new ConversationEndpoints(
            context,
            "/v1/rooms/{room}",
            "room",
            (member, room) -> CompletableFuture.completedFuture(new Conversation.InRoom(room)));
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/rooms", () -> get(() -> api.reader(this::list))),
        api.resource(
            "/v1/rooms/{room}",
            room ->
                concat(
                    put(() -> api.member((request, member) -> createRoom(request, member, room))),
                    patch(
                        () ->
                            api.authority((request, by) -> roomSettings.change(request, by, room))),
                    delete(
                        () -> api.member((request, member) -> deleteRoom(request, member, room))))),
        api.resource(
            "/v1/rooms/{room}/topic",
            room -> put(() -> api.member((request, member) -> setTopic(request, member, room)))),
        api.resource(
            "/v1/rooms/{room}/messages",
            room -> get(() -> api.reader((request, reader) -> messages(request, reader, room)))),
        api.resource(
            "/v1/rooms/{room}/pinning",
            room ->
                concat(
                    get(() -> api.reader((request, reader) -> pinning(request, reader, room))),
                    put(
                        () ->
                            api.member((request, member) -> restrictPins(request, member, room))))),
        api.resource(
            "/v1/rooms/{room}/messages/{id}/versions",
            (room, id) ->
                get(() -> api.member((request, member) -> versions(request, member, room, id)))),
        messages.routes());
  }

  private CompletionStage<HttpResponse> list(Request request, Optional<Caller> reader) {
    QueryParameters parameters = request.parameters(Consistency.PARAMETER);
    return consistency
        .await(request, parameters)
        .thenApplyAsync(
            fresh -> reader.map(caller -> withUnread(caller.id())).orElseGet(this::withoutUnread),
            blocking)
        .thenApply(rooms -> Json.response(Json.object().putPOJO("rooms", rooms)));
  }

  private List<ListedRoom> withUnread(long reader) {
    List<ConversationHistory.RoomUnread> rooms = history.unread(reader).rooms();
    ChatView chat = services.chat().get();
    return rooms.stream()
        .map(
            one ->
                new ListedRoom(
                    chat.withSettings(one.room(), OptionalLong.of(reader)),
                    OptionalInt.of(one.unread())))
        .toList();
  }

  private List<ListedRoom> withoutUnread() {
    return services.chat().get().rooms().values().stream()
        .filter(room -> !room.isPrivate())
        .sorted(Comparator.comparingLong(Room::createdIndex))
        .map(room -> new ListedRoom(room, OptionalInt.empty()))
        .toList();
  }

  private CompletionStage<HttpResponse> createRoom(Request request, Caller member, String name) {
    String room = Valid.name("room", name);
    String id = request.idempotencyKey();
    return request
        .optionalFields("private")
        .thenCompose(
            fields -> {
              boolean hidden = fields.flag("private");
              return proposals.submit(
                  request,
                  hidden
                      ? new ModerationCommand.AddPrivateRoom(
                          Origin.member(member.session(), request.addressName()), room)
                      : new MemberCommand.AsMember(
                          member.session(), new ChatCommand.RoomAdd(id, member.name(), room)),
                  accepted -> Responses.index(StatusCodes.CREATED, accepted),
                  reason ->
                      reason == Reason.ROOM_EXISTS && isThere(member, room, hidden)
                          ? Json.response(Json.object().put("name", room))
                          : Rejections.of(reason, room).response());
            });
  }

  /** Returns whether the existing room is what the user wanted to create. */
  private boolean isThere(Caller member, String room, boolean hidden) {
    // A room that this node doesn't know yet was created a moment ago.
    return services
        .room(room)
        .map(
            found ->
                found.isVisibleTo(OptionalLong.of(member.id())) && (found.isPrivate() || !hidden))
        .orElse(!hidden);
  }

  private CompletionStage<HttpResponse> deleteRoom(Request request, Caller member, String name) {
    String room = Valid.name("room", name);
    return proposals.submit(
        request,
        new MemberCommand.AsMember(
            member.session(),
            new ChatCommand.RoomDelete(request.idempotencyKey(), member.name(), room)),
        room,
        Responses::ok);
  }

  private CompletionStage<HttpResponse> setTopic(Request request, Caller member, String name) {
    String room = Valid.name("room", name);
    String id = request.idempotencyKey();
    return request
        .fields("topic")
        .thenCompose(
            fields ->
                proposals.submit(
                    request,
                    new MemberCommand.SetTopic(
                        id,
                        member.session(),
                        room,
                        Valid.text("topic", fields.required("topic"), MAX_TOPIC_LENGTH)),
                    room,
                    Responses::ok));
  }

  private CompletionStage<HttpResponse> messages(
      Request request, Optional<Caller> reader, String name) {
    String room = Valid.name("room", name);
    QueryParameters parameters = Pages.parameters(request);
    PageRequest page = Pages.requested(parameters);
    OptionalLong account = Caller.idOf(reader);
    return consistency
        .await(request, parameters)
        .thenCompose(
            fresh ->
                lookups.inDatabase(
                    () -> history.room(account, room, page), lookups.unknownRoom(room, account)))
        .thenApply(messages -> Pages.response(page, messages));
  }

  private CompletionStage<HttpResponse> restrictPins(Request request, Caller member, String name) {
    String room = Valid.name("room", name);
    return request
        .fields("restricted")
        .thenCompose(
            fields ->
                proposals.submit(
                    request,
                    new MemberCommand.RestrictPins(
                        member.session(),
                        new Conversation.InRoom(room),
                        fields.requiredFlag("restricted")),
                    room,
                    Responses::ok));
  }

  private CompletionStage<HttpResponse> pinning(
      Request request, Optional<Caller> reader, String name) {
    String room = Valid.name("room", name);
    request.parameters();
    OptionalLong account = Caller.idOf(reader);
    return lookups
        .inDatabase(
            () -> history.isMarked(account, room, MemberCommand.RestrictPins.MARK),
            lookups.unknownRoom(room, account))
        .thenApply(restricted -> Json.response(Json.object().put("restricted", restricted)));
  }

  /** Returns earlier texts only to the author and to moderators. */
  private CompletionStage<HttpResponse> versions(
      Request request, Caller member, String name, String messageId) {
    request.parameters();
    String room = Valid.name("room", name);
    String id = Valid.id("id", messageId);
    OptionalLong account = OptionalLong.of(member.id());
    return lookups
        .inDatabase(() -> history.message(account, id, room), Reason.UNKNOWN_MESSAGE, id)
        .thenCompose(
            message -> {
              boolean allowed =
                  message.author().equals(account)
                      || services.moderation().role(member.id()).includes(Role.MODERATOR);
              if (!allowed) {
                throw Rejections.of(Reason.NOT_YOURS, id).asException();
              }
              return Pages.versions(history, message, blocking);
            });
  }
}
