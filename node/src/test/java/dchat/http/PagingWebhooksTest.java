package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.WebhookCommand.CheckSilence;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the requests of senders mean for pages, and the alarm when they stay away. */
@Tag("gate")
class PagingWebhooksTest extends HttpTest {
  private PopulatedChat chat;
  private String url;

  @BeforeEach
  void open() throws Exception {
    start("");
    chat = new PopulatedChat(node);
    List.of("olga", "ann", "bob").forEach(chat::join);
    ask("PUT /v1/groups/oncall", "{'members':['ann']}");
    ask("PUT /v1/groups/backup", "{'members':['bob']}");
    ask("PUT /v1/groups/oncall/paging", "{'then':'backup'}");
    url =
        URI.create(ask("POST /v1/hooks", "{'name':'alerts','room':'general'}").path("url").asText())
            .getPath();
  }

  @Test
  void a_paging_group_counts_in_the_omitted_part_of_a_text_and_nobody_else_does() {
    String filler = "a line of a long log\n".repeat(1_000);
    post("", filler + "@oncall @backup @olga\n" + filler);
    assertThat(waiting()).isEqualTo(1);
    for (String name : List.of("bob", "olga")) {
      assertThat(chat.ask(name, "GET", "/v1/activity", "").json().path("items")).isEmpty();
    }
  }

  @Test
  void a_mention_in_the_title_of_grafana_pages() {
    post("", group(0, "web3").replaceFirst("\\{", "{'title':'[FIRING] @oncall',"));
    assertThat(waiting()).isEqualTo(1);
  }

  @Test
  void a_truncated_group_never_ends_its_page_and_pages_again_when_it_grows() {
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall'}");
    post("", group(3, "a", "b"));
    post("", group(3, "-a", "-b"));
    assertThat(waiting()).isEqualTo(1);
    take();
    post("", group(2, "-a", "-b"));
    assertThat(waiting()).isZero();
    post("", group(3, "-a", "-b"));
    assertThat(waiting()).isEqualTo(1);
    post("", group(0, "-c"));
    assertThat(waiting()).isZero();
  }

  @Test
  void one_more_alert_among_a_thousand_pages() {
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall'}");
    post("", group(0, hosts(1_000)));
    take();
    post("", group(0, hosts(999)));
    assertThat(waiting()).isZero();
    post("", group(0, hosts(1_001)));
    assertThat(waiting()).isEqualTo(1);
  }

