package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.patch;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.chat.ChatView;
import dchat.chat.account.PeopleQueries;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.RoomCommand;
import dchat.chat.conversation.Room;
import dchat.chat.message.ConversationHistory;
import dchat.http.api.Authority;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.ChatJson.ListedRoom;
import dchat.http.message.Json;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/rooms}: lists, creates and deletes rooms, and sets their topics. */
public final class RoomEndpoints extends Endpoint {
  private static final int MAX_TOPIC_LENGTH = 256;

  private record RoomList(List<ListedRoom> rooms) {}

  private record Existing(String name) {}

  private record Pinning(boolean restricted) {}

  private final ConversationHistory history;
  private final ActivityHistory activity;
  private final RoomSettingEndpoints roomSettings;

  public RoomEndpoints(Context context) {
    super(context);
    history = new ConversationHistory(services.history());
    activity = new ActivityHistory(services.history());
    roomSettings = new RoomSettingEndpoints(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/rooms", () -> get(() -> asReaderOrAuthority(this::list))),
        api.resource(
            "/v1/rooms/{room}",
            room ->
                concat(
                    get(() -> asReaderOrAuthority((request, by) -> show(request, by, room))),
                    put(() -> asAuthority((request, by) -> create(request, by, room))),
                    patch(
                        () -> asAuthority((request, by) -> roomSettings.change(request, by, room))),
                    delete(() -> asMember((request, member) -> remove(request, member, room))))),
        api.resource(
            "/v1/rooms/{room}/topic",
            room -> put(() -> asMember((request, member) -> setTopic(request, member, room)))),
        api.resource(
            "/v1/rooms/{room}/pinning",
            room ->
                concat(
                    get(() -> asReader((request, reader) -> pinning(request, reader, room))),
                    put(
                        () ->
                            asMember((request, member) -> restrictPins(request, member, room))))));
  }

  /** The admin token sees the same rooms as a guest. */
  private static OptionalLong accountOf(Optional<Authority> reader) {
    return Caller.idOf(reader.flatMap(Authority::member));
  }

  private HttpResponse list(Request request, Optional<Authority> reader) {
    QueryParameters parameters = request.parameters("archived", "unread", Consistency.PARAMETER);
    boolean archived = parameters.flag("archived", false);
    boolean counts = parameters.flag("unread", true);
    await(consistency.await(request, parameters));
    OptionalLong account = accountOf(reader);
    return Json.response(
        new RoomList(
            archived || !counts || account.isEmpty()
                ? withoutUnread(account, archived)
                : withUnread(account)));
  }

  private List<ListedRoom> withUnread(OptionalLong reader) {
    List<ConversationHistory.RoomUnread> rooms =
        query(() -> history.unread(reader.orElseThrow())).rooms();
    ChatView chat = services.chat().get();
    Predicate<Room> mayPost = mayPost(reader);
    return rooms.stream()
        .map(
            one ->
                new ListedRoom(
                    chat.withSettings(one.room(), reader),
                    OptionalInt.of(one.unread()),
                    Optional.of(one.attention().joined()),
                    mayPost.test(chat.withSettings(one.room(), reader))))
        .toList();
  }

  private List<ListedRoom> withoutUnread(OptionalLong reader, boolean archived) {
    Function<Room, ListedRoom> listing = listing(reader);
    return services.chat().get().rooms().values().stream()
        .filter(room -> room.isVisibleTo(reader) && room.isArchived() == archived)
        .sorted(Comparator.comparingLong(Room::createdIndex))
        .map(listing)
        .toList();
  }

  private Function<Room, ListedRoom> listing(OptionalLong reader) {
    Optional<Set<Long>> joined =
        reader.stream().mapToObj(account -> query(() -> activity.joinedRooms(account))).findAny();
    Predicate<Room> mayPost = mayPost(reader);
    return room ->
        new ListedRoom(
            room,
            OptionalInt.empty(),
            joined.map(ids -> ids.contains(room.createdIndex())),
            mayPost.test(room));
  }

