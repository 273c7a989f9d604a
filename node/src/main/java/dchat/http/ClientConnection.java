package dchat.http;

import dchat.http.api.Exchange;
import dchat.service.HeapBudget;
import dchat.service.HeapBudget.Use;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;

/**
 * The state of one client's connection, which its stages report and the {@link ConnectionGate}
 * reads. It has one {@link Exchange} at a time, and borrows memory for the bytes that wait outside
 * of that: the beginning of a request, and writes that the socket hasn't taken. Thread-safe.
 */
final class ClientConnection {
  private static final CompletionStage<Done> DONE =
      CompletableFuture.completedFuture(Done.getInstance());

  /** Completes when the connection shall take no more requests. */
  final CompletableFuture<Done> closing = new CompletableFuture<>();

  /** Completes when HTTP has written its last response, or has failed. */
  final CompletableFuture<Done> responded = new CompletableFuture<>();

  /** Completes when the connection's socket is needed, so that it shall not linger for long. */
  final CompletableFuture<Done> dismissed = new CompletableFuture<>();

  /** Completes when the connection shall be reset. */
  final CompletableFuture<Done> aborted = new CompletableFuture<>();

  /** Completes when all stages have stopped. */
  final CompletableFuture<Done> ended = new CompletableFuture<>();

  /** Whether the framer has replaced a head for which there was no memory. */
  volatile boolean hasDroppedHead;

  private final Exchange.Capacity capacity;
  private final Optional<InetAddress> address;
  private final LongSupplier nanoTime;
  private final HeapBudget.Loan incoming;
  private final HeapBudget.Loan outgoing;

  private Optional<Exchange> exchange = Optional.empty();
  private long idleSinceNanos;
  private boolean isAnswered;
  private boolean hasAnswerBegun;
  private boolean hasBodyEnded;

  private int unframedBytes;
  private int lastPieceBytes;
  private boolean lacksMemory;
  private boolean isWriting;
  private boolean borrowsForWrite;
  private long borrowingSinceNanos;

  ClientConnection(
      Exchange.Capacity capacity, Optional<InetAddress> address, LongSupplier nanoTime) {
    this.address = address;
    this.capacity = capacity;
    this.nanoTime = nanoTime;
    incoming = capacity.budget().loan();
    outgoing = capacity.budget().loan();
    idleSinceNanos = nanoTime.getAsLong();
  }

  // --- bytes

  /** Notes bytes from the socket. They wait in TLS or the framer until they make a piece. */
  synchronized void received(int bytes) {
    if (!borrows()) {
      borrowingSinceNanos = nanoTime.getAsLong();
    }
    unframedBytes += bytes;
    if (borrowsForRead() && !incoming.tryBorrow(Use.MESSAGE, unframedBytes)) {
      incoming.hold(Use.MESSAGE, unframedBytes);
      lacksMemory = true;
    }
  }

  /** Notes that a head, or a part of a body, has been passed to the parser. */
  synchronized void framed(int bytes) {
    if (unframedBytes > Exchange.SMALL_BYTES) {
      incoming.release();
    }
    unframedBytes = 0;
    lastPieceBytes = bytes;
    lacksMemory = false;
  }

  /** Returns whether the bytes since the last piece have overdrawn the budget. */
  synchronized boolean lacksMemory() {
    return lacksMemory;
  }

  synchronized void writing(int bytes) {
    isWriting = true;
    hasAnswerBegun = isAnswered;
    if (bytes > Exchange.SMALL_BYTES && exchange.filter(own -> own.covers(bytes)).isEmpty()) {
      borrowsForWrite = true;
      borrowingSinceNanos = nanoTime.getAsLong();
      boolean isShared = exchange.filter(Exchange::sharesAnswer).isPresent();
      // One record is being written, and the next one waits.
      outgoing.hold(Use.ANSWER, (isShared ? 0 : bytes) + 2L * TlsStage.MAX_RECORD_BYTES);
    }
  }

  /** Notes that the socket has taken a part of the write. */
  synchronized void progressed() {
    if (borrowsForWrite) {
      borrowingSinceNanos = nanoTime.getAsLong();
    }
  }

  /** Notes that the socket has asked for more bytes. */
  void written() {
    synchronized (this) {
      isWriting = false;
      if (borrowsForWrite) {
        borrowsForWrite = false;
        outgoing.release();
      }
    }
    endExchangeIfOver();
  }

  private boolean borrowsForRead() {
    return unframedBytes > Exchange.SMALL_BYTES && exchange.filter(Exchange::isProtected).isEmpty();
  }

  private boolean borrows() {
    return borrowsForRead() || borrowsForWrite;
  }

  /** Returns whether the client has kept borrowed bytes waiting for this long. */
  synchronized boolean hasStalledFor(Duration time) {
    // While a handler works, it is the node that doesn't read.
    boolean waitsForClient =
        borrowsForWrite
            || borrowsForRead() && !responded.isDone() && (exchange.isEmpty() || isAnswered);
    return waitsForClient && nanoTime.getAsLong() - borrowingSinceNanos >= time.toNanos();
  }

  // --- requests

  /**
   * Begins the next exchange when the last response has been sent, so that a client that pipelines
   * requests without reading can't pile up responses.
   */
  CompletionStage<Exchange> nextExchange() {
    CompletionStage<Done> sent;
    int headBytes;
    synchronized (this) {
      sent = exchange.map(Exchange::ended).orElse(DONE);
      headBytes = lastPieceBytes;
    }
    return sent.thenApply(_ -> begin(headBytes));
  }

  private synchronized Exchange begin(int headBytes) {
    exchange = Optional.of(new Exchange(capacity, address, headBytes));
    return exchange.get();
  }

  /**
   * Notes that the handler has finished, and that its response is on its way to Pekko.
   *
   * @param isStreamed whether {@link #bodyEnded} follows
   */
  void answered(boolean isStreamed) {
    synchronized (this) {
      isAnswered = true;
      hasBodyEnded = !isStreamed;
      borrowingSinceNanos = nanoTime.getAsLong();
    }
    endExchangeIfOver();
  }

  void bodyEnded() {
    synchronized (this) {
      hasBodyEnded = true;
    }
    endExchangeIfOver();
  }

  /** A handler counts until it finishes, or clients that leave could start any number of them. */
  private void endExchangeIfOver() {
    Exchange over;
    synchronized (this) {
      boolean isSent = hasAnswerBegun && hasBodyEnded && !isWriting;
      if (!isAnswered || !isSent && !ended.isDone()) {
        return;
      }
      over = exchange.orElseThrow();
      exchange = Optional.empty();
      isAnswered = false;
      hasAnswerBegun = false;
      idleSinceNanos = nanoTime.getAsLong();
    }
    over.end();
  }

  /** Returns for how long the connection has waited for a request, or -1 if it doesn't wait. */
  synchronized long idleNanos(long nowNanos) {
    return exchange.isPresent() || isWriting ? -1 : nowNanos - idleSinceNanos;
  }

  /** Gives back all that the connection has borrowed. */
  void end() {
    ended.complete(Done.getInstance());
    endExchangeIfOver();
    incoming.close();
    outgoing.close();
  }
}
