package dchat.client.api.transport;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLException;

/** Sends one request to one node at a time, and interprets what happens. Thread-safe. */
final class Sender {
  static final String NO_CONNECTION = "no connection";

  /**
   * The minimum time for an attempt that starts just before the deadline. If it is cut off, a
   * command that no node has taken is reported as perhaps committed.
   */
  static final Duration LAST_CHANCE = Duration.ofSeconds(1);

  private static final int MAX_DOUBLINGS = 2;

  private final Transport transport;
  private final Request request;
  private final Optional<String> chat;
  private final Map<URI, Integer> timeouts = new ConcurrentHashMap<>();

  /**
   * @param chat the only one whose nodes may get the request; empty for any
   */
  Sender(Transport transport, Request request, Optional<String> chat) {
    this.transport = transport;
    this.request = request;
    this.chat = chat;
  }

  /** Doubles after each timeout at that node. On a slow link, equal attempts would all fail. */
  Duration timeout(URI node) {
    int doublings = Math.min(timeouts.getOrDefault(node, 0), MAX_DOUBLINGS);
    return request
        .patience()
        .orElse(transport.settings.attemptTimeout().multipliedBy(1L << doublings));
  }

  /** The same, but shortened to what is left of the delivery's time. */
  Duration timeout(URI node, Duration left) {
    return request.is(Request.Trait.LARGE)
        ? timeout(node)
        : Durations.shorter(timeout(node), Durations.longer(left, LAST_CHANCE));
  }

  Optional<String> adminToken(URI node) {
    return transport.adminTokens.of(node).filter(token -> request.is(Request.Trait.ADMINISTRATIVE));
  }

  Answer send(URI node, Duration timeout, boolean forward) throws InterruptedException {
    return send(node, timeout, forward, new CompletableFuture<>());
  }

  /** Stops waiting for the answer when {@code abandoned} completes. */
  Answer send(URI node, Duration timeout, boolean forward, CompletableFuture<?> abandoned)
      throws InterruptedException {
    Duration timeoutOfCheck =
        request.patience().isEmpty() ? timeout : transport.settings.attemptTimeout();
    Optional<String> obstacle = transport.chats.obstacle(chat, node, timeoutOfCheck);
    return obstacle.isPresent()
        ? new Answer.NotThere(obstacle.get())
        : exchange(transport.http(), node, timeout, forward, abandoned);
  }

  /** Bypasses the pool, whose connections may be dead. */
  Answer forwardOnNewConnection(URI node, Duration timeout) throws InterruptedException {
    Optional<String> obstacle = transport.chats.obstacle(chat, node, timeout);
    if (obstacle.isPresent()) {
      return new Answer.NotThere(obstacle.get());
    }
    HttpClient http = transport.connections.separate();
    try {
      return exchange(http, node, timeout, true, new CompletableFuture<>());
    } finally {
      http.shutdown();
    }
  }

  private Answer exchange(
      HttpClient http, URI node, Duration timeout, boolean forward, CompletableFuture<?> abandoned)
      throws InterruptedException {
    HttpRequest.Builder attempt = request.to(node).timeout(timeout);
    adminToken(node).ifPresent(token -> attempt.header("Authorization", "Bearer " + token));
    if (forward) {
      attempt.setHeader("Prefer", "dchat-not-leader=forward");
    }
    try {
      return await(http, attempt.build(), abandoned);
    } catch (HttpConnectTimeoutException e) {
      return new Answer.NotThere(NO_CONNECTION);
    } catch (HttpTimeoutException e) {
      timeouts.merge(node, 1, Integer::sum);
      return new Answer.Unknown("no answer in " + timeout.toMillis() + " ms");
    } catch (ConnectException | NoRouteToHostException e) {
      failed(node, e);
      return new Answer.NotThere(Failures.describe(e));
    } catch (SSLException e) {
      return Failures.cameBeforeRequest(e)
          ? new Answer.NotThere(Failures.describe(e))
          : new Answer.Unknown("connection lost");
    } catch (IOException e) {
      failed(node, e);
      return Failures.isFromRelay(e) || Failures.needsTls(e)
          ? new Answer.NotThere(Failures.describe(e))
          : new Answer.Unknown("connection lost");
    }
  }

  private Answer await(HttpClient http, HttpRequest attempt, CompletableFuture<?> abandoned)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<String>> response =
        http.sendAsync(attempt, TextBody.of(attempt));
    try {
      CompletableFuture.anyOf(response, abandoned).get();
      return response.isDone()
          ? Answer.of(Failures.requireConnected(response.get()), request)
          : new Answer.Unknown("hangs");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } finally {
      response.cancel(true);
    }
  }

  private void failed(URI node, IOException e) {
    transport.chats.forget(node);
    // A stopping node refuses connections while its stream works.
    if (transport.home().filter(Home::hasReachedStandby).isEmpty()) {
      transport.routes.failed(node, e);
    } else if (Routes.isRefusal(e)) {
      transport.routes.doubt(node);
    }
  }
}
