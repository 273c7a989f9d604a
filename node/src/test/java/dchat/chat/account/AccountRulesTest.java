package dchat.chat.account;

import static dchat.chat.ChatFixture.T0;
import static dchat.chat.ChatFixture.say;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.ChatFixture;
import dchat.chat.ChatStorageException;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.SessionRef;
import dchat.chat.event.ChatEvent;
import dchat.raft.log.LogEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts and sessions in the state machine. */
class AccountRulesTest {
  private static final long IDLE = 1_000_000;
  private static final long TOTAL = 3_000_000;

  @TempDir Path folder;
  private ChatFixture node;
  private long ann;

  @BeforeEach
  void open() {
    node = fixture(folder);
    ann = accepted(apply(register("r1", "ann")));
  }

  @AfterEach
  void close() {
    node.close();
  }

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  @Test
  void names_are_unique_regardless_of_case() {
    assertThat(apply(register("r2", "Ann"))).isEqualTo(new Rejected(Reason.NAME_TAKEN));
    assertThat(node.chat.accounts().named("ANN").orElseThrow().name()).isEqualTo("ann");
    assertThat(node.chat.accounts().beginningWith("aN"))
        .extracting(Account::name)
        .containsExactly("ann");
  }

  @Test
  void names_that_look_the_same_cannot_be_registered_but_keep_working() {
    accepted(apply(register("r2", "carl")));
    accepted(apply(register("r3", "carI")));
    accepted(apply(new ModerationCommand.FoundPolicy(Map.of())));

    assertThat(apply(register("r4", "car1"))).isEqualTo(new Rejected(Reason.NAME_TAKEN));
    assertThat(apply(register("r5", "Carla"))).isInstanceOf(Accepted.class);
    assertThat(node.chat.accounts().named("carI")).isPresent();
  }

  @Test
  void an_account_keeps_a_name_that_was_reserved_later() {
    accepted(apply(register("r3", "system")));
    assertThat(node.chat.accounts().named("system")).isPresent();
  }

  @Test
  void no_new_account_or_guest_can_be_called_me() {
    accepted(apply(new ModerationCommand.FoundPolicy(Map.of())));
    assertThat(apply(register("r3", "Me"))).isEqualTo(new Rejected(Reason.NAME_RESERVED));
    assertThat(apply(new ChatCommand.Chat("1", "me", "hello", "general")))
        .isEqualTo(new Rejected(Reason.NAME_RESERVED));
  }

  @Test
  void a_repeated_registration_needs_the_same_password() {
    assertThat(apply(register("r1", "ann"))).isEqualTo(new Accepted(ann, true));
    assertThat(apply(new AccountCommand.Register("r1", "ann", "other")))
        .isEqualTo(new Rejected(Reason.ID_REUSED));
  }

  @Test
  void a_registered_name_belongs_to_its_account() {
    assertThat(apply(say("1", "general", "a guest")))
        .isEqualTo(new Rejected(Reason.NAME_REGISTERED));
    assertThat(apply(new ChatCommand.Chat("2", "ANN", "a guest", "general")))
        .isEqualTo(new Rejected(Reason.NAME_REGISTERED));
    SessionRef session = logIn("l1", "t1", false);
    accepted(apply(new AsMember(session, say("3", "general", "me"))));
    assertThat(node.chatEvents.getLast().standing()).isEqualTo(ChatEvent.Standing.MEMBER);
    assertThat(apply(new AsMember(session, new ChatCommand.Chat("4", "bob", "me", "general"))))
        .isEqualTo(new Rejected(Reason.SESSION_ENDED));
  }

  @Test
  void a_guests_messages_stay_a_guests_when_the_name_is_registered() {
    accepted(apply(new ChatCommand.Chat("1", "bob", "hello", "general")));
    apply(register("r2", "bob"));
    assertThat(apply(new ChatCommand.Chat("1", "bob", "hello", "general")))
        .as("a repeated command returns the first result")
        .isInstanceOfSatisfying(Accepted.class, again -> assertThat(again.replayed()).isTrue());
    assertThat(events().getFirst().standing())
        .as("a guest under the oldest rules")
        .isEqualTo(ChatEvent.Standing.UNKNOWN);
  }

