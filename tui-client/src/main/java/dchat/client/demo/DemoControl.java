package dchat.client.demo;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dchat.client.api.common.Session;
import dchat.client.demo.Faults.Verb;
import dchat.client.tui.model.Cmd;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Allows the browser's cluster page to cause and end a demo's failures, and to sign in as the owner
 * of its sample chat. It accepts only connections from this machine, from pages of the demo's
 * nodes, with the token from the URL that the demo prints.
 */
public final class DemoControl implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TOKEN_BYTES = 12;
  private static final Pattern DEED = Pattern.compile("/([a-z]+)/([A-Za-z0-9+]*)");

  private final HttpServer server;
  private final String token;
  private volatile boolean hasHadCommand;

  private DemoControl(HttpServer server, String token) {
    this.server = server;
    this.token = token;
  }

  /** Chooses a port and a token. Nothing is answered before {@link #serve}. */
  public static DemoControl prepare() throws IOException {
    return new DemoControl(
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0),
        newSecret(TOKEN_BYTES));
  }

  static String newSecret(int bytes) {
    byte[] secret = new byte[bytes];
    new SecureRandom().nextBytes(secret);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  /** Returns the address for the page's commands. Nodes must allow their pages to connect to it. */
  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Returns the address that opens the chat with the buttons. */
  public URI page(DemoCluster cluster) {
    int port = server.getAddress().getPort();
    return cluster.nodes().getFirst().url().resolve("/#demo=" + port + "." + token);
  }

  /** Returns the URL that also signs in as the owner of the sample chat. */
  URI ownersPage(DemoCluster cluster) {
    return URI.create(page(cluster) + ".owner");
  }

  /**
   * @param commands runs the commands, as in the terminal
   */
  public void serve(DemoCluster cluster, DemoCommands commands) {
    server.createContext("/", exchange -> answer(exchange, cluster, commands));
    server.setExecutor(Thread::startVirtualThread);
    server.start();
  }

  private void answer(HttpExchange exchange, DemoCluster cluster, DemoCommands commands)
      throws IOException {
    try (exchange) {
      String origin = String.valueOf(exchange.getRequestHeaders().getFirst("Origin"));
      if (cluster.urls().stream().noneMatch(url -> url.toString().equals(origin))) {
        exchange.sendResponseHeaders(403, -1);
        return;
      }
      var headers = exchange.getResponseHeaders();
      headers.set("Access-Control-Allow-Origin", origin);
      headers.set("Access-Control-Allow-Headers", "Authorization");
      headers.set("Access-Control-Max-Age", "7200");
      String method = exchange.getRequestMethod();
      if (method.equals("OPTIONS")) {
        exchange.sendResponseHeaders(204, -1);
        return;
      }
      if (!isRight(exchange.getRequestHeaders().getFirst("Authorization"))) {
        exchange.sendResponseHeaders(401, -1);
        return;
      }
      String path = exchange.getRequestURI().getPath();
      Matcher deed = DEED.matcher(path);
      Optional<Session> session = Optional.empty();
      if (method.equals("POST") && path.equals("/join") && commands.createsAccount()) {
        session = commands.join(Objects.toString(exchange.getRequestURI().getQuery(), ""));
      } else if (method.equals("POST") && path.equals("/input")) {
        commands.onInput();
      } else if (method.equals("POST") && deed.matches() && Verb.named(deed.group(1)).isPresent()) {
        // Don't wait for the command, because it waits for starting nodes and for a new leader.
        var command = new Cmd.Extra(deed.group(1), deed.group(2));
        Thread.startVirtualThread(() -> commands.run(command));
        hasHadCommand = true;
      } else if (!method.equals("GET")) {
        exchange.sendResponseHeaders(404, -1);
        return;
      }
      ObjectNode state = states(cluster).put("notice", commands.board().notice());
      session.ifPresent(s -> state.putObject("me").put("name", s.name()).put("token", s.token()));
      // Without a sample chat, the page looks like any other until the first experiment.
      if (commands.createsAccount() || hasHadCommand) {
        state
            .putObject("guide")
            .put("report", commands.board().report())
            .put(
                "terminal",
                commands.guide().flatMap(DemoGuide::howToJoin).orElse(cluster.howToJoin()))
            .putPOJO("hint", commands.board().hint().orElse(null));
      }
      byte[] body = JSON.writeValueAsBytes(state);
      headers.set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private boolean isRight(String authorization) {
    return authorization != null
        && MessageDigest.isEqual(
            authorization.getBytes(StandardCharsets.UTF_8),
            ("Bearer " + token).getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectNode states(DemoCluster cluster) {
    ObjectNode body = JSON.createObjectNode();
    ArrayNode nodes = body.putArray("nodes");
    for (DemoNode node : cluster.nodes()) {
      String state = node.isPaused() ? "paused" : node.isRunning() ? "running" : "stopped";
      boolean isCutOff = cluster.cutOff().contains(node.id());
      nodes.addObject().put("id", node.id()).put("state", state).put("cut", isCutOff);
    }
    return body;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
