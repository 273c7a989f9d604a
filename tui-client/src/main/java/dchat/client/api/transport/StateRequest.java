package dchat.client.api.transport;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Survey;
import dchat.client.api.common.Timing;
import dchat.client.api.common.VerificationStatus;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Asks a node for the cluster's state, with whatever identifies the user there. */
public final class StateRequest {
  private static final String PATH = "/v1/cluster";
  public static final String WITH_OTHERS = PATH + "?others=true";

  private final Transport transport;

  public StateRequest(Transport transport) {
    this.transport = transport;
  }

  /** Returns the node's reply or refusal, or nothing if it doesn't answer. */
  public CompletableFuture<Survey> ask(URI node, Duration patience) {
    return ask(node, PATH, patience);
  }

  /** Completes a survey: asks the best node for the states of the members that haven't answered. */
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
    transport.addresses.hasReached(node);
    boolean knew = transport.sessionAt(node).isPresent();
    transport.chats.learn(node, response);
    HttpRequest.Builder again = get(node, path, patience);
    if (!knew && transport.sessionAt(node).isPresent()) {
      return send(again.build());
    }
    Problem.of(response.statusCode(), response.body())
        .adminTokenFile()
        .ifPresent(file -> transport.adminTokens.find(node, file, ""));
    return transport
        .adminTokens
        .of(node)
        .filter(token -> response.statusCode() == 401 || response.statusCode() == 403)
        .map(token -> again.setHeader("Authorization", "Bearer " + token).build())
        .map(this::send)
        .orElse(CompletableFuture.completedFuture(response));
  }

  private CompletableFuture<HttpResponse<String>> send(HttpRequest request) {
    return transport.http().sendAsync(request, TextBody.of(request));
  }

  private HttpRequest.Builder get(URI node, String path, Duration patience) {
    return transport.get(node, path).timeout(patience);
  }

  private static Survey understand(URI node, HttpResponse<String> response, Duration took) {
    return Optional.of(response)
        .filter(r -> r.statusCode() == 200)
        .flatMap(r -> Json.tree(r.body()))
        .filter(tree -> tree.path("members").isArray())
        .map(
            tree ->
                new Survey(
                    List.of(new Survey.Reply(node, status(tree), took)),
                    Map.of(),
                    tree.path("others").valueStream().map(StateRequest::status).toList()))
        .orElseGet(() -> Survey.refused(node, reason(response)));
  }

  private static String reason(HttpResponse<String> response) {
    int status = response.statusCode();
    return Problem.of(status, response.body()).detail(Failures.answered(status));
  }

  /** Returns why a node doesn't answer, in a few words. */
  public String obstacle(URI node) {
    try {
      Duration patience = transport.settings.attemptTimeout();
      HttpRequest request = get(node, PATH, patience).build();
      HttpResponse<String> first = transport.http().send(request, TextBody.of(request));
      int status =
          withToken(node, PATH, Failures.requireConnected(first), patience).join().statusCode();
      if (status == 200) {
        // It has answered now, but not when the caller asked.
        return "responds too slowly";
      }
      return status == 401 && transport.adminTokens.of(node).isPresent()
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

  public static ClusterStatus status(JsonNode node) {
    List<ClusterStatus.Member> members = new ArrayList<>();
    node.path("members").forEach(m -> members.add(member(m)));
    return new ClusterStatus(
        Json.text(node, "node"),
        Json.text(node, "role"),
        Json.optional(node, "leader"),
        node.path("term").asLong(),
        node.path("commitIndex").asLong(),
        node.path("appliedIndex").asLong(),
        node.path("lastLogIndex").asLong(),
        Json.number(node, "behind"),
        Json.optional(node, "trouble"),
        members,
        node.path("warnings").valueStream().map(JsonNode::asText).toList(),
        VerificationStatus.of(node),
        Timing.of(node));
  }

  private static ClusterStatus.Member member(JsonNode node) {
    return new ClusterStatus.Member(
        Json.text(node, "id"),
        Json.text(node, "suffrage"),
        Json.text(node, "raft"),
        Json.optional(node, "http").flatMap(Addresses::parse),
        Json.optional(node, "publicUrl").flatMap(Addresses::parse),
        node.path("leader").asBoolean(),
        Json.number(node, "matchIndex"),
        Json.number(node, "lag"),
        Json.number(node, "lastContactMs"),
        node.path("reachable").isBoolean()
            ? Optional.of(node.path("reachable").asBoolean())
            : Optional.empty(),
        Json.optional(node, "presence"));
  }

  public Optional<Survey.Reply> refresh(URI node) {
    CompletableFuture<Survey> answer = ask(node, transport.settings.attemptTimeout());
    try {
      Optional<Survey.Reply> reply = answer.get().best();
      reply.ifPresent(r -> transport.addresses.learn(r.status()));
      return reply;
    } catch (ExecutionException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  public HttpResponse<String> askIfReady(URI node) throws IOException, InterruptedException {
    HttpRequest request = get(node, "/ready", transport.settings.attemptTimeout()).build();
    return Failures.requireConnected(transport.http().send(request, TextBody.of(request)));
  }

  public Optional<String> whyNotReady(URI node) {
    try {
      HttpResponse<String> response = askIfReady(node);
      int status = response.statusCode();
      return status == 200
          ? Optional.empty()
          : Optional.of(Problem.of(status, response.body()).detail(Failures.answered(status)));
    } catch (IOException e) {
      return Optional.of(Failures.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }
}