  @Test
  void a_second_sign_in_is_refused_unless_it_takes_over() {
    SessionRef first = logIn("l1", "t1", false);
    assertThat(apply(login("l2", "t2", false))).isEqualTo(new Rejected(Reason.ALREADY_LOGGED_IN));
    SessionRef second = logIn("l2", "t2", true);
    assertThat(apply(new AsMember(first, say("1", "general", "old"))))
        .isEqualTo(new Rejected(Reason.SESSION_ENDED));
    accepted(apply(new AsMember(second, say("2", "general", "new"))));
    assertThat(node.chat.accounts().withToken("t1").orElseThrow().ended().getLast().how())
        .isEqualTo(Session.End.SUPERSEDED);
  }

  @Test
  void a_repeated_sign_in_replaces_the_session_whose_token_may_be_lost() {
    logIn("l1", "t1", false);
    SessionRef again = logIn("l1", "t2", false);
    accepted(apply(new AsMember(again, say("1", "general", "here"))));
  }

  @Test
  void a_late_copy_of_a_sign_in_does_not_end_the_session() {
    accepted(apply(new ModerationCommand.FoundPolicy(Map.of("sessions", "one"))));
    logIn("l1", "t1", false);
    SessionRef first = logIn("l1", "t2", false);
    accepted(apply(new AsMember(first, say("1", "general", "here"))));
    assertThat(apply(login("l1", "t3", true))).isEqualTo(new Rejected(Reason.ID_REUSED));
    accepted(apply(new AsMember(first, say("2", "general", "still here"))));

    SessionRef second = logIn("l2", "t4", true);
    assertThat(apply(login("l1", "t5", true))).isEqualTo(new Rejected(Reason.ID_REUSED));
    assertThat(applyAt(T0 + 100_000, login("l2", "t6", true)))
        .as("a client that only reads")
        .isEqualTo(new Rejected(Reason.ID_REUSED));
    accepted(applyAt(T0 + 100_001, new AsMember(second, say("3", "general", "from there"))));
  }

  @Test
  void a_session_ends_when_idle_and_after_its_total_lifetime() {
    SessionRef session = logIn("l1", "t1", false);
    long began = T0 + node.chat.lastAppliedIndex();
    accepted(applyAt(began + IDLE - 1, new AccountCommand.KeepAlive(session)));
    accepted(applyAt(began + 2 * IDLE - 2, new AccountCommand.KeepAlive(session)));
    accepted(applyAt(began + 3 * IDLE - 3, new AccountCommand.KeepAlive(session)));
    assertThat(applyAt(began + TOTAL, new AccountCommand.KeepAlive(session)))
        .isEqualTo(new Rejected(Reason.SESSION_ENDED));

    SessionRef next =
        new SessionRef(ann, accepted(applyAt(began + TOTAL + 1, login("l2", "t2", false))));
    assertThat(applyAt(began + TOTAL + 1 + IDLE, new AccountCommand.KeepAlive(next)))
        .isEqualTo(new Rejected(Reason.SESSION_ENDED));
  }

  @Test
  void posting_keeps_a_session_alive() {
    SessionRef session = logIn("l1", "t1", false);
    long at = T0 + node.chat.lastAppliedIndex();
    for (int i = 1; i < 8; i++) {
      at += IDLE / 3;
      accepted(applyAt(at, new AsMember(session, say("m" + i, "general", "hi"))));
    }
  }

  @Test
  void a_password_change_ends_the_session_and_invalidates_the_old_password() {
    SessionRef session = logIn("l1", "t1", false);
    var change = new AccountCommand.ChangePassword("c1", session, ann, "phc2", Optional.of("t3"));
    long changed = accepted(apply(change));
    assertThat(apply(new AsMember(session, say("m1", "general", "stolen"))))
        .isEqualTo(new Rejected(Reason.SESSION_ENDED));
    session = new SessionRef(ann, changed);
    accepted(apply(new AsMember(session, say("m2", "general", "mine"))));
    assertThat(apply(change)).isEqualTo(new Accepted(changed, true));
    assertThat(apply(login("l2", "t2", true))).isEqualTo(new Rejected(Reason.BAD_CREDENTIALS));
    assertThat(apply(new AccountCommand.DeleteAccount(session, ann)))
        .isEqualTo(new Rejected(Reason.BAD_CREDENTIALS));
    assertThat(node.queries.password(ann)).contains("phc2");
  }

