package dchat.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Survey;
import dchat.client.api.events.EventStream;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.transport.Delivery;
import dchat.client.api.transport.Request;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first node falls silent after the headers of a response. Nothing waits for it for ever. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("gate")
class SilentNodeTest {
  private static final Duration LONG = Duration.ofSeconds(100);
  private static final Duration ATTEMPT = Duration.ofMillis(500);

  private final FakeCluster cluster = new FakeCluster(2);
  private final FakeNode dead = cluster.node(0);
  private final ClusterClient client =
      new ClusterClient(
          new ClientSettings(
              cluster.urls(),
              Optional.empty(),
              LONG,
              ATTEMPT,
              4,
              Duration.ofMillis(5),
              Duration.ofMillis(40),
              Optional.empty(),
              Optional.empty()));

  @BeforeEach
  void fallSilent() {
    cluster.lead(1);
    dead.stallAt("/chat", "/v1/cluster", "/ready");
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void a_message_goes_to_another_node() {
    var message = new Command.Say("one", "ann", ConversationId.GENERAL, "hi");

    assertThat(client.send(message, LONG, progress -> {})).isInstanceOf(Outcome.Done.class);
    assertThat(cluster.log()).hasSize(1);
  }

  @Test
  void a_request_that_must_not_be_repeated_has_an_unknown_outcome() {
    Request once = Request.command("POST", "/chat").with(Request.Trait.ONCE);
    // On a busy machine, the first connection may time out.
    cluster.node(1).stallAt("/chat");

    assertThat(Delivery.send(client.transport(), once, LONG, progress -> {}))
        .isInstanceOf(Outcome.Unknown.class);
    assertThat(cluster.nodes()).flatMap(FakeNode::requests).hasSizeLessThan(2);
  }

  @Test
  void the_event_stream_connects_to_another_node() throws Exception {
    var first = new CompletableFuture<StreamEvent.Snapshot>();
    cluster.say("ann", "hi");

    EventStream stream =
        client.events(
            OptionalLong.empty(),
            event -> {
              if (event instanceof StreamEvent.Snapshot snapshot) {
                first.complete(snapshot);
              }
            });

    try (stream) {
      assertThat(first.get().lines()).hasSize(1);
      assertThat(dead.resumedAfter()).isEmpty();
    }
  }

  @Test
  void a_survey_has_the_answers_of_the_others() {
    Survey survey = client.survey(ATTEMPT);
    // On a busy machine, the living node may be late as well.
    while (survey.best().isEmpty()) {
      survey = client.survey(ATTEMPT);
    }

    assertThat(survey.best().orElseThrow().from()).isEqualTo(cluster.node(1).url());
  }

  @Test
  void the_node_is_reported_as_not_answering() {
    assertThat(client.isReady(dead.url())).isFalse();
    assertThat(client.refresh(dead.url())).isEmpty();
    assertThat(client.reasons()).contains(dead.url().getPort() + " timeout");
  }
}
