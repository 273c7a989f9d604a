package dchat.node.join;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.http.api.AdminToken;
import dchat.http.api.HttpSettings;
import dchat.lifecycle.JoinedCluster;
import dchat.node.config.HostPort;
import dchat.node.config.NodeConfig;
import dchat.node.config.StartException.BadSettings;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.tls.Credentials;
import dchat.tls.TlsException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Sends the requests for joining and leaving a cluster to other nodes. Never throws; returns
 * failures as answers.
 */
public final class NodeClient implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(2);

  /**
   * Must be longer than {@code dchat.http.propose-timeout}, after which a node answers at the
   * latest.
   */
  private static final Duration ANSWER = Duration.ofSeconds(8);

  /** The extra time for the body of a response. */
  private static final Duration BODY = Duration.ofSeconds(2);

  private static final int MAX_HOPS = 5;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http;
  private final Optional<AdminToken> adminToken;

  /**
   * @param trust the CAs to trust; empty for those that Java trusts
   * @param adminToken sent with requests for changes
   */
  public NodeClient(Optional<SSLContext> trust, Optional<AdminToken> adminToken) {
    this(trust, adminToken, CONNECT);
  }

  public NodeClient(
      Optional<SSLContext> trust, Optional<AdminToken> adminToken, Duration connectWithin) {
    this.adminToken = adminToken;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(connectWithin);
    trust.ifPresent(builder::sslContext);
    http = builder.build();
  }

  /**
   * Returns a client for a command. It reads the token from the same environment variables as a
   * node.
   *
   * @param ca the CAs to trust; by default the same as {@code dchat} on this machine
   */
  public static NodeClient ofOperator(Optional<Path> ca) {
    return ofOperator(ca, Optional.empty());
  }

  /**
   * @param token takes the place of the environment's
   */
  public static NodeClient ofOperator(Optional<Path> ca, Optional<AdminToken> token) {
    Optional<String> usual =
        Optional.ofNullable(System.getenv("DCHAT_CA")).filter(file -> !file.isBlank());
    try {
      Optional<SSLContext> trust =
          ca.or(() -> usual.map(Path::of))
              .map(file -> Credentials.clientContext(file, InstantSource.system()));
      Config defaults = NodeConfig.load(Optional.empty(), ConfigFactory.empty());
      return new NodeClient(
          trust, token.or(() -> HttpSettings.from(defaults.getConfig("dchat.http")).adminToken()));
    } catch (TlsException | IllegalArgumentException e) {
      throw new BadSettings(e.getMessage(), e);
    }
  }

  /** What a node reports about its cluster. */
  public sealed interface View {

    /** The cluster's name, members and progress. */
    record Cluster(String name, JoinedCluster standing) implements View {
      boolean lists(NodeId id) {
        return standing.members().stream().anyMatch(member -> member.id().equals(id));
      }
    }

    /** No usable answer, and why. */
    record Nothing(String reason) implements View {}
  }

  /** The outcome of a request to change the members. */
  public sealed interface Answer {

    /** It is committed. */
    record Done() implements Answer {}

    /** Another node leads. */
    record Elsewhere(URI leader) implements Answer {}

    /** Not possible at the moment. It is safe to try again. */
    record NotNow(String reason) implements Answer {}

    /** Only an operator may do that. */
    record NotAllowed(String reason) implements Answer {}

    /** Not possible, and trying again won't help. */
    record Refused(String reason) implements Answer {}
  }

  /** Asks {@code node} for its cluster's name, members and progress, confirmed by a majority. */
  public CompletableFuture<View> look(URI node) {
    return view(node, "/v1/cluster?consistency=linearizable");
  }

  /** Asks {@code node} what it knows by itself, once it has read its journal. */
  CompletableFuture<View> lookLocally(URI node) {
    return get(node, "/started")
        .thenCompose(
            started ->
                started.statusCode() == 200
                    ? view(node, "/v1/cluster")
                    : CompletableFuture.completedFuture(new View.Nothing("is still starting")))
        .exceptionally(failure -> new View.Nothing(reason(failure)));
  }

  private CompletableFuture<View> view(URI node, String path) {
    // A cluster without guests answers only requests with the admin token.
    return get(node, path)
        .handle(
            (answer, failure) ->
                failure == null ? view(answer) : new View.Nothing(reason(failure)));
  }

  /**
   * Asks {@code node} to admit this one.
   *
   * @param withoutData whether its log is empty
   */
  public CompletableFuture<Answer> ask(URI node, Member self, boolean withoutData) {
    ObjectNode body = JSON.createObjectNode();
    body.put("raft", self.raftAddress());
    self.clientUrl().ifPresent(url -> body.put("http", url));
    if (self.isObserver()) {
      body.put("observer", true);
    }
    body.put("withoutData", withoutData);
    return change(put(node, "/v1/cluster/members/" + self.id(), body));
  }

  /** Asks {@code node} to remove the member {@code id}. */
  public CompletableFuture<Answer> remove(URI node, NodeId id) {
    return change(HttpRequest.newBuilder(node.resolve("/v1/cluster/members/" + id)).DELETE());
  }

  /** Tells {@code node} at which IP address the member {@code id} is now. */
  CompletableFuture<Answer> announce(URI node, NodeId id, InetAddress address) {
    ObjectNode body = JSON.createObjectNode().put("ip", address.getHostAddress());
    return change(put(node, "/v1/cluster/members/" + id + "/address", body));
  }

  /** Sends a request to {@code node}, and to the leader if the node names it. */
  public static Answer askLeader(URI node, Function<URI, CompletableFuture<Answer>> request) {
    Answer answer = request.apply(node).join();
    for (int hops = 0; hops < MAX_HOPS && answer instanceof Answer.Elsewhere(var leader); hops++) {
      answer = request.apply(leader).join();
    }
    return answer;
  }

  /** Returns whether anything answers at this address. */
  public boolean reaches(URI node) {
    return send(HttpRequest.newBuilder(node.resolve("/started")), Optional.empty())
        .handle((reply, failure) -> failure == null)
        .join();
  }

  /** Returns the response as it is. Unlike the other results, this one can fail. */
  public CompletableFuture<HttpResponse<String>> get(URI node, String path) {
    return send(HttpRequest.newBuilder(node.resolve(path)));
  }

  public static HttpRequest.Builder put(URI node, String path, ObjectNode body) {
    return HttpRequest.newBuilder(node.resolve(path))
        .header("Content-Type", "application/json")
        .PUT(HttpRequest.BodyPublishers.ofString(body.toString()));
  }

  private CompletableFuture<Answer> change(HttpRequest.Builder request) {
    // The leader's own address may be unreachable from here.
    return send(request.header("Prefer", "dchat-not-leader=forward"))
        .handle(
            (reply, failure) ->
                failure == null ? answer(reply) : new Answer.NotNow(reason(failure)));
  }

  /** Sends a request with the admin token: this node's, or the one that the other node names. */
  public CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return send(request, adminToken)
        .thenApply(this::refreshTokenIfRefused)
        .thenCompose(
            reply ->
                tokenNamedBy(reply)
                    .map(token -> send(request, Optional.of(token)))
                    .orElse(CompletableFuture.completedFuture(reply)));
  }

  private CompletableFuture<HttpResponse<String>> send(
      HttpRequest.Builder request, Optional<AdminToken> token) {
    token.ifPresent(given -> request.setHeader("Authorization", "Bearer " + given.text()));
    return sendWithin(ANSWER, http, request);
  }

  /** Also limits the body, because before JDK 26 a request's timeout ends with the headers. */
  public static CompletableFuture<HttpResponse<String>> sendWithin(
      Duration timeout, HttpClient http, HttpRequest.Builder request) {
    var exchange = http.sendAsync(request.timeout(timeout).build(), BodyHandlers.ofString());
    return exchange
        .copy()
        .orTimeout(timeout.plus(BODY).toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((response, failure) -> exchange.cancel(true));
  }

  /** A node that is looking for its cluster doesn't watch the token's file yet. */
  private HttpResponse<String> refreshTokenIfRefused(HttpResponse<String> reply) {
    if (reply.statusCode() == 401) {
      adminToken.ifPresent(AdminToken::refresh);
    }
    return reply;
  }

  /**
   * Returns the token of a node on this machine that has generated its own: the refusal contains
   * the file's path.
   */
  private static Optional<AdminToken> tokenNamedBy(HttpResponse<String> refusal) {
    return refusal.statusCode() == 401
        ? json(refusal.body())
            .map(problem -> problem.path("adminTokenFile").asText())
            .flatMap(file -> AdminToken.namedBy(refusal.uri(), file))
        : Optional.empty();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }

  private static View view(HttpResponse<String> answer) {
    Optional<JsonNode> body = json(answer.body());
    if (answer.statusCode() != 200 || body.isEmpty() || !body.get().path("members").isArray()) {
      return new View.Nothing(describe(answer, body));
    }
    try {
      JsonNode page = body.get();
      List<Member> members = new ArrayList<>();
      page.path("members").forEach(member -> members.add(member(member)));
      return new View.Cluster(
          page.path("cluster").asText(),
          new JoinedCluster(
              new JoinPosition(page.path("term").asLong(-1), page.path("commitIndex").asLong(-1)),
              members));
    } catch (IllegalArgumentException e) {
      return new View.Nothing("sent a response that isn't from DChat: " + e.getMessage());
    }
  }

  private static Member member(JsonNode json) {
    return new Member(
        new NodeId(json.path("id").asText()),
        HostPort.parse(json.path("raft").asText()).toString(),
        Optional.of(json.path("http")).filter(JsonNode::isTextual).map(JsonNode::asText),
        Member.Suffrage.valueOf(json.path("suffrage").asText().toUpperCase(Locale.ROOT)));
  }

  private static Answer answer(HttpResponse<String> answer) {
    Optional<JsonNode> body = json(answer.body());
    String what = describe(answer, body);
    String code = body.map(problem -> problem.path("code").asText()).orElse("");
    return switch (answer.statusCode()) {
      case 200, 201 -> new Answer.Done();
      case 302, 307 ->
          answer
              .headers()
              .firstValue("Location")
              .flatMap(NodeClient::origin)
              // Never follow a redirect from https to http, because the request contains the token.
              .filter(
                  leader ->
                      leader.getScheme().equals("https") || answer.uri().getScheme().equals("http"))
              .<Answer>map(Answer.Elsewhere::new)
              .orElseGet(() -> new Answer.NotNow("knows no leader at the moment"));
      case 401, 403 -> new Answer.NotAllowed(what);
      case 400, 413, 422 -> new Answer.Refused(what);
      case 409 ->
          code.equals("change-under-way") ? new Answer.NotNow(what) : new Answer.Refused(what);
      default -> new Answer.NotNow(what);
    };
  }

  private static Optional<URI> origin(String location) {
    try {
      URI uri = URI.create(location);
      return uri.getHost() != null && Set.of("http", "https").contains(uri.getScheme())
          ? Optional.of(URI.create(uri.getScheme() + "://" + uri.getAuthority()))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public static String describe(HttpResponse<String> answer, Optional<JsonNode> body) {
    return body.map(problem -> problem.path("detail").asText())
        .filter(detail -> !detail.isEmpty())
        .map(detail -> "answered: " + detail)
        .orElseGet(
            () -> "answered " + answer.statusCode() + "; it doesn't seem to be a DChat node");
  }

  public static Optional<JsonNode> json(String text) {
    try {
      return Optional.ofNullable(JSON.readTree(text)).filter(JsonNode::isObject);
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  public static String reason(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return switch (cause) {
      case HttpTimeoutException silent -> "doesn't answer";
      case TimeoutException stalled -> "doesn't finish its answer";
      case SSLException untrusted -> untrusted(untrusted);
      case ConnectException refused -> "can't be reached";
      case IOException broken -> "closed the connection";
      default -> cause.toString();
    };
  }

  private static String untrusted(SSLException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException why) {
        return "can't be trusted: " + why.getMessage();
      }
    }
    return "failed the TLS handshake: " + failure.getMessage();
  }
}
