package dchat.client.mcp;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import io.modelcontextprotocol.spec.McpServerTransportProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Mono;

/** One JSON-RPC message per line. The SDK's own transport goes silent after a malformed line. */
final class LineTransport implements McpServerTransportProvider, McpServerTransport {
  static final McpJsonMapper JSON = new JacksonMcpJsonMapper(new ObjectMapper());
  private static final String PARSE_ERROR =
      """
      {"jsonrpc":"2.0","id":null,"error":{"code":-32700,"message":"Not a JSON-RPC message"}}\
      """;

  private final PrintStream out;
  private McpServerSession session;

  LineTransport(OutputStream out) {
    this.out = new PrintStream(out, true, StandardCharsets.UTF_8);
  }

  /** Handles requests concurrently. When the input ends, open ones get a minute to finish. */
  void serve(InputStream in) throws IOException {
    var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    var open = new ArrayList<CompletableFuture<Void>>();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      open.removeIf(CompletableFuture::isDone);
      try {
        open.add(session.handle(McpSchema.deserializeJsonRpcMessage(JSON, line)).toFuture());
      } catch (IOException | RuntimeException e) {
        out.println(PARSE_ERROR);
      }
    }
    Mono.when(open.stream().map(Mono::fromFuture).toList()).take(Duration.ofMinutes(1)).block();
  }

  @Override
  public void setSessionFactory(McpServerSession.Factory factory) {
    session = factory.create(this);
  }

  @Override
  public Mono<Void> sendMessage(McpSchema.JSONRPCMessage message) {
    return Mono.fromCallable(() -> JSON.writeValueAsString(message)).doOnNext(out::println).then();
  }

  @Override
  public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
    return JSON.convertValue(data, type);
  }

  @Override
  public Mono<Void> notifyClients(String method, Object params) {
    return session.sendNotification(method, params);
  }

  @Override
  public List<String> protocolVersions() {
    return McpServerTransportProvider.super.protocolVersions();
  }

  @Override
  public Mono<Void> closeGracefully() {
    return Mono.empty();
  }

  @Override
  public void close() {}
}
