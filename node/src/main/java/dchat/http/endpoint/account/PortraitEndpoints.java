package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.account.Accounts;
import dchat.chat.account.PeopleQueries;
import dchat.chat.command.AccountCommand.SetDisplayName;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.FileCommand.SetPicture;
import dchat.chat.command.SharedFile;
import dchat.chat.conversation.LimitedRoomQueries;
import dchat.chat.conversation.LimitedRoomQueries.Addition;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.file.FileHistory;
import dchat.chat.paging.PageQueries;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/people}: how people look, with their display names, pictures and statuses. Clients
 * read that once instead of getting it with each message. A picture is a file that belongs to an
 * account.
 */
public final class PortraitEndpoints extends Endpoint {
  /** Everybody loads the pictures of everybody. */
  private static final int MAX_BYTES = 128 * 1024;

  private final FileHistory history;
  private final PeopleQueries queries;
  private final LimitedRoomQueries limitedRooms;

  public PortraitEndpoints(Context context) {
    super(context);
    limitedRooms = new LimitedRoomQueries(services.history());
    history = new FileHistory(services.history());
    queries = new PeopleQueries(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/people", () -> get(() -> asReader(this::list))),
        api.resource(
            "/v1/accounts/{name}/picture",
            name ->
                concat(
                    put(() -> asMember((request, member) -> choose(request, member, name))),
                    delete(() -> asMember((request, member) -> remove(request, member, name))))),
        api.resource(
            "/v1/accounts/{name}/display-name",
            name ->
                concat(
                    put(() -> asAuthority((request, by) -> rename(request, by, name))),
                    delete(
                        () ->
                            asAuthority(
                                (request, by) -> rename(request, by, name, Optional.empty()))))));
  }

  private HttpResponse list(Request request, Optional<Caller> reader) {
    request.parameters();
    return answerFromDatabase(() -> people(Caller.idOf(reader)));
  }

  /** Spares the clients of other chats a request for the groups after each change of people. */
  private boolean hasPaging(VisiblePeople known) {
    return !services.moderation().groups().isEmpty()
        && new PageQueries(services.history())
            .groups().keySet().stream().anyMatch(known::includesGroup);
  }

  /** A status can say that somebody isn't at home, so guests don't get it. */
  private ObjectNode people(OptionalLong reader) {
    VisiblePeople known = services.peopleVisibleTo(reader.orElse(0));
    Map<Long, PeopleQueries.Status> statuses =
        reader.isPresent() ? queries.statuses(services.clock().millis()) : Map.of();
    Accounts accounts = services.accounts();
    Set<Long> mistakable = accounts.mistakable(services.clock().millis());
    Map<String, String> pictures = new HashMap<>();
    history.portraits().forEach(one -> pictures.put(one.user(), one.file()));
    ObjectNode body = Json.object();
    if (reader.isPresent() && hasPaging(known)) {
      body.put("paging", true);
    }
    ArrayNode people = body.putArray("people");
    Map<Long, List<Addition>> additions =
        reader.isPresent() ? limitedRooms.additions(reader.getAsLong()) : Map.of();
    for (Account account : accounts.beginningWith("").filter(known::includes).toList()) {
      Optional<String> picture = Optional.ofNullable(pictures.get(account.name()));
      Optional<PeopleQueries.Status> status = Optional.ofNullable(statuses.get(account.id()));
      boolean deactivated = services.moderation().isDeactivated(account.id());
      boolean limited = services.moderation().isLimited(account.id());
      if (deactivated
          || limited
          || account.displayName().isPresent()
          || picture.isPresent()
          || status.isPresent()) {
        ObjectNode person = people.addObject().put("name", account.name());
        account.displayName().ifPresent(name -> person.put("displayName", name));
        if (limited) {
          List<Long> rooms = sharedRooms(account, reader);
          person.put("limited", true).putPOJO("conversationIds", rooms);
          additions.getOrDefault(account.id(), List.of()).stream()
              .filter(addition -> rooms.contains(addition.room()))
              .forEach(addition -> describe(addition, person, known));
        }
        // With its own display name, a limited account could test which names exist.
        if (mistakable.contains(account.id()) && !(limited && reader.orElse(0) == account.id())) {
          person.put("mistakable", true);
        }
        if (deactivated) {
          person.put("deactivated", true);
        }
        picture.ifPresent(file -> person.put("picture", file));
        status.ifPresent(shown -> person.set("status", StatusEndpoints.json(shown)));
      }
    }
    for (Account author : formerMembers(reader, known)) {
      people
          .addObject()
          .put("name", author.name())
          .put("limited", true)
          .putArray("conversationIds");
    }
    return body;
  }

