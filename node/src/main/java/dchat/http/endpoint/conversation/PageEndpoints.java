package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.post;

import dchat.chat.Page;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Origin;
import dchat.chat.command.PagingCommand;
import dchat.chat.paging.PageQueries;
import dchat.chat.paging.PageStatus;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.service.Caller;
import java.util.List;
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
        api.resource("/v1/pages/take", () -> post(() -> asMember(this::take))));
  }

  private HttpResponse list(Request request, Caller member) {
    QueryParameters parameters = request.parameters("before", "limit", Consistency.PARAMETER);
    long before = parameters.number("before").orElse(Long.MAX_VALUE);
    int limit = parameters.number("limit", 1, PagingCommand.MAX_TAKEN_AT_ONCE, DEFAULT_LIMIT);
    await(consistency.await(request, parameters));
    Page<PageQueries.Open> found = query(() -> queries.open(member.id(), before, limit));
    return Json.response(new Listed(found.items(), found.more()));
  }

  private HttpResponse take(Request request, Caller member) {
    List<Long> ids =
        await(request.fields("pages")).numbers("pages", PagingCommand.MAX_TAKEN_AT_ONCE);
    return proposals.submitAndQuery(
        request,
        new PagingCommand.TakePages(Origin.member(member.session(), request.addressName()), ids),
        done -> Json.response(new Taken(done.index(), queries.statuses(member.id(), ids))),
        reason -> refusal(reason).response());
  }

  private static Problem refusal(Reason reason) {
    return reason == Reason.NOT_ALLOWED
        ? Problem.of(
            ProblemType.NOT_ALLOWED,
            "A bot can't take a page, and a limited account only if it is on call.")
        : Rejections.of(reason, "this room");
  }
}
