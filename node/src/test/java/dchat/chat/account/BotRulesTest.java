package dchat.chat.account;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.AddBot;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.KeepAlive;
import dchat.chat.command.AccountCommand.RenewBot;
import dchat.chat.command.AccountCommand.ResetPassword;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Origin;
import dchat.chat.command.PeopleCommand.SetDeactivated;
import dchat.chat.command.Role;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.command.SsoCommand.SsoLink;
import dchat.chat.event.PersonalEvent.SessionsChanged;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BotRulesTest {
  private ChatFixture node;
  private People people;
  private long bot;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node);
    List.of("olga", "rita", "bob").forEach(people::join);
    people.accepted(new SetRole(people.by("olga"), people.account("rita"), Role.OWNER));
    bot = people.accepted(new AddBot(people.by("olga"), "id", "pinger", "phc", "first", 60_000));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private String renew(long account, String token) {
    return people.answer(new RenewBot(people.by("rita"), account, "new phc", token, 60_000));
  }

  private void deactivate(long account) {
    people.accepted(new SetDeactivated(People.ADMINISTRATOR, account, true));
  }

  private boolean works(String token) {
    return node.chat
        .accounts()
        .withToken(token)
        .flatMap(found -> found.sessionWithToken(token))
        .filter(
            session ->
                people.answer(new KeepAlive(new SessionRef(bot, session.index()))).equals("ok"))
        .isPresent();
  }

  @Test
  void a_renewal_revokes_the_token_the_password_and_the_reset_code() {
    people.accepted(new AllowReset(people.by("olga"), bot, "code", 60_000));

    assertThat(renew(bot, "second")).isEqualTo("ok");

    assertThat(works("first")).isFalse();
    assertThat(works("second")).isTrue();
    assertThat(node.queries.password(bot)).contains("new phc");
    assertThat(people.answer(new ResetPassword("id2", bot, "code", "phc", "10.0.0.2")))
        .isNotEqualTo("ok");
  }

  @Test
  void a_bot_stops_with_the_person_who_renewed_it_last() {
    people.accepted(new SetRole(people.by("olga"), people.account("bob"), Role.OWNER));
    renew(bot, "second");

    deactivate(people.account("olga"));
    assertThat(works("second")).isTrue();
    deactivate(people.account("rita"));
    assertThat(works("second")).isFalse();
  }

  @Test
  void a_bot_stops_with_the_person_who_made_its_reset_code() {
    people.accepted(new AllowReset(people.by("rita"), bot, "code", 60_000));
    people.accepted(new ResetPassword("id2", bot, "code", "new phc", "10.0.0.2"));

    deactivate(people.account("rita"));

    assertThat(node.queries.password(bot)).isEmpty();
  }

  @Test
  void neither_a_person_nor_a_deactivated_bot_gets_a_token() {
    assertThat(renew(people.account("bob"), "second")).isEqualTo("not-allowed");
    deactivate(bot);
    assertThat(renew(bot, "second")).isEqualTo("account-deactivated");
  }

  @Test
  void a_reset_code_that_a_promoted_bot_has_made_ends_when_the_bot_stops() {
    long bob = people.account("bob");
    people.accepted(new SetRole(people.by("olga"), bot, Role.MODERATOR));
    people.accepted(new AllowReset(byBot("first"), bob, "code", 60_000));

    deactivate(people.account("olga"));

    assertThat(people.answer(new ResetPassword("id2", bob, "code", "phc", "10.0.0.2")))
        .isNotEqualTo("ok");
  }

  @Test
  void a_link_to_a_provider_ends_when_the_bot_is_renewed_or_stops() throws SQLException {
    var identity = new Identity("https://id.example.org", "1", "olga");
    people.accepted(new SsoLink(byBot("first"), people.id(), identity, "sealed"));
    renew(bot, "second");
    assertThat(node.rows("chat_sso_link")).isEmpty();

    people.accepted(new SsoLink(byBot("second"), people.id(), identity, "sealed"));
    deactivate(people.account("rita"));
    assertThat(node.rows("chat_sso_link")).isEmpty();
  }

  @Test
  void the_streams_of_a_bot_check_their_session_when_it_is_renewed_or_stops() {
    long renewed = people.accepted(renewal(people.by("rita"), "second"));
    assertThat(node.events).contains(new SessionsChanged(renewed, bot));

    deactivate(people.account("rita"));
    assertThat(node.events).contains(new SessionsChanged(node.chat.lastAppliedIndex(), bot));
  }

  @Test
  void a_renewal_by_the_holder_is_no_repetition_if_its_token_is_new() {
    people.accepted(renewal(people.by("olga"), "second"));

    assertThat(works("first")).isFalse();
    assertThat(works("second")).isTrue();
  }

  @Test
  void only_the_holder_repeats_a_renewal() {
    renew(bot, "second");

    assertThat(people.apply(renewal(people.by("rita"), "second")))
        .isEqualTo(new Accepted(node.chat.lastAppliedIndex(), true));
    assertThat(people.answer(renewal(people.by("olga"), "second"))).isEqualTo("token-taken");
    assertThat(people.answer(renewal(People.ADMINISTRATOR, "second"))).isEqualTo("token-taken");
  }

  @Test
  void a_promoted_bot_can_be_taken_over_but_not_by_itself() {
    people.accepted(new SetRole(people.by("olga"), bot, Role.OWNER));
    assertThat(people.answer(renewal(byBot("first"), "own"))).isEqualTo("not-allowed");
    deactivate(people.account("olga"));

    people.accepted(renewal(People.ADMINISTRATOR, "second"));
    assertThat(renew(bot, "third")).isEqualTo("ok");
    assertThat(works("third")).isTrue();
    deactivate(people.account("rita"));
    assertThat(works("third")).isFalse();
  }

  private RenewBot renewal(Origin by, String token) {
    return new RenewBot(by, bot, "new phc", token, 60_000);
  }

  private Origin byBot(String token) {
    Account account = node.chat.accounts().withId(bot).orElseThrow();
    return Origin.member(
        new SessionRef(bot, account.sessionWithToken(token).orElseThrow().index()), "10.0.0.2");
  }
}
