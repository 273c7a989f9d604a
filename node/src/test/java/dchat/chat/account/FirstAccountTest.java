package dchat.chat.account;

import static dchat.chat.People.ADMINISTRATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.PagingCommand.AdvancePage;
import dchat.chat.command.PagingCommand.SetPaging;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.Role;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.AlarmChange;
import dchat.chat.command.WebhookCommand.CheckSilence;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.SetHookAlarm;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script has set up a chat with the admin token, and DChat posts before anybody registers. */
class FirstAccountTest {
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void the_first_account_owns_the_chat_also_after_an_alarm() {
    begin(LogCommand.LATEST_FORMAT);
    var expecting = new AlarmChange(Optional.empty(), Optional.of(10L));
    people.accepted(new SetHookAlarm(ADMINISTRATOR, "monitor", expecting));
    people.now += 10_000;
    people.accepted(new CheckSilence("monitor"));
    assertThat(node.chatEvents.getLast().user()).isEqualTo("dchat");

    assertThat(register("olga")).isEqualTo(Role.OWNER);
    assertThat(register("bob")).isEqualTo(Role.MEMBER);
  }

  @Test
  void a_round_left_the_chat_without_an_owner_in_format_14() {
    begin(LogCommand.PAGING);
    List<String> groups = List.of("oncall");
    people.accepted(new SetGroup(ADMINISTRATOR, "oncall", List.of()));
    people.accepted(new SetPaging(ADMINISTRATOR, "oncall", 10, Optional.empty()));
    var post =
        new PostByHook("token", "m1", Optional.empty(), "@oncall", PostByHook.Delivery.of("a", ""));
    var mentions = new Mentions(groups, List.of(), groups, List.of(), false);
    long page = people.accepted(new Mentioning(mentions, post.encoded()));
    people.now += 10_000;
    people.accepted(new AdvancePage(page));

    assertThat(register("olga")).isEqualTo(Role.MEMBER);
  }

  private void begin(int rules) {
    people = new People(node, rules);
    people.accepted(new AddHook(ADMINISTRATOR, "h", "monitor", "general", "token"));
  }

  private Role register(String name) {
    long account = people.join(name).account();
    return node.chat.view().moderation().role(account);
  }
}
