package dchat.client.bench;

import dchat.client.bench.Leadership.Leader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * One simulated client with at most one pending request. Like a real client, it sends each message
 * to the leader with an id, and repeats it with that id until the outcome is known. For one thread
 * at a time.
 */
final class LoadClient implements Load.Client {
  /** Is called for every successful write. */
  interface Listener {
    /**
     * @param indexes the log indexes of the messages
     */
    void acknowledged(Leader by, List<Long> indexes, long nowNanos);
  }

  /** Requests that take longer count as failed, even if they succeed later. */
  private static final Duration BUDGET = Duration.ofSeconds(15);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(200);
  private static final Pattern INDEX = Pattern.compile("\"index\": ?(\\d+)");

  private final int number;
  private final LoadPlan plan;
  private final List<Target> nodes;
  private final Leadership leadership;
  private final Messages messages;
  private final Measurements measurements;
  private final Listener listener;
  private final Map<Target, Connection> connections = new ConcurrentHashMap<>();
  private int readsFrom;

  /**
   * @param number starts at 1
   * @param nodes nodes to read from; each client always uses the same one
   */
  LoadClient(
      int number,
      LoadPlan plan,
      List<Target> nodes,
      Leadership leadership,
      Messages messages,
      Measurements measurements,
      Listener listener) {
    this.number = number;
    this.plan = plan;
    this.nodes = nodes;
    this.leadership = leadership;
    this.messages = messages;
    this.measurements = measurements;
    this.listener = listener;
    readsFrom = number % nodes.size();
  }

  @Override
  public void run(Kind kind, long dueNanos) throws InterruptedException {
    String body = kind == Kind.WRITE ? messages.next(number) : "";
    long deadline = System.nanoTime() + BUDGET.toNanos();
    Duration pause = FIRST_PAUSE;
    String reason = "no leader";
    try {
      while (System.nanoTime() - deadline < 0) {
        Optional<Leader> leader =
            kind == Kind.WRITE ? leadership.await(deadline) : Optional.empty();
        if (kind == Kind.WRITE && leader.isEmpty()) {
          break;
        }
        Target target = leader.map(Leader::target).orElse(nodes.get(readsFrom));
        try {
          Connection.Response response = ask(target, request(kind, target, body));
          switch (response.status()) {
            case 200 -> {
              succeed(kind, leader, response.body(), dueNanos);
              return;
            }
            case 302, 307, 503, 504 -> reason = "http " + response.status();
            default -> {
              fail(kind, "http " + response.status(), dueNanos);
              return;
            }
          }
        } catch (IOException e) {
          reason = Connection.describe(e);
        }
        measurements.retried(reason, System.nanoTime());
        if (!reason.equals("http 503")) {
          leader.ifPresent(leadership::doubt);
        }
        readsFrom = (readsFrom + 1) % nodes.size();
        Thread.sleep(pause);
        pause =
            pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0
                ? pause.multipliedBy(2)
                : LONGEST_PAUSE;
      }
      fail(kind, reason, dueNanos);
    } catch (InterruptedException e) {
      fail(kind, "no outcome by the end", dueNanos);
      throw e;
    }
  }

  private String request(Kind kind, Target target, String body) {
    if (kind == Kind.WRITE) {
      return target.request("POST /chat", "", body);
    }
    String consistency = kind == Kind.LINEARIZABLE_READ ? "&consistency=linearizable" : "";
    return "GET /messages?limit=1&room=%s%s HTTP/1.1\r\nHost: %s\r\n\r\n"
        .formatted(LoadPlan.room(1 + number % plan.rooms()), consistency, target.host());
  }

  private Connection.Response ask(Target target, String request)
      throws IOException, InterruptedException {
    Connection connection = connections.get(target);
    boolean old = connection != null && connection.isOld();
    try {
      if (connection == null) {
        connection = new Connection(target, target.address().getPort());
        connections.put(target, connection);
      }
      if (Thread.interrupted()) {
        // Nobody would close a connection that was opened after the end.
        throw new InterruptedException();
      }
      return connection.ask(request);
    } catch (IOException e) {
      if (connection != null) {
        connection.close();
        connections.remove(target);
      }
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (old) {
        // Not an error, because nodes close idle connections.
        return ask(target, request);
      }
      throw e;
    }
  }

  private void succeed(Kind kind, Optional<Leader> leader, String body, long dueNanos) {
    long now = System.nanoTime();
    if (leader.isEmpty()) {
      measurements.done(kind, dueNanos, now, 1);
      return;
    }
    List<Long> indexes = indexes(body);
    listener.acknowledged(leader.get(), indexes, now);
    measurements.done(kind, dueNanos, now, indexes.size());
    measurements.failed(
        Kind.WRITE, "line not accepted", dueNanos, plan.linesPerRequest() - indexes.size());
  }

  /** Returns the log indexes in the answer to a write. */
  static List<Long> indexes(String body) {
    return INDEX.matcher(body).results().map(m -> Long.valueOf(m.group(1))).toList();
  }

  private void fail(Kind kind, String reason, long dueNanos) {
    // Count every message of a failed array.
    measurements.failed(kind, reason, dueNanos, kind == Kind.WRITE ? plan.linesPerRequest() : 1);
  }

  @Override
  public void closeLate() {
    connections.values().forEach(Connection::closeIfLate);
  }

  @Override
  public void close() {
    connections.values().forEach(Connection::close);
  }
}
