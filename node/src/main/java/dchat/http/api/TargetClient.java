package dchat.http.api;

import dchat.net.ProxyRules;
import dchat.service.ClientSockets;
import dchat.service.OutboundProxy;
import dchat.tls.Credentials;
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
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.impl.engine.client.HttpsProxyGraphStage;
import org.apache.pekko.http.javadsl.ClientTransport;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.OutgoingConnection;
import org.apache.pekko.http.javadsl.OutgoingConnectionBuilder;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.HttpCredentials;
import org.apache.pekko.http.javadsl.model.headers.UserAgent;
import org.apache.pekko.http.javadsl.settings.ClientConnectionSettings;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import scala.jdk.javaapi.OptionConverters;

/**
 * Sends requests to other programs, each on its own connection, and only to addresses that are
 * allowed. Doesn't follow redirects.
 */
public final class TargetClient {
  /** Limits everything that a connection receives, because Pekko has no limit for a head. */
  private static final int MAX_RECEIVED_BYTES = 128 << 10;

  /** Pekko would log one for each malformed answer. Callers report failures in one line. */
  private static final Attributes NO_STACK_TRACES =
      Attributes.createLogLevels(
          Attributes.logLevelOff(), Attributes.logLevelOff(), Attributes.logLevelOff());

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
            .withCustomHttpsConnectionContext(
                ConnectionContext.httpsClient(Credentials::defaultClientEngine))
            .withClientConnectionSettings(
                ClientConnectionSettings.create(ClientSockets.of(system))
                    .withUserAgentHeader(Optional.of(UserAgent.create("DChat")))
                    .withTransport(transport(url)));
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
        .addAttributes(NO_STACK_TRACES)
        .runWith(Sink.head(), system);
  }

  private ClientTransport transport(URI url) {
    return new ClientTransport() {
      @Override
      public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> connectTo(
          String host,
          int port,
          ClientConnectionSettings settings,
          org.apache.pekko.actor.ActorSystem classic) {
        Optional<ProxyRules.Server> server = proxy.serverFor(url);
        Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> socket =
            ClientTransport.withCustomResolver(
                    (name, number) ->
                        server.isEmpty()
                            ? lookUp(url)
                            : CompletableFuture.completedFuture(server.get().address()))
                .connectTo(host, port, settings, classic)
                .limitWeighted(MAX_RECEIVED_BYTES, bytes -> (long) bytes.size());
        return server.isEmpty()
            ? socket
            : tunneled(
                socket,
                proxyTarget(url, host).thenApply(to -> tunnel(server.get(), to, port, settings)));
      }
    };
  }

  private static Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> tunneled(
      Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> socket,
      CompletionStage<BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed>> tunnel) {
    return Flow.completionStageFlow(tunnel.thenApply(stage -> stage.join(socket, Keep.right())))
        .mapMaterializedValue(connected -> connected.thenCompose(Function.identity()));
  }

  /** Given a name, the proxy would look it up again, and might get a private address. */
  private CompletionStage<String> proxyTarget(URI url, String host) {
    return allowed.names(url)
        ? CompletableFuture.completedFuture(host)
        : lookUp(url).thenApply(checked -> literal(checked.getAddress()));
  }

  /** Pekko's public transport for proxies opens its own socket, which has no limit. */
  private static BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> tunnel(
      ProxyRules.Server server, String host, int port, ClientConnectionSettings settings) {
    return HttpsProxyGraphStage.apply(
            host,
            port,
            (org.apache.pekko.http.scaladsl.settings.ClientConnectionSettings) settings,
            OptionConverters.toScala(
                server
                    .credentials()
                    .map(
                        token ->
                            (org.apache.pekko.http.scaladsl.model.headers.HttpCredentials)
                                HttpCredentials.create("Basic", token))))
        .asJava();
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
