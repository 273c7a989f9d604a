package dchat.client.bench;

import dchat.client.bench.Connection.Response;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;

/** A browser's connections to one node, with its cached preflights and TLS tickets. Thread-safe. */
final class Pool {
  /** A response, and its connection if it begins an event stream. */
  record Exchange(Response response, Optional<Wire> stream) {}

  static final String EVENTS = "/v1/events?scope=joined";

  private final Target target;
  private final boolean isCrossOrigin;
  private final int ticketKey;
  private final String common;
  private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
  private final Set<String> permitted = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  Pool(Target target, boolean isCrossOrigin, int ticketKey, String headers) {
    this.target = target;
    this.isCrossOrigin = isCrossOrigin;
    this.ticketKey = ticketKey;
    common = headers + "Origin: " + target.url() + "\r\n";
  }

  /** The page reads with {@code no-store}, for which Chromium ignores cached preflights. */
  Response ask(String call, String headers, String body, long timeout) {
    return exchange(call, headers, body, !call.startsWith("GET"), timeout).response();
  }

  Exchange exchange(String call, String headers, String body, boolean usesCache, long timeout) {
    long deadline = System.currentTimeMillis() + timeout;
    String[] parts = call.split(" ");
    boolean isSimple = parts[0].equals("GET") && headers.isEmpty();
    if (isCrossOrigin && !isSimple && !(usesCache && permitted.contains(parts[1]))) {
      String method = "Access-Control-Request-Method: " + parts[0] + "\r\n";
      Exchange preflight = send("OPTIONS " + parts[1], method, "", deadline);
      if (!preflight.response().isOk()) {
        return new Exchange(Response.none(preflight.response().reason()), Optional.empty());
      }
      permitted.add(parts[1]);
    }
    return send(call, headers, body, deadline);
  }

  private Exchange send(String call, String headers, String body, long deadline) {
    boolean isStream = call.startsWith("GET /v1/events");
    String request = target.request(call, common + headers, body);
    Connection kept = idle.pollFirst();
    Connection connection = kept;
    try {
      connection = kept == null ? new Connection(target, ticketKey) : kept;
      connection.wire().expireAt(deadline);
      // With HTTP/1.0, a stream isn't divided into chunks.
      Response response =
          connection.ask(isStream ? request.replace("HTTP/1.1", "HTTP/1.0") : request);
      if (isStream && response.isOk()) {
        return new Exchange(response, Optional.of(connection.wire()));
      }
      idle.addFirst(connection);
      if (closed) {
        close();
      }
      return new Exchange(response, Optional.empty());
    } catch (IOException e) {
      Optional.ofNullable(connection).ifPresent(Connection::close);
      // The node may have closed an idle connection, or restarted.
      return kept == null || e instanceof SocketTimeoutException
          ? new Exchange(Response.none(Connection.describe(e)), Optional.empty())
          : send(call, headers, body, deadline);
    }
  }

  void close() {
    closed = true;
    idle.forEach(Connection::close);
  }
}
