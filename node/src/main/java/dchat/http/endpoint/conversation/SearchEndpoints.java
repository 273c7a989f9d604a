package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Page;
import dchat.chat.account.Account;
import dchat.chat.event.Event;
import dchat.chat.search.SearchIndex;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import dchat.http.message.Valid;
import dchat.presence.ActiveUsers;
import dchat.service.Caller;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/users/active} and {@code /v1/search}: finds people and messages. */
public final class SearchEndpoints extends Endpoint {
  private static final Duration ACTIVE_FOR = Duration.ofMinutes(5);

  /**
   * Even a busy node usually indexes a message by then, so readers needn't know about the delay.
   */
  private static final Duration FOUND_WITHIN = Duration.ofSeconds(10);

  private static final int DEFAULT_RESULTS = 20;
  private static final int MAX_RESULTS = 100;
  private static final int MAX_QUERY_LENGTH = 256;

  public SearchEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/users/active", () -> get(() -> api.reader((request, reader) -> active(request)))),
        api.resource("/v1/search", () -> get(() -> api.reader(this::search))));
  }

  private CompletionStage<HttpResponse> active(Request request) {
    request.parameters();
    ObjectNode body = Json.object();
    services.presence().connected().stream()
        .flatMap(id -> services.accounts().withId(id).stream())
        .map(Account::name)
        .sorted()
        .forEach(body.putArray("connected")::add);
    ArrayNode spoke = body.putArray("spoke");
    long since = services.clock().millis() - ACTIVE_FOR.toMillis();
    for (ActiveUsers.Speaker speaker : services.activeUsers().since(since)) {
      ObjectNode one = spoke.addObject();
      one.put("user", speaker.name()).put("at", Json.time(speaker.atMillis()));
      if (speaker.member()) {
        one.put("member", true);
      }
    }
    return answer(body);
  }

  private CompletionStage<HttpResponse> search(Request request, Optional<Caller> reader) {
    QueryParameters parameters =
        request.parameters("q", "room", "before", "limit", Consistency.PARAMETER);
    String words = parameters.text("q").orElse("");
    if (words.length() > MAX_QUERY_LENGTH || !SearchIndex.hasWords(words)) {
      throw QueryParameters.invalid(
          "q", "q must have at least one word and at most " + MAX_QUERY_LENGTH + " characters.");
    }
    var question =
        new SearchIndex.Question(
            words,
            Caller.idOf(reader),
            parameters.text("room").map(name -> Valid.name("room", name)),
            Pages.index(parameters, "before").orElse(Long.MAX_VALUE));
    int limit = parameters.number("limit", 1, MAX_RESULTS, DEFAULT_RESULTS);
    return consistency
        .await(request, parameters)
        .thenApplyAsync(
            fresh -> {
              // Read this first, because messages indexed during the search may be missing from the
              // result.
              long indexedIndex = services.search().indexedIndex();
              Optional<Long> missingSince =
                  services
                      .search()
                      .missingSinceMillis()
                      .filter(at -> at < services.clock().millis() - FOUND_WITHIN.toMillis());
              return found(services.search().search(question, limit), indexedIndex, missingSince);
            },
            blocking);
  }

  private static HttpResponse found(
      Page<Event> found, long indexedIndex, Optional<Long> missingSince) {
    ObjectNode body =
        Json.object()
            .putPOJO("messages", found.items())
            .put("more", found.more())
            .put("prev", found.more() ? Pages.cursor(found.items().getLast().index()) : null)
            .put("indexedUpTo", indexedIndex);
    missingSince.ifPresent(at -> body.put("missingSince", Json.time(at)));
    return Json.response(body);
  }
}
