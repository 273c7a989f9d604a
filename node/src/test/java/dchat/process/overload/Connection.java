package dchat.process.overload;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** An HTTPS connection that is cheap enough for thousands, and reads only when it is asked to. */
final class Connection implements AutoCloseable {
  /** Far longer than a node may let a request wait. */
  static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Without the optimizing compiler, these are five times as fast as AES. */
  static final List<String> CHACHA =
      List.of(
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  private static final int PIECE = 16 << 10;

  /** The status and the headers of a response. The names are in lower case. */
  record Head(int status, Map<String, String> headers) {
    boolean isRefusal() {
      return status == 503 || status == 429;
    }

    /** Returns zero without a valid {@code Retry-After}. */
    Duration retryAfter() {
      String seconds = headers.getOrDefault("retry-after", "");
      return Duration.ofSeconds(seconds.matches("\\d{1,9}") ? Long.parseLong(seconds) : 0);
    }
  }

  private final Socket socket = new Socket();
  private InputStream in;
  private OutputStream out;
  private boolean chunked;

  /** What is left of the body, or of its current chunk. */
  private long left;

  /**
   * @param from the last number of the loopback address to connect from
   * @param protocol TLSv1.3, or TLSv1.2, which resumes a session without a key exchange
   */
  void open(SSLContext tls, InetSocketAddress node, int from, String protocol) throws IOException {
    socket.setReceiveBufferSize(PIECE);
    // A reset leaves no port in TIME_WAIT, and is how a phone's connection often ends.
    socket.setSoLinger(true, 0);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    socket.bind(new InetSocketAddress("127.0.0." + from, 0));
    socket.connect(node, (int) TIMEOUT.toMillis());
    var secure =
        (SSLSocket) tls.getSocketFactory().createSocket(socket, "127.0.0.1", node.getPort(), true);
    secure.setEnabledProtocols(new String[] {protocol});
    secure.setEnabledCipherSuites(CHACHA.toArray(String[]::new));
    secure.startHandshake();
    in = new BufferedInputStream(secure.getInputStream(), 512);
    out = secure.getOutputStream();
  }

  /** Turns the timeout off, for an answer that depends on this client. */
  void waitWithoutLimit() throws IOException {
    socket.setSoTimeout(0);
  }

  void write(byte[] bytes, int from, int to) throws IOException {
    out.write(bytes, from, to - from);
  }

  /** Sends a whole request. If the node stops reading, its answer may say why. */
  Head exchange(Request request) throws IOException {
    try {
      write(request.head(), 0, request.head().length);
      write(request.body(), 0, request.body().length);
    } catch (IOException _) {
      // Reading fails too, unless there is an answer.
    }
    return readHead();
  }

  Head readHead() throws IOException {
    int status = Integer.parseInt(readLine().split(" ")[1]);
    Map<String, String> headers = new HashMap<>();
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      String[] header = line.split(": *", 2);
      headers.put(header[0].toLowerCase(Locale.ROOT), header[1]);
    }
    chunked = headers.containsKey("transfer-encoding");
    left = Long.parseLong(headers.getOrDefault("content-length", "0"));
    return new Head(status, headers);
  }

  /**
   * Returns the next piece of the body, which is empty at its end.
   *
   * @throws IOException if the body is cut
   */
  byte[] readPiece() throws IOException {
    if (left == 0 && chunked) {
      left = Long.parseLong(readLine(), 16);
      chunked = left > 0;
      if (!chunked) {
        readLine();
      }
    }
    int wanted = (int) Math.min(left, PIECE);
    byte[] piece = in.readNBytes(wanted);
    if (piece.length < wanted) {
      throw new EOFException("the body lacks " + (left - piece.length) + " bytes or more");
    }
    left -= wanted;
    if (left == 0 && chunked) {
      readLine();
    }
    return piece;
  }

  /** Reads the rest of the body into {@code sink}. */
  void readRest(OutputStream sink) throws IOException {
    for (byte[] piece = readPiece(); piece.length > 0; piece = readPiece()) {
      sink.write(piece);
    }
  }

  String readText() throws IOException {
    var body = new ByteArrayOutputStream();
    readRest(body);
    return body.toString(StandardCharsets.ISO_8859_1);
  }

  /** Waits until either side closes the connection. */
  void awaitClose() {
    try {
      waitWithoutLimit();
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // Closed as well.
    }
  }

  private String readLine() throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the node closed the connection");
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // Nothing is left to release.
    }
  }
}
