package dchat.http.events;

import static org.apache.pekko.http.javadsl.server.Directives.get;

import dchat.chat.ChatView;
import dchat.chat.account.PeopleQueries;
import dchat.chat.command.ChatResult;
import dchat.chat.conversation.Room;
import dchat.chat.event.EventFeed;
import dchat.chat.event.PublicHistory;
import dchat.chat.event.Selection;
import dchat.chat.event.StreamScope;
import dchat.chat.message.ConversationHistory;
import dchat.chat.moderation.Moderation;
import dchat.http.api.AddressBans;
import dchat.http.api.AddressCounts;
import dchat.http.api.Api;
import dchat.http.api.Context;
import dchat.http.api.Exchange;
import dchat.http.api.HttpSettings;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.api.SharedResult;
import dchat.http.message.Numbers;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.message.Valid;
import dchat.service.Caller;
import dchat.service.HeapBudget;
import dchat.service.Services;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** {@code GET /v1/events}: sends events as they happen. */
public final class EventsEndpoint {
  private static final int MAX_FURTHER_ROOMS = 5;

  private final Api api;
  private final Services services;
  private final AddressBans bans;
  private final HttpSettings.Events settings;
  private final int mostPerAddress;
  private final EventFeed<ByteString> feed;
  private final ClusterEvents clusterEvents;
  private final TypingEvents typingEvents;
  private final ConversationHistory conversations;
  private final Executor blocking;

  /**
   * Guests who connect within a second share a snapshot. Newer events follow in each guest's
   * stream, but deleted messages must not reach anyone.
   */
  private final SharedResult<EventStream.SnapshotFrame> publicSnapshot;

  /** Open streams by client address, because the connections of a proxy aren't limited. */
  private final AddressCounts streams = new AddressCounts();

  public EventsEndpoint(Context context, EventFeed<ByteString> feed, ClusterEvents clusterEvents) {
    api = context.api();
    services = context.services();
    bans = context.bans();
    settings = context.settings().events();
    mostPerAddress = context.settings().connectionsPerAddress();
    this.feed = feed;
    this.clusterEvents = clusterEvents;
    typingEvents = new TypingEvents(services.presence(), services.chat());
    conversations = new ConversationHistory(services.history());
    blocking = context.blocking();
    publicSnapshot =
        new SharedResult<>(this::takePublicSnapshot, blocking, feed::withdrawals, System::nanoTime);
  }

  public Route routes() {
    return api.resource("/v1/events", () -> get(() -> api.reader(this::events)));
  }

  private CompletionStage<HttpResponse> events(Request request, Optional<Caller> reader) {
    if (services.consensus().status().removed()) {
      throw Problem.of(ProblemType.NOT_READY, "This node was removed from the cluster.")
          .asException();
    }
    if (clusterEvents.isHandingOver()) {
      // Behind a shared address, only a new connection reaches another node.
      return CompletableFuture.completedFuture(
          Problem.of(ProblemType.NOT_READY, "The node is stopping.")
              .response()
              .addHeader(Connection.create("close")));
    }
    Optional<InetAddress> address = request.address();
    if (address.filter(a -> streams.of(a) >= mostPerAddress).isPresent()) {
      throw AddressCounts.tooMany("event streams").asException();
    }
    QueryParameters parameters =
        request.parameters("after", "follow", "scope", "also", "guest", "room", "dm", "thread");
    Optional<String> guest =
        parameters
            .text("guest")
            .map(name -> Valid.name("guest", name))
            .filter(name -> reader.isEmpty());
    Supplier<Optional<Problem>> ban = banOf(address, Caller.idOf(reader), guest);
    Optional<Problem> refusal = ban.get();
    if (refusal.isPresent()) {
      throw refusal.get().asException();
    }
    EventStream.Range range = range(request, parameters, Caller.idOf(reader).orElse(0));
    StreamScope scope = scope(parameters, reader, range);
    Exchange exchange = request.exchange();
    // Events in memory are shared. A snapshot, or a page from the tables, is this reader's own.
    boolean isBehind =
        range.until().isPresent() || range.after().stream().noneMatch(feed::hasAllAfter);
    boolean isConnected =
        reader.filter(member -> services.presence().isConnectedHere(member.id())).isPresent();
    return exchange
        .admitStream(isBehind ? Exchange.PAGE_BYTES : 0, isConnected)
        .thenApply(_ -> response(stream(range, scope, reader, address, ban, exchange.content())))
        .thenApply(response -> withReplayHeader(response, range, scope));
  }

