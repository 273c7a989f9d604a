package dchat.http;

import static dchat.http.HttpFixture.NODE0;
import static dchat.http.HttpFixture.NODE1;
import static dchat.http.HttpFixture.following;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.AccountCommand.SignIn;
import dchat.http.HttpFixture.Reply;
import dchat.push.FakePushService;
import dchat.service.Tokens;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The outcomes of a test notification. */
@Tag("gate")
class PushCheckTest extends HttpTest {
  private static final String PATH = "/v1/session/push/test";

  private FakePushService service;
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    service = new FakePushService();
    start("push.allowed-services = [\"%s\"]".formatted(service.origin()));
    chat = new PopulatedChat(node);
    List.of("olga", "ann", "bob").forEach(chat::join);
    subscribe("bob", "phone");
  }

  @AfterEach
  void stopService() {
    service.close();
  }

  private void subscribe(String name, String device) throws Exception {
    chat.ask(name, "GET", "/v1/session/push", "");
    Reply reply = chat.ask(name, "PUT", "/v1/session/push", service.subscribe(device));
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
  }

  private JsonNode send(String name) {
    Reply reply = chat.ask(name, "POST", PATH, "");
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return reply.json();
  }

  private String outcome(String name) {
    JsonNode result = send(name);
    return (result.path("outcome").asText() + " " + result.path("reason").asText()).strip();
  }

  @Test
  void a_test_is_encrypted_and_signed_for_one_device_and_writes_nothing() throws Exception {
    subscribe("ann", "tablet");
    long applied = node.services.chat().get().appliedIndex();

    JsonNode result = send("bob");

    assertThat(result.path("outcome").asText()).isEqualTo("accepted");
    assertThat(result.path("service").asText()).isEqualTo("127.0.0.1");
    assertThat(service.received).hasSize(1);
    assertThat(service.received.getFirst().headers().getFirst("Authorization"))
        .startsWith("vapid t=");
    assertThat(service.notifications("phone").getFirst().get("test")).isEqualTo(result.get("id"));
    assertThat(send("bob").get("id")).isNotEqualTo(result.get("id"));
    assertThat(node.services.chat().get().appliedIndex()).isEqualTo(applied);
  }

  @Test
  void nothing_is_sent_without_a_subscription_or_against_the_policy() {
    assertThat(outcome("ann")).isEqualTo("not-subscribed");
    chat.ask("olga", "PATCH", "/v1/policy", "{\"push\":\"off\"}");
    assertThat(outcome("bob")).isEqualTo("off");
    assertThat(service.received).isEmpty();
  }

  @Test
  void the_accounts_other_devices_get_nothing() throws Exception {
    long bob = chat.account("bob");
    String hash = Tokens.hash("token-laptop");
    var logIn = new LogIn(chat.id(), bob, bob, hash, false, 60_000, 60_000, Optional.empty());
    chat.apply(new SignIn(logIn, "laptop", "10.0.0.2"));
    assertThat(outcome("laptop")).isEqualTo("not-subscribed");

    subscribe("laptop", "laptop");
    assertThat(outcome("laptop")).isEqualTo("accepted");
    assertThat(service.received)
        .extracting(FakePushService.Received::device)
        .containsExactly("laptop");
  }

  @Test
  void an_expired_subscription_is_reported() {
    service.answer("phone", 404, 410);
    assertThat(List.of(outcome("bob"), outcome("bob"))).containsOnly("expired");
  }

  @Test
  void a_refusal_has_a_short_reason_without_the_secret_url() {
    service.refuse("phone", 403, "<h1>BadJwtToken</h1>\r\n\u202efor /phone " + "x".repeat(9_000));
    assertThat(outcome("bob"))
        .startsWith("refused HTTP 403: BadJwtToken for ... x")
        .hasSizeLessThan(330);
    service.refuse("phone", 400, Map.of("X-WNS-Error-Description", "No /phone " + "x".repeat(900)));
    assertThat(outcome("bob")).startsWith("refused HTTP 400: No ... x").hasSizeLessThan(330);
  }

  @Test
  void a_redirect_is_not_followed() {
    service.refuse("phone", 307, Map.of("Location", service.origin() + "/other"));
    assertThat(outcome("bob")).isEqualTo("refused HTTP 307");
    assertThat(service.received).hasSize(1);
  }

  @Test
  void throttling_is_not_a_refusal() {
    service.refuse("phone", 406, Map.of("Retry-After", "60"));
    assertThat(outcome("bob")).isEqualTo("busy HTTP 406");
    service.answer("phone", 429, 503, 406);
    assertThat(List.of(outcome("bob"), outcome("bob"), outcome("bob")))
        .containsExactly("busy HTTP 429", "busy HTTP 503", "refused HTTP 406");
  }

  @Test
  void a_service_that_is_down_is_unreachable() {
    service.close();
    assertThat(outcome("bob")).isEqualTo("unreachable see this server's log");
  }

  @Test
  void a_follower_names_itself_and_the_leader() {
    node.status.set(following(1, Optional.of(NODE1)));
    JsonNode result = send("bob");
    assertThat(result.path("node").asText()).isEqualTo(NODE0.id().value());
    assertThat(result.path("leader").asText()).isEqualTo(NODE1.id().value());
  }

  @Test
  void each_account_has_a_rate_limit() throws Exception {
    for (int i = 0; i < 5; i++) {
      assertThat(outcome("bob")).isEqualTo("accepted");
    }
    Reply refused = chat.ask("bob", "POST", PATH, "");
    assertThat(refused.status()).isEqualTo(429);
    assertThat(service.received).hasSize(5);

    subscribe("ann", "tablet");
    assertThat(outcome("ann")).isEqualTo("accepted");
  }
}
