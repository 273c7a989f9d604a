package dchat.chat.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.ThreadInvariants;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.FileCommand;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteDirect;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.MessageCommand.EditMessage;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Policy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.RetentionCommand.EraseGuest;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.command.ThreadRef;
import dchat.chat.snapshot.SnapshotRows;
import dchat.raft.log.LogEntry;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention and erasure in threads. A message's text is also its id. */
@Tag("gate")
class ErasedThreadsTest {
  private static final long HOUR = 60L * 60_000;
  private static final long DAY = 24 * HOUR;
  private static final List<String> MEMBERS = List.of("ann", "fred");

  /** Enough messages for three steps of erasure. */
  private static final int MANY = 2 * ErasureTables.EXPIRY_PART + 10;

  /** The room #ops, or the conversation of Ann and Fred. */
  enum Where {
    ROOM,
    DIRECT
  }

  private ChatFixture node;
  private People people;

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  @BeforeEach
  void open(@TempDir Path folder) throws SQLException {
    node = fixture(folder);
    people = new People(node);
    MEMBERS.forEach(people::join);
    people.accepted(people.create("ann", "ops"));
    cleanUp();
  }

  @AfterEach
  void close() {
    node.close();
  }

  @ParameterizedTest
  @EnumSource
  void a_root_stays_with_its_files_until_its_last_reply_has_expired(Where where)
      throws SQLException {
    keep("25d");
    var file = new SharedFile("f1", "plan.txt", "text/plain", 1, 0, 0);
    SessionRef ann = people.session("ann");
    people.accepted(new FileCommand.AddFile(ann, file));
    people.accepted(new FileCommand.AddFilePart(ann, "f1", 0, new byte[1]));
    people.accepted(
        new FileCommand.PostFiles(
            ann, "root", conversation(where, "ann"), List.of("f1"), "root", Optional.empty()));
    people.accepted(reply(where, "fred", "root", "early"));
    people.accepted(post(where, "ann", "plain"));
    passDays(20);
    people.accepted(reply(where, "fred", "root", "late"));

    passDays(10);
    assertThat(messages()).containsExactly("root", "late");
    assertThat(node.rows("chat_file WHERE message > 0")).hasSize(1);

    passDays(20);
    assertThat(messages()).isEmpty();
    assertEmpty("chat_file", "chat_thread", "chat_follower");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("heavy")
  void roots_that_stay_are_passed_once_and_do_not_block_what_is_behind_them(Where where)
      throws SQLException {
    keep("25d");
    many(i -> post(where, "ann", "root" + i));
    people.accepted(post(where, "ann", "behind"));
    passDays(20);
    people.accepted(post(where, "ann", "next"));
    passDays(2);
    many(i -> reply(where, "fred", "root" + i, "reply" + i));

    assertThat(passDays(8)).as("steps").isEqualTo(3);
    assertThat(messages()).hasSize(2 * MANY + 1).doesNotContain("behind");
    assertThat(passDays(15)).as("steps").isEqualTo(1);
    assertThat(messages()).hasSize(2 * MANY).doesNotContain("next");
    assertThat(passDays(2)).as("steps").isEqualTo(3);
    assertThat(messages()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void an_expired_root_loses_its_text_when_its_last_reply_is_deleted(Where where)
      throws SQLException {
    keep("25d");
    people.accepted(post(where, "ann", "root"));
    passDays(20);
    people.accepted(reply(where, "fred", "root", "reply"));
    passDays(10);
    people.accepted(delete(where, "fred", "reply"));

    keep("90d");
    cleanUp();
    assertThat(texts()).as("the period is longer now").containsExactly("root");

    keep("25d");
    passDays(2);
    assertThat(texts()).isEmpty();
    passDays(30);
    assertThat(messages()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void the_forecast_counts_what_a_shorter_period_then_erases(Where where) throws SQLException {
    for (String root : List.of("living", "ended", "emptied")) {
      people.accepted(post(where, "ann", root));
      people.accepted(reply(where, "fred", root, "old-" + root));
    }
    passDays(30);
    people.accepted(reply(where, "fred", "living", "new"));
    people.accepted(reply(where, "fred", "emptied", "deleted"));
    people.accepted(delete(where, "fred", "deleted"));
    Policy before = node.chat.view().moderation().policy();
    keep("25d");
    Policy after = node.chat.view().moderation().policy();

    assertThat(new Forecast(node.queries).of(before, after, people.now))
        .extracting(Forecast.Erasure::count)
        .containsExactly(5L);
    assertThat(texts()).hasSize(7);
    passDays(2);
    assertThat(texts()).containsExactly("living", "new");
  }

  @ParameterizedTest
  @EnumSource
  void an_erased_root_stays_as_a_deleted_message_while_others_have_replies_in_it(Where where)
      throws SQLException {
    people.accepted(post(where, "fred", "asked"));
    people.accepted(
        new EditMessage(people.session("fred"), conversation(where, "fred"), "asked", "fred asks"));
    people.accepted(reply(where, "ann", "asked", "answer"));
    people.accepted(reply(where, "fred", "asked", "thanks"));
    people.accepted(post(where, "fred", "notes"));
    people.accepted(reply(where, "fred", "notes", "adds"));
    people.accepted(post(where, "ann", "other"));
    people.accepted(reply(where, "fred", "other", "answers"));
    assertThat(node.rows("chat_follower WHERE last_reply > marker")).isNotEmpty();

    erase("fred");
    assertThat(messages()).containsExactly("-", "answer", "other");
    assertEmpty("chat_follower WHERE last_reply > marker");
    for (String table : SnapshotRows.TABLES) {
      assertThat(node.rows(table)).as(table).noneMatch(row -> row.contains("fred"));
    }

    people.join("olga");
    people.accepted(new SetRole(People.ADMINISTRATOR, people.account("olga"), Role.OWNER));
    erase("ann");
    assertThat(messages()).isEmpty();
    assertEmpty("chat_thread", "chat_follower");
  }

  @Test
  void the_same_holds_for_a_guest_and_an_earlier_reply_stays_unread() throws SQLException {
    people.accepted(post(Where.ROOM, "gus", "asked"));
    people.accepted(reply(Where.ROOM, "ann", "asked", "answer"));
    long unread = people.accepted(reply(Where.ROOM, "fred", "asked", "more"));
    people.accepted(reply(Where.ROOM, "gus", "asked", "thanks"));

    people.accepted(new EraseGuest(People.ADMINISTRATOR, "Gus"));
    cleanUp();

    assertThat(messages()).containsExactly("-", "answer", "more");
    assertThat(column("SELECT last_reply FROM chat_follower WHERE last_reply > marker"))
        .containsExactly("" + unread);
    assertThat(node.rows("chat_event")).noneMatch(row -> row.contains("gus"));
  }

  /** In a Turkish locale, I and i aren't the same letter. */
  @Test
  void a_guest_with_a_capital_i_is_erased_in_any_locale() throws SQLException {
    people.accepted(post(Where.ROOM, "Ingrid", "asked"));
    people.accepted(reply(Where.ROOM, "ann", "asked", "answer"));

    people.accepted(new EraseGuest(People.ADMINISTRATOR, "INGRID"));
    cleanUp();

    assertThat(messages()).containsExactly("-", "answer");
    assertThat(node.rows("chat_event")).noneMatch(row -> row.contains("Ingrid"));
  }

  @Test
  @Tag("heavy")
  void a_long_thread_of_an_erased_person_goes_in_parts() throws SQLException {
    people.accepted(post(Where.ROOM, "fred", "root"));
    many(i -> reply(Where.ROOM, "fred", "root", "reply" + i));

    assertThat(erase("fred")).as("steps").isEqualTo(Math.ceilDiv(MANY, ErasureTables.PART));
    assertThat(messages()).isEmpty();
  }

  @Test
  @Tag("heavy")
  void nothing_remains_of_the_threads_of_an_erased_room() throws SQLException {
    keep("25d");
    people.accepted(post(Where.ROOM, "ann", "long"));
    many(i -> post(Where.ROOM, "ann", "root" + i));
    passDays(20);
    many(i -> reply(Where.ROOM, "fred", "root" + i, "reply" + i));
    many(i -> reply(Where.ROOM, "fred", "long", "more" + i));
    passDays(10);
    assertThat(node.rows("chat_expiry")).hasSize(1);

    people.accepted(people.delete("ann", "ops"));
    passDays(40);
    assertThat(messages()).isEmpty();
    assertEmpty("chat_thread", "chat_follower", "chat_expiry");
  }

  /** A message of the model. It is its own root unless it is a reply. */
  private record Written(Where where, String author, String id, String root, int day) {}

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("heavy")
  void after_any_history_only_new_messages_and_their_roots_are_left(long seed) throws SQLException {
    var random = new Random(seed);
    List<Written> model = new ArrayList<>();
    keep("25d");
    for (int day = 0; day < 80; day += 10) {
      for (int i = 0; i < 15; i++) {
        act(random, model, day);
      }
      if (random.nextInt(3) == 0) {
        people.accepted(new EraseGuest(People.ADMINISTRATOR, "gus"));
        model.removeIf(one -> one.author().equals("gus"));
      }
      passDays(10);
      int oldest = day - 10;
      List<String> living =
          model.stream().filter(one -> one.day() >= oldest).map(Written::root).toList();
      model.removeIf(one -> one.day() < oldest && !living.contains(one.id()));
      assertThat(texts()).as("day %d", day).isEqualTo(model.stream().map(Written::id).toList());
    }
  }

  private void act(Random random, List<Written> model, int day) {
    Optional<Written> earlier =
        model.isEmpty() || random.nextInt(4) == 0
            ? Optional.empty()
            : Optional.of(model.get(random.nextInt(model.size())));
    Where where = earlier.map(Written::where).orElse(Where.values()[random.nextInt(2)]);
    if (earlier.isPresent() && !earlier.get().author().equals("gus") && random.nextInt(3) == 0) {
      people.accepted(delete(where, earlier.get().author(), earlier.get().id()));
      model.remove(earlier.get());
      return;
    }
    String author =
        where == Where.ROOM && random.nextInt(3) == 0 ? "gus" : MEMBERS.get(random.nextInt(2));
    String id = people.id();
    String root = earlier.map(Written::root).orElse(id);
    people.accepted(earlier.isPresent() ? reply(where, author, root, id) : post(where, author, id));
    model.add(new Written(where, author, id, root, day));
  }

  private Conversation conversation(Where where, String name) {
    return where == Where.ROOM
        ? new Conversation.InRoom("ops")
        : new Conversation.With(people.account(partner(name)), partner(name));
  }

  private static String partner(String name) {
    return name.equals("ann") ? "fred" : "ann";
  }

  private LogCommand post(Where where, String name, String text) {
    return where == Where.ROOM
        ? people.as(name, new ChatCommand.Chat(text, name, text, "ops"))
        : new SendDirect(text, people.session(name), people.account(partner(name)), text);
  }

  private LogCommand reply(Where where, String name, String root, String text) {
    return new InThread(new ThreadRef(root, false), post(where, name, text).encoded());
  }

  private LogCommand delete(Where where, String name, String id) {
    return where == Where.ROOM
        ? new DeleteMessage(people.session(name), "ops", id)
        : new DeleteDirect(people.session(name), people.account(partner(name)), id);
  }

  /** Applies {@link #MANY} commands in one transaction. */
  private void many(IntFunction<LogCommand> command) {
    long first = node.chat.lastAppliedIndex() + 1;
    List<LogEntry> entries =
        IntStream.range(0, MANY)
            .mapToObj(
                i ->
                    new LogEntry(
                        first + i,
                        1,
                        people.now,
                        LogEntry.Kind.COMMAND,
                        command.apply(i).encoded()))
            .toList();
    assertThat(node.apply(entries)).allMatch(ChatResult.Accepted.class::isInstance);
  }

  private void keep(String period) {
    people.accepted(new ChangePolicy(People.ADMINISTRATOR, Map.of("retention", period)));
  }

  private int erase(String name) throws SQLException {
    people.accepted(new EraseAccount(People.ADMINISTRATOR, people.account(name), true));
    return cleanUp();
  }

  /** Lets time pass, erases what is due, and returns the number of steps that this took. */
  private int passDays(int days) throws SQLException {
    people.now += days * DAY;
    // Erasure begins only after the time has lasted for an hour or two.
    int steps = cleanUp();
    for (int hour = 0; hour < 2; hour++) {
      people.now += HOUR;
      steps += cleanUp();
    }
    MEMBERS.forEach(name -> people.signIn(name, people.account(name)));
    return steps;
  }

  /** Returns the number of steps that have changed messages. */
  private int cleanUp() throws SQLException {
    int steps = 0;
    for (int command = 0; command < 50; command++) {
      List<List<String>> before = List.of(messages(), node.rows("chat_expiry"));
      if (people.apply(new CleanUp()) instanceof ChatResult.Accepted done && done.replayed()) {
        return steps;
      }
      ThreadInvariants.check(node);
      steps += before.equals(List.of(messages(), node.rows("chat_expiry"))) ? 0 : 1;
    }
    throw new AssertionError("the leader would propose clean-ups for ever");
  }

  /** Returns the texts of all messages, with a dash for each deleted one. */
  private List<String> messages() throws SQLException {
    return column(
        "SELECT coalesce(text, '-') FROM chat_event WHERE type = 'chat' ORDER BY log_index");
  }

  private List<String> texts() throws SQLException {
    return messages().stream().filter(text -> !text.equals("-")).toList();
  }

  private List<String> column(String query) throws SQLException {
    try (var sql = Statements.open(node.data().chat().reader())) {
      return sql.list(query, row -> row.getString(1));
    }
  }

  private void assertEmpty(String... tables) throws SQLException {
    for (String table : tables) {
      assertThat(node.rows(table)).as(table).isEmpty();
    }
  }
}
