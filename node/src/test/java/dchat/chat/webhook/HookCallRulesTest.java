package dchat.chat.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Role;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AllowLimitedCalls;
import dchat.chat.command.WebhookCommand.EndHookCall;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.RemoveHook;
import dchat.chat.command.WebhookCommand.RenewHook;
import dchat.chat.event.ChatEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which messages webhooks pass on to programs, and what becomes of the answers. */
class HookCallRulesTest {
  private static final long MINUTE = 60_000;

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder.resolve("node"));
    people = new People(node);
    for (String name : List.of("olga", "mona", "bob", "robot")) {
      people.join(name);
    }
    people.accepted(new SetRole(people.by("olga"), people.account("mona"), Role.MODERATOR));
    people.accepted(new SetRole(people.by("olga"), people.account("robot"), Role.BOT));
    people.accepted(people.create("mona", "ops"));
    people.accepted(add("mona", "deploy", "!deploy"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private AddHook add(String name, String hook, String word) {
    return new AddHook(
        people.by(name),
        people.id(),
        hook,
        "ops",
        "hash of " + hook,
        Optional.of(new AddHook.Target("https://ci.example.org/deploy", word)));
  }

  private List<Long> waiting(String hook) {
    Hook found = node.chat.view().moderation().hook(hook).orElseThrow();
    return found.target().orElseThrow().waiting().stream().map(Hook.Call::message).toList();
  }

  private EndHookCall end(long message, String text, boolean failed) {
    return new EndHookCall("deploy", message, people.id(), text, failed);
  }

  private List<String> answers() {
    return node.chatEvents.stream()
        .filter(event -> event.type() == ChatEvent.Type.CHAT && event.user().equals("deploy"))
        .map(event -> event.text().orElseThrow())
        .toList();
  }

  @Test
  void messages_that_begin_with_the_word_wait_for_an_answer() throws Exception {
    long first = people.accepted(people.post("bob", "ops", "!deploy api"));
    long second = people.accepted(people.post("mona", "ops", "!Deploy"));
    people.accepted(people.post("bob", "ops", "!deployment is slow"));
    people.accepted(people.post("bob", "ops", "use !deploy api"));
    people.accepted(people.post("bob", "general", "!deploy api"));
    assertThat(waiting("deploy")).containsExactly(first, second);

    node.reopen();
    assertThat(waiting("deploy")).containsExactly(first, second);
    people.accepted(new RemoveHook(people.by("mona"), "deploy"));
    assertThat(node.rows("chat_hook_call")).isEmpty();
    assertThat(node.rows("chat_hook_target")).isEmpty();
  }

  @Test
  void limited_accounts_stay_allowed_after_a_restart_but_not_for_a_new_webhook_of_that_name()
      throws Exception {
    people.accepted(new AllowLimitedCalls(people.by("mona"), "deploy", true));
    people.accepted(new RenewHook(people.by("mona"), "deploy", "another hash"));
    node.reopen();
    assertThat(allowsLimited()).isTrue();

    people.accepted(new RemoveHook(people.by("mona"), "deploy"));
    people.accepted(add("mona", "deploy", "!deploy"));
    node.reopen();
    assertThat(allowsLimited()).isFalse();
  }

  private boolean allowsLimited() {
    Hook hook = node.chat.view().moderation().hook("deploy").orElseThrow();
    return hook.target().orElseThrow().allowsLimited();
  }

  /** A word that ends without a letter begins many commands. */
  @Test
  void two_programs_can_get_the_same_message() throws Exception {
    people.accepted(add("mona", "log", "!"));
    long message = people.accepted(people.post("bob", "ops", "!deploy api"));
    assertThat(waiting("deploy")).containsExactly(message);
    assertThat(waiting("log")).containsExactly(message);
  }

  @Test
  void programs_never_call_programs() throws Exception {
    people.accepted(people.post("robot", "ops", "!deploy api"));
    people.accepted(new Chat("g1", "guest", "!deploy api", "ops"));
    var alert = new PostByHook.Delivery("hash", "", "");
    people.accepted(new PostByHook("hash of deploy", "p1", Optional.empty(), "!deploy api", alert));
    assertThat(waiting("deploy")).isEmpty();

    long message = people.accepted(people.post("bob", "ops", "!deploy api"));
    people.accepted(end(message, "!deploy web", false));
    assertThat(answers()).containsExactly("!deploy api", "!deploy web");
    assertThat(waiting("deploy")).isEmpty();
  }

  @Test
  void private_rooms_need_a_moderator_who_sees_them() throws Exception {
    people.accepted(add("olga", "log", "!"));
    people.accepted(people.makePrivate("mona", "ops"));
    assertThat(people.answer(add("olga", "spy", "!"))).isEqualTo("unknown-room");
    long message = people.accepted(people.post("mona", "ops", "!deploy api"));
    assertThat(waiting("deploy")).containsExactly(message);
    assertThat(waiting("log")).isEmpty();
  }

  @Test
  void an_answer_appears_once_however_many_leaders_get_it() throws Exception {
    long message = people.accepted(people.post("bob", "ops", "!deploy api"));
    people.accepted(end(message, "deployed", false));
    assertThat(people.apply(end(message, "already deployed", false)))
        .isInstanceOfSatisfying(Accepted.class, again -> assertThat(again.replayed()).isTrue());
    long silent = people.accepted(people.post("bob", "ops", "!deploy web"));
    people.accepted(end(silent, "", false));
    assertThat(answers()).containsExactly("deployed");
    assertThat(waiting("deploy")).isEmpty();
  }

  @Test
  void each_sender_learns_of_each_failure_up_to_a_limit() throws Exception {
    for (int i = 1; i <= 7; i++) {
      fail("bob", "bob " + i + ".");
    }
    fail("mona", "mona.");
    people.now += 6 * MINUTE;
    fail("bob", "bob later.");
    assertThat(answers())
        .containsExactly(
            "bob 1.",
            "bob 2.",
            "bob 3.",
            "bob 4.",
            "bob 5. Further failures of your calls may not be shown for 5 minutes.",
            "mona.",
            "bob later.");
    assertThat(node.chatEvents.getLast().details().about().orElseThrow().user()).isEqualTo("bob");
    assertThat(waiting("deploy")).isEmpty();
  }

  private void fail(String sender, String notice) throws Exception {
    long message = people.accepted(people.post(sender, "ops", "!deploy api"));
    people.accepted(end(message, notice, true));
  }

  @Test
  void a_program_that_never_answers_gets_no_endless_queue() throws Exception {
    for (int i = 0; i <= HookCallRules.MAX_WAITING; i++) {
      people.accepted(people.post("bob", "ops", "!deploy api"));
    }
    assertThat(waiting("deploy")).hasSize(HookCallRules.MAX_WAITING);
  }
}
