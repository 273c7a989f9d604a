package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand;
import dchat.chat.command.RoomCommand;
import dchat.chat.snapshot.SnapshotRows;
import dchat.storage.SeparateConnection;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * People use a chat for months, and old messages are erased. Once that has begun, the tables must
 * not grow any more. What grows on purpose is listed here with its limit.
 */
@Tag("benchmark")
@Tag("extended")
@Tag("load")
class MonthsOfUseTest {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final int ACTIONS_PER_HOUR = Integer.getInteger("dchat.months.actions", 12);
  private static final int DAYS = 30;
  private static final String OWNER = "olga";

  private static final Set<String> GROWS_ON_PURPOSE =
      Set.of(
          // One row per command that has to be accepted only once: 70 bytes, for ever.
          "chat_accepted",
          // One row per person who ever registered. A deleted one keeps no name and no password.
          "chat_account",
          // Two rows per public room that ever existed: its creation and its deletion.
          "chat_event WHERE type LIKE 'room%'",
          // One row per action of a moderator or administrator, as a proof, for a year.
          "chat_audit",
          // The reported message, until a moderator closes the report. Here nobody does.
          "chat_report",
          "chat_reported",
          // A hash of each erased person's name, for 90 days, which is longer than this test.
          "chat_reserved_name");

  /** Random differences between two days. */
  private static final int ROWS_BY_CHANCE = 50;

  @TempDir Path folder;
  private final Random random = new Random(7);
  private final Deque<String> members = new ArrayDeque<>();
  private final Deque<String> rooms = new ArrayDeque<>(List.of("general"));
  private final Deque<String> messages = new ArrayDeque<>();
  private final Deque<String> directs = new ArrayDeque<>();
  private People people;
  private int accepted;
  private int names;

  @Test
  void after_the_first_month_only_what_is_kept_on_purpose_grows() throws Exception {
    try (var node = new ChatFixture(folder)) {
      people = new People(node);
      people.join(OWNER);
      people.accepted(
          new ModerationCommand.ChangePolicy(
              People.ADMINISTRATOR, Map.of("retention", "7d", "rooms.keep-deleted", "3d")));
      for (int i = 0; i < 12; i++) {
        join();
      }
      live(DAYS);
      Map<String, Long> before = rows(node);
      int acceptedBefore = accepted;
      live(DAYS);
      Map<String, Long> after = rows(node);
      System.out.println("rows after one month: " + before + "\nafter two months: " + after);

      assertThat(accepted - acceptedBefore).isGreaterThan(DAYS * 24 * ACTIONS_PER_HOUR / 2);
      List<String> growing = new ArrayList<>();
      after.forEach(
          (table, rows) -> {
            if (rows > before.get(table) * 6 / 5 + ROWS_BY_CHANCE) {
              growing.add(table);
            }
          });
      assertThat(growing).isSubsetOf(GROWS_ON_PURPOSE);
    }
  }

  private void live(int days) {
    for (int hour = 0; hour < days * 24; hour++) {
      for (int i = 0; i < ACTIONS_PER_HOUR; i++) {
        people.now += HOUR / ACTIONS_PER_HOUR;
        act();
      }
      while (people.apply(new RetentionCommand.CleanUp()) instanceof ChatResult.Accepted done
          && !done.replayed()) {
        // Each command erases a part.
      }
    }
  }

