package dchat.http.api;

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
import org.apache.pekko.http.javadsl.OutgoingConnectionBuilder;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.UserAgent;
import org.apache.pekko.http.javadsl.settings.ClientConnectionSettings;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Sends requests to other programs, each on its own connection, and only to addresses that are
 * allowed. Doesn't follow redirects.
 */
public final class TargetClient {
  private final ActorSystem<?> system;
  private final AllowedTargets allowed;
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
  public TargetClient(ActorSystem<?> system, AllowedTargets allowed, Executor blocking) {
    this.system = system;
    this.allowed = allowed;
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
        Http.get(system)
            .connectionTo(url.getHost())
            .toPort(AllowedTargets.port(url))
            .withClientConnectionSettings(
                ClientConnectionSettings.create(system.classicSystem())
                    .withUserAgentHeader(Optional.of(UserAgent.create("DChat")))
                    .withTransport(
                        ClientTransport.withCustomResolver(
                            (host, port) ->
                                CompletableFuture.supplyAsync(() -> address(url), blocking))));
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

  /**
   * Looks up the address for a connection. The connection leads to exactly the address that was
   * checked, because the next look-up may return another one.
   */
  private InetSocketAddress address(URI url) {
    InetAddress address;
    try {
      address = InetAddress.getByName(url.getHost());
    } catch (UnknownHostException e) {
      throw new RefusedException("the host " + url.getHost() + " is unknown");
    }
    Optional<String> refusal = allowed.refusal(url, address);
    if (refusal.isPresent()) {
      throw new RefusedException(refusal.get());
    }
    return new InetSocketAddress(address, AllowedTargets.port(url));
  }
}
