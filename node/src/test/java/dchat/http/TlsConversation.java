package dchat.http;

import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_WRAP;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;
import static javax.net.ssl.SSLEngineResult.Status.BUFFER_UNDERFLOW;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.tls.Authority;
import dchat.tls.Credentials;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.SourceQueueWithComplete;
import org.apache.pekko.util.ByteString;

/**
 * A TLS stage between a client and a server, both played by the test's thread. Writes never block,
 * and a side reads only while the test waits for it, so each is a slow reader by default.
 */
final class TlsConversation implements AutoCloseable {
  /** How a side's input ended. */
  enum End {
    OPEN,
    /** For the client, with close_notify. */
    COMPLETE,
    /** Without close_notify, which many clients take for a complete response. */
    SILENT,
    ERROR
  }

  /** A CA, and the keys that it has issued to a node. */
  record Keys(Authority ca, Credentials node) {
    static Keys create(Path folder) throws Exception {
      var ca = new Authority("the CA");
      var files = ca.issue(folder, "node0");
      return new Keys(
          ca,
          Credentials.load(files, Credentials.Use.CLIENTS, "127.0.0.1", InstantSource.system()));
    }
  }

  /** What one side has read. */
  static final class Reader {
    private final SinkQueueWithCancel<ByteString> queue;
    private CompletableFuture<Optional<ByteString>> next;
    private ByteString bytes = ByteString.emptyByteString();
    private End end = End.OPEN;
    private Throwable failure;

    private Reader(SinkQueueWithCancel<ByteString> queue) {
      this.queue = queue;
    }

    ByteString bytes() {
      return bytes;
    }

    End end() {
      return end;
    }

    Throwable failure() {
      return failure;
    }

    void cancel() {
      queue.cancel();
    }

    private void discardRest() {
      queue.pull().thenAccept(element -> element.ifPresent(_ -> discardRest()));
    }

    private CompletableFuture<Optional<ByteString>> pull() {
      if (next == null) {
        next = queue.pull().toCompletableFuture();
      }
      return next;
    }

    private Optional<ByteString> take(End ifFinished) {
      try {
        Optional<ByteString> element = next.join();
        end = element.isPresent() ? end : ifFinished;
        return element;
      } catch (CompletionException e) {
        failure = e.getCause();
        end = End.ERROR;
        return Optional.empty();
      } finally {
        next = null;
      }
    }
  }

  private static final int MAX_QUEUED = 1000;

  final Reader client;
  final Reader server;
  final SSLEngine engine;

  private final SourceQueueWithComplete<List<ByteString>> fromClient;
  private final SourceQueueWithComplete<List<ByteString>> fromServer;
  private final IntSupplier readSizes;
  private final ByteBuffer output = ByteBuffer.allocate(1 << 16);
  private ByteString unwritten = ByteString.emptyByteString();
  private ByteString undecrypted = ByteString.emptyByteString();

  /** For each amount of the client's data, how many encrypted bytes it has sent up to there. */
  private final NavigableMap<Long, Long> encryptedAt = new ConcurrentSkipListMap<>();

  private long dataWritten;
  private long bytesWritten;

  private final AtomicLong takenFromClient = new AtomicLong();
  private final AtomicLong givenToServer = new AtomicLong();
  private final AtomicLong takenFromServer = new AtomicLong();
  private final AtomicLong givenToClient = new AtomicLong();
  private final AtomicLong maxBacklog = new AtomicLong();

  /**
   * @param readSizes cuts the client's bytes into the socket's reads
   */
  TlsConversation(
      Graph<BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound>, NotUsed> stage,
      SSLContext context,
      String protocol,
      IntSupplier readSizes) {
    this.readSizes = readSizes;
    engine = context.createSSLEngine("localhost", 443);
    engine.setUseClientMode(true);
    engine.setEnabledProtocols(new String[] {protocol});
    encryptedAt.put(0L, 0L);
    var serverSide =
        Flow.fromSinkAndSourceMat(
            Flow.of(SslTlsInbound.class)
                .collectType(SessionBytes.class)
                .map(inbound -> counted(inbound.bytes(), givenToServer))
                .toMat(reader(), Keep.right()),
            writer().<SslTlsOutbound>map(bytes -> new SendBytes(takeFromServer(bytes))),
            Keep.both());
    var clientSide =
        Flow.fromSinkAndSourceMat(
            Flow.of(ByteString.class)
                .map(bytes -> counted(bytes, givenToClient))
                .toMat(reader(), Keep.right()),
            writer().map(this::takeFromClient),
            Keep.both());
    var ends =
        serverSide
            .join(BidiFlow.fromGraph(stage))
            .joinMat(clientSide, Keep.both())
            .run(HttpTest.KIT.system());
    server = new Reader(ends.first().first());
    fromServer = ends.first().second();
    client = new Reader(ends.second().first());
    fromClient = ends.second().second();
  }

  private static Sink<ByteString, SinkQueueWithCancel<ByteString>> reader() {
    return Sink.<ByteString>queue().addAttributes(Attributes.inputBuffer(1, 1));
  }

  private static Source<ByteString, SourceQueueWithComplete<List<ByteString>>> writer() {
    return Source.<List<ByteString>>queue(MAX_QUEUED, OverflowStrategy.fail())
        .mapConcat(pieces -> pieces);
  }

  private static ByteString counted(ByteString bytes, AtomicLong count) {
    count.addAndGet(bytes.size());
    return bytes;
  }

