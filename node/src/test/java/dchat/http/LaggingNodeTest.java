package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.account.Account;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand;
import dchat.chat.command.Origin;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand;
import dchat.chat.command.SessionRef;
import dchat.http.HttpFixture.Reply;
import dchat.raft.log.LogEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node never refuses a request only because it is behind the others. */
class LaggingNodeTest extends HttpTest {
  private Person ann;

  @BeforeEach
  void open() throws Exception {
    start();
    ann = Person.registered(node, "ann");
  }

  @Test
  void a_direct_message_reaches_a_new_account() {
    node.status.set(HttpFixture.following(1, Optional.of(HttpFixture.NODE1)));
    applyOnReadIndex(new AccountCommand.Register("r", "bob", "phc"));
    Reply reply = ann.put("/v1/dms/bob/messages/d1", "{\"text\":\"hello\"}");
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
  }

  @Test
  void a_new_account_can_be_muted() {
    node.apply(new ModerationCommand.FoundPolicy(Map.of()).encoded());
    Person owner = Person.registered(node, "olga");
    node.apply(
        new ModerationCommand.SetRole(
                Origin.administrator(""),
                node.chat.accounts().named("olga").orElseThrow().id(),
                Role.OWNER)
            .encoded());
    applyOnReadIndex(new AccountCommand.Register("r", "bob", "phc"));
    assertThat(owner.put("/v1/restrictions/r1", "{\"kind\":\"mute\",\"account\":\"bob\"}").status())
        .isEqualTo(200);
  }

  @Test
  void a_new_room_can_be_read() {
    applyOnReadIndex(new ChatCommand.RoomAdd("r1", "zoe", "ops"));
    assertThat(ann.get("/v1/rooms/ops/messages").status()).isEqualTo(200);
    applyOnReadIndex(new ChatCommand.RoomAdd("r2", "zoe", "docs"));
    assertThat(node.get("/messages?room=docs").status()).isEqualTo(200);
  }

  @Test
  void people_can_be_added_to_a_room_that_has_just_become_private() {
    Person.registered(node, "bob");
    assertThat(ann.put("/v1/rooms/ops", "").status()).isEqualTo(201);
    applyOnReadIndex(
        new RoomCommand.ChangeRoom(
            Origin.member(session(), ""),
            "ops",
            Optional.of(true),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty()));
    Reply reply = ann.put("/v1/rooms/ops/members/bob", "");
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
  }

  @Test
  void a_session_that_was_used_on_another_node_stays_valid() {
    node.nowMillis += Duration.ofDays(10).toMillis();
    applyOnReadIndex(new AccountCommand.KeepAlive(session()));
    node.nowMillis += Duration.ofDays(5).toMillis();
    assertThat(ann.get("/v1/unread").status()).isEqualTo(200);
  }

  @Test
  void a_password_change_can_be_retried_on_another_node() {
    applyOnReadIndex(
        new AccountCommand.ChangePassword(
            "k1", session(), account().id(), "phc", Optional.of("t")));
    Reply again =
        Person.ask(
            node,
            "PUT",
            "/v1/accounts/me/password",
            "{\"old\":\"" + Person.PASSWORD + "\",\"new\":\"quite another one\"}",
            "Authorization",
            "Bearer " + ann.token(),
            "Idempotency-Key",
            "k1");
    assertThat(again.status()).as(again.body()).isEqualTo(200);
    assertThat(again.header("Idempotency-Replayed")).hasValue("true");
  }

  @Test
  void a_name_that_was_released_on_another_node_is_free() {
    node.raft =
        propose -> {
          node.raft = node::commit;
          node.apply(new AccountCommand.DeleteAccount(session(), account().id()).encoded());
          return node.commit(propose);
        };
    assertThat(node.post(line("ann")).status()).as("for a guest").isEqualTo(200);

    ann = Person.registered(node, "ann");
    node.raft =
        propose -> {
          node.raft = node::commit;
          node.apply(new AccountCommand.DeleteAccount(session(), account().id()).encoded());
          return node.commit(propose);
        };
    String body = Person.credentials("ann", Person.PASSWORD);
    assertThat(Person.ask(node, "POST", "/v1/accounts", body).status()).isEqualTo(201);
  }

  /** Applies the command only when the node asks Raft for a read index. */
  private void applyOnReadIndex(LogCommand command) {
    long atMillis = node.nowMillis;
    node.readIndex =
        ask -> {
          long index = node.chat.lastAppliedIndex() + 1;
          node.chat.apply(
              List.of(new LogEntry(index, 1, atMillis, LogEntry.Kind.COMMAND, command.encoded())));
          node.readIndex = again -> Optional.of(node.ready());
          return Optional.of(node.ready());
        };
  }

  private Account account() {
    return node.chat.accounts().named("ann").orElseThrow();
  }

  private SessionRef session() {
    return new SessionRef(account().id(), account().sessions().getFirst().index());
  }

  private static String line(String user) {
    return "{\"type\":\"chat\",\"user\":\"" + user + "\",\"text\":\"hi\",\"room\":\"general\"}";
  }
}
