package dchat.chat.attention;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AttentionCommand.FireReminder;
import dchat.chat.command.AttentionCommand.Join;
import dchat.chat.command.AttentionCommand.MarkUnread;
import dchat.chat.command.AttentionCommand.Save;
import dchat.chat.command.AttentionCommand.SetDefaultRoom;
import dchat.chat.command.AttentionCommand.SetReminder;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.PeopleCommand.SetDeactivated;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToPublicRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.chat.command.RoomCommand.SetPosting;
import dchat.chat.command.ThreadRef;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent.Addressed;
import dchat.chat.event.PersonalEvent.Reminded;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttentionRulesTest {
  private static final Conversation GENERAL = new Conversation.InRoom("general");
  private static final Conversation PLANS = new Conversation.InRoom("plans");

  private ChatFixture node;
  private People people;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node);
    List.of("olga", "rita", "bob").forEach(people::join);
    people.accepted(new AddPrivateRoom(people.by("rita"), "plans"));
    people.accepted(people.as("rita", new Chat("m1", "rita", "secret", "plans")));
    people.accepted(people.as("rita", new Chat("m2", "rita", "news", "general")));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private String save(String name, String room, String message, boolean saved) {
    return people.answer(
        new Save(people.session(name), new Conversation.InRoom(room), message, saved));
  }

  @Test
  void nobody_saves_a_message_of_a_room_that_they_cannot_read() {
    assertThat(save("bob", "plans", "m1", true)).isEqualTo("unknown-room");
    assertThat(save("bob", "general", "m1", true)).isEqualTo("unknown-message");
  }

  @Test
  void a_reminder_goes_only_with_its_own_bookmark() throws SQLException {
    var general = new Conversation.InRoom("general");
    people.accepted(new SetReminder(people.session("rita"), general, "m2", people.now + 60_000));
    assertThat(save("rita", "plans", "m1", true)).isEqualTo("ok");
    assertThat(save("rita", "plans", "m1", false)).isEqualTo("ok");
    assertThat(node.rows("chat_reminder")).hasSize(1);

    assertThat(save("rita", "general", "m2", false)).isEqualTo("ok");
    assertThat(node.rows("chat_reminder")).isEmpty();
    assertThat(node.rows("chat_saved")).isEmpty();
  }

  @Test
  void a_private_room_cannot_become_a_default_room() {
    people.accepted(new SetRole(people.by("olga"), people.account("rita"), Role.MODERATOR));

    assertThat(people.answer(new SetDefaultRoom(people.by("olga"), "plans", true)))
        .isEqualTo("unknown-room");
    assertThat(people.answer(new SetDefaultRoom(people.by("rita"), "plans", true)))
        .isEqualTo("room-protected");
  }

  @Test
  void only_those_who_may_post_alert_a_whole_room() {
    people.accepted(new SetPosting(people.by("olga"), "general", true, Optional.empty()));

    assertThat(causesAfterReplyOf("bob")).doesNotContain("channel");
    assertThat(causesAfterReplyOf("olga")).contains("channel");
  }

  private List<String> causesAfterReplyOf(String name) {
    var channel = new Mentions(List.of("channel"), List.of(), List.of(), List.of(), true);
    var reply =
        new InThread(
            new ThreadRef("m2", false), people.post(name, "general", "@channel").encoded());
    people.accepted(new Mentioning(channel, reply.encoded()));
    return causes("rita");
  }

  private List<String> causes(String name) {
    return new ActivityHistory(node.queries)
        .activity(people.account(name), Long.MAX_VALUE, 10, false).items().stream()
            .map(ActivityHistory.Item::cause)
            .toList();
  }

  @Test
  void being_added_to_a_public_room_is_activity_but_adding_oneself_is_not() throws SQLException {
    people.accepted(people.create("rita", "ops"));
    for (String name : List.of("bob", "olga")) {
      people.accepted(new Join(people.session(name), new Conversation.InRoom("ops"), false));
    }
    people.accepted(new AddToPublicRoom(people.by("rita"), "ops", people.account("bob")));
    people.accepted(new AddToPublicRoom(people.by("olga"), "ops", people.account("olga")));

    assertThat(causes("bob")).containsExactly("added");
    assertThat(node.rows("chat_activity")).hasSize(1);
  }

  @Test
  void joining_opens_no_private_room_and_nobody_leaves_general() {
    assertThat(people.answer(new Join(people.session("bob"), PLANS, true)))
        .isEqualTo("unknown-room");
    assertThat(people.answer(new Join(people.session("rita"), PLANS, false)))
        .isEqualTo("room-protected");
    assertThat(people.answer(new Join(people.session("bob"), GENERAL, false)))
        .isEqualTo("room-protected");
    assertThat(people.answer(new SetDefaultRoom(people.by("olga"), "general", false)))
        .isEqualTo("room-protected");
  }

  @Test
  void everybody_stays_in_a_room_that_is_no_longer_a_default_room() {
    long ops = people.accepted(people.create("rita", "ops"));
    people.accepted(new SetDefaultRoom(people.by("olga"), "ops", true));
    people.accepted(new SetDefaultRoom(people.by("olga"), "ops", false));
    long newcomer = people.join("eve").account();

    assertThat(new ActivityHistory(node.queries).joinedAccounts(ops))
        .contains(people.account("bob"))
        .doesNotContain(newcomer);
  }

  @Test
  void a_private_message_cannot_be_marked_or_get_a_reminder_through_another_room() {
    long secret = people.accepted(people.post("rita", "plans", "secret"));

    assertThat(people.answer(new MarkUnread(people.session("bob"), GENERAL, secret)))
        .isEqualTo("unknown-message");
    assertThat(remindBob(GENERAL, "m1", people.now + 60_000)).isEqualTo("unknown-message");
  }

  @Test
  void a_reminder_of_a_message_that_is_no_longer_readable_is_not_sent() {
    addBob();
    long readable = people.accepted(people.as("rita", new Chat("m3", "rita", "hi", "general")));
    assertThat(remindBob(PLANS, "m1", people.now + 1_000)).isEqualTo("ok");
    assertThat(remindBob(GENERAL, "m3", people.now + 1_000)).isEqualTo("ok");
    removeBob();
    assertThat(fireReminders()).as("before their time").isEmpty();

    people.now += 1_000;
    assertThat(fireReminders()).containsExactly(readable);
  }

  @Test
  void a_repeated_reminder_is_sent_once_and_a_late_one_is_refused() {
    long at = people.now + 1_000;
    assertThat(remindBob(GENERAL, "m2", at)).isEqualTo("ok");
    people.now = at;
    assertThat(fireReminders()).hasSize(1);

    assertThat(remindBob(GENERAL, "m2", at)).isEqualTo("ok");
    assertThat(fireReminders()).isEmpty();
    assertThat(remindBob(GENERAL, "m2", at + 1)).isEqualTo("time-passed");
  }

  @Test
  void a_cancelled_reminder_leaves_its_bookmark() throws SQLException {
    remindBob(GENERAL, "m2", people.now + 60_000);

    assertThat(remindBob(GENERAL, "m2", SetReminder.NEVER)).isEqualTo("ok");

    assertThat(node.rows("chat_reminder")).isEmpty();
    assertThat(node.rows("chat_saved")).hasSize(1);
  }

  @Test
  void saving_forgets_only_the_bookmarks_and_reminders_of_unreadable_messages()
      throws SQLException {
    addBob();
    remindBob(PLANS, "m1", people.now + 60_000);
    remindBob(GENERAL, "m2", people.now + 60_000);
    assertThat(node.rows("chat_reminder")).hasSize(2);
    removeBob();

    assertThat(save("bob", "general", "m2", true)).isEqualTo("ok");

    assertThat(node.rows("chat_saved")).hasSize(1);
    assertThat(node.rows("chat_reminder")).hasSize(1);
  }

  @Test
  void a_mention_reaches_neither_outsiders_nor_deactivated_accounts() {
    long olga = people.account("olga");
    long bob = people.account("bob");
    var both =
        new Mentions(List.of("bob", "olga"), List.of(bob, olga), List.of(), List.of(), false);
    addBob();
    assertThat(reachedBy(new Mentioning(both, people.post("rita", "plans", "hi").encoded())))
        .containsExactly(bob);

    people.accepted(new SetDeactivated(People.ADMINISTRATOR, bob, true));
    assertThat(reachedBy(new Mentioning(both, people.post("rita", "general", "hi").encoded())))
        .containsExactly(olga);
  }

  @Test
  void a_reply_does_not_reach_a_follower_who_has_left_the_private_room() {
    addBob();
    people.accepted(replyInPlans("bob"));
    assertThat(reachedBy(replyInPlans("rita"))).containsExactly(people.account("bob"));

    removeBob();
    assertThat(reachedBy(replyInPlans("rita"))).isEmpty();
  }

  private void addBob() {
    people.accepted(new AddToRoom(people.by("rita"), "plans", people.account("bob")));
  }

  private void removeBob() {
    people.accepted(new RemoveFromRoom(people.by("rita"), "plans", people.account("bob")));
  }

  private String remindBob(Conversation where, String message, long atMillis) {
    return people.answer(new SetReminder(people.session("bob"), where, message, atMillis));
  }

  /** Fires up to two reminders, and returns the messages of those that were sent. */
  private List<Long> fireReminders() {
    node.events.clear();
    people.accepted(new FireReminder());
    people.accepted(new FireReminder());
    return node.events.stream()
        .filter(Reminded.class::isInstance)
        .map(event -> ((Reminded) event).message())
        .toList();
  }

  private LogCommand replyInPlans(String name) {
    return new InThread(new ThreadRef("m1", false), people.post(name, "plans", "yes").encoded());
  }

  private Set<Long> reachedBy(LogCommand message) {
    long index = people.accepted(message);
    return node.events.stream()
        .map(event -> event instanceof Addressed addressed ? addressed.event() : event)
        .filter(event -> event instanceof ChatEvent && event.index() == index)
        .map(event -> ((ChatEvent) event).details().mentioned().reached().keySet())
        .findFirst()
        .orElseThrow();
  }
}
