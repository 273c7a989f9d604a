package dchat.chat.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.AccountCommand.Register;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.PeopleCommand.ChangeGroup;
import dchat.chat.command.PeopleCommand.DeleteGroup;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.PeopleCommand.SetPause;
import dchat.chat.command.PeopleCommand.SetStatus;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.event.PersonalEvent;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Olga owns the chat, and Carl and Dora are members. */
class GroupRulesTest {
  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    Stream.of("olga", "carl", "dora").forEach(people::join);
  }

  @AfterEach
  void close() {
    node.close();
  }

  private List<Long> ids(String... names) {
    return Stream.of(names).map(people::account).toList();
  }

  private String set(String group, String... members) {
    return people.answer(new SetGroup(people.by("olga"), group, ids(members)));
  }

  @Test
  void a_group_keeps_its_name_without_members_and_after_a_restart() {
    assertThat(set("oncall")).isEqualTo("ok");
    node.reopen();

    assertThat(node.chat.view().moderation().groups()).containsExactly("oncall");
    assertThat(people.answer(new Register(people.id(), "OnCall", "phc"))).isEqualTo("name-taken");
    assertThat(people.answer(new AddBot(people.by("olga"), "b", "oncall", "phc", "token", 1_000)))
        .isEqualTo("name-taken");

    people.accepted(new DeleteGroup(people.by("olga"), "oncall"));
    assertThat(people.answer(new Register(people.id(), "OnCall", "phc"))).isEqualTo("ok");
  }

  @Test
  void a_group_cannot_have_a_name_that_means_somebody_else() {
    people.accepted(new DeleteAccount(people.session("dora"), people.account("dora")));

    assertThat(set("carl")).isEqualTo("name-taken");
    assertThat(Stream.of("dora", "here", "channel", "all", "everyone", "--").map(this::set))
        .containsOnly("reserved-name");
    assertThat(set("support", "dora")).isEqualTo("unknown-account");
    assertThat(node.chat.view().moderation().groups()).isEmpty();
  }

  @Test
  void only_changes_are_audited_and_without_names() throws Exception {
    set("oncall", "carl");
    set("oncall", "carl");
    people.accepted(new ChangeGroup(people.by("olga"), "oncall", ids("dora", "olga"), ids("carl")));
    people.accepted(new DeleteGroup(People.ADMINISTRATOR, "oncall"));

    assertThat(node.rows("chat_audit").stream().filter(row -> row.contains("@oncall")))
        .satisfiesExactlyInAnyOrder(
            row ->
                assertThat(row)
                    .contains(
                        "|group-add|",
                        "|1 added (account " + ids("carl").getFirst() + "), 0 removed|"),
            row ->
                assertThat(row)
                    .contains("|group-change|")
                    .containsPattern(
                        "\\|2 added \\(account \\d+, account \\d+\\), 1 removed \\(account"
                            + " \\d+\\)\\|"),
            row -> assertThat(row).contains("|administrator|group-delete|"));
    assertThat(node.rows("chat_group_member")).isEmpty();
  }

  @Test
  void the_numbers_of_groups_and_members_are_limited() {
    for (int i = 0; i < PeopleCommand.MAX_GROUPS; i++) {
      set("group" + i);
    }
    assertThat(set("another")).isEqualTo("group-limit");
    assertThat(set("group0", "carl")).isEqualTo("ok");

    List<Long> most =
        LongStream.range(9_000, 9_000 + PeopleCommand.MAX_GROUP_MEMBERS).boxed().toList();
    assertThat(people.answer(new ChangeGroup(people.by("olga"), "group0", most, List.of())))
        .isEqualTo("group-limit");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new SetGroup(people.by("olga"), "big", Collections.nCopies(most.size() + 1, 1L)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"leaves", "is deleted", "is erased"})
  void groups_status_and_pause_are_gone_when_their_account(String how) throws Exception {
    long carl = people.account("carl");
    set("oncall", "carl", "dora");
    people.accepted(new SetStatus(people.by("carl"), carl, "away", OptionalLong.empty()));
    var session = people.by("carl").session().orElseThrow();
    people.accepted(new AttentionCommand.SetQuietHours(session, "UTC", "daily all day"));
    people.accepted(
        new AttentionCommand.BreakThrough(session, new Conversation.InRoom("general"), true));
    people.accepted(new SetPause(people.by("carl"), OptionalLong.of(people.now + 60_000)));

    long index =
        people.accepted(
            how.equals("leaves")
                ? new DeleteAccount(people.session("carl"), carl)
                : new EraseAccount(people.by("olga"), carl, how.equals("is erased")));

    assertThat(node.rows("chat_group_member"))
        .singleElement()
        .asString()
        .contains("oncall|" + people.account("dora"));
    assertThat(node.rows("chat_status")).isEmpty();
    assertThat(node.rows("chat_pause")).isEmpty();
    assertThat(node.rows("chat_quiet_hours")).isEmpty();
    assertThat(node.rows("chat_breakthrough")).isEmpty();
    assertThat(node.events)
        .contains(new PersonalEvent.PeopleChanged(index, Optional.empty(), true));
  }
}
