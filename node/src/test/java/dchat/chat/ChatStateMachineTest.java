package dchat.chat;

import static dchat.chat.ChatFixture.T0;
import static dchat.chat.ChatFixture.add;
import static dchat.chat.ChatFixture.delete;
import static dchat.chat.ChatFixture.entry;
import static dchat.chat.ChatFixture.noOp;
import static dchat.chat.ChatFixture.say;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.RevokeInvitation;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.ModerationCommand.Note;
import dchat.chat.command.Once;
import dchat.chat.command.RoomCommand.RestoreRoom;
import dchat.chat.conversation.Room;
import dchat.chat.event.ChatEvent;
import dchat.raft.cluster.Membership;
import dchat.raft.log.LogEntry;
import dchat.raft.log.RaftLog;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChatStateMachineTest {
  @TempDir Path folder;
  private ChatFixture node;

  @BeforeEach
  void open() {
    node = fixture(folder);
  }

  @AfterEach
  void close() {
    node.close();
  }

  ChatFixture fixture(Path folder) {
    return new ChatFixture(folder);
  }

  @Test
  void a_message_becomes_an_event_with_the_index_and_time_of_its_entry() {
    assertThat(node.commit(say("1", "general", "hello"))).containsExactly(new Accepted(1, false));
    assertThat(node.chatEvents)
        .containsExactly(
            new ChatEvent(
                1,
                ChatEvent.Type.CHAT,
                "1",
                "ann",
                "general",
                Optional.of("hello"),
                T0 + 1,
                ChatEvent.Standing.UNKNOWN));
  }

  @Test
  void the_history_has_the_id_that_the_log_gives_it() {
    var log = new RaftLog(Membership.of());
    List<LogEntry> entries = List.of(noOp(1), noOp(2));
    log.append(entries);

    node.chat.apply(entries);
    assertThat(node.chat.historyId()).isPresent().isEqualTo(log.historyId());
    node.reopen();
    assertThat(node.chat.historyId()).isEqualTo(log.historyId());
  }

  @Test
  void a_repeated_command_returns_the_first_index_and_is_applied_once() {
    assertThat(node.commit(say("1", "general", "hello"), say("1", "general", "hello")))
        .containsExactly(new Accepted(1, false), new Accepted(1, true));
    node.reopen();
    assertThat(node.commit(say("1", "general", "hello"))).containsExactly(new Accepted(1, true));
    assertThat(node.chatEvents).hasSize(1);
  }

  @Test
  void only_the_repeated_commands_in_a_batch_are_skipped() throws Exception {
    node.commit(say("1", "general", "hello"));
    ChatCommand[] batch = {
      say("2", "general", "a"),
      add("3", "ops"),
      say("1", "general", "hello"),
      say("4", "ops", "b"),
      say("2", "general", "a"),
      say("5", "nowhere", "c")
    };
    assertThat(node.commit(batch))
        .containsExactly(
            new Accepted(2, false),
            new Accepted(3, false),
            new Accepted(1, true),
            new Accepted(5, false),
            new Accepted(2, true),
            new Rejected(Reason.UNKNOWN_ROOM));
    assertThat(node.chatEvents).extracting(ChatEvent::id).containsExactly("1", "2", "3", "4");
    assertThat(node.rows("chat_event")).hasSize(4);
    assertThat(node.chat.lastAppliedIndex()).isEqualTo(7);
  }

  @Test
  void the_same_id_with_other_content_is_rejected() {
    node.commit(say("1", "general", "hello"));
    assertThat(node.commit(say("1", "general", "other"), add("1", "general"), add("1", "ops")))
        .containsOnly(new Rejected(Reason.ID_REUSED));
    assertThat(node.commit(new ChatCommand.Chat("1", "bob", "hello", "general")))
        .containsExactly(new Rejected(Reason.ID_REUSED));
  }

  @Test
  void a_repeated_command_is_recognised_even_if_it_would_now_be_rejected() {
    node.commit(add("1", "ops"), say("2", "ops", "hello"), delete("3", "ops"));
    assertThat(node.commit(say("2", "ops", "hello"), delete("3", "ops"), add("1", "ops")))
        .containsExactly(new Accepted(2, true), new Accepted(3, true), new Accepted(1, true));
    assertThat(node.chat.view().rooms()).containsOnlyKeys("general");
  }

  @Test
  void rooms_follow_their_rules() {
    assertThat(
            node.commit(
                say("1", "ops", "too early"),
                add("2", "ops"),
                add("3", "ops"),
                say("4", "ops", "hello"),
                delete("5", "docs"),
                delete("6", "general"),
                add("7", "general"),
                delete("8", "ops"),
                say("9", "ops", "too late")))
        .containsExactly(
            new Rejected(Reason.UNKNOWN_ROOM),
            new Accepted(2, false),
            new Rejected(Reason.ROOM_EXISTS),
            new Accepted(4, false),
            new Rejected(Reason.UNKNOWN_ROOM),
            new Rejected(Reason.ROOM_PROTECTED),
            new Rejected(Reason.ROOM_EXISTS),
            new Accepted(8, false),
            new Rejected(Reason.UNKNOWN_ROOM));
  }

  @Test
  void a_rejected_command_leaves_its_id_free() {
    node.commit(say("1", "ops", "hello"), add("2", "ops"));
    assertThat(node.commit(say("1", "ops", "hello"))).containsExactly(new Accepted(3, false));
  }

  @Test
  void malformed_commands_are_rejected_and_skipped() {
    assertThat(
            node.apply(
                List.of(
                    entry(1, new byte[0]),
                    entry(2, new byte[] {2, 1, 2}),
                    entry(3, CommandCodec.encode(say("1", "general", "hello"))))))
        .containsExactly(
            new Rejected(Reason.MALFORMED), new Rejected(Reason.MALFORMED), new Accepted(3, false));
  }

  /** Otherwise every node would stop at this entry. */
  @Test
  void an_entry_whose_rule_fails_has_no_effect() {
    var unreadable = new Once("change 0 k1", "content", new byte[] {1, 2});
    assertThat(
            node.commit(
                say("1", "general", "before"),
                unreadable,
                say("2", "general", "after"),
                unreadable))
        .containsExactly(
            new Accepted(1, false),
            new Rejected(Reason.MALFORMED),
            new Accepted(3, false),
            new Rejected(Reason.MALFORMED));
    assertThat(node.chatEvents).extracting(ChatEvent::id).containsExactly("1", "2");
  }

  @Test
  void a_command_of_a_newer_version_is_never_skipped() {
    LogEntry later = entry(1, new byte[] {127, 1, 2});
    assertThatThrownBy(() -> node.apply(List.of(later)))
        .isInstanceOf(ChatStorageException.class)
        .hasMessage("entry 1 was written by a newer version of DChat: upgrade this node");
    assertThat(node.chat.lastAppliedIndex()).isZero();
  }

  @Test
  void entries_without_commands_only_advance_the_index() {
    List<byte[]> results = node.chat.apply(List.of(noOp(1), noOp(2)));
    assertThat(results).containsExactly(new byte[0], new byte[0]);
    assertThat(node.chat.lastAppliedIndex()).isEqualTo(2);
    assertThat(node.queries.appliedIndex()).isEqualTo(2);
    assertThat(node.chatEvents).isEmpty();
  }

  @Test
  void general_is_as_old_as_the_first_entry() {
    node.chat.apply(List.of(noOp(1)));
    node.chat.apply(List.of(noOp(2)));
    assertThat(node.chat.view().rooms().get("general")).isEqualTo(new Room("general", 0, T0 + 1));
    node.reopen();
    assertThat(node.chat.view().rooms().get("general")).isEqualTo(new Room("general", 0, T0 + 1));
  }

  @Test
  void the_view_survives_a_restart() {
    node.commit(add("1", "ops"), add("2", "docs"), delete("3", "ops"));
    node.chat.apply(List.of(new LogEntry(4, 9, T0, LogEntry.Kind.CONFIGURATION, new byte[] {1})));
    ChatView before = node.chat.view();
    assertThat(before.appliedTerm()).isEqualTo(9);
    node.reopen();
    assertThat(node.chat.view()).isEqualTo(before);
  }

  @Test
  void a_batch_that_cannot_be_stored_leaves_no_trace_and_can_be_applied_again() throws Exception {
    node.commit(say("0", "general", "before"));
    String before = node.stateHash();
    node.sql("ALTER TABLE chat_conversation RENAME TO out_of_reach");
    ChatCommand[] batch = {
      say("1", "general", "first"), add("2", "ops"), say("3", "general", "before")
    };
    assertThatThrownBy(() -> node.commit(batch))
        .isInstanceOf(ChatStorageException.class)
        .hasMessageMatching("(?is).*chat_conversation.*");
    node.sql("ALTER TABLE out_of_reach RENAME TO chat_conversation");
    assertThat(node.stateHash()).isEqualTo(before);
    assertThat(node.chat.lastAppliedIndex()).isEqualTo(1);
    assertThat(node.chat.view().rooms()).containsOnlyKeys("general");
    assertThat(node.chatEvents).hasSize(1);

    assertThat(node.commit(batch))
        .containsExactly(new Accepted(2, false), new Accepted(3, false), new Accepted(4, false));
    assertThat(node.chatEvents).hasSize(4);
    assertThat(node.resets).isEmpty();
  }

  @Test
  void a_rule_reads_what_earlier_entries_of_its_batch_have_written() {
    var people = new People(node);
    people.join("olga");
    people.join("bob");

    assertThat(
            node.commit(
                people.create("bob", "ops"),
                people.delete("bob", "ops"),
                new RestoreRoom(people.by("bob"), "ops"),
                people.post("bob", "ops", "back again")))
        .hasOnlyElementsOfType(Accepted.class);
  }

  @Test
  void only_the_entry_whose_row_the_database_refuses_is_rejected() throws Exception {
    node.commit(say("0", "general", "before"));
    ChatCommand[] batch = new ChatCommand[40];
    Arrays.setAll(batch, i -> say("m" + i, "general", i == 17 ? "before" : "text " + i));

    node.sql("CREATE UNIQUE INDEX in_the_way ON chat_event (text)");
    List<ChatResult> results;
    try {
      results = node.commit(batch);
    } finally {
      node.sql("DROP INDEX in_the_way");
    }

    assertThat(results.get(17)).isEqualTo(new Rejected(Reason.MALFORMED));
    assertThat(results).filteredOn(Accepted.class::isInstance).hasSize(39);
    assertThat(node.rows("chat_event")).hasSize(40);
    assertThat(node.chatEvents).hasSize(40);
    assertThat(node.commit(batch[17])).containsExactly(new Accepted(42, false));
  }

  @Test
  void values_that_only_one_kind_of_database_can_store_are_rejected_on_both() {
    node.commit(new FoundPolicy(Map.of()));
    String longest = "ü".repeat(StorableValues.MAX_KEY_BYTES / 2);

    assertThat(
            node.commit(
                new Note(People.ADMINISTRATOR, "backup", "Bad\0Line"),
                new RevokeInvitation(People.ADMINISTRATOR, "only\0read"),
                new Invite(People.ADMINISTRATOR, longest + "x", 1, 1000),
                new Invite(People.ADMINISTRATOR, longest, 1, 1000),
                new Note(People.ADMINISTRATOR, "backup", longest.repeat(9) + "🎉"),
                say("1", "general", "after")))
        .containsExactly(
            new Rejected(Reason.MALFORMED),
            new Rejected(Reason.MALFORMED),
            new Rejected(Reason.MALFORMED),
            new Accepted(5, false),
            new Accepted(6, false),
            new Accepted(7, false));
  }

  /** Nodes of 0.3.0 store the entry on SQLite, and never get past it on PostgreSQL. */
  @Test
  void before_format_8_the_database_decides_what_it_stores() throws Exception {
    node.commit(new FoundPolicy(Map.of(), 7));
    boolean onSqlite;
    try (Connection connection = node.data().chat().reader().getConnection()) {
      onSqlite = SqlDialect.of(connection) == SqlDialect.SQLITE;
    }

    assertThat(
            node.commit(
                say("1", "general", "before"),
                new Note(People.ADMINISTRATOR, "backup", "Bad\0Line"),
                say("2", "general", "after")))
        .containsExactly(
            new Accepted(2, false),
            onSqlite ? new Accepted(3, false) : new Rejected(Reason.MALFORMED),
            new Accepted(4, false));
  }

  @Test
  void entries_out_of_order_are_refused() {
    node.commit(say("1", "general", "hello"));
    assertThatThrownBy(() -> node.chat.apply(List.of(noOp(3))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> node.chat.apply(List.of(noOp(2), noOp(4))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(node.chat.lastAppliedIndex()).isEqualTo(1);
    assertThat(node.commit(say("2", "general", "on"))).containsExactly(new Accepted(2, false));
  }

  /** Otherwise nobody could send the first file while a machine is down. */
  @Test
  void a_new_chat_has_the_latest_format_before_anybody_needs_it() {
    node.commit(new FoundPolicy(Map.of()));
    assertThat(node.chat.formatInUse()).isEqualTo(LogCommand.LATEST_FORMAT);
  }
}
