package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.concat;

import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Conversation;
import dchat.chat.message.ConversationHistory;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Valid;
import dchat.service.Caller;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/** Routes that are the same below the path of rooms and of direct messages. */
abstract class ConversationResource extends Endpoint {
  /** What the name in a path stands for. */
  enum Kind {
    ROOM("/v1/rooms/{room}"),
    DIRECT("/v1/dms/{user}");

    final String path;

    Kind(String path) {
      this.path = path;
    }
  }

  final ConversationHistory history;

  ConversationResource(Context context) {
    super(context);
    history = new ConversationHistory(services.history());
  }

  @Override
  public final Route routes() {
    return concat(routes(Kind.ROOM), routes(Kind.DIRECT));
  }

  abstract Route routes(Kind kind);

  /** Guests have no direct messages. */
  final Route forReaders(Kind kind, BiFunction<Request, Optional<Caller>, HttpResponse> handler) {
    return switch (kind) {
      case ROOM -> asReader(handler);
      case DIRECT -> asMember((request, member) -> handler.apply(request, Optional.of(member)));
    };
  }

  /**
   * Checks the name at once. The state machine and the queries look for a room themselves, because
   * it may change meanwhile.
   */
  final Supplier<Conversation> named(Kind kind, String name, Optional<Caller> reader) {
    if (kind == Kind.ROOM) {
      var room = new Conversation.InRoom(Valid.name("room", name));
      return () -> room;
    }
    Caller member = reader.orElseThrow();
    List<String> others =
        Valid.participants("user", name, member.name()).stream()
            .filter(one -> !one.equalsIgnoreCase(member.name()))
            .toList();
    return () ->
        others.size() > 1
            ? group(others, member)
            : partner(others.isEmpty() ? member.name() : others.getFirst(), member);
  }

  /** The partner's account may be deleted, because its messages remain. */
  private Conversation partner(String name, Caller member) {
    return services
        .accounts()
        .named(name)
        .filter(peopleVisibleTo(member.id())::includes)
        .map(account -> new Conversation.With(account.id(), name))
        .orElseGet(
            () ->
                await(
                    lookups.inDatabase(
                        () ->
                            history
                                .partner(member.id(), name)
                                .filter(
                                    with ->
                                        services
                                            .peopleVisibleTo(member.id())
                                            .includes(with.partner())),
                        Reason.UNKNOWN_ACCOUNT,
                        name)));
  }

  /** A group that has begun may include deleted accounts, but a new one doesn't. */
  private Conversation group(List<String> others, Caller member) {
    return query(() -> history.group(member.id(), others))
        .orElseGet(
            () ->
                new Conversation.Group(
                    others.stream()
                        .map(name -> await(lookups.account(name, member.id())))
                        .map(account -> new Conversation.With(account.id(), account.name()))
                        .toList()));
  }
}
