package dchat.chat.message;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.Recover;
import dchat.chat.command.Origin;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.ThreadRef;
import dchat.chat.event.ChatEvent;
import dchat.chat.message.ConversationHistory.PageRequest;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryRulesTest {
  private static final Conversation GENERAL = new Conversation.InRoom("general");

  private ChatFixture node;
  private People people;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node);
    List.of("olga", "rita", "bob").forEach(people::join);
    people.accepted(new AddPrivateRoom(people.by("rita"), "plans"));
    people.accepted(new AddToRoom(people.by("rita"), "plans", people.account("bob")));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private Recover lost(Origin by, String room, String... readers) {
    return new Recover(
        by,
        people.id(),
        "rita",
        true,
        Optional.of(room),
        readers.length > 0,
        Optional.empty(),
        "lost text",
        people.now,
        Optional.of("gone"),
        List.of(readers));
  }

  private String recover(String room, String... readers) {
    return people.answer(lost(People.ADMINISTRATOR, room, readers));
  }

  @Test
  void a_public_message_returns_only_to_a_public_room() {
    assertThat(recover("general")).isEqualTo("ok");
    assertThat(recover("plans")).isEqualTo("unknown-room");
  }

  @Test
  void a_private_message_returns_only_if_all_members_could_read_it() {
    assertThat(recover("plans", "rita", "bob", "olga")).isEqualTo("ok");
    assertThat(recover("plans", "rita")).isEqualTo("unknown-room");
    assertThat(recover("general", "rita", "bob", "olga")).isEqualTo("unknown-room");
  }

  @Test
  void a_reply_returns_although_its_thread_is_gone() throws SQLException {
    people.accepted(
        new InThread(
            new ThreadRef("gone", false), lost(People.ADMINISTRATOR, "general").encoded()));

    assertThat(node.rows("chat_event")).filteredOn(row -> row.contains("lost text")).hasSize(1);
  }

  @Test
  void not_even_an_owner_recovers_messages() {
    assertThat(people.answer(lost(people.by("olga"), "general"))).isEqualTo("not-allowed");
  }

  @Test
  void a_direct_message_returns_only_if_all_recipients_are_known() {
    assertThat(recoverTo("bob")).isEqualTo("ok");
    assertThat(recoverTo("bob,nobody")).isEqualTo("unknown-account");
  }

  @Test
  void a_message_returns_to_the_account_of_a_member_but_not_to_the_namesake_of_a_guest() {
    people.accepted(ofRita("member", true, people.now));
    people.accepted(ofRita("guest", false, people.now));

    assertThat(editAsRita("member")).isEqualTo("ok");
    assertThat(editAsRita("guest")).isEqualTo("not-yours");
  }

  @Test
  void a_message_keeps_its_time_unless_that_is_in_the_future() {
    long earlier = people.now - 60_000;
    people.accepted(ofRita("past", true, earlier));
    people.accepted(ofRita("future", true, people.now + 60_000));

    var newest = new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 10, "");
    var history = new ConversationHistory(node.queries);
    assertThat(history.page(OptionalLong.empty(), GENERAL, newest).orElseThrow().items())
        .extracting(ChatEvent::atMillis)
        .containsExactly(earlier, people.now);
  }

  private static Recover ofRita(String id, boolean member, long writtenAtMillis) {
    return new Recover(
        People.ADMINISTRATOR,
        id,
        "rita",
        member,
        Optional.of("general"),
        false,
        Optional.empty(),
        "lost text",
        writtenAtMillis,
        Optional.empty(),
        List.of());
  }

  private String editAsRita(String id) {
    return people.answer(new EditMessage(people.session("rita"), GENERAL, id, "new text"));
  }

  private String recoverTo(String names) {
    return people.answer(
        new Recover(
            People.ADMINISTRATOR,
            people.id(),
            "rita",
            true,
            Optional.empty(),
            false,
            Optional.of(names),
            "lost text",
            people.now,
            Optional.empty(),
            List.of()));
  }
}
