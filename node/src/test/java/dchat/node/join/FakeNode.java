package dchat.node.join;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/** A node's HTTP API that returns the given responses one after the other. */
public final class FakeNode implements AutoCloseable {

  /** A response. The last one is repeated. */
  public record Answer(int status, Map<String, String> headers, String body) {
    public static Answer json(int status, String body) {
      return new Answer(status, Map.of(), body);
    }

    /** Begins and never ends, as if the power had failed. */
    public static final Answer STALLED =
        new Answer(200, Map.of("Content-Type", "application/json"), "{");

    /** Refuses a request without the admin token and names its file, as on the same machine. */
    static Answer tokenIn(Path file) {
      return json(401, "{\"code\":\"admin-token-required\",\"adminTokenFile\":\"" + file + "\"}");
    }

    public static Answer problem(int status, String code, String detail) {
      return json(status, "{\"code\":\"%s\",\"detail\":\"%s\"}".formatted(code, detail));
    }
  }

  private final HttpServer server;
  private final Deque<Answer> answers = new ConcurrentLinkedDeque<>();
  public final List<String> requests = new CopyOnWriteArrayList<>();

  /** The Authorization header of each request; empty where there was none. */
  public final List<String> authorizations = new CopyOnWriteArrayList<>();

  public FakeNode(Answer... answers) throws IOException {
    this.answers.addAll(List.of(answers));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body);
    authorizations.add(
        Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization")).orElse(""));
    Answer next = answers.size() > 1 ? answers.poll() : answers.peek();
    next.headers().forEach((name, value) -> exchange.getResponseHeaders().add(name, value));
    byte[] bytes = next.body().getBytes(StandardCharsets.UTF_8);
    boolean stalls = next.equals(Answer.STALLED);
    exchange.sendResponseHeaders(next.status(), bytes.length + (stalls ? 1 : 0));
    exchange.getResponseBody().write(bytes);
    exchange.getResponseBody().flush();
    if (!stalls) {
      exchange.close();
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
