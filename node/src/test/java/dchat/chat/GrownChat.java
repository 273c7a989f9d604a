package dchat.chat;

import static dchat.chat.People.ADMINISTRATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.InThread;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.command.ThreadRef;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.raft.log.LogEntry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Fills a chat with a year of use. Size 1 is a usual chat: 200 accounts, 100 rooms, 146,000
 * messages, and 200 webhooks and invitations. Everybody is in all rooms.
 *
 * <p>The names are those of {@code calls.txt}. olga owns the chat. rita has written a tenth of the
 * messages, and owns {@code ops}, which has a seventh of them and the thread {@code long}. bob has
 * never read anything, and half of the people have written to him.
 */
public final class GrownChat {
  /** Matches the names of the webhooks, and of all but those four people. */
  static final Predicate<String> OTHERS = Pattern.compile("(member|ci)\\d+").asMatchPredicate();

  private static final List<String> NAMED = List.of("olga", "mona", "rita", "bob");
  private static final int RITA = NAMED.indexOf("rita");
  private static final int BOB = NAMED.indexOf("bob");
  private static final long YEAR = Duration.ofDays(365).toMillis();
  private static final int BATCH = 1_000;

  /** The rules would need minutes for these rows. */
  private static final String MESSAGES =
      """
      WITH RECURSIVE counted(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM counted WHERE i < %1$d),
        people AS (SELECT row_number() OVER (ORDER BY id) - 1 AS n, id, name FROM chat_account),
        rooms AS (SELECT row_number() OVER (ORDER BY id) - 2 AS n, id FROM chat_conversation)
      INSERT INTO chat_event (log_index, type, id, author, conversation, text, at, account)
      SELECT %2$d + i, 'chat', 'old' || i, people.name, rooms.id,
        'please have a look at ticket ' || i %% 5000, %3$d + i * %4$d, people.id
      FROM counted
        CROSS JOIN people ON people.n = iif(i %% 10 = 0, %7$d, i * 2654435761 / 4096 %% %5$d)
        CROSS JOIN rooms ON rooms.n = iif(i %% 7 = 0, 0, i * 40503 / 64 %% %6$d)
      """;

  private final ChatFixture node;
  private final double size;
  private final Random random = new Random(1);
  private final List<SessionRef> sessions = new ArrayList<>();
  private final List<LogEntry> waiting = new ArrayList<>();
  private long nowMillis = ChatFixture.T0 - YEAR;
  private int ids;

  private GrownChat(ChatFixture node, double size) {
    this.node = node;
    this.size = size;
  }

  /** Fills an empty chat on SQLite. */
  public static void fill(ChatFixture node, double size) throws SQLException {
    var chat = new GrownChat(node, size);
    chat.addPeopleAndRooms();
    chat.addOldMessages();
    chat.addRecentMessages();
    chat.addAdministration();
    chat.flush();
  }

  private int count(int usual) {
    return (int) (usual * size);
  }

  private int people() {
    return count(200);
  }

  /** {@code calls.txt} allows 1,000 rooms, and creates a few. */
  private int rooms() {
    return count(99);
  }

  private static String name(int person) {
    return person < NAMED.size() ? NAMED.get(person) : "member" + person;
  }

  private static String room(int number) {
    return number == 0 ? "ops" : "area" + number;
  }

  private void addPeopleAndRooms() {
    add(new ModerationCommand.FoundPolicy(Map.of("rooms.max", "9999")));
    for (int person = 0; person < people(); person++) {
      long account = add(new AccountCommand.Register(id(), name(person), "phc"));
      sessions.add(signIn(account));
      if (person % 5 > 0) {
        signIn(account);
      }
    }
    for (int room = 0; room < rooms(); room++) {
      int owner = room == 0 ? RITA : NAMED.size() + room;
      add(
          new AsMember(
              sessions.get(owner), new ChatCommand.RoomAdd(id(), name(owner), room(room))));
    }
  }

