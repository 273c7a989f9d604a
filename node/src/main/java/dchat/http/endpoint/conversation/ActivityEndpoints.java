package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.command.AttentionCommand;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.LongAnswer;
import dchat.http.message.Numbers;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.message.Responses;
import dchat.service.Caller;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** Messages from all conversations: those meant for a person, saved ones, and a link's target. */
public final class ActivityEndpoints extends Endpoint {
  private static final int DEFAULT_LIMIT = 50;
  private static final int MAX_LIMIT = 100;

  private final ActivityHistory history;

  public ActivityEndpoints(Context context) {
    super(context);
    history = new ActivityHistory(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/activity", () -> get(() -> asMember(this::activity))),
        api.resource(
            "/v1/activity/{index}/read",
            index -> put(() -> asMember((request, member) -> markRead(request, member, index)))),
        api.resource("/v1/saved", () -> get(() -> asMember(this::saved))),
        api.resource(
            "/v1/messages/{index}",
            index -> get(() -> asReader((request, reader) -> message(request, reader, index)))));
  }

  private HttpResponse activity(Request request, Caller member) {
    QueryParameters parameters =
        request.parameters("before", "limit", "unread", Consistency.PARAMETER);
    long before = parameters.number("before").orElse(Long.MAX_VALUE);
    int limit = parameters.number("limit", 1, MAX_LIMIT, DEFAULT_LIMIT);
    boolean onlyUnread = parameters.flag("unread", false);
    await(consistency.await(request, parameters));
    var page = query(() -> history.activity(member.id(), before, limit, onlyUnread));
    ObjectNode json = Json.object();
    json.putArray("items").addAll(page.items().stream().map(ActivityEndpoints::json).toList());
    return Json.response(json.put("more", page.more()).put("unread", page.unread()));
  }

  private HttpResponse markRead(Request request, Caller member, String index) {
    if (!request.parameters("threads").flag("threads", true)) {
      await(consensus.awaitLatest());
      long item = index(index);
      if (query(() -> history.activity(member.id(), item + 1, 1, true)).items().stream()
          .anyMatch(found -> found.index() == item && "thread".equals(found.cause()))) {
        return Json.response(Json.object().put("index", services.chat().get().appliedIndex()));
      }
    }
    var command = new AttentionCommand.ReadActivity(member.session(), index(index));
    return proposals.submit(request, command, index, Responses::ok);
  }

  private HttpResponse saved(Request request, Caller member) {
    await(consistency.await(request, request.parameters(Consistency.PARAMETER)));
    return await(
        new LongAnswer(blocking)
            .<ActivityHistory.Saved>with(
                "messages",
                last ->
                    history.saved(
                        member.id(),
                        last.map(ActivityHistory.Saved::index).orElse(Long.MAX_VALUE),
                        DEFAULT_LIMIT),
                ActivityEndpoints::json)
            .response());
  }

  private static ObjectNode json(ActivityHistory.Item item) {
    ObjectNode json =
        Json.object()
            .put("index", item.index())
            .put("cause", item.cause())
            .put("read", item.read());
    item.firedAtMillis().ifPresent(at -> json.put("firedAt", Json.time(at)));
    return json.putPOJO("message", item.message());
  }

  private static ObjectNode json(ActivityHistory.Saved saved) {
    ObjectNode json = Json.object(saved.message());
    saved.remindAtMillis().ifPresent(at -> json.put("remindAt", Json.time(at)));
    return json;
  }

  private HttpResponse message(Request request, Optional<Caller> reader, String path) {
    long index = index(path);
    await(consistency.await(request, request.parameters(Consistency.PARAMETER)));
    return Json.response(
        await(
            lookups.inDatabase(
                () -> history.message(Caller.idOf(reader), index),
                () ->
                    Problem.ofField(
                        ProblemType.UNKNOWN_MESSAGE,
                        "index",
                        "This message was deleted, or it is in a conversation that you can't"
                            + " read."))));
  }

  private static long index(String path) {
    return Numbers.nonNegative(path)
        .orElseThrow(
            () ->
                QueryParameters.invalid(
                    "index", "index must be a log index, a non-negative integer."));
  }
}
