package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.Role;
import dchat.http.HttpFixture.Reply;
import dchat.raft.RaftActor;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Senders of webhooks name an alert, and its messages form a thread. */
@Tag("gate")
class AlertThreadsTest extends HttpTest {
  private static final String OPS = "/v1/rooms/ops/messages";
  private static final long MINUTE = 60_000;

  private PopulatedChat chat;
  private String hook;

  @BeforeEach
  void open() throws Exception {
    start();
    chat = new PopulatedChat(node);
    chat.join("olga");
    chat.join("mona");
    chat.promote("mona", Role.MODERATOR);
    chat.createRoom("mona", "ops");
    hook = add("alerts");
  }

  private String add(String name) {
    String wanted = "{\"name\":\"%s\",\"room\":\"ops\"}".formatted(name);
    return URI.create(asMona("POST", "/v1/hooks", wanted).path("url").asText()).getPath();
  }

  private JsonNode asMona(String method, String path, String body) {
    Reply reply = chat.ask("mona", method, path, body);
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
    return reply.json();
  }

  /** Posts a body, in which quotes may be single, and returns the id of its thread. */
  private String post(String url, String body, String... headers) {
    Reply reply = Person.ask(node, "POST", url, body.replace('\'', '"'), headers);
    assertThat(reply.body()).isEqualTo("ok");
    return reply.header("X-DChat-Thread").orElseThrow();
  }

  private String report(String key, String state, String text, String... headers) {
    return post(hook + "?thread_key=" + key + "&state=" + state, text, headers);
  }

  /**
   * Returns a message of Alertmanager.
   *
   * @param alerts each as {@code instance:minute of its start}, with {@code -} before a resolved
   *     one
   */
  private static String group(String name, String... alerts) {
    String alert =
        "{'status':'%s','labels':{'alertname':'%s','instance':'%s'},"
            + "'startsAt':'2026-03-01T10:%s:00Z'}";
    return Stream.of(alerts)
        .map(
            one ->
                alert.formatted(
                    one.startsWith("-") ? "resolved" : "firing",
                    name,
                    one.replace("-", "").split(":")[0],
                    one.split(":")[1]))
        .collect(Collectors.joining(",", "{'groupKey':'{}:" + name + "','alerts':[", "]}"));
  }

  /** Returns the first line of each message in the room, with the state and replies of roots. */
  private List<String> room() {
    List<String> lines = new ArrayList<>();
    for (JsonNode message : asMona("GET", OPS + "?threads=collapsed", "").path("messages")) {
      if (!message.has("deleted") && message.path("type").asText().equals("chat")) {
        String summary = message.path("state").asText() + " " + message.path("replies").asText();
        lines.add(
            (message.has("thread") ? "> " : "")
                + message.path("text").asText().lines().findFirst().orElseThrow()
                + (summary.isBlank() ? "" : " [" + summary.strip() + "]"));
      }
    }
    return lines;
  }

  private List<String> replies(String root) {
    return asMona("GET", OPS + "/" + root + "/replies", "")
        .path("messages")
        .valueStream()
        .map(reply -> reply.path("text").asText().lines().findFirst().orElseThrow())
        .toList();
  }

  @Test
  void repetitions_and_the_end_of_a_group_go_into_its_thread() {
    String root = post(hook, group("Down", "db1:00"));
    post(hook, group("Slow", "db1:01"));
    assertThat(room())
        .containsExactly("🔴 Down (instance=db1) [firing 0]", "🔴 Slow (instance=db1) [firing 0]");

    node.logMillis += 60 * MINUTE;
    assertThat(post(hook, group("Down", "db1:00"))).isEqualTo(root);
    assertThat(post(hook, group("Down", "-db1:00"))).isEqualTo(root);
    assertThat(room())
        .containsExactly(
            "🔴 Down (instance=db1) [resolved 2]", "🔴 Slow (instance=db1) [firing 0]");
    assertThat(replies(root))
        .containsExactly("🔴 Down (instance=db1)", "🟢 resolved: Down (instance=db1)");
  }

