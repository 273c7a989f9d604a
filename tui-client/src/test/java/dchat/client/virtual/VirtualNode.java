package dchat.client.virtual;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.transport.Json;
import dchat.client.fake.Examples;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;

/** As much of a node's HTTP API as a terminal needs, with faults. */
final class VirtualNode {
  static final int RETRY_AFTER_SECONDS = 3;

  enum State {
    UP,
    DEAD,
    FROZEN,
    CUT_OFF,
    /** Answers 503 with {@code Retry-After}, while open streams flow. */
    OVERLOADED,
    /** Answers 500, while open streams flow. */
    FAILING,
    /** Closes connections instead of answering, while open streams flow. */
    RESETTING,
    /** Ends each stream as soon as it has begun. */
    FLAPPING,
    /** Refuses streams, but serves other requests. */
    STOPPING,
    /** Refuses new connections, while open streams flow. */
    DRAINING
  }

  record Reply(
      int status, HttpHeaders headers, Consumer<SubmissionPublisher<List<ByteBuffer>>> body) {}

  final String id;
  final Map<String, Long> delayByPath = new HashMap<>();
  State state = State.UP;
  long delayMillis = 10;
  long handshakeMillis = 10;
  long heartbeatMillis = 2_000;
  int life;
  boolean isCatchingUp;

  private final VirtualCluster cluster;
  private final List<SubmissionPublisher<List<ByteBuffer>>> streams = new ArrayList<>();
  private final List<CompletableFuture<?>> exchanges = new ArrayList<>();

  VirtualNode(VirtualCluster cluster, int number) {
    this.cluster = cluster;
    id = "node" + number;
    cluster.time.after(0, this::heartbeats);
  }

  String url() {
    return (cluster.hasPrivateUrls ? "http://private-" : "http://") + id + ".test";
  }

  boolean accepts() {
    return state != State.DEAD && state != State.DRAINING;
  }

  boolean votes() {
    return !List.of(State.DEAD, State.FROZEN, State.CUT_OFF).contains(state);
  }

  boolean isHealthy() {
    return votes() && state != State.STOPPING;
  }

  void become(State next) {
    state = next;
    if (next == State.DEAD) {
      life++;
      List.copyOf(exchanges).forEach(VirtualNode::reset);
    }
    if (next == State.STOPPING) {
      heartbeat();
    }
    if (List.of(State.DEAD, State.FLAPPING, State.STOPPING).contains(next)) {
      streams.forEach(SubmissionPublisher::close);
    }
    cluster.elect();
  }

  private static void reset(CompletableFuture<?> exchange) {
    exchange.completeExceptionally(new IOException("connection reset"));
  }

  /** Runs a step of an exchange after the delay and any freeze, unless the exchange has ended. */
  void later(long millis, CompletableFuture<?> exchange, Runnable step) {
    exchanges.add(exchange);
    cluster.time.after(
        millis,
        () -> {
          exchanges.remove(exchange);
          if (!exchange.isDone() && state == State.FROZEN) {
            later(100, exchange, step);
          } else if (!exchange.isDone()) {
            step.run();
          }
        });
  }

  void serve(
      HttpRequest request, int network, CompletableFuture<?> exchange, Consumer<Reply> respond) {
    String path = request.uri().getPath();
    cluster.record(cluster.requests, id + " " + path);
    later(
        delayByPath.getOrDefault(path, delayMillis),
        exchange,
        () -> {
          if (network != cluster.network) {
            return;
          }
          switch (state) {
            case RESETTING -> reset(exchange);
            case OVERLOADED -> respond.accept(problem(503, "overloaded"));
            case FAILING -> respond.accept(problem(500, "internal"));
            default -> respond.accept(answer(path, request));
          }
        });
  }

  private Reply answer(String path, HttpRequest request) {
    boolean isStopping = state == State.STOPPING;
    return switch (path) {
      case "/ready" ->
          leader().isEmpty() || isStopping || isCatchingUp ? problem(503, "not-ready") : ok("{}");
      case "/v1/events" ->
          isStopping
              ? problem(503, "not-ready")
              : new Reply(200, headers("X-DChat-Replay", "complete"), body -> open(request, body));
      case "/v1/cluster" -> ok(status());
      case "/chat" -> post(request);
      case "/v1/users/active" -> ok(Examples.answer("active"));
      case "/v1/unread", "/v1/people", "/v1/groups" -> ok(Examples.answer(path.substring(4)));
      default -> ok("{\"index\":1,\"messages\":[]}");
    };
  }

