package dchat.chat.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.ChatView;
import dchat.chat.People;
import dchat.chat.ThreadInvariants;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.React;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.CloseReport;
import dchat.chat.command.ModerationCommand.Lift;
import dchat.chat.command.ModerationCommand.Note;
import dchat.chat.command.ModerationCommand.Report;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.PagingCommand.AdvancePage;
import dchat.chat.command.PagingCommand.SetPaging;
import dchat.chat.command.PagingCommand.TakePages;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.command.PushCommand.SetPush;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventFeed;
import dchat.chat.event.StreamScope;
import dchat.chat.search.SearchIndex;
import dchat.chat.snapshot.SnapshotRows;
import dchat.process.Await;
import dchat.raft.log.LogEntry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted and erased data must be the same in memory, in the tables and after a restart. */
class ErasureRulesTest {
  private static final long HOUR = 60L * 60_000;
  private static final long DAY = 24 * HOUR;

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    people.join("olga");
    people.join("ann");
  }

  @AfterEach
  void close() {
    node.close();
  }

  private LogCommand deleteAnn() {
    return new AccountCommand.DeleteAccount(people.session("ann"), people.account("ann"));
  }

  private LogCommand registerAnn() {
    return new AccountCommand.Register(people.id(), "Ann", "phc");
  }

  /** Cleans up until the time is confirmed and everything due is erased. */
  private void cleanUp() {
    for (int hour = 0; hour < 3; hour++) {
      people.cleanUp();
      people.now += HOUR;
    }
  }

  private void restrict(String id, Restriction.Kind kind, long millis) {
    people.accepted(
        new Restrict(
            People.ADMINISTRATOR,
            id,
            kind,
            Restriction.Subject.account(people.account("ann"), "ann"),
            Optional.empty(),
            "",
            millis));
  }

  private List<String> texts() {
    return node.queries.eventsAfter(0, 100, OptionalLong.empty()).stream()
        .filter(event -> event instanceof ChatEvent line && line.type() == ChatEvent.Type.CHAT)
        .map(event -> ((ChatEvent) event).text().orElse(""))
        .toList();
  }

  @Test
  void the_name_of_a_deleted_account_stays_reserved_after_a_restart() {
    people.accepted(deleteAnn());
    assertThat(people.answer(registerAnn())).isEqualTo("reserved-name");
    node.reopen();
    assertThat(people.answer(registerAnn())).isEqualTo("reserved-name");
  }

  @Test
  void a_name_is_free_after_90_days_even_if_both_commands_are_applied_together() {
    long index = node.chat.lastAppliedIndex();
    long now = people.now;
    List<ChatResult> results =
        node.apply(
            List.of(
                new LogEntry(index + 1, 1, now, LogEntry.Kind.COMMAND, deleteAnn().encoded()),
                new LogEntry(
                    index + 2, 1, now + 91 * DAY, LogEntry.Kind.COMMAND, registerAnn().encoded())));
    assertThat(results).allMatch(ChatResult.Accepted.class::isInstance);
  }

  @Test
  void an_erased_person_leaves_no_trace_in_memory() {
    people.accepted(people.create("ann", "plans"));
    people.accepted(
        new Restrict(
            People.ADMINISTRATOR,
            "r1",
            Restriction.Kind.MUTE,
            Restriction.Subject.account(people.account("ann"), "ann"),
            Optional.empty(),
            "",
            0));
    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account("ann"), true));
    cleanUp();

    ChatView before = node.chat.view();
    assertThat(before.toString()).doesNotContain("ann");
    assertThat(node.chat.accounts().isReserved("ann", people.now)).isTrue();
    node.reopen();
    assertThat(node.chat.view()).isEqualTo(before);
    assertThat(node.chat.accounts().isReserved("ann", people.now)).isTrue();
  }

  @Test
  void erasing_a_person_removes_the_pages_that_they_have_started_or_taken() throws Exception {
    people.accepted(new SetGroup(People.ADMINISTRATOR, "oncall", List.of(people.account("ann"))));
    people.accepted(new SetPaging(People.ADMINISTRATOR, "oncall", 10, Optional.empty()));
    long started = page("ann");
    people.accepted(new TakePages(people.by("ann"), List.of(page("olga"))));
    long kept = page("olga");
    people.now += 10_000;
    people.accepted(new AdvancePage(started));
    assertThat(node.rows("chat_page")).hasSize(3);

    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account("ann"), true));
    cleanUp();
    assertThat(node.rows("chat_page")).singleElement().asString().startsWith(kept + "|");
    assertThat(node.rows("chat_activity WHERE account = " + people.account("ann"))).isEmpty();
    ThreadInvariants.check(node);
  }

  private long page(String sender) {
    var mentions = new Mentions(List.of("oncall"), List.of(), List.of("oncall"), List.of(), false);
    return people.accepted(
        new Mentioning(mentions, people.post(sender, "general", "@oncall").encoded()));
  }

  @Test
  void the_messages_of_a_busy_account_go_in_small_steps_and_its_name_with_them() throws Exception {
    people.accepted(people.create("ann", "plans"));
    people.acceptedTogether(
        Stream.generate(() -> people.post("ann", "plans", "hello")).limit(1_200).toList());
    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account("ann"), true));

    for (int left : List.of(700, 200, 0)) {
      people.accepted(new CleanUp());
      assertThat(node.rows("chat_event WHERE type = 'chat'").size()).isEqualTo(left);
    }
    assertThat(node.rows("chat_event")).isNotEmpty().noneMatch(row -> row.contains("ann"));
  }

  @Test
  void in_a_long_log_the_name_is_replaced_in_several_steps() throws Exception {
    people.accepted(people.create("ann", "early"));
    long last = node.chat.lastAppliedIndex();
    node.chat.apply(
        LongStream.rangeClosed(last + 1, last + 30_000).mapToObj(ChatFixture::noOp).toList());
    people.now += 30_000;
    people.accepted(people.create("ann", "late"));
    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account("ann"), true));

    for (int left : List.of(1, 0)) {
      people.accepted(new CleanUp());
      assertThat(node.rows("chat_event WHERE author = 'ann'")).hasSize(left);
      assertThat(node.rows("chat_erasure")).hasSize(left);
    }
  }

  @Test
  @Tag("heavy")
  void the_words_of_erased_messages_disappear_from_the_search_index() throws Exception {
    try (var search = new SearchIndex(node.data(), node.queries, ForkJoinPool.commonPool())) {
      node.open(search);
      people.accepted(people.post("guest", "general", "old"));
      people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "1d")));
      people.now += 2 * DAY;
      people.accepted(people.post("guest", "general", "new"));
      var within = Duration.ofSeconds(20);
      Await.until("both are indexed", within, () -> indexedMessages() == 2);

      cleanUp();
      Await.until("the old one is removed", within, () -> indexedMessages() == 1);
    }
  }

  @Tag("gate")
  @Test
  @Tag("heavy")
  void changes_at_the_beginning_of_a_room_do_not_stop_the_erasure() {
    people.accepted(people.create("ann", "plans"));
    for (int i = 0; i < 5_100; i++) {
      people.accepted(
          new ChangeRoom(
              People.ADMINISTRATOR,
              "plans",
              Optional.empty(),
              OptionalInt.of(i % 2),
              Optional.empty(),
              Optional.empty()));
    }
    people.accepted(people.post("ann", "plans", "old"));
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "1d")));
    people.now += 2 * DAY;
    people.accepted(people.post("guest", "plans", "new"));
    cleanUp();

    assertThat(texts()).containsExactly("new");
  }

  @Test
  void the_policy_also_applies_to_direct_messages() throws Exception {
    var toOlga = new Conversation.With(people.account("olga"), "olga");
    people.accepted(direct("d1", "old"));
    people.accepted(new EditMessage(people.session("ann"), toOlga, "d1", "older"));
    people.accepted(new React(people.session("ann"), toOlga, "d1", "👍", true));
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "1d")));
    people.now += 2 * DAY;
    cleanUp();
    for (String table :
        List.of(
            "chat_event WHERE conversation < 0",
            "chat_conversation WHERE id < 0",
            "chat_membership",
            "chat_edit",
            "chat_reaction",
            "chat_reference")) {
      assertThat(node.rows(table)).as(table).isEmpty();
    }

    people.signIn("ann", people.account("ann"));
    people.accepted(direct("d2", "new"));
    cleanUp();
    assertThat(node.rows("chat_event WHERE conversation < 0")).hasSize(1);
  }

  private SendDirect direct(String id, String text) {
    return new SendDirect(id, people.session("ann"), people.account("olga"), text);
  }

  @Test
  void nothing_is_erased_because_the_time_jumps_ahead_for_a_moment() {
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "30d")));
    people.accepted(people.create("ann", "plans"));
    people.accepted(people.post("ann", "general", "today"));
    people.accepted(people.delete("ann", "plans"));
    cleanUp();
    long right = people.now;
    people.now += 900 * DAY;
    people.cleanUp();
    people.now += HOUR / 2;
    people.cleanUp();
    people.now = right;
    cleanUp();

    assertThat(texts()).containsExactly("today");
    assertThat(people.answer(new RestoreRoom(People.ADMINISTRATOR, "plans"))).isEqualTo("ok");
  }

  private List<Long> times() {
    return node.queries.eventsAfter(0, 100, OptionalLong.empty()).stream()
        .map(event -> ((ChatEvent) event).atMillis())
        .toList();
  }

  @Test
  void nothing_is_erased_or_dated_back_because_the_clock_is_behind_for_a_weekend() {
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "30d")));
    people.accepted(people.create("ann", "plans"));
    people.accepted(people.post("ann", "general", "last week"));
    people.accepted(people.delete("ann", "plans"));
    restrict("month", Restriction.Kind.MUTE, 30 * DAY);
    people.now += 7 * DAY;
    cleanUp();
    List<Long> times = times();

    people.now -= 400 * DAY;
    people.accepted(people.post("guest", "general", "on Friday"));
    cleanUp();
    node.reopen();
    people.now += 2 * DAY;
    cleanUp();
    // Somebody sets the clock, but to the wrong month.
    people.now += 340 * DAY;
    cleanUp();
    people.now += 60 * DAY;
    cleanUp();

    assertThat(texts()).containsExactly("last week", "on Friday");
    assertThat(times()).containsAll(times).isSorted();
    assertThat(node.chat.view().moderation().restrictions()).containsOnlyKeys("month");
    assertThat(people.answer(new RestoreRoom(People.ADMINISTRATOR, "plans"))).isEqualTo("ok");
  }

  @Test
  void the_history_keeps_its_times_if_the_clock_jumps_back_right_after_an_upgrade() {
    people.accepted(people.post("ann", "general", "last week"));
    List<Long> times = times();
    people.now += 7 * DAY;
    people.cleanUp();
    people.now -= 400 * DAY;
    cleanUp();

    assertThat(times()).isEqualTo(times);
  }

  @Test
  void the_right_time_returns_after_the_clock_was_ahead_for_hours() {
    cleanUp();
    people.now += 400 * DAY;
    people.accepted(people.post("guest", "general", "from the future"));
    cleanUp();
    people.now -= 400 * DAY;
    cleanUp();
    cleanUp();

    assertThat(times()).singleElement().matches(at -> at <= people.now);
  }

  @Test
  void what_began_while_the_time_was_wrong_ends_in_time() throws Exception {
    restrict("long", Restriction.Kind.MUTE, 500 * DAY);
    cleanUp();
    long right = people.now;
    people.now += 400 * DAY;
    people.accepted(new Lift(People.ADMINISTRATOR, "long"));
    restrict("short", Restriction.Kind.MUTE, 60_000);
    people.accepted(new Invite(People.ADMINISTRATOR, "code", 1, 60_000));
    people.accepted(new AllowReset(People.ADMINISTRATOR, people.account("ann"), "hash", 60_000));
    people.accepted(people.post("guest", "general", "from the future"));
    people.now = right;
    people.signIn("ann", people.account("ann"));
    assertThat(people.answer(people.post("ann", "general", "hi"))).isEqualTo("muted");
    people.now += 61_000;
    assertThat(people.answer(people.post("ann", "general", "hi"))).isEqualTo("ok");

    assertThat(node.queries.eventsAfter(0, 100, OptionalLong.empty()))
        .allSatisfy(
            event -> assertThat(((ChatEvent) event).atMillis()).isLessThanOrEqualTo(people.now));
    people.now += 2 * DAY;
    cleanUp();
    for (String table : List.of("chat_restriction", "chat_invitation", "chat_reset")) {
      assertThat(node.rows(table)).as(table).isEmpty();
    }
  }

  @Test
  void no_table_has_a_moment_in_the_future_after_the_time_was_corrected() throws Exception {
    long right = people.now;
    people.now += 400 * DAY;
    SessionRef ann = people.signIn("ann", people.account("ann"));
    people.accepted(new AddFile(ann, new SharedFile("f1", "a.txt", "text/plain", 9, 0, 0)));
    people.accepted(new SetPush(ann, List.of(), "address", "key", "secret"));
    var program = new AddHook.Target("http://localhost/", "!deploy");
    people.accepted(
        new AddHook(
            People.ADMINISTRATOR, "h1", "builds", "general", "token", Optional.of(program)));
    var delivery = new PostByHook.Delivery("hash", "build", "failed");
    people.accepted(new PostByHook("token", "p1", Optional.empty(), "failed", delivery));
    people.accepted(people.post("ann", "general", "!deploy now"));
    people.now = right;
    people.accepted(people.post("guest", "general", "hi"));

    for (String table : SnapshotRows.TABLES) {
      assertThat(node.rows(table))
          .as(table)
          .flatMap(row -> List.of(row.split("\\|")))
          .filteredOn(cell -> cell.matches("\\d{13}"))
          .allSatisfy(cell -> assertThat(Long.parseLong(cell)).isLessThan(right + 2 * DAY));
    }
    for (String table : List.of("chat_file", "chat_push", "chat_hook_call", "chat_hook_delivery")) {
      assertThat(node.rows(table)).as(table).hasSize(1);
    }
  }

  @Test
  void the_audit_log_contains_the_last_year() throws Exception {
    for (int i = 0; i < 250; i++) {
      people.accepted(new Note(People.ADMINISTRATOR, "backup", "old " + i));
    }
    people.now += 200 * DAY;
    people.accepted(new Note(People.ADMINISTRATOR, "backup", "new"));
    cleanUp();
    assertThat(node.rows("chat_audit")).hasSizeGreaterThan(250);

    people.now += 200 * DAY;
    cleanUp();
    assertThat(node.rows("chat_audit")).hasSize(1).first().asString().contains("new");
  }

  @Test
  void what_has_ended_is_forgotten() throws Exception {
    restrict("over", Restriction.Kind.MUTE, 1_000);
    restrict("lasts", Restriction.Kind.MUTE, 0);
    people.accepted(new Invite(People.ADMINISTRATOR, "code", 1, 1_000));
    people.accepted(new AllowReset(People.ADMINISTRATOR, people.account("ann"), "hash", 1_000));
    assertThat(node.rows("chat_session")).hasSize(2);
    people.now += DAY;
    cleanUp();

    assertThat(node.chat.view().moderation().restrictions()).containsOnlyKeys("lasts");
    assertThat(node.rows("chat_restriction")).hasSize(1);
    assertThat(node.rows("chat_restriction_start")).hasSize(1);
    for (String table : List.of("chat_invitation", "chat_reset", "chat_session")) {
      assertThat(node.rows(table)).as(table).isEmpty();
    }
    ChatView before = node.chat.view();
    node.reopen();
    assertThat(node.chat.view()).isEqualTo(before);
  }

  @Test
  void nothing_remains_of_an_erased_room() throws Exception {
    people.accepted(people.create("ann", "plans"));
    String message = people.id();
    people.accepted(people.as("ann", new ChatCommand.Chat(message, "ann", "hi", "plans")));
    var plans = new Conversation.InRoom("plans");
    people.accepted(new EditMessage(people.session("ann"), plans, message, "hello"));
    people.accepted(new Report(people.by("olga"), "r1", "plans", message, "spam"));
    people.accepted(new MessageCommand.MoveMarker(people.session("ann"), plans, 1_000));
    people.accepted(people.makePrivate("ann", "plans"));
    people.accepted(people.delete("ann", "plans"));
    people.now += 40 * DAY;
    cleanUp();
    assertThat(node.rows("chat_reported")).as("until it is closed").hasSize(1);
    people.accepted(new CloseReport(People.ADMINISTRATOR, "r1"));

    for (String table :
        List.of(
            "chat_event",
            "chat_detached_marker",
            "chat_reference",
            "chat_membership",
            "chat_room_notice",
            "chat_report",
            "chat_reported",
            "chat_conversation WHERE id <> 0")) {
      assertThat(node.rows(table)).as(table).isEmpty();
    }
  }

  private RoomCommand.SetTopic topic(String text) {
    return new RoomCommand.SetTopic(people.id(), people.session("ann"), "plans", text);
  }

  @Test
  void what_earlier_versions_left_behind_is_removed() throws Exception {
    node.sql("INSERT INTO chat_reference VALUES (3, 2)");
    node.sql("INSERT INTO chat_detached_marker VALUES ('gone', 1, 1, 1)");
    node.sql("INSERT INTO chat_room_notice VALUES (4, 'room_add', 'gone', 2, 1, 'ann', 1)");
    long plans = people.accepted(people.create("ann", "plans"));
    long former = people.accepted(topic("former"));
    people.accepted(topic("present"));
    node.sql(
        "INSERT INTO chat_event (log_index, type, id, author, conversation, text, at)"
            + " VALUES (%d, 'room_topic', 'x', 'ann', %d, 'former', 1)".formatted(former, plans));
    cleanUp();
    assertThat(node.rows("chat_event").toString()).contains("present").doesNotContain("former");

    for (String table : List.of("chat_reference", "chat_detached_marker", "chat_room_notice")) {
      assertThat(node.rows(table)).as(table).isEmpty();
    }
  }

  private int indexedMessages() {
    try (Connection connection = node.data().search().reader().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM search_message")) {
      row.next();
      return row.getInt(1);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void readers_who_resume_their_stream_get_no_erased_messages() {
    var feed =
        new EventFeed<String>(
            node.queries,
            ChatFixture.AT_ONCE,
            EventFeed.Limits.DEFAULT,
            event -> event instanceof ChatEvent line ? line.text().orElse("") : "");
    node.open(feed);
    long before = node.chat.lastAppliedIndex();
    people.accepted(people.post("guest", "general", "old"));
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", "1d")));
    people.now += 2 * DAY;
    people.accepted(people.post("guest", "general", "new"));
    cleanUp();

    assertThat(feed.after(before, 100, StreamScope.all(OptionalLong.empty())).join().frames())
        .contains("new")
        .doesNotContain("old");
  }
}