  @Test
  void an_alert_that_fires_again_is_news_in_the_room() {
    String root = report("db1", "firing", "down");
    report("db1", "firing", "still down");
    report("db1", "resolved", "up");
    report("db1", "resolved", "still up");
    report("db1", "firing", "down");
    assertThat(room()).containsExactly("down [firing 4]", "> down");
    assertThat(replies(root)).containsExactly("still down", "up", "still up", "down");
  }

  @Test
  void a_new_alert_of_a_group_is_news_but_the_end_of_one_is_not() {
    post(hook, group("Down", "db1:00"));
    post(hook, group("Down", "db1:00", "db2:05"));
    post(hook, group("Down", "db2:05", "-db1:00"));
    post(hook, group("Down", "db2:05"));
    assertThat(room())
        .containsExactly("🔴 Down (instance=db1) [firing 3]", "> 🔴 Down (instance=db2)");

    // The sender may not report ends at all.
    post(hook, group("Down", "db2:30"));
    assertThat(room()).hasSize(3);
  }

  @Test
  void a_resolved_alert_does_not_page_while_its_group_fires() {
    asMona("PUT", "/v1/groups/oncall", "{\"members\":[\"olga\"]}");
    asMona("PUT", "/v1/groups/oncall/paging", "{}");
    String group =
        """
        {'groupKey':'db','alerts':[{'status':'firing','labels':{'alertname':'Slow'}},
        {'status':'%s','labels':{'alertname':'Down','team':'@oncall'},
        'annotations':{'summary':'@oncall no answer','runbook':'ask @oncall'}}]}\
        """;

    post(hook, group.formatted("resolved"));
    assertThat(asMona("GET", "/v1/pages", "").path("pages")).isEmpty();
    post(hook, group.formatted("firing"));
    assertThat(asMona("GET", "/v1/pages", "").path("pages")).hasSize(1);
  }

  @Test
  void a_new_alert_is_news_in_a_group_of_any_size() {
    List<String> alerts =
        new ArrayList<>(IntStream.range(0, 300).mapToObj(i -> "db" + i + ":00").toList());
    post(hook, group("Down", alerts.toArray(String[]::new)));
    node.logMillis += 60 * MINUTE;
    post(hook, group("Down", alerts.toArray(String[]::new)));
    assertThat(room()).hasSize(1);
    alerts.add("last:01");
    post(hook, group("Down", alerts.toArray(String[]::new)));
    assertThat(room()).hasSize(2);
  }

  @Test
  void a_group_fires_while_alerts_that_were_left_out_do() {
    post(hook, group("Down", "-db1:00").replace("{'groupKey'", "{'status':'firing','groupKey'"));
    assertThat(room()).containsExactly("🟢 resolved: Down (instance=db1) [firing 0]");
  }

  @Test
  void the_key_and_the_state_may_be_in_json_in_a_form_or_in_the_url() {
    post(hook, "{'text':'one','thread_key':'nächtlich 1','state':'firing'}");
    post(hook, "text=two&thread_key=n%C3%A4chtlich+1&state=Resolved");
    post(hook + "?thread_key=n%C3%A4chtlich%201&own=1", "{'text':'three','state':'firing'}");
    post(hook + "?state=resolved", "{'text':'four','thread_key':'nächtlich 1'}");
    assertThat(room()).containsExactly("one [resolved 3]", "> three");
  }

  @Test
  void an_unknown_state_is_refused_unless_it_is_another_field_of_the_sender() {
    assertProblem(
        Person.ask(node, "POST", hook + "?thread_key=a&state=down", "down"),
        400,
        "bad-request",
        "state");
    post(hook, "{'text':'one','state':'firing'}");
    post(hook + "?thread_key=a", "{'text':'two','state':'alerting'}");
    assertThat(room()).containsExactly("one", "two");
  }