  private Predicate<Room> mayPost(OptionalLong reader) {
    return query(
        () -> new PeopleQueries(services.history()).mayPost(services.chat().get(), reader));
  }

  private HttpResponse show(Request request, Optional<Authority> reader, String name) {
    await(consistency.await(request, request.parameters(Consistency.PARAMETER)));
    Room room = await(lookups.room(name, accountOf(reader)));
    return Json.response(listing(accountOf(reader)).apply(room));
  }

  private HttpResponse create(Request request, Authority by, String name) {
    String room = Valid.name("room", name);
    String id = request.idempotencyKey();
    boolean hidden = await(request.optionalFields("private")).flag("private");
    LogCommand command =
        hidden
            ? new RoomCommand.AddPrivateRoom(by.origin(), room)
            : by.member()
                .<LogCommand>map(
                    member ->
                        new AsMember(
                            member.session(), new ChatCommand.RoomAdd(id, member.name(), room)))
                .orElseGet(() -> new RoomCommand.AddUnownedRoom(by.origin(), room));
    return proposals.submit(
        request,
        command,
        accepted -> Responses.index(StatusCodes.CREATED, accepted),
        reason ->
            reason == Reason.ROOM_EXISTS
                ? existing(by, room, hidden)
                : Rejections.of(reason, room).response());
  }

  /** Succeeds if the existing room is what the user wanted to create. */
  private HttpResponse existing(Authority by, String name, boolean hidden) {
    Optional<Room> room = services.room(name);
    Optional<Room> visible = room.filter(found -> found.isVisibleTo(by.account()));
    if (visible.filter(Room::isArchived).isPresent()) {
      return Rejections.of(Reason.ROOM_ARCHIVED, name).response();
    }
    if (by.member().isEmpty() && room.filter(Room::isPrivate).isPresent()) {
      String detail = "A private room already has the name " + name + ". Choose another name.";
      return Problem.ofField(ProblemType.ROOM_EXISTS, "room", detail).response();
    }
    // A room that this node doesn't know yet was created a moment ago.
    boolean isWanted =
        room.isEmpty()
            ? !hidden
            : visible.filter(found -> found.isPrivate() || !hidden).isPresent();
    return isWanted
        ? Json.response(new Existing(name))
        : Rejections.of(Reason.ROOM_EXISTS, name).response();
  }

  private HttpResponse remove(Request request, Caller member, String name) {
    String room = Valid.name("room", name);
    var deletion = new ChatCommand.RoomDelete(request.idempotencyKey(), member.name(), room);
    return proposals.submit(request, new AsMember(member.session(), deletion), room, Responses::ok);
  }

  private HttpResponse setTopic(Request request, Caller member, String name) {
    String room = Valid.name("room", name);
    String id = request.idempotencyKey();
    String topic =
        Valid.text("topic", await(request.fields("topic")).required("topic"), MAX_TOPIC_LENGTH);
    return proposals.submit(
        request, new RoomCommand.SetTopic(id, member.session(), room, topic), room, Responses::ok);
  }

  private HttpResponse restrictPins(Request request, Caller member, String name) {
    String room = Valid.name("room", name);
    boolean restricted = await(request.fields("restricted")).requiredFlag("restricted");
    var command =
        new MessageCommand.RestrictPins(
            member.session(), new Conversation.InRoom(room), restricted);
    return proposals.submit(request, command, room, Responses::ok);
  }

  private HttpResponse pinning(Request request, Optional<Caller> reader, String name) {
    String room = Valid.name("room", name);
    request.parameters();
    OptionalLong account = Caller.idOf(reader);
    boolean restricted =
        await(
            lookups.inDatabase(
                () -> history.isMarked(account, room, MessageCommand.RestrictPins.MARK),
                lookups.unknownRoom(room, account)));
    return Json.response(new Pinning(restricted));
  }
}
