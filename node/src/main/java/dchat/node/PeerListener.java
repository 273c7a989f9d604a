package dchat.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.tls.Credentials;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.io.Inet.SocketOption;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.RemoteTransportException;
import org.apache.pekko.remote.artery.ArteryTransport;
import org.apache.pekko.remote.artery.tcp.ArteryTcpTransport;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.IgnoreComplete$;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.TLSProtocol;
import org.apache.pekko.stream.ThrottleMode;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.TLS;
import org.apache.pekko.stream.scaladsl.Tcp;
import org.apache.pekko.util.ByteString;
import scala.Option;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Accepts the connections of other nodes in place of Artery, whose listener has no limit and no
 * timeout. Each connection becomes a stream with Artery's own stages, so no bytes are relayed.
 *
 * <p>Artery can't start without listening. So it gets a free loopback port, which is closed at
 * once.
 */
final class PeerListener extends Setup {
  private static final String BIND = "pekko.remote.artery.bind.";
  private static final String EXTENSIONS = "pekko.extensions";
  private static final int BACKLOG = 100;

  /** Handshakes use the thread of consensus, so a flood has to wait in the kernel. */
  private static final int ACCEPTS_PER_SECOND = 10;

  /** Each peer opens two connections, and all of them do when this node starts. */
  private static final int ACCEPTS_AT_ONCE = 40;

  private static final Field BINDING = field("serverBinding");
  private static final Field INBOUND = field("inboundConnectionFlow");

  private final String host;
  private final int port;
  private final Optional<Credentials> tls;
  private final PendingHandshakes pending = new PendingHandshakes();

  private PeerListener(String host, int port, Optional<Credentials> tls) {
    this.host = host;
    this.port = port;
    this.tls = tls;
  }

  /** Returns the setup of an actor system that listens at the configuration's bind address. */
  static ActorSystemSetup setup(Config config, Optional<Credentials> tls) {
    var listener =
        new PeerListener(config.getString(BIND + "hostname"), config.getInt(BIND + "port"), tls);
    List<String> extensions =
        Stream.concat(config.getStringList(EXTENSIONS).stream(), Stream.of(Start.class.getName()))
            .toList();
    String loopback = InetAddress.getLoopbackAddress().getHostAddress();
    Config changes =
        ConfigFactory.parseMap(
            Map.of(BIND + "hostname", loopback, BIND + "port", 0, EXTENSIONS, extensions));
    ActorSystemSetup setup = BootstrapSetup.create(changes.withFallback(config)).and(listener);
    return tls.map(
            keys -> setup.and(SSLEngineProviderSetup.create(system -> new PeerTlsEngines(keys))))
        .orElse(setup);
  }

  /** Runs while the actor system starts, so that a busy port makes the start fail. */
  public static final class Start extends AbstractExtensionId<Extension> {
    @Override
    public Extension createExtension(ExtendedActorSystem system) {
      // The actor system for clients inherits the configuration, but not the setup.
      system.settings().setup().get(PeerListener.class).ifPresent(own -> own.listen(system));
      return new Extension() {};
    }
  }

  private void listen(ExtendedActorSystem system) {
    var artery = (ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport();
    try {
      await(((Tcp.ServerBinding) ((Option<?>) BINDING.get(artery)).get()).unbind());
      // Without half-close, a refused caller can't keep its socket open.
      Future<Tcp.ServerBinding> binding =
          Tcp.get(system)
              .bind(
                  host,
                  port,
                  BACKLOG,
                  CollectionConverters.asScala(List.<SocketOption>of()).toList(),
                  false,
                  scala.concurrent.duration.Duration.Inf())
              .<Tcp.IncomingConnection, Future<Tcp.ServerBinding>>asJava()
              .throttle(
                  ACCEPTS_PER_SECOND,
                  Duration.ofSeconds(1),
                  ACCEPTS_AT_ONCE,
                  ThrottleMode.shaping())
              .to(Sink.foreach(connection -> accept(connection, artery)))
              .run(artery.materializer());
      // Artery closes this port when it shuts down.
      BINDING.set(artery, Option.apply(await(binding)));
    } catch (CompletionException e) {
      throw new RemoteTransportException(
          "can't listen at %s:%d: %s".formatted(host, port, e.getCause().getMessage()), e);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private void accept(Tcp.IncomingConnection connection, ArteryTransport artery)
      throws IllegalAccessException {
    SharedKillSwitch socket = KillSwitches.shared("peer");
    PendingHandshakes.Handshake handshake = pending.add(connection, socket::abort);
    Flow<ByteString, ByteString, NotUsed> bytes =
        Flow.fromGraph(connection.flow())
            .via(socket.flow())
            .watchTermination(
                (none, end) -> {
                  end.whenComplete((done, failure) -> handshake.end());
                  return none;
                });
    tls.map(keys -> bytes.join(decryption(keys)))
        .orElse(bytes)
        .map(handshake::observe)
        .join(inbound(artery))
        .run(artery.materializer());
  }

  /** Reads the field for each connection, because Artery replaces its stages after a failure. */
  @SuppressWarnings("unchecked")
  private static Graph<FlowShape<ByteString, ByteString>, NotUsed> inbound(ArteryTransport artery)
      throws IllegalAccessException {
    return await((Future<Graph<FlowShape<ByteString, ByteString>, NotUsed>>) INBOUND.get(artery));
  }

  private static BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> decryption(
      Credentials keys) {
    return BidiFlow.fromFlows(
            Flow.of(ByteString.class).<TLSProtocol.SslTlsOutbound>map(TLSProtocol.SendBytes::new),
            Flow.of(TLSProtocol.SslTlsInbound.class)
                .collectType(TLSProtocol.SessionBytes.class)
                .map(TLSProtocol.SessionBytes::bytes))
        .atop(TLS.create(keys::serverEngine, IgnoreComplete$.MODULE$))
        .reversed();
  }

  private static <T> T await(Future<T> future) {
    return FutureConverters.asJava(future).toCompletableFuture().join();
  }

  private static Field field(String name) {
    try {
      Field field = ArteryTcpTransport.class.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("Unsupported version of Pekko: can't find its listener", e);
    }
  }
}
