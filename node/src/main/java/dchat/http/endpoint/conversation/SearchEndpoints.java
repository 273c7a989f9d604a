package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.event.ChatEvent;
import dchat.chat.message.AttachedFile;
import dchat.chat.search.InvalidSearchException;
import dchat.chat.search.Match;
import dchat.chat.search.SearchIndex;
import dchat.chat.search.SearchPage;
import dchat.chat.search.SearchQuery;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.api.SharedResult;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import dchat.http.message.Valid;
import dchat.presence.ActiveUsers;
import dchat.service.Caller;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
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

  /** From this many accounts on, requests for the active users share their answer for a second. */
  private static final int CROWD = 100;

  private final SharedResult<HttpResponse> activeCrowd;
  private volatile boolean isCrowded;

  public SearchEndpoints(Context context) {
    super(context);
    activeCrowd = new SharedResult<>(this::activeUsers, blocking, () -> 0, System::nanoTime);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/users/active",
            () -> concat(get(() -> asReader(this::active)), post(() -> asMember(this::reportUse)))),
        api.resource("/v1/search", () -> get(() -> asReader(this::search))));
  }

  private HttpResponse active(Request request, Optional<Caller> reader) {
    request.parameters();
    long me = Caller.idOf(reader).orElse(0);
    if (services.moderation().isLimited(me)) {
      // The times of people's last messages would show what happens in other rooms.
      return activeUsers(
          services.presence().connected().stream().filter(peopleVisibleTo(me)::includes).toList(),
          List.of());
    }
    return isCrowded ? await(activeCrowd.get()) : activeUsers();
  }

  private HttpResponse reportUse(Request request, Caller member) {
    request.parameters();
    await(request.optionalFields());
    services.presence().use(member.id());
    return HttpResponse.create().withStatus(StatusCodes.NO_CONTENT);
  }

  private Stream<String> names(Stream<Long> accounts) {
    return accounts
        .flatMap(id -> services.accounts().withId(id).stream())
        .map(Account::name)
        .sorted();
  }

  private HttpResponse activeUsers() {
    Set<Long> connected = services.presence().connected();
    isCrowded = connected.size() >= CROWD;
    long since = services.clock().millis() - ACTIVE_FOR.toMillis();
    return activeUsers(connected, services.activeUsers().since(since));
  }

  private HttpResponse activeUsers(Collection<Long> connected, List<ActiveUsers.Speaker> speakers) {
    ObjectNode body = Json.object();
    names(connected.stream()).forEach(body.putArray("connected")::add);
    names(connected.stream().filter(services::isIdle)).forEach(body.putArray("idle")::add);
    ArrayNode spoke = body.putArray("spoke");
    for (ActiveUsers.Speaker speaker : speakers) {
      ObjectNode one = spoke.addObject();
      one.put("user", speaker.name()).put("at", Json.time(speaker.atMillis()));
      speaker.standing().code().ifPresent(kind -> one.put("authorKind", kind));
      if (speaker.member()) {
        one.put("member", true);
      }
    }
    return Json.response(body);
  }

  private HttpResponse search(Request request, Optional<Caller> reader) {
    QueryParameters parameters =
        request.parameters("q", "room", "timeZone", "before", "limit", Consistency.PARAMETER);
    var question =
        new SearchIndex.Question(
            searchQuery(parameters),
            Caller.idOf(reader),
            parameters.text("room").map(name -> Valid.name("room", name)),
            Pages.index(parameters, "before").orElse(Long.MAX_VALUE));
    int limit = parameters.number("limit", 1, MAX_RESULTS, DEFAULT_RESULTS);
    await(consistency.await(request, parameters));
    return query(() -> found(question, limit));
  }

  private SearchQuery searchQuery(QueryParameters parameters) {
    String text = parameters.text("q").orElse("");
    if (text.length() > MAX_QUERY_LENGTH) {
      throw QueryParameters.invalid(
          "q", "A search has at most " + MAX_QUERY_LENGTH + " characters.");
    }
    ZonedDateTime now = Instant.ofEpochMilli(services.clock().millis()).atZone(zone(parameters));
    SearchQuery query = checked(() -> new SearchQuery(text, now));
    if (query.isEmpty()) {
      throw QueryParameters.invalid("q", "A search needs a word, or a filter such as from:ann.");
    }
    return query;
  }

  private static ZoneId zone(QueryParameters parameters) {
    try {
      // In a query, a plus sign that isn't encoded stands for a space.
      return parameters
          .text("timeZone")
          .map(name -> ZoneId.of(name.replace(' ', '+')))
          .orElse(ZoneOffset.UTC);
    } catch (DateTimeException e) {
      throw QueryParameters.invalid(
          "timeZone",
          "timeZone must be a name such as Europe/Berlin, or an offset such as -05:00.");
    }
  }

  private static <T> T checked(Supplier<T> step) {
    try {
      return step.get();
    } catch (InvalidSearchException e) {
      throw QueryParameters.invalid("q", e.getMessage());
    }
  }

  private HttpResponse found(SearchIndex.Question question, int limit) {
    SearchIndex index = services.search();
    // Read this first, because messages indexed during the search may be missing from the result.
    long complete = index.indexedIndex(question.query());
    Optional<Long> missingSince =
        index
            .missingSinceMillis(complete)
            .filter(at -> at < services.clock().millis() - FOUND_WITHIN.toMillis());
    SearchPage found = checked(() -> index.search(question, limit));
    ObjectNode body = Json.object().putPOJO("messages", found.items());
    ArrayNode matches = body.putArray("matches");
    found.items().forEach(message -> addMatches(matches.addObject(), message, question.query()));
    body.put("more", found.next().isPresent())
        .put("prev", found.next().map(Pages::cursor).orElse(null))
        .put("indexedUpTo", complete);
    if (found.stoppedEarly()) {
      body.put("stoppedEarly", true);
    }
    missingSince.ifPresent(at -> body.put("missingSince", Json.time(at)));
    return Json.response(body);
  }

  private static void addMatches(ObjectNode matches, ChatEvent message, SearchQuery query) {
    addRanges(matches.putArray("text"), query.matchesIn(message.text().orElseThrow()));
    for (AttachedFile file : message.details().files()) {
      addRanges(matches.withArray("files").addArray(), query.matchesInFileName(file.name()));
    }
  }

  private static void addRanges(ArrayNode ranges, List<Match> matches) {
    matches.forEach(match -> ranges.addArray().add(match.start()).add(match.end()));
  }
}
