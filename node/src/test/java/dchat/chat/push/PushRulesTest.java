package dchat.chat.push;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.AccountCommand.LogOut;
import dchat.chat.command.AccountCommand.SignIn;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.PushCommand.FoundPush;
import dchat.chat.command.PushCommand.RecordPush;
import dchat.chat.command.PushCommand.SetPush;
import dchat.chat.command.Restriction;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.RetentionCommand.EraseAccount;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SsoCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which devices get notifications, and until when. */
class PushRulesTest {
  @TempDir Path folder;
  private ChatFixture node;
  private People people;

  ChatFixture fixture(Path place) {
    return new ChatFixture(place);
  }

  @BeforeEach
  void open() {
    node = fixture(folder.resolve("node"));
    people = new People(node);
    people.join("olga");
    people.join("bob");
  }

  @AfterEach
  void close() {
    node.close();
  }

  private SetPush device(SessionRef session, String address) {
    return new SetPush(session, List.of("#ops"), address, "key", "secret");
  }

  private List<String> addresses() throws Exception {
    return node.rows("chat_push").stream().map(row -> row.split("\\|")[2]).toList();
  }

  @Test
  void a_device_is_forgotten_with_its_session() throws Exception {
    SessionRef laptop = people.session("bob");
    SessionRef phone = people.signIn("bob", people.account("bob"));
    people.accepted(device(laptop, "laptop"));
    people.accepted(device(phone, "phone"));
    people.accepted(device(people.session("olga"), "other"));
    people.accepted(people.post("bob", "general", "hi"));
    assertThat(addresses()).containsExactlyInAnyOrder("laptop", "phone", "other");

    people.accepted(new LogOut(laptop));
    assertThat(addresses()).containsExactlyInAnyOrder("phone", "other");
    assertThat(people.answer(device(laptop, "laptop"))).isEqualTo("session-ended");

    people.accepted(
        new Restrict(
            people.by("olga"),
            "b1",
            Restriction.Kind.BAN,
            Restriction.Subject.account(people.account("bob"), "bob"),
            Optional.empty(),
            "",
            0));
    assertThat(addresses()).containsExactly("other");
  }

  @Test
  void a_device_is_forgotten_with_its_account() throws Exception {
    people.accepted(device(people.session("bob"), "phone"));
    people.accepted(new EraseAccount(people.by("olga"), people.account("bob"), false));
    assertThat(addresses()).isEmpty();
  }

  private void expireSessions() throws Exception {
    expireSessions(LogCommand.LATEST_FORMAT);
  }

  /** A clean-up acts on the time that the previous one has seen. */
  private void expireSessions(int rules) throws Exception {
    for (int day = 1; day <= 2; day++) {
      people.now += Duration.ofDays(1).toMillis();
      int step = 0;
      while (People.cleanUpGoesOn(people.apply(new CleanUp(rules, Long.MAX_VALUE)), step)) {
        step++;
      }
    }
    assertThat(node.rows("chat_session")).isEmpty();
  }

  @Test
  void a_device_without_a_session_is_forgotten_with_its_account_or_its_link() throws Exception {
    people.accepted(device(people.session("bob"), "phone"));
    people.accepted(device(people.join("carl"), "linked"));
    var identity = new SsoCommand.Identity("https://id.example", "carl", "");
    people.accepted(new SsoCommand.SsoLink(people.by("carl"), "answer", identity, ""));
    expireSessions();
    assertThat(addresses()).containsExactlyInAnyOrder("phone", "linked");

    people.accepted(new SsoCommand.SsoUnlink(People.ADMINISTRATOR, people.account("carl")));
    assertThat(addresses()).containsExactly("phone");
    people.accepted(
        new DeleteAccount(people.signIn("bob", people.account("bob")), people.account("bob")));
    assertThat(addresses()).isEmpty();
  }

  @Test
  void many_browsers_displace_neither_the_phone_nor_a_device_with_a_session() throws Exception {
    long bob = people.account("bob");
    var logIn = new LogIn("p", bob, bob, "phone's token", false, 1_000, 1_000, Optional.empty());
    long session = people.accepted(new SignIn(logIn, "phone", ""));
    people.accepted(device(new SessionRef(bob, session), "phone"));
    expireSessions();
    for (int browser = 1; browser <= 30; browser++) {
      people.accepted(device(people.signIn("bob", bob), "browser " + browser));
    }

    assertThat(addresses()).hasSize(20).contains("phone", "browser 30", "browser 12");
    assertThat(node.chat.accounts().withId(bob).orElseThrow().sessions()).hasSize(10);
  }

  @Test
  void devices_outlive_their_sessions_only_once_all_nodes_are_upgraded() throws Exception {
    node.close();
    node = fixture(folder.resolve("older"));
    people = new People(node, LogCommand.RULES_OF_0_12_0);
    people.accepted(device(people.join("ann"), "before"));
    expireSessions(LogCommand.RULES_OF_0_12_0);
    assertThat(addresses()).isEmpty();

    people.accepted(device(people.join("bob"), "after"));
    expireSessions();
    assertThat(addresses()).containsExactly("after");
  }

  /** Somebody else may use the same browser, even if signing out has never reached a node. */
  @Test
  void a_device_has_one_person_and_a_session_one_device() throws Exception {
    people.accepted(device(people.session("bob"), "phone"));
    people.accepted(device(people.session("olga"), "phone"));
    assertThat(node.rows("chat_push")).hasSize(1);
    people.accepted(device(people.session("olga"), "new address"));
    assertThat(addresses()).containsExactly("new address");
    people.accepted(device(people.session("olga"), ""));
    assertThat(addresses()).isEmpty();
  }

  @Test
  void the_first_keys_stay_and_what_was_sent_never_goes_back() throws Exception {
    people.accepted(device(people.session("bob"), "phone"));
    people.accepted(new FoundPush("public", "private"));
    people.accepted(new FoundPush("later", "later"));
    people.accepted(new RecordPush(70, List.of()));
    people.accepted(new RecordPush(60, List.of("phone", "unknown")));
    assertThat(node.rows("chat_push_sender")).containsExactly("1|public|private|70");
    assertThat(addresses()).isEmpty();
  }
}