  private ByteString takeFromServer(ByteString bytes) {
    maxBacklog.accumulateAndGet(takenFromServer.get() - givenToClient.get(), Math::max);
    return counted(bytes, takenFromServer);
  }

  private ByteString takeFromClient(ByteString bytes) {
    long passedOn = encryptedAt.floorEntry(givenToServer.get()).getValue();
    maxBacklog.accumulateAndGet(takenFromClient.get() - passedOn, Math::max);
    return counted(bytes, takenFromClient);
  }

  /** Returns the most bytes of one direction that the stage held when it took more. */
  long maxBacklog() {
    return maxBacklog.get();
  }

  void handshake() throws SSLException {
    engine.beginHandshake();
    do {
      clientWrites(nextFlight());
    } while (client.end == End.OPEN && engine.getHandshakeStatus() != NOT_HANDSHAKING);
  }

  /** Waits for the client's turn in the handshake, and returns its records without sending them. */
  ByteString nextFlight() throws SSLException {
    await(
        () ->
            client.end != End.OPEN
                || unwritten.nonEmpty()
                || List.of(NEED_WRAP, NOT_HANDSHAKING).contains(engine.getHandshakeStatus()),
        client,
        server);
    return encrypt(ByteString.emptyByteString());
  }

  /** Returns the records that the client's engine has queued, and then those for the data. */
  ByteString encrypt(ByteString data) throws SSLException {
    ByteBuffer from = data.toByteBuffer();
    ByteString records = unwritten;
    unwritten = ByteString.emptyByteString();
    while (!engine.isOutboundDone()
        && (from.hasRemaining() || engine.getHandshakeStatus() == NEED_WRAP)) {
      SSLEngineResult result = engine.wrap(from, output.clear());
      records = records.concat(ByteString.fromByteBuffer(output.flip()));
      dataWritten += result.bytesConsumed();
      bytesWritten += result.bytesProduced();
      encryptedAt.put(dataWritten, bytesWritten);
    }
    return records;
  }

  void clientSends(ByteString data) throws SSLException {
    clientWrites(encrypt(data));
  }

  void clientWrites(ByteString bytes) {
    List<ByteString> reads = new ArrayList<>();
    for (ByteString rest = bytes; rest.nonEmpty(); rest = rest.drop(reads.getLast().size())) {
      reads.add(rest.take(readSizes.getAsInt()));
    }
    fromClient.offer(reads);
  }

  void clientSendsCloseNotify() throws SSLException {
    engine.closeOutbound();
    clientSends(ByteString.emptyByteString());
  }

  void clientSendsFin() {
    fromClient.complete();
  }

  void clientResets() {
    fromClient.fail(new IllegalStateException("connection reset"));
  }

  void serverSends(ByteString data) {
    fromServer.offer(List.of(data));
  }

  /** The sources keep their last element until they get another. */
  void forgetWrites() {
    fromClient.offer(List.of());
    fromServer.offer(List.of());
  }

  void serverCompletes() {
    fromServer.complete();
  }

  void serverFails() {
    fromServer.fail(new IllegalStateException("the response broke off"));
  }

  /** Lets a side read until it has this many bytes in total. */
  void read(Reader side, int total, Reader... others) {
    List<Reader> readers = new ArrayList<>(List.of(others));
    readers.add(side);
    await(() -> side.bytes.size() >= total || side.end != End.OPEN, readers.toArray(Reader[]::new));
    assertThat(side.bytes.size()).as("bytes before %s", side.failure).isGreaterThanOrEqualTo(total);
  }

  /** Lets both sides read until this one's input ends. */
  End readToEnd(Reader side) {
    await(() -> side.end != End.OPEN, client, server);
    return side.end;
  }

  private void await(BooleanSupplier condition, Reader... readers) {
    while (!condition.getAsBoolean()) {
      List<Reader> open = List.of(readers).stream().filter(side -> side.end == End.OPEN).toList();
      CompletableFuture.anyOf(open.stream().map(Reader::pull).toArray(CompletableFuture<?>[]::new))
          .exceptionally(_ -> null)
          .orTimeout(30, TimeUnit.SECONDS)
          .join();
      if (open.contains(client) && client.next.isDone()) {
        client.take(End.SILENT).ifPresent(this::decrypt);
      }
      if (open.contains(server) && server.next.isDone()) {
        server.take(End.COMPLETE).ifPresent(data -> server.bytes = server.bytes.concat(data));
      }
    }
  }

  private void decrypt(ByteString bytes) {
    ByteBuffer from = ByteBuffer.wrap(undecrypted.concat(bytes).toArray());
    try {
      while (client.end == End.OPEN
          && engine.unwrap(from, output.clear()).getStatus() != BUFFER_UNDERFLOW) {
        client.bytes = client.bytes.concat(ByteString.fromByteBuffer(output.flip()));
        Optional.ofNullable(engine.getDelegatedTask()).ifPresent(Runnable::run);
        client.end = engine.isInboundDone() ? End.COMPLETE : End.OPEN;
        if (engine.getHandshakeStatus() == NEED_WRAP) {
          // In a handshake, the engine reads no further record before it has written its own.
          unwritten = encrypt(ByteString.emptyByteString());
        }
      }
    } catch (SSLException e) {
      client.failure = e;
      client.end = End.ERROR;
      // The stage reads the client's FIN only after it has sent the rest of its handshake.
      client.discardRest();
    }
    undecrypted = ByteString.fromByteBuffer(from);
  }

  @Override
  public void close() {
    clientResets();
    serverFails();
    client.cancel();
    server.cancel();
  }
}
