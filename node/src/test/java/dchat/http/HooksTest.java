package dchat.http;

import static dchat.http.HttpFixture.NODE1;
import static dchat.http.HttpFixture.following;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Programs post at the address of a webhook, as they do at Slack's. */
class HooksTest extends HttpTest {
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start("max-text-length = 500");
    chat = new PopulatedChat(node);
    chat.join("olga");
    chat.join("mona");
    chat.promote("mona", Role.MODERATOR);
    chat.createRoom("mona", "ops");
    chat.createRoom("mona", "dev");
  }

  /** Returns the path of a new webhook. */
  private String add(String name) {
    Reply made =
        chat.ask("mona", "POST", "/v1/hooks", "{\"name\":\"%s\",\"room\":\"ops\"}".formatted(name));
    assertThat(made.status()).as(made.body()).isEqualTo(201);
    return path(made);
  }

  private static String path(Reply made) {
    return URI.create(made.json().path("url").asText()).getPath();
  }

  private Reply post(String path, String body, String... headers) {
    return Person.ask(node, "POST", path, body, headers);
  }

  private List<String> messages(String room) {
    List<String> found = new ArrayList<>();
    for (JsonNode message : node.get("/v1/rooms/" + room + "/messages").json().path("messages")) {
      if (message.path("type").asText().equals("chat")) {
        found.add(message.path("user").asText() + ": " + message.path("text").asText());
      }
    }
    return found;
  }

  @Test
  void grafana_needs_exactly_this_answer() {
    Reply reply = post(add("alerts"), "{\"text\":\"hello\"}");
    assertThat(reply.body()).isEqualTo("ok");
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.header("Content-Type")).hasValue("text/plain; charset=UTF-8");
    assertThat(messages("ops")).containsExactly("alerts: hello");
  }

  @Test
  void a_token_is_shown_once_and_ends_when_it_is_renewed() {
    String first = add("alerts");
    Reply renewed = chat.ask("mona", "POST", "/v1/hooks/alerts", "");
    assertProblem(post(first, "{\"text\":\"hello\"}"), 404, "unknown-hook");
    assertThat(post(path(renewed), "{\"text\":\"hello\"}").status()).isEqualTo(200);

    Reply list = chat.ask("mona", "GET", "/v1/hooks", "");
    String token = path(renewed).substring(path(renewed).lastIndexOf('/') + 1);
    assertThat(list.body()).contains("\"room\":\"ops\"", "lastUsed").doesNotContain(token);
    chat.ask("mona", "DELETE", "/v1/hooks/alerts", "");
    assertProblem(post(path(renewed), "{\"text\":\"hello\"}"), 404, "unknown-hook");
  }

  @Test
  void another_room_is_named_but_never_reached() {
    String path = add("alerts");
    post(path, "{\"channel\":\"#dev\",\"text\":\"the build failed\"}");
    post(path, "{\"channel\":\"#ops\",\"text\":\"the disk is full\",\"username\":\"Disk Watch\"}");
    assertThat(messages("ops"))
        .containsExactly("alerts: #dev: the build failed", "Disk-Watch: the disk is full");
    assertThat(messages("dev")).isEmpty();
  }

  @Test
  void long_messages_are_shortened_and_endless_ones_refused() {
    String path = add("alerts");
    String lines = "the disk of db1 is full\\n".repeat(40_000);
    assertThat(post(path, "{\"text\":\"" + lines + "\"}").body()).isEqualTo("ok");
    assertThat(messages("ops").getFirst())
        .startsWith("alerts: the disk of db1 is full\n")
        .endsWith(" more lines")
        .hasSizeLessThan(510);
    assertProblem(post(path, "{\"text\":\"" + lines + lines + "\"}"), 413, "body-too-large");
  }

  @Test
  void bad_input_gets_a_reason() {
    String path = add("alerts");
    assertProblem(post(path, "{\"text\":"), 400, "malformed-json");
    assertProblem(post(path, ""), 400, "missing-field");
    assertProblem(post(path, "{\"text\":\" \",\"attachments\":null}"), 400, "missing-field");
    assertProblem(post("/v1/hooks/alerts/guess", "{\"text\":\"hi\"}"), 404, "unknown-hook");
    assertThat(messages("ops")).isEmpty();
  }

  @Test
  void a_repetition_appears_once_unless_the_program_gives_it_another_id() {
    String path = add("alerts");
    post(path, "{\"text\":\"hello\"}");
    assertThat(post(path, "{\"text\":\"hello\"}").header("Idempotency-Replayed")).hasValue("true");
    post(path, "{\"text\":\"hello\"}", "X-Gitlab-Event-UUID", "a1");
    post(path, "{\"text\":\"hello\"}", "X-Gitlab-Event-UUID", "a2");
    post(path, "{\"text\":\"hello\"}", "X-Gitlab-Event-UUID", "a2");
    assertThat(messages("ops")).hasSize(3);
  }

  @Test
  void a_message_with_an_id_appears_once_although_alerts_came_and_went() {
    String path = add("alerts");
    String alert = "{\"attachments\":[{\"title\":\"%s\",\"color\":\"%s\"}]}";
    post(path, alert.formatted("disk is full", "danger"), "Idempotency-Key", "a1");
    post(path, alert.formatted("network works", "good"));
    post(path, alert.formatted("disk is full", "danger"), "Idempotency-Key", "a1");
    assertThat(messages("ops")).hasSize(2);
  }

  @Test
  void a_key_lasts_as_long_as_other_ids_and_belongs_to_one_webhook() {
    String path = add("alerts");
    String other = add("builds");
    post(path, "hello", "Idempotency-Key", "a1");
    node.logMillis += 10 * 60_000;
    assertThat(post(path, "hello", "Idempotency-Key", "a1").header("Idempotency-Replayed"))
        .hasValue("true");
    assertProblem(
        post(path, "something else", "Idempotency-Key", "a1"), 422, "id-reused", "Idempotency-Key");
    post(other, "hello", "Idempotency-Key", "a1");
    assertThat(messages("ops")).containsExactly("alerts: hello", "builds: hello");
  }

  @Test
  void an_alert_with_any_title_arrives_and_can_fire_again() {
    String path = add("alerts");
    String alert = "{\"attachments\":[{\"title\":\"[%s] %s\",\"color\":\"%s\"}]}";
    for (String title : List.of("Bad\\u0000Line", "Half\\ud83d", "long".repeat(75_000))) {
      post(path, alert.formatted("FIRING:1", title, "danger"));
      post(path, alert.formatted("RESOLVED", title, "good"));
      assertThat(post(path, alert.formatted("FIRING:1", title, "danger")).body()).isEqualTo("ok");
    }
    assertThat(messages("ops")).hasSize(9);
    assertThat(node.proposed).allMatch(propose -> propose.command().length < 2_000);
  }

  /** Many programs send a message only once. */
  @Test
  void a_follower_tries_until_the_message_is_stored() {
    String path = add("alerts");
    node.status.set(following(1, Optional.of(NODE1)));
    var attempts = new AtomicInteger();
    node.raft =
        propose ->
            switch (attempts.incrementAndGet()) {
              case 1 -> Optional.of(new RaftActor.NotLeader(Optional.empty()));
              case 2 -> {
                node.apply(propose.command());
                yield Optional.of(new RaftActor.OutcomeUnknown("the leader failed"));
              }
              default -> node.commit(propose);
            };
    assertThat(post(path, "{\"text\":\"hello\"}").body()).isEqualTo("ok");
    assertThat(attempts).hasValue(3);
    assertThat(messages("ops")).containsExactly("alerts: hello");
  }

  @Test
  void the_list_shows_which_webhooks_have_stopped() {
    String path = add("alerts");
    chat.promote("mona", Role.MEMBER);
    assertProblem(post(path, "hello"), 404, "unknown-hook");
    assertThat(chat.ask("olga", "GET", "/v1/hooks", "").body()).contains("\"stopped\":true");
    chat.ask("olga", "POST", "/v1/hooks/alerts", "");
    assertThat(chat.ask("olga", "GET", "/v1/hooks", "").body())
        .contains("\"by\":\"olga\"")
        .doesNotContain("stopped");
  }
}
