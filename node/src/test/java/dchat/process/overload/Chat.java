package dchat.process.overload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.process.Await;
import dchat.process.overload.Connection.Head;
import dchat.tls.Authority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;

/** Three nodes. Each wait fails as soon as a node exits. */
final class Chat implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(4);

  private static final int MAX_VIOLATIONS = 30;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<SmallNode> nodes = new ArrayList<>();
  private final Set<String> violations = ConcurrentHashMap.newKeySet();
  private final SSLContext tls12;
  private final SSLContext tls13;

  /** A response with its whole body, one character for each byte. */
  record Answer(Head head, String body) {
    boolean isSuccess() {
      return head.status() / 100 == 2;
    }

    JsonNode json() {
      try {
        return JSON.readTree(body);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public String toString() {
      return head.status() + " " + body.substring(0, Math.min(300, body.length()));
    }
  }

  Chat(Path folder, int heapMib) throws IOException, GeneralSecurityException {
    var ca = new Authority("overload");
    // A context remembers one session for each node, which fits only one protocol.
    tls12 = ca.clientContext();
    tls13 = ca.clientContext();
    for (int i = 0; i < 3; i++) {
      nodes.add(new SmallNode("node" + i, heapMib, folder, ca));
    }
  }

  List<SmallNode> nodes() {
    return nodes;
  }

  void open(Connection connection, SmallNode node, int from, boolean tls13) throws IOException {
    connection.open(
        tls13 ? this.tls13 : tls12, node.address(), from, tls13 ? "TLSv1.3" : "TLSv1.2");
  }

  /** Records a broken promise. The run goes on, to find further ones. Any thread may call this. */
  void report(String violation) {
    // Many clients get the same answer, with their own ids.
    String general = violation.replaceAll("\\p{XDigit}{8}(-\\p{XDigit}+){4}", "ID");
    if (violations.size() < MAX_VIOLATIONS && violations.add(general)) {
      System.out.println("Violation: " + general);
    }
  }

  /** Returns whether a client should repeat the request, and reports a refusal that is unclear. */
  boolean isTemporary(Request request, Answer answer) {
    if (answer.head().isRefusal() && answer.head().retryAfter().isZero()) {
      report(request.line() + " was refused without Retry-After: " + answer);
    }
    // The outcome of a write is unknown if the cluster is slow or elects a leader.
    return answer.head().isRefusal() || answer.head().status() == 504;
  }

  void assertNoExit() {
    nodes.forEach(SmallNode::assertNoExit);
  }

  List<String> violations() {
    return List.copyOf(violations);
  }

  void await(String what, BooleanSupplier condition) {
    Await.until(
        what,
        TIMEOUT,
        () -> {
          assertNoExit();
          return condition.getAsBoolean();
        });
  }

  /** Repeats a request as clients do, on new connections, until it succeeds. */
  Answer ask(SmallNode node, Request request) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      assertNoExit();
      Duration pause = Duration.ofMillis(250);
      Object failure;
      try (var connection = new Connection()) {
        open(connection, node, 1, false);
        var answer = new Answer(connection.exchange(request), connection.readText());
        if (answer.isSuccess()) {
          return answer;
        }
        if (request.line().equals("GET /ready")) {
          failure = answer;
        } else if (isTemporary(request, answer)) {
          failure = answer;
          pause = pause.plus(answer.head().retryAfter());
        } else {
          throw new AssertionError("%s at %s: %s".formatted(request.line(), node.id(), answer));
        }
      } catch (IOException e) {
        failure = e;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError(
            "%s at %s never succeeds: %s".formatted(request.line(), node.id(), failure));
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  void awaitReady(SmallNode node) {
    ask(node, Request.of("", "GET /ready"));
  }

  @Override
  public void close() {
    nodes.forEach(SmallNode::kill);
  }
}