  @Test
  void a_request_that_is_too_large_pages_too() {
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall'}");
    String tooManyTokens = "{\"alerts\":[" + "1,".repeat(200_000) + "1]}";
    assertThat(chat.ask("guest", "POST", url, tooManyTokens).status()).isEqualTo(413);
    Await.until("it pages", Duration.ofSeconds(30), () -> waiting() == 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_oversized_request_is_news_unless_it_has_about_a_recent_ones_length(boolean chunked) {
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall'}");
    refused(1_200_000, chunked);
    take();
    refused(1_211_000, chunked);
    assertThat(waiting()).isZero();
    refused(1_224_000, chunked);
    assertThat(waiting()).isEqualTo(1);
    take();
    refused(1_200_000, chunked);
    assertThat(waiting()).as("two senders take turns").isZero();
    pass(3_600);
    refused(1_200_000, chunked);
    assertThat(waiting()).isEqualTo(1);
  }

  @Test
  void the_health_reports_a_stopped_paging_webhook_until_it_is_renewed() {
    ask("PUT /v1/accounts/bob/role", "{'role':'moderator'}");
    by("bob", "POST /v1/hooks", "{'name':'db','room':'general','pages':'oncall'}");
    ask("PUT /v1/restrictions/r", "{'kind':'mute','account':'bob'}");
    pass(8 * 24 * 3_600);
    String stopped = "A webhook that pages has stopped";
    assertThat(health()).contains(stopped);
    by("administrator", "POST /v1/hooks/db", "");
    assertThat(health()).doesNotContain(stopped);
  }

  private String health() {
    return chat.ask("administrator", "GET", "/v1/cluster/health", "").body();
  }

  @Test
  void a_webhook_that_pages_nobody_reports_oversized_requests_once_an_hour() {
    refused(1_200_000, false);
    assertThat(texts()).singleElement().asString().startsWith("A request was too large");
    pass(3_599);
    refused(2_000_000, false);
    assertThat(texts()).hasSize(1);
    pass(1);
    refused(2_000_000, false);
    assertThat(texts()).hasSize(2);
    assertThat(messages().findValues("thread")).isEmpty();
    assertThat(messages().findValues("state")).isEmpty();
  }

  @Test
  void an_alarm_after_a_deleted_one_begins_a_thread() {
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall','expect':60}");
    pass(60);
    ask("DELETE /v1/rooms/general/messages/" + messages().at("/0/id").asText(), "");
    assertThat(audited()).isEqualTo("olga deleted a message of dchat in #general");
    post("", "");
    pass(60);
    JsonNode alarm = ask("GET /v1/pages", "").at("/pages/0/message");
    assertThat(alarm.path("text").asText()).startsWith("🔴");
    assertThat(alarm.has("thread")).isFalse();
  }

  @Test
  void past_pages_keep_a_group_that_has_stopped_paging() {
    post("?thread_key=db&state=firing", "@oncall db is down");
    take();
    ask("DELETE /v1/groups/oncall/paging", "");
    assertThat(pagedGroups()).containsExactly("[\"oncall\"]");

    ask("PUT /v1/groups/backup/paging", "");
    post("?thread_key=db&state=firing", "@backup db is still down");
    assertThat(pagedGroups()).containsExactly("[\"backup\"]", "[\"oncall\"]");
  }

  @Test
  void a_muted_person_takes_a_page_only_if_it_calls_them() {
    post("", "@oncall db is down");
    String page = "{\"pages\":[%s]}".formatted(ask("GET /v1/pages", "").at("/pages/0/id"));
    for (String name : List.of("ann", "bob")) {
      ask("PUT /v1/restrictions/" + name, "{'kind':'mute','account':'%s'}".formatted(name));
    }
    assertThat(chat.ask("bob", "POST", "/v1/pages/take", page).status()).isEqualTo(403);
    assertThat(chat.ask("ann", "POST", "/v1/pages/take", page).status()).isEqualTo(200);
    assertThat(waiting()).isZero();
  }

  @Test
  void the_audit_log_says_what_changed() {
    ask("PUT /v1/groups/oncall", "{'members':['bob','olga']}");
    assertThat(audited())
        .isEqualTo("olga changed the group @oncall: 2 added (olga, bob), 1 removed (ann)");
    ask("DELETE /v1/accounts/ann", "");
    assertThat(ask("GET /v1/audit", "").at("/entries/1/reason").asText())
        .matches(".* removed \\(account \\d+\\)");
    ask("PUT /v1/groups/oncall/paging", "{'every':600}");
    assertThat(audited())
        .isEqualTo(
            "olga changed the paging of @oncall: every 600 s (was every 300 s, then @backup)");
    ask("POST /v1/hooks", "{'name':'nightly','room':'general','pages':'oncall','expect':60}");
    assertThat(audited())
        .endsWith("for #general: pages @oncall, expects a sign of life every 60 s");
    ask("PATCH /v1/hooks/nightly", "{'pages':null,'expect':null}");
    assertThat(audited())
        .isEqualTo(
            "olga changed the webhook nightly for #general: pages nobody, expects no sign of life"
                + " (was: pages @oncall, expects a sign of life every 60 s)");
  }

  @Test
  void the_preview_names_the_webhooks_that_a_mute_then_stops() {
    ask("PUT /v1/accounts/bob/role", "{'role':'moderator'}");
    ask("PUT /v1/rooms/ops", "");
    by("bob", "PUT /v1/rooms/secret", "{'private':true}");
    by("bob", "POST /v1/hooks", "{'name':'db','room':'ops','pages':'oncall'}");
    by("bob", "POST /v1/hooks", "{'name':'hidden','room':'secret'}");
    String db = "The webhook db, which pages @oncall, stops until a moderator renews it.";
    String hidden =
        "Webhooks in private rooms that you aren't in stop until a moderator there renews them.";

    assertThat(preview("bob", "mute")).containsExactly(db, hidden);
    assertThat(preview("bob", "mute&room=ops")).containsExactly(db);
    assertThat(preview("bob", "mute&room=general")).isEmpty();
    assertThat(refusal("GET /v1/accounts/bob/preview?action=mute&room=secret", ""))
        .startsWith("404");
    assertThat(refusal("GET /v1/accounts/bob/preview?action=hug", "")).startsWith("400");

    ask("PUT /v1/restrictions/r", "{'kind':'mute','account':'bob','room':'ops'}");
    assertThat(preview("bob", "mute")).containsExactly(hidden);
  }

  @Test
  void the_preview_says_when_nobody_else_is_on_call() {
    for (String action : List.of("deactivate", "ban", "kick", "limit")) {
      assertThat(preview("ann", action))
          .singleElement()
          .asString()
          .startsWith("ann is the only person on call in @oncall.");
    }
    assertThat(preview("ann", "mute")).isEmpty();
    ask("PUT /v1/rooms/random", "");
    assertThat(preview("ann", "kick&room=random")).isEmpty();
    assertThat(preview("bob", "ban")).singleElement().asString().contains("in @backup.");

    ask("PUT /v1/groups/oncall", "{'members':['ann','bob']}");
    assertThat(preview("ann", "deactivate")).isEmpty();
    ask("PUT /v1/rooms/secret", "{'private':true}");
    ask("PUT /v1/rooms/secret/members/ann", "");
    ask("POST /v1/hooks", "{'name':'db','room':'secret','pages':'oncall'}");
    assertThat(preview("ann", "deactivate"))
        .singleElement()
        .asString()
        .contains("in @oncall for #secret.");
    assertThat(preview("ann", "ban&room=general")).isEmpty();

    ask("PUT /v1/restrictions/r", "{'kind':'ban','account':'bob'}");
    assertThat(preview("ann", "deactivate")).singleElement().asString().contains("in @oncall.");
  }

  @Test
  void the_owner_of_a_room_gets_a_preview_only_for_that_room() {
    by("bob", "PUT /v1/rooms/own", "");
    String path = "/v1/accounts/ann/preview?action=mute";
    assertThat(
            Stream.of("&room=own", "&room=general", "")
                .map(room -> chat.ask("bob", "GET", path + room, "").status()))
        .containsExactly(200, 403, 403);
  }

  @Test
  void a_resolved_message_without_a_key_pages_nobody() {
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall'}");
    post("?state=resolved", "@oncall all is well");
    assertThat(waiting()).isZero();
    post("", "anything else");
    assertThat(waiting()).isEqualTo(1);
  }

  /** The manual's template, as LiquidJS renders it. Uptime Kuma declares such a body as a form. */
  @Test
  void only_the_down_of_uptime_kuma_pages() {
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall'}");
    List<Integer> waiting =
        """
        {"text": "Testing", "thread_key": "", "state": "resolved"}
        {"text": "[shop] [🔴 Down] \\"x\\" timeout, a=b&c=100%", "thread_key": "7", "state": "firing"}
        {"text": "[shop] [✅ Up] 200 - OK", "thread_key": "7", "state": "resolved"}
        """
            .lines()
            .map(
                body -> {
                  Reply reply =
                      Person.ask(
                          node,
                          "POST",
                          url,
                          body,
                          "Content-Type",
                          "application/x-www-form-urlencoded");
                  assertThat(reply.body()).isEqualTo("ok");
                  return waiting();
                })
            .toList();
    assertThat(waiting).containsExactly(0, 1, 0);
  }

  @Test
  void a_group_that_pages_depend_on_stays_and_the_refusal_says_which() {
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall'}");
    assertThat(refusal("DELETE /v1/groups/backup", "")).contains("409", "@oncall");
    assertThat(refusal("DELETE /v1/groups/oncall", "")).contains("409", "the webhook alerts");
    assertThat(refusal("DELETE /v1/groups/oncall/paging", ""))
        .contains("409", "the webhook alerts");
    assertThat(refusal("PATCH /v1/hooks/alerts", "{'pages':'backup'}"))
        .contains("no paging group backup");
    assertThat(refusal("PATCH /v1/hooks/alerts", "{'expect':9}")).contains("400", "10 seconds");
    ask("PATCH /v1/hooks/alerts", "{'pages':null}");
    ask("DELETE /v1/groups/oncall", "");
    ask("DELETE /v1/groups/backup", "");
  }

  @Test
  void the_question_before_sending_names_who_is_called() {
    String body = "{\"text\":\"@oncall help\"}";
    assertThat(chat.ask("olga", "POST", "/v1/rooms/general/audience", body).json().path("called"))
        .map(JsonNode::asText)
        .containsExactly("ann");
    assertThat(chat.ask("ann", "POST", "/v1/rooms/general/audience", body).json().path("called"))
        .map(JsonNode::asText)
        .containsExactly("bob");
  }

  @Test
  void only_an_empty_request_or_a_firing_watchdog_puts_off_the_alarm() {
    assertThat(chat.ask("guest", "POST", url, "").status()).isEqualTo(400);
    ask("PATCH /v1/hooks/alerts", "{'expect':60}");
    String watchdog = group(0, "a").replace("InstanceDown", "Watchdog");
    for (String sign : List.of("", watchdog, watchdog)) {
      pass(50);
      post("", sign);
    }
    assertThat(ask("GET /v1/rooms/general/messages", "").path("messages")).isEmpty();
    assertThat(hook().has("lastHeard")).isTrue();

    pass(50);
    post("", "the backup failed");
    post("", watchdog.replace("firing", "resolved"));
    ask("PATCH /v1/hooks/alerts", "{'pages':'oncall','expect':60}");
    assertThat(hook().has("silent")).isFalse();
    pass(10);
    assertThat(hook().path("silent").asBoolean()).isTrue();
    assertThat(ask("GET /v1/pages", "").at("/pages/0/message/text").asText())
        .isEqualTo("🔴 The webhook `alerts` has given no sign of life for 60 seconds.");

    take();
    pass(100);
    assertThat(waiting()).isZero();
    post("", "");
    assertThat(hook().has("silent")).isFalse();
    pass(60);
    assertThat(waiting()).isEqualTo(1);
    ask("DELETE /v1/hooks/alerts", "");
    assertThat(ask("GET /v1/pages/history", "").findValuesAsText("resolvedAt")).hasSize(2);
  }

  /** Lets seconds pass, and proposes what the leader then would. */
  private void pass(int seconds) {
    node.nowMillis += Duration.ofSeconds(seconds).toMillis();
    node.logMillis = node.nowMillis;
    node.apply(new CheckSilence("alerts").encoded());
  }

  /** Sends a body of this length, and waits for what the node proposes after its refusal. */
  private void refused(int bytes, boolean chunked) {
    long before = node.services.chat().get().appliedIndex();
    BodyPublisher body = BodyPublishers.ofString("x".repeat(bytes));
    Reply reply =
        node.send(
            node.request(url).POST(chunked ? BodyPublishers.fromPublisher(body) : body).build());
    assertThat(reply.status()).isEqualTo(413);
    Await.until(
        "it is reported",
        Duration.ofSeconds(30),
        () -> node.services.chat().get().appliedIndex() > before);
  }

  private JsonNode messages() {
    return ask("GET /v1/rooms/general/messages", "").path("messages");
  }

  private List<String> texts() {
    return messages().valueStream().map(message -> message.path("text").asText()).toList();
  }

  private String audited() {
    return ask("GET /v1/audit", "").at("/entries/0/sentence").asText();
  }

  private Stream<String> pagedGroups() {
    return ask("GET /v1/pages/history", "").findValues("groups").stream().map(JsonNode::toString);
  }

  private Stream<String> preview(String name, String action) {
    return ask("GET /v1/accounts/" + name + "/preview?action=" + action, "")
        .required("warnings")
        .valueStream()
        .map(JsonNode::asText);
  }

  private void by(String name, String route, String body) {
    String[] parts = route.split(" ");
    assertThat(chat.ask(name, parts[0], parts[1], body.replace('\'', '"')).status())
        .isBetween(200, 204);
  }

  private JsonNode hook() {
    return ask("GET /v1/hooks", "").at("/hooks/0");
  }

  private static String[] hosts(int count) {
    return IntStream.range(0, count).mapToObj(n -> "web" + n).toArray(String[]::new);
  }

  /** Returns a body of Alertmanager. Hosts that begin with a dash have recovered. */
  private static String group(int truncated, String... hosts) {
    String alerts =
        List.of(hosts).stream()
            .map(
                host ->
                    "{'status':'%s','labels':{'alertname':'InstanceDown','instance':'%s'},'startsAt':'2027-01-05T03:00:00Z'}"
                        .formatted(
                            host.startsWith("-") ? "resolved" : "firing", host.replace("-", "")))
            .collect(Collectors.joining(","));
    return "{'status':'%s','groupKey':'g','truncatedAlerts':%d,'alerts':[%s]}"
        .formatted(alerts.contains("firing") ? "firing" : "resolved", truncated, alerts);
  }

  private void post(String query, String body) {
    Reply reply = chat.ask("guest", "POST", url + query, body.replace('\'', '"'));
    assertThat(reply.body()).isEqualTo("ok");
  }

  private int waiting() {
    return chat.ask("ann", "GET", "/v1/pages?called=true", "").json().path("pages").size();
  }

  private void take() {
    ask(
        "POST /v1/pages/take",
        "{'pages':[%s]}".formatted(ask("GET /v1/pages", "").at("/pages/0/id")));
  }

  private Reply send(String route, String body) {
    String[] parts = route.split(" ");
    return chat.ask("olga", parts[0], parts[1], body.replace('\'', '"'));
  }

  private String refusal(String route, String body) {
    Reply reply = send(route, body);
    return reply.status() + " " + reply.json().path("detail").asText();
  }

  private JsonNode ask(String route, String body) {
    Reply reply = send(route, body);
    assertThat(reply.status()).as("%s: %s", route, reply.body()).isBetween(200, 204);
    return reply.json();
  }
}
