package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.PagingCommand.AdvancePage;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import dchat.push.FakePushService;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The routes and push notifications of pages, and the warnings before a session expires. */
@Tag("gate")
class PagingTest extends HttpTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  private FakePushService service;
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    service = new FakePushService();
    start("push.allowed-services = [\"%s\"]".formatted(service.origin()));
    chat = new PopulatedChat(node);
    List.of("olga", "ann", "bob").forEach(chat::join);
    ask("ann", "GET /v1/session/push", "");
    ask("ann", "PUT /v1/session/push", service.subscribe("ann"));
    ask("bob", "PUT /v1/session/push", service.subscribe("bob"));
    ask("olga", "PUT /v1/groups/oncall", "{'members':['ann','olga']}");
    ask("olga", "PUT /v1/groups/oncall/paging", "{'every':10}");
  }

  @AfterEach
  void stopService() {
    service.close();
  }

  @Test
  void a_page_is_pushed_at_once_through_everything_but_only_to_those_on_call() {
    for (String name : List.of("ann", "bob")) {
      ask(name, "PUT /v1/rooms/general/notifications", "{'level':'nothing'}");
      ask(name, "PUT /v1/accounts/me/quiet-hours", "{'timeZone':'UTC','hours':'mon-sun all day'}");
      pause(name);
      node.presence.enter(chat.account(name));
    }
    long page = page("@oncall @bob the database is down");
    assertThat(pushed("ann", 1).path("page").asLong()).isEqualTo(page);

    pass(Duration.ofSeconds(11));
    node.apply(new AdvancePage(page).encoded());
    Await.until(
        "the device's rest is over",
        SOON,
        () -> {
          pass(Duration.ofMillis(200));
          return service.notifications("ann").size() > 1;
        });
    JsonNode round = pushed("ann", 2);
    assertThat(List.of("user", "text", "cause", "round", "thread"))
        .map(field -> round.path(field).asText())
        .containsExactly("olga", "@oncall @bob the database is down", "group", "true", "m1");
    assertThat(service.notifications("bob")).isEmpty();
    assertThat(service.received.getLast().headers().getFirst("TTL")).isEqualTo("600");

    JsonNode reply = ask("ann", "GET /v1/rooms/general/messages/m1/replies", "").at("/messages/0");
    assertThat(List.of("round", "paged", "cause", "member"))
        .map(field -> reply.path(field).asText())
        .containsExactly("true", "true", "group", "true");
    assertThat(reply.path("root").at("/page/state").asText()).isEqualTo("waiting");
  }

  @Test
  void somebody_whom_a_person_has_paged_still_follows_after_the_first_round() {
    long page = page("@oncall help");
    node.logMillis += 10_000;
    node.apply(new AdvancePage(page).encoded());

    String read = "GET /v1/rooms/general/messages/m1/replies";
    assertThat(ask("ann", read, "").at("/root/replies").asInt()).isEqualTo(1);
    assertThat(ask("ann", read, "").at("/root/following").asBoolean()).isTrue();
    assertThat(ask("bob", read, "").at("/root/following").asBoolean()).isFalse();
  }

  @Test
  void a_round_is_no_new_reply_for_a_bystander_but_hides_none() {
    long page = page("@oncall help");
    String read = "GET /v1/rooms/general/messages?threads=collapsed";
    node.logMillis += 10_000;
    node.apply(new AdvancePage(page).encoded());
    assertThat(ask("bob", read, "").toString())
        .contains("\"replies\":1")
        .doesNotContain("newReplies");

    ask("olga", "PUT /v1/rooms/general/messages/r1", "{'text':'anybody?','thread':'m1'}");
    node.logMillis += 10_000;
    node.apply(new AdvancePage(page).encoded());
    assertThat(ask("bob", read, "").toString()).contains("newReplies");
  }

  @Test
  void a_round_that_waits_for_the_push_service_is_dropped_when_the_page_is_taken() {
    long page = page("@oncall help");
    pushed("ann", 1);
    // The device rests for five seconds after a notification.
    node.logMillis += 10_000;
    node.apply(new AdvancePage(page).encoded());
    ask("bob", "POST /v1/pages/take", "{'pages':[%d]}".formatted(page));
    pass(Duration.ofSeconds(20));
    ask("olga", "PUT /v1/dms/ann/messages/last", "{'text':'last'}");

    assertThat(pushed("ann", 2).path("text").asText()).isEqualTo("last");
  }

  @Test
  void pages_are_announced_listed_and_taken() {
    String text = "{'text':'@oncall help'}";
    assertThat(ask("bob", "POST /v1/rooms/general/audience", text).path("pages"))
        .hasToString("[\"oncall\"]");
    assertThat(ask("bob", "POST /v1/dms/ann/audience", text).has("pages")).isFalse();
    ask("bob", "PUT /v1/dms/ann/messages/d1", text);
    long page = page("@oncall help");

    assertThat(ask("ann", "GET /v1/pages", "").findValuesAsText("mine")).containsExactly("true");
    assertThat(ask("bob", "GET /v1/pages", "").findValuesAsText("mine")).containsExactly("false");
    String ids = "{'pages':[%d,1]}".formatted(page);
    ask("ann", "POST /v1/pages/take", ids);
    assertThat(ask("bob", "POST /v1/pages/take", ids).findValuesAsText("takenBy"))
        .containsExactly("ann");
    assertThat(ask("bob", "GET /v1/pages", "").path("pages")).isEmpty();
  }

  @Test
  void wrong_settings_name_their_field() {
    assertThat(List.of("{'every':9}", "{'every':'5m'}", "{'then':'OnCall'}", "{'then':'bakup'}"))
        .map(body -> send("olga", "PUT /v1/groups/oncall/paging", body))
        .map(reply -> reply.status() + " " + reply.json().path("field").asText())
        .containsExactly("400 every", "400 every", "400 then", "404 then");
    assertThat(ask("ann", "GET /v1/people", "").path("paging").asBoolean()).isTrue();
    assertThat(ask("ann", "GET /v1/groups", "").at("/groups/0/paging"))
        .hasToString("{\"every\":10}");
  }

  @Test
  void only_moderators_see_who_gets_no_notifications() {
    assertThat(ask("olga", "GET /v1/groups", "").at("/groups/0/withoutPush"))
        .hasToString("[\"olga\"]");
    assertThat(ask("ann", "GET /v1/groups", "").findValues("withoutPush")).isEmpty();
  }

  @Test
  void the_health_names_groups_without_a_device_and_pages_without_an_answer() {
    ask("olga", "PUT /v1/groups/backup", "{'members':['olga']}");
    ask("olga", "PUT /v1/groups/oncall/paging", "{'every':10,'then':'backup'}");
    long page = page("@oncall help");
    for (int round = 1; round <= 7; round++) {
      pass(Duration.ofSeconds(11));
      node.apply(new AdvancePage(page).encoded());
    }

    assertThat(ask("olga", "GET /v1/cluster/health", "").toString())
        .contains("Nobody has answered a page to @oncall", "Nobody in @backup has a device")
        .doesNotContain("Nobody in @oncall");
    ask("ann", "POST /v1/pages/take", "{'pages':[%d]}".formatted(page));
    assertThat(ask("olga", "GET /v1/cluster/health", "").toString()).doesNotContain("answered");
  }

  @Test
  void a_device_is_warned_before_its_session_expires_unless_it_has_signed_out() {
    JsonNode total = ask("ann", "GET /v1/accounts/me", "").path("session");
    // These sessions last an hour.
    assertThat(Duration.between(time(total, "warnAt"), time(total, "expiresAt"))).hasMinutes(15);
    ask("bob", "DELETE /v1/session", "");

    pass(Duration.ofMinutes(46));
    JsonNode warning = pushed("ann", 1);
    assertThat(warning.path("renewable").asBoolean()).isFalse();
    assertThat(time(warning, "sessionEnds")).isEqualTo(time(total, "expiresAt"));
    pass(Duration.ofMinutes(5));
    pushed("ann", 2);
    pass(Duration.ofMinutes(5));
    pushed("ann", 3);
    assertThat(service.notifications("bob")).isEmpty();
  }

  private static Instant time(JsonNode json, String field) {
    return Instant.parse(json.path(field).asText());
  }

  private void pass(Duration time) {
    node.nowMillis += time.toMillis();
    node.logMillis = node.nowMillis;
  }

  private void pause(String name) {
    Instant until = Instant.ofEpochMilli(node.logMillis).plus(Duration.ofHours(8));
    ask(name, "PUT /v1/accounts/me/pause", "{'until':'%s'}".formatted(until));
  }

  private long page(String text) {
    return ask("olga", "PUT /v1/rooms/general/messages/m1", "{'text':'%s'}".formatted(text))
        .path("index")
        .asLong();
  }

  /** Waits until a device has exactly this many notifications, and returns the last. */
  private JsonNode pushed(String device, int count) {
    Await.until("a push arrives", SOON, () -> service.notifications(device).size() >= count);
    assertThat(service.notifications(device)).hasSize(count);
    return service.notifications(device).getLast();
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
