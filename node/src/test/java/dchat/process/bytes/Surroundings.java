package dchat.process.bytes;

import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.process.Await;
import dchat.process.bytes.Samples.Message;
import dchat.push.FakePushService;
import dchat.tls.Authority;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ServerSocketFactory;

/** A node with two accounts, a file, webhooks, and mocks of all the servers that it calls. */
final class Surroundings implements AutoCloseable {
  /**
   * A server that the node calls.
   *
   * @param cause makes the node call it
   */
  record Callee(String name, MockServer server, List<Message> samples, Runnable cause) {}

  private static final String ADMIN_TOKEN = "the-admin-token-of-this-test";
  private static final Duration CAUSE_AGAIN_AFTER = Duration.ofSeconds(3);
  private static final String NO_CONTENT = "HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n";

  /** Keeps the node from ordering again by itself. */
  private static final String RATE_LIMITED =
      """
      HTTP/1.1 429 Too Many Requests\r
      Content-Type: application/problem+json\r
      Content-Length: 49\r
      Retry-After: 86400\r
      Connection: close\r
      \r
      {"type":"urn:ietf:params:acme:error:rateLimited"}\
      """;

  private final Path folder;
  private final ExposedNode node;
  private final List<Callee> callees = new ArrayList<>();
  private final MockServer program = new MockServer(ServerSocketFactory.getDefault(), NO_CONTENT);
  private final MockServer push = new MockServer(ServerSocketFactory.getDefault(), NO_CONTENT);
  private String ann;
  private String hookPath;

  Surroundings(Path folder, boolean withTls) throws IOException, GeneralSecurityException {
    this.folder = folder;
    var authority = new Authority("the CA");
    node = new ExposedNode(folder, Optional.of(authority).filter(any -> withTls));
    var provider = new MockServer(ServerSocketFactory.getDefault(), NO_CONTENT);
    callees.add(new Callee("webhook", program, Samples.WEBHOOK_ANSWERS, () -> post("!deploy")));
    callees.add(new Callee("push service", push, Samples.PUSH_ANSWERS, this::notifyBob));
    callees.add(new Callee("provider", provider, Samples.PROVIDER_ANSWERS, this::beginSignOn));
    node.set("dchat.http.hooks.allowed-targets = [\"%s\"]".formatted(program.url()));
    node.set("dchat.http.push.allowed-services = [\"%s\"]".formatted(push.url()));
    node.set(
        "dchat.accounts.oidc { issuer = \"%s\", client-id = chat, client-secret = secret }"
            .formatted(provider.url()));
    if (withTls) {
      addCa(authority);
    }
  }

  private void addCa(Authority authority) throws IOException, GeneralSecurityException {
    TlsFiles keys = authority.issue(folder, "acme");
    var ca = new MockServer(Authority.serverContext(keys).getServerSocketFactory(), RATE_LIMITED);
    callees.add(new Callee("CA", ca, Samples.CA_ANSWERS, this::forgetOrders));
    node.set("dchat.http { public-host = chat.test, node-host = off }");
    node.set(
        """
        dchat.http.acme {
          url = "%s", accept-terms = yes, folder = "%s", ca = "%s", retry-after = 300 ms
        }\
        """
            .formatted(ca.url(), folder.resolve("acme"), keys.ca().orElseThrow()));
  }

  /** Starts the node and fills its chat. */
  void start() throws IOException, GeneralSecurityException {
    node.set("dchat.http.admin-token = " + ADMIN_TOKEN);
    node.start();
    ann = register("ann");
    try (var browsers = new FakePushService()) {
      String subscription = browsers.subscribe("phone").replace(browsers.origin(), push.url());
      String bob = register("bob");
      node.ask(bob, "GET", "/v1/session/push", "");
      node.ask(bob, "PUT", "/v1/session/push", subscription);
    }
    String outgoing =
        "{\"name\":\"deploy\",\"room\":\"general\",\"to\":\"%s\",\"word\":\"!deploy\"}";
    node.ask(ann, "POST", "/v1/hooks", outgoing.formatted(program.url()));
    String incoming = node.ask(ann, "POST", "/v1/hooks", "{\"name\":\"in\",\"room\":\"general\"}");
    hookPath = field(incoming, "url").replaceFirst(".*(/v1/hooks/)", "$1");
    node.ask(ann, "PUT", "/v1/files/f1?name=build.log", "passed\n".repeat(50_000));
    node.ask(ann, "PUT", "/v1/rooms/general/messages/m1", "{\"files\":[\"f1\"]}");
  }

  private String register(String name) throws IOException {
    String code = field(node.ask(ADMIN_TOKEN, "POST", "/v1/invitations", "{}"), "code");
    String person = "\"name\":\"%s\",\"password\":\"correct horse battery\"".formatted(name);
    node.ask("", "POST", "/v1/accounts", "{%s,\"invitation\":\"%s\"}".formatted(person, code));
    return field(node.ask("", "POST", "/v1/session", "{" + person + "}"), "token");
  }

  private static String field(String json, String name) throws IOException {
    return new ObjectMapper().readTree(json).required(name).asText();
  }

  ExposedNode node() {
    return node;
  }

  List<Callee> callees() {
    return callees;
  }

  /** Fills in the placeholder of a request. */
  String withHook(String sample) {
    return sample.replace("HOOK", hookPath);
  }

  /** Posts as a member, and returns the message's id when it is stored. */
  String post(String text) {
    return postJson("{\"text\":\"" + text + "\"}");
  }

  private String postJson(String message) {
    String id = UUID.randomUUID().toString();
    node.ask(ann, "PUT", "/v1/rooms/general/messages/" + id, message);
    return id;
  }

  /** In a new thread, because notifications about one conversation are seconds apart. */
  private void notifyBob() {
    postJson("{\"text\":\"@bob hello\",\"thread\":\"%s\"}".formatted(post("a root")));
  }

  private void beginSignOn() {
    String body =
        """
        {"origin":"%s","state":"af0ifjsldkj-9k3q",\
        "challenge":"E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"}\
        """
            .formatted(node.url());
    Thread.startVirtualThread(() -> node.attempt("", "POST", "/v1/sso/authorization", body));
  }

  private void forgetOrders() {
    try {
      Files.deleteIfExists(folder.resolve("acme/orders.properties"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes the node call a server, which gives this answer. */
  void answer(Callee callee, Transmission answer) throws IOException {
    try {
      callee.server().answerNext(answer);
      // The node may ignore a cause, for example while it still waits for an earlier answer.
      var nextCauseNanos = new AtomicLong(System.nanoTime());
      Await.until(
          "the node calls the " + callee.name(),
          ExposedNode.TIMEOUT,
          () -> {
            if (System.nanoTime() - nextCauseNanos.get() >= 0) {
              callee.cause().run();
              nextCauseNanos.set(System.nanoTime() + CAUSE_AGAIN_AFTER.toNanos());
            }
            return callee.server().hasAnswered() || !node.isRunning();
          });
      node.awaitQuiet(ExposedNode.LONG_WORK);
    } finally {
      callee.server().hangUp();
    }
  }

  @Override
  public void close() throws IOException {
    node.close();
    for (Callee callee : callees) {
      callee.server().close();
    }
  }
}