  private void describe(Addition addition, ObjectNode person, VisiblePeople known) {
    Optional<String> by =
        addition.by() == 0
            ? Optional.of("administrator")
            : services.accounts().withId(addition.by()).filter(known::includes).map(Account::name);
    by.ifPresent(
        name ->
            person
                .withArray("added")
                .addObject()
                .put("conversationId", addition.room())
                .put("by", name));
  }

  /** Returns the limited accounts that a limited reader knows only from their messages. */
  private List<Account> formerMembers(OptionalLong reader, VisiblePeople known) {
    if (!services.moderation().isLimited(reader.orElse(0))) {
      return List.of();
    }
    return services.chat().get().rooms().values().stream()
        .filter(room -> room.isVisibleTo(reader))
        .flatMap(room -> limitedRooms.recentAuthors(room, reader.getAsLong()).stream())
        .filter(author -> !known.includes(author) && services.moderation().isLimited(author))
        .distinct()
        .sorted()
        .flatMap(author -> services.accounts().withId(author).stream())
        .toList();
  }

  private List<Long> sharedRooms(Account account, OptionalLong reader) {
    return services.chat().get().rooms().values().stream()
        .filter(room -> room.isVisibleTo(OptionalLong.of(account.id())) && room.isVisibleTo(reader))
        .map(Room::createdIndex)
        .sorted()
        .toList();
  }

  private HttpResponse choose(Request request, Caller member, String name) {
    if (!name.equals("me") && !Account.key(name).equals(Account.key(member.name()))) {
      throw ProblemType.NOT_ALLOWED.exception("Nobody may choose somebody else's picture.");
    }
    String id = await(request.fields("file")).requiredId("file");
    OptionalLong reader = OptionalLong.of(member.id());
    SharedFile file =
        await(lookups.inDatabase(() -> history.find(id, reader), Reason.UNKNOWN_FILE, id)).file();
    requirePicture(file);
    var command = new SetPicture(member.session(), member.id(), Optional.of(file.id()));
    return proposals.submit(request, command, "", Responses::ok);
  }

  private static void requirePicture(SharedFile file) {
    if (!SharedFile.PICTURES.contains(file.type())
        || file.width() == 0
        || file.size() > MAX_BYTES) {
      throw ProblemType.NOT_A_PICTURE.exception(
          "file", "A profile picture must be PNG, JPEG, GIF, WebP or AVIF, with at most 128 KiB.");
    }
  }

  private HttpResponse remove(Request request, Caller member, String name) {
    long account = name.equals("me") ? member.id() : await(lookups.account(name)).id();
    var command = new SetPicture(member.session(), account, Optional.empty());
    return proposals.submit(request, command, name, Responses::ok);
  }

  private HttpResponse rename(Request request, Authority by, String name) {
    String given = await(request.fields("displayName")).required("displayName");
    return rename(request, by, name, Optional.of(Valid.displayName("displayName", given)));
  }

  private HttpResponse rename(
      Request request, Authority by, String name, Optional<String> displayName) {
    boolean own = name.equals("me") && by.member().isPresent();
    long account = own ? by.id() : await(lookups.account(name)).id();
    var command = new SetDisplayName(by.origin(), account, displayName);
    return proposals.submit(request, command, name, Responses::ok);
  }
}
