package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.HealthCommand.Matter;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.process.Await;
import dchat.raft.cluster.Warning;
import dchat.service.Overload.Streams;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class WarningsTest extends HttpTest {
  @Test
  void health_does_not_count_on_a_stopping_node() throws Exception {
    start().isStopping = true;
    Await.until(
        "health reports it",
        Duration.ofSeconds(30),
        () -> {
          node.watch.look();
          return node.health().toString().contains("it is stopping");
        });
  }

  @Test
  void an_overloaded_node_gives_advice_and_passes_its_probes() throws Exception {
    start();
    Await.until(
        "health reports the overload",
        Duration.ofSeconds(30),
        () -> {
          node.services.overload().sample(Duration.ofSeconds(1), Duration.ZERO, Streams.UNKNOWN, 0);
          node.watch.look();
          return node.health().matters().stream()
              .anyMatch(matter -> matter.text().matches("node0 is overloaded.*more CPU.*"));
        });
    assertThat(node.get("/live").status()).isEqualTo(200);
    assertThat(node.get("/ready").status()).isEqualTo(200);
  }

  @Test
  void health_has_every_warning_of_the_status() throws Exception {
    start();
    new PopulatedChat(node).join("olga", Duration.ofDays(10).toMillis());
    node.warnings = List.of(Warning.Kind.COPY.of("node1 runs twice."));
    for (int week = 0; week < 2; week++) {
      node.apply(new CleanUp().encoded());
      node.services.jobs().failed("sweep", new IllegalStateException());
      node.logMillis += Duration.ofDays(7).toMillis();
      node.nowMillis += Duration.ofMinutes(1).toMillis();
    }
    List<String> ofStatus =
        new Person(node, "olga", "token-olga")
            .get("/v1/cluster")
            .json()
            .path("warnings")
            .valueStream()
            .map(JsonNode::asText)
            .toList();
    assertThat(String.join(" ", ofStatus)).contains("runs twice", "clock --confirm", "sweep");

    Await.until(
        "health has them",
        Duration.ofSeconds(30),
        () -> {
          node.watch.look();
          return node.health().matters().stream().map(Matter::text).toList().containsAll(ofStatus);
        });
  }
}
