package dchat.client.api.cluster;

import dchat.client.api.ClusterClient;
import dchat.client.api.transport.Failures;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.Problem;
import dchat.client.api.transport.TextBody;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Asks a node for the cluster's state, with whatever identifies the user there. */
public final class StateRequest {
  private static final String PATH = "/v1/cluster";
  static final String WITH_OTHERS = PATH + "?others=true";

  private final ClusterClient cluster;

  public StateRequest(ClusterClient cluster) {
    this.cluster = cluster;
  }

  /** Returns the node's reply or refusal, or nothing if it doesn't answer. */
  public CompletableFuture<Survey> ask(URI node, Duration patience) {
    return ask(node, PATH, patience);
  }

  /**
   * Completes a survey: asks the best node for the states of the members that haven't answered.
   * Nodes before 0.4.0 refuse that, which adds nothing.
   */
  public Survey withOthers(Survey survey, Duration patience) {
    return survey
        .best()
        .filter(best -> survey.lacksReports())
        .map(best -> survey.with(ask(best.from(), WITH_OTHERS, patience).join()))
        .orElse(survey);
  }

  private CompletableFuture<Survey> ask(URI node, String path, Duration patience) {
    long asked = System.nanoTime();
    return send(get(node, path, patience).build())
        .thenCompose(response -> withToken(node, path, response, patience))
        .thenApply(
            response -> understand(node, response, Duration.ofNanos(System.nanoTime() - asked)))
        .exceptionally(failure -> new Survey(List.of()));
  }

  /**
   * Repeats a refused request with a token: with the session if the first answer has shown that the
   * node belongs to its chat, otherwise with the admin token.
   */
  private CompletableFuture<HttpResponse<String>> withToken(
      URI node, String path, HttpResponse<String> response, Duration patience) {
    cluster.addresses().hasReached(node);
    boolean knew = cluster.sessionAt(node).isPresent();
    cluster.chats().learn(node, response);
    HttpRequest.Builder again = get(node, path, patience);
    if (!knew && cluster.sessionAt(node).isPresent()) {
      return send(again.build());
    }
    Problem.of(response.statusCode(), response.body())
        .adminTokenFile()
        .ifPresent(file -> cluster.adminTokens().find(node, file, ""));
    return cluster
        .adminTokens()
        .of(node)
        .filter(token -> response.statusCode() == 401 || response.statusCode() == 403)
        .map(token -> again.setHeader("Authorization", "Bearer " + token).build())
        .map(this::send)
        .orElse(CompletableFuture.completedFuture(response));
  }

  private CompletableFuture<HttpResponse<String>> send(HttpRequest request) {
    return cluster.http().sendAsync(request, TextBody.of(request));
  }

  private HttpRequest.Builder get(URI node, String path, Duration patience) {
    return cluster.get(node, path).timeout(patience);
  }

  private static Survey understand(URI node, HttpResponse<String> response, Duration took) {
    return Optional.of(response)
        .filter(r -> r.statusCode() == 200)
        .flatMap(r -> Json.tree(r.body()))
        .filter(tree -> tree.path("members").isArray())
        .map(
            tree ->
                new Survey(
                    List.of(new Survey.Reply(node, Json.status(tree), took)),
                    Map.of(),
                    tree.path("others").valueStream().map(Json::status).toList()))
        .orElseGet(() -> Survey.refused(node, reason(response)));
  }

  private static String reason(HttpResponse<String> response) {
    int status = response.statusCode();
    return Problem.of(status, response.body()).detail(Failures.answered(status));
  }

  /** Returns why a node doesn't answer, in a few words. */
  public String obstacle(URI node) {
    try {
      Duration patience = cluster.settings().attemptTimeout();
      HttpRequest request = get(node, PATH, patience).build();
      HttpResponse<String> first = cluster.http().send(request, TextBody.of(request));
      int status =
          withToken(node, PATH, Failures.requireTunnel(first), patience).join().statusCode();
      if (status == 200) {
        // It has answered now, but not when the caller asked.
        return "responds too slowly";
      }
      return status == 401 && cluster.adminTokens().of(node).isPresent()
          ? "doesn't accept this admin token"
          : Failures.answered(status);
    } catch (CompletionException e) {
      return e.getCause() instanceof IOException lost ? Failures.describe(lost) : "connection lost";
    } catch (IOException e) {
      return Failures.describe(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "wasn't tried";
    }
  }
}
