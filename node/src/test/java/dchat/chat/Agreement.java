package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.snapshot.TableHashes;
import dchat.raft.StateMachine.SnapshotReader;
import dchat.raft.StateMachine.SnapshotWriter;
import dchat.raft.log.LogEntry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Applies a random log in different ways, and fails at the first difference between replicas. */
final class Agreement {
  static final int ENTRIES = 500;

  private Agreement() {}

  /** Returns the seeds to run. {@code -Ddchat.agreement.seeds} and {@code .first} choose others. */
  static LongStream seeds(long usually) {
    long first = Long.getLong("dchat.agreement.first", 1);
    return LongStream.range(first, first + Long.getLong("dchat.agreement.seeds", usually));
  }

  static RandomLog check(long seed, ChatFixture reference, ChatFixture one, ChatFixture other)
      throws SQLException {
    return check(seed, log -> {}, reference, one, other);
  }

  /**
   * @param focus prepares the empty log
   * @param reference applies each entry alone
   * @param one applies random batches and restarts. Now and then, it changes places with {@code
   *     other} by sending a snapshot
   */
  static RandomLog check(
      long seed,
      Consumer<RandomLog> focus,
      ChatFixture reference,
      ChatFixture one,
      ChatFixture other)
      throws SQLException {
    var log = new RandomLog(new Random(seed), reference);
    focus.accept(log);
    var random = new Random(-seed);
    var streams = new ResumedStreams(reference, new Random(~seed));
    List<ChatFixture> replicas = new ArrayList<>(List.of(one, other));
    while (log.entries.size() < ENTRIES) {
      ChatFixture replica = replicas.getFirst();
      int from = log.entries.size();
      reference.events.clear();
      replica.events.clear();
      for (int left = 1 + random.nextInt(100); left > 0; left--) {
        streams.checkAfter(log::append);
      }
      while (from < log.entries.size()) {
        int to = Math.min(log.entries.size(), from + 1 + random.nextInt(60));
        apply(log, from, to, replica);
        from = to;
        if (random.nextInt(3) == 0) {
          replica.reopen();
        }
      }
      assertThat(replica.events).isEqualTo(reference.events);
      assertEqual(replica, reference);
      ThreadInvariants.check(reference);
      if (random.nextInt(8) == 0) {
        sendSnapshot(replica, replicas.getLast());
        replicas.add(replicas.removeFirst());
      }
    }
    replicas.getFirst().reopen();
    assertEqual(replicas.getFirst(), reference);
    return log;
  }

  /** Applies a part of the log as one batch, and compares the results. */
  static void apply(RandomLog log, int from, int to, ChatFixture replica) {
    List<byte[]> results = replica.chat.apply(log.entries.subList(from, to));
    for (int i = from; i < to; i++) {
      if (!Arrays.equals(results.get(i - from), log.results.get(i))) {
        LogEntry entry = log.entries.get(i);
        assertThat(CommandCodec.decodeResult(results.get(i - from)))
            .as(
                "entry %d in a batch from %d: %s",
                i + 1, from + 1, LogCommand.kindOf(entry.payload()))
            .isEqualTo(CommandCodec.decodeResult(log.results.get(i)));
      }
    }
  }

  /** Compares the tables, and what is kept in memory. */
  static void assertEqual(ChatFixture replica, ChatFixture reference) throws SQLException {
    long index = reference.chat.lastAppliedIndex();
    Map<String, String> expected = hashes(reference);
    for (var hash : hashes(replica).entrySet()) {
      String table = hash.getKey();
      if (!hash.getValue().equals(expected.get(table))) {
        assertThat(replica.rows(table))
            .as("%s after entry %d", table, index)
            .containsExactlyInAnyOrderElementsOf(reference.rows(table));
        throw new AssertionError("equal rows of " + table + " have different hashes");
      }
    }
    assertThat(replica.chat.view()).isEqualTo(reference.chat.view());
    assertThat(replica.chat.formatInUse()).isEqualTo(reference.chat.formatInUse());
    assertThat(replica.chat.accounts().beginningWith("").toList())
        .as("accounts after entry %d", index)
        .isEqualTo(reference.chat.accounts().beginningWith("").toList());
  }

  private static Map<String, String> hashes(ChatFixture replica) throws SQLException {
    try (Connection connection = replica.data().chat().reader().getConnection()) {
      return TableHashes.of(connection);
    }
  }

  private static void sendSnapshot(ChatFixture from, ChatFixture to) {
    try (SnapshotReader reader = from.chat.openSnapshot();
        SnapshotWriter writer = to.chat.receiveSnapshot()) {
      for (Optional<byte[]> chunk; (chunk = reader.nextChunk(200_000)).isPresent(); ) {
        writer.write(chunk.get());
      }
      writer.install(new byte[] {1});
    }
  }
}
