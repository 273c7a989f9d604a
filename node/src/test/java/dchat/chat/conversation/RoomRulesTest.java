package dchat.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.ResetPassword;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.event.PersonalEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoomRulesTest {
  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    for (String name : List.of("olga", "ann", "bob")) {
      people.join(name);
    }
    people.accepted(people.create("ann", "plans"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void deleteAccount(String name) {
    long password = node.chat.accounts().withId(people.account(name)).orElseThrow().passwordIndex();
    people.accepted(new AccountCommand.DeleteAccount(people.session(name), password));
  }

  @ParameterizedTest
  @CsvSource({"allow, ok", "read-only, not-allowed"})
  void a_guest_who_registers_keeps_the_own_rooms_while_guests_can_write(
      String guests, String answer) {
    people.accepted(people.create("zed", "tips"));
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("guests", guests)));
    people.join("Zed");
    node.reopen();

    assertThat(people.answer(people.delete("Zed", "tips"))).isEqualTo(answer);
    assertThat(people.answer(people.delete("Zed", "plans"))).isEqualTo("not-allowed");
  }

  @Test
  void a_private_room_disappears_when_its_last_member_deletes_the_account() {
    people.accepted(people.makePrivate("ann", "plans"));
    deleteAccount("ann");

    assertThat(people.answer(people.create("bob", "plans"))).isEqualTo("ok");
  }

  @Test
  void who_comes_back_can_restore_a_private_room_without_other_members() {
    people.accepted(people.makePrivate("ann", "plans"));
    long ann = people.account("ann");
    deleteAccount("ann");
    people.accepted(new AllowReset(People.ADMINISTRATOR, ann, "hash", 60_000));
    people.accepted(new ResetPassword(people.id(), ann, "hash", "phc", "10.0.0.2"));
    people.signIn("ann", ann);

    assertThat(people.answer(new RestoreRoom(people.by("ann"), "plans"))).isEqualTo("ok");
    assertThat(people.answer(people.post("ann", "plans", "back"))).isEqualTo("ok");
  }

  @Test
  void a_room_cannot_become_private_if_only_a_deleted_account_could_enter_it() {
    deleteAccount("ann");
    var change =
        new ChangeRoom(
            People.ADMINISTRATOR,
            "plans",
            Optional.of(true),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty());

    assertThat(people.answer(change)).isEqualTo("not-allowed");
  }

  @Test
  void nobody_learns_of_a_deleted_private_room_when_a_message_in_it_is_deleted() {
    people.accepted(people.makePrivate("ann", "plans"));
    String message = people.id();
    people.accepted(people.as("ann", new ChatCommand.Chat(message, "ann", "secret", "plans")));
    people.accepted(people.delete("ann", "plans"));
    var delete = new MessageCommand.DeleteMessage(people.session("ann"), "plans", message);
    assertThat(people.answer(delete)).isEqualTo("unknown-message");

    people.accepted(people.create("bob", "plans"));
    assertThat(
            people.answer(
                new MessageCommand.DeleteMessage(people.session("bob"), "plans", message)))
        .as("by the owner of a new room with the same name")
        .isEqualTo("unknown-message");
  }

  @Test
  void a_room_can_be_private_from_its_first_moment() throws Exception {
    long before = node.chat.lastAppliedIndex();
    long index = people.accepted(new AddPrivateRoom(people.by("ann"), "secrets"));

    assertThat(node.events.getLast())
        .isInstanceOfSatisfying(
            PersonalEvent.Addressed.class,
            event -> {
              assertThat(event.index()).isEqualTo(index);
              assertThat(event.accounts()).containsExactly(people.account("ann"));
              assertThat(event.toOthers()).isFalse();
            });
    assertThat(node.queries.eventsAfter(before, 100, OptionalLong.empty())).isEmpty();
    assertThat(node.queries.eventsAfter(before, 100, OptionalLong.of(people.account("bob"))))
        .isEmpty();
    assertThat(people.answer(people.post("ann", "secrets", "hi"))).isEqualTo("ok");
    assertThat(people.answer(people.post("bob", "secrets", "hi"))).isEqualTo("unknown-room");
    Room room = node.chat.view().rooms().get("secrets");
    node.reopen();
    assertThat(node.chat.view().rooms().get("secrets")).isEqualTo(room);
    assertThat(room.owner()).map(Room.Owner::name).contains("ann");
  }

  @Test
  void a_private_room_needs_the_same_permissions_and_names_as_a_public_one() {
    assertThat(people.answer(new AddPrivateRoom(People.ADMINISTRATOR, "secrets")))
        .isEqualTo("not-allowed");
    for (String name : List.of("plans", "Plans", "..")) {
      assertThat(people.answer(new AddPrivateRoom(people.by("bob"), name)))
          .isEqualTo(people.answer(people.create("bob", name)))
          .isNotEqualTo("ok");
    }
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("rooms.create", "moderators")));
    assertThat(people.answer(new AddPrivateRoom(people.by("bob"), "secrets")))
        .isEqualTo("not-allowed");
  }

  @Test
  void a_new_room_needs_a_name_that_nobody_mistakes_for_another() {
    assertThat(people.answer(people.create("bob", "plans"))).isEqualTo("room-exists");
    assertThat(people.answer(people.create("bob", "PLANS"))).isEqualTo("name-taken");
    assertThat(people.answer(people.create("bob", "General"))).isEqualTo("name-taken");
    assertThat(people.answer(people.create("bob", ".."))).isEqualTo("reserved-name");
    assertThat(people.answer(people.create("bob", "."))).isEqualTo("reserved-name");
    people.accepted(people.delete("ann", "plans"));
    people.accepted(people.create("bob", "PLANS"));
    assertThat(people.answer(new RestoreRoom(People.ADMINISTRATOR, "plans")))
        .isEqualTo("name-taken");
  }

  @Test
  void a_room_from_before_the_present_rules_stays_reachable(@TempDir Path earlier) {
    try (var old = new ChatFixture(earlier)) {
      assertThat(old.commit(ChatFixture.add("r1", ".."), ChatFixture.add("r2", "General")))
          .allMatch(ChatResult.Accepted.class::isInstance);
      assertThat(old.commit(new CleanUp(), ChatFixture.say("m1", "..", "hi")))
          .allMatch(ChatResult.Accepted.class::isInstance);
      assertThat(old.commit(ChatFixture.add("r3", "GENERAL")))
          .containsExactly(new ChatResult.Rejected(ChatResult.Reason.NAME_TAKEN));
    }
  }

  @Test
  void members_who_were_away_learn_that_their_private_room_was_deleted() {
    people.accepted(people.makePrivate("ann", "plans"));
    long away = people.accepted(new AddToRoom(people.by("ann"), "plans", people.account("bob")));
    people.accepted(people.delete("ann", "plans"));

    assertThat(eventsAfter(away, "bob")).containsExactly("ROOM_DELETE plans");
    assertThat(eventsAfter(away, "olga")).isEmpty();
  }

  private List<String> eventsAfter(long index, String reader) {
    return node.queries.eventsAfter(index, 100, OptionalLong.of(people.account(reader))).stream()
        .map(event -> ((PersonalEvent.Addressed) event).event())
        .map(event -> event.type() + " " + event.room())
        .toList();
  }
}
