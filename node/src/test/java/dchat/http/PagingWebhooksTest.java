package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.WebhookCommand.CheckSilence;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
