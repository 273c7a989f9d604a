package dchat.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sends HTTP requests over one connection, on the caller's thread. The JDK's client passes each
 * request between several threads, which matters in a test with a million requests.
 */
public final class PlainClient implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIMEOUT_MILLIS = 60_000;

  public record Answer(int status, Map<String, String> headers, String body) {
    public JsonNode json() {
      try {
        return JSON.readTree(body);
      } catch (IOException e) {
        throw new AssertionError("not JSON: " + body, e);
      }
    }

    public Optional<String> header(String name) {
      return Optional.ofNullable(headers.get(name));
    }
  }

  private final InetSocketAddress server;
  private Socket socket = new Socket();
  private InputStream in;

  public PlainClient(InetSocketAddress server) {
    this.server = server;
  }

  public Answer ask(String method, String path, Optional<String> token, String body) {
    return ask(method, path, token, Map.of(), body);
  }

  public Answer ask(
      String method,
      String path,
      Optional<String> token,
      Map<String, String> headers,
      String body) {
    var lines = new StringBuilder();
    headers.forEach((name, value) -> lines.append(name + ": " + value + "\r\n"));
    String content = new String(SamplePreview.encode(body), ISO_8859_1);
    String request =
        "%s %s HTTP/1.1\r\nHost: 127.0.0.1:%d\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(
                method,
                path,
                server.getPort(),
                token.map(text -> "Authorization: Bearer " + text + "\r\n").orElse("") + lines,
                content.length(),
                content);
    try {
      if (!socket.isConnected()) {
        socket.connect(server, TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new BufferedInputStream(socket.getInputStream());
      }
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      Answer answer = read();
      if (answer.header("Connection").filter("close"::equalsIgnoreCase).isPresent()) {
        close();
      }
      return answer;
    } catch (IOException e) {
      throw new UncheckedIOException("no response to " + method + " " + path, e);
    }
  }

  private Answer read() throws IOException {
    int status = Integer.parseInt(line().split(" ")[1]);
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String line = line(); !line.isEmpty(); line = line()) {
      String[] header = line.split(":", 2);
      headers.merge(header[0], header[1].strip(), (one, other) -> one + ", " + other);
    }
    var body = new ByteArrayOutputStream();
    if (headers.containsKey("Transfer-Encoding")) {
      int size;
      do {
        size = Integer.parseInt(line(), 16);
        body.write(in.readNBytes(size));
        line();
      } while (size > 0);
    } else {
      body.write(in.readNBytes(Integer.parseInt(headers.getOrDefault("Content-Length", "0"))));
    }
    return new Answer(status, headers, body.toString(UTF_8));
  }

  private String line() throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  /** The next request opens a new connection. */
  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    socket = new Socket();
  }
}
