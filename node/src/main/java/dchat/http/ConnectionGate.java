package dchat.http;

import dchat.http.api.AddressCounts;
import dchat.http.api.Exchange;
import dchat.http.api.Sites;
import dchat.http.message.Problem;
import dchat.service.HeapBudget;
import dchat.service.HeapPlan;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Limits the connections of a port, in total and per address, and gives each request its {@link
 * Exchange}. A connection over a limit may still send one request, because supervisors would take a
 * node that doesn't answer their probes for dead. Thread-safe.
 */
final class ConnectionGate {
  /** How often {@link #tick} has to be called. */
  static final Duration TICKS = Duration.ofSeconds(1);

  /** Without this, the members of a crowd would close each other's connections unanswered. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  /** From about this usage of the budget, large answers and new streams are refused. */
  private static final double SHORTAGE = 0.7;

  private static final int SPARE_PER_ADDRESS = 32;
  private static final AttributeKey<Boolean> OVER_LIMIT =
      AttributeKey.create("dchat-over-limit", Boolean.class);
  private static final HttpHeader CLOSE = Connection.create("close");

  private final Exchange.Capacity capacity;
  private final int maxPerAddress;
  private final Predicate<InetAddress> isProxy;
  private final LongSupplier nanoTime;
  private final AddressCounts counts = new AddressCounts();
  private final AddressCounts sockets = new AddressCounts();

  /** Until their sockets are closed. */
  private final Set<ClientConnection> all = ConcurrentHashMap.newKeySet();

  /** Those that still take requests, and whose address is within its limit. */
  private final Set<ClientConnection> open = ConcurrentHashMap.newKeySet();

  /**
   * @param isProxy a proxy's connections belong to many clients, whose streams are limited instead
   * @param onRefusal as in {@link Exchange.Capacity}
   */
  ConnectionGate(
      int max,
      int maxPerAddress,
      Predicate<InetAddress> isProxy,
      HeapBudget budget,
      Runnable onRefusal,
      LongSupplier nanoTime) {
    capacity =
        new Exchange.Capacity(
            max, new AtomicInteger(), new AtomicInteger(), new AddressCounts(), budget, onRefusal);
    this.maxPerAddress = maxPerAddress;
    this.isProxy = isProxy;
    this.nanoTime = nanoTime;
  }

  /** Returns how many sockets may exist. Further clients wait in the kernel's backlog. */
  int maxSockets() {
    return capacity.connections() + (int) HeapPlan.spare(capacity.connections());
  }

  int maxStreams() {
    return capacity.connectionsFor(HeapBudget.Use.ANSWER);
  }

  Set<ClientConnection> connections() {
    return all;
  }

  /** Counts a new connection until it ends. */
  ClientConnection accept(InetAddress address) {
    var connection =
        new ClientConnection(capacity, Optional.of(address).filter(isProxy.negate()), nanoTime);
    int ofAddress = counts.add(address);
    int socketsOfAddress = sockets.add(address);
    all.add(connection);
    // Sockets linger after their last response, and those of one address mustn't fill the port.
    boolean isFlood =
        ofAddress > maxPerAddress + SPARE_PER_ADDRESS
            || socketsOfAddress > Math.max(maxPerAddress + SPARE_PER_ADDRESS, maxStreams());
    if (isProxy.test(address) || ofAddress <= maxPerAddress && !isFlood) {
      open.add(connection);
      closeIdle();
    } else if (isFlood) {
      connection.aborted.complete(Done.getInstance());
    }
    CompletableFuture.anyOf(connection.responded, connection.ended)
        .thenRun(
            () -> {
              open.remove(connection);
              counts.remove(address);
            });
    connection.ended.thenRun(
        () -> {
          all.remove(connection);
          sockets.remove(address);
        });
    return connection;
  }

