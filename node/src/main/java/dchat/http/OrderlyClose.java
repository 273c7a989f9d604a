package dchat.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The stage between a socket and TLS or HTTP. It ends a connection with a FIN, and then discards
 * what the client still sends, because closing a socket with unread data resets it (RFC 9112,
 * section 9.6). Only a response that breaks off, or a client that doesn't read, causes a reset. It
 * also answers plain HTTP at a port for HTTPS, which TLS would end without a reason.
 */
final class OrderlyClose
    extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {

  /** For TLS to send its last record. After that it would wait for the client's for ever. */
  private static final Duration LAST_RECORD = Duration.ofSeconds(1);

  private static final Duration LINGER = Duration.ofSeconds(2);

  /** A socket takes this many bytes even if the client doesn't read. */
  private static final int SEND_BUFFER = 16 * 1024;

  /** Not a 400, which would keep clients from trying their other nodes. */
  private static final ByteString NEEDS_HTTPS =
      ByteString.fromString(
          """
          HTTP/1.1 503 Service Unavailable\r
          Content-Type: application/problem+json\r
          X-DChat-Needs-TLS: true\r
          Connection: close\r
          \r
          {"type":"urn:dchat:problem:unavailable","title":"HTTPS is required","status":503,\
          "code":"unavailable","detail":"This port needs https://, also from a proxy. To print \
          your proxy's lines, run dchat setup --name NAME --proxy caddy (or nginx, haproxy, apache)."}
          """);

  private enum Timer {
    IDLE,
    LAST_RECORD,
    LINGER
  }

  private final Inlet<ByteString> fromServer = Inlet.create("OrderlyClose.fromServer");
  private final Outlet<ByteString> toClient = Outlet.create("OrderlyClose.toClient");
  private final Inlet<ByteString> fromClient = Inlet.create("OrderlyClose.fromClient");
  private final Outlet<ByteString> toServer = Outlet.create("OrderlyClose.toServer");
  private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
      BidiShape.of(fromServer, toClient, fromClient, toServer);

  private final boolean encrypted;
  private final Duration idleTimeout;
  private final LongSupplier nanoTime;
  private final CompletableFuture<Done> closing;
  private final CompletableFuture<Done> responded;

  /**
   * @param closing is completed by this stage when the connection is idle
   * @param responded completes when HTTP has written its last response
   */
  OrderlyClose(
      boolean encrypted,
      Duration idleTimeout,
      LongSupplier nanoTime,
      CompletableFuture<Done> closing,
      CompletableFuture<Done> responded) {
    this.encrypted = encrypted;
    this.idleTimeout = idleTimeout;
    this.nanoTime = nanoTime;
    this.closing = closing;
    this.responded = responded;
  }

  @Override
  public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends TimerGraphStageLogic {
    private long activeNanos = nanoTime.getAsLong();
    private long sentBytes;
    private boolean awaitsHandshake = encrypted;

    Logic() {
      super(shape);
      passResponses();
      passRequests();
    }

    private void passResponses() {
      setHandler(
          fromServer,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              ByteString bytes = grab(fromServer);
              activeNanos = nanoTime.getAsLong();
              sentBytes += bytes.size();
              push(toClient, bytes);
            }

            @Override
            public void onUpstreamFinish() {
              finish();
            }

            @Override
            public void onUpstreamFailure(Throwable failure) {
              if (failure instanceof SSLException) {
                finish();
              } else {
                failStage(failure);
              }
            }
          });
      setHandler(
          toClient,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              pull(fromServer);
            }
          });
    }

    private void passRequests() {
      setHandler(
          fromClient,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              ByteString bytes = grab(fromClient);
              if (isClosed(toServer)) {
                discard();
              } else if (awaitsHandshake && bytes.nonEmpty() && bytes.head() >= 'A') {
                emit(toClient, NEEDS_HTTPS, () -> finish());
              } else {
                awaitsHandshake = false;
                activeNanos = nanoTime.getAsLong();
                push(toServer, bytes);
              }
            }

            @Override
            public void onUpstreamFinish() {
              complete(toServer);
            }
          });
      setHandler(
          toServer,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              pull(fromClient);
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
              discard();
            }
          });
    }

    private void discard() {
      if (!isClosed(fromClient) && !hasBeenPulled(fromClient)) {
        pull(fromClient);
      }
    }

    @Override
    public void preStart() {
      scheduleOnce(Timer.IDLE, idleTimeout);
    }

    @Override
    public void onTimer(Object timer) {
      switch ((Timer) timer) {
        case IDLE -> closeIfIdle();
        case LAST_RECORD -> {
          if (responded.isDone() && isAvailable(toClient)) {
            finish();
          } else {
            reset();
          }
        }
        case LINGER -> endAfterLingering();
      }
    }

    private void closeIfIdle() {
      Duration left = remaining(idleTimeout);
      if (left.isPositive()) {
        scheduleOnce(Timer.IDLE, left);
      } else {
        closing.complete(Done.getInstance());
        scheduleOnce(Timer.LAST_RECORD, LAST_RECORD);
      }
    }

    private void endAfterLingering() {
      Duration left = remaining(linger());
      if (left.isPositive()) {
        scheduleOnce(Timer.LINGER, left);
      } else if (mayBeStuck()) {
        reset();
      } else {
        completeStage();
      }
    }

    private void finish() {
      cancelTimer(Timer.IDLE);
      cancelTimer(Timer.LAST_RECORD);
      cancel(fromServer);
      complete(toClient);
      complete(toServer);
      discard();
      activeNanos = nanoTime.getAsLong();
      scheduleOnce(Timer.LINGER, linger());
    }

    private Duration linger() {
      return mayBeStuck() ? idleTimeout : LINGER;
    }

    /** Returns what is left of a time that began with the last activity. */
    private Duration remaining(Duration time) {
      return time.minusNanos(nanoTime.getAsLong() - activeNanos);
    }

    /** Pekko closes a socket only after its last write, for which it would wait for ever. */
    private boolean mayBeStuck() {
      return sentBytes > SEND_BUFFER;
    }

    private void reset() {
      failStage(new TimeoutException("the connection made no progress for " + idleTimeout));
    }
  }
}