  @Test
  void a_key_may_be_any_text() {
    for (String key : List.of("k".repeat(100_000), "a\\u0000b", "\\ud83d")) {
      String body = "{'text':'%s','thread_key':'" + key + "'}";
      assertThat(post(hook, body.formatted("one"))).isEqualTo(post(hook, body.formatted("two")));
    }
    assertThat(room()).containsExactly("one [1]", "one [1]", "one [1]");
  }

  @Test
  void a_script_goes_on_with_the_id_from_the_answer() {
    String root = post(hook, "deploying");
    assertThat(post(hook, "deploying")).as("a repetition").isEqualTo(root);
    assertThat(post(hook + "?thread_ts=" + root, "half way")).isEqualTo(root);
    post(hook, "{'text':'done','thread_ts':'" + root + "','reply_broadcast':true}");
    assertThat(room()).containsExactly("deploying [2]", "> done");
  }

  @Test
  void thread_ts_names_any_message_of_the_room_and_otherwise_is_a_key() {
    String question = chat.post("olga", "ops", "is it live?");
    asMona("PUT", OPS + "/answer", "{\"text\":\"soon\",\"thread\":\"" + question + "\"}");
    String elsewhere = chat.post("olga", "general", "hello");
    assertThat(post(hook + "?thread_ts=answer&state=resolved", "yes")).isEqualTo(question);
    for (String ts : List.of("1767225600.000100", elsewhere)) {
      assertThat(post(hook + "?thread_ts=" + ts, "one"))
          .isEqualTo(post(hook + "?thread_ts=" + ts, "two"));
    }
    assertThat(room()).containsExactly("is it live? [2]", "one [1]", "one [1]");
  }

  /** People choose the ids of their messages, and could otherwise hide alerts below one. */
  @Test
  void a_key_is_never_the_id_of_a_message() {
    asMona("PUT", OPS + "/backup", "{\"text\":\"mine\"}");
    report("backup", "firing", "failed");
    assertThat(room()).containsExactly("mine", "failed [firing 0]");
  }

  @Test
  void keys_belong_to_one_webhook_and_outlast_its_secret() {
    String root = report("db1", "firing", "down");
    String other = add("builds");
    post(other + "?thread_key=db1&state=resolved", "built");
    post(other + "?thread_ts=" + root + "&state=resolved", "fixed?");
    assertThat(room()).containsExactly("down [firing 1]", "built [resolved 0]");

    hook = URI.create(asMona("POST", "/v1/hooks/alerts", "").path("url").asText()).getPath();
    assertThat(report("db1", "resolved", "up")).isEqualTo(root);
    asMona("DELETE", "/v1/hooks/alerts", "");
    hook = add("alerts");
    assertThat(report("db1", "firing", "down")).isNotEqualTo(root);
  }

  @Test
  void an_alert_whose_root_is_deleted_begins_a_new_thread() {
    for (boolean hasReplies : List.of(false, true)) {
      String key = "key-" + hasReplies;
      String root = report(key, "firing", "down");
      if (hasReplies) {
        report(key, "firing", "very down");
      }
      asMona("DELETE", OPS + "/" + root, "");
      assertThat(report(key, "firing", "still down")).isEqualTo(report(key, "resolved", "up"));
    }
    assertThat(room()).containsExactly("still down [resolved 1]", "still down [resolved 1]");
    assertThat(asMona("GET", OPS + "?threads=collapsed", "").findValuesAsText("state"))
        .as("a deleted root doesn't fire for ever")
        .doesNotContain("firing");
  }

