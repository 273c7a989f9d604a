package dchat.acme;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.node.join.FakeNode;
import dchat.service.OutboundProxy;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AcmeClientTest {
  @Test
  void an_order_fails_if_the_ca_falls_silent_within_a_response() throws Exception {
    KeyPair account = AcmeFolder.newKey();
    try (var silent = new FakeNode(FakeNode.Answer.STALLED);
        var authority =
            new AcmeClient(
                silent.url(), Optional.empty(), OutboundProxy.NONE, Duration.ofSeconds(2))) {
      assertThatThrownBy(() -> authority.order(account, List.of("chat.test"), (token, text) -> {}))
          .isInstanceOf(AcmeClient.Refused.class)
          .hasMessageContaining("didn't finish the order within 2 s");
    }
  }
}