  private SessionRef signIn(long account) {
    var logIn =
        new AccountCommand.LogIn(
            id(), account, account, id(), false, 2 * YEAR, 2 * YEAR, Optional.empty());
    return new SessionRef(account, add(new AccountCommand.SignIn(logIn, "laptop", "10.0.0.2")));
  }

  private void addOldMessages() throws SQLException {
    flush();
    long last = node.chat.lastAppliedIndex();
    int messages = count(144_000);
    node.sql(
        MESSAGES.formatted(messages, last, nowMillis, YEAR / messages, people(), rooms(), RITA));
    node.sql(
        "INSERT INTO chat_accepted SELECT id, log_index, zeroblob(16) FROM chat_event"
            + " WHERE id LIKE 'old%' ORDER BY id");
    node.sql("UPDATE chat_applied SET log_index = log_index + " + messages);
    node.reopen();
    nowMillis = ChatFixture.T0;
  }

  private void addRecentMessages() {
    SessionRef bob = sessions.get(BOB);
    add(post(RITA, "long", 0, "What went wrong?"));
    for (int i = 0; i < count(1_000); i++) {
      add(new InThread(new ThreadRef("long", false), post(anybody(), id(), 0, "This").encoded()));
    }
    for (int i = 0; i < count(900); i++) {
      SessionRef from = sessions.get(NAMED.size() + i % (people() / 2));
      add(new MessageCommand.SendDirect(id(), from, bob.account(), "Lunch?"));
    }
    var mention = new Mentions(List.of("bob"), List.of(bob.account()), List.of(), List.of(), false);
    for (int room = 0; room < count(49); room++) {
      String id = id();
      add(new Mentioning(mention, post(RITA, id, room, "@bob look").encoded()));
      var where = new Conversation.InRoom(room(room));
      add(new AttentionCommand.SetReminder(bob, where, id, nowMillis + YEAR / 2));
    }
    for (int person = NAMED.size(); person < people(); person++) {
      for (int i = 0; i < 20; i++) {
        var where = new Conversation.InRoom(room(i == 0 ? 0 : random.nextInt(rooms())));
        add(new MessageCommand.MoveMarker(sessions.get(person), where, Long.MAX_VALUE));
      }
    }
  }

  private void addAdministration() {
    List<Long> half = sessions.stream().limit(people() / 2).map(SessionRef::account).toList();
    add(new PeopleCommand.SetGroup(ADMINISTRATOR, "staff", half));
    for (int i = 0; i < count(200); i++) {
      Optional<AddHook.Target> target =
          Optional.of(new AddHook.Target("https://help.example.org", "!ci"))
              .filter(any -> random.nextInt(10) == 0);
      add(new AddHook(ADMINISTRATOR, id(), "ci" + i, room(i % rooms()), id(), target));
      add(new AccountCommand.Invite(ADMINISTRATOR, id(), 1, YEAR));
    }
    IntStream.range(0, count(500))
        .forEach(i -> add(new ModerationCommand.Note(ADMINISTRATOR, "backup", "node0")));
  }

  private int anybody() {
    return random.nextInt(NAMED.size(), people());
  }

  private LogCommand post(int person, String id, int room, String text) {
    return new AsMember(
        sessions.get(person), new ChatCommand.Chat(id, name(person), text, room(room)));
  }

  private String id() {
    return "grown" + ++ids;
  }

  /** Returns the command's log index. */
  private long add(LogCommand command) {
    long index = node.chat.lastAppliedIndex() + waiting.size() + 1;
    waiting.add(new LogEntry(index, 1, nowMillis, LogEntry.Kind.COMMAND, command.encoded()));
    if (waiting.size() == BATCH) {
      flush();
    }
    return index;
  }

  private void flush() {
    assertThat(node.apply(waiting)).filteredOn(ChatResult.Rejected.class::isInstance).isEmpty();
    waiting.clear();
    node.events.clear();
    node.chatEvents.clear();
  }
}
