package dchat.client.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;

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

  private static final Duration LONGEST_CHANGE = Duration.ofSeconds(8);
  private static final Duration LONGEST_READ = Duration.ofSeconds(20);
  private static final Duration PATIENCE = Duration.ofSeconds(15);
  private static final int TOO_MANY_REQUESTS = 429;

  /** Browsers open six connections to a server, and the event stream is one of them. */
  private final Semaphore connections = new Semaphore(5, true);

  private final List<Target> nodes;
  private final Measurements measurements;
  private final Map<Target, Deque<Connection>> idle = new ConcurrentHashMap<>();
  private volatile String headers;
  private volatile int node;

  /**
   * @param node the first one to use, counted round the list
   * @param headers lines for every request
   */
  Browser(int node, String headers, List<Target> nodes, Measurements measurements) {
    this.node = node;
    this.headers = headers;
    this.nodes = nodes;
    this.measurements = measurements;
  }

  /** Returns the header lines that say who sends a request. */
  String headers() {
    return headers;
  }

  void moveTo(int next) {
    node = next;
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
    try {
      Answer answer = ask(call, body);
      measurements.done(kind, dueNanos, System.nanoTime(), 1);
      return Optional.of(answer);
    } catch (IOException e) {
      measurements.failed(e.getMessage(), dueNanos, 1);
      return Optional.empty();
    } catch (InterruptedException e) {
      measurements.failed("no outcome by the end", dueNanos, kind == Kind.WRITE ? 1 : 0);
      throw e;
    }
  }

  /**
   * @param call the method and the path
   * @throws IOException if a node refuses the request, or none answers in time
   */
  Answer ask(String call, String body) throws IOException, InterruptedException {
    boolean reads = call.startsWith("GET");
    String ofChange =
        reads
            ? ""
            : "Prefer: dchat-not-leader=forward\r\nIdempotency-Key: " + UUID.randomUUID() + "\r\n";
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    int first = node;
    for (int tries = 0, steps = 0; ; tries++, steps++) {
      // A retry follows the stream if that has moved meanwhile.
      if (first != node) {
        first = node;
        steps = 0;
      }
      Target target = nodes.get((first + steps) % nodes.size());
      long begun = System.nanoTime();
      String reason;
      boolean passing = true;
      connections.acquire();
      try {
        String request = target.request(call, headers + ofChange, body);
        Connection.Response response = send(target, request, reads ? LONGEST_READ : LONGEST_CHANGE);
        int status = response.status();
        if (status < HttpURLConnection.HTTP_MULT_CHOICE) {
          return new Answer(response.body(), begun);
        }
        passing = status == TOO_MANY_REQUESTS || status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
        reason = ("http " + status + " " + response.code()).strip();
      } catch (IOException e) {
        reason = Connection.describe(e);
      } finally {
        connections.release();
      }
      Thread.sleep(passing ? pauseMillis(tries) : 0);
      if (!passing || System.nanoTime() - deadline > 0) {
        throw new IOException(reason);
      }
      measurements.retried(reason, System.nanoTime());
    }
  }

  /** The first round goes through all nodes at once. */
  private long pauseMillis(int tries) {
    return tries < nodes.size() - 1
        ? 20
        : (long) Math.min(1000, 100 * Math.pow(1.4, tries - nodes.size()));
  }

  /** Opens another connection if those to that node are in use. */
  private Connection.Response send(Target target, String request, Duration longest)
      throws IOException {
    Deque<Connection> pool = idle.computeIfAbsent(target, any -> new ConcurrentLinkedDeque<>());
    Connection kept = pool.pollFirst();
    Connection connection = kept == null ? new Connection(target) : kept;
    try {
      Connection.Response response = connection.ask(request, longest);
      pool.addFirst(connection);
      return response;
    } catch (IOException e) {
      connection.close();
      if (kept == null || connection.isOld()) {
        throw e;
      }
      // It has failed at once, so the node may have closed it while it was idle.
      return send(target, request, longest);
    }
  }

  @Override
  public void close() {
    idle.values().forEach(pool -> pool.forEach(Connection::close));
  }
}
