package dchat.mail;

import static dchat.mail.MailedChat.GENERAL;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.InThread;
import dchat.chat.command.MailCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.PagingCommand;
import dchat.chat.command.ThreadRef;
import dchat.chat.mail.LastAddress;
import dchat.chat.mail.MailAddress;
import dchat.mail.Mailer.Mail;
import dchat.mail.Mailer.Result;
import dchat.service.MailOutcomes;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts of mails, and the cases that {@link MailPromiseTest} doesn't search. */
class OutboxTest {
  private static final int HOUR = 60;
  private static final int DAY = 24 * HOUR;

  private final List<Mail> sent = new ArrayList<>();
  private final Set<Long> connected = new HashSet<>();
  private Function<Mail, Result> server = mail -> new Result.Sent("250");
  private MailedChat chat;

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  @BeforeEach
  void open(@TempDir Path folder) {
    chat = new MailedChat(folder, fixture(folder));
    List.of("ann", "bob", "carl").forEach(chat::register);
    chat.giveAddress("bob");
    chat.elect(this::send, () -> Set.copyOf(connected));
  }

  @AfterEach
  void close() {
    chat.close();
  }

  @Test
  void a_mail_says_who_wrote_where_and_how_much() throws SQLException {
    chat.node.sql(
        "INSERT INTO chat_display_name VALUES (%d, 'Анна 李')".formatted(chat.account("ann")));
    long mention = mention("ann");
    mention("carl");
    long direct = chat.accepted(chat.direct(chat.id(), "ann", "bob"));
    chat.accepted(chat.post(chat.id(), "ann", "general"));
    assertThat(pass(14)).isEmpty();

    Mail mail = pass(1).getFirst();
    assertThat(mail.subject()).isEqualTo("3 unread messages from Анна 李 (ann) and carl");
    assertThat(mail.text())
        .isEqualTo(
            """
            You have 3 unread messages on chat.example.org.

            2 messages in #general from Анна 李 (ann) and carl:
            https://chat.example.org/#/message/%d

            1 direct message from Анна 李 (ann):
            https://chat.example.org/#/message/%d

            --\s
            This e-mail is for the account bob. Replies don't reach the chat.
            To stop these e-mails: %s
            """
                .formatted(mention, direct, mail.stopLink().orElseThrow()));
    assertThat(pass(2 * DAY)).isEmpty();
  }

  @Test
  void a_mail_about_many_conversations_stays_short() {
    for (int i = 0; i < 12; i++) {
      chat.register("user" + i);
      chat.accepted(chat.direct(chat.id(), "user" + i, "bob"));
    }
    Mail mail = pass(15).getFirst();
    assertThat(mail.subject()).isEqualTo("12 unread messages from user0, user1 and 10 others");
    assertThat(mail.text()).contains("user9", "2 other conversations").doesNotContain("user10");
  }

  @Test
  void imports_and_here_cause_no_mail() throws SQLException {
    long imported = chat.accepted(chat.direct(chat.id(), "ann", "bob"));
    chat.node.sql("INSERT INTO chat_mark VALUES ('imported', %1$d, %1$d)".formatted(imported));
    var here =
        new Mentions(List.of("here"), List.of(), List.of(), List.of(chat.account("bob")), false);
    chat.accepted(new Mentioning(here, chat.post(chat.id(), "ann", "general").encoded()));
    assertThat(chat.node.rows("chat_activity")).hasSize(1);
    assertThat(pass(HOUR)).isEmpty();
  }

  @Test
  void somebody_whom_single_sign_on_refuses_gets_none() throws SQLException {
    chat.node.sql(
        "INSERT INTO chat_sso_link VALUES (%d, 'i', 's', '', '', 1, 1, 1, '')"
            .formatted(chat.account("bob")));
    mention("ann");
    assertThat(pass(HOUR)).isEmpty();
  }

  @Test
  void a_connection_that_breaks_for_a_moment_causes_no_mail() {
    connected.add(chat.account("bob"));
    mention("ann");
    assertThat(pass(HOUR)).isEmpty();
    connected.clear();
    assertThat(pass(1)).isEmpty();
    assertThat(pass(1)).hasSize(1);
  }

