package dchat.chat.paging;

import static dchat.chat.People.ADMINISTRATOR;
import static dchat.chat.command.NamedThread.State.FIRING;
import static dchat.chat.command.NamedThread.State.RESOLVED;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.attention.Cause;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.NamedThread;
import dchat.chat.command.PagingCommand.AdvancePage;
import dchat.chat.command.PagingCommand.SetPaging;
import dchat.chat.command.PagingCommand.StopPaging;
import dchat.chat.command.PagingCommand.TakePages;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.ThreadRef;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.EndHookCall;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent;
import dchat.chat.push.News;
import dchat.chat.push.NewsQueries;
import dchat.chat.thread.Threading;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ann is on call, Bob is her backup, and Olga reports problems. */
class PageRulesTest {
  private static final Conversation OPS = new Conversation.InRoom("ops");
  private static final List<String> NAMES = List.of("olga", "ann", "bob", "carl");

  private ChatFixture node;
  private People people;
  private PageQueries queries;

  @BeforeEach
  void open(@TempDir Path folder) {
    begin(folder, LogCommand.LATEST_FORMAT);
  }

  private void begin(Path folder, int rules) {
    node = new ChatFixture(folder);
    people = new People(node, rules);
    queries = new PageQueries(node.queries);
    NAMES.forEach(people::join);
    people.accepted(people.create("olga", "ops"));
    people.accepted(new AddHook(ADMINISTRATOR, "h", "monitor", "ops", "token", Optional.empty()));
    group("oncall", "ann");
    group("backup", "bob");
    people.accepted(new SetPaging(ADMINISTRATOR, "oncall", 300, Optional.of("backup")));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void six_rounds_call_the_group_and_from_the_third_on_its_backup() {
    long page = people.accepted(mention("olga", "m1", "oncall"));
    assertThat(last()).isEqualTo("waiting, calls ann");
    assertThat(after(4)).isEmpty();
    assertThat(after(1)).containsExactly("waiting, calls ann");
    assertThat(lastEvent().text())
        .contains("No answer for 5 minutes. Type /take, or react with ✅.");
    assertThat(people.apply(new AdvancePage(page))).matches(it -> ((Accepted) it).replayed());
    assertThat(after(5)).containsExactly("waiting, calls ann");
    group("oncall", "carl");
    for (int round = 3; round <= 6; round++) {
      assertThat(after(5)).containsExactly("waiting, calls bob carl");
      assertThat(lastEvent().text().orElseThrow()).contains("The second group is called too.");
    }
    assertThat(after(5)).containsExactly("unanswered, in the room");
    assertThat(after(600)).isEmpty();
    assertThat(take("carl", page)).isEqualTo("ok");
    assertThat(after(0)).containsExactly("taken by carl");
  }

  @Test
  void an_outage_is_followed_by_one_round() {
    people.accepted(mention("olga", "m1", "oncall"));
    assertThat(after(180)).containsExactly("waiting, calls ann");
    assertThat(after(0)).isEmpty();
  }

  @Test
  void rounds_go_on_while_wrong_clocks_stop_the_chats_time() {
    after(120);
    people.cleanUp();
    people.accepted(mention("olga", "m1", "oncall"));
    long stopped = people.now;
    people.now -= Duration.ofDays(1).toMillis();

    assertThat(queries.nextDue(9)).singleElement().matches(due -> due.isDueAt(people.now));
    assertThat(after(0)).containsExactly("waiting, calls ann");
    assertThat(queries.nextDue(9)).noneMatch(due -> due.isDueAt(people.now));
    assertThat(after(4)).isEmpty();
    assertThat(after(1)).containsExactly("waiting, calls ann");
    assertThat(lastEvent().atMillis()).isEqualTo(stopped);
    assertThat(lastEvent().text().orElseThrow()).startsWith("No answer for 10 minutes.");

    take("ann", people.accepted(alert("db", FIRING)));
    people.accepted(alert("db", RESOLVED));
    after(31);
    people.accepted(alert("db", FIRING));
    assertThat(last()).isEqualTo("waiting, calls ann");
    assertThat(lastEvent().atMillis()).isEqualTo(stopped);
  }

  @Test
  void the_backup_is_called_at_once_if_the_group_has_nobody_else() {
    people.accepted(mention("ann", "m1", "oncall"));
    assertThat(last()).isEqualTo("waiting, calls bob");
  }

  @Test
  void nobody_is_called_who_is_only_mentioned_or_follows_the_thread() {
    group("devs", "carl");
    people.accepted(mention("olga", "m1", "oncall", "devs"));
    assertThat(last()).isEqualTo("waiting, calls ann");
    after(5);
    long round = lastEvent().index();
    assertThat(lastEvent().details().mentioned().reached()).containsOnlyKeys(people.account("ann"));
    people.accepted(reply("m1", people.post("bob", "ops", "strange")));
    assertThat(stored("carl", round).details().mentioned().cause()).isEmpty();
    assertThat(stored("ann", round).details().mentioned().cause()).contains(Cause.PAGE);
  }

  @Test
  void guests_limited_accounts_edits_and_resolved_alerts_start_no_page() {
    people.accepted(mention("guest", "m1", "oncall"));
    people.accepted(alert("db", RESOLVED));
    people.accepted(people.as("olga", new ChatCommand.Chat("m2", "olga", "hm", "ops")));
    people.accepted(edit("m2", "oncall"));
    group("oncall", "ann", "carl");
    limit("carl");
    people.accepted(mention("carl", "m3", "oncall"));
    assertThat(queries.nextDue(9)).isEmpty();
  }

  @Test
  void the_answer_of_an_outgoing_webhook_starts_no_page() {
    var target = Optional.of(new AddHook.Target("https://example.org", "help"));
    people.accepted(new AddHook(ADMINISTRATOR, "e", "echo", "ops", "other", target));
    long asked = people.accepted(mention("olga", "m1"));
    people.accepted(mentioning(new EndHookCall("echo", asked, "a1", "@oncall", false), "oncall"));
    assertThat(lastEvent().id()).isEqualTo("a1");
    assertThat(queries.nextDue(9)).isEmpty();
  }

  @Test
  void only_a_check_mark_of_a_person_takes_a_page() {
    long page = people.accepted(mention("olga", "m1", "oncall"));
    people.accepted(reply("m1", people.as("bob", new ChatCommand.Chat("r", "bob", "x", "ops"))));
    people.accepted(new SetRole(ADMINISTRATOR, people.account("carl"), Role.BOT));
    react("ann", "m1", "👀");
    react("ann", "r", "✅");
    react("carl", "m1", "✅");
    people.accepted(edit("m1"));
    assertThat(take("carl", page)).isEqualTo("not-allowed");
    assertThat(stored("ann", page).details().mentioned().cause()).contains(Cause.PAGE);
    assertThat(after(5)).containsExactly("waiting, calls ann");

    people.now += Duration.ofMinutes(5).toMillis();
    react("ann", lastEvent().id(), "✅");
    assertThat(after(0)).containsExactly("taken by ann");
    assertThat(take("bob", page)).isEqualTo("ok");
    assertThat(queries.statuses(people.account("bob"), List.of(page)))
        .containsExactly(new PageStatus(page, PageState.TAKEN, Optional.of("ann")));
    assertThat(after(600)).isEmpty();
  }

  @Test
  void taking_a_page_withdraws_its_rounds() {
    long page = people.accepted(mention("olga", "m1", "oncall"));
    after(5);
    take("bob", page);
    assertThat(
            new ActivityHistory(node.queries).activity(people.account("ann"), 999, 9, true).items())
        .map(ActivityHistory.Item::index)
        .containsExactly(page);
    assertThat(node.events)
        .contains(
            new PersonalEvent.PreferencesChanged(
                node.chat.lastAppliedIndex(), people.account("ann")));
  }

  @Test
  void a_limited_account_takes_only_a_page_that_calls_it() {
    limit("carl");
    long page = people.accepted(mention("olga", "m1", "oncall"));
    assertThat(take("carl", page)).isEqualTo("not-allowed");
    group("oncall", "carl");
    assertThat(take("carl", page)).isEqualTo("ok");
  }

  @Test
  void a_private_page_is_unknown_to_others_and_ends_without_a_trace() {
    people.accepted(people.as("olga", new ChatCommand.Chat("m1", "olga", "public", "ops")));
    people.accepted(people.makePrivate("olga", "ops"));
    long page = people.accepted(reply("m1", mention("olga", "m2", "oncall")));
    assertThat(take("carl", page)).isEqualTo("unknown-page");
    assertThat(queries.open(people.account("carl"), false, 999, 9).items()).isEmpty();
    take("olga", page);
    people.accepted(change(Optional.of(false), Optional.empty()));
    assertThat(queries.nextDue(9)).isEmpty();
    assertThat(stored("carl", page - 2).details().threading())
        .matches(it -> !it.toString().contains("taken"));
  }

  @Test
  void a_late_take_leaves_a_later_page_alone() {
    long first = people.accepted(mention("olga", "m1", "oncall"));
    take("ann", first);
    after(0);
    String notice = lastEvent().id();
    people.accepted(reply("m1", mention("olga", "m2", "oncall")));
    assertThat(last()).isEqualTo("waiting, calls ann");
    react("bob", notice, "✅");
    assertThat(take("ann", first)).isEqualTo("unknown-page");
    assertThat(after(5)).containsExactly("waiting, calls ann");
  }

  @Test
  void another_paging_group_joins_a_waiting_page() {
    group("dba", "carl");
    people.accepted(new SetPaging(ADMINISTRATOR, "dba", 600, Optional.empty()));
    long page = people.accepted(alert("db", FIRING));
    String root = lastEvent().id();
    people.accepted(reply(root, mention("ann", "m2", "dba")));
    assertThat(last()).isEqualTo("waiting, calls carl");
    assertThat(after(5)).containsExactly("waiting, calls ann carl");

    assertThat(take("ann", page)).isEqualTo("ok");
    people.accepted(reply(root, mention("ann", "m3", "dba")));
    people.accepted(alert("db", FIRING));
    assertThat(last()).isEqualTo("waiting");
    assertThat(after(10)).containsExactly("waiting, calls carl");
  }

  @Test
  void a_joining_group_leaves_the_backup_on_the_page() {
    group("dba", "carl");
    people.accepted(new SetPaging(ADMINISTRATOR, "dba", 600, Optional.empty()));
    people.accepted(mention("olga", "m1", "oncall"));
    IntStream.range(0, 4).forEach(round -> after(5));
    people.accepted(reply("m1", mention("olga", "m2", "dba")));
    assertThat(after(5)).containsExactly("waiting, calls ann bob carl");
  }

  @Test
  void a_page_for_another_group_does_not_absorb_an_alert_that_fires_again() {
    group("dba", "carl");
    people.accepted(new SetPaging(ADMINISTRATOR, "dba", 600, Optional.empty()));
    people.accepted(alert("db", FIRING));
    String root = lastEvent().id();
    people.accepted(alert("db", RESOLVED));
    people.accepted(reply(root, mention("olga", "m2", "dba")));
    people.accepted(alert("db", FIRING));
    assertThat(last()).isEqualTo("waiting, calls ann");
  }

  @Test
  void an_alerts_repeats_keep_the_count_and_page_again_after_an_hour() {
    long page = people.accepted(alert("db", FIRING));
    after(5);
    after(5);
    people.accepted(alert("db", FIRING));
    assertThat(last()).isEqualTo("waiting");
    assertThat(after(5)).containsExactly("waiting, calls ann bob");
    take("ann", page);
    after(59);
    people.accepted(alert("db", FIRING));
    assertThat(last()).isEqualTo("taken by ann");
    after(1);
    people.accepted(alert("db", FIRING));
    assertThat(last()).isEqualTo("waiting, calls ann");
  }

  @Test
  void a_flapping_alert_continued_its_page_in_format_14(@TempDir Path folder) {
    node.close();
    begin(folder, LogCommand.PAGING);
    people.accepted(alert("db", FIRING));
    after(5);
    after(5);
    people.accepted(alert("db", RESOLVED));
    assertThat(last()).isEqualTo("no page");
    assertThat(after(29)).isEmpty();
    people.accepted(alert("db", FIRING));
    assertThat(after(0)).containsExactly("waiting, calls ann bob");
    people.accepted(alert("db", RESOLVED));
    after(30);
    people.accepted(alert("db", FIRING));
    assertThat(after(5)).containsExactly("waiting, calls ann");
  }

  @Test
  void an_outage_after_a_resolved_one_gets_its_own_page() {
    take("ann", people.accepted(firing("web3")));
    people.accepted(alert("db", RESOLVED));
    after(20);
    people.accepted(firing("db1"));
    assertThat(last()).isEqualTo("waiting, calls ann");
  }

  @Test
  void after_a_take_only_an_alert_that_the_thread_has_not_seen_pages() {
    take("ann", people.accepted(firing("web3", "web4")));
    people.accepted(firing("web3"));
    people.accepted(firing("web3", "web4"));
    assertThat(last()).isEqualTo("taken by ann");
    assertThat(lastEvent().details().mentioned().reached()).isEmpty();
    people.accepted(firing("web3", "db1"));
    assertThat(last()).isEqualTo("waiting, calls ann");
  }

  @Test
  void news_calls_at_once_and_adds_rounds_but_puts_off_neither_the_backup_nor_the_warning() {
    long page = people.accepted(firing("a0"));
    long latest = 0;
    for (int round = 1; round <= 7; round++) {
      after(4);
      latest = people.accepted(firing("a" + round));
      assertThat(last()).isEqualTo(round <= 3 ? "waiting, calls ann" : "waiting, calls ann bob");
      assertThat(queries.unanswered()).isEmpty();
      assertThat(after(1))
          .containsExactly(round < 3 ? "waiting, calls ann" : "waiting, calls ann bob");
    }
    assertThat(queries.unanswered()).containsOnlyKeys("oncall");
    PageQueries.Open open = queries.open(people.account("ann"), true, 999, 9).items().getFirst();
    assertThat(List.of(open.id(), open.message().index())).containsExactly(page, latest);
    assertThat(new NewsQueries(node.queries).latestOf(page).map(News::index)).contains(latest);
    for (int round = 8; round <= 10; round++) {
      assertThat(after(5)).containsExactly("waiting, calls ann bob");
    }
    assertThat(after(5)).containsExactly("unanswered, in the room");
  }

  @Test
  void a_repeat_restarts_a_page_that_was_given_up_with_its_backup_and_its_warning() {
    people.accepted(firing("web3"));
    IntStream.range(0, 7).forEach(round -> after(5));
    Map<String, Long> warning = queries.unanswered();
    after(1);
    long again = people.accepted(firing("web3"));
    assertThat(last()).isEqualTo("waiting, calls ann bob");
    assertThat(queries.unanswered()).isEqualTo(warning).containsOnlyKeys("oncall");
    take("bob", again);
    assertThat(queries.unanswered()).isEmpty();
  }

  @Test
  void it_is_the_backups_turn_only_once_it_is_called() {
    people.accepted(firing("web3"));
    for (int round = 1; round <= 3; round++) {
      after(5);
      assertThat(queries.open(people.account("bob"), false, 999, 9).items())
          .map(PageQueries.Open::called)
          .containsExactly(round == 3);
      assertThat(queries.open(people.account("bob"), true, 999, 9).items()).hasSize(round / 3);
    }
  }

  @Test
  void news_still_rings_if_its_page_is_taken_before_the_push_leaves() {
    long page = people.accepted(firing("web3"));
    after(5);
    long round = lastEvent().index();
    long news = people.accepted(firing("web3", "db1"));
    take("ann", page);
    assertThat(Stream.of(page, round, news))
        .map(index -> new NewsQueries(node.queries).at(index).orElseThrow().page())
        .containsExactly(0L, 0L, page);
  }

  @Test
  void an_alert_that_joins_a_page_calls_its_sender_and_outlives_its_message() {
    take("ann", people.accepted(firing("web3")));
    String root = lastEvent().id();
    long page = people.accepted(reply(root, mention("ann", "m1", "oncall")));
    people.accepted(firing("db1"));
    people.accepted(new MessageCommand.DeleteMessage(people.session("ann"), "ops", "m1"));
    assertThat(after(5)).containsExactly("waiting, calls ann");
    assertThat(queries.open(people.account("ann"), true, 999, 9).items())
        .singleElement()
        .matches(it -> it.message().text().isPresent());
    assertThat(take("ann", page)).isEqualTo("ok");
  }

  @Test
  void a_bot_alone_is_nobody() {
    people.accepted(new SetRole(ADMINISTRATOR, people.account("carl"), Role.BOT));
    group("oncall", "carl");
    group("backup");
    people.accepted(firing("web3"));
    assertThat(after(0)).containsExactly("waiting, calls carl");
    assertThat(queries.unreached()).containsOnlyKeys("oncall");
  }

  @Test
  void a_check_mark_on_any_later_message_of_the_alert_takes_its_page() {
    people.accepted(firing("db1"));
    people.accepted(firing("db1"));
    react("ann", lastEvent().id(), "✅");
    assertThat(after(0)).containsExactly("taken by ann");
  }

  @Test
  void nobody_follows_an_alert_for_being_called_and_its_takers_get_the_all_clear() {
    long first = people.accepted(firing("web3"));
    IntStream.range(0, 3).forEach(round -> after(5));
    take("carl", first);
    people.accepted(firing("web3", "db1"));
    people.accepted(alert("db", RESOLVED));
    assertThat(lastEvent().details().mentioned().reached())
        .containsOnlyKeys(people.account("carl"));

    take("ann", people.accepted(firing("web5")));
    assertThat(lastEvent().details().mentioned().reached()).containsOnlyKeys(people.account("ann"));
    people.accepted(alert("db", RESOLVED));
    assertThat(lastEvent().details().mentioned().reached()).containsOnlyKeys(people.account("ann"));
  }

  @Test
  void an_alert_that_calls_nobody_does_not_look_taken_because_an_earlier_one_was() {
    take("ann", people.accepted(firing("web3")));
    people.accepted(alert("db", RESOLVED));
    people.accepted(((Mentioning) firing("db1")).wrapped());
    assertThat(last()).isEqualTo("no page");
  }

  @Test
  void a_page_that_calls_nobody_says_so_at_once() {
    people.accepted(people.makePrivate("olga", "ops"));
    people.accepted(firing("web3"));
    assertThat(after(0)).containsExactly("waiting");
    assertThat(lastEvent().text().orElseThrow()).startsWith("This page calls nobody");
    assertThat(queries.unreached()).containsOnlyKeys("oncall");
    group("oncall", "olga");
    assertThat(after(5)).containsExactly("waiting, calls olga");
    assertThat(queries.unreached()).isEmpty();
  }

  @Test
  void each_page_keeps_its_times_and_its_taker() {
    long first = people.accepted(firing("web3"));
    after(2);
    take("ann", first);
    long takenAt = people.now;
    take("bob", people.accepted(firing("db1")));
    people.accepted(firing("db2"));
    after(1);
    people.accepted(alert("db", RESOLVED));

    List<PageHistory.Outcome> pages =
        new PageHistory(node.queries)
            .since(people.account("carl"), 0, 999, 9).items().stream()
                .map(PageHistory.Item::outcome)
                .toList();
    assertThat(pages)
        .map(page -> page.state() + page.takenBy().map(" by "::concat).orElse(""))
        .containsExactly("resolved", "taken by bob", "taken by ann");
    assertThat(pages.getLast())
        .isEqualTo(
            new PageHistory.Outcome(
                first, "taken", List.of("oncall"), 0, takenAt, Optional.of("ann"), people.now));
  }

  @Test
  void a_deactivated_person_does_not_return_to_a_shift_that_is_over() {
    long ann = people.account("ann");
    people.accepted(new PeopleCommand.SetDeactivated(ADMINISTRATOR, ann, true));
    group("oncall", "carl");
    people.accepted(new PeopleCommand.SetDeactivated(ADMINISTRATOR, ann, false));
    people.accepted(firing("web3"));
    assertThat(last()).isEqualTo("waiting, calls carl");
  }

  @Test
  void the_upgrade_forgets_a_second_group_that_was_deleted(@TempDir Path folder) {
    node.close();
    begin(folder, LogCommand.PAGING);
    people.accepted(new PeopleCommand.DeleteGroup(ADMINISTRATOR, "backup"));
    people.cleanUp();
    assertThat(queries.groups().get("oncall").then()).isEmpty();
  }

  @Test
  void a_webhook_keeps_the_keys_of_more_open_pages_than_its_limit() {
    people.acceptedTogether(
        IntStream.range(0, 1_010).mapToObj(n -> alert("a" + n, FIRING)).toList());
    for (int n = 0; n < 20; n++) {
      people.accepted(alert("a" + n, FIRING));
      assertThat(last()).isEqualTo("waiting");
    }
  }

  @Test
  void many_pages_stop_in_later_entries_and_get_no_round_meanwhile() {
    IntStream.range(0, 30).forEach(n -> people.accepted(alert("a" + n, FIRING)));
    people.accepted(new StopPaging(ADMINISTRATOR, "oncall"));
    assertThat(queries.open(people.account("ann"), false, 999, 99).items()).isEmpty();
    assertThat(after(5)).hasSize(30).containsOnly("no page");
    assertThat(lastEvent().text().orElseThrow()).contains("turned off");
    assertThat(queries.nextDue(9)).isEmpty();
  }

  @Test
  void the_thread_learns_why_a_page_has_stopped() {
    people.accepted(mention("olga", "m1", "oncall"));
    people.accepted(reply("m1", people.post("bob", "ops", "keeps the thread")));
    assertStops(new MessageCommand.DeleteMessage(people.session("olga"), "ops", "m1"), "deleted");
    people.accepted(mention("olga", "m2", "oncall"));
    assertStops(change(Optional.empty(), Optional.of(true)), "archived");
    people.accepted(change(Optional.empty(), Optional.of(false)));
    people.accepted(mention("olga", "m3", "oncall"));
    assertStops(new StopPaging(ADMINISTRATOR, "oncall"), "turned off");
    people.accepted(new SetPaging(ADMINISTRATOR, "oncall", 300, Optional.empty()));
    people.accepted(mention("olga", "m4", "oncall"));
    assertStops(new PeopleCommand.DeleteGroup(ADMINISTRATOR, "oncall"), "turned off");
    group("oncall", "ann");
    assertThat(queries.groups()).isEmpty();
  }

  private void assertStops(LogCommand command, String why) {
    people.accepted(command);
    assertThat(after(0)).containsExactly("no page");
    assertThat(lastEvent().text().orElseThrow()).contains(why);
    assertThat(queries.nextDue(9)).isEmpty();
  }

  @Test
  void a_deleted_room_has_no_pages() {
    people.accepted(mention("olga", "m1", "oncall"));
    people.accepted(people.delete("olga", "ops"));
    assertThat(queries.nextDue(9)).isEmpty();
  }

  @Test
  void many_pages_all_get_their_rounds_but_call_each_person_three_times() {
    List<Long> pages =
        IntStream.range(0, 20).mapToObj(n -> people.accepted(alert("a" + n, FIRING))).toList();
    for (int round = 1; round <= 6; round++) {
      List<String> posted = after(5);
      assertThat(posted).hasSize(20);
      assertThat(posted).filteredOn(one -> one.contains("ann")).hasSize(3);
      assertThat(posted).filteredOn(one -> one.contains("bob")).hasSize(round < 3 ? 0 : 3);
    }
    assertThat(after(5)).filteredOn(one -> one.contains("in the room")).hasSize(3);
    people.accepted(new TakePages(people.by("ann"), pages));
    assertThat(after(0)).hasSize(20).containsOnly("taken by ann");
  }

  @Test
  void rounds_of_taken_pages_silence_no_other() {
    List<Long> pages =
        IntStream.range(0, 3).mapToObj(n -> people.accepted(alert("a" + n, FIRING))).toList();
    after(1);
    people.accepted(alert("later", FIRING));
    after(4);
    people.accepted(new TakePages(people.by("ann"), pages));
    assertThat(after(1)).contains("waiting, calls ann");
  }

  /** Lets minutes pass, and describes what a leader's proposals then post. */
  private List<String> after(int minutes) {
    people.now += Duration.ofMinutes(minutes).toMillis();
    if (minutes > 0) {
      NAMES.forEach(name -> people.signIn(name, people.account(name)));
    }
    List<String> posted = new ArrayList<>();
    for (PageQueries.Due due : queries.nextDue(999)) {
      if (people.apply(new AdvancePage(due.root())) instanceof Accepted done && !done.replayed()) {
        posted.add(last());
      }
    }
    return posted;
  }

  private ChatEvent lastEvent() {
    return node.events.reversed().stream()
        .flatMap(PageRulesTest::message)
        .findFirst()
        .orElseThrow();
  }

  private static Stream<ChatEvent> message(Event event) {
    return event instanceof PersonalEvent.Addressed some
        ? Stream.of(some.event())
        : Stream.of(event).filter(ChatEvent.class::isInstance).map(ChatEvent.class::cast);
  }

  private String last() {
    ChatEvent event = lastEvent();
    Threading threading = event.details().threading();
    Optional<PageStatus> page =
        threading instanceof Threading.Within reply
            ? reply.summary().page()
            : ((Threading.Root) threading).summary().page();
    String called =
        NAMES.stream()
            .filter(
                name ->
                    event.details().mentioned().reached().get(people.account(name)) == Cause.PAGE)
            .sorted()
            .collect(Collectors.joining(" "));
    boolean isNoticeInRoom =
        "dchat".equals(event.user()) && !((Threading.Within) threading).threadOnly();
    return page.map(it -> it.state().code() + it.takenBy().map(" by "::concat).orElse(""))
            .orElse("no page")
        + (called.isEmpty() ? "" : ", calls " + called)
        + (isNoticeInRoom ? ", in the room" : "");
  }

  private ChatEvent stored(String reader, long index) {
    return new ActivityHistory(node.queries)
        .message(OptionalLong.of(people.account(reader)), index)
        .orElseThrow();
  }

  private void group(String name, String... members) {
    people.accepted(
        new PeopleCommand.SetGroup(
            ADMINISTRATOR, name, Stream.of(members).map(people::account).toList()));
  }

  private void limit(String name) {
    long room = node.chat.view().room("ops").orElseThrow().createdIndex();
    people.accepted(
        new PeopleCommand.SetLimited(
            ADMINISTRATOR, people.account(name), true, Optional.of(List.of(room))));
  }

  private LogCommand change(Optional<Boolean> hidden, Optional<Boolean> archived) {
    return new RoomCommand.ChangeRoom(
        people.by("olga"),
        "ops",
        hidden,
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        archived);
  }

  private String take(String name, long page) {
    return people.answer(new TakePages(people.by(name), List.of(page)));
  }

  private void react(String name, String id, String emoji) {
    people.accepted(new MessageCommand.React(people.session(name), OPS, id, emoji, true));
  }

  private LogCommand mention(String name, String id, String... groups) {
    return mentioning(people.as(name, new ChatCommand.Chat(id, name, "help", "ops")), groups);
  }

  private LogCommand edit(String id, String... groups) {
    return mentioning(
        new MessageCommand.EditMessage(people.session("olga"), OPS, id, people.id()), groups);
  }

  private static LogCommand reply(String root, LogCommand message) {
    var thread = new ThreadRef(root, false);
    return message instanceof Mentioning outer
        ? new Mentioning(outer.mentions(), new InThread(thread, outer.message()).encoded())
        : new InThread(thread, message.encoded());
  }

  private LogCommand firing(String... alerts) {
    return alert("db", FIRING, alerts);
  }

  private LogCommand alert(String key, NamedThread.State state, String... alerts) {
    String id = people.id();
    var thread = new NamedThread(key, Optional.empty(), Optional.of(state), List.of(alerts), false);
    return mentioning(
        new PostByHook(
            "token",
            id,
            Optional.empty(),
            key + " is " + state,
            PostByHook.Delivery.of(id, key),
            Optional.empty(),
            Optional.empty(),
            Optional.of(thread)),
        "oncall");
  }

  private static LogCommand mentioning(LogCommand message, String... groups) {
    return new Mentioning(
        new Mentions(List.of(groups), List.of(), List.of(groups), List.of(), false),
        message.encoded());
  }
}
