package dchat.chat.account;

import static dchat.chat.command.LogCommand.LATEST_FORMAT;
import static dchat.chat.command.LogCommand.RULES_OF_0_8_0;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.AcceptInvitation;
import dchat.chat.command.AccountCommand.InviteLimited;
import dchat.chat.command.AccountCommand.Register;
import dchat.chat.command.AccountCommand.RegisterFrom;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.PeopleCommand.SetLimited;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.SsoCommand.Identity;
import dchat.chat.command.SsoCommand.NewSession;
import dchat.chat.command.SsoCommand.Newcomer;
import dchat.chat.command.SsoCommand.SsoSignIn;
import dchat.chat.event.PersonalEvent.Addressed;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The moderator Mia has made a link to Ann's public room "acme", under the rules of 0.8.0. */
class LimitRulesTest {
  private ChatFixture node;
  private People people;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ChatFixture(folder);
    people = new People(node, RULES_OF_0_8_0);
    List.of("ann", "mia", "carla").forEach(people::join);
    people.accepted(new SetRole(people.by("ann"), people.account("mia"), Role.MODERATOR));
    people.accepted(
        new SetLimited(people.by("ann"), people.account("carla"), true, Optional.empty()));
    long acme = people.accepted(people.create("ann", "acme"));
    people.accepted(new InviteLimited(people.by("mia"), "code", 9, 900_000, List.of(acme)));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void after_the_upgrade_a_link_without_rooms_creates_no_account() {
    people.accepted(people.makePrivate("ann", "acme"));
    assertThat(people.answer(register("dan"))).isEqualTo("ok");
    assertThat(people.answer(signOn("eve"))).isEqualTo("ok");
    upgrade();
    assertThat(people.answer(register("fay"))).isEqualTo("invitation-invalid");
    assertThat(people.answer(signOn("gus"))).isEqualTo("invitation-invalid");
    makePublic();
    assertThat(people.answer(register("fay"))).isEqualTo("ok");
    assertThat(people.answer(signOn("gus"))).isEqualTo("ok");
  }

  @Test
  void a_repeated_registration_succeeds_although_the_link_has_lost_its_room_since() {
    upgrade();
    LogCommand registration = register("dan");
    long account = people.accepted(registration);
    people.accepted(people.makePrivate("ann", "acme"));
    assertThat(people.accepted(registration)).isEqualTo(account);
  }

  @Test
  void after_the_upgrade_a_customer_does_not_get_a_lost_room_back() {
    people.accepted(new AcceptInvitation(people.by("carla"), "code"));
    people.accepted(people.makePrivate("ann", "acme"));
    makePublic();
    assertThat(carlaSeesAcme()).isTrue();
    people.accepted(people.makePrivate("ann", "acme"));
    upgrade();
    node.events.clear();
    makePublic();
    assertThat(carlaSeesAcme()).isFalse();
    assertThat(node.events)
        .filteredOn(event -> event instanceof Addressed to && to.toOthers())
        .singleElement()
        .as("the event for non-members leaves her out")
        .matches(event -> ((Addressed) event).accounts().contains(people.account("carla")));
  }

  @Test
  void a_customer_who_stays_in_the_private_room_keeps_it() {
    upgrade();
    people.accepted(new AcceptInvitation(people.by("carla"), "code"));
    people.accepted(people.post("carla", "acme", "hi"));
    people.accepted(people.makePrivate("ann", "acme"));
    makePublic();
    assertThat(carlaSeesAcme()).isTrue();
  }

  @Test
  void erasure_replaces_the_inviter_of_an_existing_customer() throws SQLException {
    assertThat(auditAfterErasingMia(LATEST_FORMAT))
        .contains("invited by account-" + people.account("mia"))
        .doesNotContain("mia");
  }

  @Test
  void an_erasure_before_the_upgrade_keeps_that_name() throws SQLException {
    assertThat(auditAfterErasingMia(RULES_OF_0_8_0)).contains("invited by mia");
  }

  private String auditAfterErasingMia(int format) throws SQLException {
    people.accepted(new AcceptInvitation(people.by("carla"), "code"));
    people.accepted(new EraseAccount(people.by("ann"), people.account("mia"), true));
    int step = 0;
    while (People.cleanUpGoesOn(people.applyAsItIs(new CleanUp(format)), step)) {
      step++;
    }
    return node.rows("chat_audit").toString();
  }

  private void upgrade() {
    people.applyAsItIs(new CleanUp());
  }

  private boolean carlaSeesAcme() {
    return node.chat
        .view()
        .rooms()
        .get("acme")
        .isVisibleTo(OptionalLong.of(people.account("carla")));
  }

  private void makePublic() {
    people.accepted(
        new ChangeRoom(
            people.by("ann"),
            "acme",
            Optional.of(false),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  private LogCommand register(String name) {
    return new RegisterFrom(
        new Register(people.id(), name, "phc"), Optional.of("code"), "10.0.0.3", Optional.empty());
  }

  private LogCommand signOn(String name) {
    var newcomer =
        new Newcomer(
            List.of(name),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.of("code"),
            false);
    var session = new NewSession(people.id(), true, 60_000, 60_000, "web", "10.0.0.4");
    var identity = new Identity("https://id.example.org", name, name);
    return new SsoSignIn(people.id(), identity, "", newcomer, session);
  }
}
