package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Alerts fire and are resolved while nodes are killed. */
@Timeout(300)
@Tag("processes")
@Tag("extended")
@Tag("operations")
class AlertsArriveTest {
  private static final int ALERTS = 12;
  private static final ObjectMapper JSON = new ObjectMapper();

  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(3);

  private Optional<HttpResponse<String>> post(
      NodeProcess node, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.uri(path)).timeout(Duration.ofSeconds(30));
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      return Optional.of(
          cluster
              .http()
              .send(request.POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString()));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Repeats a request until its outcome is known. Nodes may be electing a leader. */
  private HttpResponse<String> postSurely(
      NodeProcess node, String path, String body, String... headers) {
    return Await.value(
        "POST " + path,
        ProcessCluster.TIMEOUT,
        () -> post(node, path, body, headers).filter(answer -> answer.statusCode() < 500));
  }

  /** Returns the path of a new webhook for the room {@code general}. */
  private String addHook(NodeProcess node) throws IOException {
    String ann = "{\"name\":\"ann\",\"password\":\"correct horse battery\"}";
    // After an unknown outcome, the name may be taken.
    assertThat(postSurely(node, "/v1/accounts", ann).statusCode()).isIn(201, 409);
    String session = postSurely(node, "/v1/session", ann).body();
    String hook = "{\"name\":\"alerts\",\"room\":\"general\"}";
    HttpResponse<String> made =
        postSurely(
            node,
            "/v1/hooks",
            hook,
            "Authorization",
            "Bearer " + JSON.readTree(session).path("token").asText(),
            "Idempotency-Key",
            "h1");
    assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
    return JSON.readTree(made.body()).path("url").asText().replaceFirst("^http://[^/]+", "");
  }

  /**
   * Sends an alert to one node, as Alertmanager does: repeats it after an error of the server or
   * the connection, and gives up after any other answer.
   */
  private void send(NodeProcess node, String path, String title, String colour, String... headers) {
    String message =
        "{\"attachments\":[{\"title\":\"%s\",\"text\":\"\",\"color\":\"%s\"}]}"
            .formatted(title, colour);
    Await.until(
        node.id() + " has taken " + title,
        ProcessCluster.TIMEOUT,
        () -> {
          Optional<HttpResponse<String>> answer = post(node, path, message, headers);
          boolean again = answer.isEmpty() || answer.get().statusCode() >= 500;
          if (!again) {
            assertThat(answer.get().body()).isEqualTo("ok");
          }
          return !again;
        });
  }

  /** Sends every alert to all nodes at the same time, and kills the leader meanwhile. */
  private void sendWhileTheLeaderIsKilled(
      String path, String status, String colour, boolean hasKeys) {
    NodeProcess leader = cluster.awaitLeader();
    List<CompletableFuture<?>> senders = new ArrayList<>();
    for (NodeProcess node : cluster.nodes()) {
      senders.add(
          CompletableFuture.runAsync(
              () -> {
                for (int i = 0; i < ALERTS; i++) {
                  if (node == leader && i == ALERTS / 2) {
                    leader.kill();
                    cluster.start(leader);
                  }
                  String[] key =
                      hasKeys ? new String[] {"Idempotency-Key", status + i} : new String[0];
                  send(node, path, "[%s] Down%d".formatted(status, i), colour, key);
                }
              }));
    }
    senders.forEach(CompletableFuture::join);
  }

  /** Without a key, the late copies for the restarted node are posted again. */
  @Test
  void each_alert_appears_and_one_with_a_key_appears_once() throws Exception {
    cluster.startAll();
    String path = addHook(cluster.node(0));
    sendWhileTheLeaderIsKilled(path, "FIRING:1", "danger", true);
    sendWhileTheLeaderIsKilled(path, "RESOLVED", "good", false);

    List<String> firing = new ArrayList<>();
    List<String> resolved = new ArrayList<>();
    for (int i = 0; i < ALERTS; i++) {
      firing.add("🔴 [FIRING:1] Down" + i);
      resolved.add("🟢 [RESOLVED] Down" + i);
    }
    ProcessCluster.awaitSameMessages(cluster.nodes());
    HttpRequest messages = HttpRequest.newBuilder(cluster.node(0).uri("/messages")).build();
    List<String> texts =
        JSON.readTree(cluster.http().send(messages, BodyHandlers.ofString()).body())
            .findValuesAsText("text");
    assertThat(texts.subList(0, ALERTS)).isEqualTo(firing);
    assertThat(texts.subList(ALERTS, texts.size()))
        .hasSameElementsAs(resolved)
        .endsWith(resolved.getLast());
  }
}