  private HttpResponse withReplayHeader(
      HttpResponse response, EventStream.Range range, StreamScope scope) {
    // A node that catches up may install a snapshot, which skips the events that aren't stored.
    boolean isComplete =
        !services.consensus().status().progress().isCatchingUp()
            && !scope.isSelective()
            && range.after().stream().anyMatch(feed::hasAllAfter)
            && range.after().getAsLong() >= range.limitChanged().getAsLong();
    return isComplete
        ? response.addHeader(RawHeader.create("X-DChat-Replay", "complete"))
        : response;
  }

  private EventStream stream(
      EventStream.Range range,
      StreamScope scope,
      Optional<Caller> caller,
      Optional<InetAddress> address,
      Supplier<Optional<Problem>> ban,
      HeapBudget.Loan loan) {
    return new EventStream(
        range,
        feed,
        clusterEvents,
        typingEvents,
        () -> snapshot(scope),
        settings.stallTimeout(),
        loan,
        caller
            .map(
                member ->
                    new EventStream.Reader(
                        scope,
                        () ->
                            services
                                .authenticator()
                                .ended(member.session())
                                .map(Rejections::of)
                                .or(ban),
                        () -> services.presence().enter(member.id())))
            .orElseGet(
                () -> new EventStream.Reader(scope, () -> refusalOfGuests(ban), () -> () -> {}))
            .entering(() -> count(address)));
  }

  /** Returns why a guest's stream must end: guests may no longer read, or this one is banned. */
  private Optional<Problem> refusalOfGuests(Supplier<Optional<Problem>> ban) {
    return services.policy().guestsMayRead()
        ? ban.get()
        : Optional.of(Rejections.of(ChatResult.Reason.SIGN_IN_REQUIRED, ""));
  }

  /**
   * Returns whether the address or the guest's name is banned. Looks only after the bans have
   * changed, because each stream asks before each event.
   */
  private Supplier<Optional<Problem>> banOf(
      Optional<InetAddress> address, OptionalLong reader, Optional<String> guest) {
    var checked = new AtomicReference<Moderation>();
    return () -> {
      Moderation now = services.chat().get().moderation();
      if (now == checked.get()) {
        return Optional.empty();
      }
      Optional<Problem> refusal =
          bans.refusal(address, reader)
              .or(() -> guest.flatMap(services::refusalOfGuest).map(Rejections::of));
      if (refusal.isEmpty()) {
        checked.set(now);
      }
      return refusal;
    };
  }

  private Runnable count(Optional<InetAddress> address) {
    address.ifPresent(streams::add);
    return () -> address.ifPresent(streams::remove);
  }

  private static HttpResponse response(EventStream stream) {
    return HttpResponse.create()
        // Without this header, nginx would buffer the stream.
        .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
        // Without this one, Caddy would compress it, and hold events back until a block is full.
        .addHeader(RawHeader.create("Content-Encoding", "identity"))
        .withEntity(
            HttpEntities.create(
                MediaTypes.TEXT_EVENT_STREAM.toContentType(), Source.fromGraph(stream)));
  }

  private static StreamScope scope(
      QueryParameters parameters, Optional<Caller> reader, EventStream.Range range) {
    Optional<String> scope = parameters.text("scope");
    List<String> also = also(parameters);
    Optional<Selection> selection = selection(parameters, reader, range);
    if (scope.isEmpty()) {
      if (!also.isEmpty()) {
        throw QueryParameters.invalid("also", "also needs scope=joined.");
      }
      OptionalLong account = Caller.idOf(reader);
      return selection
          .map(only -> StreamScope.past(account, only))
          .orElseGet(() -> StreamScope.all(account));
    }
    if (!scope.get().equals("joined")) {
      throw QueryParameters.invalid("scope", "scope must be joined. Leave it out for all rooms.");
    }
    return StreamScope.joined(member(reader).id(), also);
  }

  private static Caller member(Optional<Caller> reader) {
    return reader.orElseThrow(
        () -> Rejections.of(ChatResult.Reason.SIGN_IN_REQUIRED, "").asException());
  }

