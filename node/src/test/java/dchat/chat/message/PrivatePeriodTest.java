package dchat.chat.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.Conversation;
import dchat.chat.command.ImportCommand.ImportMessage;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.Pin;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.ThreadRef;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.EventFeed;
import dchat.chat.event.StreamScope;
import dchat.chat.imports.ImportHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import dchat.chat.moderation.ReportHistory;
import dchat.chat.search.SearchIndex;
import dchat.chat.thread.ThreadHistory;
import dchat.chat.thread.UnreadThreads;
import dchat.process.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A room that was private for a time. Ann and Bob were its members. Olga owns the chat, but was
 * never one.
 */
class PrivatePeriodTest {
  private static final Conversation OPS = new Conversation.InRoom("ops");
  private static final Duration SOON = Duration.ofSeconds(20);

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  private void open(int rules) {
    node = fixture(folder);
    people = new People(node, rules);
    List.of("olga", "ann", "bob").forEach(people::join);
    people.accepted(people.create("ann", "ops"));
    people.accepted(people.post("bob", "ops", "hello"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private LogCommand setPrivate(boolean hidden) {
    return new ChangeRoom(
        people.by("ann"),
        "ops",
        Optional.of(hidden),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private LogCommand message(String id, String text) {
    return people.as("ann", new Chat(id, "ann", text, "ops"));
  }

  private LogCommand reply(String id, String text) {
    return new InThread(new ThreadRef("root", false), message(id, text).encoded());
  }

  private LogCommand edit(String text) {
    return new EditMessage(people.session("ann"), OPS, "root", text);
  }

  private LogCommand report(String name) {
    return new Report(people.by(name), people.id(), "ops", "root", "rude");
  }

  private void whilePrivate(LogCommand... commands) {
    people.accepted(setPrivate(true));
    List.of(commands).forEach(people::accepted);
    people.accepted(setPrivate(false));
  }

  private OptionalLong reader(String name) {
    return name.equals("guest") ? OptionalLong.empty() : OptionalLong.of(people.account(name));
  }

  private List<ChatEvent> page(String name) {
    var newest = new PageRequest(Long.MAX_VALUE, PageRequest.Direction.BEFORE, 100, "");
    return new ConversationHistory(node.queries)
        .page(reader(name), OPS, newest)
        .orElseThrow()
        .items();
  }

  private List<String> texts(String name) {
    return page(name).stream().flatMap(message -> message.text().stream()).toList();
  }

  /** Returns the room's page and all stored events, with their quotes and roots. */
  private String readBy(String name) {
    return page(name) + "\n" + node.queries.eventsAfter(0, 100, reader(name));
  }

  private SearchIndex index() {
    var index = new SearchIndex(node.data(), node.queries, ForkJoinPool.commonPool());
    long last = node.chat.lastAppliedIndex();
    Await.until("everything is indexed", SOON, () -> index.indexedIndex() >= last);
    return index;
  }

  private int found(SearchIndex index, String name, String word) {
    var question = new SearchIndex.Question(word, reader(name), Optional.empty(), Long.MAX_VALUE);
    return index.search(question, 10).items().size();
  }

  private ActivityHistory.Activity activity(String name) {
    return new ActivityHistory(node.queries)
        .activity(people.account(name), Long.MAX_VALUE, 10, false);
  }

  private UnreadThreads.Overview unreadThreads(String name) {
    return node.queries.reading().withHandle(sql -> UnreadThreads.of(sql, people.account(name)));
  }

  /** Olga follows without writing, which would make her a member. */
  private void olgaIsMentionedInAReply() {
    people.accepted(message("root", "plans"));
    var olga =
        new Mentions(List.of("olga"), List.of(people.account("olga")), List.of(), List.of(), false);
    people.accepted(new Mentioning(olga, reply("r1", "@olga").encoded()));
  }

  @Test
  void a_hidden_last_reply_is_no_item_of_activity() {
    open(LogCommand.LATEST_FORMAT);
    olgaIsMentionedInAReply();
    people.accepted(reply("r2", "noon"));
    assertThat(activity("olga").items()).hasSize(2);

    whilePrivate(new EditMessage(people.session("ann"), OPS, "r2", "vault"));

    assertThat(activity("olga").items())
        .extracting(ActivityHistory.Item::cause)
        .containsExactly("mention");
    assertThat(activity("olga").unread()).isOne();
    assertThat(unreadThreads("olga").items()).isOne();
  }

  @Test
  void hidden_replies_are_not_unread() {
    open(LogCommand.LATEST_FORMAT);
    olgaIsMentionedInAReply();
    people.accepted(reply("r2", "noon"));

    whilePrivate(
        new EditMessage(people.session("ann"), OPS, "r1", "safe"),
        new EditMessage(people.session("ann"), OPS, "r2", "vault"));

    assertThat(unreadThreads("olga").newest()).isEmpty();
    var threads = new ThreadHistory(node.queries);
    assertThat(threads.followed(people.account("olga"), Long.MAX_VALUE, 10, true).items())
        .isEmpty();
    people.accepted(reply("r3", "done"));
    assertThat(unreadThreads("olga").newest())
        .extracting(UnreadThreads.Entry::unread)
        .containsExactly(1);
  }

  @Test
  void a_mention_below_a_hidden_root_is_no_badge() {
    open(LogCommand.LATEST_FORMAT);
    olgaIsMentionedInAReply();
    assertThat(unreadThreads("olga").items()).isOne();

    whilePrivate(edit("vault"));

    assertThat(unreadThreads("olga").items()).isZero();
    assertThat(activity("olga").unread()).isZero();
    assertThat(activity("olga").items())
        .extracting(ActivityHistory.Item::read)
        .containsExactly(true);
  }

  @Test
  void an_open_stream_names_the_root_of_a_deleted_reply_only_to_members() {
    open(LogCommand.LATEST_FORMAT);
    whilePrivate(message("root", "merger"), reply("r1", "when?"));
    long before = node.chat.lastAppliedIndex();
    var feed =
        new EventFeed<String>(
            node.queries, ChatFixture.AT_ONCE, EventFeed.Limits.DEFAULT, Event::toString);
    node.open(feed);
    var member = feed.after(before, 10, StreamScope.all(reader("bob")));
    var other = feed.after(before, 10, StreamScope.all(reader("olga")));

    people.accepted(new DeleteMessage(people.session("ann"), "ops", "r1"));

    assertThat(member.getNow(null).frames()).singleElement().asString().contains("merger");
    assertThat(other.getNow(null).frames()).singleElement().asString().doesNotContain("merger");
  }

  @Test
  void a_report_without_a_copy_shows_a_later_edit_only_to_its_readers() throws Exception {
    open(LogCommand.LATEST_FORMAT);
    people.accepted(message("root", "noon"));
    people.accepted(report("bob"));
    // 0.2.0 kept no copy.
    node.sql("DELETE FROM chat_reported");
    people.accepted(setPrivate(true));
    assertThat(reported("olga")).containsExactly("noon");

    people.accepted(edit("vault"));
    assertThat(reported("olga")).containsExactly("");
    people.accepted(setPrivate(false));

    assertThat(reported("olga")).containsExactly("");
    assertThat(reported("bob")).containsExactly("vault");
  }

  private List<String> reported(String name) {
    return new ReportHistory(node.queries)
        .reports(people.account(name)).stream().map(ReportHistory.Report::text).toList();
  }

  @Test
  void a_privately_edited_message_keeps_its_pin_and_reactions_until_it_is_deleted() {
    open(LogCommand.LATEST_FORMAT);
    people.accepted(message("root", "noon"));
    people.accepted(new Pin(people.session("ann"), OPS, "root", true));
    people.accepted(new React(people.session("ann"), OPS, "root", "👍", true));
    whilePrivate(edit("vault"));

    assertThat(people.answer(new Pin(people.session("ann"), OPS, "root", false)))
        .isEqualTo("unknown-message");
    assertThat(people.answer(new React(people.session("ann"), OPS, "root", "👍", false)))
        .isEqualTo("unknown-message");
    assertThat(page("bob").toString()).contains(Pin.MARK, "👍");
    people.accepted(new DeleteMessage(people.session("ann"), "ops", "root"));
    assertThat(page("bob").toString()).doesNotContain(Pin.MARK, "👍");
  }

  @Test
  void an_import_does_not_try_to_make_a_privately_edited_message_a_reply() {
    open(LogCommand.LATEST_FORMAT);
    people.accepted(message("root", "noon"));
    var imports = new ImportHistory(node.queries);
    assertThat(imports.messages(List.of("root")).get("root").isPlaced()).isFalse();

    whilePrivate(edit("vault"));

    assertThat(imports.messages(List.of("root")).get("root").isPlaced()).isTrue();
  }

  @Test
  void the_deletion_of_a_reply_shows_its_root_only_to_members() {
    open(LogCommand.VERIFIED_REPLICAS);
    whilePrivate(message("root", "merger"), reply("r1", "when?"));

    long deletion = people.accepted(new DeleteMessage(people.session("ann"), "ops", "r1"));

    assertThat(readBy("guest") + readBy("olga")).doesNotContain("merger");
    assertThat(node.chatEvents.toString()).doesNotContain("merger");
    assertThat(node.queries.eventsAfter(deletion - 1, 1, reader("bob")).toString())
        .contains("merger");
  }

  @Test
  void only_those_who_may_read_a_message_can_report_it() {
    open(LogCommand.LATEST_FORMAT);
    whilePrivate(message("root", "merger"));

    assertThat(people.answer(report("olga"))).isEqualTo("unknown-message");
    assertThat(people.answer(report("bob"))).isEqualTo("ok");
    assertThat(new ReportHistory(node.queries).reports(people.account("olga")))
        .extracting(ReportHistory.Report::text)
        .containsExactly("merger");
  }

  @Test
  void a_report_that_0_4_0_took_from_somebody_else_has_no_text() {
    open(LogCommand.VERIFIED_REPLICAS);
    whilePrivate(message("root", "merger"));

    people.accepted(report("olga"));

    assertThat(new ReportHistory(node.queries).reports(people.account("olga")))
        .extracting(ReportHistory.Report::text, ReportHistory.Report::author)
        .containsExactly(tuple("", ""));
  }

  @Test
  void an_imported_message_quotes_a_private_one_only_for_members() {
    open(LogCommand.LATEST_FORMAT);
    whilePrivate(message("root", "merger"));

    people.accepted(
        new ImportMessage(
            people.by("olga"),
            "old",
            "ops",
            node.chat.view().rooms().get("ops").createdIndex(),
            "carol",
            Optional.empty(),
            "really?",
            Optional.of("root"),
            ChatFixture.T0,
            0,
            false,
            Map.of(),
            List.of()));

    assertThat(readBy("olga")).contains("really?").doesNotContain("merger");
    assertThat(page("bob").getLast().details().aboutId()).isEqualTo("root");
  }

  @Test
  void members_keep_a_private_edit_and_others_get_neither_text() {
    open(LogCommand.LATEST_FORMAT);
    people.accepted(message("root", "typo"));
    people.accepted(edit("hunter2"));
    people.accepted(new React(people.session("bob"), OPS, "root", "👍", true));
    people.accepted(people.as("bob", new Chat("q", "bob", "oops", "ops", Optional.of("root"))));
    people.accepted(reply("r1", "sorry"));

    whilePrivate(edit("vault"));

    assertThat(texts("bob")).containsExactly("hello", "vault", "oops", "sorry");
    assertThat(texts("olga")).containsExactly("hello", "oops", "sorry");
    assertThat(readBy("guest") + readBy("olga"))
        .doesNotContain("hunter2", "vault", "MESSAGE_EDIT", "REACTION_ADD");
    var history = new ConversationHistory(node.queries);
    assertThat(history.message(people.account("olga"), OPS, "root")).isEmpty();
    var own = history.message(people.account("ann"), OPS, "root").orElseThrow();
    assertThat(history.versions(own, 0, 10).items())
        .extracting(ConversationHistory.Version::text)
        .containsExactly("typo", "hunter2", "vault");
    try (SearchIndex index = index()) {
      assertThat(found(index, "bob", "vault")).isOne();
      assertThat(found(index, "olga", "vault")).isZero();
      assertThat(found(index, "olga", "hunter2")).isZero();
    }
  }

  @Test
  void nothing_brings_a_private_edit_to_others_later() {
    open(LogCommand.LATEST_FORMAT);
    people.accepted(message("root", "hunter2"));
    people.accepted(reply("r1", "sorry"));
    whilePrivate(edit("vault"));

    assertThat(people.answer(setPrivate(true))).isEqualTo("room-protected");
    assertThat(people.answer(reply("r2", "more"))).isEqualTo("unknown-thread");
    assertThat(people.answer(edit("vault 2"))).isEqualTo("unknown-message");
    assertThat(people.answer(report("olga"))).isEqualTo("unknown-message");
    people.accepted(new DeleteMessage(people.session("ann"), "ops", "r1"));
    assertThat(node.chatEvents + readBy("olga")).doesNotContain("vault");
    people.accepted(new DeleteMessage(people.session("ann"), "ops", "root"));
    assertThat(readBy("olga")).doesNotContain("vault", "hunter2");
  }

  @Test
  void search_finds_the_text_that_0_4_0_has_brought_back() {
    open(LogCommand.VERIFIED_REPLICAS);
    people.accepted(message("root", "noon"));
    people.accepted(setPrivate(true));
    people.accepted(edit("midnight"));
    index().close();

    people.accepted(setPrivate(false));

    assertThat(texts("olga")).containsExactly("hello", "noon");
    try (SearchIndex index = index()) {
      Await.until("the text is found", SOON, () -> found(index, "olga", "noon") == 1);
    }
  }
}
