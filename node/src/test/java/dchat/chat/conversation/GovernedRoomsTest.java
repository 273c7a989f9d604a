package dchat.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.Lift;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Origin;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.command.RoomCommand.RestoreRoomAs;
import dchat.chat.command.RoomCommand.SetTopic;
import dchat.chat.event.ChatEvent;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import dchat.chat.message.ConversationHistory.PageRequest.Direction;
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

/** Nobody destroys a room with other people's messages, and somebody can always govern it. */
class GovernedRoomsTest {
  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  /** Olga owns the chat, Mona moderates it, and Ann owns the room. */
  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    for (String name : List.of("olga", "mona", "ann", "bob", "cat")) {
      people.join(name);
    }
    people.accepted(new SetRole(People.ADMINISTRATOR, people.account("mona"), Role.MODERATOR));
    people.accepted(people.create("ann", "plans"));
    people.accepted(people.post("bob", "plans", "by bob"));
    people.accepted(people.post("gus", "plans", "by a guest"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private static ChangeRoom makePrivate(Origin by, boolean hidden) {
    return new ChangeRoom(
        by, "plans", Optional.of(hidden), OptionalInt.empty(), Optional.empty(), Optional.empty());
  }

  private void deleteAccount(String name) {
    long password = node.chat.accounts().withId(people.account(name)).orElseThrow().passwordIndex();
    people.accepted(new AccountCommand.DeleteAccount(people.session(name), password));
  }

  private void leave(String name) {
    people.accepted(new RemoveFromRoom(people.by(name), "plans", people.account(name)));
  }

  /** The state in memory, which has to be the same after a restart. */
  private Room plans() {
    Room room = node.chat.view().rooms().get("plans");
    node.reopen();
    assertThat(node.chat.view().rooms().get("plans")).isEqualTo(room);
    return room;
  }

  private List<String> readBy(OptionalLong reader) {
    return node.queries.eventsAfter(0, 100, reader).stream()
        .filter(event -> event instanceof ChatEvent line && line.type() == ChatEvent.Type.CHAT)
        .map(event -> ((ChatEvent) event).text().orElse(""))
        .toList();
  }

  private List<String> pageOf(String name) {
    return new ConversationHistory(node.queries)
            .page(
                OptionalLong.of(people.account(name)),
                new Conversation.InRoom("plans"),
                new PageRequest(0, PageRequest.Direction.AFTER, 100, ""))
            .orElseThrow()
            .items()
            .stream()
            .map(message -> message.text().orElseThrow())
            .toList();
  }

  private List<String> readBy(String name) {
    return readBy(OptionalLong.of(people.account(name)));
  }

  @Test
  void only_its_owner_and_owners_of_the_chat_can_make_a_room_private() {
    assertThat(people.answer(makePrivate(people.by("mona"), true))).isEqualTo("not-allowed");
    assertThat(people.answer(makePrivate(people.by("bob"), true))).isEqualTo("not-allowed");
    assertThat(people.answer(makePrivate(people.by("ann"), true))).isEqualTo("ok");
    assertThat(people.answer(makePrivate(people.by("olga"), false))).isEqualTo("ok");
    assertThat(people.answer(makePrivate(People.ADMINISTRATOR, true))).isEqualTo("ok");
  }

  @Test
  void a_moderator_can_give_a_room_away_but_not_take_it() {
    for (String name : List.of("mona", "bob")) {
      var give =
          new ChangeRoom(
              people.by("mona"),
              "plans",
              Optional.empty(),
              OptionalInt.empty(),
              Optional.empty(),
              Optional.of(people.account(name)));
      assertThat(people.answer(give)).isEqualTo(name.equals("bob") ? "ok" : "not-allowed");
    }
  }

  private ChangeRoom change(String by, int slowMode, String retention, String owner) {
    return new ChangeRoom(
        people.by(by),
        "plans",
        Optional.empty(),
        OptionalInt.of(slowMode),
        Optional.of(retention),
        Optional.of(people.account(owner)));
  }

  @Test
  void only_a_member_can_get_a_private_room() {
    people.accepted(makePrivate(people.by("ann"), true));

    assertThat(people.answer(change("ann", 0, "policy", "cat"))).isEqualTo("unknown-account");
    assertThat(people.answer(change("ann", 0, "policy", "bob"))).isEqualTo("ok");
  }

  @Test
  void only_an_owner_of_the_chat_shortens_the_retention_of_other_peoples_messages() {
    assertThat(people.answer(change("ann", 0, "7d", "ann"))).isEqualTo("not-allowed");
    assertThat(people.answer(change("olga", 0, "7d", "ann"))).isEqualTo("ok");

    assertThat(plans().settings().retention()).contains("7d");
  }

  @Test
  void slow_mode_holds_back_a_member_until_the_pause_is_over() {
    people.accepted(change("ann", 60, "policy", "ann"));
    people.accepted(people.post("cat", "plans", "first"));

    people.now += 30_000;
    assertThat(people.answer(people.post("cat", "plans", "too soon"))).isEqualTo("slow-mode");
    people.now += 31_000;
    assertThat(people.answer(people.post("cat", "plans", "second"))).isEqualTo("ok");
  }

  @Test
  void everyone_who_has_written_in_a_room_stays_a_member_when_it_becomes_private() {
    people.accepted(makePrivate(people.by("olga"), true));

    assertThat(plans().settings().members().orElseThrow())
        .containsExactlyInAnyOrder(
            people.account("olga"), people.account("ann"), people.account("bob"));
    assertThat(readBy("bob")).containsExactly("by bob", "by a guest");
    assertThat(readBy("cat")).isEmpty();
  }

  @Test
  void owners_of_the_chat_can_make_a_room_public_again_without_showing_what_was_private() {
    people.accepted(makePrivate(people.by("ann"), true));
    String secret = people.id();
    people.accepted(people.as("ann", new ChatCommand.Chat(secret, "ann", "secret", "plans")));
    long away = node.chat.lastAppliedIndex();
    assertThat(people.answer(makePrivate(people.by("mona"), false))).isEqualTo("unknown-room");
    assertThat(people.answer(makePrivate(people.by("bob"), false))).isEqualTo("not-allowed");

    people.accepted(new RestoreRoom(people.by("olga"), "plans"));

    assertThat(plans().isPrivate()).isFalse();
    assertThat(readBy("bob")).containsExactly("by bob", "by a guest", "secret");
    assertThat(readBy("cat")).containsExactly("by bob", "by a guest");
    assertThat(readBy(OptionalLong.empty())).containsExactly("by bob", "by a guest");
    assertThat(pageOf("bob")).containsExactly("by bob", "by a guest", "secret");
    assertThat(pageOf("cat")).containsExactly("by bob", "by a guest");
    assertThat(node.queries.eventsAfter(away, 9, OptionalLong.of(people.account("cat"))))
        .as("who was away learns that the room is back")
        .hasSize(1);
    assertThat(people.answer(people.post("cat", "plans", "by cat"))).isEqualTo("ok");
    var room = new Conversation.InRoom("plans");
    assertThat(people.answer(new EditMessage(people.session("ann"), room, secret, "still secret")))
        .as("an edit would show the text to everyone")
        .isEqualTo("unknown-message");

    people.accepted(people.delete("ann", "plans"));
    people.accepted(new RestoreRoom(people.by("mona"), "plans"));
    assertThat(readBy("cat")).containsExactly("by bob", "by a guest", "by cat");
  }

  @Test
  void an_edit_from_the_time_when_a_room_was_private_stays_with_its_members() {
    String message = people.id();
    people.accepted(people.as("ann", new ChatCommand.Chat(message, "ann", "at ten", "plans")));
    people.accepted(makePrivate(people.by("ann"), true));
    var room = new Conversation.InRoom("plans");
    for (String text : List.of("at ten, secretly", "at ten, very secretly")) {
      people.accepted(new EditMessage(people.session("ann"), room, message, text));
    }

    people.accepted(makePrivate(people.by("olga"), false));

    assertThat(readBy("cat")).containsExactly("by bob", "by a guest");
    assertThat(readBy("bob")).containsExactly("by bob", "by a guest", "at ten, very secretly");
  }

  @Test
  void a_topic_from_the_time_when_a_room_was_private_disappears() {
    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(new SetTopic(people.id(), people.session("ann"), "plans", "secret"));
    people.accepted(makePrivate(people.by("olga"), false));

    assertThat(plans().topic()).isEmpty();

    people.accepted(new SetTopic(people.id(), people.session("ann"), "plans", "for everyone"));
    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(makePrivate(people.by("ann"), false));
    assertThat(plans().topic()).isEqualTo("for everyone");
  }

  @Test
  void a_room_that_contains_secrets_cannot_become_private_again() {
    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(people.post("ann", "plans", "secret"));
    people.accepted(makePrivate(people.by("olga"), false));
    people.accepted(people.post("cat", "plans", "by cat"));

    for (String name : List.of("olga", "ann")) {
      assertThat(people.answer(makePrivate(people.by(name), true))).isEqualTo("room-protected");
    }

    assertThat(readBy("olga")).containsExactly("by bob", "by a guest", "by cat");
    assertThat(readBy("cat")).containsExactly("by bob", "by a guest", "by cat");
  }

  @Test
  void a_room_can_be_private_twice_if_nobody_wrote_anything_the_first_time() {
    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(makePrivate(people.by("ann"), false));
    people.accepted(people.post("cat", "plans", "by cat"));

    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(people.post("ann", "plans", "secret"));
    people.accepted(makePrivate(people.by("ann"), false));

    assertThat(readBy("cat")).containsExactly("by bob", "by a guest", "by cat", "secret");
    assertThat(readBy("mona")).containsExactly("by bob", "by a guest", "by cat");
  }

  @Test
  void a_room_that_was_always_private_stays_private() {
    people.accepted(new AddPrivateRoom(people.by("ann"), "secrets"));
    var reveal =
        new ChangeRoom(
            people.by("ann"),
            "secrets",
            Optional.of(false),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty());

    assertThat(people.answer(reveal)).isEqualTo("room-protected");
    assertThat(people.answer(new RestoreRoom(people.by("olga"), "secrets")))
        .isEqualTo("unknown-room");
  }

  @Test
  void the_longest_standing_member_owns_a_private_room_after_its_owner() {
    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(new AddToRoom(people.by("ann"), "plans", people.account("mona")));
    people.accepted(new AddToRoom(people.by("ann"), "plans", people.account("cat")));
    leave("ann");
    assertThat(plans().owner()).map(Room.Owner::name).contains("bob");

    deleteAccount("bob");
    assertThat(plans().owner()).map(Room.Owner::name).contains("mona");
    leave("mona");
    assertThat(plans().owner()).map(Room.Owner::name).contains("cat");
    assertThat(people.answer(people.delete("cat", "plans"))).isEqualTo("ok");
  }

  @Test
  void rooms_of_earlier_versions_get_an_owner_who_is_still_there() throws Exception {
    people.accepted(makePrivate(people.by("ann"), true));
    node.sql("DELETE FROM chat_membership WHERE account = " + people.account("ann"));
    node.reopen();
    people.accepted(new CleanUp());

    assertThat(plans().owner()).map(Room.Owner::name).contains("bob");
  }

  @Test
  void the_last_member_who_leaves_can_restore_the_room() {
    people.accepted(new AddPrivateRoom(people.by("cat"), "secrets"));
    people.accepted(people.post("cat", "secrets", "secret"));
    people.accepted(new RemoveFromRoom(people.by("cat"), "secrets", people.account("cat")));
    assertThat(node.chat.view().rooms()).doesNotContainKey("secrets");
    assertThat(readBy("cat")).doesNotContain("secret");
    for (String other : List.of("olga", "mona", "bob")) {
      assertThat(people.answer(new RestoreRoom(people.by(other), "secrets"))).isNotEqualTo("ok");
    }

    people.accepted(new RestoreRoom(people.by("cat"), "secrets"));

    assertThat(readBy("cat")).contains("secret");
    assertThat(node.chat.view().rooms().get("secrets").owner())
        .map(Room.Owner::name)
        .contains("cat");
  }

  @Test
  void owners_of_the_chat_get_a_room_back_that_was_public_once() {
    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(people.post("ann", "plans", "secret"));
    leave("bob");
    deleteAccount("ann");
    assertThat(node.chat.view().rooms()).doesNotContainKey("plans");
    assertThat(people.answer(new RestoreRoom(people.by("mona"), "plans")))
        .isEqualTo("unknown-room");

    people.accepted(new RestoreRoom(people.by("olga"), "plans"));

    assertThat(plans().isPrivate()).isFalse();
    assertThat(readBy("cat")).containsExactly("by bob", "by a guest");
  }

  @Test
  void a_deleted_room_returns_under_another_name_if_its_name_is_taken() {
    long plans = node.chat.view().rooms().get("plans").createdIndex();
    people.accepted(people.delete("ann", "plans"));
    people.accepted(people.create("ann", "plans"));
    people.accepted(people.post("ann", "plans", "new"));
    people.accepted(people.delete("ann", "plans"));
    people.accepted(people.create("ann", "plans"));
    assertThat(people.answer(new RestoreRoomAs(people.by("ann"), plans, "plans")))
        .isEqualTo("room-exists");

    people.accepted(new RestoreRoomAs(people.by("ann"), plans, "plans-2"));

    assertThat(readBy("cat")).containsExactly("by bob", "by a guest");
    var newest = new ConversationHistory.PageRequest(Long.MAX_VALUE, Direction.BEFORE, 10, "");
    var history = new ConversationHistory(node.queries);
    assertThat(
            history
                .page(OptionalLong.empty(), new Conversation.InRoom("plans-2"), newest)
                .orElseThrow()
                .items())
        .hasSize(2);
    assertThat(
            history
                .page(OptionalLong.empty(), new Conversation.InRoom("plans"), newest)
                .orElseThrow()
                .items())
        .isEmpty();
    Room room = node.chat.view().rooms().get("plans-2");
    assertThat(room.owner()).map(Room.Owner::name).contains("ann");
    node.reopen();
    assertThat(node.chat.view().rooms().get("plans-2")).isEqualTo(room);
  }

  @Test
  void the_earlier_of_two_deleted_rooms_cannot_return_between_the_messages_of_the_later_one() {
    long plans = node.chat.view().rooms().get("plans").createdIndex();
    people.accepted(people.delete("ann", "plans"));
    people.accepted(people.create("ann", "plans"));
    people.accepted(people.post("ann", "plans", "new"));
    people.accepted(people.delete("ann", "plans"));

    assertThat(people.answer(new RestoreRoomAs(people.by("ann"), plans, "plans")))
        .isEqualTo("name-taken");
    people.accepted(new RestoreRoomAs(people.by("ann"), plans, "plans-2"));
    people.accepted(new RestoreRoom(people.by("ann"), "plans"));

    assertThat(readBy("cat")).containsExactly("by bob", "by a guest", "new");
  }

  @Test
  void only_the_present_topic_can_be_read() {
    for (String topic : List.of("my password", "Plans", "Plans for May")) {
      people.accepted(new RoomCommand.SetTopic(people.id(), people.session("ann"), "plans", topic));
    }

    assertThat(node.queries.eventsAfter(0, 100, OptionalLong.empty()))
        .filteredOn(event -> ((ChatEvent) event).type() == ChatEvent.Type.ROOM_TOPIC)
        .extracting(event -> ((ChatEvent) event).text().orElse(""))
        .containsExactly("Plans for May");
  }

  @Test
  void a_rooms_former_owner_can_restore_it() {
    people.accepted(people.delete("ann", "plans"));
    assertThat(people.answer(new RestoreRoom(people.by("bob"), "plans"))).isEqualTo("not-allowed");
    people.accepted(new RestoreRoom(people.by("ann"), "plans"));
    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(people.delete("ann", "plans"));
    people.accepted(new RestoreRoom(people.by("ann"), "plans"));

    assertThat(plans().isPrivate()).isTrue();
    assertThat(readBy("ann")).containsExactly("by bob", "by a guest");
  }

  private void ban(String name, long millis) {
    var subject = Restriction.Subject.account(people.account(name), name);
    people.accepted(
        new Restrict(
            people.by("olga"), name, Restriction.Kind.BAN, subject, Optional.empty(), "", millis));
  }

  @Test
  void an_owner_who_is_banned_for_good_is_followed_by_a_member_who_is_not_banned() {
    people.accepted(makePrivate(people.by("ann"), true));
    people.accepted(new AddToRoom(people.by("ann"), "plans", people.account("cat")));
    ban("bob", 60_000);
    ban("ann", 60_000);
    people.accepted(new CleanUp());
    assertThat(plans().owner()).map(Room.Owner::name).contains("ann");
    ban("ann", 0);
    assertThat(plans().owner()).map(Room.Owner::name).contains("cat");
  }

  @Test
  void if_all_members_are_banned_the_first_to_return_owns_the_room() {
    people.accepted(makePrivate(people.by("ann"), true));
    ban("bob", 0);
    ban("ann", 0);
    assertThat(plans().owner()).map(Room.Owner::name).contains("ann");
    people.accepted(new Lift(people.by("olga"), "bob"));
    people.accepted(new CleanUp());
    assertThat(plans().owner()).map(Room.Owner::name).contains("bob");
  }

  @Test
  void only_moderators_keep_messages_longer_than_the_policy() {
    people.accepted(people.create("ann", "own"));
    assertThat(keepOwn("ann", "forever")).isEqualTo("ok");
    people.accepted(new ChangePolicy(people.by("olga"), Map.of("retention", "90d")));

    assertThat(keepOwn("ann", "365d")).isEqualTo("ok");
    people.accepted(people.create("ann", "other"));
    assertThat(keep("other", "ann", "91d")).isEqualTo("not-allowed");
    assertThat(keep("other", "ann", "7d")).isEqualTo("ok");
    assertThat(keep("other", "ann", "91d")).isEqualTo("not-allowed");
    assertThat(keep("other", "ann", "policy")).isEqualTo("ok");
    assertThat(keep("other", "mona", "forever")).isEqualTo("ok");
  }

  @Test
  void a_member_undoes_a_shorter_retention_until_it_applies() {
    people.accepted(new ChangePolicy(people.by("olga"), Map.of("retention", "90d")));
    people.accepted(people.create("ann", "own"));
    assertThat(keepOwn("mona", "365d")).isEqualTo("ok");

    for (String mistake : List.of("7d", "policy")) {
      assertThat(keepOwn("ann", mistake)).isEqualTo("ok");
      assertThat(keepOwn("ann", "366d")).isEqualTo("not-allowed");
      assertThat(keepOwn("ann", "365d")).isEqualTo("ok");
    }
  }

  private String keepOwn(String by, String retention) {
    return keep("own", by, retention);
  }

  private String keep(String room, String by, String retention) {
    return people.answer(
        new ChangeRoom(
            people.by(by),
            room,
            Optional.empty(),
            OptionalInt.empty(),
            Optional.of(retention),
            Optional.empty()));
  }
}