  @Test
  void a_room_may_break_through_quiet_hours() {
    chat.accepted(
        new AttentionCommand.SetQuietHours(chat.session("bob"), "UTC", "mon-sun 22:00-08:00"));
    chat.accepted(new AttentionCommand.BreakThrough(chat.session("bob"), GENERAL, true));
    chat.accepted(chat.direct(chat.id(), "ann", "bob"));
    assertThat(pass(HOUR)).isEmpty();
    mention("ann");
    assertThat(pass(16)).extracting(Mail::subject).containsExactly("2 unread messages from ann");
  }

  @Test
  void reading_a_thread_ends_the_wait_for_the_next_mail() {
    chat.accepted(chat.post("root", "bob", "general"));
    for (int round = 0; round < 2; round++) {
      long reply =
          chat.accepted(
              new InThread(
                  new ThreadRef("root", false), chat.post(chat.id(), "ann", "general").encoded()));
      assertThat(pass(20)).hasSize(1);
      chat.accepted(
          new AttentionCommand.ReadThread(chat.session("bob"), GENERAL, "root", reply, reply));
    }
  }

  @Test
  void what_others_do_does_not_end_the_wait_for_the_next_mail() {
    chat.putOnCall(List.of("bob", "carl"));
    long page = chat.accepted(chat.naming("oncall", chat.post(chat.id(), "ann", "general")));
    assertThat(pass(20)).hasSize(1);
    chat.accepted(new PagingCommand.TakePages(chat.by("carl"), List.of(page)));
    mention("ann");
    assertThat(pass(HOUR)).isEmpty();
  }

  @Test
  void a_leader_whose_clock_was_a_year_ahead_delays_nothing() {
    chat.now += Duration.ofDays(365).toMillis();
    mention("ann");
    assertThat(pass(20)).hasSize(1);
    mention("ann");
    chat.now -= Duration.ofDays(365).toMillis();
    chat.elect(this::send, Set::of);
    assertThat(pass(2)).hasSize(1);
  }

  @Test
  void a_page_counts_as_one_mention_and_its_rounds_as_none() {
    chat.giveAddress("carl");
    chat.putOnCall(List.of("bob", "carl"));
    long page = chat.accepted(chat.naming("oncall", chat.post(chat.id(), "ann", "general")));
    chat.accepted(chat.read("carl", GENERAL));
    for (int round = 0; round < 4; round++) {
      assertThat(pass(3)).isEmpty();
      chat.accepted(new PagingCommand.AdvancePage(page));
    }
    assertThat(pass(HOUR))
        .extracting(mail -> mail.to() + ": " + mail.subject())
        .containsExactly("bob@example.org: 1 unread message from ann");
  }

  @Test
  void a_mail_outlasts_a_server_that_is_down_for_two_days_and_the_owners_are_warned() {
    server = mail -> new Result.Failed("no connection");
    mention("ann");
    pass(20);
    assertThat(chat.outcomes.warning()).isEmpty();
    pass(2 * DAY);
    assertThat(chat.outcomes.warning()).isPresent();
    assertThat(chat.outcomes.total(MailOutcomes.Kind.FAILED)).isLessThan(40);

    server = mail -> new Result.Sent("250");
    assertThat(pass(4 * HOUR)).hasSize(1);
    assertThat(chat.outcomes.warning()).isEmpty();
  }

  @Test
  void a_server_that_fails_gets_few_attempts_however_many_mails_are_due() {
    int people = 3 * Outbox.MAX_FAILURES;
    for (int i = 1; i < people; i++) {
      chat.register("user" + i);
      chat.giveAddress("user" + i);
    }
    server = mail -> new Result.Deferred("452 too many mails");
    chat.accepted(chat.naming("channel", chat.post(chat.id(), "ann", "general")));
    pass(15);
    assertThat(chat.outcomes.total(MailOutcomes.Kind.FAILED))
        .isBetween(1L, (long) Outbox.MAX_FAILURES + Outbox.MAX_AT_ONCE);

    server =
        mail ->
            mail.to().startsWith("user29") ? new Result.Sent("250") : new Result.Deferred("450");
    assertThat(pass(3)).as("failing addresses starve no other").hasSize(1);
    server = mail -> new Result.Sent("250");
    assertThat(pass(5)).hasSize(people - 1);
  }

