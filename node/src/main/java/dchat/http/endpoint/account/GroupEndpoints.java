package dchat.http.endpoint.account;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.patch;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.account.PeopleQueries;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.LogCommand;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.PeopleCommand.ChangeGroup;
import dchat.chat.command.PeopleCommand.DeleteGroup;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.Role;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.paging.PageQueries;
import dchat.chat.paging.PageQueries.Paging;
import dchat.chat.push.PushHistory;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/groups}: names such as {@code @oncall} that mention several people. */
public final class GroupEndpoints extends Endpoint {
  private static final long DEFAULT_PAGING_SECONDS = 300;

  private final PeopleQueries queries;

  /** Creates the routes of one node. */
  public GroupEndpoints(Context context) {
    super(context);
    queries = new PeopleQueries(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/groups", () -> get(() -> asAuthority(this::list))),
        api.resource(
            "/v1/groups/{name}",
            name ->
                concat(
                    put(() -> asAuthority((request, by) -> set(request, by, key(name)))),
                    patch(() -> asAuthority((request, by) -> change(request, by, key(name)))),
                    delete(() -> asAuthority((request, by) -> remove(request, by, key(name)))))),
        api.resource(
            "/v1/groups/{name}/paging",
            name ->
                concat(
                    put(() -> asAuthority((request, by) -> page(request, by, key(name)))),
                    delete(() -> asAuthority((request, by) -> stop(request, by, key(name)))))));
  }

  private static String key(String name) {
    return Account.key(Valid.name("name", name));
  }

  private HttpResponse list(Request request, Authority by) {
    request.parameters();
    VisiblePeople known = peopleVisibleTo(by.id());
    ObjectNode body = Json.object();
    ArrayNode groups = body.putArray("groups");
    Map<String, Paging> paging = query(new PageQueries(services.history())::groups);
    Optional<Set<String>> withPush =
        by.role(services.moderation()).includes(Role.MODERATOR)
            ? Optional.of(
                services.namesWithPush(query(new PushHistory(services.history())::subscribers)))
            : Optional.empty();
    query(queries::groups)
        .forEach(
            (name, all) -> {
              if (!known.includesGroup(name)) {
                return;
              }
              List<String> members =
                  all.stream()
                      .filter(
                          one -> services.accounts().named(one).filter(known::includes).isPresent())
                      .toList();
              ObjectNode group = groups.addObject().put("name", name).putPOJO("members", members);
              if (paging.containsKey(name)) {
                ObjectNode how =
                    group.putObject("paging").put("every", paging.get(name).everySeconds());
                paging
                    .get(name)
                    .then()
                    .filter(known::includesGroup)
                    .ifPresent(then -> how.put("then", then));
              }
              withPush.ifPresent(
                  reached ->
                      group.putPOJO(
                          "withoutPush",
                          members.stream().filter(one -> !reached.contains(one)).toList()));
            });
    return Json.response(body);
  }

  private HttpResponse set(Request request, Authority by, String name) {
    JsonFields fields = await(request.fields("members"));
    if (!fields.has("members")) {
      throw JsonFields.missing("members");
    }
    return submit(request, new SetGroup(by.origin(), name, accounts(fields, "members")), name);
  }

  private HttpResponse change(Request request, Authority by, String name) {
    JsonFields fields = await(request.fields("add", "remove"));
    return submit(
        request,
        new ChangeGroup(by.origin(), name, accounts(fields, "add"), accounts(fields, "remove")),
        name);
  }

  private HttpResponse remove(Request request, Authority by, String name) {
    return unlessInUse(request, new DeleteGroup(by.origin(), name), by, name);
  }

  private HttpResponse page(Request request, Authority by, String name) {
    JsonFields fields = await(request.optionalFields("every", "then"));
    long every = fields.optionalNumber("every").orElse(DEFAULT_PAGING_SECONDS);
    if (every < PagingCommand.MIN_SECONDS || every > PagingCommand.MAX_SECONDS) {
      throw JsonFields.wrongType("every", "between 10 seconds and a day (86400)");
    }
    Optional<String> then = fields.optionalName("then").map(Account::key);
    if (then.equals(Optional.of(name))) {
      throw JsonFields.wrongType("then", "another group");
    }
    return proposals.submit(
        request,
        new PagingCommand.SetPaging(by.origin(), name, (int) every, then),
        Responses::ok,
        reason -> {
          boolean lacksSecond =
              reason == Reason.UNKNOWN_GROUP
                  && then.isPresent()
                  && services.moderation().groups().contains(name);
          return (lacksSecond ? problem(reason, then.get()).about("then") : problem(reason, name))
              .response();
        });
  }

  private HttpResponse stop(Request request, Authority by, String name) {
    return unlessInUse(request, new PagingCommand.StopPaging(by.origin(), name), by, name);
  }

  private HttpResponse unlessInUse(Request request, LogCommand command, Authority by, String name) {
    return proposals.submitAndQuery(
        request,
        command,
        Responses::ok,
        reason ->
            problem(
                    reason,
                    reason == Reason.GROUP_IN_USE
                        ? callers(name, by, command instanceof DeleteGroup)
                        : name)
                .response());
  }

  /** For others than its members, the webhooks of a private room have no name. */
  private String callers(String name, Authority by, boolean withGroups) {
    Stream<String> hooks =
        services.moderation().hooksPaging(name).stream()
            .map(
                hook ->
                    services
                            .chat()
                            .get()
                            .room(hook.room())
                            .filter(room -> !room.isVisibleTo(by.account()))
                            .isPresent()
                        ? "a webhook of a private room"
                        : "the webhook " + hook.name());
    Stream<String> groups =
        new PageQueries(services.history())
            .groups().entrySet().stream()
                .filter(one -> withGroups && one.getValue().then().equals(Optional.of(name)))
                .map(one -> "@" + one.getKey());
    return Stream.concat(groups, hooks)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", ", "First change those that call it: ", "."));
  }

  private List<Long> accounts(JsonFields fields, String field) {
    return fields.names(field, PeopleCommand.MAX_GROUP_MEMBERS).stream()
        .map(
            name ->
                await(
                    lookups.inMemory(
                        () -> services.accounts().named(name),
                        () -> Rejections.of(Reason.UNKNOWN_ACCOUNT, name).about(field))))
        .map(Account::id)
        .distinct()
        .sorted()
        .toList();
  }

  private HttpResponse submit(Request request, LogCommand command, String name) {
    return proposals.submit(
        request, command, Responses::ok, reason -> problem(reason, name).response());
  }

  private static Problem problem(Reason reason, String name) {
    return switch (reason) {
      case NAME_TAKEN ->
          Problem.ofField(
              ProblemType.NAME_TAKEN,
              "name",
              "An account has the name " + name + ". Choose another for the group.");
      case UNKNOWN_ACCOUNT ->
          Problem.of(ProblemType.UNKNOWN_ACCOUNT, "One of these accounts has just been deleted.");
      default -> Rejections.of(reason, name);
    };
  }
}
