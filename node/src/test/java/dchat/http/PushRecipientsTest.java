package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AttentionCommand.FireReminder;
import dchat.chat.command.PushCommand.RecordPush;
import dchat.chat.push.PushHistory;
import dchat.http.HttpFixture.Reply;
import dchat.process.Await;
import dchat.push.FakePushService;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Push notifications follow the activity, the levels and the pause of an account. Each case has a
 * conversation of its own, because a conversation has only one notification at a time.
 */
@Tag("gate")
class PushRecipientsTest extends HttpTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  /** A person who is connected has this time to read a message. */
  private static final long TO_READ_MILLIS = 35_000;

  private FakePushService service;
  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    service = new FakePushService();
    start("push.allowed-services = [\"%s\"]".formatted(service.origin()));
    chat = new PopulatedChat(node);
    List.of("olga", "ann", "bob", "carl").forEach(chat::join);
    ask("bob", "GET", "/v1/session/push", "");
    subscribe("bob");
    subscribe("carl");
  }

  @AfterEach
  void stopService() {
    service.close();
  }

  @Test
  void every_cause_notifies() {
    ask("olga", "PUT", "/v1/groups/oncall", "{\"members\":[\"bob\"]}");
    hold();
    say("ann", room("name"), "@bob look");
    say("ann", room("team"), "@oncall look");
    say("ann", room("loud"), "@channel look");
    say("ann", room("near"), "@here look");
    say("ann", room("chatter"), "nobody in particular");
    reply("ann", say("bob", room("answers"), "anybody?"), "yes");
    ask("ann", "PATCH", say("ann", room("edits"), "look"), text("look, @bob"));
    chat.createPrivateRoom("olga", "staff");
    ask("olga", "PUT", "/v1/rooms/staff/members/bob", "");

    assertBobGets(
        "#name mention: @bob look",
        "#team group: @oncall look",
        "#loud channel: @channel look",
        "#near here: @here look",
        "#answers reply: yes",
        "#edits mention: look, @bob",
        "#staff added: added you to #staff");
  }

  @Test
  void a_webhook_notifies_whom_it_mentions() {
    room("alerts");
    JsonNode hook =
        ask("olga", "POST", "/v1/hooks", "{\"name\":\"monitor\",\"room\":\"alerts\"}").json();
    hold();
    ask(
        "guest",
        "POST",
        URI.create(hook.required("url").asText()).getPath(),
        text("@channel the disk is full"));

    assertBobGets("#alerts channel: @channel the disk is full");
  }

  @Test
  void a_reminder_notifies_at_every_level_and_beside_messages() {
    hold();
    remindNow(say("ann", level(room("silent"), "nothing"), "later"));
    remindNow(say("bob", room("busy"), "my note"));
    say("ann", "/v1/rooms/busy", "@bob look");

    assertBobGets("#silent reminder: later", "#busy reminder: my note", "#busy mention: @bob look");
  }

  @Test
  void a_reminder_breaks_through_quiet_hours() {
    hold();
    quietHours(-5, 5);
    remindNow(say("ann", room("night"), "@bob later"));
    node.nowMillis += Duration.ofMinutes(5).toMillis();
    node.logMillis = node.nowMillis;

    assertBobGets("#night reminder: @bob later");
  }

  @Test
  void a_pause_silences_a_reminder() {
    hold();
    String message = say("ann", room("paused"), "later");
    pauseUntil(node.logMillis + 2_000);
    remindNow(message);
    node.logMillis += 1_000;

    assertBobGets();
  }

  private void remindNow(String message) {
    Instant at = Instant.ofEpochMilli(node.logMillis + 1_000);
    ask("bob", "PUT", message + "/saved", "{\"remindAt\":\"%s\"}".formatted(at));
    node.logMillis += 1_000;
    node.apply(new FireReminder().encoded());
  }

  @Test
  void the_level_decides() {
    hold();
    say("ann", level(room("all"), "all"), "chatter");
    say("bob", level(room("own"), "all"), "chatter");
    ask("bob", "DELETE", level(room("left"), "all") + "/members/me", "");
    say("ann", "/v1/rooms/left", "chatter");
    say("ann", level(room("muted"), "muted"), "@bob look");
    say("ann", "/v1/rooms/muted", "@channel look");
    say("ann", level(room("nothing"), "nothing"), "@bob look");
    say("ann", room("later"), "@channel look");
    level("/v1/rooms/later", "muted");
    say("ann", "/v1/dms/bob", "lunch?");
    level("/v1/dms/olga", "mentions");
    say("olga", "/v1/dms/bob", "@bob lunch?");
    say("olga", "/v1/dms/bob", "chatter");
    say("ann", "/v1/dms/bob,olga", "chatter");
    level("/v1/dms/ann,olga", "muted");

    assertBobGets(
        "#all : chatter",
        "#muted mention: @bob look",
        "@ann : lunch?",
        "@olga mention: @bob lunch?");
  }

  @Test
  void what_is_read_withdrawn_or_no_longer_readable_does_not_notify() {
    hold();
    say("ann", room("item"), "@bob look");
    ask("bob", "PUT", "/v1/activity/" + node.chat.lastAppliedIndex() + "/read", "");
    say("ann", level(room("marker"), "all"), "chatter");
    readUpToNow("/v1/rooms/marker");
    ask("ann", "PATCH", say("ann", room("edited"), "@bob look"), text("never mind"));
    ask("ann", "DELETE", say("ann", room("deleted"), "@bob look"), "");
    chat.createPrivateRoom("olga", "staff");
    ask("olga", "PUT", "/v1/rooms/staff/members/bob", "");
    say("olga", "/v1/rooms/staff", "@bob look");
    ask("olga", "DELETE", "/v1/rooms/staff/members/bob", "");

    assertBobGets();
  }

  @Test
  void an_edit_of_a_message_that_was_read_notifies_only_whom_it_adds() {
    hold();
    String added = say("ann", room("added"), "look");
    String typo = say("ann", level(room("typo"), "all"), "@bob lok");
    readUpToNow("/v1/rooms/added");
    readUpToNow("/v1/rooms/typo");
    ask("ann", "PATCH", added, text("look, @bob"));
    ask("ann", "PATCH", typo, text("@bob look"));

    assertBobGets("#added mention: look, @bob");
    assertThat(service.notifications("bob").stream().map(one -> one.path("id").asText()))
        .contains(idOf(added));
  }

  @Test
  void what_falls_into_a_pause_is_not_sent_afterwards() {
    hold();
    say("ann", room("before"), "@bob look");
    pauseUntil(HttpFixture.T0 + node.chat.lastAppliedIndex() + 10);
    say("ann", room("during"), "@bob look");
    for (int i = 0; i < 10; i++) {
      chat.post("ann", "general", "time passes");
    }
    say("ann", room("after"), "@bob look");

    assertBobGets("#after mention: @bob look");
  }

  @Test
  void only_chosen_rooms_break_through_quiet_hours_also_after_a_rename() {
    hold();
    quietHours(-5, 5);
    String alerts = room("alerts");
    ask("bob", "PUT", alerts + "/breakthrough", "");
    ask("olga", "PATCH", alerts, "{\"name\":\"pages\"}");
    say("ann", room("alerts"), "@bob the name has passed on");
    say("ann", "/v1/dms/bob", "asleep?");
    say("ann", "/v1/rooms/pages", "@bob the disk is full");
    inThread("ann", say("bob", "/v1/rooms/pages", "which one?"), "the first");
    node.nowMillis += Duration.ofMinutes(5).toMillis();
    node.logMillis = node.nowMillis;

    assertBobGets("#pages mention: @bob the disk is full", "#pages thread: the first");
  }

  @Test
  void a_waiting_notification_is_not_sent_once_quiet_hours_have_begun() {
    hold();
    node.nowMillis += 120_000 - node.nowMillis % 60_000 - 1_000;
    node.logMillis = node.nowMillis;
    quietHours(1, 60);
    say("ann", room("late"), "@bob good night");
    ask("bob", "PUT", room("alerts") + "/breakthrough", "");
    say("ann", "/v1/rooms/alerts", "@bob last");
    say("ann", "/v1/dms/carl", "hello");
    Await.until("the leader has read all", SOON, () -> describe("carl").contains("@ann : hello"));
    node.nowMillis += TO_READ_MILLIS;

    Await.until("the last arrives", SOON, () -> !describe("bob").isEmpty());
    assertThat(describe("bob")).containsExactly("#alerts mention: @bob last");
  }

  /** Gives Bob quiet hours between these numbers of minutes from now. */
  private void quietHours(int from, int to) {
    var now = Instant.ofEpochMilli(node.nowMillis).atZone(ZoneId.of("Asia/Tokyo"));
    ask(
        "bob",
        "PUT",
        "/v1/accounts/me/quiet-hours",
        "{\"timeZone\":\"tokyo\",\"hours\":\"%tR-%tR\"}"
            .formatted(now.plusMinutes(from), now.plusMinutes(to)));
  }

  /** Waits for the leader to record its progress, which it does every five seconds. */
  @Test
  void the_next_leader_does_not_catch_up_on_a_pause_that_was_ended_early() {
    pauseUntil(node.nowMillis + Duration.ofMinutes(30).toMillis());
    say("ann", room("during"), "@bob look");
    long during = node.chat.lastAppliedIndex();
    var history = new PushHistory(node.queries);
    Await.until("it is recorded", SOON, () -> history.sender().orElseThrow().sentIndex() >= during);
    ask("bob", "DELETE", "/v1/accounts/me/pause", "");
    node.status.set(HttpFixture.leading(2, node.chat.lastAppliedIndex()));

    assertBobGets();
  }

  @Test
  void the_next_leader_notifies_of_an_admission() {
    hold();
    chat.createPrivateRoom("olga", "staff");
    long created = node.chat.lastAppliedIndex();
    ask("olga", "PUT", "/v1/rooms/staff/members/bob", "");
    chat.apply(new RecordPush(created, List.of()));
    node.status.set(HttpFixture.leading(2, node.chat.lastAppliedIndex()));

    assertBobGets("#staff added: added you to #staff");
  }

  @Test
  void a_name_that_was_not_stored_as_a_mention_notifies_nobody() {
    hold();
    chat.post("ann", "general", "@bob recovered");
    say("ann", "/v1/rooms/general", "@bob look");

    assertBobGets("#general mention: @bob look");
  }

  @Test
  void a_reply_notifies_the_followers_of_its_thread() {
    hold();
    inThread("ann", say("bob", room("started"), "anybody?"), "yes");
    inThread("ann", say("bob", level(room("muted"), "muted"), "anybody?"), "yes");
    inThread("ann", say("bob", "/v1/rooms/muted", "anybody?"), "@channel yes");
    inThread("ann", say("bob", level(room("nothing"), "nothing"), "anybody?"), "yes");
    inThread("ann", say("olga", room("named"), "anybody?"), "@bob knows");
    inThread("ann", say("olga", room("others"), "anybody?"), "yes");
    String left = say("bob", room("left"), "anybody?");
    inThread("ann", left, "yes");
    ask("bob", "DELETE", left + "/follow", "");
    inThread("ann", "/v1/dms/bob/messages/" + idOf(say("bob", "/v1/dms/ann", "lunch?")), "yes");

    assertBobGets(
        "#started thread: yes",
        "#muted thread: yes",
        "#muted thread: @channel yes",
        "#named mention: @bob knows",
        "@ann thread: yes");
    assertThat(service.notifications("bob"))
        .filteredOn(one -> !one.has("thread"))
        .extracting(one -> one.path("chat").asText())
        .containsExactly("#last");
  }

  @Test
  void the_level_all_includes_only_replies_that_were_also_sent_to_the_room() {
    String first = say("ann", room("all"), "first");
    String second = say("ann", "/v1/rooms/all", "second");
    readUpToNow("/v1/rooms/all");
    level("/v1/rooms/all", "all");
    hold();
    inThread("ann", first, "aside");
    String body = "{\"text\":\"for all\",\"thread\":\"%s\",\"alsoInRoom\":true}";
    ask("ann", "PUT", second + "-reply", body.formatted(idOf(second)));

    assertBobGets("#all : for all");
  }

  @Test
  void a_reply_is_read_in_its_thread_and_not_in_its_room() {
    hold();
    inThread("ann", say("bob", room("room"), "anybody?"), "unread");
    readUpToNow("/v1/rooms/room");
    for (String text : List.of("read", "@bob read")) {
      String root = say("bob", "/v1/rooms/room", "anybody?");
      inThread("ann", root, text);
      readUpToNow(root);
    }
    say("ann", "/v1/rooms/room", "@bob beside the threads");

    assertBobGets("#room thread: unread", "#room mention: @bob beside the threads");
  }

  /** Keeps Bob's notifications back: they wait while he is connected and the clock stands still. */
  private void hold() {
    node.presence.enter(chat.account("bob"));
  }

  /**
   * Lets the time pass. Notifications leave in order, so a last one shows that no other follows.
   */
  private void assertBobGets(String... expected) {
    say("ann", room("last"), "@bob last");
    say("ann", "/v1/dms/carl", "hello");
    Await.until("the leader has read all", SOON, () -> describe("carl").contains("@ann : hello"));
    node.nowMillis += TO_READ_MILLIS;
    List<String> all = new ArrayList<>(List.of(expected));
    all.add("#last mention: @bob last");
    try {
      Await.until("all arrive", SOON, () -> describe("bob").containsAll(all));
    } finally {
      assertThat(describe("bob")).containsExactlyInAnyOrderElementsOf(all);
    }
  }

  private List<String> describe(String device) {
    return service.notifications(device).stream()
        .map(
            one ->
                "%s %s: %s"
                    .formatted(
                        one.path("chat").asText(),
                        one.path("cause").asText(),
                        one.path("text").asText()))
        .toList();
  }

  private void subscribe(String name) throws GeneralSecurityException {
    ask(name, "PUT", "/v1/session/push", service.subscribe(name));
  }

  private String room(String name) {
    chat.createRoom("olga", name);
    return "/v1/rooms/" + name;
  }

  private String level(String conversation, String level) {
    ask("bob", "PUT", conversation + "/notifications", "{\"level\":\"%s\"}".formatted(level));
    return conversation;
  }

  private void pauseUntil(long millis) {
    ask(
        "bob",
        "PUT",
        "/v1/accounts/me/pause",
        "{\"until\":\"%s\"}".formatted(Instant.ofEpochMilli(millis)));
  }

  private void readUpToNow(String conversation) {
    ask(
        "bob",
        "PUT",
        conversation + "/read-marker",
        "{\"index\":%d}".formatted(node.chat.lastAppliedIndex()));
  }

  /** Returns the message's path. */
  private String say(String name, String conversation, String text) {
    String path = conversation + "/messages/" + chat.id();
    ask(name, "PUT", path, text(text));
    return path;
  }

  private void reply(String name, String message, String text) {
    String body = "{\"text\":\"%s\",\"replyTo\":\"%s\"}".formatted(text, idOf(message));
    ask(name, "PUT", message + "-reply", body);
  }

  private void inThread(String name, String root, String text) {
    String body = "{\"text\":\"%s\",\"thread\":\"%s\"}".formatted(text, idOf(root));
    ask(name, "PUT", root + "-reply", body);
  }

  private static String idOf(String message) {
    return message.substring(message.lastIndexOf('/') + 1);
  }

  private static String text(String text) {
    return "{\"text\":\"%s\"}".formatted(text);
  }

  private Reply ask(String name, String method, String path, String body) {
    Reply reply = chat.ask(name, method, path, body);
    assertThat(reply.status()).as("%s %s: %s", method, path, reply.body()).isIn(200, 201);
    return reply;
  }
}
