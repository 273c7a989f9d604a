package dchat.client.bench;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A blocking connection to one node, for one request after the other. It reads only as much of HTTP
 * as a load generator needs, because general clients take several times as much CPU time.
 */
final class Connection implements AutoCloseable {
  /** A response. Its head is in lower case, and its body has one char per byte. */
  record Response(int status, String head, String body) {
    /** Stands for a request that got no answer. */
    static Response none(String reason) {
      return new Response(0, "", reason);
    }

    boolean isOk() {
      return status / 100 == 2;
    }

    String reason() {
      return status == 0 ? body : ("http " + status + " " + code()).strip();
    }

    /** Returns a header's value, or an empty string. */
    String header(String name) {
      int at = head.indexOf("\n" + name + ": ");
      return at < 0 ? "" : head.substring(at + name.length() + 3, head.indexOf('\r', at));
    }

    /** Returns the API's name for a refusal, or an empty string. */
    String code() {
      return CODE.matcher(body).results().map(found -> found.group(1)).findFirst().orElse("");
    }
  }

  static final String TIMED_OUT = "no answer in time";
  static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration SOON = Duration.ofSeconds(1);
  private static final String HEAD_END = "\r\n\r\n";
  private static final String LENGTH = "\r\ncontent-length: ";
  private static final String CHUNKED = "\r\ntransfer-encoding: chunked";
  private static final String LAST_CHUNK = "\r\n0\r\n\r\n";
  private static final Pattern CODE = Pattern.compile("\"code\": ?\"([\\w-]+)\"");
  private static final String EVENTS = "\r\ncontent-type: text/event-stream";

  private final Wire wire;
  private final ByteBuffer buffer = ByteBuffer.allocate(Wire.MIN_BUFFER_BYTES);
  private volatile boolean waiting;
  private volatile long usedNanos = System.nanoTime();

  Connection(Target node, int ticketKey) throws IOException {
    wire = new Wire(SocketChannel.open(), node, ticketKey);
    try {
      wire.channel().socket().setTcpNoDelay(true);
      wire.channel().socket().connect(node.address(), (int) PATIENCE.toMillis());
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  Wire wire() {
    return wire;
  }

  /** Returns whether the node may have closed the connection, because it wasn't used. */
  boolean isOld() {
    return System.nanoTime() - usedNanos > SOON.toNanos();
  }

  /**
   * Closes the connection if a response is late. Another thread calls this now and then, because a
   * timeout for each request would take a third of its CPU time.
   */
  void closeIfLate() {
    if (waiting && System.nanoTime() - usedNanos > PATIENCE.toNanos()) {
      close();
    }
  }

  /** Returns the whole response, or an event stream's beginning. Chunks aren't decoded. */
  Response ask(String request) throws IOException {
    usedNanos = System.nanoTime();
    waiting = true;
    wire.send(request, buffer);
    var received = new StringBuilder(receive());
    int headEnd = received.indexOf(HEAD_END);
    while (headEnd < 0) {
      headEnd = received.append(receive()).indexOf(HEAD_END);
    }
    int bodyAt = headEnd + HEAD_END.length();
    String head = received.substring(0, headEnd + 1);
    int status = status(head);
    String headers = head.toLowerCase(Locale.ROOT);
    if (headers.contains(CHUNKED)) {
      // JSON contains no carriage return.
      while (received.indexOf(LAST_CHUNK, received.length() - LAST_CHUNK.length()) < 0) {
        received.append(receive());
      }
    } else if (status != HttpURLConnection.HTTP_NO_CONTENT && !headers.contains(EVENTS)) {
      int end = bodyAt + bodyLength(headers);
      while (received.length() < end) {
        received.append(receive());
      }
    }
    waiting = false;
    return new Response(status, headers, received.substring(bodyAt));
  }

  private String receive() throws IOException {
    return wire.read(buffer);
  }

  /** Returns the status of a response that begins with {@code text}. */
  private static int status(String text) throws IOException {
    if (!text.startsWith("HTTP/1.") || text.length() < 12) {
      throw new IOException("not an HTTP/1 response");
    }
    return Integer.parseInt(text.substring(9, 12));
  }

  private static int bodyLength(String head) throws IOException {
    int at = head.indexOf(LENGTH) + LENGTH.length();
    if (at < LENGTH.length()) {
      throw new IOException("the response has no length");
    }
    return Integer.parseInt(head.substring(at, head.indexOf('\r', at)));
  }

  @Override
  public void close() {
    wire.close();
  }

  static String describe(IOException e) {
    return switch (e) {
      case ConnectException refused -> "connection refused";
      case SocketTimeoutException late -> TIMED_OUT;
      case EOFException ended -> "connection closed";
      case ClosedChannelException closed -> "no answer in " + PATIENCE.toSeconds() + " s";
      default ->
          e.getMessage() == null || e.getMessage().startsWith("Connection reset")
              ? "connection reset"
              : e.getMessage();
    };
  }
}