  @Test
  void a_mistyped_address_is_tried_for_a_day_and_warns_nobody() {
    server = mail -> new Result.Deferred("450 4.1.2 domain not found");
    chat.accepted(new MailCommand.SetAddress(chat.session("carl"), "carl@example.invalid", "s"));
    pass(DAY);
    long attempts = chat.outcomes.total(MailOutcomes.Kind.FAILED);
    assertThat(attempts).isGreaterThan(10);
    assertThat(chat.outcomes.warning()).isEmpty();
    pass(DAY);
    assertThat(chat.outcomes.total(MailOutcomes.Kind.FAILED)).isEqualTo(attempts);
    assertThat(address("carl").isUndelivered(chat.now)).isTrue();
  }

  @Test
  void a_wrong_password_is_tried_a_few_times_and_then_everybody_gets_their_mail() {
    for (int i = 1; i < 12; i++) {
      chat.register("user" + i);
      chat.giveAddress("user" + i);
    }
    server = mail -> new Result.Failed("535 wrong password");
    chat.accepted(chat.naming("channel", chat.post(chat.id(), "ann", "general")));
    pass(15 + 10);
    assertThat(chat.outcomes.total(MailOutcomes.Kind.FAILED)).isBetween(2L, 5L);
    pass(HOUR);
    assertThat(chat.outcomes.warning()).isPresent();

    server = mail -> new Result.Sent("250");
    assertThat(pass(HOUR)).extracting(Mail::to).hasSize(12).doesNotHaveDuplicates();
  }

  @Test
  void a_full_mailbox_ends_one_mail_and_is_no_outage() {
    server = mail -> new Result.Refused("552 5.2.2 full");
    for (int mails = 1; mails <= 3; mails++) {
      mention("ann");
      pass(6 * HOUR);
      assertThat(chat.outcomes.total(MailOutcomes.Kind.FAILED)).isEqualTo(mails);
    }
    assertThat(address("bob").hasBounced()).isTrue();

    server = mail -> new Result.Sent("250");
    mention("ann");
    assertThat(pass(20)).hasSize(1);
    assertThat(address("bob").hasBounced()).isFalse();
  }

  @Test
  void a_recipient_that_is_always_deferred_is_given_up_and_warns_nobody() {
    server = mail -> new Result.Deferred("452 4.2.2 over quota");
    mention("ann");
    pass(DAY);
    assertThat(chat.outcomes.warning()).isEmpty();
    pass(3 * DAY);
    long attempts = chat.outcomes.total(MailOutcomes.Kind.FAILED);
    pass(DAY);
    assertThat(chat.outcomes.total(MailOutcomes.Kind.FAILED)).isEqualTo(attempts);
    assertThat(address("bob").hasBounced()).isTrue();
  }

  @Test
  void a_refused_sender_is_retried_and_the_owners_are_warned() {
    server = mail -> new Result.SenderRefused("553 5.7.1 Sender address rejected");
    mention("ann");
    pass(2 * DAY);
    assertThat(chat.outcomes.warning()).isPresent();

    server = mail -> new Result.Sent("250");
    assertThat(pass(4 * HOUR)).hasSize(1);
  }

  @Test
  void a_relay_that_refuses_everybody_is_an_outage() {
    chat.giveAddress("carl");
    server = mail -> new Result.Refused("554 5.7.1 Relay access denied");
    mention("ann");
    pass(HOUR);
    chat.accepted(chat.direct(chat.id(), "ann", "carl"));
    pass(HOUR);
    assertThat(chat.outcomes.warning()).isPresent();
  }

  @Test
  void a_server_that_never_confirms_gets_a_mail_twice_at_most() {
    server = mail -> new Result.Unanswered("Read timed out");
    mention("ann");
    pass(DAY);
    assertThat(chat.outcomes.total(MailOutcomes.Kind.FAILED)).isEqualTo(2);
  }

