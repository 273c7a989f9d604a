package dchat.chat.account;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AccountCommand.AllowReset;
import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.RegisterFrom;
import dchat.chat.command.AccountCommand.ResetPassword;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Olga owns the chat, Mia and Max are moderators, and Zed is a member. */
class InvitationsAndResetsTest {
  private static final long LONG = 1_000_000;

  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node);
    people.join("olga");
    for (String name : new String[] {"mia", "max", "zed"}) {
      people.join(name);
    }
    setRole("mia", Role.MODERATOR);
    setRole("max", Role.MODERATOR);
    people.accepted(new ChangePolicy(people.by("olga"), Map.of("registration", "invite")));
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void setRole(String name, Role role) {
    people.accepted(new SetRole(people.by("olga"), people.account(name), role));
  }

  private String register(String name, String code) {
    return people.answer(
        new RegisterFrom(
            new AccountCommand.Register(people.id(), name, "phc"),
            Optional.of(code),
            "10.0.0.3",
            Optional.empty()));
  }

  private String reset(String code) {
    return people.answer(
        new ResetPassword(people.id(), people.account("zed"), code, "phc", "10.0.0.3"));
  }

  private void allowReset(String moderator, String code) {
    people.accepted(new AllowReset(people.by(moderator), people.account("zed"), code, LONG));
  }

  private void ban(Optional<String> room) {
    var mia = Restriction.Subject.account(people.account("mia"), "mia");
    people.accepted(
        new Restrict(people.by("olga"), "b", Restriction.Kind.BAN, mia, room, "", 60_000));
  }

  private void remove(String how) {
    switch (how) {
      case "loses the role" -> setRole("mia", Role.MEMBER);
      case "is banned" -> ban(Optional.empty());
      case "is erased" ->
          people.accepted(new EraseAccount(people.by("olga"), people.account("mia"), false));
      case "leaves" ->
          people.accepted(
              new AccountCommand.DeleteAccount(people.session("mia"), people.account("mia")));
      default -> throw new IllegalArgumentException(how);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"loses the role", "is banned", "is erased", "leaves"})
  void what_a_moderator_has_prepared_ends_when_she(String how) {
    people.accepted(new Invite(people.by("mia"), "of-mia", 100, LONG));
    people.accepted(new Invite(people.by("max"), "of-max", 100, LONG));
    allowReset("mia", "reset");

    remove(how);

    assertThat(register("mia2", "of-mia")).isEqualTo("invitation-invalid");
    assertThat(reset("reset")).isEqualTo("bad-credentials");
    assertThat(register("new", "of-max")).isEqualTo("ok");
  }

  @Test
  void a_code_that_replaced_hers_stays_valid() {
    allowReset("mia", "first");
    allowReset("max", "second");

    setRole("mia", Role.MEMBER);

    assertThat(reset("second")).isEqualTo("ok");
  }

  @Test
  void a_ban_from_one_room_or_a_higher_role_ends_nothing() {
    people.accepted(new Invite(people.by("mia"), "of-mia", 100, LONG));

    ban(Optional.of(Room.GENERAL));
    setRole("mia", Role.OWNER);

    assertThat(register("new", "of-mia")).isEqualTo("ok");
  }

  @Test
  void the_audit_log_says_who_invited_whom() throws Exception {
    people.accepted(new Invite(people.by("mia"), "of-mia", 1, LONG));

    assertThat(register("new", "of-mia")).isEqualTo("ok");

    assertThat(node.rows("chat_audit"))
        .filteredOn(entry -> entry.contains("|new|register|"))
        .singleElement()
        .asString()
        .contains("|invited by mia|");
  }

  @Test
  void an_invitation_is_used_up_while_registration_is_open() {
    people.accepted(new Invite(people.by("mia"), "once", 1, LONG));
    people.accepted(new ChangePolicy(people.by("olga"), Map.of("registration", "open")));
    assertThat(register("ann", "once")).isEqualTo("ok");
    assertThat(register("bob", "unknown")).isEqualTo("ok");

    people.accepted(new ChangePolicy(people.by("olga"), Map.of("registration", "invite")));
    assertThat(register("eve", "once")).isEqualTo("invitation-invalid");
  }
}