  private void act() {
    String who = any(members);
    // The last session has expired.
    people.signIn(who, people.account(who));
    String room = any(rooms);
    String message = any(messages);
    var inRoom = new Conversation.InRoom("general");
    switch (random.nextInt(40)) {
      case 0 -> {
        join();
        leave(members.removeFirst());
      }
      case 1 -> {
        String name = "room" + ++names;
        if (apply(people.create(who, name))) {
          rooms.add(name);
        }
      }
      case 2 -> {
        while (rooms.size() > 5) {
          String old = rooms.stream().skip(1).findFirst().orElseThrow();
          rooms.remove(old);
          people.signIn(OWNER, people.account(OWNER));
          apply(people.delete(OWNER, old));
        }
      }
      case 3 -> restrict(Restriction.Kind.MUTE, who, Optional.of(room));
      case 4 -> restrict(Restriction.Kind.BAN, any(members), Optional.of(room));
      case 5 -> apply(new AccountCommand.Invite(People.ADMINISTRATOR, people.id(), 3, HOUR));
      case 6 ->
          apply(
              new AccountCommand.AllowReset(
                  People.ADMINISTRATOR, people.account(who), "hash", HOUR));
      case 7 ->
          apply(
              new ModerationCommand.Report(
                  people.by(who), people.id(), "general", message, "spam"));
      case 8, 9 -> apply(new RoomCommand.SetTopic(people.id(), people.session(who), room, "topic"));
      case 10, 11 ->
          apply(new MessageCommand.EditMessage(people.session(who), inRoom, message, "better"));
      case 12, 13, 14 ->
          apply(new MessageCommand.React(people.session(who), inRoom, message, "👍", true));
      case 15 -> apply(new MessageCommand.DeleteMessage(people.session(who), "general", message));
      case 16, 17 -> {
        long read = people.node.chat.lastAppliedIndex();
        apply(
            new MessageCommand.MoveMarker(
                people.session(who), new Conversation.InRoom(room), read));
      }
      case 18, 19, 20, 21, 22 -> {
        String id = people.id();
        String to = any(members);
        if (apply(
            new MessageCommand.SendDirect(id, people.session(who), people.account(to), "hello"))) {
          directs.add(id);
        }
        apply(
            new MessageCommand.EditMessage(
                people.session(who),
                new Conversation.With(people.account(to), to),
                id,
                "hello again"));
      }
      default -> {
        var said =
            new ChatCommand.Chat(
                people.id(), who, "hello", random.nextInt(3) == 0 ? room : "general");
        if (apply(people.as(who, said)) && said.room().equals("general")) {
          messages.add(said.id());
        }
      }
    }
    if (messages.size() > 50) {
      messages.removeFirst();
    }
  }

  private void join() {
    String name = "member" + ++names;
    people.join(name);
    members.add(name);
  }

  private void leave(String name) {
    people.signIn(name, people.account(name));
    apply(
        names % 2 == 0
            ? new RetentionCommand.EraseAccount(People.ADMINISTRATOR, people.account(name), true)
            : new AccountCommand.DeleteAccount(people.session(name), people.account(name)));
  }

  private void restrict(Restriction.Kind kind, String who, Optional<String> room) {
    var subject = Restriction.Subject.account(people.account(who), who);
    apply(
        new ModerationCommand.Restrict(
            People.ADMINISTRATOR, people.id(), kind, subject, room, "", HOUR / 2));
  }

  private boolean apply(LogCommand command) {
    boolean isAccepted = people.apply(command) instanceof ChatResult.Accepted;
    accepted += isAccepted ? 1 : 0;
    return isAccepted;
  }

  private String any(Deque<String> some) {
    return some.stream().skip(random.nextInt(Math.max(1, some.size()))).findFirst().orElse("none");
  }

  /** Returns the number of rows in each of the chat's tables. */
  private static Map<String, Long> rows(ChatFixture node) throws SQLException {
    Map<String, Long> rows = new TreeMap<>();
    try (Connection connection = SeparateConnection.to(node.data().chat());
        Statement statement = connection.createStatement()) {
      List<String> tables = new ArrayList<>(SnapshotRows.TABLES);
      tables.remove("chat_event");
      tables.add("chat_event WHERE type LIKE 'room%'");
      tables.add("chat_event WHERE type NOT LIKE 'room%'");
      for (String table : tables) {
        try (ResultSet row = statement.executeQuery("SELECT count(*) FROM " + table)) {
          rows.put(table, row.getLong(1));
        }
      }
    }
    return rows;
  }
}