  @Test
  void the_confirmed_address_gets_mail_while_a_mistyped_one_waits() {
    server =
        mail -> mail.to().startsWith("bob@") ? new Result.Sent("250") : new Result.Refused("554");
    chat.accepted(new MailCommand.SetAddress(chat.session("bob"), "bbo@example.org", "s"));
    mention("ann");
    assertThat(pass(20)).extracting(Mail::to).containsExactly("bob@example.org");
    assertThat(address("bob").isUndelivered(chat.now)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "IT: sign in again at https://sso.example.net/x, ann",
    "sso.example.net, ann",
    "sso。example。net, ann",
    "Ann B. Lee-Smith, Ann B. Lee-Smith (ann)"
  })
  void a_display_name_brings_no_link(String name, String shown) throws SQLException {
    chat.node.sql(
        "INSERT INTO chat_display_name VALUES (%d, '%s')".formatted(chat.account("ann"), name));
    mention("ann");
    Mail mail = pass(20).getFirst();
    assertThat(mail.subject()).isEqualTo("1 unread message from " + shown);
    assertThat(mail.text()).contains(" from " + shown + ":");
  }

  @Test
  void an_address_that_does_not_exist_is_switched_off() {
    server = mail -> new Result.NoSuchAddress("550 5.1.1");
    mention("ann");
    pass(HOUR);
    assertThat(LastAddress.of(chat.node.queries, chat.account("bob")).map(MailAddress::status))
        .contains(MailAddress.Status.REFUSED);
    assertThat(chat.outcomes.total(MailOutcomes.Kind.REFUSED)).isEqualTo(1);
  }

  @Test
  void a_slow_address_delays_no_other_and_slow_mails_delay_no_confirmation() {
    for (int i = 0; i < 2 * Outbox.MAX_AT_ONCE; i++) {
      chat.register("user" + i);
      chat.giveAddress("user" + i);
    }
    chat.accepted(chat.naming("channel", chat.post(chat.id(), "ann", "general")));
    pass(1);
    chat.now += Duration.ofMinutes(15).toMillis();
    chat.look();
    List<Runnable> hanging = List.copyOf(chat.tasks);
    chat.tasks.clear();

    chat.accepted(new MailCommand.SetAddress(chat.session("carl"), "carl@example.org", "s"));
    assertThat(pass(1)).extracting(Mail::to).containsExactly("carl@example.org");
    hanging.stream().skip(1).forEach(Runnable::run);
    assertThat(pass(5))
        .extracting(Mail::to)
        .hasSize(2 * Outbox.MAX_AT_ONCE - hanging.size() + 1)
        .doesNotContain("bob@example.org");
  }

  @Test
  void an_idle_chat_runs_no_query() throws SQLException {
    chat.giveAddress("carl");
    chat.accepted(chat.direct(chat.id(), "ann", "carl"));
    chat.accepted(new AttentionCommand.SetLevel(chat.session("carl"), chat.with("ann"), "nothing"));
    mention("ann");
    assertThat(pass(20)).hasSize(1);
    mention("ann");
    pass(20);

    chat.node.sql("ALTER TABLE chat_mail RENAME TO gone");
    try {
      assertThat(pass(10 * HOUR)).isEmpty();
    } finally {
      chat.node.sql("ALTER TABLE gone RENAME TO chat_mail");
    }
  }

  private MailAddress address(String name) {
    return LastAddress.of(chat.node.queries, chat.account(name)).orElseThrow();
  }

  private long mention(String author) {
    return chat.accepted(chat.naming("bob", chat.post(chat.id(), author, "general")));
  }

  private Result send(Mail mail) {
    Result result = server.apply(mail);
    if (result instanceof Result.Sent) {
      sent.add(mail);
    }
    return result;
  }

  /** Returns the mails that the server accepts within these minutes. */
  private List<Mail> pass(int minutes) {
    sent.clear();
    for (int i = 0; i < minutes; i++) {
      chat.now += Duration.ofMinutes(1).toMillis();
      chat.look();
      chat.runTasks();
      chat.look();
    }
    return List.copyOf(sent);
  }
}