  private static Optional<Selection> selection(
      QueryParameters parameters, Optional<Caller> reader, EventStream.Range range) {
    List<String> given =
        Stream.of("room", "dm", "thread", "scope")
            .filter(name -> parameters.text(name).isPresent())
            .toList();
    if (given.size() > 1) {
      throw QueryParameters.invalid(given.get(1), "Use only one of room, dm, thread and scope.");
    }
    Optional<Selection> selection =
        parameters
            .text("room")
            .<Selection>map(name -> new Selection.InRoom(Valid.name("room", name)))
            .or(() -> parameters.text("dm").map(names -> direct(names, member(reader).name())))
            .or(() -> parameters.number("thread").map(Selection.InThread::new));
    if (selection.isPresent() && (range.after().isEmpty() || range.until().isEmpty())) {
      throw QueryParameters.invalid(
          given.getFirst(), given.getFirst() + " needs after and follow=false.");
    }
    return selection;
  }

  private static Selection direct(String names, String own) {
    List<String> others =
        Valid.participants("dm", names, own).stream()
            .filter(name -> !name.equalsIgnoreCase(own))
            .toList();
    return new Selection.Direct(others.isEmpty() ? own : String.join(",", others));
  }

  private static List<String> also(QueryParameters parameters) {
    List<String> names =
        parameters.text("also").stream()
            .flatMap(list -> Stream.of(list.split(",")))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    if (names.size() > MAX_FURTHER_ROOMS) {
      throw QueryParameters.invalid(
          "also", "also can name at most " + MAX_FURTHER_ROOMS + " rooms.");
    }
    return names;
  }

  private EventStream.Range range(Request request, QueryParameters parameters, Long reader) {
    OptionalLong until =
        parameters.flag("follow", true) ? OptionalLong.empty() : OptionalLong.of(feed.last());
    return new EventStream.Range(
        position(request, parameters.number("after")),
        until,
        () -> services.moderation().limited().changes().getOrDefault(reader, 0L));
  }

  /**
   * The header takes precedence over the URL, because a reconnecting browser repeats its first URL.
   */
  private static OptionalLong position(Request request, Optional<Long> parameter) {
    return request
        .header("Last-Event-ID")
        .map(EventsEndpoint::index)
        .or(() -> parameter)
        .map(OptionalLong::of)
        .orElseGet(OptionalLong::empty);
  }

  private static long index(String lastEventId) {
    return Numbers.nonNegative(lastEventId)
        .orElseThrow(
            () ->
                Problem.ofField(
                        ProblemType.INVALID_LAST_EVENT_ID,
                        "Last-Event-ID",
                        "Last-Event-ID must be a log index, a non-negative integer.")
                    .asException());
  }

  private CompletionStage<EventStream.SnapshotFrame> snapshot(StreamScope scope) {
    return scope.account().isPresent()
        ? CompletableFuture.supplyAsync(() -> personalSnapshot(scope), blocking)
        : publicSnapshot.get();
  }

  private EventStream.SnapshotFrame takePublicSnapshot() {
    int lines = settings.snapshotLines();
    PublicHistory.Snapshot snapshot =
        services.history().snapshot(lines, settings.snapshotLinesPerRoom());
    return frame(snapshot, OptionalLong.empty(), Optional.empty());
  }

  private EventStream.SnapshotFrame personalSnapshot(StreamScope scope) {
    int lines = settings.snapshotLines();
    ConversationHistory.Arrival arrival =
        conversations.arrival(services.history(), scope, lines, settings.snapshotLinesPerRoom());
    return frame(
        arrival.snapshot(),
        scope.account(),
        Optional.of(arrival.unread().at(services.clock().millis())));
  }

  private EventStream.SnapshotFrame frame(
      PublicHistory.Snapshot snapshot,
      OptionalLong reader,
      Optional<ConversationHistory.Unread> unread) {
    ChatView chat = services.chat().get();
    Predicate<Room> mayPost = new PeopleQueries(services.history()).mayPost(chat, reader);
    return new EventStream.SnapshotFrame(
        EventFrames.snapshot(snapshot, chat, reader, unread, mayPost), snapshot.cursor());
  }
}
