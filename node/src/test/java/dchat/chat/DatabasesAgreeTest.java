package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.account.Account;
import dchat.chat.account.PeopleQueries;
import dchat.chat.account.PersonDetails;
import dchat.chat.account.PersonHistory;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.Conversation;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.Policy;
import dchat.chat.command.SessionRef;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventFeed;
import dchat.chat.event.PublicHistory;
import dchat.chat.event.StreamScope;
import dchat.chat.mail.DueQueries;
import dchat.chat.mail.MailAddresses;
import dchat.chat.message.ConversationHistory;
import dchat.chat.message.ConversationHistory.PageRequest;
import dchat.chat.paging.PageHistory;
import dchat.chat.paging.PageQueries;
import dchat.chat.push.NewsQueries;
import dchat.chat.push.PushHistory;
import dchat.chat.retention.Forecast;
import dchat.chat.retention.Retention;
import dchat.chat.search.SearchIndex;
import dchat.chat.search.SearchQuery;
import dchat.process.Await;
import dchat.storage.Postgres;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** SQLite and PostgreSQL hold the same tables and return the same results. */
@Tag("gate")
class DatabasesAgreeTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @TempDir Path folder;

  static LongStream seeds() {
    return Agreement.seeds(4);
  }

  @Tag("search")
  @ParameterizedTest
  @MethodSource("seeds")
  void the_same_log_gives_the_same_results_tables_and_query_results(long seed) throws Exception {
    compare(seed, log -> {});
  }

  static LongStream seedsWithPages() {
    return Agreement.seeds(1);
  }

  @Tag("search")
  @ParameterizedTest
  @MethodSource("seedsWithPages")
  void so_does_a_log_with_many_pages(long seed) throws Exception {
    assertThat(compare(seed, RandomLog::focusOnPages).pageStates).isNotEmpty();
  }

  private RandomLog compare(long seed, Consumer<RandomLog> focus) throws Exception {
    try (var sqlite = new ChatFixture(folder);
        var one = new ChatFixture(POSTGRES.emptyDatabase("kinds"));
        var other = new ChatFixture(POSTGRES.emptyDatabase("other"))) {
      RandomLog log = Agreement.check(seed, focus, sqlite, one, other);
      // A snapshot may have been the last step, and then both are complete.
      ChatFixture postgres =
          one.chat.lastAppliedIndex() > other.chat.lastAppliedIndex() ? one : other;
      assertThat(answers(postgres)).isEqualTo(answers(sqlite));
      return log;
    }
  }

  private static PersonHistory.Person account(long id, String name) {
    return new PersonHistory.Person(id, name, 0, OptionalLong.empty());
  }

  /** Returns the results of every query. */
  private static List<Object> answers(ChatFixture node) {
    PublicHistory chat = node.queries;
    var personal = new ConversationHistory(chat);
    var people = new PersonHistory(chat);
    List<Object> answers = new ArrayList<>();
    answers.add(chat.appliedIndex());
    answers.add(chat.snapshot(20, 5));
    answers.add(chat.page(chat.history(0), 10_000));
    answers.add(chat.eventsAfter(100, 50, OptionalLong.empty()));
    answers.add(chat.findAccepted("id7"));
    Policy brief = Policy.DEFAULT.with(Map.of(Retention.MESSAGES, "1d"));
    answers.add(new Forecast(chat).of(Policy.DEFAULT, brief, ChatFixture.T0 + 300_000).toList());
    var profiles = new PeopleQueries(chat);
    answers.add(profiles.groups());
    answers.add(profiles.statuses(ChatFixture.T0));
    var pages = new PageQueries(chat);
    answers.addAll(
        List.of(pages.groups(), pages.nextDue(100), pages.unanswered(), pages.unreached()));
    var push = new PushHistory(chat);
    answers.add(push.sender());
    answers.add(push.subscribers());
    var addresses = new MailAddresses(chat);
    var news = new NewsQueries(chat);
    answers.add(news.between(0, 400));
    news.between(300, 400).forEach(one -> answers.add(Set.copyOf(news.audienceOf(one))));
    news.between(0, 600).forEach(one -> answers.add(Set.copyOf(news.calledBy(one))));
    answers.add(push.before(10, ChatFixture.T0 + 300_000));
    for (String room : List.of("general", "room1", "nowhere")) {
      answers.add(
          PublicHistory.Range.ofRoom(node.chat.view(), room, 10)
              .map(range -> chat.page(range, 100)));
      answers.add(
          personal.page(
              OptionalLong.empty(),
              new Conversation.InRoom(room),
              new PageRequest(400, PageRequest.Direction.BEFORE, 10, "")));
      answers.add(
          personal.page(
              OptionalLong.empty(),
              new Conversation.InRoom(room),
              new PageRequest(100, PageRequest.Direction.AFTER, 10, "")));
    }
    List<Long> accounts = node.chat.accounts().beginningWith("").map(Account::id).limit(6).toList();
    for (long account : accounts) {
      String name = node.chat.accounts().withId(account).orElseThrow().name();
      answers.add(chat.password(account));
      answers.add(profiles.groupsOf(account));
      answers.add(personal.unread(account));
      answers.add(personal.unreadInJoined(account));
      answers.add(pages.open(account, false, Long.MAX_VALUE, 100));
      answers.add(pages.open(account, true, Long.MAX_VALUE, 100));
      answers.add(new PageHistory(chat).since(account, 0, Long.MAX_VALUE, 100));
      answers.add(pages.statuses(account, LongStream.range(1, 500).boxed().toList()));
      answers.add(push.devicesOf(account));
      answers.add(addresses.all(account));
      answers.add(addresses.unanswered(account));
      answers.add(addresses.isBot(account));
      answers.add(new DueQueries(chat).mailbox(DueQueries.Topic.MESSAGES, account).isPresent());
      news.between(300, 320).forEach(one -> answers.add(Set.copyOf(news.readersOf(one, account))));
      answers.add(personal.arrival(chat, account, 20, 5));
      var scope = StreamScope.joined(account, List.of("room1"));
      answers.add(personal.arrival(chat, scope, 20, 5));
      var feed = new EventFeed<>(chat, ChatFixture.AT_ONCE, EventFeed.Limits.DEFAULT, e -> e);
      answers.add(feed.poll(100, 200, scope).join());
      answers.add(personal.partner(account, name.toUpperCase(Locale.ROOT)));
      for (OptionalLong reader :
          List.of(
              OptionalLong.empty(),
              OptionalLong.of(accounts.getFirst()),
              OptionalLong.of(account))) {
        for (var person :
            List.of(account(account, name), PersonHistory.Person.guest("user" + account % 16))) {
          answers.add(people.writtenBy(person, reader, 0, 50));
          answers.add(
              Set.copyOf(people.reactionsOf(person, reader, Optional.empty(), 500).items()));
          answers.add(people.auditOf(person, reader, 0, 50));
          for (PersonDetails kind : PersonDetails.values()) {
            answers.add(people.details(kind, person, reader, 0, 50).toString());
          }
        }
      }
      answers.add(people.extentOf(account(account, name)));
      answers.add(people.extentOf(PersonHistory.Person.guest("user" + account % 16)));
      answers.add(people.former("USER" + account % 16));
      for (long after : List.of(0L, 200L, 500L)) {
        answers.add(chat.eventsAfter(after, 50, OptionalLong.of(account)));
      }
      for (long partner : accounts) {
        answers.add(
            personal.page(
                OptionalLong.of(account),
                new Conversation.With(partner, ""),
                new PageRequest(0, PageRequest.Direction.AFTER, 20, "")));
      }
    }
    return answers;
  }

  @Test
  void a_search_finds_the_same_messages() {
    try (var sqlite = new ChatFixture(folder);
        var postgres = new ChatFixture(POSTGRES.emptyDatabase("kinds"))) {
      for (ChatFixture node : List.of(sqlite, postgres)) {
        addMessages(node);
      }
      try (SearchIndex sqliteIndex = indexed(sqlite);
          SearchIndex postgresIndex = indexed(postgres)) {
        for (String query :
            List.of(
                "deploy",
                "DEPLOY",
                "dep",
                "d",
                "the deploy",
                "deploy the",
                "grusse",
                "GRÜSSE koln",
                "node-js",
                "node js",
                "ann@example.org",
                "example",
                "example.org/a/b",
                "大家",
                "大家好",
                "привет",
                "и\u0306",
                "ships\u0338",
                "ships \u0338",
                "\u0338 ships",
                "rock'n'roll",
                "' | ''",
                "a & b:*",
                "!deploy",
                "-well",
                "x".repeat(3000),
                "x".repeat(400),
                "2026",
                "20",
                "v1.2",
                "nothing",
                "cafe",
                "psst",
                "release",
                "relaese",
                "secret",
                "secrte")) {
          for (OptionalLong who :
              List.of(OptionalLong.empty(), OptionalLong.of(1), OptionalLong.of(2))) {
            for (Optional<String> room : List.of(Optional.<String>empty(), Optional.of("ops"))) {
              if (!new SearchQuery(query, ZonedDateTime.now(ZoneOffset.UTC)).isEmpty()) {
                assertThat(found(postgresIndex, query, who, room))
                    .as("%s by %s in %s", query, who, room)
                    .isEqualTo(found(sqliteIndex, query, who, room));
              }
            }
          }
        }
        assertThat(found(postgresIndex, "grUße koln", OptionalLong.empty(), Optional.empty()))
            .hasSize(1);
        assertThat(found(postgresIndex, "relaese", OptionalLong.of(1), Optional.empty())).isEmpty();
        assertThat(found(postgresIndex, "release", OptionalLong.of(1), Optional.empty()))
            .hasSize(1);
        assertThat(found(postgresIndex, "secret", OptionalLong.of(1), Optional.empty())).hasSize(1);
        assertThat(found(postgresIndex, "deploy", OptionalLong.of(1), Optional.empty())).hasSize(4);
        assertThat(found(postgresIndex, "deploy", OptionalLong.empty(), Optional.of("ops")))
            .hasSize(1);
      }
    }
  }

  @Test
  void a_message_too_large_to_index_does_not_hide_others() throws Exception {
    // A tsvector is limited to a megabyte.
    String tooMuch =
        IntStream.range(0, 200_000).mapToObj(i -> "word" + i).collect(Collectors.joining(" "));
    try (var postgres = new ChatFixture(POSTGRES.emptyDatabase("other"))) {
      postgres.commit(
          ChatFixture.say("1", "general", "before"),
          ChatFixture.say("2", "general", tooMuch),
          ChatFixture.say("3", "general", "after"));
      try (SearchIndex index = indexed(postgres)) {
        for (String word : List.of("before", "after")) {
          assertThat(found(index, word, OptionalLong.empty(), Optional.empty()))
              .as(word)
              .hasSize(1);
        }
      }
    }
  }

  private static List<ChatEvent> found(
      SearchIndex index, String words, OptionalLong account, Optional<String> room) {
    return index.search(new SearchIndex.Question(words, account, room, Long.MAX_VALUE), 10).items();
  }

  private static void addMessages(ChatFixture node) {
    node.commit(
        new AccountCommand.Register("r1", "eva", "phc"),
        new AccountCommand.Register("r2", "bob", "phc"),
        new AccountCommand.LogIn(
            "l1", 1, 1, "token1", false, 1_000_000, 1_000_000, Optional.empty()));
    SessionRef eva = new SessionRef(1, 3);
    node.commit(
        ChatFixture.add("a1", "ops"),
        ChatFixture.say("1", "general", "Grüße aus Köln, the deploy went well"),
        ChatFixture.say("2", "ops", "deploying node-js v1.2 again, see example.org/a/b"),
        ChatFixture.say("3", "general", "mail ann@example.org: 2026-11-21 isn't a date"),
        ChatFixture.say("4", "general", "大家好, hello everybody; привет, и\u0306 й"),
        ChatFixture.say("5", "general", "rock'n'roll a & b | !c 'quoted' \"twice\" ::: x*"),
        ChatFixture.say("6", "general", "x".repeat(3000)),
        ChatFixture.say("7", "general", "... --- ..."),
        ChatFixture.say("8", "general", "deploy Deploy DEPLOY café cafe\u0301"),
        ChatFixture.say("10", "general", "a stroke without a letter: ships \u0338 \u0903 sail"),
        new AsMember(eva, new ChatCommand.Chat("9", "eva", "deploy and regret", "general")),
        new MessageCommand.DeleteMessage(eva, "general", "9"),
        new MessageCommand.SendDirect("d1", eva, 2, "psst, the deploy went badly"),
        new MessageCommand.SendDirect("d2", eva, 2, "psst, forget it"),
        new MessageCommand.DeleteDirect(eva, 2, "d2"),
        new AsMember(eva, new ChatCommand.Chat("11", "eva", "the relaese is out", "general")),
        new MessageCommand.EditMessage(
            eva, new Conversation.InRoom("general"), "11", "the release is out"),
        new MessageCommand.SendDirect("d3", eva, 2, "a secrte"),
        new MessageCommand.EditMessage(eva, new Conversation.With(2, "bob"), "d3", "a secret"));
  }

  private static SearchIndex indexed(ChatFixture node) {
    Executor threads = ForkJoinPool.commonPool();
    var index = new SearchIndex(node.data(), node.queries, threads);
    Await.until(
        "everything is indexed",
        Duration.ofSeconds(30),
        () -> index.indexedIndex() == node.chat.lastAppliedIndex());
    return index;
  }
}
