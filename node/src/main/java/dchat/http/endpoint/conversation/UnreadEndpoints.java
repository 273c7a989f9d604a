package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;

import dchat.chat.message.ConversationHistory;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.service.Caller;
import java.util.List;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/unread} and {@code /v1/dms}: an account's conversations with their unread counts. */
public final class UnreadEndpoints extends Endpoint {

  private record DirectList(List<ConversationHistory.DirectUnread> dms) {}

  private final ConversationHistory history;

  public UnreadEndpoints(Context context) {
    super(context);
    history = new ConversationHistory(services.history());
  }

  @Override
  public Route routes() {
    return concat(
        api.resource(
            "/v1/unread",
            () -> get(() -> asMember((request, member) -> Json.response(counts(request, member))))),
        api.resource(
            "/v1/dms",
            () ->
                get(
                    () ->
                        asMember(
                            (request, member) ->
                                Json.response(
                                    new DirectList(counts(request, member).directs()))))));
  }

  private ConversationHistory.Unread counts(Request request, Caller member) {
    await(consistency.await(request, request.parameters(Consistency.PARAMETER)));
    return query(() -> history.unread(member.id()));
  }
}
