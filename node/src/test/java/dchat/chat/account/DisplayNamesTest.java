package dchat.chat.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.AccountCommand.RegisterFrom;
import dchat.chat.command.AccountCommand.SetDisplayName;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.Role;
import dchat.chat.event.PersonalEvent;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Olga owns the chat, Mia is a moderator, and Carl is a member. */
class DisplayNamesTest {
  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    people.join("olga");
    people.join("mia");
    people.join("carl");
    people.accepted(new SetRole(people.by("olga"), people.account("mia"), Role.MODERATOR));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private String set(String by, String whose, String name) {
    return people.answer(
        new SetDisplayName(
            people.by(by),
            people.account(whose),
            Optional.of(name).filter(given -> !given.isEmpty())));
  }

  private Optional<String> nameOf(String account) {
    return node.chat.accounts().named(account).flatMap(Account::displayName);
  }

  @Test
  void people_choose_their_own_name_and_it_survives_a_restart() throws Exception {
    assertThat(set("carl", "carl", "Carl Müller")).isEqualTo("ok");
    people.signIn("carl", people.account("carl"));
    node.reopen();

    assertThat(nameOf("carl")).contains("Carl Müller");
    assertThat(node.events).anyMatch(PersonalEvent.PeopleChanged.class::isInstance);
    assertThat(node.rows("chat_audit").toString()).doesNotContain("display-name");
  }

  @Test
  void names_are_compared_again_only_after_one_has_changed() {
    Accounts accounts = node.chat.accounts();
    set("carl", "carl", "Zoe");
    Set<Long> before = accounts.mistakable(people.now);
    people.accepted(people.post("carl", "general", "hello"));
    people.signIn("carl", people.account("carl"));
    assertThat(accounts.mistakable(people.now)).isEmpty();
    assertThat(accounts.mistakable(people.now)).isSameAs(before);

    people.join("zoe");
    assertThat(accounts.mistakable(people.now)).containsExactly(people.account("carl"));
    long passwordIndex = accounts.named("zoe").orElseThrow().passwordIndex();
    people.accepted(new DeleteAccount(people.session("zoe"), passwordIndex));
    assertThat(accounts.mistakable(people.now)).containsExactly(people.account("carl"));
    assertThat(accounts.mistakable(people.now + Accounts.RESERVED_AFTER_DELETION_MILLIS))
        .as("the name of the deleted account is free again")
        .isEmpty();
    assertThat(accounts.mistakable(people.now)).containsExactly(people.account("carl"));
    set("carl", "carl", "Carl");
    assertThat(accounts.mistakable(people.now)).isEmpty();
  }

  @Test
  void moderators_remove_an_offensive_name_but_only_owners_replace_it() throws Exception {
    set("carl", "carl", "Rude");

    assertThat(set("mia", "carl", "Nice")).isEqualTo("not-allowed");
    assertThat(set("carl", "mia", "")).isEqualTo("not-allowed");
    assertThat(nameOf("carl")).contains("Rude");
    assertThat(set("mia", "carl", "")).isEqualTo("ok");
    assertThat(nameOf("carl")).isEmpty();
    assertThat(set("olga", "carl", "Carl")).isEqualTo("ok");

    assertThat(node.rows("chat_audit").toString())
        .contains("|remove-display-name|", "|set-display-name|")
        .doesNotContain("Rude");
  }

  @Test
  void a_newcomer_gets_the_name_together_with_the_account() {
    var account = new AccountCommand.Register(people.id(), "anna", "phc");
    people.accepted(
        new RegisterFrom(account, Optional.empty(), "10.0.0.3", Optional.of("Anna Schmidt")));

    assertThat(nameOf("anna")).contains("Anna Schmidt");
  }

  @ParameterizedTest
  @ValueSource(strings = {"leaves", "is deleted", "is erased"})
  void the_name_is_gone_when_its_owner(String how) throws Exception {
    set("carl", "carl", "Carl Müller");

    people.accepted(
        how.equals("leaves")
            ? new DeleteAccount(people.session("carl"), people.account("carl"))
            : new EraseAccount(people.by("olga"), people.account("carl"), how.equals("is erased")));

    assertThat(node.rows("chat_display_name")).isEmpty();
    assertThat(node.events.getLast()).isInstanceOf(PersonalEvent.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "a\nb", "a\tb", "a\u0007", "ann @carl", "~ann", "\uD83D"})
  void no_log_contains_a_name_that_could_mislead_a_terminal_or_a_reader(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new SetDisplayName(people.by("carl"), 3, Optional.of(name)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new SetDisplayName(people.by("carl"), 3, Optional.of("x".repeat(65))));
  }
}
