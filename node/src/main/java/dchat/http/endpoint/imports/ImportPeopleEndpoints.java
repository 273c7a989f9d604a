package dchat.http.endpoint.imports;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.command.ImportCommand.ChooseAccount;
import dchat.chat.command.Role;
import dchat.chat.imports.ImportedPeople;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.message.Json;
import dchat.http.message.Valid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/imports/{id}/people}: which accounts belong to the users of another chat. */
public final class ImportPeopleEndpoints extends ImportingEndpoint {
  private final ImportedPeople people;

  public ImportPeopleEndpoints(Context context) {
    super(context);
    people = new ImportedPeople(services.history());
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/imports/{id}/people",
        id ->
            concat(
                get(() -> asAuthority((request, by) -> list(request, by, id))),
                post(() -> asAuthority((request, by) -> choose(request, by, id)))));
  }

  private HttpResponse list(Request request, Authority by, String given) {
    String chat = Valid.name("id", given);
    require(Role.OWNER, by);
    request.parameters();
    // A node that lags behind would take a new account for an old one.
    await(consensus.awaitLatest());
    return Json.response(query(() -> known(chat)));
  }

  private ObjectNode known(String chat) {
    ObjectNode body = Json.object();
    ArrayNode list = body.putArray("people");
    for (Map.Entry<String, Long> chosen : people.chosen(chat)) {
      ObjectNode person = list.addObject().put("id", chosen.getKey());
      services
          .accounts()
          .withId(chosen.getValue())
          .ifPresent(account -> person.put("account", account.name()));
    }
    Optional<Long> began = people.began(chat);
    began.map(people::accountsAfter).orElse(List.of()).forEach(body.putArray("newAccounts")::add);
    return body.put("first", began.isEmpty() && list.isEmpty());
  }

  private HttpResponse choose(Request request, Authority by, String given) {
    String chat = Valid.name("id", given);
    List<ChooseAccount> choices =
        ownersFields(request, by, "people").objects("people", "id", "account").stream()
            .map(
                person ->
                    new ChooseAccount(
                        by.origin(),
                        person.requiredId("id"),
                        person.optionalName("account").map(this::account).map(Account::id)))
            .toList();
    return proposals.submitAsOne(request, choices, () -> Json.response(query(() -> known(chat))));
  }
}
