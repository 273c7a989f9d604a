package dchat.client.bench;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;

/**
 * Sends requests and reads responses, with or without TLS. Unlike an {@code SSLSocket}, it works
 * with a selector. For one thread at a time.
 */
final class Wire {
  /** Has room for the largest TLS record. */
  static final int MIN_BUFFER_BYTES = 20 * 1024;

  private final SocketChannel channel;
  private final Optional<SSLEngine> engine;

  /** The beginning of a TLS record whose end hasn't arrived. */
  private byte[] rest = {};

  private long deadline;

  /**
   * @param channel blocks until the request is sent
   * @param ticketKey replaces the port, by which Java looks up TLS session tickets
   */
  Wire(SocketChannel channel, Target target, int ticketKey) {
    this.channel = channel;
    engine = target.tls().map(tls -> tls.createSSLEngine(target.url().getHost(), ticketKey));
    engine.ifPresent(
        tls -> {
          tls.setUseClientMode(true);
          tls.setSSLParameters(Target.tlsParameters());
        });
  }

  SocketChannel channel() {
    return channel;
  }

  /** Makes blocking reads fail after this time, in milliseconds since the epoch. */
  void expireAt(long millis) {
    deadline = millis;
  }

  void close() {
    try {
      channel.close();
    } catch (IOException e) {
      // The connection is unusable anyway.
    }
  }

  /** Sends the request, after a handshake if one is needed. */
  void send(String request, ByteBuffer buffer) throws IOException {
    ByteBuffer plain = ByteBuffer.wrap(request.getBytes(StandardCharsets.ISO_8859_1));
    while (plain.hasRemaining()) {
      if (engine.isEmpty()) {
        channel.write(plain);
      } else if (status(engine.get()) != HandshakeStatus.NEED_UNWRAP) {
        requireOpen(engine.get().wrap(plain, buffer.clear()));
        channel.write(buffer.flip());
      } else if (!unwrap(engine.get(), buffer.clear().put(rest).flip(), new StringBuilder())) {
        fill(buffer);
        keep(buffer);
      } else {
        keep(buffer);
      }
    }
  }

  /** Returns what has arrived, with one char per byte. That may be nothing. */
  String read(ByteBuffer buffer) throws IOException {
    fill(buffer);
    if (engine.isEmpty()) {
      return new String(buffer.array(), 0, buffer.limit(), StandardCharsets.ISO_8859_1);
    }
    var text = new StringBuilder();
    boolean whole = true;
    while (whole && buffer.hasRemaining()) {
      whole = unwrap(engine.get(), buffer, text);
    }
    keep(buffer);
    if (engine.get().isInboundDone()) {
      // A node sends no FIN after TLS's last record, so a selector wouldn't report the end.
      channel.shutdownInput();
    }
    return text.toString();
  }

  private void fill(ByteBuffer buffer) throws IOException {
    buffer.clear().put(rest);
    int length;
    if (deadline > 0 && channel.isBlocking()) {
      channel.socket().setSoTimeout((int) Math.max(1, deadline - System.currentTimeMillis()));
      length =
          channel.socket().getInputStream().read(buffer.array(), rest.length, buffer.remaining());
    } else {
      length = channel.read(buffer);
    }
    if (length < 0) {
      throw new EOFException();
    }
    buffer.position(0).limit(rest.length + length);
  }

  private void keep(ByteBuffer buffer) {
    rest = new byte[buffer.remaining()];
    buffer.get(rest);
  }

  /** Decrypts one record. Returns false if it is incomplete. */
  private static boolean unwrap(SSLEngine engine, ByteBuffer records, StringBuilder text)
      throws IOException {
    // A record is longer than its content.
    ByteBuffer plain = ByteBuffer.allocate(records.remaining());
    SSLEngineResult result = engine.unwrap(records, plain);
    if (text.isEmpty()) {
      // Otherwise the next read reports the end, so that the text before it isn't lost.
      requireOpen(result);
    }
    text.append(new String(plain.array(), 0, plain.position(), StandardCharsets.ISO_8859_1));
    status(engine);
    return result.bytesConsumed() > 0;
  }

  private static void requireOpen(SSLEngineResult result) throws EOFException {
    if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
      throw new EOFException();
    }
  }

  /** Runs the engine's pending computations, and returns what it needs then. */
  private static HandshakeStatus status(SSLEngine engine) {
    while (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
      engine.getDelegatedTask().run();
    }
    return engine.getHandshakeStatus();
  }
}
