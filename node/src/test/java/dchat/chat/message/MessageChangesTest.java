package dchat.chat.message;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.Page;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.Pin;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.MessageCommand.RestrictPins;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.RetentionCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.EventFeed;
import dchat.chat.event.PersonalEvent;
import dchat.chat.event.StreamScope;
import dchat.chat.message.ConversationHistory.PageRequest;
import dchat.chat.snapshot.SnapshotRows;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replies, edits and reactions, in rooms and direct messages. */
class MessageChangesTest {
  private static final Conversation GENERAL = new Conversation.InRoom("general");

  @TempDir Path folder;
  private ChatFixture node;
  private SessionRef ann;
  private SessionRef bob;
  private Conversation withAnn;
  private Conversation withBob;

  @BeforeEach
  void open() {
    node = fixture(folder);
    ann = member("ann");
    bob = member("bob");
    withAnn = new Conversation.With(ann.account(), "ann");
    withBob = new Conversation.With(bob.account(), "bob");
    accepted(post(ann, "m1", "first"));
    accepted(apply(new MessageCommand.SendDirect("d1", ann, bob.account(), "psst")));
  }

  @AfterEach
  void close() {
    node.close();
  }

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  @Test
  void a_reply_quotes_the_current_text() {
    accepted(reply(bob, "m2", "second", "m1"));
    assertThat(quote("m2")).contains(new MessageDetails.Quote("m1", "ann", Optional.of("first")));
    assertThat(node.chatEvents.getLast()).isEqualTo(message("m2"));

    accepted(apply(new EditMessage(ann, GENERAL, "m1", "1st")));
    assertThat(quote("m2")).contains(new MessageDetails.Quote("m1", "ann", Optional.of("1st")));

    accepted(apply(new MessageCommand.DeleteMessage(ann, "general", "m1")));
    assertThat(quote("m2")).contains(new MessageDetails.Quote("m1", "ann", Optional.empty()));
  }

  @Test
  void a_guest_can_reply() {
    accepted(apply(new ChatCommand.Chat("m2", "eve", "hi", "general", Optional.of("m1"))));
    assertThat(quote("m2").orElseThrow().user()).isEqualTo("ann");
  }

  @Test
  void a_quote_of_a_long_message_is_shortened() {
    accepted(post(ann, "m2", "😀".repeat(300)));
    accepted(reply(bob, "m3", "long", "m2"));
    assertThat(quote("m3").orElseThrow().text()).contains("😀".repeat(200));
    assertThat(node.chatEvents.getLast()).isEqualTo(message("m3"));
  }

