package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.push.FakePushService;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Notifications for closed browsers arrive although the leader is killed, or owners are warned. */
@Timeout(300)
@Tag("processes")
@Tag("extended")
@Tag("operations")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PushProcessTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final FakePushService SERVICE = service();

  @RegisterExtension
  static final ProcessCluster cluster =
      new ProcessCluster(
          3,
          "dchat.http.not-leader=forward",
          "dchat.http.push.allowed-services.0=" + SERVICE.origin());

  private static FakePushService service() {
    try {
      return new FakePushService();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @BeforeEach
  void startAll() {
    cluster.startAll();
  }

  @AfterAll
  static void stop() {
    SERVICE.close();
  }

  @Test
  void the_next_leader_sends_what_the_killed_one_has_not_delivered() throws Exception {
    NodeProcess leader = cluster.awaitLeader();
    String ann = joined(leader, "ann");
    String bob = joined(leader, "bob");
    assertThat(ask(leader, bob, "GET", "/v1/session/push", "").path("key").asText()).hasSize(87);
    ask(leader, bob, "PUT", "/v1/session/push", SERVICE.subscribe("phone"));

    // The service gets the first notification, but doesn't confirm it.
    SERVICE.answer("phone", 0);
    ask(leader, ann, "PUT", "/v1/dms/bob/messages/m1", "{\"text\":\"are you there?\"}");
    Await.until("the leader has sent it", ProcessCluster.TIMEOUT, () -> ids().count() == 1);
    leader.kill();
    NodeProcess next = cluster.nodesExcept(leader).getFirst();
    ask(next, ann, "PUT", "/v1/rooms/general/messages/m2", "{\"text\":\"@bob hello?\"}");

    // Browsers drop the repetition by its id.
    Await.until(
        "both notifications are delivered",
        ProcessCluster.TIMEOUT,
        () -> ids().filter(id -> id.equals("m1")).count() == 2 && ids().anyMatch("m2"::equals));
    assertThat(ids().distinct()).containsExactlyInAnyOrder("m1", "m2");
  }

  /** Runs first, because the first account is the owner. */
  @Test
  @Order(1)
  void a_follower_names_the_service_that_has_refused_a_page_also_after_a_failover()
      throws Exception {
    NodeProcess leader = cluster.awaitLeader();
    String olga = joined(leader, "olga");
    String carl = joined(leader, "carl");
    ask(leader, carl, "GET", "/v1/session/push", "");
    ask(leader, carl, "PUT", "/v1/session/push", SERVICE.subscribe("pager"));
    SERVICE.answer("pager", IntStream.generate(() -> 403).limit(100).toArray());
    ask(leader, olga, "PUT", "/v1/groups/oncall", "{\"members\":[\"carl\"]}");
    ask(leader, olga, "PUT", "/v1/groups/oncall/paging", "{\"every\":10}");
    ask(leader, olga, "PUT", "/v1/rooms/general/messages/p1", "{\"text\":\"@oncall help\"}");

    NodeProcess other = cluster.nodesExcept(leader).getFirst();
    for (String path : List.of("/v1/cluster/health", "/v1/dms/dchat/messages")) {
      Await.until(
          path + " names the service",
          Duration.ofMinutes(3),
          () -> ask(other, olga, "GET", path, "").toString().contains("keeps failing (HTTP 403)"));
    }
    HttpRequest metrics = HttpRequest.newBuilder(leader.uri("/metrics")).build();
    assertThat(cluster.http().send(metrics, BodyHandlers.ofString()).body())
        .containsPattern("dchat_page_rounds_total.* 6.0")
        .containsPattern("dchat_push_attempts_total.*refused.* 7.0");

    leader.kill();
    ask(other, olga, "PUT", "/v1/rooms/general/messages/p2", "{\"text\":\"a new leader\"}");
    assertThat(ask(other, olga, "GET", "/v1/cluster/health", "").toString()).contains("HTTP 403");
    HttpRequest survivor = HttpRequest.newBuilder(other.uri("/metrics")).build();
    assertThat(cluster.http().send(survivor, BodyHandlers.ofString()).body())
        .containsPattern("dchat_push_services_failing.* 1.0");
    SERVICE.answer("pager");
    ask(other, olga, "PUT", "/v1/dms/carl/messages/p3", "{\"text\":\"and now?\"}");
    Await.until(
        "the owner gets the all-clear",
        ProcessCluster.TIMEOUT,
        () ->
            ask(other, olga, "GET", "/v1/dms/dchat/messages", "")
                .toString()
                .contains("accepts notifications"));
  }

  private static Stream<String> ids() {
    return SERVICE.notifications("phone").stream().map(one -> one.path("id").asText());
  }

  private static String joined(NodeProcess node, String name) {
    String credentials = "{\"name\":\"" + name + "\",\"password\":\"correct horse battery\"}";
    ask(node, "", "POST", "/v1/accounts", credentials);
    return ask(node, "", "POST", "/v1/session", credentials).path("token").asText();
  }

  /** Repeats a request until a node accepts it, because an election may be in progress. */
  private static JsonNode ask(
      NodeProcess node, String token, String method, String path, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.uri(path))
            .timeout(Duration.ofSeconds(20))
            .header("Idempotency-Key", UUID.randomUUID().toString())
            .method(method, BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return Await.value(method + " " + path, ProcessCluster.TIMEOUT, () -> answer(request.build()));
  }

  private static Optional<JsonNode> answer(HttpRequest request) {
    try {
      var response = cluster.http().send(request, BodyHandlers.ofString());
      return response.statusCode() < 300
          ? Optional.of(JSON.readTree(response.body()))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
