package dchat.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.Page;
import dchat.chat.People;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PublicHistory;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.RoomUnread;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a reader gets who can't see most of the messages. */
@Tag("gate")
class HiddenEventsTest {
  private static final int MANY = 5_000;

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = fixture(folder);
    people = new People(node);
    people.join("olga");
    people.join("ann");
    people.accepted(people.create("olga", "old"));
    people.accepted(people.post("olga", "general", "first"));
    postMany("olga", "old");
    people.accepted(people.delete("olga", "old"));
    people.accepted(people.post("olga", "general", "second"));
    people.accepted(new AddPrivateRoom(people.by("olga"), "secrets"));
    postMany("olga", "secrets");
    people.accepted(people.post("olga", "general", "third"));
    postMany("olga", "secrets");
  }

  @AfterEach
  void close() {
    node.close();
  }

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  private void postMany(String name, String room) {
    node.commit(
        IntStream.range(0, MANY)
            .mapToObj(i -> people.post(name, room, "line " + i))
            .toArray(LogCommand[]::new));
  }

  private static String describe(ChatEvent event) {
    return event.text().orElseGet(() -> event.type() + " " + event.room());
  }

  @Test
  void all_visible_events_are_read_in_order() {
    List<String> expected = List.of("ROOM_ADD old", "first", "ROOM_DELETE old", "second", "third");

    assertThat(node.queries.eventsAfter(0, 10, OptionalLong.of(people.account("ann"))))
        .extracting(event -> describe((ChatEvent) event))
        .isEqualTo(expected);
    Page<ChatEvent> all = node.queries.page(node.queries.history(0), 5);
    assertThat(all.items()).extracting(HiddenEventsTest::describe).isEqualTo(expected);
    assertThat(all.more()).isFalse();
    assertThat(node.queries.page(node.queries.history(0), 4).more()).isTrue();
    assertThat(node.queries.eventsAfter(0, MANY, OptionalLong.of(people.account("olga"))))
        .as("a member of the private room gets a whole page")
        .hasSizeGreaterThan(900);
  }

  @Test
  void a_new_reader_gets_the_newest_messages_of_visible_rooms() {
    var history = new ConversationHistory(node.queries);
    PublicHistory.Snapshot snapshot =
        history.arrival(node.queries, people.account("ann"), 2, 2).snapshot();

    assertThat(snapshot.lines())
        .extracting(HiddenEventsTest::describe)
        .containsExactly("second", "third");
    assertThat(history.arrival(node.queries, people.account("olga"), 4, 3).snapshot().lines())
        .extracting(HiddenEventsTest::describe)
        .containsExactly("third", "line 4997", "line 4998", "line 4999");
  }

  @Test
  void own_messages_are_not_unread() {
    people.accepted(people.post("ann", "general", "hi"));
    assertThat(general("ann")).isEqualTo(3);
    people.accepted(
        new MoveMarker(people.session("ann"), new Conversation.InRoom("general"), 1_000_000));
    assertThat(general("ann")).isZero();
    postMany("ann", "general");
    assertThat(general("ann")).isZero();
    people.accepted(people.post("olga", "general", "hello"));
    assertThat(general("ann")).isEqualTo(1);
    assertThat(general("olga")).isEqualTo(ConversationHistory.MAX_UNREAD);
  }

  private int general(String reader) {
    RoomUnread general =
        new ConversationHistory(node.queries).unread(people.account(reader)).rooms().getFirst();
    assertThat(general.marker() > 0).isEqualTo(general.unread() < 3);
    return general.unread();
  }
}
