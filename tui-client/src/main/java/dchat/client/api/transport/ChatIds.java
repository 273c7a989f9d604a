package dchat.client.api.transport;

import dchat.client.api.common.Session;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Knows which chat each address serves. Asks without a token before any token is sent there: on the
 * default ports of this machine, there may be a different chat than yesterday, or another user's.
 */
public final class ChatIds {
  private static final String HEADER = "X-DChat-Cluster";
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

  private final Supplier<HttpClient> http;
  private final Duration patience;
  private final Map<URI, String> known = new ConcurrentHashMap<>();

  public ChatIds(Supplier<HttpClient> http, Duration patience) {
    this.http = http;
    this.patience = patience;
  }

  /** Returns the id of the chat at {@code node}, or empty while the node doesn't know it itself. */
  public Optional<String> ask(URI node) throws IOException, InterruptedException {
    return ask(node, patience);
  }

  public Optional<String> ask(URI node, Duration timeout) throws IOException, InterruptedException {
    HttpRequest request =
        Routes.request(node.resolve("/v1/cluster")).timeout(timeout).GET().build();
    return learn(node, Failures.requireConnected(http.get().send(request, TextBody.of(request))));
  }

  /** Learns a node's chat without sending a token. Returns why the node isn't ready, or empty. */
  public Optional<String> probe(URI node) {
    forget(node);
    Duration timeout = patience.compareTo(PROBE_TIMEOUT) > 0 ? patience : PROBE_TIMEOUT;
    HttpRequest request = Routes.request(node.resolve("/ready")).timeout(timeout).build();
    try {
      var response = Failures.requireConnected(http.get().send(request, TextBody.of(request)));
      learn(node, response);
      // A reverse proxy may hide this route, so only server errors count.
      return Optional.of("isn't ready").filter(any -> response.statusCode() >= 500);
    } catch (IOException e) {
      return Optional.of(Failures.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  public Optional<String> learn(URI node, HttpResponse<?> response) {
    Optional<String> id = response.headers().firstValue(HEADER);
    id.ifPresentOrElse(i -> known.put(Addresses.origin(node), i), () -> forget(node));
    return id;
  }

  /** Returns the id in the node's latest answer. */
  public Optional<String> of(URI node) {
    return Optional.ofNullable(known.get(Addresses.origin(node)));
  }

  /** Forgets a node, because another program may use its address next time. */
  void forget(URI node) {
    known.remove(Addresses.origin(node));
  }

  /** Returns whether {@code node} is known to serve the session's chat. */
  public boolean isHome(Session session, URI node) {
    return isHome(session.chat(), node);
  }

  private boolean isHome(Optional<String> chat, URI node) {
    return chat.isEmpty() || chat.equals(Optional.ofNullable(known.get(Addresses.origin(node))));
  }

  /**
   * Returns why a request for this chat must not be sent to {@code node}, in a few words, or empty
   * if it may.
   *
   * @param chat empty for any chat
   */
  Optional<String> obstacle(Optional<String> chat, URI node, Duration timeout)
      throws InterruptedException {
    if (isHome(chat, node)) {
      return Optional.empty();
    }
    try {
      Optional<String> there = ask(node, timeout);
      return there.equals(chat)
          ? Optional.empty()
          : Optional.of(there.isPresent() ? "serves another chat" : "is starting");
    } catch (IOException e) {
      return Optional.of(Failures.describe(e));
    }
  }
}
