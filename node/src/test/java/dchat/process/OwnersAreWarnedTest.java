package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An owner learns once that a node is away, whoever leads, and once that it is back. */
@Timeout(300)
@Tag("processes")
@Tag("extended")
@Tag("operations")
class OwnersAreWarnedTest {

  @RegisterExtension
  static final ProcessCluster CLUSTER =
      new ProcessCluster(
          3, "dchat.http.not-leader=forward", "dchat.node.warn-of-absence-after=12s");

  private ApiClient olga;

  @Test
  void the_warning_survives_a_change_of_the_leader() {
    CLUSTER.startAll();
    NodeProcess first = CLUSTER.awaitLeader();
    NodeProcess second = CLUSTER.nodesExcept(first).getFirst();
    NodeProcess lost = CLUSTER.nodesExcept(first).getLast();
    olga = ApiClient.registered(CLUSTER.http(), first, "olga");

    awaitState(first, "up", lost);
    lost.kill();
    String away = lost.id() + " has been away since";
    Await.until("the warning", ProcessCluster.TIMEOUT, () -> !with(away, first).isEmpty());
    CLUSTER.makeLeader(second);
    awaitState(second, "away", lost);
    assertThat(health(second).path("state").asText()).isEqualTo("at-risk");
    CLUSTER.start(lost);
    String back = lost.id() + " is back";
    Await.until("its end", ProcessCluster.TIMEOUT, () -> !with(back, second).isEmpty());

    assertThat(with(away, second)).singleElement().asString().contains("one more failure");
    assertThat(with(back, second)).hasSize(1);
  }

  private void awaitState(NodeProcess asked, String state, NodeProcess about) {
    int place = CLUSTER.nodes().indexOf(about);
    Await.answer(
        about.id() + " is " + state,
        ProcessCluster.TIMEOUT,
        () -> health(asked),
        health -> health.path("nodes").path(place).path("state").asText().equals(state));
  }

  private JsonNode health(NodeProcess node) {
    return olga.json(node, "GET", "/v1/cluster/health", "");
  }

  private List<String> with(String words, NodeProcess node) {
    return ApiClient.parse(olga.answer(node, "GET", "/v1/dms/dchat/messages", "").body())
        .findValuesAsText("text")
        .stream()
        .filter(text -> text.contains(words))
        .toList();
  }
}
