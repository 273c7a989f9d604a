package dchat.http;

import static dchat.http.HttpFixture.NODE1;
import static dchat.http.HttpFixture.following;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AccountCommand.LogOut;
import dchat.chat.command.Conversation;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.http.HttpFixture.Reply;
import dchat.http.api.AllowedTargets;
import dchat.process.Await;
import dchat.process.CapturedLog;
import dchat.push.FakePushService;
import dchat.push.PushSender;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who gets which notifications while the chat is closed. */
@Tag("gate")
class PushTest extends HttpTest {
  private static final Duration SOON = Duration.ofSeconds(20);

  private FakePushService service;
  private FakePushService otherService;
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    service = new FakePushService();
    otherService = new FakePushService();
    start(
        "push.allowed-services = [\"%s\", \"%s\"]"
            .formatted(service.origin(), otherService.origin()),
        "push.contact = \"mailto:ops@example.org\"");
    chat = new PopulatedChat(node);
    for (String name : List.of("olga", "ann", "bob")) {
      chat.join(name);
    }
    chat.createRoom("olga", "ops");
    assertThat(state("bob").path("on").asBoolean(true)).isFalse();
    subscribe("bob", "phone");
  }

  @AfterEach
  void stopService() {
    service.close();
    otherService.close();
  }

  private JsonNode state(String name) {
    return chat.ask(name, "GET", "/v1/session/push", "").json();
  }

  private void subscribe(String name, String device) throws Exception {
    Reply done = chat.ask(name, "PUT", "/v1/session/push", service.subscribe(device));
    assertThat(done.status()).as(done.body()).isEqualTo(200);
  }

  /** Posts through the API, which resolves mentions. Returns the message's id. */
  private String post(String name, String room, String text) {
    String id = chat.id();
    String path = "/v1/rooms/%s/messages/%s".formatted(room, id);
    Reply done = chat.ask(name, "PUT", path, "{\"text\":\"" + text + "\"}");
    assertThat(done.status()).as(done.body()).isEqualTo(201);
    return id;
  }

  private void write(String from, String to, String text) {
    chat.apply(new SendDirect(chat.id(), chat.session(from), chat.account(to), text));
  }

  /** Waits for the last message, so that earlier ones would have arrived, too. */
  private List<String> textsUpTo(String device, String last) {
    Await.until(last + " arrives", SOON, () -> texts(device).contains(last));
    return texts(device);
  }

  private List<String> texts(String device) {
    return service.notifications(device).stream().map(one -> one.path("text").asText()).toList();
  }

  @Test
  void direct_messages_and_mentions_arrive_encrypted_and_signed() {
    assertThat(state("bob").path("on").asBoolean()).isTrue();
    String id = post("ann", "ops", "@bob the disk is full");
    post("ann", "ops", "nobody in particular");
    post("bob", "ops", "bob: note to myself");
    write("ann", "bob", "lunch?");
    Await.until("both arrive", SOON, () -> texts("phone").size() == 2);
    assertThat(texts("phone")).containsExactlyInAnyOrder("@bob the disk is full", "lunch?");

    FakePushService.Received first = service.received.getFirst();
    // Shorter words would now and then occur in the ciphertext by chance.
    assertThat(new String(first.body(), ISO_8859_1))
        .doesNotContain("@bob the", "disk is full", "lunch?", "\"text\"");
    assertThat(first.headers().getFirst("Authorization"))
        .startsWith("vapid t=")
        .endsWith(", k=" + state("bob").path("key").asText());
    assertThat(first.headers().getFirst("TTL")).isEqualTo("86400");
    assertThat(service.received)
        .extracting(one -> one.headers().getFirst("Topic"))
        .as("Google throttles pushes with a topic")
        .containsOnlyNulls();
    JsonNode mention =
        service.notifications("phone").stream()
            .filter(one -> one.path("id").asText().equals(id))
            .findFirst()
            .orElseThrow();
    assertThat(mention.path("chat").asText()).isEqualTo("#ops");
    assertThat(mention.path("user").asText()).isEqualTo("ann");
  }

  @Test
  void a_device_cannot_have_its_own_mutes() throws Exception {
    String body = service.subscribe("phone").replace("}", ",\"muted\":[\"@ann\"]}");
    assertThat(chat.ask("bob", "PUT", "/v1/session/push", body).status()).isEqualTo(400);
  }

  @Test
  void an_edit_has_its_own_position_so_that_browsers_do_not_take_it_for_a_late_push() {
    String id = post("ann", "ops", "look");
    chat.ask("ann", "PATCH", "/v1/rooms/ops/messages/" + id, "{\"text\":\"look, @bob\"}");
    textsUpTo("phone", "look, @bob");

    JsonNode push = service.notifications("phone").getFirst();
    assertThat(push.path("edit").asLong()).isGreaterThan(push.path("index").asLong());
  }

  @Test
  void a_group_notifies_under_its_own_name() throws Exception {
    subscribe("bob", "phone");
    chat.ask("ann", "PUT", "/v1/dms/bob,olga/messages/d1", "{\"text\":\"lunch?\"}");

    assertThat(textsUpTo("phone", "lunch?")).containsExactly("lunch?");
    assertThat(service.notifications("phone").getFirst().path("chat").asText())
        .isEqualTo("@ann,olga");
  }

  @Test
  void nothing_arrives_from_muted_hidden_deleted_or_read_conversations() throws Exception {
    subscribe("bob", "phone");
    for (String muted : List.of("/v1/rooms/ops", "/v1/dms/olga")) {
      chat.ask("bob", "PUT", muted + "/notifications", "{\"level\":\"muted\"}");
    }
    chat.createRoom("olga", "lobby");
    chat.createPrivateRoom("olga", "staff");
    node.status.set(following(1, Optional.of(NODE1)));
    chat.ask("ann", "PUT", "/v1/rooms/ops/messages/c1", "{\"text\":\"@channel muted\"}");
    write("olga", "bob", "muted, too");
    post("olga", "staff", "@bob is slow");
    String mistake = post("ann", "lobby", "@bob wrong window");
    chat.apply(new DeleteMessage(chat.session("ann"), "lobby", mistake));
    post("ann", "general", "@bob seen");
    chat.apply(
        new MoveMarker(
            chat.session("bob"), new Conversation.InRoom("general"), node.chat.lastAppliedIndex()));
    write("ann", "bob", "news");
    node.status.set(HttpFixture.leading(2, node.chat.lastAppliedIndex()));
    assertThat(textsUpTo("phone", "news")).containsExactly("news");
  }

  @Test
  void a_message_that_may_be_on_the_screen_gets_time_to_be_read() throws Exception {
    Runnable leave = node.presence.enter(chat.account("bob"));
    write("ann", "bob", "are you there?");
    subscribe("olga", "tablet");
    write("ann", "olga", "he is busy");
    textsUpTo("tablet", "he is busy");
    assertThat(service.notifications("phone")).isEmpty();
    node.nowMillis += 35_000;
    textsUpTo("phone", "are you there?");
    leave.run();
  }

  @Test
  void imported_messages_are_no_news_and_later_ones_are() throws Exception {
    String room = "/v1/imports/C1";
    chat.ask("olga", "PUT", room, "{\"room\":\"old\"}");
    String message =
        "{\"id\":\"i1\",\"user\":\"ann\",\"text\":\"@bob long ago\",\"at\":1700000000000}";
    Reply done = chat.ask("olga", "POST", room + "/messages", "{\"messages\":[" + message + "]}");
    assertThat(done.status()).as(done.body()).isEqualTo(200);
    post("ann", "ops", "@bob today");
    assertThat(textsUpTo("phone", "@bob today")).containsExactly("@bob today");
  }

  @Test
  void hundreds_of_messages_are_one_notification() {
    node.status.set(following(1, Optional.of(NODE1)));
    for (int i = 1; i <= 700; i++) {
      write("ann", "bob", "number " + i);
    }
    node.status.set(HttpFixture.leading(2, node.chat.lastAppliedIndex()));
    assertThat(textsUpTo("phone", "number 700")).containsExactly("number 700");
  }

  @Test
  void old_messages_are_not_announced() {
    node.status.set(following(1, Optional.of(NODE1)));
    write("ann", "bob", "before the outage");
    write("olga", "bob", "after it");
    long lastMillis = HttpFixture.T0 + node.chat.lastAppliedIndex();
    node.nowMillis = lastMillis + Duration.ofMinutes(10).toMillis();
    node.status.set(HttpFixture.leading(2, node.chat.lastAppliedIndex()));
    assertThat(textsUpTo("phone", "after it")).containsExactly("after it");
  }

  @Test
  void a_device_gets_nothing_after_signing_out() throws Exception {
    subscribe("ann", "laptop");
    node.status.set(following(1, Optional.of(NODE1)));
    write("olga", "bob", "too late");
    chat.apply(new LogOut(chat.session("bob")));
    write("olga", "ann", "in time");
    node.status.set(HttpFixture.leading(2, node.chat.lastAppliedIndex()));
    textsUpTo("laptop", "in time");
    assertThat(service.notifications("phone")).isEmpty();
  }

  @Test
  void a_busy_service_is_asked_again_and_a_device_that_is_gone_is_forgotten() throws Exception {
    subscribe("ann", "laptop");
    service.answer("phone", 503);
    service.answer("laptop", 410);
    write("olga", "bob", "hello");
    write("olga", "ann", "hello");
    Await.until("both were tried", SOON, () -> service.received.size() == 2);
    Await.until(
        "the phone is tried again",
        SOON,
        () -> {
          node.nowMillis += 100;
          return texts("phone").size() == 2;
        });
    Await.until("the laptop is gone", SOON, () -> !state("ann").path("on").asBoolean());
    assertThat(state("bob").path("on").asBoolean()).isTrue();
  }

  @Test
  void the_policy_leaves_out_texts_or_everything() {
    assertThat(chat.ask("olga", "PATCH", "/v1/policy", "{\"push\":\"names\"}").status())
        .isEqualTo(200);
    write("ann", "bob", "secret");
    Await.until("it arrives", SOON, () -> !service.received.isEmpty());
    JsonNode shown = service.notifications("phone").getFirst();
    assertThat(shown.path("user").asText()).isEqualTo("ann");
    assertThat(shown.has("text")).isFalse();

    chat.ask("olga", "PATCH", "/v1/policy", "{\"push\":\"off\"}");
    assertThat(state("bob").has("key")).isFalse();
  }

  @Test
  void other_services_need_a_setting() throws Exception {
    String body = service.subscribe("phone");
    String elsewhere = body.replace(service.origin(), "https://push.example.org");
    Reply refused = chat.ask("bob", "PUT", "/v1/session/push", elsewhere);
    assertProblem(refused, 422, "invalid-address", "address");
    assertThat(refused.body()).contains("dchat.http.push.allowed-services");
    String broken = body.replaceAll("\"key\":\"....", "\"key\":\"AAAA");
    assertProblem(
        chat.ask("bob", "PUT", "/v1/session/push", broken), 400, "wrong-field-type", "key");
  }

  @Test
  void the_services_of_all_common_browsers_are_allowed() {
    AllowedTargets allowed = HttpFixture.settings().pushServices();
    assertThat(List.of("fcm.googleapis.com", "jmt17.google.com", "web.push.apple.com"))
        .allMatch(host -> allowed.refusal(URI.create("https://" + host + "/a")).isEmpty());
  }

  @Test
  void a_token_is_used_again() throws Exception {
    subscribe("olga", "tablet");
    post("ann", "ops", "@bob @olga one");
    textsUpTo("phone", "@bob @olga one");
    textsUpTo("tablet", "@bob @olga one");
    post("ann", "ops", "@bob two");
    Await.until(
        "the pause is over",
        SOON,
        () -> {
          node.nowMillis += 1_000;
          return texts("phone").size() == 2;
        });

    assertThat(headers("phone", "Authorization").distinct()).as("one token").hasSize(1);
  }

  private Stream<String> headers(String device, String name) {
    return service.received.stream()
        .filter(one -> one.device().equals(device))
        .map(one -> one.headers().getFirst(name));
  }

  @Test
  void the_token_names_the_configured_contact() {
    write("ann", "bob", "hello");
    textsUpTo("phone", "hello");

    String claims = headers("phone", "Authorization").findFirst().orElseThrow().split("\\.")[1];
    assertThat(new String(Base64.getUrlDecoder().decode(claims), ISO_8859_1))
        .contains("\"sub\":\"mailto:ops@example.org\"");
  }

  @Test
  void the_log_gives_the_reason_for_a_refusal_in_one_short_line() {
    try (var log = new CapturedLog(PushSender.class.getName())) {
      String reason = "{\"reason\":\"BadJwtToken\"}\r\n\u001b[2J for /phone ";
      service.refuse("phone", 403, reason + "x".repeat(100_000));
      write("ann", "bob", "hello");
      Await.until("it is logged", SOON, () -> log.lines().toString().contains("HTTP 403"));

      assertThat(log.lines())
          .anyMatch(line -> line.contains("HTTP 403: {\"reason\":\"BadJwtToken\"} [2J for ... x"))
          .allMatch(line -> line.length() < 400);
    }
  }

  @Test
  void the_log_gives_the_reason_from_the_header_of_edges_service() {
    try (var log = new CapturedLog(PushSender.class.getName())) {
      service.refuse("phone", 400, Map.of("X-WNS-ERROR-DESCRIPTION", "Ttl value conflicts"));
      write("ann", "bob", "hello");
      Await.until("it is logged", SOON, () -> log.lines().toString().contains("HTTP 400"));

      assertThat(log.lines()).anyMatch(line -> line.contains("HTTP 400: Ttl value conflicts"));
    }
  }

  @Test
  void a_notification_that_edges_service_throttles_is_sent_again() {
    service.refuse("phone", 406, Map.of("Retry-After", "6"));
    write("ann", "bob", "hello");
    textsUpTo("phone", "hello");

    Await.until(
        "it is repeated",
        SOON,
        () -> {
          node.nowMillis += 1_000;
          return texts("phone").size() == 2;
        });
  }

  @Test
  void a_service_that_hangs_does_not_delay_the_others() throws Exception {
    chat.ask("olga", "PUT", "/v1/session/push", otherService.subscribe("tablet"));
    otherService.answer("tablet", new int[100]);
    for (int i = 0; i < 40; i++) {
      chat.createRoom("olga", "room" + i);
      post("ann", "room" + i, "@olga hello");
    }
    write("ann", "bob", "hello");

    textsUpTo("phone", "hello");
    Await.until("the other one was asked", SOON, () -> !otherService.received.isEmpty());
    assertThat(otherService.received).as("none has timed out to make room").hasSizeLessThan(40);
  }
}