  @Test
  void only_an_existing_message_in_the_same_room_can_be_replied_to() {
    accepted(apply(as(ann, ChatFixture.add("r1", "ops"))));
    accepted(apply(as(ann, new ChatCommand.Chat("m2", "ann", "old", "ops"))));
    assertThat(reply(bob, "m3", "x", "m2")).isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE));
    assertThat(reply(bob, "m3", "x", "nothing")).isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE));
    accepted(apply(as(ann, ChatFixture.delete("r2", "ops"))));
    accepted(apply(as(ann, ChatFixture.add("r3", "ops"))));
    assertThat(apply(as(bob, new ChatCommand.Chat("m3", "bob", "x", "ops", Optional.of("m2")))))
        .as("a message in a deleted room of the same name")
        .isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE));
  }

  @Test
  void the_same_text_without_the_reply_is_another_message() {
    long first = accepted(reply(bob, "m2", "yes", "m1"));
    assertThat(reply(bob, "m2", "yes", "m1")).isEqualTo(new Accepted(first, true));
    assertThat(post(bob, "m2", "yes")).isEqualTo(new Rejected(Reason.ID_REUSED));
  }

  @Test
  void an_edited_message_has_the_new_text_and_keeps_its_earlier_versions() {
    long edited = accepted(apply(new EditMessage(ann, GENERAL, "m1", "2nd")));
    long again = accepted(apply(new EditMessage(ann, GENERAL, "m1", "3rd")));
    assertThat(apply(new EditMessage(ann, GENERAL, "m1", "3rd")))
        .as("a repeated edit changes nothing")
        .isInstanceOfSatisfying(Accepted.class, same -> assertThat(same.replayed()).isTrue());

    ChatEvent message = message("m1");
    assertThat(message.text()).contains("3rd");
    assertThat(message.details().editedAtMillis()).hasValue(ChatFixture.T0 + again);
    assertThat(events(ChatEvent.Type.MESSAGE_EDIT))
        .as("a reader that resumes gets only the current text")
        .hasSize(2)
        .allSatisfy(event -> assertThat(event.text()).contains("3rd"));
    ConversationHistory.Edited m1 = history().message(0, GENERAL, "m1").orElseThrow();
    Page<ConversationHistory.Version> versions = history().versions(m1, 0, 2);
    assertThat(versions.more()).isTrue();
    assertThat(versions.items())
        .extracting(ConversationHistory.Version::text)
        .containsExactly("first", "2nd");
    assertThat(versions.items().getLast().atMillis()).isEqualTo(ChatFixture.T0 + edited);
    assertThat(history().versions(m1, versions.items().getLast().until(), 2).items())
        .containsExactly(
            new ConversationHistory.Version("3rd", Long.MAX_VALUE, ChatFixture.T0 + again));
  }

  @Test
  void a_late_copy_of_a_change_has_no_effect() {
    LogCommand first = new EditMessage(ann, GENERAL, "m1", "2nd").once(Optional.of("k1"));
    LogCommand like = new React(bob, GENERAL, "m1", "👍", true).once(Optional.of("k1"));
    long edited = accepted(apply(first));
    long liked = accepted(apply(like));
    accepted(apply(new EditMessage(ann, GENERAL, "m1", "3rd").once(Optional.of("k2"))));
    accepted(apply(new React(bob, GENERAL, "m1", "👍", false).once(Optional.of("k2"))));

    assertThat(apply(first)).isEqualTo(new Accepted(edited, true));
    assertThat(apply(like)).isEqualTo(new Accepted(liked, true));
    assertThat(message("m1").text()).contains("3rd");
    assertThat(message("m1").details().reactions()).isEmpty();
  }

  @Test
  void another_change_with_the_same_key_is_refused() {
    accepted(apply(new EditMessage(ann, GENERAL, "m1", "2nd").once(Optional.of("k1"))));
    assertThat(apply(new EditMessage(ann, GENERAL, "m1", "3rd").once(Optional.of("k1"))))
        .isEqualTo(new Rejected(Reason.ID_REUSED));
  }

  @Test
  void a_refused_change_can_be_sent_again() {
    LogCommand like = new React(bob, GENERAL, "m2", "👍", true).once(Optional.of("k1"));
    assertThat(apply(like)).isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE));
    accepted(post(ann, "m2", "second"));
    accepted(apply(like));
    assertThat(message("m2").details().reactions()).containsEntry("👍", List.of("bob"));
  }

  @Test
  void only_the_author_can_edit() throws Exception {
    String before = node.stateHash();
    assertThat(apply(new EditMessage(bob, GENERAL, "m1", "x")))
        .isEqualTo(new Rejected(Reason.NOT_YOURS));
    assertThat(apply(new EditMessage(bob, withAnn, "d1", "x")))
        .isEqualTo(new Rejected(Reason.NOT_YOURS));
    assertThat(apply(new EditMessage(ann, GENERAL, "none", "x")))
        .isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE));
    accepted(apply(new ChatCommand.Chat("m2", "eve", "a guest's", "general")));
    assertThat(apply(new EditMessage(ann, GENERAL, "m2", "x")))
        .isEqualTo(new Rejected(Reason.NOT_YOURS));
    assertThat(message("m1").text()).contains("first");
    assertThat(node.stateHash()).isNotEqualTo(before);
  }

  @Test
  void a_reaction_counts_once_and_can_be_removed() {
    accepted(apply(new React(bob, GENERAL, "m1", "👍", true)));
    accepted(apply(new React(ann, GENERAL, "m1", "👍", true)));
    accepted(apply(new React(ann, GENERAL, "m1", "🎉", true)));
    assertThat(apply(new React(ann, GENERAL, "m1", "👍", true)))
        .isInstanceOfSatisfying(Accepted.class, same -> assertThat(same.replayed()).isTrue());
    assertThat(message("m1").details().reactions())
        .isEqualTo(Map.of("👍", List.of("bob", "ann"), "🎉", List.of("ann")));

    accepted(apply(new React(bob, GENERAL, "m1", "👍", false)));
    assertThat(message("m1").details().reactions())
        .isEqualTo(Map.of("👍", List.of("ann"), "🎉", List.of("ann")));
    assertThat(node.chatEvents.getLast())
        .isEqualTo(events(ChatEvent.Type.REACTION_DELETE).getFirst())
        .satisfies(
            event -> {
              assertThat(event.changedMessage()).isEqualTo("m1");
              assertThat(event.text()).contains("👍");
            });
  }

  @Test
  void a_message_has_a_limited_number_of_different_emoji() {
    for (int i = 0; i < 20; i++) {
      accepted(apply(new React(bob, GENERAL, "m1", Character.toString(0x1f600 + i), true)));
    }
    assertThat(apply(new React(bob, GENERAL, "m1", "👍", true)))
        .isEqualTo(new Rejected(Reason.TOO_MANY_REACTIONS));
    accepted(apply(new React(ann, GENERAL, "m1", "😀", true)));
  }

  @Test
  void a_deleted_message_leaves_no_text_in_the_tables() throws Exception {
    accepted(apply(new EditMessage(ann, GENERAL, "m1", "secret")));
    accepted(apply(new EditMessage(ann, GENERAL, "m1", "hidden")));
    accepted(apply(new React(bob, GENERAL, "m1", "👍", true)));
    accepted(apply(new EditMessage(ann, withBob, "d1", "secret")));
    accepted(apply(new React(bob, withAnn, "d1", "👍", true)));
    accepted(apply(new MessageCommand.DeleteMessage(ann, "general", "m1")));
    accepted(apply(new MessageCommand.DeleteDirect(ann, bob.account(), "d1")));

    for (String table : SnapshotRows.TABLES) {
      assertThat(node.rows(table))
          .as(table)
          .noneMatch(row -> row.matches(".*(first|secret|hidden|psst).*"));
    }
    assertThat(node.rows("chat_edit")).isEmpty();
    assertThat(node.rows("chat_reaction")).isEmpty();
    assertThat(message("m1").details()).isEqualTo(MessageDetails.NONE);
    assertThat(apply(new React(bob, GENERAL, "m1", "👍", true)))
        .isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE));
    assertThat(apply(new EditMessage(ann, GENERAL, "m1", "back")))
        .isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE));
    assertThat(node.queries.eventsAfter(0, 100, OptionalLong.of(ann.account())))
        .filteredOn(event -> event instanceof ChatEvent stored && stored.isDirect())
        .extracting(event -> ((ChatEvent) event).wireType())
        .containsExactly("dm_delete");
  }

  @Test
  void direct_messages_have_replies_edits_and_reactions() {
    accepted(
        apply(new MessageCommand.SendDirect("d2", bob, ann.account(), "what?", Optional.of("d1"))));
    accepted(apply(new EditMessage(ann, withBob, "d1", "pssst")));
    accepted(apply(new React(ann, withBob, "d2", "🤫", true)));

    List<ChatEvent> read =
        history()
            .page(
                OptionalLong.of(bob.account()),
                new Conversation.With(ann.account(), "ann"),
                new PageRequest(0, PageRequest.Direction.AFTER, 10, ""))
            .orElseThrow()
            .items();
    assertThat(read).extracting(dm -> dm.text().orElseThrow()).containsExactly("pssst", "what?");
    assertThat(read.getFirst().details().editedAtMillis()).isPresent();
    assertThat(read.getLast().details())
        .isEqualTo(
            new MessageDetails(
                Optional.of(new MessageDetails.Quote("d1", "ann", Optional.of("pssst"))),
                OptionalLong.empty(),
                Map.of("🤫", List.of("ann")),
                List.of(),
                List.of()));
    ConversationHistory.Edited d1 = history().message(ann.account(), withBob, "d1").orElseThrow();
    assertThat(history().versions(d1, 0, 10).items())
        .extracting(ConversationHistory.Version::text)
        .containsExactly("psst", "pssst");
    assertThat(node.queries.eventsAfter(0, 100, OptionalLong.of(bob.account())))
        .as("resuming gives the events that were announced")
        .containsAll(unwrapped(node.events.subList(node.events.size() - 2, node.events.size())));
  }

  @Test
  void a_pinned_message_has_a_mark_until_it_is_unpinned() {
    accepted(apply(new Pin(bob, GENERAL, "m1", true)));
    accepted(apply(new EditMessage(ann, GENERAL, "m1", "1st")));
    accepted(apply(new Pin(ann, withBob, "d1", true)));
    assertThat(apply(new Pin(ann, GENERAL, "m1", true)))
        .isInstanceOfSatisfying(Accepted.class, same -> assertThat(same.replayed()).isTrue());
    assertThat(message("m1").details().marks()).containsExactly("pinned");
    assertThat(pinnedInGeneral()).containsExactly("m1");
    var pinned = new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 10, "pinned");
    assertThat(
            history()
                .page(
                    OptionalLong.of(bob.account()),
                    new Conversation.With(ann.account(), "ann"),
                    pinned)
                .orElseThrow()
                .items())
        .extracting(ChatEvent::id)
        .containsExactly("d1");
    assertThat(node.queries.eventsAfter(0, 100, OptionalLong.of(bob.account())))
        .as("resuming gives the events that were announced")
        .contains(unwrapped(node.events).getLast());

    accepted(apply(new Pin(ann, GENERAL, "m1", false)));
    assertThat(message("m1").details().marks()).isEmpty();
    assertThat(pinnedInGeneral()).isEmpty();
    assertThat(events(ChatEvent.Type.MESSAGE_CHANGE))
        .extracting(event -> event.text().orElseThrow())
        .containsExactly("{\"pinned\":true}", "{\"pinned\":false}");
    assertThat(apply(new Pin(bob, GENERAL, "m2", true)))
        .isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE));
  }

  @Test
  void a_late_copy_of_a_pin_has_no_effect() {
    LogCommand pin = new Pin(bob, GENERAL, "m1", true).once(Optional.of("k1"));
    long pinned = accepted(apply(pin));
    accepted(apply(new Pin(ann, GENERAL, "m1", false).once(Optional.of("k1"))));
    assertThat(apply(pin)).isEqualTo(new Accepted(pinned, true));
    assertThat(pinnedInGeneral()).isEmpty();
  }

  @Test
  void a_pin_goes_with_its_message() throws Exception {
    accepted(apply(new Pin(bob, GENERAL, "m1", true)));
    accepted(apply(new Pin(bob, withAnn, "d1", true)));
    accepted(apply(new MessageCommand.DeleteMessage(ann, "general", "m1")));
    accepted(apply(new MessageCommand.DeleteDirect(ann, bob.account(), "d1")));
    assertThat(node.rows("chat_mark")).isEmpty();

    accepted(post(ann, "m2", "second"));
    accepted(apply(new Pin(bob, GENERAL, "m2", true)));
    var administrator = Origin.administrator("127.0.0.1");
    accepted(apply(new RetentionCommand.EraseAccount(administrator, ann.account(), true)));
    for (int part = 0; part < 5; part++) {
      apply(new RetentionCommand.CleanUp());
    }
    assertThat(node.rows("chat_event")).noneMatch(row -> row.contains("second"));
    assertThat(node.rows("chat_mark")).noneMatch(row -> row.startsWith("pinned|"));
  }

  @Test
  void the_owner_of_a_room_can_restrict_pins() {
    accepted(apply(new ModerationCommand.FoundPolicy(Map.of())));
    Conversation ops = new Conversation.InRoom("ops");
    accepted(apply(as(bob, new ChatCommand.RoomAdd("r1", "bob", "ops"))));
    SessionRef cat = member("cat");
    accepted(apply(as(cat, new ChatCommand.Chat("m2", "cat", "hi", "ops"))));
    assertThat(apply(new RestrictPins(cat, ops, true))).isEqualTo(new Rejected(Reason.NOT_ALLOWED));
    accepted(apply(new Pin(cat, ops, "m2", true)));

    accepted(apply(new RestrictPins(bob, ops, true)));
    assertThat(history().isMarked(OptionalLong.empty(), "ops", RestrictPins.MARK)).contains(true);
    assertThat(apply(new Pin(cat, ops, "m2", false))).isEqualTo(new Rejected(Reason.NOT_ALLOWED));
    accepted(apply(new Pin(bob, ops, "m2", false)));

    accepted(apply(new RestrictPins(bob, ops, false)));
    assertThat(history().isMarked(OptionalLong.empty(), "ops", RestrictPins.MARK)).contains(false);
    accepted(apply(new Pin(cat, ops, "m2", true)));
  }

  private List<String> pinnedInGeneral() {
    var pinned = new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 10, "pinned");
    return history()
        .page(OptionalLong.empty(), new Conversation.InRoom("general"), pinned)
        .orElseThrow()
        .items()
        .stream()
        .map(ChatEvent::id)
        .toList();
  }

  @Test
  void memory_and_tables_give_resuming_readers_the_same_events() {
    var feed =
        new EventFeed<Event>(
            node.queries, ChatFixture.AT_ONCE, EventFeed.Limits.DEFAULT, event -> event);
    node.open(feed);
    long start = node.chat.lastAppliedIndex();
    accepted(post(ann, "m2", "secret"));
    accepted(reply(bob, "m3", "ah", "m2"));
    accepted(apply(new EditMessage(ann, GENERAL, "m2", "hidden")));
    accepted(post(ann, "m4", "secret"));
    accepted(reply(bob, "m5", "oh", "m4"));
    accepted(apply(new EditMessage(ann, GENERAL, "m4", "hidden")));
    accepted(apply(new MessageCommand.DeleteMessage(ann, "general", "m4")));
    accepted(apply(new MessageCommand.SendDirect("d2", ann, bob.account(), "whisper")));
    accepted(apply(new EditMessage(ann, withBob, "d2", "a whisper")));

    OptionalLong reader = OptionalLong.of(bob.account());
    assertThat(unwrapped(feed.after(start, 100, StreamScope.all(reader)).join().frames()))
        .isEqualTo(node.queries.eventsAfter(start, 100, reader));

    accepted(apply(new MessageCommand.DeleteDirect(ann, bob.account(), "d2")));
    assertThat(feed.after(start, 100, StreamScope.all(reader)).join().frames())
        .noneMatch(event -> event.toString().matches(".*(secret|whisper).*"));
  }

  private ConversationHistory history() {
    return new ConversationHistory(node.queries);
  }

  private Optional<MessageDetails.Quote> quote(String id) {
    return message(id).details().about();
  }

  private ChatEvent message(String id) {
    return events(ChatEvent.Type.CHAT).stream()
        .filter(event -> event.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private List<ChatEvent> events(ChatEvent.Type type) {
    return node.queries.page(node.queries.history(0), 100).items().stream()
        .filter(event -> event.type() == type)
        .toList();
  }

  private SessionRef member(String name) {
    long account = accepted(apply(new AccountCommand.Register("r" + name, name, "phc")));
    return new SessionRef(
        account,
        accepted(
            apply(
                new AccountCommand.LogIn(
                    "l" + name,
                    account,
                    account,
                    "token of " + name,
                    false,
                    1_000_000,
                    1_000_000,
                    Optional.empty()))));
  }

  private ChatResult post(SessionRef who, String id, String text) {
    return apply(as(who, new ChatCommand.Chat(id, name(who), text, "general")));
  }

  private ChatResult reply(SessionRef who, String id, String text, String to) {
    return apply(as(who, new ChatCommand.Chat(id, name(who), text, "general", Optional.of(to))));
  }

  private String name(SessionRef who) {
    return node.chat.accounts().withId(who.account()).orElseThrow().name();
  }

  private static LogCommand as(SessionRef who, ChatCommand command) {
    return new AsMember(who, command);
  }

  private ChatResult apply(LogCommand command) {
    return node.commit(command).getFirst();
  }

  private static long accepted(ChatResult result) {
    assertThat(result).isInstanceOf(Accepted.class);
    return ((Accepted) result).index();
  }

  /** Stored events are read for one account, so they don't say who else may see them. */
  private static List<Event> unwrapped(List<Event> announced) {
    return announced.stream()
        .map(event -> event instanceof PersonalEvent.Addressed some ? some.event() : event)
        .toList();
  }
}