  private Reply post(HttpRequest request) {
    boolean forwards = cluster.forwards || request.headers().firstValue("Prefer").isPresent();
    if (leader().isEmpty()) {
      cluster.posts.add(id + " has no leader");
      return forwards ? problem(503, "no-quorum") : text(302, headers("Retry-After", "1"), "");
    }
    if (leader().get() != this && !forwards) {
      cluster.posts.add(id + " redirects");
      return text(302, headers("Location", leader().get().url() + "/chat"), "");
    }
    if (!leader().get().votes()) {
      return problem(503, "outcome-unknown");
    }
    String text = Json.tree(body(request)).orElseThrow().path("text").asText();
    if (text.equals(VirtualCluster.TOO_SOON)) {
      return problem(429, "slow-mode");
    }
    cluster.posts.add(id + (leader().get() == this ? " stores" : " forwards"));
    cluster.stored.add(text);
    return ok("{\"index\":1}");
  }

  private static String body(HttpRequest request) {
    var text = new StringBuilder();
    request
        .bodyPublisher()
        .orElseThrow()
        .subscribe(
            new Flow.Subscriber<>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
              }

              @Override
              public void onNext(ByteBuffer bytes) {
                text.append(UTF_8.decode(bytes));
              }

              @Override
              public void onError(Throwable failure) {}

              @Override
              public void onComplete() {}
            });
    return text.toString();
  }

  private void open(HttpRequest request, SubmissionPublisher<List<ByteBuffer>> stream) {
    streams.add(stream);
    if (request.headers().firstValue("Last-Event-ID").isEmpty()) {
      stream.submit(bytes("event: snapshot\ndata: " + Examples.event("snapshot") + "\n\n"));
    }
    heartbeat();
    if (state == State.FLAPPING) {
      cluster.time.after(50, stream::close);
    }
  }

  private void heartbeats() {
    heartbeat();
    cluster.time.after(heartbeatMillis, this::heartbeats);
  }

  void heartbeat() {
    if (hasStream() && state != State.FROZEN) {
      streams.forEach(stream -> stream.submit(bytes("event: cluster\ndata: " + status() + "\n\n")));
      if (state == State.UP && leader().filter(VirtualNode::votes).isPresent()) {
        cluster.deliveredAt = cluster.time.millis();
      }
    }
  }

  boolean hasStream() {
    streams.removeIf(stream -> !stream.hasSubscribers());
    return !streams.isEmpty();
  }

  void forgetStreams() {
    streams.clear();
  }

  private Optional<VirtualNode> leader() {
    return cluster.leader.filter(any -> state != State.CUT_OFF);
  }

  /** Has the fields of both the route and the event. */
  private ObjectNode status() {
    ObjectNode status = JsonNodeFactory.instance.objectNode().put("node", id).put("term", 1);
    status.put("reconnectSpreadMillis", state == State.STOPPING ? 0 : cluster.spreadMillis);
    if (isCatchingUp) {
      status.put("behind", 800);
    }
    leader().ifPresent(leader -> status.put("leader", leader.id));
    for (VirtualNode node : cluster.nodes) {
      status.withArrayProperty("nodes").add(node.url());
      ObjectNode member = status.withArrayProperty("members").addObject();
      member.put("id", node.id).put("suffrage", "voter").put("http", node.url());
    }
    return status;
  }

  private Reply ok(Object json) {
    return text(200, headers("Content-Type", "application/json"), json.toString());
  }

  private Reply problem(int status, String code) {
    String seconds = status == 500 ? "" : Integer.toString(RETRY_AFTER_SECONDS);
    return text(status, headers("Retry-After", seconds), "{\"code\":\"" + code + "\"}");
  }

  private static Reply text(int status, HttpHeaders headers, String text) {
    return new Reply(
        status,
        headers,
        body -> {
          body.submit(bytes(text));
          body.close();
        });
  }

  private HttpHeaders headers(String name, String value) {
    return HttpHeaders.of(
        Map.of(
            "X-DChat-Node", List.of(id), "X-DChat-Cluster", List.of("chat"), name, List.of(value)),
        (any, all) -> true);
  }

  private static List<ByteBuffer> bytes(String text) {
    return List.of(UTF_8.encode(text));
  }
}
