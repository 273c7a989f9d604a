package dchat.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.PeopleCommand.SetLimited;
import dchat.chat.command.Restriction;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.RestoreRoomAs;
import dchat.chat.command.RoomCommand.SetTopic;
import dchat.chat.command.ThreadRef;
import dchat.chat.event.EventFeed;
import dchat.chat.event.StreamScope;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import dchat.http.events.EventFrames;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What outsiders can learn of a room that Ann hides. Olga owns the chat. Eve never writes. */
class RoomVisibilityTest {
  private static final Conversation OPS = new Conversation.InRoom("ops");

  private ChatFixture node;
  private People people;
  private EventFeed<String> feed;
  private long ops;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
    feed =
        new EventFeed<>(
            node.queries,
            ChatFixture.AT_ONCE,
            EventFeed.Limits.DEFAULT,
            event -> EventFrames.event(event).utf8String());
    node.open(feed);
    people = new People(node);
    List.of("olga", "ann", "eve").forEach(people::join);
    ops = people.accepted(people.create("ann", "ops"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void a_former_member_who_was_banned_meanwhile_is_not_admitted_to_the_next_private_period() {
    setPrivate(true);
    people.accepted(new AddToRoom(people.by("ann"), "ops", people.account("eve")));
    assertThat(page("eve")).isPresent();
    setPrivate(false);
    banEve();

    setPrivate(true);
    people.accepted(people.post("ann", "ops", "door: 7291"));

    assertThat(page("ann").orElseThrow()).contains("7291");
    assertThat(page("eve")).isEmpty();
    setPrivate(false);
    assertThat(page("eve").orElseThrow()).doesNotContain("7291");
  }

  /** Markers are in the same table as memberships. */
  @Test
  void a_read_marker_from_the_public_period_gives_no_access() {
    long hello = people.accepted(people.post("ann", "ops", "hello"));
    people.accepted(new MoveMarker(people.session("eve"), OPS, hello));
    assertThat(listedRooms("eve")).contains("ops");

    setPrivate(true);

    assertThat(page("eve")).isEmpty();
    assertThat(listedRooms("eve")).doesNotContain("ops");
  }

  @Test
  void an_open_stream_that_lags_gets_no_cached_message_of_a_room_that_is_private_now() {
    people.accepted(people.post("ann", "ops", "hello"));
    StreamScope anns = StreamScope.all(OptionalLong.of(people.account("ann")));
    StreamScope eves = StreamScope.all(OptionalLong.of(people.account("eve")));
    assertThat(List.of(read(anns, ops), read(eves, ops))).allMatch(text -> text.contains("hello"));
    long seen = node.chat.lastAppliedIndex();
    people.accepted(people.post("ann", "ops", "door: 7291"));

    setPrivate(true);

    assertThat(read(anns, seen)).contains("7291");
    assertThat(read(eves, seen)).doesNotContain("7291");
  }

  @Test
  void not_even_its_members_can_read_a_private_room_after_its_deletion() {
    setPrivate(true);
    people.accepted(people.post("ann", "ops", "door: 7291"));
    OptionalLong ann = OptionalLong.of(people.account("ann"));
    assertThat(node.queries.eventsAfter(0, 100, ann).toString()).contains("7291");

    people.accepted(people.delete("ann", "ops"));

    assertThat(node.queries.eventsAfter(0, 100, ann).toString()).doesNotContain("7291");
  }

  @Test
  void a_private_topic_is_erased_when_the_room_is_public_again() throws SQLException {
    setPrivate(true);
    people.accepted(new SetTopic(people.id(), people.session("ann"), "ops", "door: 7291"));
    assertThat(node.rows("chat_event").toString()).contains("7291");

    setPrivate(false);

    assertThat(node.rows("chat_event").toString()).doesNotContain("7291");
  }

  @Test
  void a_public_root_does_not_show_that_it_got_private_replies() {
    people.accepted(message("root", "plans"));
    String before = page("eve").orElseThrow();
    setPrivate(true);
    people.accepted(new InThread(new ThreadRef("root", false), message("r1", "7291").encoded()));

    setPrivate(false);

    assertThat(page("eve")).hasValue(before);
    assertThat(page("ann").orElseThrow()).contains("7291");
  }

  @Test
  void an_outsider_who_restores_a_room_does_not_learn_its_private_name() throws SQLException {
    setPrivate(true);
    people.accepted(change(Optional.empty(), Optional.of("layoffs")));
    people.accepted(new DeleteAccount(people.session("ann"), people.account("ann")));

    people.accepted(new RestoreRoomAs(people.by("olga"), ops, "back"));

    assertThat(node.rows("chat_audit"))
        .filteredOn(entry -> entry.contains("room-restore"))
        .singleElement()
        .asString()
        .contains("ops as back")
        .doesNotContain("layoffs");
  }

  @Test
  void a_ban_does_not_tell_a_limited_account_whether_a_room_is_hidden_or_deleted() {
    people.accepted(
        new SetLimited(people.by("olga"), people.account("eve"), true, Optional.empty()));
    banEve();
    assertThat(people.answer(people.post("eve", "ops", "hello"))).isEqualTo("unknown-room");

    people.accepted(people.delete("ann", "ops"));

    assertThat(people.answer(people.post("eve", "ops", "hello"))).isEqualTo("unknown-room");
  }

  private void banEve() {
    people.accepted(
        new Restrict(
            people.by("olga"),
            "ban",
            Restriction.Kind.BAN,
            Restriction.Subject.account(people.account("eve"), "eve"),
            Optional.of("ops"),
            "",
            0));
  }

  private void setPrivate(boolean hidden) {
    people.accepted(change(Optional.of(hidden), Optional.empty()));
  }

  private LogCommand change(Optional<Boolean> hidden, Optional<String> name) {
    return new ChangeRoom(
        people.by("ann"),
        "ops",
        hidden,
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        name,
        Optional.empty());
  }

  private LogCommand message(String id, String text) {
    return people.as("ann", new Chat(id, "ann", text, "ops"));
  }

  /** Returns the room's messages with all details, or empty if the reader can't see the room. */
  private Optional<String> page(String reader) {
    var newest = new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 100, "");
    return new ConversationHistory(node.queries)
        .page(OptionalLong.of(people.account(reader)), OPS, newest)
        .map(page -> page.items().toString());
  }

  private List<String> listedRooms(String reader) {
    return new ConversationHistory(node.queries)
        .unread(people.account(reader)).rooms().stream()
            .map(unread -> unread.room().name())
            .toList();
  }

  private String read(StreamScope stream, long after) {
    return String.join("", feed.poll(after, 100, stream).join().frames());
  }
}
