package dchat.http;

import java.time.Duration;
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

  /** For HTTP to end, and for TLS to send its last record. */
  private static final Duration LAST_RECORD = Duration.ofSeconds(1);

  private static final Duration LINGER = Duration.ofSeconds(2);

  /**
   * A sleeping client never closes its half, and its socket keeps a new one from being accepted.
   */
  private static final Duration SHORT_LINGER = Duration.ofMillis(300);

  /** A socket takes this many bytes even if the client doesn't read. */
  private static final int SEND_BUFFER = 16 * 1024;

  /** The socket pulls before it has finished a write, so only small writes show its progress. */
  private static final int MAX_WRITE_BYTES = 32 * 1024;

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
  private final ClientConnection connection;

  OrderlyClose(
      boolean encrypted, Duration idleTimeout, LongSupplier nanoTime, ClientConnection connection) {
    this.encrypted = encrypted;
    this.idleTimeout = idleTimeout;
    this.nanoTime = nanoTime;
    this.connection = connection;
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
    private ByteString unsent = ByteString.emptyByteString();
    private boolean isStillSending;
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
              unsent = grab(fromServer);
              sendPiece();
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
              if (unsent.nonEmpty()) {
                sendPiece();
              } else if (isClosed(fromServer)) {
                finish();
              } else {
                pull(fromServer);
              }
            }
          });
    }

    private void sendPiece() {
      ByteString piece = unsent.take(MAX_WRITE_BYTES);
      unsent = unsent.drop(piece.size());
      // A slice would keep the whole response while nothing counts it any more.
      if (unsent.nonEmpty() && unsent.size() <= MAX_WRITE_BYTES) {
        unsent = unsent.compact();
      }
      activeNanos = nanoTime.getAsLong();
      sentBytes += piece.size();
      connection.progressed();
      push(toClient, piece);
    }

    private void passRequests() {
      setHandler(
          fromClient,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              ByteString bytes = grab(fromClient);
              if (isClosed(toServer)) {
                isStillSending = true;
                discard();
              } else if (awaitsHandshake && bytes.nonEmpty() && bytes.head() >= 'A') {
                emit(toClient, NEEDS_HTTPS, () -> finish());
              } else {
                awaitsHandshake = false;
                activeNanos = nanoTime.getAsLong();
                connection.received(bytes.size());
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
      connection.dismissed.thenAccept(this.<Done>createAsyncCallback(_ -> hurry())::invoke);
      connection.aborted.thenAccept(this.<Done>createAsyncCallback(_ -> reset())::invoke);
    }

    @Override
    public void postStop() {
      connection.end();
    }

    @Override
    public void onTimer(Object timer) {
      switch ((Timer) timer) {
        case IDLE -> closeIfIdle();
        case LAST_RECORD -> {
          if (connection.responded.isDone() && isAvailable(toClient)) {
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
        connection.closing.complete(Done.getInstance());
        scheduleOnce(Timer.LAST_RECORD, LAST_RECORD);
      }
    }

    private void hurry() {
      if (isClosed(toClient)) {
        endAfterLingering();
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
      if (isAvailable(toClient)) {
        complete(toClient);
        connection.written();
      }
      complete(toServer);
      discard();
      activeNanos = nanoTime.getAsLong();
      scheduleOnce(Timer.LINGER, linger());
    }

    private Duration linger() {
      Duration usual = connection.dismissed.isDone() && !isStillSending ? SHORT_LINGER : LINGER;
      return mayBeStuck() ? idleTimeout : usual;
    }

    /** Returns what is left of a time that began with the last activity. */
    private Duration remaining(Duration time) {
      return time.minusNanos(nanoTime.getAsLong() - activeNanos);
    }

    /**
     * Pekko closes a socket only after its last write, for which it would wait for ever. A full
     * node takes that risk, because a reset would cut what the kernel is still sending.
     */
    private boolean mayBeStuck() {
      return !isClosed(toClient) || sentBytes > SEND_BUFFER && !connection.dismissed.isDone();
    }

    private void reset() {
      failStage(new TimeoutException("the connection made no progress"));
    }
  }
}
