package dchat.chat.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.ChatView;
import dchat.chat.People;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.ResetPassword;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.ModerationCommand.CloseReport;
import dchat.chat.command.ModerationCommand.Note;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RetentionCommand.EraseGuest;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.SetTopic;
import dchat.chat.message.ConversationHistory;
import dchat.chat.snapshot.SnapshotRows;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erasing a person removes the name and everything the person wrote from all tables. */
class ErasedPeopleTest {
  private static final long DAY = 24L * 60 * 60_000;

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    people.join("olga");
    people.join("fred");
  }

  @AfterEach
  void close() {
    node.close();
  }

  /** Returns the rows that contain the name or a text of the person, with their tables. */
  private List<String> traces() throws SQLException {
    return traces("fred");
  }

  private List<String> traces(String name) throws SQLException {
    List<String> found = new ArrayList<>();
    for (String table : SnapshotRows.TABLES) {
      node.rows(table).stream()
          .filter(row -> row.toLowerCase(java.util.Locale.ROOT).contains(name))
          .forEach(row -> found.add(table + ": " + row));
    }
    return found;
  }

  /** Leaves something of the person in as many tables as possible. */
  private void useEverything() {
    people.accepted(new SetRole(people.by("olga"), people.account("fred"), Role.OWNER));
    people.accepted(people.create("fred", "plans"));
    people.accepted(people.create("fred", "hidden"));
    people.accepted(people.makePrivate("fred", "hidden"));
    people.accepted(
        new ChangeRoom(
            people.by("fred"),
            "plans",
            Optional.empty(),
            OptionalInt.of(5),
            Optional.empty(),
            Optional.empty()));
    people.accepted(
        new SetTopic(people.id(), people.session("fred"), "plans", "old topic of fred"));
    people.accepted(
        new SetTopic(people.id(), people.session("fred"), "plans", "new topic of fred"));
    people.accepted(
        people.as("fred", new ChatCommand.Chat("m1", "fred", "words of fred", "general")));
    people.accepted(
        new EditMessage(
            people.session("fred"),
            new Conversation.InRoom("general"),
            "m1",
            "other words of fred"));
    people.accepted(
        new MessageCommand.SendDirect(
            "d1", people.session("fred"), people.account("olga"), "fred writes"));
    people.accepted(new Report(people.by("olga"), "r1", "general", "m1", "rude"));
    people.accepted(people.as("olga", new ChatCommand.Chat("m2", "olga", "hello", "general")));
    people.accepted(new Report(people.by("fred"), "r2", "general", "m2", "fred is hurt"));
    people.accepted(new Invite(people.by("fred"), "code", 1, 1_000_000_000));
    people.accepted(
        new Restrict(
            people.by("fred"),
            "b1",
            Restriction.Kind.MUTE,
            Restriction.Subject.guest("gus"),
            Optional.empty(),
            "spam",
            0));
    people.accepted(new SetRole(people.by("olga"), people.account("fred"), Role.MEMBER));
    people.accepted(
        new Restrict(
            people.by("olga"),
            "b2",
            Restriction.Kind.MUTE,
            Restriction.Subject.account(people.account("fred"), "fred"),
            Optional.of("plans"),
            "rude",
            0));
  }

  @Test
  void only_open_reports_still_contain_what_an_erased_person_wrote() throws Exception {
    useEverything();
    people.accepted(new EraseAccount(people.by("olga"), people.account("fred"), true));
    people.cleanUp();

    assertThat(traces()).hasSize(1).allMatch(row -> row.startsWith("chat_reported"));
    people.accepted(new CloseReport(People.ADMINISTRATOR, "r1"));
    assertThat(traces()).isEmpty();
    assertThat(node.chat.view().toString()).doesNotContain("fred");
  }

  @Test
  void an_owner_who_erases_their_own_account_leaves_no_name_or_address() throws Exception {
    useEverything();
    people.accepted(new CloseReport(People.ADMINISTRATOR, "r1"));
    people.accepted(new SetRole(people.by("olga"), people.account("fred"), Role.OWNER));
    people.accepted(new EraseAccount(people.by("fred"), people.account("fred"), true));
    people.cleanUp();

    assertThat(traces()).isEmpty();
    assertThat(node.rows("chat_audit WHERE action = 'erase-account' AND address = ''")).hasSize(1);
  }

  @Test
  void erasing_a_guest_does_not_store_the_name() throws Exception {
    people.accepted(people.post("gus.lee", "general", "hello"));
    people.accepted(new EraseGuest(people.by("olga"), "gus.lee"));
    people.cleanUp();

    assertThat(traces("gus.lee")).isEmpty();
    assertThat(node.rows("chat_audit WHERE action = 'erase-guest'")).hasSize(1);
  }

  @Test
  void an_erased_guest_leaves_earlier_audit_entries_but_stays_muted() throws Exception {
    people.accepted(people.create("Gus_Lee", "plans"));
    people.accepted(people.delete("Gus_Lee", "plans"));
    people.accepted(new Note(people.by("olga"), "export", "~gus_lee"));
    for (String name : List.of("Gus_Lee", "gus.lee", "gus_lee2")) {
      people.accepted(
          new Restrict(
              people.by("olga"),
              "mute" + people.id(),
              Restriction.Kind.MUTE,
              Restriction.Subject.guest(name),
              Optional.of("general"),
              name + " is rude",
              0));
    }
    people.accepted(new EraseGuest(people.by("olga"), "GUS_LEE"));
    people.cleanUp();

    assertThat(node.rows("chat_audit").toString())
        .contains("~gus.lee in general", "~gus_lee2 in general")
        .containsPattern("guest \\d+ in general")
        .doesNotContainPattern("(?i)gus_lee\\b");
    assertThat(people.answer(people.post("gus_lee", "general", "again"))).isEqualTo("muted");
  }

  @Test
  void someone_who_has_left_can_be_erased_later() throws Exception {
    useEverything();
    long fred = people.account("fred");
    people.accepted(new DeleteAccount(people.session("fred"), fred));
    people.accepted(new CloseReport(People.ADMINISTRATOR, "r1"));
    people.now += 100 * DAY;
    assertThat(traces()).isNotEmpty();
    people.signIn("olga", people.account("olga"));
    people.accepted(new EraseAccount(people.by("olga"), fred, true));
    people.cleanUp();

    assertThat(traces()).isEmpty();
    assertThat(people.answer(new EraseAccount(people.by("olga"), fred, true)))
        .isEqualTo("unknown-account");
  }

  @Test
  void a_deleted_account_can_come_back_for_30_days_with_its_role() {
    people.accepted(new SetRole(people.by("olga"), people.account("fred"), Role.MODERATOR));
    long fred = people.account("fred");
    for (int day : List.of(29, 31)) {
      people.accepted(new EraseAccount(People.ADMINISTRATOR, fred, false));
      people.now += day * DAY;
      var allow = new AllowReset(People.ADMINISTRATOR, fred, "hash", DAY);
      assertThat(people.answer(allow)).isEqualTo(day == 29 ? "ok" : "unknown-account");
      var reset = new ResetPassword(people.id(), fred, "hash", "phc", "10.0.0.2");
      assertThat(people.answer(reset)).isEqualTo(day == 29 ? "ok" : "bad-credentials");
      if (day == 29) {
        assertThat(node.chat.accounts().isReserved("fred", people.now)).isFalse();
        assertThat(node.chat.view().moderation().role(fred)).isEqualTo(Role.MODERATOR);
        ChatView before = node.chat.view();
        node.reopen();
        assertThat(node.chat.view()).isEqualTo(before);
        assertThat(node.chat.accounts().named("fred")).isPresent();
      }
    }
  }

  @Test
  void a_code_for_a_new_password_ends_with_the_account_and_with_a_new_role() {
    long fred = people.account("fred");
    var reset = new ResetPassword(people.id(), fred, "hash", "phc", "10.0.0.2");
    people.accepted(new AllowReset(People.ADMINISTRATOR, fred, "hash", DAY));
    people.accepted(new SetRole(people.by("olga"), fred, Role.MODERATOR));
    assertThat(people.answer(reset)).isEqualTo("bad-credentials");

    people.accepted(new AllowReset(People.ADMINISTRATOR, fred, "hash", DAY));
    people.accepted(new EraseAccount(People.ADMINISTRATOR, fred, false));
    assertThat(people.answer(reset)).isEqualTo("bad-credentials");
  }

  @Test
  void nobody_can_take_the_name_of_an_erased_person_for_90_days() throws Exception {
    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account("fred"), true));
    people.cleanUp();
    assertThat(traces()).isEmpty();
    assertThat(people.answer(registerFred())).isEqualTo("reserved-name");
    node.reopen();
    assertThat(people.answer(registerFred())).isEqualTo("reserved-name");
    assertThat(people.answer(people.post("Fred", "general", "hi"))).isEqualTo("reserved-name");

    people.now += 91 * DAY;
    assertThat(people.answer(registerFred())).isEqualTo("ok");
    people.cleanUp();
    people.now += DAY;
    people.cleanUp();
    people.now += DAY;
    people.cleanUp();
    assertThat(node.rows("chat_reserved_name")).isEmpty();
  }

  @Test
  void a_group_keeps_its_deleted_participant_when_somebody_else_takes_the_name() {
    long olga = people.account("olga");
    var others =
        new Conversation.Group(
            List.of(
                new Conversation.With(people.join("gus").account(), "gus"),
                new Conversation.With(people.account("fred"), "fred")));
    people.accepted(
        new MessageCommand.SendToGroup(
            "g1", people.session("olga"), others, "hi", Optional.empty()));
    long fred = people.account("fred");
    people.accepted(new EraseAccount(People.ADMINISTRATOR, fred, false));
    people.now += 91 * DAY;
    people.accepted(registerFred());

    var history = new ConversationHistory(node.queries);
    assertThat(history.group(olga, List.of("Fred", "gus"))).isEmpty();
    assertThat(history.group(olga, List.of("account-" + fred, "gus")).orElseThrow().partners())
        .extracting(Conversation.With::partner)
        .containsExactlyInAnyOrder(fred, people.account("gus"));
  }

  private LogCommand registerFred() {
    return new AccountCommand.Register(people.id(), "Fred", "phc");
  }

  private String owner(String room) {
    return node.chat.view().rooms().get(room).owner().orElseThrow().name();
  }

  @Test
  void all_messages_of_a_guest_can_be_erased_but_not_those_of_a_member_with_the_name()
      throws Exception {
    people.accepted(people.create("gus", "plans"));
    people.accepted(people.post("gus", "plans", "spam"));
    people.accepted(people.post("Gus", "general", "more spam"));
    people.accepted(people.create("pat", "tips"));
    people.accepted(people.post("eve", "general", "hello"));
    people.join("gus");
    people.accepted(people.post("gus", "general", "hi"));
    assertThat(people.answer(new EraseGuest(people.by("fred"), "gus"))).isEqualTo("not-allowed");
    people.accepted(new SetRole(people.by("olga"), people.account("fred"), Role.MODERATOR));
    people.accepted(new EraseGuest(people.by("fred"), "gus"));
    people.cleanUp();

    assertThat(node.rows("chat_event").stream().filter(row -> row.contains("|chat|")))
        .hasSize(2)
        .noneMatch(row -> row.contains("spam"));
    assertThat(node.rows("chat_erased_guest")).isEmpty();
    assertThat(owner("plans")).as("the member has it since the registration").isEqualTo("gus");

    people.accepted(new EraseGuest(people.by("fred"), "pat"));
    people.cleanUp();
    assertThat(owner("tips")).startsWith("guest-");
  }

  @Test
  void a_topic_that_somebody_else_has_set_stays() {
    people.accepted(people.create("fred", "plans"));
    people.accepted(new SetTopic(people.id(), people.session("fred"), "plans", "by fred"));
    people.accepted(new SetTopic(people.id(), people.session("olga"), "plans", "by olga"));
    people.accepted(new EraseAccount(people.by("olga"), people.account("fred"), true));
    people.cleanUp();

    assertThat(node.chat.view().rooms().get("plans").topic()).isEqualTo("by olga");
  }
}
