package dchat.raft.log;

import static dchat.raft.ReplicaFixture.A;
import static dchat.raft.ReplicaFixture.B;
import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.process.Await;
import dchat.process.CapturedLog;
import dchat.raft.ReplicaFixture;
import dchat.raft.cluster.Membership;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import dchat.storage.NodeData;
import dchat.storage.Statements;
import dchat.storage.journal.JournalTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests the journal with a node's configuration. After a restart, it contains everything durable.
 */
@ResourceLock("the journal's log")
@Tag("gate")
class JournalOnSqliteTest {
  private final Membership bootstrap = ReplicaFixture.membershipOf(A, B);

  /**
   * Closed only at the end of the test. A connection pool that is closed while it deletes old
   * events keeps the database locked. A real node leaves no locks, because its process ends.
   */
  private final List<ActorTestKit> kits = new ArrayList<>();

  @TempDir Path folder;

  @AfterEach
  void shutDown() {
    kits.forEach(ActorTestKit::shutdownTestKit);
  }

  @Test
  void rule_14_a_restart_finds_exactly_what_was_durable() throws Exception {
    Random random = new Random(7);
    try (NodeData data = open(folder);
        var log = new CapturedLog(Journal.class.getName())) {
      PersistentState live = start(data, new Run());
      for (int round = 0; round < 4; round++) {
        Run run = new Run();
        ActorTestKit kit = run.kit(data);
        ActorRef<Journal.Command> journal = run.start(kit);
        live = stateOf(run.recovered());
        for (int step = 0; step < 200; step++) {
          change(live, random);
          run.checks.check();
          write(live, journal, run);
        }
        run.check();
        assertThat(run.unrepairable).isEmpty();
        assertThat(log.lines()).noneMatch(line -> line.contains("is damaged"));
        kit.stop(journal);
        PersistentState found = start(data, new Run());
        assertEqual(found, live);
      }
      assertThat(live.log().baseIndex()).as("index of the last compacted entry").isPositive();
      Await.until(
          "old events are deleted",
          Duration.ofSeconds(20),
          () -> storedEvents(data) <= 3 * Checkpoints.EVERY);
    }
  }

  @Test
  void compacted_commands_leave_the_bytes_of_the_journal() throws Exception {
    try (NodeData data = open(folder)) {
      Run run = new Run();
      ActorRef<Journal.Command> journal = run.start(run.kit(data));
      PersistentState live = stateOf(run.recovered());
      live.advanceTerm(1);
      byte[] secret = "a secret ".repeat(5_000).getBytes(StandardCharsets.US_ASCII);
      live.append(List.of(new LogEntry(1, 1, 0, LogEntry.Kind.COMMAND, secret)));
      write(live, journal, run);
      appendOneByOne(live, Checkpoints.EVERY, journal, run);
      assertThat(journalHasSecret()).isTrue();

      live.compactTo(live.durableIndex());
      write(live, journal, run);

      Await.until(
          "the command is gone",
          Duration.ofSeconds(20),
          () -> {
            data.emptyLogs();
            return !journalHasSecret();
          });
    }
  }