  @Test
  void an_alert_whose_root_stays_private_begins_a_public_thread() {
    chat.makePrivate("mona", "ops");
    String root = report("db1", "firing", "secret");
    assertThat(report("db1", "firing", "still secret")).isEqualTo(root);
    asMona("PATCH", "/v1/rooms/ops", "{\"private\":false}");
    assertThat(report("db1", "firing", "down")).isNotEqualTo(root);
    assertThat(post(hook + "?thread_ts=" + root, "by id")).isNotEqualTo(root);
    assertThat(node.get(OPS + "?threads=collapsed").body())
        .contains("\"down\"", "\"by id\"")
        .doesNotContain("secret");
  }

  @Test
  void a_refused_message_changes_no_state() {
    report("db1", "firing", "down");
    asMona("PATCH", "/v1/rooms/ops", "{\"archived\":true}");
    assertThat(Person.ask(node, "POST", hook + "?thread_key=db1&state=resolved", "up").body())
        .contains("room-archived");
    assertThat(room()).containsExactly("down [firing 0]");
  }

  @Test
  void the_same_text_with_another_key_or_state_is_no_duplicate() {
    report("db1", "firing", "check");
    report("db2", "firing", "check");
    report("db2", "resolved", "check");
    assertThat(room()).containsExactly("check [firing 0]", "check [resolved 1]");
  }

  @Test
  void a_second_outage_is_posted_when_its_end_was_sent_by_id() {
    String root = report("db1", "firing", "down");
    for (int i = 0; i < 2; i++) {
      post(hook + "?thread_ts=" + root + "&state=resolved", "up");
      report("db1", "firing", "down");
    }
    assertThat(replies(root)).containsExactly("up", "down", "up", "down");
  }

  @Test
  void a_retry_appears_once_although_other_alerts_came_in_between() {
    post(hook, group("Down", "db1:00"));
    post(hook, group("Slow", "db1:01"));
    node.logMillis += MINUTE;
    post(hook, group("Down", "db1:00"));
    assertThat(room()).hasSize(2).allMatch(line -> line.endsWith("[firing 0]"));
  }

  @Test
  void a_late_copy_from_a_node_that_has_hung_brings_back_no_old_state() {
    post(hook, group("Down", "db1:00"), "X-Forwarded-Host", "node0");
    post(hook, group("Down", "-db1:00"), "X-Forwarded-Host", "node0");
    node.logMillis += MINUTE;
    post(hook, "something else");
    post(hook, group("Down", "db1:00"), "X-Forwarded-Host", "node1");
    assertThat(room()).containsExactly("🔴 Down (instance=db1) [resolved 1]", "something else");

    // Alertmanager resolves alerts that it hears nothing about, and may get them again later.
    post(hook, group("Down", "db1:00"), "X-Forwarded-Host", "node0");
    assertThat(room()).first().isEqualTo("🔴 Down (instance=db1) [firing 2]");
  }

  @Test
  void a_late_retry_with_an_idempotency_key_changes_nothing() {
    String root = report("db1", "firing", "down", "Idempotency-Key", "a");
    report("db1", "resolved", "up", "Idempotency-Key", "b");
    report("db1", "firing", "down again", "Idempotency-Key", "c");
    report("db1", "resolved", "up again", "Idempotency-Key", "d");
    node.logMillis += 60 * MINUTE;
    assertThat(report("db1", "firing", "down", "Idempotency-Key", "a")).isEqualTo(root);
    assertThat(report("db1", "firing", "down again", "Idempotency-Key", "c")).isEqualTo(root);
    assertThat(room()).containsExactly("down [resolved 3]", "> down again");
  }

  @Test
  void an_alert_whose_outcome_was_unknown_appears_once() {
    var attempts = new AtomicInteger();
    node.raft =
        propose -> {
          if (attempts.incrementAndGet() % 2 == 0) {
            return node.commit(propose);
          }
          node.apply(propose.command());
          return Optional.of(new RaftActor.OutcomeUnknown("the leader failed"));
        };
    assertThat(report("db1", "firing", "down")).isEqualTo(report("db1", "resolved", "up"));
    assertThat(attempts).hasValue(4);
    assertThat(room()).containsExactly("down [resolved 1]");
  }
}
