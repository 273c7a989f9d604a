package dchat.client.virtual;

import dchat.client.virtual.VirtualCluster.Balancing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.CookieHandler;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SubmissionPublisher;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/**
 * Connects to a {@link VirtualCluster} as the JDK's client would: a connection carries one request
 * at a time, is pooled for 30 s, and is closed by a timeout or a cancellation.
 */
final class VirtualHttp extends HttpClient {
  private record Idle(String host, VirtualNode node, int life, int network, long since) {}

  private record Response<T>(int statusCode, HttpHeaders headers, HttpRequest request, T body)
      implements HttpResponse<T>, HttpResponse.ResponseInfo {
    @Override
    public Optional<HttpResponse<T>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public Version version() {
      return Version.HTTP_1_1;
    }
  }

  private final VirtualCluster cluster;
  private final VirtualTime time;
  private final ProxySelector routes;
  private final Duration connectTimeout;
  private final List<Idle> pool = new ArrayList<>();

  VirtualHttp(VirtualCluster cluster, ProxySelector routes, Duration connectTimeout) {
    this.cluster = cluster;
    this.time = cluster.time;
    this.routes = routes;
    this.connectTimeout = connectTimeout;
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler) {
    int address = addressOf(request.uri());
    Optional<Idle> pooled = reuse(request.uri().getHost(), address);
    boolean isPinned =
        address != VirtualCluster.BALANCER || cluster.balancing == Balancing.CONNECTIONS;
    VirtualNode node =
        pooled.filter(any -> isPinned).map(Idle::node).orElseGet(() -> cluster.nodeAt(address));
    int network = pooled.map(Idle::network).orElse(cluster.network);
    var result = new CompletableFuture<HttpResponse<T>>();
    CompletableFuture<Void> connected =
        pooled.isPresent() ? CompletableFuture.completedFuture(null) : connect(node, result);
    Runnable expire =
        () ->
            result.completeExceptionally(
                connected.isDone()
                    ? new HttpTimeoutException("timed out")
                    : new HttpConnectTimeoutException("timed out"));
    request.timeout().ifPresent(timeout -> time.after(timeout.toMillis(), expire));
    time.after(
        connectTimeout.toMillis(),
        () -> {
          if (!connected.isDone()) {
            expire.run();
          }
        });
    connected.thenRun(
        () ->
            node.serve(
                request, network, result, reply -> receive(node, request, reply, handler, result)));
    return result;
  }

  private int addressOf(URI url) {
    try {
      var address =
          routes.select(url).getFirst().address() instanceof InetSocketAddress chosen
              ? chosen.getAddress()
              : JdkStubs.getByName(url.getHost());
      return address.getAddress()[3];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<Idle> reuse(String host, int address) {
    pool.removeIf(idle -> idle.life != idle.node.life || time.millis() - idle.since > 30_000);
    return pool.reversed().stream()
        .filter(idle -> idle.host.equals(host))
        .filter(idle -> address == VirtualCluster.BALANCER || idle.node == cluster.nodeAt(address))
        .findFirst()
        .filter(pool::remove);
  }

  private CompletableFuture<Void> connect(VirtualNode node, CompletableFuture<?> exchange) {
    cluster.record(cluster.connections, node.id);
    var connected = new CompletableFuture<Void>();
    if (!node.accepts()) {
      time.after(1, () -> exchange.completeExceptionally(new ConnectException()));
    } else {
      cluster.accepted.add(cluster.connections.getLast());
      node.later(node.handshakeMillis, exchange, () -> connected.complete(null));
    }
    return connected;
  }

  private <T> void receive(
      VirtualNode node,
      HttpRequest request,
      VirtualNode.Reply reply,
      BodyHandler<T> handler,
      CompletableFuture<HttpResponse<T>> result) {
    var subscriber = handler.apply(new Response<>(reply.status(), reply.headers(), request, ""));
    var body = new SubmissionPublisher<List<ByteBuffer>>(task -> time.after(0, task), 1 << 16);
    body.subscribe(subscriber);
    reply.body().accept(body);
    if (!request.uri().getPath().equals("/v1/events") || reply.status() != 200) {
      pool.add(new Idle(request.uri().getHost(), node, node.life, cluster.network, time.millis()));
    }
    subscriber
        .getBody()
        .thenAccept(
            value ->
                result.complete(new Response<>(reply.status(), reply.headers(), request, value)));
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
      throws IOException, InterruptedException {
    var result = sendAsync(request, handler);
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw (IOException) e.getCause();
    } finally {
      result.cancel(true);
    }
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler, HttpResponse.PushPromiseHandler<T> pushes) {
    return sendAsync(request, handler);
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return Optional.empty();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return Optional.of(connectTimeout);
  }

  @Override
  public Redirect followRedirects() {
    return Redirect.NEVER;
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return Optional.of(routes);
  }

  @Override
  public SSLContext sslContext() {
    throw new UnsupportedOperationException();
  }

  @Override
  public SSLParameters sslParameters() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return Optional.empty();
  }

  @Override
  public Version version() {
    return Version.HTTP_1_1;
  }

  @Override
  public Optional<Executor> executor() {
    return Optional.empty();
  }
}
