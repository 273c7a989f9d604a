package dchat.http;

import static dchat.http.HttpFixture.NODE1;
import static dchat.http.HttpFixture.following;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.Role;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import dchat.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program on this machine gets messages of a room, and its answers appear there. */
@Tag("gate")
class OutgoingHooksTest extends HttpTest {
  private static final Duration SOON = Duration.ofSeconds(20);

  private final List<Received> received = new CopyOnWriteArrayList<>();
  private HttpServer program;
  private PopulatedChat chat;

  private record Received(String path, String signature, byte[] body) {
    JsonNode json() throws IOException {
      return new ObjectMapper().readTree(body);
    }
  }

  @BeforeEach
  void open() throws Exception {
    // With port 0, another test could get the same port after the program has stopped.
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
    program = HttpServer.create(address, 0);
    program.createContext("/", this::answer);
    program.start();
    start("hooks.allowed-targets = [\"" + origin() + "\"]");
    chat = new PopulatedChat(node);
    chat.join("olga");
    chat.join("mona");
    chat.join("bob");
    chat.promote("mona", Role.MODERATOR);
    chat.createRoom("mona", "ops");
  }

  @AfterEach
  void stopProgram() {
    program.stop(0);
  }

  private String origin() {
    return "http://127.0.0.1:" + program.getAddress().getPort();
  }

