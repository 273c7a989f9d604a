package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.account.LinkQueries;
import dchat.chat.account.PeopleQueries;
import dchat.chat.account.PersonDetails;
import dchat.chat.account.PersonHistory;
import dchat.chat.account.PersonHistory.Detail;
import dchat.chat.account.PersonHistory.Person;
import dchat.chat.account.PersonHistory.Reaction;
import dchat.chat.account.PersonHistory.Written;
import dchat.chat.account.Session;
import dchat.chat.attention.QuietHours;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ModerationCommand.Note;
import dchat.chat.command.RetentionCommand;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.moderation.ModerationHistory.AuditEntry;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Exchange;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.endpoint.moderation.AuditEndpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.LongAnswer;
import dchat.http.message.QueryParameters;
import dchat.http.message.Responses;
import dchat.http.message.Valid;
import dchat.service.HeapBudget.Use;
import dchat.service.Tokens;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * What moderators and owners can do with other people's accounts: reset passwords, export and
 * erase.
 */
public final class PersonEndpoints extends Endpoint {
  static final Duration RESET_CODE_VALID = Duration.ofHours(24);
  private static final int AT_A_TIME = 500;

  private final PersonHistory history;
  private final PeopleQueries people;
  private final Tokens tokens = new Tokens();

  public PersonEndpoints(Context context) {
    super(context);
    history = new PersonHistory(services.history());
    people = new PeopleQueries(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/accounts/{name}/reset",
            name -> post(() -> asAuthority((request, by) -> allowReset(request, by, name)))),
        api.resource(
            "/v1/accounts/{name}/password",
            name -> put(() -> asAnyone(request -> resetPassword(request, name)))),
        api.resource(
            "/v1/accounts/{name}/export",
            name -> get(() -> asAuthority((request, by) -> export(request, by, name)))),
        api.resource(
            "/v1/accounts/{name}/erasure",
            name -> get(() -> asAuthority((request, by) -> preview(request, by, name)))),
        api.resource(
            "/v1/accounts/{name}",
            name -> delete(() -> asAuthority((request, by) -> erase(request, by, name)))));
  }

  private HttpResponse allowReset(Request request, Authority by, String name) {
    String code = tokens.shortCode();
    Person person = find(name);
    return proposals.submit(
        request,
        new AccountCommand.AllowReset(
            by.origin(), person.account(), Tokens.hash(code), RESET_CODE_VALID.toMillis()),
        name,
        accepted -> Json.response(resetCode(code, services.clock().millis())));
  }

  static ObjectNode resetCode(String code, long nowMillis) {
    long expires = nowMillis + RESET_CODE_VALID.toMillis();
    return Json.object().put("code", code).put("expiresAt", Json.time(expires));
  }

  /** Answers the same for an unknown name as for a wrong code. Attempts are limited. */
  private HttpResponse resetPassword(Request request, String name) {
    String id = request.idempotencyKey();
    Valid.name("name", name);
    JsonFields fields = await(request.fields("resetCode", "new"));
    String code = Tokens.typedCode(fields.required("resetCode"));
    String password = fields.required("new");
    AccountEndpoints.requireStrong(services, "new", password, name);
    services.authenticator().limits().beforeRegistration(request.addressName());
    return redirects.orRedirect(request, () -> resetPassword(request, id, name, code, password));
  }

  private HttpResponse resetPassword(
      Request request, String id, String name, String code, String password) {
    String phc = await(services.authenticator().passwords().hash(password, id, name));
    long account = query(() -> person(name)).map(Person::account).orElse(0L);
    var command =
        new AccountCommand.ResetPassword(
            id, account, Tokens.hash(code), phc, request.addressName());
    return proposals.submit(request, command, name, Responses::ok);
  }

  private HttpResponse export(Request request, Authority by, String name) {
    request.parameters();
    Person person = find(name);
    boolean own = by.member().isPresent() && by.id() == person.account();
    if (!own) {
      require(Role.OWNER, by);
    }
    await(request.exchange().admit(Use.TRANSFER, Exchange.STREAMED_BYTES));
    if (!own) {
      String target = person.account() == 0 ? name : Note.targetOf(person.account());
      HttpResponse audited =
          proposals.submit(request, new Note(by.origin(), "export", target), name, Responses::ok);
      if (!audited.status().isSuccess()) {
        return audited;
      }
    }
    // Owners and limited accounts see no more than elsewhere. Administrators could read a backup.
    boolean isComplete = own && !services.moderation().isLimited(by.id());
    return export(person, isComplete ? OptionalLong.empty() : by.account());
  }

  /**
   * Finds an account, a deleted account whose messages still have its name, or a guest by the name
   * after a tilde.
   */
  private Person find(String name) {
    if (name.startsWith("~")) {
      return Person.guest(Valid.name("name", name.substring(1)));
    }
    Valid.name("name", name);
    return await(lookups.inDatabase(() -> person(name), Reason.UNKNOWN_ACCOUNT, name));
  }

  /** Returns a present or deleted account. */
  private Optional<Person> person(String name) {
    return services
        .accounts()
        .named(name)
        .map(
            account ->
                new Person(
                    account.id(), account.name(), account.createdAtMillis(), OptionalLong.empty()))
        .or(() -> history.former(name));
  }

  private HttpResponse export(Person person, OptionalLong reader) {
    LongAnswer answer =
        new LongAnswer(blocking)
            .with(about(person))
            .with(
                query(
                    () ->
                        profile(
                            person.account(), reader.orElse(person.account()) == person.account())))
            .with(postingRights(person.account(), reader))
            .<Written>with(
                "messages",
                last ->
                    history.writtenBy(
                        person, reader, last.map(Written::index).orElse(0L), AT_A_TIME),
                PersonEndpoints::json)
            .<Reaction>with(
                "reactions",
                last -> history.reactionsOf(person, reader, last, AT_A_TIME),
                PersonEndpoints::json)
            .<AuditEntry>with(
                "audit",
                last ->
                    history.auditOf(
                        person, reader, last.map(AuditEntry::index).orElse(0L), AT_A_TIME),
                AuditEndpoint::json);
    for (PersonDetails kind : PersonDetails.values()) {
      answer.<Detail>with(
          kind.field(),
          last ->
              history.details(kind, person, reader, last.map(Detail::number).orElse(0L), AT_A_TIME),
          PersonEndpoints::json);
    }
    return await(answer.response());
  }

  private ObjectNode about(Person person) {
    ObjectNode json = Json.object().put("name", (person.account() == 0 ? "~" : "") + person.name());
    if (person.account() > 0) {
      json.put("createdAt", Json.time(person.createdAtMillis()));
    }
    person.deletedAtMillis().ifPresent(at -> json.put("deletedAt", Json.time(at)));
    Optional<Account> account = services.accounts().withId(person.account());
    account.flatMap(Account::displayName).ifPresent(name -> json.put("displayName", name));
    account.ifPresent(present -> json.put("role", services.moderation().role(present.id()).code()));
    if (services.moderation().isDeactivated(person.account())) {
      json.put("deactivated", true);
    }
    if (services.moderation().isLimited(person.account())) {
      json.put("limited", true);
    }
    List<Session> sessions = account.map(Account::sessions).orElse(List.of());
    return json.putPOJO("sessions", sessions.stream().map(DeviceList::json).toList());
  }

  /**
   * @param complete whether to include what others can't see: the pause, quiet hours, and a status
   *     that has expired but is still stored
   */
  private ObjectNode profile(long account, boolean complete) {
    ObjectNode json = Json.object();
    Optional.ofNullable(people.statuses(complete ? 0 : services.clock().millis()).get(account))
        .ifPresent(status -> json.set("status", StatusEndpoints.json(status)));
    QuietHours quiet = people.quietHours(account);
    if (!quiet.timeZone().isEmpty()) {
      json.put("timeZone", quiet.timeZone());
    }
    if (complete && !quiet.isEmpty()) {
      json.putPOJO("quietHours", quiet);
    }
    if (complete) {
      people.pausedUntil(account).ifPresent(at -> json.put("pausedUntil", Json.time(at)));
    }
    new LinkQueries(services.history())
        .of(account)
        .ifPresent(link -> json.putPOJO("singleSignOn", link.identity()));
    people.groupsOf(account).forEach(json.putArray("groups")::add);
    return json;
  }

  /** Names the rooms whose list of posters has the account, if there are any. */
  private ObjectNode postingRights(long account, OptionalLong reader) {
    List<String> rooms =
        services.chat().get().rooms().values().stream()
            .filter(room -> room.posting().accounts().containsKey(account))
            .filter(room -> reader.isEmpty() || room.isVisibleTo(reader))
            .map(Room::name)
            .sorted()
            .toList();
    return rooms.isEmpty() ? Json.object() : Json.object().putPOJO("posterIn", rooms);
  }

  private static ObjectNode json(Detail detail) {
    ObjectNode json = Json.object();
    for (Map.Entry<String, Object> field : detail.values().entrySet()) {
      String name = field.getKey();
      switch (field.getValue()) {
        case Number at when name.equals("at") || name.endsWith("At") ->
            json.put(name, Json.time(at.longValue()));
        case Number number -> json.put(name, number.longValue());
        case Object text -> json.put(name, text.toString());
      }
    }
    return json;
  }

  private static ObjectNode json(Written message) {
    ObjectNode json =
        Json.object()
            .put("index", message.index())
            .put("at", Json.time(message.atMillis()))
            .put("to", message.where())
            .put("text", message.text());
    return message.thread() == 0 ? json : json.put("thread", message.thread());
  }

  private static ObjectNode json(Reaction reaction) {
    return Json.object().put("message", reaction.message()).put("emoji", reaction.emoji());
  }

  private HttpResponse erase(Request request, Authority by, String name) {
    String messages = request.parameters("messages").text("messages").orElse("keep");
    if (!messages.equals("keep") && !messages.equals("erase")) {
      throw QueryParameters.invalid("messages", "messages must be keep or erase.");
    }
    Person person = find(name);
    if (person.account() == 0 && messages.equals("keep")) {
      throw QueryParameters.invalid(
          "messages", "Guests have no account. Add messages=erase to erase their messages.");
    }
    return proposals.submit(
        request,
        person.account() == 0
            ? new RetentionCommand.EraseGuest(by.origin(), person.name())
            : new RetentionCommand.EraseAccount(
                by.origin(), person.account(), messages.equals("erase")),
        name,
        Responses::ok);
  }

  /** Tells what an erasure would erase, and what would stay. */
  private HttpResponse preview(Request request, Authority by, String name) {
    request.parameters();
    Person person = find(name);
    require(person.account() == 0 ? Role.MODERATOR : Role.OWNER, by);
    PersonHistory.Extent extent = query(() -> history.extentOf(person));
    ObjectNode answer =
        Json.object()
            .put("messages", extent.messages())
            .put("directMessages", extent.directMessages());
    staying(person, extent).forEach(answer.putArray("stays")::add);
    return Json.response(answer);
  }

  private static List<String> staying(Person person, PersonHistory.Extent extent) {
    List<String> stays = new ArrayList<>();
    if (extent.reported() > 0) {
      stays.add("messages in open reports, until a moderator closes them: " + extent.reported());
    }
    if (extent.roots() > 0) {
      stays.add(
          "roots of threads with replies of others, as deleted messages without the name: "
              + extent.roots());
    }
    if (extent.guestMessages() > 0) {
      stays.add(
          "messages that a guest of the same name wrote, until you erase ~%s: %d"
              .formatted(person.name(), extent.guestMessages()));
    }
    stays.add(
        person.account() == 0
            ? "the name in bans and mutes, and entries of the audit log without the name"
            : "entries of the audit log, without the name");
    stays.add("copies in earlier backups, and in the logs of the nodes until they are shortened");
    return stays;
  }
}
