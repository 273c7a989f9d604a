package dchat.http.endpoint.imports;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.patch;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.ImportCommand.ArchiveImport;
import dchat.chat.command.ImportCommand.EndImport;
import dchat.chat.command.ImportCommand.ImportJoins;
import dchat.chat.command.ImportCommand.ImportMember;
import dchat.chat.command.ImportCommand.ImportRoom;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.file.FileHistory;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.conversation.RoomSettingEndpoints;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/imports}: imports the rooms of another chat. Used by {@code dchat import}. Everything
 * can be repeated without doubling anything.
 */
public final class ImportEndpoints extends ImportingEndpoint {
  private static final long DAY_MILLIS = 24L * 60 * 60_000;

  private final FileHistory files;

  public ImportEndpoints(Context context) {
    super(context);
    files = new FileHistory(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/imports/{id}",
            id ->
                concat(
                    put(() -> asAuthority((request, by) -> begin(request, by, id))),
                    patch(() -> asAuthority((request, by) -> change(request, by, id))))),
        api.resource(
            "/v1/imports/{id}/end",
            id -> post(() -> asAuthority((request, by) -> end(request, by, id)))));
  }

  private HttpResponse begin(Request request, Authority by, String given) {
    String id = Valid.id("id", given);
    JsonFields fields = await(request.fields("room", "topic", "retention", "members", "preview"));
    require(Role.OWNER, by);
    var wanted =
        new ImportRoom(
            by.origin(),
            id,
            fields.name("room"),
            fields.optionalText("topic", MAX_TEXT),
            fields.optional("retention").map(RoomSettingEndpoints::retention));
    boolean isPreview = fields.flag("preview");
    await(consensus.awaitLatest());
    return isPreview
        ? preview(by, wanted, members(fields))
        : begin(request, wanted, members(fields));
  }

  /** Returns the accounts that may read the room, or empty if it is public. */
  private Optional<List<Long>> members(JsonFields fields) {
    return fields.has("members")
        ? Optional.of(accounts(fields, "members", MAX_MEMBERS))
        : Optional.empty();
  }

  private HttpResponse preview(Authority by, ImportRoom wanted, Optional<List<Long>> members) {
    requireSpace();
    ObjectNode allowance = Json.object();
    if (by.member().isPresent()) {
      long sent = query(() -> files.sent(by.id(), services.clock().millis() - DAY_MILLIS, ""));
      allowance.put("fileAllowance", Math.max(0, services.policy().fileBytesPerDay() - sent));
    }
    ObjectNode state =
        query(() -> history.knows(wanted.id()))
            ? state(room(wanted.id()), true, members)
            : state(freeName(wanted.room(), members.isPresent()), false, false);
    return Json.response(state.setAll(allowance));
  }

  private HttpResponse begin(Request request, ImportRoom wanted, Optional<List<Long>> members) {
    if (!query(() -> history.knows(wanted.id()))) {
      return propose(request, wanted, false, members);
    }
    Room room = room(wanted.id());
    if (hasOtherReaders(room, members)) {
      throw ProblemType.ROOM_EXISTS.exception(
          "members",
          "This import uses the room %s, whose readers differ from these members."
              .formatted(room.name()));
    }
    return wanted.retention().equals(Optional.of(Policy.FOREVER))
        ? propose(request, wanted, true, members)
        : Json.response(state(room, true, members));
  }

  private HttpResponse propose(
      Request request, ImportRoom wanted, boolean known, Optional<List<Long>> members) {
    String name = freeName(wanted.room(), members.isPresent());
    var command =
        new ImportRoom(wanted.origin(), wanted.id(), name, wanted.topic(), wanted.retention());
    return proposals.submit(
        request, command, name, done -> Json.response(state(room(wanted.id()), known, members)));
  }

  private static boolean hasOtherReaders(Room room, Optional<List<Long>> members) {
    return members.isPresent()
        && room.settings().members().filter(Set.copyOf(members.get())::containsAll).isEmpty();
  }

  /** An existing room stays as it is, but the messages have to go somewhere. */
  private String freeName(String wanted, boolean isPrivate) {
    Map<String, Room> rooms = services.chat().get().rooms();
    Predicate<String> isFree =
        name ->
            rooms.keySet().stream().noneMatch(name::equalsIgnoreCase)
                && services.room(name).isEmpty()
                && !ChatSyntax.isDotSegment(name);
    if (isFree.test(wanted)
        || !isPrivate && wanted.equals(Room.GENERAL) && !query(history::generalHasMessages)) {
      return wanted;
    }
    return Stream.concat(
            Stream.of("-imported"),
            IntStream.iterate(2, i -> i + 1).mapToObj(i -> "-imported-" + i))
        .map(end -> ChatSyntax.withEnding(wanted, end))
        .filter(isFree)
        .findFirst()
        .orElseThrow();
  }

  private static ObjectNode state(Room room, boolean known, Optional<List<Long>> members) {
    ObjectNode body =
        state(room.name(), known, room.settings().members().filter(Set::isEmpty).isEmpty());
    return members.isPresent() ? body.put("otherReaders", hasOtherReaders(room, members)) : body;
  }

  private static ObjectNode state(String room, boolean known, boolean visible) {
    return Json.object().put("room", room).put("known", known).put("visible", visible);
  }

  private HttpResponse change(Request request, Authority by, String given) {
    String id = Valid.id("id", given);
    JsonFields fields =
        ownersFields(request, by, "joined", "notJoined", "admit", "archived", "preview");
    var joins =
        new ImportJoins(
            by.origin(),
            id,
            accounts(fields, "joined", ImportJoins.MAX_ACCOUNTS),
            accounts(fields, "notJoined", ImportJoins.MAX_ACCOUNTS));
    List<Long> wanted =
        accounts(fields, "admit", ImportJoins.MAX_ACCOUNTS).stream()
            .filter(account -> account != by.id())
            .toList();
    boolean isPreview = fields.flag("preview");
    boolean wasArchived = fields.flag("archived");
    await(consensus.awaitLatest());
    Room room = room(id);
    List<Long> admitted = query(() -> history.newMembers(room, wanted));
    boolean archives =
        wasArchived && !room.isArchived() && query(() -> history.mayArchive(id, room));
    List<LogCommand> commands = new ArrayList<>();
    if (!joins.joined().isEmpty() || !joins.notJoined().isEmpty()) {
      commands.add(joins);
    }
    admitted.forEach(account -> commands.add(new ImportMember(by.origin(), id, account)));
    if (archives) {
      commands.add(new ArchiveImport(by.origin(), id));
    }
    ObjectNode body = Json.object().put("archived", archives || room.isArchived());
    admitted.stream()
        .flatMap(account -> services.accounts().withId(account).stream())
        .map(Account::name)
        .forEach(body.putArray("admitted")::add);
    return proposals.submitAsOne(
        request, isPreview ? List.of() : commands, () -> Json.response(body));
  }

  private HttpResponse end(Request request, Authority by, String given) {
    String id = Valid.id("id", given);
    JsonFields fields = await(request.optionalFields("members"));
    require(Role.OWNER, by);
    var command = new EndImport(by.origin(), id, members(fields));
    Room room = room(id);
    return afterRecount(request, by, () -> end(request, room, command));
  }

  private HttpResponse end(Request request, Room room, EndImport command) {
    if (command.members().isPresent() && !room.isPrivate()) {
      // A client that names the members only now must not believe that the room is private.
      throw ProblemType.ROOM_PUBLIC.exception(
          "members",
          "The room %s is public, so everybody can read the imported messages."
              .formatted(room.name()));
    }
    return proposals.submit(
        request,
        command,
        Responses::ok,
        reason ->
            reason == Reason.UNKNOWN_ACCOUNT
                ? Problem.ofField(
                        ProblemType.UNKNOWN_ACCOUNT,
                        "members",
                        "A private room needs at least one member with an account.")
                    .response()
                : Rejections.of(reason, "").response());
  }
}