  /** Nodes of an earlier version, which may be in the same cluster, send such commands. */
  @Test
  void a_password_change_without_a_new_session_keeps_the_old_one() {
    SessionRef session = logIn("l1", "t1", false);
    accepted(
        apply(new AccountCommand.ChangePassword("c1", session, ann, "phc2", Optional.empty())));
    accepted(apply(new AsMember(session, say("m1", "general", "still here"))));
    assertThat(node.queries.password(ann)).contains("phc2");
  }

  @Test
  void a_deleted_account_cannot_post_and_its_messages_stay_marked() throws Exception {
    SessionRef session = logIn("l1", "t1", false);
    accepted(apply(new AsMember(session, say("1", "general", "farewell"))));
    accepted(apply(new AccountCommand.DeleteAccount(session, ann)));
    assertThat(apply(new AsMember(session, say("2", "general", "boo"))))
        .isEqualTo(new Rejected(Reason.SESSION_ENDED));
    assertThat(events().getFirst().standing()).isEqualTo(ChatEvent.Standing.GONE);
    assertThat(node.rows("chat_password")).isEmpty();
    assertThat(node.chat.accounts().withToken("t1")).isEmpty();

    long other = accepted(apply(register("r9", "ann")));
    assertThat(other).isNotEqualTo(ann);
    assertThat(events().getFirst().standing())
        .as("the message doesn't belong to the name's next owner")
        .isEqualTo(ChatEvent.Standing.GONE);
    assertThat(apply(new AsMember(session, say("3", "general", "boo"))))
        .isEqualTo(new Rejected(Reason.SESSION_ENDED));
  }

  @Test
  void accounts_and_sessions_survive_a_restart() {
    logIn("l1", "t1", false);
    logIn("l2", "t2", true);
    apply(new AccountCommand.PasswordFailed(ann));
    Account before = node.chat.accounts().named("ann").orElseThrow();
    node.reopen();
    assertThat(node.chat.accounts().named("ann")).contains(before);
    assertThat(node.chat.accounts().withToken("t1")).contains(before);
    assertThat(node.chat.accounts().withToken("t2")).contains(before);
    assertThat(before.failures()).isEqualTo(1);
  }

  @Test
  void a_batch_that_cannot_be_stored_registers_nobody() throws Exception {
    node.sql("ALTER TABLE chat_event RENAME TO out_of_reach");
    long index = node.chat.lastAppliedIndex();
    List<LogEntry> batch =
        List.of(
            ChatFixture.entry(index + 1, register("r2", "bob").encoded()),
            ChatFixture.entry(
                index + 2, new ChatCommand.Chat("1", "cat", "x", "general").encoded()));
    assertThatThrownBy(() -> node.apply(batch)).isInstanceOf(ChatStorageException.class);
    assertThat(node.chat.accounts().named("bob")).isEmpty();
    node.sql("ALTER TABLE out_of_reach RENAME TO chat_event");
    assertThat(node.apply(batch)).allMatch(Accepted.class::isInstance);
    assertThat(node.chat.accounts().named("bob")).isPresent();
  }

  private static AccountCommand.Register register(String id, String name) {
    return new AccountCommand.Register(id, name, "phc of " + name);
  }

  private AccountCommand.LogIn login(String id, String token, boolean takeover) {
    return new AccountCommand.LogIn(id, ann, ann, token, takeover, IDLE, TOTAL, Optional.empty());
  }

  private SessionRef logIn(String id, String token, boolean takeover) {
    return new SessionRef(ann, accepted(apply(login(id, token, takeover))));
  }

  private List<ChatEvent> events() {
    return node.queries.page(node.queries.history(0), 100).items();
  }

  private static long accepted(ChatResult result) {
    assertThat(result).isInstanceOf(Accepted.class);
    return ((Accepted) result).index();
  }

  private ChatResult apply(LogCommand command) {
    return applyAt(T0 + node.chat.lastAppliedIndex() + 1, command);
  }

  private ChatResult applyAt(long millis, LogCommand command) {
    long index = node.chat.lastAppliedIndex() + 1;
    return node.apply(
            List.of(new LogEntry(index, 1, millis, LogEntry.Kind.COMMAND, command.encoded())))
        .getFirst();
  }
}
