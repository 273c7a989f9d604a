package dchat.http.endpoint.conversation;

import static org.apache.pekko.http.javadsl.server.Directives.get;

import dchat.chat.ChatView;
import dchat.chat.Page;
import dchat.chat.command.ChatSyntax;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PublicHistory;
import dchat.chat.event.PublicHistory.Range;
import dchat.http.api.Consistency;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.ChatJson;
import dchat.http.message.Json;
import dchat.http.message.QueryParameters;
import dchat.service.Caller;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** {@code GET /messages}: the public history. Keeps only one page in memory at a time. */
public final class MessagesEndpoint extends Endpoint {
  private static final int PAGE_EVENTS = 256;
  private static final ByteString BEGIN = ByteString.fromString("[");
  private static final ByteString END = ByteString.fromString("]\n");

  private final PublicHistory history;

  public MessagesEndpoint(Context context) {
    super(context);
    history = services.history();
  }

  @Override
  public Route routes() {
    return api.resource("/messages", () -> get(() -> asReader(this::messages)));
  }

  private HttpResponse messages(Request request, Optional<Caller> reader) {
    QueryParameters parameters =
        request.parameters("after", "limit", "room", Consistency.PARAMETER);
    long after = parameters.number("after").orElse(0L);
    long limit = parameters.number("limit").orElse(Long.MAX_VALUE);
    Optional<String> room = parameters.text("room");
    if (room.isPresent() && !ChatSyntax.isName(room.get())) {
      throw QueryParameters.invalid(
          "room", "room must be 1 to 32 characters of A-Z a-z 0-9 _ . -.");
    }
    OptionalLong account = Caller.idOf(reader);
    await(consistency.await(request, parameters));
    var unknown = lookups.unknownRoom(room.orElse(""), account);
    Range range = await(lookups.inMemory(() -> range(after, room, account), unknown));
    return HttpResponse.create().withEntity(query(() -> entity(new Rest(range, limit))));
  }

  /** Sends a single page as a whole. Reads a longer result while sending it. */
  private RequestEntity entity(Rest all) {
    Page<ChatEvent> first = all.read(history);
    Optional<Rest> rest = all.after(first);
    ByteString begin = BEGIN.concat(json(first, true));
    return rest.isEmpty()
        ? HttpEntities.create(ContentTypes.APPLICATION_JSON, begin.concat(END))
        : HttpEntities.create(
            ContentTypes.APPLICATION_JSON,
            Source.single(begin)
                .concat(Source.unfoldAsync(rest, this::nextPage))
                .concat(Source.single(END)));
  }

  /** Returns empty if the reader can't see such a room. */
  private Optional<Range> range(long after, Optional<String> room, OptionalLong reader) {
    ChatView chat = services.chat().get();
    return room.isEmpty()
        ? Optional.of(Range.of(chat, after))
        : chat.room(room.get())
            .filter(found -> found.isVisibleTo(reader))
            .flatMap(found -> Range.ofRoom(chat, found.name(), after));
  }

  /** What remains to be sent, and the maximum number of events. */
  private record Rest(Range range, long limit) {
    Page<ChatEvent> read(PublicHistory history) {
      return history.page(range, (int) Math.min(PAGE_EVENTS, limit));
    }

    /** Returns empty if {@code page} was the last. */
    Optional<Rest> after(Page<ChatEvent> page) {
      long left = limit - page.items().size();
      return page.more() && left > 0
          ? Optional.of(new Rest(range.after(page), left))
          : Optional.empty();
    }
  }

  private CompletionStage<Optional<Pair<Optional<Rest>, ByteString>>> nextPage(
      Optional<Rest> rest) {
    return CompletableFuture.supplyAsync(
        () ->
            rest.map(
                wanted -> {
                  Page<ChatEvent> page = wanted.read(history);
                  return Pair.create(wanted.after(page), json(page, false));
                }),
        blocking);
  }

  private static ByteString json(Page<ChatEvent> page, boolean first) {
    return ByteString.fromArrayUnsafe(
        Json.write(
            json -> {
              String separator = first ? "" : ",";
              for (ChatEvent event : page.items()) {
                json.writeRaw(separator);
                ChatJson.writeEvent(json, event);
                json.writeRaw('\n');
                separator = ",";
              }
            }));
  }
}
