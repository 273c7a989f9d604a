package dchat.node.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.node.config.StartException.BadSettings;
import dchat.node.config.StatefulSet;
import dchat.node.join.NodeClient;
import dchat.tls.Credentials;
import dchat.tls.TlsException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the API server how many replicas a StatefulSet should have. This is the only request that a
 * node sends to Kubernetes. Safe for several threads.
 */
public final class ReplicaCount implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReplicaCount.class);
  private static final Path SERVICE_ACCOUNT =
      Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(3);

  private final StatefulSet set;
  private final URI scale;
  private final Path token;
  private final HttpClient http;
  private final AtomicReference<String> trouble = new AtomicReference<>("");

  /**
   * @param account the folder with the namespace and the token
   */
  ReplicaCount(StatefulSet set, URI server, Path account, HttpClient http) throws IOException {
    String namespace = Files.readString(account.resolve("namespace")).strip();
    this.set = set;
    this.http = http;
    token = account.resolve("token");
    scale =
        server.resolve(
            "/apis/apps/v1/namespaces/%s/statefulsets/%s/scale".formatted(namespace, set.name()));
  }

  /**
   * Uses what Kubernetes gives to every pod.
   *
   * @throws BadSettings outside a pod, or in one without a token
   */
  public static ReplicaCount inPod(StatefulSet set) {
    try {
      HttpClient http =
          HttpClient.newBuilder()
              .proxy(HttpClient.Builder.NO_PROXY)
              .version(HttpClient.Version.HTTP_1_1)
              .connectTimeout(ANSWER_WITHIN)
              .sslContext(
                  Credentials.clientContext(
                      SERVICE_ACCOUNT.resolve("ca.crt"), InstantSource.system()))
              .build();
      return new ReplicaCount(set, server(System.getenv()), SERVICE_ACCOUNT, http);
    } catch (IOException | TlsException e) {
      throw new BadSettings(
          "dchat.node.stateful-set needs a pod with automountServiceAccountToken: true ("
              + e.getMessage()
              + ")",
          e);
    }
  }

  static URI server(Map<String, String> environment) {
    String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "kubernetes.default.svc");
    String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
    return URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port);
  }

  /** Blocks for a few seconds at most. Without an answer, it logs the reason and returns empty. */
  public OptionalInt read() {
    try {
      HttpResponse<String> response = ask();
      Optional<JsonNode> body = NodeClient.json(response.body());
      if (body.filter(json -> json.path("kind").asText().equals("Scale")).isEmpty()) {
        String message = body.map(json -> json.path("message").asText()).orElse("");
        return unknown(("answered " + response.statusCode() + " " + message).strip());
      }
      if (!trouble.getAndSet("").isEmpty()) {
        log.info("The API server of Kubernetes answers again");
      }
      // Kubernetes leaves out a count of 0.
      return OptionalInt.of(body.get().path("spec").path("replicas").asInt(0));
    } catch (IOException e) {
      return unknown("needs a token, which can't be read: " + e);
    } catch (CompletionException e) {
      return unknown(NodeClient.reason(e));
    }
  }

  /** Blocks until there is an answer. */
  public int await() {
    OptionalInt replicas = read();
    while (replicas.isEmpty()) {
      LockSupport.parkNanos(ANSWER_WITHIN.toNanos());
      replicas = read();
    }
    return replicas.getAsInt();
  }

  /** Kubernetes replaces the token about once an hour. */
  private HttpResponse<String> ask() throws IOException {
    String bearer = "Bearer " + Files.readString(token).strip();
    var request = HttpRequest.newBuilder(scale).header("Authorization", bearer);
    return NodeClient.sendWithin(ANSWER_WITHIN, http, request).join();
  }

  private OptionalInt unknown(String reason) {
    if (!reason.equals(trouble.getAndSet(reason))) {
      log.warn(
          "The members can't follow the replicas of the StatefulSet {}, because the API server at"
              + " {} {}. Check the pods' Role and NetworkPolicy.",
          set.name(),
          scale.getAuthority(),
          reason);
    }
    return OptionalInt.empty();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
