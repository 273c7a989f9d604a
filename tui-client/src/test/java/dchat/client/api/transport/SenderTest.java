package dchat.client.api.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.PatientClient;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SenderTest {
  @Test
  void a_copy_on_a_new_connection_does_not_go_to_another_chat() throws InterruptedException {
    try (var nodes = new FakeCluster(1);
        ClusterClient client = PatientClient.of(nodes.urls())) {
      client.refresh(nodes.node(0).url());
      var sender =
          new Sender(
              client.transport(),
              Request.command("POST", "/chat"),
              Optional.of("chat-of-yesterday"));

      assertThat(sender.forwardOnNewConnection(nodes.node(0).url(), Duration.ofSeconds(20)))
          .isEqualTo(new Answer.NotThere("serves another chat"));
      assertThat(nodes.node(0).requests()).isEmpty();
    }
  }
}
