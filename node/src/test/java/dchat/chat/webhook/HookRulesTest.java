package dchat.chat.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.account.Account;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.RestoreRoomAs;
import dchat.chat.command.SharedFile;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AddHookFilePart;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.RemoveHook;
import dchat.chat.command.WebhookCommand.RenewHook;
import dchat.chat.event.ChatEvent;
import dchat.chat.message.AttachedFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Webhooks: who may make them, where they post, and which messages are repetitions. Their tokens,
 * and those of bots.
 */
class HookRulesTest {
  private static final long MINUTE = 60_000;

  @TempDir Path folder;
  private ChatFixture node;
  private People people;
  private int messages;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder.resolve("node"));
    people = new People(node);
    for (String name : List.of("olga", "mona", "bob")) {
      people.join(name);
    }
    people.accepted(new SetRole(people.by("olga"), people.account("mona"), Role.MODERATOR));
    people.accepted(people.create("mona", "ops"));
    people.accepted(add("mona", "alerts", "token"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private AddHook add(String name, String hook, String token) {
    return new AddHook(people.by(name), "request", hook, "ops", token);
  }

  private PostByHook post(String token, String user, String text, String subject, String state) {
    return new PostByHook(
        token,
        "m" + ++messages,
        Optional.of(user),
        text,
        new PostByHook.Delivery("hash of " + text, subject, state));
  }

  private PostByHook alert(String text, String state) {
    return post("token", "alerts", text, "db1", state);
  }

  private List<String> texts() {
    return node.chatEvents.stream()
        .filter(event -> event.type() == ChatEvent.Type.CHAT && event.room().startsWith("ops"))
        .map(event -> event.user() + ": " + event.text().orElseThrow())
        .toList();
  }

  @Test
  void moderators_make_webhooks_for_rooms_that_they_see() throws Exception {
    assertThat(people.answer(add("bob", "builds", "t2"))).isEqualTo("not-allowed");
    people.accepted(people.makePrivate("mona", "ops"));
    assertThat(people.answer(add("olga", "builds", "t2"))).isEqualTo("unknown-room");
    assertThat(people.answer(new RemoveHook(people.by("olga"), "alerts")))
        .isEqualTo("unknown-hook");
    people.accepted(add("mona", "builds", "t2"));
    assertThat(node.rows("chat_hook")).hasSize(2);
  }

  @Test
  void a_webhook_posts_only_with_its_present_token() throws Exception {
    people.accepted(alert("db1 is down", "bad"));
    people.accepted(new RenewHook(people.by("mona"), "Alerts", "newer"));
    assertThat(people.answer(alert("still down", "bad"))).isEqualTo("unknown-hook");
    people.accepted(post("newer", "alerts", "still down", "db1", "bad"));
    people.accepted(new RemoveHook(people.by("mona"), "alerts"));
    assertThat(people.answer(post("newer", "alerts", "up", "db1", "good")))
        .isEqualTo("unknown-hook");
    assertThat(texts()).containsExactly("alerts: db1 is down", "alerts: still down");
  }

  /** The answer with the token may have been lost. */
  @Test
  void a_repeated_request_gets_a_new_token_and_another_one_is_refused() throws Exception {
    people.accepted(add("mona", "alerts", "second"));
    people.accepted(post("second", "alerts", "hello", "", ""));
    var other = new AddHook(people.by("mona"), "request 2", "ALERTS", "ops", "third");
    assertThat(people.answer(other)).isEqualTo("name-taken");
  }

  @Test
  void a_repetition_appears_once_but_an_alert_can_fire_again() throws Exception {
    people.accepted(alert("db1 is down", "bad"));
    ChatResult first = people.apply(alert("db1 is down", "bad"));
    assertThat(first)
        .isInstanceOfSatisfying(
            ChatResult.Accepted.class, accepted -> assertThat(accepted.replayed()).isTrue());
    people.accepted(post("token", "alerts", "disk is full", "db2", "bad"));
    people.accepted(post("token", "alerts", "disk has room", "db2", "good"));
    people.accepted(alert("db1 is down", "bad"));
    assertThat(texts())
        .containsExactly("alerts: db1 is down", "alerts: disk is full", "alerts: disk has room");

    people.accepted(alert("db1 is up", "good"));
    people.accepted(alert("db1 is down", "bad"));
    people.accepted(alert("db1 is down", "bad"));
    assertThat(texts()).endsWith("alerts: db1 is up", "alerts: db1 is down").hasSize(5);
  }

  @Test
  void the_same_text_appears_again_after_some_minutes() throws Exception {
    people.accepted(alert("backup done", ""));
    people.now += 4 * MINUTE;
    people.accepted(alert("backup done", ""));
    assertThat(texts()).hasSize(1);
    people.now += 2 * MINUTE;
    people.accepted(alert("backup done", ""));
    assertThat(texts()).hasSize(2);
    assertThat(node.rows("chat_hook_delivery")).hasSize(1);
  }

  @Test
  void a_message_gets_its_file_only_if_that_is_complete_and_unused() throws Exception {
    var file = new SharedFile("f1", "message.txt", "text/plain", SharedFile.PART_BYTES + 1, 0, 0);
    var last = new AddHookFilePart("token", file, 1, new byte[1]);
    assertThat(people.answer(new AddHookFilePart("guess", file, 1, new byte[1])))
        .isEqualTo("unknown-hook");
    people.accepted(new AddHookFilePart("token", file, 0, new byte[SharedFile.PART_BYTES]));
    people.accepted(alert("one", "").withFile(Optional.of("f1")));
    people.accepted(last);
    people.accepted(last);
    people.accepted(alert("two", "").withFile(Optional.of("f1")));
    people.accepted(alert("three", "").withFile(Optional.of("f1")));
    assertThat(node.chatEvents)
        .filteredOn(event -> event.type() == ChatEvent.Type.CHAT)
        .extracting(event -> event.details().files())
        .containsExactly(List.of(), List.of(new AttachedFile(file, false)), List.of());
    assertThat(people.answer(last)).isEqualTo("id-reused");
  }

  @Test
  void a_program_may_use_any_name_that_belongs_to_nobody() throws Exception {
    people.accepted(post("token", "Grafana", "one", "", ""));
    people.accepted(post("token", "Bob", "two", "", ""));
    people.accepted(post("token", "me", "three", "", ""));
    assertThat(texts()).containsExactly("Grafana: one", "alerts: two", "alerts: three");
    assertThat(people.answer(new Chat("g1", "Alerts", "all is well", "ops")))
        .isEqualTo("reserved-name");
    assertThat(people.answer(add("mona", "Bob", "t2"))).isEqualTo("name-taken");
  }

  @Test
  void a_webhook_follows_its_room_and_can_be_muted() throws Exception {
    var mute =
        new Restrict(
            people.by("mona"),
            "x1",
            Restriction.Kind.MUTE,
            Restriction.Subject.guest("alerts"),
            Optional.of("ops"),
            "",
            MINUTE);
    people.accepted(mute);
    assertThat(people.answer(alert("noise", ""))).isEqualTo("muted");
    people.now += 2 * MINUTE;
    people.accepted(alert("noise", ""));

    people.accepted(people.delete("mona", "ops"));
    people.accepted(people.create("mona", "ops"));
    assertThat(people.answer(alert("for the old room", ""))).isEqualTo("unknown-room");
    people.accepted(people.delete("mona", "ops"));
    String first = node.rows("chat_hook").getFirst().split("\\|")[2];
    people.accepted(new RestoreRoomAs(people.by("olga"), Long.parseLong(first), "ops-2"));
    people.accepted(alert("the room is back", ""));
    assertThat(texts()).endsWith("alerts: the room is back");
  }

  /** Clients choose tokens. One program would otherwise post as the other. */
  @Test
  void two_webhooks_cannot_have_the_same_token() throws Exception {
    assertThat(people.answer(add("mona", "builds", "token"))).isEqualTo("token-taken");
    people.accepted(add("mona", "builds", "other"));
    assertThat(people.answer(new RenewHook(people.by("mona"), "builds", "token")))
        .isEqualTo("token-taken");
    people.accepted(new RenewHook(people.by("mona"), "ALERTS", "token"));
    people.accepted(new RemoveHook(people.by("mona"), "alerts"));
    people.accepted(new RenewHook(people.by("mona"), "builds", "token"));
  }

  @Test
  void two_bots_cannot_have_the_same_token_even_in_one_batch() {
    assertThat(node.commit(bot("backup"), bot("weather")).getLast())
        .isEqualTo(new ChatResult.Rejected(ChatResult.Reason.TOKEN_TAKEN));
    assertThat(holder().name()).isEqualTo("backup");
  }

  /** Repeated, because the changes of a batch have no order in memory. */
  @Test
  void a_bot_can_get_the_token_of_one_that_is_erased_in_the_same_batch() {
    people.accepted(bot("first"));
    for (char letter = 'a'; letter <= 'z'; letter++) {
      node.commit(
          new EraseAccount(People.ADMINISTRATOR, holder().id(), true),
          bot("bot-" + letter + letter));
      assertThat(holder().name()).isEqualTo("bot-" + letter + letter);
    }
  }

  private AddBot bot(String name) {
    return new AddBot(People.ADMINISTRATOR, people.id(), name, "phc", "shared", MINUTE);
  }

  private Account holder() {
    return node.chat.accounts().withToken("shared").orElseThrow();
  }

  @Test
  void webhooks_survive_a_restart() throws Exception {
    people.accepted(alert("before", ""));
    node.reopen();
    people.accepted(alert("before", ""));
    people.accepted(alert("after", ""));
    assertThat(texts()).containsExactly("alerts: before", "alerts: after");
  }
}
