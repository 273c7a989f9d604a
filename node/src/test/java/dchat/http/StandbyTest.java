package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.People;
import dchat.chat.account.Account;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.command.PagingCommand.AdvancePage;
import dchat.chat.command.PushCommand.SetPush;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.SessionRef;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import dchat.push.FakePushService;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A chat that nobody opens for months. Ann is on call, and her session expires on day 14. */
@Tag("gate")
class StandbyTest extends HttpTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final long SESSION = Duration.ofDays(14).toMillis();

  private FakePushService service;
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    service = new FakePushService();
    start("push.allowed-services = [\"%s\"]".formatted(service.origin()));
    chat = new PopulatedChat(node);
    chat.join("olga", Duration.ofDays(900).toMillis());
    chat.join("ann", SESSION);
    ask("ann", "PUT /v1/session/push", service.subscribe("phone"));
    ask("olga", "PUT /v1/groups/oncall", "{'members':['ann']}");
    ask("olga", "PUT /v1/groups/oncall/paging", "{'every':10}");
  }

  @AfterEach
  void stopService() {
    service.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void on_day_60_the_phone_rings_for_a_page_and_each_round_and_for_nothing_else(boolean cleanUp) {
    passDays(60, cleanUp);
    ask("olga", "PUT /v1/dms/ann/messages/d1", "{'text':'a direct message'}");
    long page = page();
    awaitPushes(1);
    for (int round = 1; round <= 6; round++) {
      pass(Duration.ofSeconds(11));
      node.apply(new AdvancePage(page).encoded());
      awaitPushes(1 + round);
    }

    List<JsonNode> pushes = service.notifications("phone");
    assertThat(pushes).hasSize(7).map(push -> push.path("id")).doesNotHaveDuplicates();
    assertThat(pushes)
        .map(push -> push.path("page").asLong() + " " + push.path("text").asText())
        .containsOnly(page + " You are being paged. Sign in to DChat.");
    assertThat(service.received)
        .map(push -> push.headers().getFirst("Urgency"))
        .containsOnly("high");
    assertThat(send("ann", "POST /v1/pages/take", "{'pages':[%d]}".formatted(page)).status())
        .isEqualTo(401);
  }

  @Test
  void the_health_counts_the_phone_for_90_days_and_then_asks_for_a_drill() throws Exception {
    passDays(103, true);
    assertThat(health()).doesNotContain("@oncall");
    assertThat(withoutPush()).isEmpty();
    assertThat(away("@oncall @ann")).isEmpty();
    assertThat(away("@ann")).hasToString("[\"ann\"]");

    passDays(2, false);
    assertThat(health()).contains("Run a drill").doesNotContain("Nobody in @oncall");
    assertThat(withoutPush()).hasToString("[\"ann\"]");
    assertThat(away("@oncall @ann")).hasToString("[\"ann\"]");

    chat.join("ann", SESSION);
    ask("ann", "PUT /v1/session/push", service.subscribe("phone"));
    assertThat(health()).doesNotContain("@oncall");
    JsonNode devices = ask("ann", "GET /v1/sessions", "");
    assertThat(devices.path("pagesOnly")).isEmpty();
    assertThat(devices.at("/sessions/0/push").asBoolean()).isTrue();
  }

  @Test
  void a_phone_counts_only_where_its_owner_can_read_the_page() throws Exception {
    chat.join("bob", SESSION);
    ask("olga", "PUT /v1/groups/oncall", "{'members':['ann','bob']}");
    ask("olga", "PUT /v1/rooms/secret", "{'private':true}");
    ask("olga", "PUT /v1/rooms/secret/members/bob", "");
    ask("olga", "POST /v1/hooks", "{'name':'db','room':'secret','pages':'oncall'}");
    assertThat(health()).contains("A webhook pages @oncall in a room", "has a device");

    ask("olga", "PUT /v1/rooms/secret/members/ann", "");
    assertThat(health()).doesNotContain("@oncall");

    chat.join("carl", SESSION);
    ask("carl", "PUT /v1/session/push", service.subscribe("tablet"));
    ask("olga", "PUT /v1/groups/backup", "{'members':['carl']}");
    ask("olga", "PUT /v1/groups/oncall/paging", "{'every':10,'then':'backup'}");
    assertThat(health()).contains("A webhook pages @backup in a room");
  }

  @Test
  void a_phone_does_not_count_if_its_push_service_is_no_longer_allowed() {
    Account ann = node.chat.accounts().named("ann").orElseThrow();
    var session = new SessionRef(ann.id(), ann.sessions().getFirst().index());
    node.apply(new SetPush(session, List.of(), "http://127.0.0.1:1/former", "k", "s").encoded());
    assertThat(health()).contains("Nobody in @oncall has a device");
    assertThat(withoutPush()).hasToString("[\"ann\"]");
  }

  @Test
  void its_owner_sees_the_phone_without_an_ip_address_and_removes_it() {
    passDays(20, false);
    JsonNode expired = ask("olga", "GET /v1/accounts/ann/holdings", "").path("pagesOnly");
    passDays(20, true);
    chat.join("ann", SESSION);

    assertThat(ask("ann", "GET /v1/sessions", "").path("pagesOnly")).isEqualTo(expired).hasSize(1);
    JsonNode phone = expired.get(0);
    assertThat(phone.fieldNames()).toIterable().containsExactly("id", "device", "sessionEndedAt");
    assertThat(phone.path("device").asText()).isEqualTo("test");
    JsonNode exported = ask("ann", "GET /v1/accounts/ann/export", "").at("/notifiedDevices/0");
    assertThat(List.of("device", "sessionEndedAt"))
        .allSatisfy(field -> assertThat(exported.path(field)).isEqualTo(phone.path(field)));

    String removal = "DELETE /v1/sessions/" + phone.path("id").asText();
    ask("olga", removal, "");
    assertThat(withoutPush()).as("after somebody else has tried").isEmpty();
    ask("ann", removal, "");
    assertThat(health()).contains("Nobody in @oncall has a device");
  }

  @Test
  void a_push_service_that_refuses_the_phone_stays_in_the_health() {
    passDays(60, true);
    service.answer("phone", 403);
    page();
    Await.until(
        "the health names the service",
        SOON,
        () -> {
          pass(Duration.ofSeconds(4));
          node.watch.look();
          return health().contains("HTTP 403");
        });
    assertThat(node.services.pushes().report().inUse()).hasSize(1);
  }

  private void passDays(int days, boolean cleanUp) {
    pass(Duration.ofDays(days - 1));
    if (cleanUp) {
      cleanUp();
    }
    pass(Duration.ofDays(1));
    if (cleanUp) {
      // A clean-up acts on the time that the previous one has seen.
      cleanUp();
      assertThat(node.chat.accounts().named("ann").orElseThrow().sessions()).isEmpty();
    }
  }

  private void cleanUp() {
    var next = new CleanUp(LogCommand.LATEST_FORMAT, Long.MAX_VALUE).encoded();
    int step = 0;
    while (People.cleanUpGoesOn(CommandCodec.decodeResult(node.apply(next)), step)) {
      step++;
    }
  }

  private void pass(Duration time) {
    node.nowMillis += time.toMillis();
    node.logMillis = node.nowMillis;
  }

  private long page() {
    return ask("olga", "PUT /v1/rooms/general/messages/m1", "{'text':'@oncall it is down'}")
        .path("index")
        .asLong();
  }

  /** A device rests for five seconds after each notification. */
  private void awaitPushes(int count) {
    Await.until(
        "push " + count + " arrives",
        SOON,
        () -> {
          pass(Duration.ofMillis(200));
          return service.notifications("phone").size() >= count;
        });
  }

  private String health() {
    return ask("olga", "GET /v1/cluster/health", "").toString();
  }

  private JsonNode withoutPush() {
    return ask("olga", "GET /v1/groups", "").requiredAt("/groups/0/withoutPush");
  }

  private JsonNode away(String text) {
    return ask("olga", "POST /v1/rooms/general/audience", "{'text':'%s'}".formatted(text))
        .path("away");
  }

  private Reply send(String name, String route, String body) {
    String[] parts = route.split(" ");
    return chat.ask(name, parts[0], parts[1], body.replace('\'', '"'));
  }

  private JsonNode ask(String name, String route, String body) {
    Reply reply = send(name, route, body);
    assertThat(reply.status()).as("%s: %s", route, reply.body()).isBetween(200, 204);
    return reply.json();
  }
}
