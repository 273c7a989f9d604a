package dchat.http.endpoint.conversation;

import static dchat.chat.command.PagingCommand.TakePages.PORTION;
import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.Page;
import dchat.chat.command.Origin;
import dchat.chat.command.PagingCommand;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.paging.PageHistory;
import dchat.chat.paging.PageQueries;
import dchat.chat.paging.PageStatus;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import dchat.service.Caller;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Gatherers;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/pages}: lists and takes the mentions that repeat until somebody answers. */
public final class PageEndpoints extends Endpoint {
  private static final int DEFAULT_LIMIT = 100;

  private record Listed(List<PageQueries.Open> pages, boolean more) {}

  private record Taken(long index, List<PageStatus> pages) {}

  private final PageQueries queries;

  /** Creates the routes of one node. */
  public PageEndpoints(Context context) {
    super(context);
    queries = new PageQueries(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/pages", () -> get(() -> asMember(this::list))),
        api.resource("/v1/pages/history", () -> get(() -> asMember(this::history))),
        api.resource("/v1/pages/take", () -> post(() -> asMember(this::take))));
  }

  private HttpResponse list(Request request, Caller member) {
    QueryParameters parameters =
        request.parameters("called", "before", "limit", Consistency.PARAMETER);
    long before = parameters.number("before").orElse(Long.MAX_VALUE);
    int limit = parameters.number("limit", 1, PagingCommand.MAX_TAKEN_AT_ONCE, DEFAULT_LIMIT);
    boolean called = parameters.flag("called", false);
    await(consistency.await(request, parameters));
    Page<PageQueries.Open> found = query(() -> queries.open(member.id(), called, before, limit));
    return Json.response(new Listed(found.items(), found.more()));
  }

  private HttpResponse history(Request request, Caller member) {
    QueryParameters parameters =
        request.parameters("since", "before", "limit", Consistency.PARAMETER);
    long since = parameters.text("since").map(PageEndpoints::millis).orElse(0L);
    long before = parameters.number("before").orElse(Long.MAX_VALUE);
    int limit = parameters.number("limit", 1, PagingCommand.MAX_TAKEN_AT_ONCE, DEFAULT_LIMIT);
    await(consistency.await(request, parameters));
    Page<PageHistory.Item> found =
        query(() -> new PageHistory(services.history()).since(member.id(), since, before, limit));
    VisiblePeople known = peopleVisibleTo(member.id());
    ObjectNode body = Json.object();
    found.items().stream().map(item -> json(item, known)).forEach(body.putArray("pages")::add);
    return Json.response(body.put("more", found.more()));
  }

  private static long millis(String time) {
    try {
      return OffsetDateTime.parse(time).toInstant().toEpochMilli();
    } catch (DateTimeParseException | ArithmeticException e) {
      throw QueryParameters.invalid(
          "since", "since must be a time with its offset, such as 2027-03-01T09:00:00Z.");
    }
  }

  private ObjectNode json(PageHistory.Item item, VisiblePeople known) {
    PageHistory.Outcome page = item.outcome();
    ObjectNode json =
        Json.object()
            .put("id", page.id())
            .put("state", page.state())
            .putPOJO("groups", page.groups().stream().filter(known::includesGroup).toList())
            .put("mine", item.mine())
            .put("rounds", page.rounds())
            .put("startedAt", Json.time(item.message().atMillis()));
    if (page.takenAtMillis() > 0) {
      json.put("takenAt", Json.time(page.takenAtMillis()));
    }
    page.takenBy()
        .filter(name -> services.accounts().named(name).filter(known::includes).isPresent())
        .ifPresent(name -> json.put("takenBy", name));
    if (page.resolvedAtMillis() > 0) {
      json.put("resolvedAt", Json.time(page.resolvedAtMillis()));
    }
    return json.putPOJO("message", item.message());
  }

  private HttpResponse take(Request request, Caller member) {
    List<Long> ids =
        await(request.fields("pages")).numbers("pages", PagingCommand.MAX_TAKEN_AT_ONCE);
    var take =
        new PagingCommand.TakePages(Origin.member(member.session(), request.addressName()), ids);
    if (ids.size() > PORTION) {
      // The whole command then has little left to do, and reports what has gone wrong.
      List<Long> earlier = ids.subList(0, (ids.size() - 1) / PORTION * PORTION);
      proposals.submitAhead(
          request,
          earlier.stream()
              .gather(Gatherers.windowFixed(PORTION))
              .map(some -> new PagingCommand.TakePages(take.origin(), some))
              .toList());
    }
    return proposals.submitAndQuery(
        request,
        take,
        done -> Json.response(new Taken(done.index(), queries.statuses(member.id(), ids))),
        reason -> Rejections.of(reason, "this room").response());
  }
}
