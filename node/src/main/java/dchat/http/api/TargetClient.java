package dchat.http.api;

import dchat.net.ProxyRules;
import dchat.service.ClientSockets;
import dchat.service.OutboundProxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.ClientTransport;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.OutgoingConnection;
import org.apache.pekko.http.javadsl.OutgoingConnectionBuilder;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.HttpCredentials;
import org.apache.pekko.http.javadsl.model.headers.UserAgent;
import org.apache.pekko.http.javadsl.settings.ClientConnectionSettings;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Sends requests to other programs, each on its own connection, and only to addresses that are
 * allowed. Doesn't follow redirects.
 */
public final class TargetClient {
  /** For all that a connection receives, because Pekko has no limit for the head of an answer. */
  private static final int MAX_RECEIVED_BYTES = 128 << 10;

  private final ActorSystem<?> system;
  private final AllowedTargets allowed;
  private final OutboundProxy proxy;
  private final Executor blocking;

  /** Nothing may be sent there. The message is a part of a sentence that people can read. */
  public static final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RefusedException(String why) {
      super(why);
    }
  }

  /**
   * @param blocking looks up addresses
   */
  public TargetClient(
      ActorSystem<?> system, AllowedTargets allowed, OutboundProxy proxy, Executor blocking) {
    this.system = system;
    this.allowed = allowed;
    this.proxy = proxy;
    this.blocking = blocking;
  }

  /** Returns the path of a request for this URL. */
  public static String path(URI url) {
    String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
    return path + Optional.ofNullable(url.getRawQuery()).map(text -> "?" + text).orElse("");
  }

  /**
   * Sends a request and reads the answer.
   *
   * @param within the time for both
   */
  public <T> CompletionStage<T> send(
      URI url,
      HttpRequest request,
      Duration within,
      Function<HttpResponse, CompletionStage<T>> reading) {
    Optional<String> refusal = allowed.refusal(url);
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(new RefusedException(refusal.get()));
    }
    OutgoingConnectionBuilder connection =
        Http.get(ClientSockets.of(system))
            .connectionTo(url.getHost())
            .toPort(AllowedTargets.port(url))
            .withClientConnectionSettings(
                ClientConnectionSettings.create(ClientSockets.of(system))
                    .withUserAgentHeader(Optional.of(UserAgent.create("DChat")))
                    .withTransport(limited(transport(url))));
    var hasResponse = new AtomicBoolean();
    return Source.single(request)
        .via(url.getScheme().equalsIgnoreCase("https") ? connection.https() : connection.http())
        .map(
            response -> {
              hasResponse.set(true);
              return response;
            })
        // A reader that stops early breaks the connection, which must not cancel its result. If the
        // body breaks off, the reader notices that itself.
        .onErrorComplete(failure -> hasResponse.get())
        .mapAsync(1, reading::apply)
        .completionTimeout(within)
        .runWith(Sink.head(), system);
  }

  private static ClientTransport limited(ClientTransport transport) {
    return new ClientTransport() {
      @Override
      public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> connectTo(
          String host,
          int port,
          ClientConnectionSettings settings,
          org.apache.pekko.actor.ActorSystem classic) {
        return transport
            .connectTo(host, port, settings, classic)
            .limitWeighted(MAX_RECEIVED_BYTES, bytes -> (long) bytes.size());
      }
    };
  }

  private ClientTransport transport(URI url) {
    return proxy
        .serverFor(url)
        .map(server -> allowed.names(url) ? tunnel(server) : tunnelToCheckedAddress(server, url))
        .orElseGet(() -> ClientTransport.withCustomResolver((host, port) -> lookUp(url)));
  }

  private static ClientTransport tunnel(ProxyRules.Server server) {
    return server
        .credentials()
        .map(
            token ->
                ClientTransport.httpsProxy(
                    server.address(), HttpCredentials.create("Basic", token)))
        .orElseGet(() -> ClientTransport.httpsProxy(server.address()));
  }

  /** Given the name, the proxy would look it up again, and might get a private address. */
  private ClientTransport tunnelToCheckedAddress(ProxyRules.Server server, URI url) {
    return new ClientTransport() {
      @Override
      public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> connectTo(
          String host,
          int port,
          ClientConnectionSettings settings,
          org.apache.pekko.actor.ActorSystem classic) {
        return Flow.completionStageFlow(
                lookUp(url)
                    .thenApply(
                        checked ->
                            tunnel(server)
                                .connectTo(literal(checked.getAddress()), port, settings, classic)))
            .mapMaterializedValue(connected -> connected.thenCompose(Function.identity()));
      }
    };
  }

  private static String literal(InetAddress address) {
    String text = address.getHostAddress();
    return text.contains(":") ? "[" + text + "]" : text;
  }

  private CompletionStage<InetSocketAddress> lookUp(URI url) {
    return CompletableFuture.supplyAsync(() -> address(url), blocking);
  }

  /**
   * Looks up the address for a connection. The connection leads to exactly the address that was
   * checked, because the next look-up may return another one.
   */
  private InetSocketAddress address(URI url) {
    InetAddress address;
    try {
      address = InetAddress.getByName(url.getHost());
    } catch (UnknownHostException e) {
      throw new RefusedException(
          proxy.serverFor(url).isPresent()
              ? allowed.refused(
                  url,
                  "isn't in this node's DNS, and the proxy gets only names that have an exact"
                      + " entry")
              : "the host " + url.getHost() + " is unknown");
    }
    Optional<String> refusal = allowed.refusal(url, address);
    if (refusal.isPresent()) {
      throw new RefusedException(refusal.get());
    }
    return new InetSocketAddress(address, AllowedTargets.port(url));
  }
}
