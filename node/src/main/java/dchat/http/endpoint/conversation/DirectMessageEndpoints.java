package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.POJONode;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Conversation;
import dchat.chat.history.ConversationHistory;
import dchat.chat.history.ConversationHistory.PageRequest;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/dms} and {@code /v1/unread}: direct messages and unread counts. */
public final class DirectMessageEndpoints extends Endpoint {
  private final ConversationHistory history;
  private final ConversationEndpoints messages;

  public DirectMessageEndpoints(Context context) {
    super(context);
    history = new ConversationHistory(services.history());
    messages =
        new ConversationEndpoints(
            context,
            "/v1/dms/{user}",
            "user",
            (member, user) ->
                partner(member, user).thenApply(partner -> new Conversation.With(partner, user)));
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/unread", () -> get(() -> api.member(this::unread))),
        api.resource("/v1/dms", () -> get(() -> api.member(this::list))),
        api.resource(
            "/v1/dms/{user}/messages",
            user -> get(() -> api.member((request, member) -> messages(request, member, user)))),
        api.resource(
            "/v1/dms/{user}/messages/{id}/versions",
            (user, id) ->
                get(() -> api.member((request, member) -> versions(request, member, user, id)))),
        messages.routes());
  }

  private CompletionStage<HttpResponse> unread(Request request, Caller member) {
    return counts(request, member).thenApply(unread -> Json.response(new POJONode(unread)));
  }

  private CompletionStage<HttpResponse> list(Request request, Caller member) {
    return counts(request, member)
        .thenApply(unread -> Json.response(Json.object().putPOJO("dms", unread.directs())));
  }

  private CompletionStage<ConversationHistory.Unread> counts(Request request, Caller member) {
    QueryParameters parameters = request.parameters(Consistency.PARAMETER);
    return consistency
        .await(request, parameters)
        .thenApplyAsync(fresh -> history.unread(member.id()), blocking);
  }

  private CompletionStage<HttpResponse> messages(Request request, Caller member, String user) {
    String name = Valid.name("user", user);
    QueryParameters parameters = Pages.parameters(request);
    PageRequest page = Pages.requested(parameters);
    return consistency
        .await(request, parameters)
        .thenCompose(fresh -> partner(member, name))
        .thenApplyAsync(
            partner -> Pages.response(page, history.direct(member.id(), partner, page)), blocking);
  }

  /** Returns earlier texts only to the author of a direct message. */
  private CompletionStage<HttpResponse> versions(
      Request request, Caller member, String user, String messageId) {
    request.parameters();
    String id = Valid.id("id", messageId);
    return partner(member, Valid.name("user", user))
        .thenCompose(
            partner ->
                lookups.inDatabase(
                    () -> history.directMessage(id, member.id(), partner),
                    Reason.UNKNOWN_MESSAGE,
                    id))
        .thenCompose(message -> Pages.versions(history, message, blocking));
  }

  /** Returns the other user's account. It may be deleted, because its messages remain. */
  private CompletionStage<Long> partner(Caller member, String name) {
    return lookups.inDatabase(
        () -> history.partner(member.id(), name), Reason.UNKNOWN_ACCOUNT, name);
  }
}
