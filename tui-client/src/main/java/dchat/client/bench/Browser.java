package dchat.client.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.common.Timings;
import dchat.client.bench.Connection.Response;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends one person's requests like the browser client's {@code nodes.js}: to the node of the event
 * stream, which passes writes on to the leader, and then to one node after the other. Thread-safe.
 */
final class Browser implements AutoCloseable {
  /**
   * A successful request.
   *
   * @param begunNanos when its last attempt began
   */
  record Answer(String body, long begunNanos) {}

  private record Request(String call, String headers, String body, boolean isMessage) {}

  private static final long HEDGE_DELAY = Timings.HEDGE_DELAY.toMillis();
  private static final Set<Integer> PASSING = Set.of(0, 302, 408, 429);

  private final Route route;
  private final List<Lanes> lanes;
  private final Measurements measurements;
  private volatile String headers = "";
  private volatile long hedgeAt;
  private volatile long hedgePause;

  Browser(Route route, Measurements measurements) {
    this.route = route;
    lanes = Stream.generate(Lanes::new).limit(route.size()).toList();
    this.measurements = measurements;
  }

  /** Returns the header lines that say who sends a request. */
  String headers() {
    return headers;
  }

  Route route() {
    return route;
  }

  /** Registers an account, and uses its session from now on. */
  void register(String name) throws IOException, InterruptedException {
    String fields = "\"name\":\"%s\",\"password\":\"%s\"".formatted(name, UUID.randomUUID());
    // The list of people has only those with a display name.
    ask("POST /v1/accounts", "{" + fields + ",\"displayName\":\"Person " + name + "\"}");
    String session = ask("POST /v1/session", "{" + fields + "}").body();
    String token = new ObjectMapper().readTree(session).path("token").asText();
    headers += "Authorization: Bearer " + token + "\r\n";
  }

  /** Sends a request until it succeeds or fails for good, and records the outcome. */
  Optional<Answer> measure(Kind kind, long dueNanos, String call, String body)
      throws InterruptedException {
    // A page never gives up on a message.
    boolean isMessage = kind == Kind.WRITE;
    return measure(
        kind,
        dueNanos,
        request(call, body, isMessage),
        isMessage ? Long.MAX_VALUE : PageTimings.PATIENCE);
  }

  /** Sends the request that precedes a mention. Its message fails if the run ends meanwhile. */
  void checkAudience(String call, String body) throws InterruptedException {
    measure(Kind.OTHER, System.nanoTime(), request(call, body, true), PageTimings.PATIENCE);
  }

  private Optional<Answer> measure(Kind kind, long dueNanos, Request request, long patience)
      throws InterruptedException {
    try {
      Answer answer = ask(request, patience);
      measurements.done(kind, dueNanos, System.nanoTime(), 1);
      return Optional.of(answer);
    } catch (IOException e) {
      measurements.failed(kind, e.getMessage(), dueNanos, 1);
      return Optional.empty();
    } catch (InterruptedException e) {
      measurements.failed(
          Kind.WRITE, "no outcome by the end", dueNanos, request.isMessage() ? 1 : 0);
      throw e;
    }
  }

  /** Whether the page would skip optional requests. */
  boolean isBusy() {
    return route.isSettling() || lanes.get(route.current()).isLate();
  }

  /** Sends an optional request once, or skips it. */
  void offer(String call) throws InterruptedException {
    long due = System.nanoTime();
    if (!isBusy()
        && send(route.current(), request(call, "", false), new Retry(route), () -> true).isOk()) {
      measurements.done(Kind.OTHER, due, System.nanoTime(), 1);
    } else {
      measurements.dropped(due);
    }
  }

  /**
   * Sends a request that prepares the run.
   *
   * @param call the method and the path
   * @throws IOException if a node refuses the request, or none answers in time
   */
  Answer ask(String call, String body) throws IOException, InterruptedException {
    return ask(request(call, body, false), PageTimings.LONGEST_TIMEOUT);
  }

  private Request request(String call, String body, boolean isMessage) {
    String ofChange =
        "Prefer: dchat-not-leader=forward\r\nIdempotency-Key: " + UUID.randomUUID() + "\r\n";
    return new Request(call, headers + (call.startsWith("GET") ? "" : ofChange), body, isMessage);
  }

  private Answer ask(Request request, long patience) throws IOException, InterruptedException {
    long began = System.currentTimeMillis();
    var retry = new Retry(route);
    while (true) {
      int node = retry.node();
      long begun = System.nanoTime();
      Response response =
          request.isMessage() && node == route.current() && route.size() > 1
              ? hedged(node, request, retry)
              : send(node, request, retry, () -> true);
      if (response.isOk()) {
        return new Answer(response.body(), begun);
      }
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      long pause = retry.failed(node, response);
      long next = System.currentTimeMillis() + Math.max(pause, retry.blockedFor(retry.node()));
      boolean isPassing = response.status() >= 500 || PASSING.contains(response.status());
      if (!isPassing || next - began > patience) {
        throw new IOException(response.reason());
      }
      measurements.retried(response.reason(), System.nanoTime());
      retry.pause(pause);
    }
  }

  /** Returns the first node's answer, or a second one's success, like {@code hedge.js}. */
  private Response hedged(int node, Request request, Retry retry) throws InterruptedException {
    var result = new CompletableFuture<Response>();
    var done = new CountDownLatch(1);
    result.thenRun(done::countDown);
    BooleanSupplier isNeeded = () -> !result.isDone();
    Load.start(
        Thread::startVirtualThread, () -> result.complete(send(node, request, retry, isNeeded)));
    if (!done.await(HEDGE_DELAY, TimeUnit.MILLISECONDS) && System.currentTimeMillis() >= hedgeAt) {
      int other = route.others(node).getFirst();
      if (route.isStandby(other) || route.silence() > HEDGE_DELAY / 2) {
        postponeHedges();
        Load.start(
            Thread::startVirtualThread,
            () -> {
              Response copy = send(other, request, retry, isNeeded);
              hedgeAt = copy.isOk() && result.complete(copy) ? 0 : hedgeAt;
            });
      }
    }
    done.await();
    return result.join();
  }

  /** The pause doubles, unless the last copy was faster or long ago. */
  private void postponeHedges() {
    long now = System.currentTimeMillis();
    long longest = Timings.LONGEST_HEDGE_PAUSE.toMillis();
    hedgePause =
        now > hedgeAt + longest
            ? Timings.FIRST_HEDGE_PAUSE.toMillis()
            : Math.min(longest, 2 * hedgePause);
    hedgeAt = now + hedgePause;
  }

  private Response send(int node, Request request, Retry retry, BooleanSupplier isNeeded)
      throws InterruptedException {
    long timeout =
        retry.timeout(
            request.call().startsWith("GET")
                ? Timings.REQUEST_TIMEOUT.toMillis()
                : PageTimings.CHANGE_TIMEOUT);
    boolean wasCurrent = node == route.current();
    Supplier<Response> send =
        () ->
            !isNeeded.getAsBoolean() || wasCurrent && node != route.current()
                ? Response.none("the page has moved")
                : route.pool(node).ask(request.call(), request.headers(), request.body(), timeout);
    Response response = lanes.get(node).run(request.isMessage(), route.isSettling(), send);
    if (response.isOk()) {
      route.answered(node);
    }
    return response;
  }

  @Override
  public void close() {
    route.close();
  }
}
