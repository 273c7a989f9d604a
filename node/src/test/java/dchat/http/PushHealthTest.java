package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import dchat.push.FakePushService;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Owners learn that pages reach no phone because a push service fails. */
@Tag("gate")
class PushHealthTest extends HttpTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  private FakePushService service;
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    service = new FakePushService();
    start("push.allowed-services = [\"%s\"]".formatted(service.origin()));
    chat = new PopulatedChat(node);
    List.of("olga", "ann").forEach(chat::join);
    ask("ann", "GET /v1/session/push", "");
    ask("ann", "PUT /v1/session/push", service.subscribe("secret-url"));
    ask("olga", "PUT /v1/groups/oncall", "{\"members\":[\"ann\"]}");
    ask("olga", "PUT /v1/groups/oncall/paging", "{}");
  }

  @AfterEach
  void stopService() {
    service.close();
  }

  @Test
  void one_refused_page_warns_the_owners_until_the_service_accepts_a_push() {
    service.refuse("secret-url", 403, "Visit evil.example");
    page();

    watchUntil("the owner is warned", () -> messages().contains("HTTP 403"));
    assertThat(List.of(health(), messages()))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("push service " + service.origin().replace("http://", ""))
                    .doesNotContain("secret-url", "evil"));

    node.watch.refresh();
    assertThat(node.watch.failingPushServices()).isOne();

    node.logMillis = node.nowMillis;
    ask("olga", "PUT /v1/dms/ann/messages/m2", "{\"text\":\"and now?\"}");
    watchUntil("the owner gets the all-clear", () -> messages().contains("accepts notifications"));
    assertThat(health()).doesNotContain("push service");
  }

  @Test
  void an_unreachable_service_is_reported_until_no_device_uses_it() {
    service.close();
    page();
    watchUntil("the owner is warned", () -> messages().contains("no connection"));

    ask("ann", "DELETE /v1/session/push", "");

    watchUntil("the warning ends", () -> !health().contains("push service"));
  }

  @Test
  void turning_pushes_off_ends_the_warning() {
    service.answer("secret-url", 403);
    page();
    watchUntil("the owner is warned", () -> messages().contains("HTTP 403"));

    ask("olga", "PATCH /v1/policy", "{\"push\":\"off\"}");

    watchUntil("the warning ends", () -> !health().contains("push service"));
  }

  @Test
  void an_expired_subscription_is_no_failure() throws Exception {
    ask("olga", "PUT /v1/session/push", service.subscribe("other"));
    service.answer("secret-url", 410);
    page();
    Await.until(
        "the device is forgotten",
        SOON,
        () -> !ask("ann", "GET /v1/session/push", "").json().path("on").asBoolean());

    node.nowMillis += Duration.ofMinutes(9).toMillis();
    node.watch.look();

    assertThat(health()).doesNotContain("push service");
  }

  private void page() {
    ask("olga", "PUT /v1/rooms/general/messages/m1", "{\"text\":\"@oncall help\"}");
  }

  private void watchUntil(String what, BooleanSupplier condition) {
    Await.until(
        what,
        SOON,
        () -> {
          node.nowMillis += 4_000;
          node.watch.look();
          return condition.getAsBoolean();
        });
  }

  private String health() {
    return ask("olga", "GET /v1/cluster/health", "").body();
  }

  private String messages() {
    return chat.ask("olga", "GET", "/v1/dms/dchat/messages", "").body();
  }

  private Reply ask(String name, String request, String body) {
    Reply reply = chat.ask(name, request.split(" ")[0], request.split(" ")[1], body);
    assertThat(reply.status()).as(reply.body()).isLessThan(300);
    return reply;
  }
}
