package dchat.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.RenewBot;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.PeopleCommand.SetDeactivated;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.chat.command.SsoCommand;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.RenewHook;
import dchat.chat.webhook.Hook;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of a private room and its outgoing webhook when Olga, who made both, is gone. */
class DeparturesTest {
  private ChatFixture node;
  private People people;
  private long bot;

  @BeforeEach
  void createUnderTheRulesOf050(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node, LogCommand.RULES_OF_0_5_0);
    people.join("olga");
    bot = people.accepted(new AddBot(people.by("olga"), "b", "pinger", "phc", "token", 60_000));
    people.accepted(new AddPrivateRoom(people.by("olga"), "ops"));
    people.accepted(new AddToRoom(people.by("olga"), "ops", bot));
    for (String name : List.of("bob", "rita")) {
      people.accepted(new AddToRoom(people.by("olga"), "ops", people.join(name).account()));
    }
    people.accepted(new SetRole(people.by("olga"), people.account("rita"), Role.OWNER));
    var target = new AddHook.Target("https://ci.example.org", "!deploy");
    people.accepted(
        new AddHook(people.by("olga"), "h", "deploy", "ops", "secret", Optional.of(target)));
    people.accepted(new AddHook(people.by("olga"), "a", "alerts", "ops", "url"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void a_room_that_passed_to_a_stopped_bot_passes_to_a_person_after_the_upgrade() {
    people.accepted(new SetDeactivated(People.ADMINISTRATOR, people.account("olga"), true));
    assertThat(owner()).isEqualTo("pinger");
    upgrade();
    assertThat(owner()).isEqualTo("bob");
  }

  @Test
  void the_room_passes_to_a_person_and_returns_on_reactivation() {
    upgrade();
    people.accepted(new SetDeactivated(People.ADMINISTRATOR, people.account("olga"), true));
    assertThat(owner()).isEqualTo("bob");
    people.accepted(new SetDeactivated(People.ADMINISTRATOR, people.account("olga"), false));
    assertThat(owner()).isEqualTo("olga");
  }

  @Test
  void working_bots_and_people_whom_the_provider_refuses_come_last() {
    upgrade();
    people.accepted(new SetRole(people.by("olga"), bot, Role.MODERATOR));
    var identity = new SsoCommand.Identity("https://id.example.org", "1", "bob");
    long link = people.accepted(new SsoCommand.SsoLink(people.by("bob"), "l", identity, "sealed"));
    people.accepted(new SsoCommand.SsoRefuse(people.account("bob"), link));

    leave("olga");
    assertThat(owner()).isEqualTo("rita");
    leave("rita");
    assertThat(owner()).isEqualTo("pinger");
  }

  @Test
  void an_outgoing_webhook_stops_with_a_notice_and_a_member_can_restart_it() {
    upgrade();
    leave("olga");
    assertThat(hook("deploy").isStopped()).isTrue();
    assertThat(hook("alerts").isStopped()).isFalse();
    people.cleanUp();
    assertThat(node.events)
        .map(Object::toString)
        .filteredOn(event -> event.contains("This webhook has stopped"))
        .hasSize(1);

    people.accepted(new RenewHook(people.by("rita"), "deploy", "another"));
    people.accepted(people.post("bob", "ops", "!deploy"));
    assertThat(hook("deploy").target().orElseThrow().waiting()).hasSize(1);
  }

  @Test
  void a_webhook_that_was_already_cut_off_stops_with_the_upgrade() {
    leave("olga");
    people.accepted(new CleanUp(LogCommand.RULES_OF_0_5_0));
    assertThat(hook("deploy").isStopped()).isFalse();
    upgrade();
    assertThat(hook("deploy").isStopped()).isTrue();
  }

  @Test
  void a_promoted_bot_can_be_renewed_only_after_the_upgrade() {
    people.accepted(new SetRole(people.by("olga"), bot, Role.MODERATOR));
    var renewal = new RenewBot(people.by("rita"), bot, "phc", "another", 60_000);
    assertThat(people.answer(renewal)).isEqualTo("not-allowed");
    upgrade();
    assertThat(people.answer(renewal)).isEqualTo("ok");
  }

  private void upgrade() {
    people.cleanUp();
  }

  private void leave(String name) {
    people.accepted(new RemoveFromRoom(people.by(name), "ops", people.account(name)));
  }

  private String owner() {
    return node.chat.view().room("ops").flatMap(Room::owner).orElseThrow().name();
  }

  private Hook hook(String name) {
    return node.chat.view().moderation().hook(name).orElseThrow();
  }
}
