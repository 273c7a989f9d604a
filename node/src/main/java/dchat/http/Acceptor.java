package dchat.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpMessage;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.impl.io.IncomingConnectionStage;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import scala.runtime.BoxedUnit;

/**
 * Listens on a port, and holds connections until the server asks for them. While the server is
 * behind, the newest goes first. In the kernel's queue, each client would wait longer than its
 * timeout and connect again, and the node would only shake hands with clients that have left.
 *
 * <p>This is "adaptive LIFO" from Ben Maurer's "Fail at Scale" (ACM Queue, 2015). Run it only once.
 */
final class Acceptor extends GraphStage<SourceShape<Acceptor.Socket>> {
  /**
   * The server is behind if a connection has waited for this long, which is about when clients give
   * up. Until then, the rest of a crowd must not overtake those who connected early to write.
   */
  static final Duration PATIENCE = Duration.ofSeconds(4);

  /** Accepting one at a time, as Pekko's source does, is no faster than serving them. */
  static final int BATCH = 64;

  /** For the connections that were accepted before the port was closed. */
  private static final Duration LINGER = Duration.ofSeconds(1);

  /** An accepted connection. It is closed if the acceptor stops before its flow runs. */
  record Socket(ActorRef actor, InetSocketAddress client, long acceptedNanos) {
    Flow<ByteString, ByteString, NotUsed> flow() {
      boolean halfClose = true;
      // Reading ahead notices that the client has closed the connection.
      return Flow.fromGraph(
              new IncomingConnectionStage(actor, client, halfClose, () -> BoxedUnit.UNIT))
          .detach();
    }
  }

  private final Outlet<Socket> out = Outlet.create("Acceptor.out");
  private final SourceShape<Socket> shape = SourceShape.of(out);
  private final CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
  private final CompletableFuture<Done> unbinding = new CompletableFuture<>();
  private final CompletableFuture<Done> unbound = new CompletableFuture<>();
  private final InetSocketAddress address;
  private final ServerSettings settings;
  private final LongSupplier nanoTime;

  /**
   * @param settings the backlog also limits the connections held here; the oldest is closed
   */
  Acceptor(InetSocketAddress address, ServerSettings settings, LongSupplier nanoTime) {
    this.address = address;
    this.settings = settings;
    this.nanoTime = nanoTime;
  }

  /** Completes when the port is open, or fails with the reason. */
  CompletionStage<Acceptor> listening() {
    return bound.thenApply(any -> this);
  }

  /** Returns the address, with the actual port. Waits until the port is open. */
  InetSocketAddress localAddress() {
    return bound.join();
  }

  /** Closes the port. Connections that are being served stay open. */
  CompletionStage<Done> unbind() {
    unbinding.complete(Done.getInstance());
    return unbound;
  }

  @Override
  public SourceShape<Socket> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic {
    private final Deque<Socket> waiting = new ArrayDeque<>();
    private ActorRef listener;
    private long accepted;

    Logic() {
      super(shape);
      setHandler(
          out,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              passOn();
            }
          });
    }

    @Override
    public void preStart() {
      getStageActor(
          received -> {
            on(received._2(), received._1());
            return BoxedUnit.UNIT;
          });
      boolean pullMode = true;
      tell(
          Tcp.get(materializer().system()).manager(),
          TcpMessage.bind(
              stageActor().ref(),
              address,
              settings.getBacklog(),
              settings.getSocketOptions(),
              pullMode));
    }

    private void on(Object message, ActorRef sender) {
      switch (message) {
        case Tcp.Bound port -> {
          listener = sender;
          stageActor().watch(listener);
          tell(listener, TcpMessage.resumeAccepting(BATCH));
          ActorRef self = stageActor().ref();
          unbinding.thenRun(() -> sender.tell(TcpMessage.unbind(), self));
          bound.complete(port.localAddress());
        }
        case Tcp.CommandFailed failed -> {
          bound.completeExceptionally(
              failed.cause().getOrElse(() -> new IOException("the port can't be opened")));
          completeStage();
        }
        case Tcp.Connected client ->
            hold(new Socket(sender, client.remoteAddress(), nanoTime.getAsLong()));
        default -> {
          // The listener has closed the port, or has stopped.
          unbound.complete(Done.getInstance());
          scheduleOnce(LINGER, LINGER);
        }
      }
    }

    private void hold(Socket socket) {
      if (++accepted % BATCH == 0) {
        tell(listener, TcpMessage.resumeAccepting(BATCH));
      }
      waiting.addLast(socket);
      if (waiting.size() > settings.getBacklog()) {
        tell(waiting.removeFirst().actor(), PoisonPill.getInstance());
      }
      passOn();
    }

    private void passOn() {
      if (isAvailable(out) && !waiting.isEmpty()) {
        long waited = nanoTime.getAsLong() - waiting.getFirst().acceptedNanos();
        push(out, waited < PATIENCE.toNanos() ? waiting.removeFirst() : waiting.removeLast());
      }
    }

    private void tell(ActorRef actor, Object message) {
      actor.tell(message, stageActor().ref());
    }

    @Override
    public void onTimer(Object timer) {
      completeStage();
    }

    @Override
    public void postStop() {
      bound.completeExceptionally(new IOException("the node is stopping"));
      unbound.complete(Done.getInstance());
    }
  }
}
