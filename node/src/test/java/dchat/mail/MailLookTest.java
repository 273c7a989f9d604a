package dchat.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AttentionCommand;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.LogCommand;
import dchat.chat.command.PushCommand;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the CPU time of the leader's looks for mails, in a chat where nobody is connected and
 * nobody has ever read anything. A quarter each has a device, has muted everything, has quiet
 * hours, or gets mails.
 */
@Timeout(1_800)
@Tag("benchmark")
class MailLookTest {
  private static final boolean IS_FULL = Boolean.getBoolean("dchat.benchmark");
  private static final int PEOPLE = IS_FULL ? 2_000 : 40;
  private static final int MESSAGES = 500 * PEOPLE;

  /** Each writes to so many, and so has twice as many direct conversations. */
  private static final int PARTNERS = 10;

  /** Only one in so many messages is really posted, because a million would take minutes. */
  private static final int COPIES = 25;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final Random random = new Random(1);
  private MailedChat chat;
  private int mails;

  @Test
  void a_look_does_not_read_the_messages(@TempDir Path folder) throws SQLException {
    try (var opened = new MailedChat(folder)) {
      chat = opened;
      fill();
      chat.now += Duration.ofMinutes(15).toMillis();
      chat.elect(this::send, Set::of);
      System.out.printf("%d accounts, %d messages%n", PEOPLE, MESSAGES);
      measure("a new leader", 2, 60, 1);
      assertThat(mails).isEqualTo(PEOPLE / 4);
      measure("busy, each minute", 20, 60, 100);
      measure("busy, each second", 50, 1, 1);
      chat.elect(this::send, Set::of);
      measure("a new leader, warmed up", 2, 60, 1);
      measure("becoming idle", 30, 60, 0);
      measure("idle", 30, 60, 0);
      assertThat(mails).isEqualTo(PEOPLE / 4);
    }
  }

  private void fill() throws SQLException {
    List<String> names = IntStream.range(0, PEOPLE).mapToObj(MailLookTest::name).toList();
    names.forEach(chat::register);
    names.forEach(chat::giveAddress);
    long start = chat.index();
    write(MESSAGES / COPIES);
    copyMessagesAfter(start);
    for (int i = 0; i < PEOPLE; i += 4) {
      chat.accepted(
          new PushCommand.SetPush(chat.session(name(i)), List.of(), chat.id(), "key", "secret"));
      chat.accepted(
          new AttentionCommand.SetQuietHours(
              chat.session(name(i + 1)), "UTC", "mon-sun 22:00-08:00"));
      var muting = chat.session(name(i + 2));
      List<LogCommand> levels = new ArrayList<>();
      levels.add(new AttentionCommand.SetLevel(muting, MailedChat.GENERAL, "nothing"));
      for (int other = i + 2 - PARTNERS; other <= i + 2 + PARTNERS; other++) {
        levels.add(new AttentionCommand.SetLevel(muting, chat.with(name(other)), "muted"));
      }
      chat.applyAll(levels);
    }
  }

  private void copyMessagesAfter(long start) throws SQLException {
    long count = chat.index() - start;
    String shifts =
        "WITH RECURSIVE s(n) AS (SELECT %1$d UNION ALL SELECT n + %1$d FROM s WHERE n < %2$d) "
            .formatted(count, count * (COPIES - 1));
    String copied = " WHERE log_index BETWEEN %d AND %d".formatted(start + 1, chat.index());
    chat.node.sql(
        shifts
            + "INSERT INTO chat_event (log_index, type, id, author, conversation, text, at,"
            + " account) SELECT log_index + n, type, id, author, conversation, text, at, account"
            + " FROM s CROSS JOIN chat_event"
            + copied);
    chat.node.sql(
        shifts
            + "INSERT INTO chat_activity (account, message, conversation, cause, log_index,"
            + " is_read) SELECT account, message + n, conversation, cause, log_index + n, 0 FROM s"
            + " CROSS JOIN chat_activity"
            + copied);
    long added = count * (COPIES - 1);
    chat.node.sql(
        "UPDATE chat_conversation SET last_index = last_index + " + added + " WHERE id < 0");
    chat.node.sql("UPDATE chat_applied SET log_index = log_index + " + added);
    chat.node.reopen();
  }

  private void write(int count) {
    assertThat(chat.applyAll(Stream.generate(this::message).limit(count).toList()))
        .allMatch(Accepted.class::isInstance);
  }

  private LogCommand message() {
    int from = random.nextInt(PEOPLE);
    String to = name(from + 1 + random.nextInt(PARTNERS));
    return switch (random.nextInt(10)) {
      case 0 -> chat.naming(to, chat.post(chat.id(), name(from), "general"));
      case 1, 2, 3 -> chat.direct(chat.id(), name(from), to);
      default -> chat.post(chat.id(), name(from), "general");
    };
  }

  private void measure(String what, int looks, int pauseSeconds, int messagesEach) {
    var looking = new LongSummaryStatistics();
    var sending = new LongSummaryStatistics();
    for (int i = 0; i < looks; i++) {
      if (messagesEach > 0) {
        write(messagesEach);
      }
      chat.now += pauseSeconds * 1_000L;
      looking.accept(nanos(chat::look));
      sending.accept(nanos(chat::runTasks));
    }
    System.out.printf(
        "  %-26s look: mean %6.1f ms, longest %6.1f ms; single accounts: mean %7.1f ms%n",
        what, looking.getAverage() / 1e6, looking.getMax() / 1e6, sending.getAverage() / 1e6);
  }

  private static long nanos(Runnable work) {
    long start = THREADS.getCurrentThreadCpuTime();
    work.run();
    return THREADS.getCurrentThreadCpuTime() - start;
  }

  private Mailer.Result send(Mailer.Mail mail) {
    mails++;
    return new Mailer.Result.Sent("250");
  }

  private static String name(int number) {
    return "user" + Math.floorMod(number, PEOPLE);
  }
}
