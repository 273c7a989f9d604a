package dchat.http;

import static dchat.http.HttpFixture.NODE1;
import static dchat.http.HttpFixture.following;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Role;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import dchat.raft.RaftActor;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs post at the address of a webhook, as they do at Slack's. */
@Tag("gate")
class HooksTest extends HttpTest {
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start("max-text-length = 500", "body-timeout = 1 m");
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

  private JsonNode lastMessage() {
    JsonNode messages = node.get("/v1/rooms/ops/messages").json().path("messages");
    return messages.get(messages.size() - 1);
  }

  @Test
  void a_long_message_keeps_both_ends_and_all_of_it_in_a_file() {
    String path = add("alerts");
    String log = "The backup failed:\n" + "the disk of db1 is full\n".repeat(40_000) + "ERROR 28\n";
    assertThat(post(path, log).body()).isEqualTo("ok");
    assertThat(lastMessage().path("text").asText())
        .startsWith("The backup failed:\n")
        .contains(" lines left out …\n")
        .endsWith("\nERROR 28")
        .hasSizeLessThanOrEqualTo(500);
    String file = "/v1/files/" + lastMessage().at("/files/0/id").asText();
    assertThat(node.get(file).body().equals(log)).as("the file has the whole text").isTrue();
    assertThat(chat.ask("olga", "GET", "/v1/files", "").json().findValuesAsText("user"))
        .containsExactly("(webhooks)", "(webhooks)");

    assertProblem(post(path, log + log), 413, "body-too-large");
  }

  @Test
  void long_messages_that_differ_only_in_the_middle_are_both_posted() {
    String path = add("alerts");
    String lines = "a line\n".repeat(100);
    post(path, lines + "db7\n" + lines);
    post(path, lines + "db8\n" + lines);
    assertThat(messages("ops")).hasSize(2);
  }

  @Test
  void a_long_message_is_posted_even_where_files_are_not_allowed() {
    assertThat(chat.ask("olga", "PATCH", "/v1/policy", "{\"files.from\":\"nobody\"}").status())
        .isEqualTo(200);
    assertThat(post(add("alerts"), "a line\n".repeat(100)).body()).isEqualTo("ok");
    assertThat(lastMessage().path("text").asText()).contains(" lines left out …");
    assertThat(lastMessage().has("files")).isFalse();
  }

  private Reply post(String path, byte[] body, String type) {
    return node.send(
        node.request(path)
            .header("Content-Type", type)
            .POST(BodyPublishers.ofByteArray(body))
            .build());
  }

  @Test
  void the_declared_charset_or_a_byte_order_mark_counts() {
    String path = add("alerts");
    String form = "application/x-www-form-urlencoded";
    post(path, "{\"text\":\"Köln\"}".getBytes(ISO_8859_1), "application/json; charset=iso-8859-1");
    post(
        path, "Сбой".getBytes(Charset.forName("windows-1251")), "text/plain; charset=windows-1251");
    post(path, "\uFEFF{\"text\":\"Норм\"}".getBytes(UTF_16LE), "application/json");
    post(path, "Grüße".getBytes(UTF_16LE), "text/plain; charset=utf-16le");
    post(path, "text=5+%80".getBytes(UTF_8), form + "; charset=ISO-8859-1");
    post(path, "\uFEFFZürich".getBytes(UTF_8), form);
    assertThat(String.join(" ", messages("ops")).replace("alerts: ", ""))
        .isEqualTo("Köln Сбой Норм Grüße 5 € Zürich");
  }

  @Test
  void bytes_that_are_not_understood_are_refused() {
    String path = add("alerts");
    assertProblem(post(path, "Köln".getBytes(ISO_8859_1), "text/plain"), 400, "bad-request");
    assertProblem(post(path, "Сбой".getBytes(UTF_16LE), "text/plain"), 400, "bad-request");
    assertProblem(
        post(path, "hi".getBytes(UTF_8), "text/plain; charset=x-none"), 400, "bad-request");
    assertProblem(post(path, "text=K%F6ln"), 400, "bad-request");
    assertProblem(post(path, "{\"text\":\"one\"}\n{\"text\":\"two\"}"), 400, "malformed-json");
    assertThat(messages("ops")).isEmpty();
  }

  @Test
  void a_multipart_form_is_read_and_its_other_parts_are_named() {
    String path = add("alerts");
    String type = "multipart/form-data; boundary=b";
    String part = "--b\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n";
    String payload = part.formatted("payload", "{\"text\":\"Köln is full\"}");
    String log = part.formatted("log", "secret");
    post(path, payload + log + "--b--\r\n", "Content-Type", type);
    assertProblem(post(path, log + "--b--\r\n", "Content-Type", type), 400, "missing-field");
    assertProblem(post(path, payload, "Content-Type", type), 400, "bad-request");
    assertProblem(post(path, payload, "Content-Type", "multipart/form-data"), 400, "bad-request");
    assertProblem(
        post(path, log.repeat(101) + "--b--\r\n", "Content-Type", type), 400, "bad-request");
    assertThat(messages("ops")).containsExactly("alerts: Köln is full\n[not shown: field \"log\"]");
  }