  /** Closes the connections that have been idle longest, until the others are within the limit. */
  private synchronized void closeIdle() {
    while (open.size() > capacity.connections()) {
      long now = nanoTime.getAsLong();
      Optional<ClientConnection> idlest = Optional.empty();
      long longest = GRACE.toNanos() - 1;
      for (ClientConnection connection : open) {
        long idle = connection.idleNanos(now);
        if (idle > longest) {
          longest = idle;
          idlest = Optional.of(connection);
        }
      }
      if (idlest.isEmpty()) {
        return;
      }
      open.remove(idlest.get());
      idlest.get().dismissed.complete(Done.getInstance());
      idlest.get().closing.complete(Done.getInstance());
    }
  }

  /** Ends the connections that keep others from getting a socket or memory. */
  void tick() {
    closeIdle();
    boolean isShort = capacity.budget().usage() > SHORTAGE;
    long now = nanoTime.getAsLong();
    for (ClientConnection connection : all) {
      if (isShort && connection.hasStalledFor(GRACE)) {
        connection.aborted.complete(Done.getInstance());
      } else if (connection.responded.isDone()) {
        if (all.size() > capacity.connections()) {
          connection.dismissed.complete(Done.getInstance());
        }
      } else if (!open.contains(connection) && connection.idleNanos(now) >= GRACE.toNanos()) {
        connection.closing.complete(Done.getInstance());
      }
    }
  }

  /** Answers the requests of a connection that has just been accepted. */
  Flow<HttpRequest, HttpResponse, NotUsed> serve(
      ClientConnection connection, Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    return Flow.of(HttpRequest.class).mapAsync(1, new Requests(connection, handler)::answer);
  }

  /** The requests of one connection. */
  private final class Requests {
    private final ClientConnection connection;
    private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;
    private final boolean isOverAddressLimit;
    private final boolean isSpare;

    Requests(
        ClientConnection connection, Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
      this.connection = connection;
      this.handler = handler;
      isOverAddressLimit = !open.contains(connection);
      isSpare = open.size() > capacity.connections();
    }

    CompletionStage<HttpResponse> answer(HttpRequest request) {
      return connection
          .nextExchange()
          .thenCompose(exchange -> answer(request, exchange))
          .whenComplete(
              (response, failure) ->
                  connection.answered(failure == null && !response.entity().isStrict()));
    }

    private CompletionStage<HttpResponse> answer(HttpRequest request, Exchange exchange) {
      if (connection.hasDroppedHead) {
        return CompletableFuture.completedFuture(exchange.refusal().response().addHeader(CLOSE));
      }
      HttpRequest marked = isOverAddressLimit ? request.addAttribute(OVER_LIMIT, true) : request;
      return handler
          .apply(marked.addAttribute(Exchange.KEY, exchange))
          .thenApply(response -> isLast(exchange) ? response.addHeader(CLOSE) : response)
          .thenApply(response -> watched(connection, response));
    }

    /** Behind a shared address, only a new connection reaches another node. */
    private boolean isLast(Exchange exchange) {
      return isOverAddressLimit
          || exchange.lacksConnection()
          || isSpare && open.size() > capacity.connections();
    }
  }

  /** Returns the response with a body that reports its end. */
  private static HttpResponse watched(ClientConnection connection, HttpResponse response) {
    ResponseEntity entity = response.entity();
    if (entity.isStrict()) {
      return response;
    }
    Source<ByteString, ?> bytes =
        entity
            .getDataBytes()
            .watchTermination((_, end) -> end.whenComplete((_, _) -> connection.bodyEnded()));
    OptionalLong length = entity.getContentLengthOption();
    return response.withEntity(
        length.isPresent()
            ? HttpEntities.create(entity.getContentType(), length.getAsLong(), bytes)
            : HttpEntities.create(entity.getContentType(), bytes));
  }

  /** Returns why a request is refused if its address has too many connections. */
  static Optional<Problem> refusal(HttpRequest request) {
    return request.getAttribute(OVER_LIMIT).isPresent() && !Sites.isProbe(request)
        ? Optional.of(AddressCounts.tooMany("connections"))
        : Optional.empty();
  }
}
