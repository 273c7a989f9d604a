package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.chat.command.AttentionCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.message.ConversationHistory;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import dchat.service.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** An account's conversations with their unread counts, and marking all of them as read. */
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
            () -> get(() -> asMember((request, member) -> Json.response(unread(request, member))))),
        api.resource("/v1/read-markers", () -> put(() -> asMember(this::markAllRead))),
        api.resource(
            "/v1/dms",
            () ->
                get(
                    () ->
                        asMember(
                            (request, member) ->
                                Json.response(new DirectList(directs(request, member)))))));
  }

  private ConversationHistory.Unread unread(Request request, Caller member) {
    QueryParameters parameters = request.parameters("scope", Consistency.PARAMETER);
    Optional<String> scope = parameters.text("scope");
    if (!scope.orElse("joined").equals("joined")) {
      throw QueryParameters.invalid("scope", "scope must be joined, or absent for all rooms.");
    }
    await(consistency.await(request, parameters));
    return query(
            () ->
                scope.isPresent()
                    ? history.unreadInJoined(member.id())
                    : history.unread(member.id()))
        .at(services.clock().millis());
  }

  private List<ConversationHistory.DirectUnread> directs(Request request, Caller member) {
    await(consistency.await(request, request.parameters(Consistency.PARAMETER)));
    return query(() -> history.directs(member.id()));
  }

  /** Moves each marker with an entry of its own, because a reader gets one event per entry. */
  private HttpResponse markAllRead(Request request, Caller member) {
    long index = await(request.fields("index")).number("index");
    await(consensus.awaitLatest());
    ConversationHistory.Unread unread = query(() -> history.unreadInJoined(member.id()));
    List<LogCommand> moves =
        Stream.concat(
                unread.rooms().stream()
                    .filter(room -> room.unread() > 0 || room.attention().mentions() > 0)
                    .<Conversation>map(room -> new Conversation.InRoom(room.room().name())),
                unread.directs().stream()
                    .filter(direct -> direct.unread() > 0 || direct.attention().mentions() > 0)
                    .map(ConversationHistory.DirectUnread::with))
            .map(where -> new MessageCommand.MoveMarker(member.session(), where, index))
            .collect(Collectors.toCollection(ArrayList::new));
    if (!unread.threads().newest().isEmpty() || unread.reminders() > 0) {
      moves.add(new AttentionCommand.ReadThreads(member.session(), index));
    }
    return proposals.submitInPortions(
        request,
        moves,
        () -> Json.response(Json.object().put("index", services.chat().get().appliedIndex())));
  }
}
