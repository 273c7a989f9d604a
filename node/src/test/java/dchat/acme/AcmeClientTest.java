package dchat.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dchat.node.join.FakeNode;
import dchat.service.OutboundProxy;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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

  @Test
  void an_answer_that_is_long_or_compressed_is_not_read() throws Exception {
    String type = "application/json";
    assertThat(refusal(200, Map.of("Content-Type", type), "{" + " ".repeat(200_000) + "}"))
        .contains("longer than 128 KiB");
    assertThat(refusal(200, Map.of("Content-Type", type, "Content-Encoding", "gzip"), "{}"))
        .contains("its answer is compressed");
  }

  @Test
  void a_long_reason_is_shortened_for_the_log() throws Exception {
    String problem = "{\"type\":\"a:b\",\"detail\":\"%s\"}".formatted("no ".repeat(10_000));
    assertThat(refusal(400, Map.of("Content-Type", "application/problem+json"), problem))
        .contains("has refused the order: no no")
        .hasSizeLessThan(1_000);
  }

  private static String refusal(int status, Map<String, String> headers, String body)
      throws Exception {
    KeyPair account = AcmeFolder.newKey();
    try (var ca = new FakeNode(new FakeNode.Answer(status, headers, body));
        var client =
            new AcmeClient(ca.url(), Optional.empty(), OutboundProxy.NONE, Duration.ofMinutes(1))) {
      return catchThrowableOfType(
              AcmeClient.Refused.class,
              () -> client.order(account, List.of("chat.test"), (token, text) -> {}))
          .getMessage();
    }
  }
}
