package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dchat.chat.account.Account;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Policy;
import dchat.chat.command.Posters;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand;
import dchat.chat.conversation.DeletedRooms;
import dchat.chat.conversation.Room;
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
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** Settings and members of rooms, and deleted rooms. */
public final class RoomSettingEndpoints extends Endpoint {
  private static final int MAX_SLOW_MODE_SECONDS = 3_600;

  /**
   * @param members who can see a private room
   * @param joined who has a public room in their list
   */
  private record Members(
      List<String> members,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<String>> joined) {}

  private record DeletedList(List<Deleted> rooms) {}

  /**
   * @param isPrivate whether restoring it makes a private room public
   */
  private record Deleted(
      long id,
      String name,
      String deletedAt,
      @JsonProperty("private") @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isPrivate) {}

  private final DeletedRooms deletedRooms;
  private final ActivityHistory activity;

  public RoomSettingEndpoints(Context context) {
    super(context);
    deletedRooms = new DeletedRooms(services.history());
    activity = new ActivityHistory(services.history());
  }

  /** All routes except {@link #change}, because its path also has methods of another class. */
  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/deleted-rooms", () -> get(() -> asAuthority(this::deleted))),
        api.resource(
            "/v1/rooms/{room}/restore",
            room -> post(() -> asAuthority((request, by) -> restore(request, by, room)))),
        api.resource(
            "/v1/rooms/{room}/members",
            room -> get(() -> asMember((request, member) -> members(request, member, room)))),
        api.resource(
            "/v1/rooms/{room}/members/{name}",
            (room, name) ->
                concat(
                    put(() -> asAuthority((request, by) -> add(request, by, room, name))),
                    delete(() -> asAuthority((request, by) -> remove(request, by, room, name))))));
  }

  /** {@code PATCH /v1/rooms/{room}}. */
  HttpResponse change(Request request, Authority by, String name) {
    String room = Valid.name("room", name);
    JsonFields fields =
        await(
            request.fields(
                "private",
                "slowMode",
                "retention",
                "owner",
                "name",
                "archived",
                "default",
                "posting",
                "posters"));
    if (fields.has("posting") || fields.has("posters")) {
      return setPosting(request, by, room, fields);
    }
    if (fields.has("default")) {
      return setDefault(request, by, room, fields);
    }
    if (fields.has("private") && (fields.has("name") || fields.has("archived"))) {
      throw JsonFields.wrongType("private", "sent separately from name and archived");
    }
    var command =
        new RoomCommand.ChangeRoom(
            by.origin(),
            room,
            fields.optionalFlag("private"),
            slowMode(fields),
            fields.optional("retention").map(RoomSettingEndpoints::retention),
            fields.optional("owner").map(owner -> await(lookups.account(owner)).id()),
            fields.optionalName("name"),
            fields.optionalFlag("archived"));
    return proposals.submit(
        request, command, Responses::ok, reason -> rejection(reason, command).response());
  }

  /** A list without {@code posting} restricts the room, because nobody sends one to no effect. */
  private HttpResponse setPosting(Request request, Authority by, String room, JsonFields fields) {
    if (Stream.of("private", "slowMode", "retention", "owner", "name", "archived", "default")
        .anyMatch(fields::has)) {
      throw JsonFields.wrongType("posting", "sent with no field other than posters");
    }
    boolean restricted =
        switch (fields.optional("posting").orElse("some")) {
          case "some" -> true;
          case "everybody" -> false;
          default -> throw JsonFields.wrongType("posting", "everybody or some");
        };
    Optional<Posters> posters =
        fields.has("posters")
            ? Optional.of(posters(fields.names("posters", Posters.MAX)))
            : Optional.empty();
    return proposals.submit(
        request,
        new RoomCommand.SetPosting(by.origin(), room, restricted, posters),
        Responses::ok,
        reason ->
            Rejections.of(reason, reason == Reason.UNKNOWN_ROOM ? room : "with one of these names")
                .response());
  }

  private Posters posters(List<String> names) {
    Set<Long> accounts = new TreeSet<>();
    Set<String> groups = new TreeSet<>();
    for (String name : names) {
      Optional<Account> account =
          await(
              lookups.inMemory(
                  () -> accountOrGroup(name),
                  () ->
                      Problem.ofField(
                          ProblemType.UNKNOWN_ACCOUNT,
                          "posters",
                          "There is no account or group " + name + ".")));
      account.ifPresentOrElse(
          found -> accounts.add(found.id()), () -> groups.add(Account.key(name)));
    }
    return new Posters(List.copyOf(accounts), List.copyOf(groups));
  }

  /** Returns empty for an unknown name, and an empty account for the name of a group. */
  private Optional<Optional<Account>> accountOrGroup(String name) {
    return services.moderation().groups().contains(Account.key(name))
        ? Optional.of(Optional.empty())
        : services.accounts().named(name).map(Optional::of);
  }

  private HttpResponse setDefault(Request request, Authority by, String room, JsonFields fields) {
    if (Stream.of("private", "slowMode", "retention", "owner", "name", "archived")
        .anyMatch(fields::has)) {
      throw JsonFields.wrongType("default", "sent in a separate request");
    }
    Problem fixed =
        Problem.ofField(
            ProblemType.ROOM_PROTECTED,
            "default",
            "Everybody is in general, and only its members are in a private room.");
    return proposals.submit(
        request,
        new AttentionCommand.SetDefaultRoom(by.origin(), room, fields.requiredFlag("default")),
        Responses::ok,
        reason ->
            (reason == Reason.ROOM_PROTECTED ? fixed : Rejections.of(reason, room)).response());
  }

  private static Problem rejection(Reason reason, RoomCommand.ChangeRoom command) {
    return switch (reason) {
      case UNKNOWN_ACCOUNT ->
          Problem.ofField(
              ProblemType.UNKNOWN_ACCOUNT,
              "owner",
              "The new owner must have an account and be able to see the room.");
      case ROOM_EXISTS, NAME_TAKEN, NAME_RESERVED ->
          Rejections.of(reason, command.name().orElseThrow()).about("name");
      case ROOM_PROTECTED ->
          command.renamesOrArchives()
              ? Problem.ofField(
                  ProblemType.ROOM_PROTECTED,
                  "room",
                  "The room general can't be renamed or archived.")
              : Problem.ofField(
                  ProblemType.ROOM_PROTECTED,
                  "private",
                  protection(command.room(), command.hidden().orElse(false)));
      default -> Rejections.of(reason, command.room());
    };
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

  private HttpResponse members(Request request, Caller member, String name) {
    request.parameters();
    Room room = await(lookups.room(name, OptionalLong.of(member.id())));
    return Json.response(
        new Members(
            names(room.settings().members().orElse(Set.of())),
            room.isPrivate()
                ? Optional.empty()
                : Optional.of(names(query(() -> activity.joinedAccounts(room.createdIndex()))))));
  }

  private List<String> names(Collection<Long> accounts) {
    return accounts.stream()
        .flatMap(account -> services.accounts().withId(account).stream())
        .map(Account::name)
        .sorted(String.CASE_INSENSITIVE_ORDER)
        .toList();
  }

  /** Catches up first, because the room may have just become private. */
  private boolean isPublic(String name) {
    String room = Valid.name("room", name);
    Optional<Room> found =
        await(consensus.find(() -> services.room(room).filter(Room::isPrivate), Runnable::run));
    return found.isEmpty() && services.room(room).isPresent();
  }

  private HttpResponse add(Request request, Authority by, String room, String name) {
    if (isSender(by, name)) {
      return join(request, by, room, true);
    }
    boolean isPublic = isPublic(room);
    long account = await(lookups.account(name)).id();
    LogCommand command =
        isPublic
            ? new RoomCommand.AddToPublicRoom(by.origin(), room, account)
            : new RoomCommand.AddToRoom(by.origin(), room, account);
    Problem banned = Problem.of(ProblemType.BANNED, name + " is banned. Lift the ban first.");
    return proposals.submit(
        request,
        command,
        Responses::ok,
        reason -> (reason == Reason.BANNED ? banned : Rejections.of(reason, room)).response());
  }

  private HttpResponse remove(Request request, Authority by, String room, String name) {
    boolean leaves = isSender(by, name);
    if (leaves
        && !services.moderation().isLimited(by.id())
        && !await(lookups.room(room, by.account())).isPrivate()) {
      return join(request, by, room, false);
    }
    if (!leaves
        && isPublic(room)
        && services
            .accounts()
            .named(name)
            .map(Account::id)
            .filter(services.moderation()::isLimited)
            .isEmpty()) {
      throw ProblemType.ROOM_PUBLIC.exception("room", "Everybody can read " + room + ".");
    }
    long account = leaves ? by.id() : await(lookups.account(name)).id();
    var command = new RoomCommand.RemoveFromRoom(by.origin(), room, account);
    return proposals.submit(request, command, room, Responses::ok);
  }

  /** An account of an older chat may have the name {@code me}, but not in this path. */
  private static boolean isSender(Authority by, String name) {
    return name.equals("me") && by.member().isPresent();
  }

  private HttpResponse join(Request request, Authority by, String room, boolean joined) {
    var command =
        new AttentionCommand.Join(
            by.member().orElseThrow().session(),
            new Conversation.InRoom(Valid.name("room", room)),
            joined);
    Problem fixed =
        Problem.ofField(
            ProblemType.ROOM_PROTECTED, "room", "Everybody is in general. You can mute it.");
    return proposals.submit(
        request,
        command,
        Responses::ok,
        reason ->
            (reason == Reason.ROOM_PROTECTED && room.equals(Room.GENERAL)
                    ? fixed
                    : Rejections.of(reason, room))
                .response());
  }

  private HttpResponse deleted(Request request, Authority by) {
    request.parameters();
    Role role = by.role(services.moderation());
    return Json.response(
        new DeletedList(
            query(() -> deletedRooms.of(by.id(), role)).stream()
                .map(
                    room ->
                        new Deleted(
                            room.id(),
                            room.name(),
                            Json.time(room.deletedAtMillis()),
                            room.isPrivate()))
                .toList()));
  }

  private HttpResponse restore(Request request, Authority by, String name) {
    String room = Valid.name("room", name);
    JsonFields fields = await(request.optionalFields("id"));
    LogCommand command =
        fields.has("id")
            ? new RoomCommand.RestoreRoomAs(by.origin(), fields.number("id"), room)
            : new RoomCommand.RestoreRoom(by.origin(), room);
    return proposals.submit(request, command, room, Responses::ok);
  }
}