  /** Answers as the message asks: {@code !deploy STATUS BODY}, or a very long body. */
  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request =
          new Received(
              exchange.getRequestURI().toString(),
              exchange.getRequestHeaders().getFirst("X-Hub-Signature-256"),
              exchange.getRequestBody().readAllBytes());
      received.add(request);
      String[] wanted = request.json().path("text").asText().split(" ", 3);
      String text = wanted.length < 3 ? "" : wanted[2];
      byte[] body =
          (text.equals("endless") ? "x".repeat(100_000) : text).getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().add("Location", origin() + "/elsewhere");
      exchange.sendResponseHeaders(
          Integer.parseInt(wanted[1]), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Reply add(String to) {
    return add(to, "ops");
  }

  private Reply add(String to, String room) {
    return chat.ask(
        "mona",
        "POST",
        "/v1/hooks",
        """
        {"name":"deploy","room":"%s","to":"%s","word":"!deploy"}
        """
            .formatted(room, to));
  }

  private List<String> answers() {
    List<String> found = new ArrayList<>();
    for (JsonNode message : node.get("/v1/rooms/ops/messages").json().path("messages")) {
      if (message.path("user").asText().equals("deploy")) {
        found.add(message.path("text").asText());
      }
    }
    return found;
  }

  private void awaitAnswers(String... expected) {
    Await.until("the answers appear", SOON, () -> answers().size() >= expected.length);
    assertThat(answers()).containsExactly(expected);
  }

  @Test
  void a_program_gets_signed_messages_and_answers_them() throws Exception {
    Reply made = add(origin() + "/deploy?team=a");
    assertThat(made.status()).as(made.body()).isEqualTo(201);
    String id = chat.post("bob", "ops", "!deploy 200 {\"text\":\"deploying *api*\"}");
    awaitAnswers("deploying **api**");
    chat.post("bob", "ops", "!deploy 200");
    chat.post("bob", "ops", "!deploy 200 as plain text");
    awaitAnswers("deploying **api**", "as plain text");

    Received first = received.getFirst();
    Mac mac = Mac.getInstance("HmacSHA256");
    String secret = made.json().path("secret").asText();
    mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
    assertThat(first.signature())
        .isEqualTo("sha256=" + HexFormat.of().formatHex(mac.doFinal(first.body())));
    assertThat(first.path()).isEqualTo("/deploy?team=a");
    JsonNode fields = first.json();
    assertThat(fields.path("post_id").asText()).isEqualTo(id);
    assertThat(fields.path("user_name").asText()).isEqualTo("bob");
    assertThat(fields.path("channel_name").asText()).isEqualTo("ops");
    assertThat(fields.path("user_external").asText()).isEqualTo("false");
    assertThat(fields.path("trigger_word").asText()).isEqualTo("!deploy");
    assertThat(fields.path("timestamp").asLong()).isEqualTo(HttpFixture.T0 / 1_000);
    assertThat(fields.has("thread_ts")).isFalse();
    assertThat(received).hasSize(3);

    String list = chat.ask("mona", "GET", "/v1/hooks", "").body();
    assertThat(list).contains(origin() + "/deploy", "\"word\":\"!deploy\"").doesNotContain(secret);
    Reply renewed = chat.ask("mona", "POST", "/v1/hooks/deploy", "");
    assertThat(renewed.json().path("secret").asText()).hasSize(64).isNotEqualTo(secret);
  }

  @Test
  void a_customer_reaches_the_program_only_while_the_webhook_allows_it() throws Exception {
    add(origin());
    chat.join("carla");
    String limit = "{\"rooms\":[\"ops\"]}";
    assertThat(chat.ask("olga", "PUT", "/v1/accounts/carla/limited", limit).status())
        .isEqualTo(200);

    chat.post("carla", "ops", "!deploy 200 by default");
    chat.post("bob", "ops", "!deploy 200 first");
    awaitAnswers("first");
    assertThat(allowLimited("bob", "deploy", true).status()).isEqualTo(403);
    assertThat(allowLimited("mona", "deploy", true).status()).isEqualTo(200);
    assertThat(chat.ask("mona", "GET", "/v1/hooks", "").body()).contains("\"limited\":true");
    chat.post("carla", "ops", "!deploy 200 allowed");
    allowLimited("mona", "deploy", false);
    chat.post("carla", "ops", "!deploy 200 denied");
    chat.post("bob", "ops", "!deploy 200 last");

    awaitAnswers("first", "allowed", "last");
    assertThat(received).hasSize(3);
    assertThat(received.get(1).json().path("user_external").asBoolean()).isTrue();
  }

  @Test
  void only_an_outgoing_webhook_can_allow_limited_accounts() {
    chat.ask("mona", "POST", "/v1/hooks", "{\"name\":\"alerts\",\"room\":\"ops\"}");

    for (String name : List.of("alerts", "nothing")) {
      Reply refused = allowLimited("mona", name, true);
      assertThat(refused.status()).isEqualTo(404);
      assertThat(refused.body()).contains("no outgoing webhook");
    }
  }

  private Reply allowLimited(String by, String hook, boolean allowed) {
    return chat.ask(by, "PATCH", "/v1/hooks/" + hook, "{\"limited\":" + allowed + "}");
  }

  @Test
  void a_call_from_a_thread_is_answered_there() throws Exception {
    add(origin());
    String root = chat.post("bob", "ops", "the api is slow");
    String path = "/v1/rooms/ops/messages";
    String reply = "{\"text\":\"!deploy %s\",\"thread\":\"" + root + "\",\"alsoInRoom\":%s}";
    chat.ask("bob", "PUT", path + "/r1", reply.formatted("200 quietly", false));
    chat.ask("bob", "PUT", path + "/r2", reply.formatted("200 loudly", true));
    chat.ask("bob", "PUT", path + "/r3", reply.formatted("500", false));
    String failure = "deploy didn't answer: its status was HTTP 500.";
    awaitAnswers("quietly", "loudly", failure);

    assertThat(received.getFirst().json().path("post_id").asText()).isEqualTo("r1");
    assertThat(received.getFirst().json().path("thread_ts").asText()).isEqualTo(root);
    assertThat(node.get(path + "/" + root + "/replies").json().findValuesAsText("text"))
        .contains("quietly", "loudly", failure);
    assertThat(node.get(path + "?threads=collapsed").json().findValuesAsText("text"))
        .contains("loudly")
        .doesNotContain("quietly", failure);
  }

  @Test
  void a_failing_program_is_reported_each_time_and_redirects_are_not_followed() {
    add(origin());
    chat.post("bob", "ops", "!deploy 302");
    chat.post("bob", "ops", "!deploy 500 broken");
    chat.post("bob", "ops", "!deploy 200 works");
    awaitAnswers(
        "deploy didn't answer: it redirects to another address (HTTP 302), which isn't followed.",
        "deploy didn't answer: its status was HTTP 500.",
        "works");
    assertThat(received).extracting(Received::path).containsExactly("/", "/", "/");
  }

  @Test
  void a_web_page_is_no_answer() {
    add(origin());
    chat.post("bob", "ops", "!deploy 200 <!DOCTYPE html><p>Sign in");
    awaitAnswers("deploy didn't answer: it sent a web page instead of a text.");
  }

  @Test
  void a_long_answer_is_not_read() {
    add(origin());
    chat.post("bob", "ops", "!deploy 200 endless");
    awaitAnswers("deploy didn't answer: its answer is longer than 64 KiB.");
  }

  @Test
  void messages_of_a_private_room_are_sent_for_a_member_and_deleted_ones_are_not() {
    chat.createPrivateRoom("mona", "staff");
    assertThat(add(origin(), "staff").status()).isEqualTo(201);
    node.status.set(following(1, Optional.of(NODE1)));
    String mistake = chat.post("mona", "staff", "!deploy 200 mistake");
    chat.apply(new MessageCommand.DeleteMessage(chat.session("mona"), "staff", mistake));
    chat.post("mona", "staff", "!deploy 200 done");
    node.status.set(HttpFixture.leading(2, node.chat.lastAppliedIndex()));
    Await.until(
        "the answer appears",
        SOON,
        () ->
            chat.ask("mona", "GET", "/v1/rooms/staff/messages", "")
                .body()
                .contains("\"text\":\"done\""));
    assertThat(received).hasSize(1);
  }

  @Test
  void a_program_that_is_away_is_reported() {
    add(origin());
    program.stop(0);
    chat.post("bob", "ops", "!deploy 200");
    awaitAnswers("deploy didn't answer: it can't be reached.");
  }

  @Test
  void the_next_leader_sends_what_the_last_one_has_not() {
    add(origin());
    node.status.set(following(1, Optional.of(NODE1)));
    chat.post("bob", "ops", "!deploy 200 done");
    node.status.set(HttpFixture.leading(2, node.chat.lastAppliedIndex()));
    awaitAnswers("done");
    assertThat(received).hasSize(1);
  }

  @Test
  void a_target_that_is_not_allowed_is_refused_with_the_setting_to_change() {
    Reply refused = add("https://ci.example.org/deploy");
    assertProblem(refused, 422, "invalid-address", "to");
    assertThat(refused.body()).contains("dchat.http.hooks.allowed-targets");
    assertProblem(add("ci.example.org"), 422, "invalid-address", "to");
    assertProblem(add("http://me:secret@127.0.0.1/"), 422, "invalid-address", "to");
  }

  /** The administrator has removed the entry since the webhook was made. */
  @Test
  void nothing_is_sent_to_a_target_that_is_no_longer_allowed() throws Exception {
    add(origin());
    node.status.set(following(1, Optional.of(NODE1)));
    chat.post("bob", "ops", "!deploy 200 done");
    start();
    awaitAnswers(
        "deploy didn't answer: "
            + origin()
            + " isn't allowed; an administrator can add it to dchat.http.hooks.allowed-targets.");
    assertThat(received).isEmpty();
  }

  @Test
  void an_ephemeral_answer_in_a_form_is_not_posted() {
    add(origin());
    chat.post(
        "bob", "ops", "!deploy 200 payload={\"response_type\":\"ephemeral\",\"text\":\"1234\"}");
    awaitAnswers(
        "deploy didn't answer: its answer was marked as ephemeral, and DChat can't show a message"
            + " to only one person.");
  }

  @Test
  void an_answer_for_the_sender_alone_is_not_posted() {
    add(origin());
    chat.post("bob", "ops", "!deploy 200 {\"response_type\":\"ephemeral\"}");
    chat.post("bob", "ops", "!deploy 200 {\"response_type\":\"ephemeral\",\"text\":\"1234\"}");
    chat.post("bob", "ops", "!deploy 200 {\"response_type\":\"in_channel\",\"text\":\"done\"}");
    awaitAnswers(
        "deploy didn't answer: its answer was marked as ephemeral, and DChat can't show a message"
            + " to only one person.",
        "done");
  }

  @Test
  void a_word_that_clients_take_for_a_command_is_refused() {
    String hook = "{\"name\":\"w\",\"room\":\"ops\",\"to\":\"%s\",\"word\":\" /weather\"}";
    Reply reply = chat.ask("mona", "POST", "/v1/hooks", hook.formatted(origin()));
    assertThat(reply.status()).isEqualTo(400);
    assertThat(reply.json().path("field").asText()).isEqualTo("word");
  }
}