  @Test
  void the_parts_of_a_form_are_read_as_different_senders_write_them() {
    String body =
        """
        a preamble
        --b (1)
        content-type: text/plain; charset="UTF-8"
        CONTENT-DISPOSITION: form-data; filename="a.txt";
          name = text

        Köln
        --b (1) is no boundary
        --b (1)
        Content-Disposition: form-data; name="username"

        --b (1)--\
        """;
    post(add("alerts"), body, "Content-Type", "multipart/form-data; boundary=\"b (1)\"");
    assertThat(messages("ops")).containsExactly("alerts: Köln\n--b (1) is no boundary");
  }

  @Test
  void json_that_is_too_complex_is_refused() {
    String path = add("alerts");
    assertProblem(
        post(path, "{\"alerts\":[" + "{},".repeat(75_000) + "{}]}"), 413, "body-too-large");
    String deep = "{\"text\":\"a\",\"b\":" + "[".repeat(100) + "]".repeat(100) + "}";
    assertProblem(post(path, deep), 413, "body-too-large");
    Await.until("the notice arrives", Duration.ofSeconds(30), () -> !messages("ops").isEmpty());
    assertThat(messages("ops")).singleElement().asString().contains("A request was too large");
  }

  @Test
  void large_bodies_share_a_budget_that_small_ones_do_not_need() throws IOException {
    String path = add("alerts");
    String unfinished =
        "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(path, 1 << 20, " ".repeat((1 << 20) - 1));
    String large = " ".repeat(1 << 20);
    List<Socket> senders = new ArrayList<>();
    try {
      // A probe may take the room that a sender needs, so add senders until the budget is used up.
      Reply refused =
          Await.value(
              "a large body is refused",
              Duration.ofSeconds(30),
              () -> {
                do {
                  senders.add(send(unfinished));
                } while (senders.size() < 32);
                return Optional.of(post(path, large)).filter(reply -> reply.status() != 400);
              });
      assertProblem(refused, 503, "overloaded");
      assertThat(refused.header("Retry-After")).hasValue("2");
      assertThat(post(path, "small").body()).isEqualTo("ok");
    } finally {
      for (Socket sender : senders) {
        sender.close();
      }
    }
    Await.until(
        "the budget is free again",
        Duration.ofSeconds(30),
        () -> post(path, "large" + large.substring(5)).status() == 200);
    assertThat(messages("ops")).containsExactly("alerts: small", "alerts: large");
  }

  @Test
  void a_body_that_has_not_arrived_takes_nothing_from_the_budget() throws IOException {
    String path = add("alerts");
    String head =
        "POST %s HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\nExpect: 100-continue\r\n\r\n"
            .formatted(path);
    List<Socket> senders = Stream.generate(() -> send(head)).limit(40).toList();
    for (Socket sender : senders) {
      assertThat(sender.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 100");
    }
    assertThat(post(path, "large" + " ".repeat(1_000_000)).body()).isEqualTo("ok");
    for (Socket sender : senders) {
      sender.close();
    }
  }

  private Socket send(String bytes) {
    try {
      var socket = new Socket("127.0.0.1", node.uri("").getPort());
      socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
      return socket;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void a_compressed_body_is_named_as_the_cause() throws IOException {
    String request =
        "POST %s HTTP/1.0\r\nHost: a\r\nContent-Length: 3\r\n\r\n\u001f\u008b\b"
            .formatted(add("alerts"));
    try (Socket sender = send(request)) {
      assertThat(sender.getInputStream().readAllBytes()).asString().contains("without gzip");
    }
  }

  @Test
  void a_form_with_too_many_fields_is_refused() {
    String type = "application/x-www-form-urlencoded";
    String path = add("alerts");
    for (String form : List.of("text=x" + "&a=".repeat(100), "a=&".repeat(300_000) + "text=x")) {
      assertProblem(post(path, form, "Content-Type", type), 400, "bad-request");
    }
  }

  @Test
  void github_names_the_kind_of_event_in_a_header() {
    String event =
        "{\"ref\":\"v1\",\"ref_type\":\"tag\",\"repository\":{\"full_name\":\"a/b\"},\"sender\":{\"login\":\"ann\"}}";
    post(add("alerts"), event, "X-GitHub-Event", "delete");
    assertThat(messages("ops")).containsExactly("alerts: a/b: ann deleted tag v1");
  }

  @Test
  void a_second_outage_is_posted() {
    String path = add("alerts");
    List.of("down", "up", "down").forEach(state -> post(path, state));
    assertThat(messages("ops")).containsExactly("alerts: down", "alerts: up", "alerts: down");
  }

  @Test
  void a_late_copy_at_another_url_is_dropped() {
    String path = add("alerts");
    for (String host : List.of("node0:9000", "node1:9000")) {
      post(path, "down", "X-Forwarded-Host", host);
      post(path, "up", "X-Forwarded-Host", host);
    }
    assertThat(messages("ops")).containsExactly("alerts: down", "alerts: up");
  }

  @Test
  void a_key_with_another_text_is_refused_at_once() {
    String path = add("alerts");
    post(path, "down", "Idempotency-Key", "a1");
    assertProblem(post(path, "up", "Idempotency-Key", "a1"), 422, "id-reused", "Idempotency-Key");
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
    assertThat(node.proposed)
        .filteredOn(propose -> LogCommand.decode(propose.command()) instanceof PostByHook)
        .hasSize(9)
        .allMatch(propose -> propose.command().length < 2_000);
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
