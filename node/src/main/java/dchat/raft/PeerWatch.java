package dchat.raft;

import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;

/**
 * Detects that a peer's process has ended, by a connection that is opened only for this: the kernel
 * closes it with the process. If the whole machine or the network fails, nothing closes the
 * connection, and only the election timeout helps.
 *
 * <p>The connection sends nothing, so the peer's listener takes it for an unfinished handshake, and
 * closes it every 30 seconds. That is harmless: only a refused attempt to reconnect counts.
 */
final class PeerWatch {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The pause before reconnecting, because something in between, such as a proxy, may close every
   * connection at once.
   */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final ActorSystem<?> system;
  private final InetSocketAddress address;
  private final Runnable onEnded;
  private final CompletableFuture<ByteString> over = new CompletableFuture<>();

  private PeerWatch(ActorSystem<?> system, InetSocketAddress address, Runnable onEnded) {
    this.system = system;
    this.address = address;
    this.onEnded = onEnded;
  }

  /**
   * @param onEnded runs at most once, on any thread
   * @return ends the watch
   */
  static Runnable start(ActorSystem<?> system, InetSocketAddress address, Runnable onEnded) {
    PeerWatch watch = new PeerWatch(system, address, onEnded);
    watch.connect(false);
    return () -> watch.over.complete(ByteString.emptyByteString());
  }

  /**
   * @param lived whether an earlier connection had succeeded
   */
  private void connect(boolean lived) {
    if (over.isDone()) {
      return;
    }
    long beganNanos = System.nanoTime();
    Flow<ByteString, ByteString, CompletionStage<Tcp.OutgoingConnection>> tcp =
        Tcp.get(system)
            .outgoingConnection(
                address,
                Optional.empty(),
                List.of(),
                false,
                Optional.of(CONNECT_TIMEOUT),
                Optional.empty());
    Pair<CompletionStage<Tcp.OutgoingConnection>, CompletionStage<Done>> stages =
        Source.completionStage(over)
            .viaMat(tcp, Keep.right())
            .toMat(Sink.ignore(), Keep.both())
            .run(system);
    CompletionStage<Optional<Throwable>> attempt =
        stages.first().handle((connection, failure) -> Optional.ofNullable(failure));
    stages
        .second()
        .handle((done, failure) -> done)
        .thenCombine(attempt, (done, failure) -> failure)
        .thenAccept(failure -> onClosed(failure, lived, beganNanos));
  }

  /**
   * Only a refusal shows that the peer has ended. If it accepts another connection, something else
   * has closed this one. If the attempt times out, strangers may have filled its backlog.
   */
  private void onClosed(Optional<Throwable> failure, boolean lived, long beganNanos) {
    if (over.isDone()) {
      return;
    }
    long tookNanos = System.nanoTime() - beganNanos;
    boolean connected = failure.isEmpty();
    // Pekko reports its timeout with the same exception.
    boolean isRefused =
        failure.map(Throwable::getCause).filter(ConnectException.class::isInstance).isPresent()
            && tookNanos < CONNECT_TIMEOUT.toNanos();
    if (lived && isRefused) {
      onEnded.run();
    } else if (tookNanos >= PAUSE.toNanos()) {
      connect(lived || connected);
    } else {
      system
          .scheduler()
          .scheduleOnce(PAUSE, () -> connect(lived || connected), system.executionContext());
    }
  }
}
