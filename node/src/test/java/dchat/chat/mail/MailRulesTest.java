package dchat.chat.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.MailCommand.ConfirmAddress;
import dchat.chat.command.MailCommand.Kind;
import dchat.chat.command.MailCommand.Outcome;
import dchat.chat.command.MailCommand.RecordMail;
import dchat.chat.command.MailCommand.RemoveAddress;
import dchat.chat.command.MailCommand.SetAddress;
import dchat.chat.command.MailCommand.StopMail;
import dchat.chat.mail.MailAddress.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to an account's address, and how many confirmations it can cause. */
class MailRulesTest {
  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder.resolve("node"));
    people = new People(node);
    people.join("olga");
    people.join("bob");
  }

  @AfterEach
  void close() {
    node.close();
  }

  private SetAddress set(String name, String address) {
    return new SetAddress(people.session(name), address, people.id());
  }

  private MailAddress of(String name) {
    return LastAddress.of(node.queries, people.account(name)).orElseThrow();
  }

  private void record(long since, Kind kind, long index) {
    people.accepted(
        new RecordMail(List.of(new Outcome(people.account("bob"), since, kind, index))));
  }

  @Test
  void a_confirmed_address_gets_mail_only_about_what_follows() {
    long since = people.accepted(set("bob", "bob@example.org"));
    assertThat(of("bob").toConfirm()).isTrue();
    record(since, Kind.CONFIRMATION, 0);
    assertThat(of("bob").toConfirm()).isFalse();
    assertThat(of("bob").status()).isEqualTo(Status.UNCONFIRMED);

    long index = people.accepted(new ConfirmAddress(people.account("bob"), since));
    MailAddress confirmed = of("bob");
    assertThat(confirmed.mailedIndex()).isEqualTo(index);

    people.accepted(new ConfirmAddress(people.account("bob"), since));
    people.accepted(set("bob", "Bob@example.org"));
    record(since, Kind.MESSAGES, index - 1);
    assertThat(of("bob")).isEqualTo(confirmed).matches(to -> to.status() == Status.CONFIRMED);
  }

  @Test
  void a_repeated_record_keeps_the_time_of_the_mail() {
    long since = people.accepted(set("bob", "bob@example.org"));
    long index = people.accepted(new ConfirmAddress(people.account("bob"), since)) + 1;
    record(since, Kind.MESSAGES, index);
    MailAddress mailed = of("bob");
    assertThat(mailed.mailedAtMillis()).isPositive();

    people.now += 1_000;
    record(since, Kind.MESSAGES, index);

    assertThat(of("bob")).isEqualTo(mailed);
  }

  @Test
  void nothing_about_a_former_address_changes_the_new_one() {
    long since = people.accepted(set("bob", "old@example.org"));
    people.accepted(set("bob", "new@example.org"));
    MailAddress before = of("bob");

    record(since, Kind.REFUSED, 0);
    record(since, Kind.CONFIRMATION, 0);
    people.apply(new ConfirmAddress(before.account(), since));
    people.apply(new StopMail(before.account(), since));

    assertThat(of("bob")).isEqualTo(before);
  }

  @Test
  void a_refused_address_can_be_tried_again() {
    long since = people.accepted(set("bob", "bob@example.org"));
    record(since, Kind.REFUSED, 0);
    assertThat(of("bob").status()).isEqualTo(Status.REFUSED);
    assertThat(of("bob").toConfirm()).isFalse();

    people.accepted(set("bob", "bob@example.org"));

    assertThat(of("bob").toConfirm()).isTrue();
  }

  @Test
  void an_account_gets_five_confirmations_a_day_even_if_it_removes_its_address() {
    for (int i = 0; i < Confirmations.PER_ACCOUNT; i++) {
      people.accepted(set("bob", i + "@example.org"));
      people.accepted(new RemoveAddress(people.session("bob")));
    }
    assertThat(people.apply(set("bob", "bob@example.org")))
        .isEqualTo(new Rejected(Reason.TOO_MANY_CONFIRMATIONS));

    people.now += Duration.ofHours(25).toMillis();
    people.accepted(
        new SetAddress(people.signIn("bob", people.account("bob")), "bob@example.org", "s"));
  }

  @Test
  void stopping_an_earlier_confirmation_stops_a_waiting_one_to_the_same_address() {
    long first = people.accepted(set("bob", "stranger@example.org"));
    people.accepted(set("bob", "other@example.org"));
    people.accepted(set("bob", "stranger@example.org"));

    people.accepted(new StopMail(people.account("bob"), first));

    assertThat(of("bob").toConfirm()).isFalse();
  }

  @Test
  void a_late_stop_holds_too() {
    long since = people.accepted(set("bob", "stranger@example.org"));
    people.now += Duration.ofDays(31).toMillis();
    people.accepted(new StopMail(people.account("bob"), since));

    var again =
        new SetAddress(people.signIn("bob", people.account("bob")), "stranger@example.org", "s");
    assertThat(people.apply(again)).isEqualTo(new Rejected(Reason.CONFIRMATIONS_STOPPED));
  }

  @Test
  void a_secret_has_a_limited_length() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new SetAddress(people.session("bob"), "bob@example.org", "s".repeat(255)));
  }

  @Test
  void a_mailbox_gets_six_confirmations_a_day_and_nobody_learns_of_the_others() {
    for (int i = 0; i < Confirmations.PER_ACCOUNT; i++) {
      people.accepted(set("bob", "Some.One+" + i + "@example.org"));
    }
    people.accepted(set("olga", "someone@example.org"));
    assertThat(of("olga").toConfirm()).as("one account can't lock another out").isTrue();

    people.accepted(set("olga", "someone@example.org"));

    assertThat(of("olga").status()).isEqualTo(Status.UNCONFIRMED);
    assertThat(of("olga").toConfirm()).isFalse();
  }
}