  private boolean journalHasSecret() {
    try {
      return (Files.readString(folder.resolve("journal.db"), StandardCharsets.ISO_8859_1)
              + Files.readString(folder.resolve("journal.db-wal"), StandardCharsets.ISO_8859_1))
          .contains("a secret");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void writes_complete_while_a_snapshot_is_being_stored() throws Exception {
    try (NodeData data = open(folder)) {
      Run run = new Run();
      ActorTestKit kit =
          run.kit(data, Map.of("jdbc-snapshot-store.class", StuckSnapshotStore.class.getName()));
      TestProbe<StuckSnapshotStore.SaveStarted> saveStarted = kit.createTestProbe();
      Adapter.toClassic(kit.system())
          .eventStream()
          .subscribe(Adapter.toClassic(saveStarted.ref()), StuckSnapshotStore.SaveStarted.class);
      ActorRef<Journal.Command> journal = run.start(kit);
      PersistentState live = stateOf(run.recovered());
      live.advanceTerm(1);
      appendOneByOne(live, 2 * Checkpoints.EVERY, journal, run);
      live.compactTo(live.durableIndex());
      write(live, journal, run);
      saveStarted.receiveMessage(Duration.ofSeconds(20));

      appendOneByOne(live, 10, journal, run);

      assertThat(live.durableIndex()).isEqualTo(live.log().lastIndex());
    }
  }

  @Test
  void a_damaged_journal_is_rewritten_from_memory() throws Exception {
    String newest = " WHERE sequence_number = (SELECT max(sequence_number) FROM event_journal)";
    String older = newest.replace(") FROM", ") - 2 FROM");
    List<String> accidents =
        List.of(
            "UPDATE event_journal SET event_payload = substr(event_payload, 2)" + older,
            "UPDATE event_journal SET event_payload = substr(event_payload, 2)" + newest,
            "UPDATE event_journal SET event_ser_manifest = 'append-3+crc32c'" + older,
            "UPDATE event_journal SET event_ser_id = 5440" + older,
            "UPDATE event_journal SET writer = 'other'" + older,
            "UPDATE event_journal SET persistence_id = 'other'" + newest,
            "DELETE FROM event_journal" + older,
            "DELETE FROM event_journal" + newest,
            "UPDATE snapshot SET snapshot_payload = substr(snapshot_payload, 2)",
            "DELETE FROM snapshot");
    try (NodeData data = open(folder);
        var log = new CapturedLog(Journal.class.getName())) {
      Run run = new Run();
      ActorTestKit kit = run.kit(data);
      ActorRef<Journal.Command> journal = run.start(kit);
      PersistentState live = stateOf(run.recovered());
      live.advanceTerm(1);
      live.voteFor(B);
      for (String accident : accidents) {
        appendOneByOne(live, 5, journal, run);
        // The second time, the rewrite has to replace a snapshot with the same number.
        for (int times = accident.contains("snapshot") ? 2 : 1; times > 0; times--) {
          log.lines().clear();
          update(data, accident);
          run.check();
          assertThat(String.join("\n", log.lines()))
              .as(accident)
              .contains("is damaged", "Check its disk", "is intact again");
        }
        kit.stop(journal);
        journal = run.start(kit);
        PersistentState found = stateOf(run.recovered());
        assertEqual(found, live);
        live = found;
      }
      assertThat(run.unrepairable).isEmpty();
    }
  }

  @Test
  void a_large_log_is_read_in_pages_and_rewritten() throws Exception {
    try (NodeData data = open(folder)) {
      Run run = new Run();
      ActorTestKit kit = run.kit(data);
      ActorRef<Journal.Command> journal = run.start(kit);
      PersistentState live = stateOf(run.recovered());
      live.advanceTerm(1);
      write(live, journal, run);
      for (int index = 1; index <= 10; index++) {
        live.append(List.of(new LogEntry(index, 1, 0, LogEntry.Kind.COMMAND, new byte[200_000])));
        write(live, journal, run);
      }
      assertThat(new JournalTables(data.journal().reader()).events(1, 11)).hasSize(3);
      update(data, "UPDATE event_journal SET event_ser_id = 1 WHERE sequence_number = 11");

      run.check();

      kit.stop(journal);
      run.start(kit);
      RaftLog found = run.recovered().log();
      assertThat(found.entries().stream().map(LogEntry::checksum))
          .hasSize(10)
          .containsOnly(live.log().checksum(1));
    }
  }

  @Test
  void rows_without_checksums_are_compared_with_the_memory() throws Exception {
    try (NodeData data = open(folder);
        var log = new CapturedLog(Journal.class.getName())) {
      Run run = new Run();
      ActorTestKit kit = run.kit(data);
      ActorRef<Journal.Command> journal = run.start(kit);
      PersistentState live = stateOf(run.recovered());
      live.advanceTerm(1);
      appendOneByOne(live, 1, journal, run);
      String replace =
          "UPDATE event_journal SET event_ser_manifest = 'append-2', event_payload = ?"
              + " WHERE sequence_number = 2";
      ByteBuffer unchecked = ByteBuffer.allocate(EntryFormat.size(live.log().entries()));
      EntryFormat.write(live.log().entries(), unchecked);
      update(data, replace, unchecked.array());
      run.check();
      assertThat(log.lines()).isEmpty();

      unchecked.array()[unchecked.limit() - 1]++;
      update(data, replace, unchecked.array());
      run.check();

      kit.stop(journal);
      run.start(kit);
      assertEqual(stateOf(run.recovered()), live);
    }
  }

  @Test
  void damage_that_a_rewrite_cannot_remove_is_reported_and_writes_go_on() throws Exception {
    try (NodeData data = open(folder)) {
      Run run = new Run();
      ActorRef<Journal.Command> journal = run.start(run.kit(data));
      PersistentState live = stateOf(run.recovered());
      live.advanceTerm(1);
      appendOneByOne(live, 5, journal, run);
      update(data, "UPDATE event_journal SET sequence_number = 999 WHERE sequence_number = 3");
      run.check();
      assertThat(run.unrepairable).singleElement().asString().contains("999");

      appendOneByOne(live, 1, journal, run);
      assertThat(live.durableIndex()).isEqualTo(6);
    }
  }

  @Test
  void a_rewrite_waits_for_a_short_log_and_for_a_database_that_takes_it() throws Exception {
    try (NodeData data = open(folder);
        var log = new CapturedLog(Journal.class.getName())) {
      Run run = new Run();
      ActorRef<Journal.Command> journal =
          run.start(run.kit(data, Map.of("dchat.raft.compaction.after-bytes", "1000")));
      PersistentState live = stateOf(run.recovered());
      live.advanceTerm(1);
      live.append(List.of(new LogEntry(1, 1, 0, LogEntry.Kind.COMMAND, new byte[2000])));
      appendOneByOne(live, 3, journal, run);
      update(data, "UPDATE event_journal SET event_ser_id = 1 WHERE sequence_number = 3");
      run.check();
      assertThat(log.lines().getLast()).contains("will try again", "compacted");

      live.compactTo(1);
      write(live, journal, run);
      update(data, "ALTER TABLE snapshot RENAME COLUMN created TO away");
      run.check();
      assertThat(run.unrepairable).isEmpty();
      assertThat(log.lines().getLast()).contains("will try again", "created");

      update(data, "ALTER TABLE snapshot RENAME COLUMN away TO created");
      run.check();
      assertThat(log.lines().getLast()).contains("is intact again");
    }
  }

  /** A late deletion would otherwise hit the next attempt, which has the same number. */
  @Test
  void a_rewrite_that_fails_deletes_no_snapshot() throws Exception {
    try (NodeData data = open(folder)) {
      Run run = new Run();
      ActorTestKit kit = run.kit(data);
      ActorRef<Journal.Command> journal = run.start(kit);
      PersistentState live = stateOf(run.recovered());
      live.advanceTerm(1);
      appendOneByOne(live, 3, journal, run);
      update(data, "UPDATE event_journal SET event_ser_id = 1 WHERE sequence_number = 3");
      run.check();

      update(data, "UPDATE snapshot SET snapshot_ser_id = snapshot_ser_id + 1");
      update(data, "ALTER TABLE snapshot RENAME COLUMN created TO away");
      run.check();
      update(data, "ALTER TABLE snapshot RENAME COLUMN away TO created");
      update(data, "UPDATE snapshot SET snapshot_ser_id = snapshot_ser_id - 1");

      kit.stop(journal);
      run.start(kit);
      assertEqual(stateOf(run.recovered()), live);
    }
  }

  @Test
  void a_database_that_does_not_answer_is_not_taken_for_a_damaged_one() throws Exception {
    try (NodeData data = open(folder);
        var log = new CapturedLog(Journal.class.getName())) {
      Run run = new Run();
      run.start(run.kit(data));
      run.recovered();
      update(data, "ALTER TABLE snapshot RENAME TO away");

      run.check();

      assertThat(log.lines()).singleElement().asString().contains("will try again");
      assertThat(run.unrepairable).isEmpty();
    }
  }

  @Test
  void a_rewrite_never_makes_a_node_forget_that_it_is_new_or_a_copy() {
    var state = new Journal.State(bootstrap);
    assertThat(state.withEntries()).isEmpty();
    state.apply(new JournalEvent.TermChanged(1, Optional.of(B)));
    assertThat(state.withEntries()).isPresent();
    assertThat(state.apply(new JournalEvent.HeardOfChat(B)).withEntries()).isEmpty();
    assertThat(state.apply(new JournalEvent.Appended(List.of(entry(1, 1)))).withEntries())
        .isPresent();
    assertThat(state.apply(new JournalEvent.FoundToBeCopy("b:1")).withEntries()).isEmpty();
  }

  private static void update(NodeData data, String statement, Object... values)
      throws SQLException {
    try (Statements sql = Statements.open(data.journal().writer())) {
      sql.update(statement, values);
    }
  }

  NodeData open(Path folder) {
    return DataFolder.open(folder, new Identity("a", "test"));
  }

  private static void appendOneByOne(
      PersistentState live, int count, ActorRef<Journal.Command> journal, Run run) {
    for (int i = 0; i < count; i++) {
      live.append(List.of(entry(live.log().lastIndex() + 1, 1)));
      write(live, journal, run);
    }
  }

  private static void write(PersistentState live, ActorRef<Journal.Command> journal, Run run) {
    live.nextWrite()
        .ifPresent(write -> journal.tell(new Journal.Write(write.number(), write.events())));
    run.awaitDurable(live);
  }

  private PersistentState start(NodeData data, Run run) {
    ActorTestKit kit = run.kit(data);
    ActorRef<Journal.Command> journal = run.start(kit);
    PersistentState state = stateOf(run.recovered());
    kit.stop(journal);
    return state;
  }

  private static PersistentState stateOf(Journal.Recovered found) {
    return new PersistentState(found.term(), found.votedFor(), found.log(), 0);
  }

  private static void change(PersistentState state, Random random) {
    RaftLog log = state.log();
    switch (random.nextInt(6)) {
      case 0 -> state.advanceTerm(state.currentTerm() + 1);
      case 1 -> {
        if (state.votedFor().isEmpty()) {
          state.voteFor(A);
        }
      }
      case 2 -> {
        if (log.lastIndex() > log.baseIndex()) {
          state.truncateFrom(log.lastIndex());
        }
      }
      case 3 -> {
        if (state.durableIndex() > log.baseIndex() + 3) {
          state.compactTo(state.durableIndex() - 2);
        }
      }
      default ->
          state.append(
              List.of(
                  entry(log.lastIndex() + 1, Math.max(1, state.currentTerm())),
                  entry(log.lastIndex() + 2, Math.max(1, state.currentTerm()))));
    }
  }

  private static void assertEqual(PersistentState found, PersistentState expected) {
    assertThat(found.currentTerm()).isEqualTo(expected.currentTerm());
    assertThat(found.votedFor()).isEqualTo(expected.votedFor());
    assertThat(found.log().baseIndex()).isEqualTo(expected.log().baseIndex());
    assertThat(found.log().describe(found.log().baseIndex()))
        .isEqualTo(expected.log().describe(expected.log().baseIndex()));
    assertThat(found.log().entries())
        .usingRecursiveComparison()
        .isEqualTo(expected.log().entries());
  }

  private static int storedEvents(NodeData data) {
    try (Connection connection = data.journal().reader().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM event_journal")) {
      row.next();
      return row.getInt(1);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** One start of the journal's actor, with its replies. */
  private final class Run {
    private final List<String> unrepairable = new CopyOnWriteArrayList<>();
    private TestProbe<Journal.Reply> replies;
    private JournalChecks checks;

    ActorTestKit kit(NodeData data) {
      return kit(data, Map.of());
    }

    ActorTestKit kit(NodeData data, Map<String, String> settings) {
      Config config =
          ConfigFactory.parseMap(settings)
              .withFallback(
                  ConfigFactory.parseMap(data.journal().slick())
                      .atPath("pekko-persistence-jdbc.shared-databases.slick"))
              .withFallback(ConfigFactory.parseMap(Map.of("pekko.actor.provider", "local")))
              .withFallback(ConfigFactory.parseResources("dchat-node.conf"))
              .withFallback(ConfigFactory.defaultReferenceUnresolved())
              .resolve();
      ActorTestKit kit = ActorTestKit.create("journal", config);
      kits.add(kit);
      replies = kit.createTestProbe();
      var tables = new JournalTables(data.journal().reader());
      checks = new JournalChecks(tables, kit.system().executionContext(), unrepairable::add);
      return kit;
    }

    ActorRef<Journal.Command> start(ActorTestKit kit) {
      return kit.spawn(Journal.create(A, bootstrap, checks, replies.ref()));
    }

    void check() throws Exception {
      checks.check().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    Journal.Recovered recovered() {
      return replies.expectMessageClass(Journal.Recovered.class, Duration.ofSeconds(20));
    }

    void awaitDurable(PersistentState state) {
      if (state.hasWriteUnderWay()) {
        Journal.Durable durable =
            replies.expectMessageClass(Journal.Durable.class, Duration.ofSeconds(20));
        assertThat(state.completed(durable.number())).isTrue();
      }
    }
  }
}
