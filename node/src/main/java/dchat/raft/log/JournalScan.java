package dchat.raft.log;

import dchat.raft.cluster.Membership;
import dchat.storage.Damage;
import dchat.storage.RootCause;
import dchat.storage.StorageException;
import dchat.storage.journal.JournalRows;
import dchat.storage.journal.JournalRows.Row;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.LongStream;

/**
 * Finds out whether a restart would recover the state that is in memory. Replays the stored rows a
 * page at a time, and keeps only the checksums of their entries.
 */
final class JournalScan {
  /** Avoids {@link RootCause#describe}, which advises replacing a node that may yet recover. */
  static final String DAMAGED_PAGE = "its database has a damaged page";

  /** The result of one step. */
  sealed interface Result {}

  /** There are more pages. */
  record Unfinished() implements Result {}

  /** All rows were replayed, with the expected outcome. */
  record Replayed(long highestSequenceNr) implements Result {}

  /** A restart would fail, or recover another state. */
  record Damaged(String reason) implements Result {}

  /** The database didn't answer, which says nothing about its contents. */
  record Unavailable(String reason) implements Result {}

  private final JournalSerializer serializer = new JournalSerializer();
  private final SequencedSet<String> writers = new LinkedHashSet<>();
  private final JournalRows rows;
  private final String persistenceId;
  private final Journal.Recovered expected;
  private final long lastSequenceNr;
  private Journal.State replayed;
  private boolean begun;
  private long position;
  private boolean allHaveChecksums = true;

  /**
   * @param expected the state after the event {@code lastSequenceNr}. Later events are ignored
   */
  JournalScan(
      JournalRows rows,
      String persistenceId,
      Membership bootstrap,
      Journal.Recovered expected,
      long lastSequenceNr) {
    this.rows = rows;
    this.persistenceId = persistenceId;
    this.expected = expected;
    this.lastSequenceNr = lastSequenceNr;
    replayed = new Journal.State(bootstrap);
  }

  /** Replays the next page. Blocks. */
  Result step() {
    try {
      if (!begun) {
        begun = true;
        rows.readOtherTables();
        rows.latestSnapshot(persistenceId).ifPresent(this::replaySnapshot);
      }
      List<Row> page = rows.events(position, lastSequenceNr);
      page.forEach(this::replayEvent);
      if (!page.isEmpty() && position < lastSequenceNr) {
        return new Unfinished();
      }
      return isAsExpected()
          ? new Replayed(Math.max(position, rows.highestSequenceNr()))
          : new Damaged("it differs from the term, vote and log in memory");
    } catch (StorageException e) {
      return Damage.isIn(e) ? new Damaged(DAMAGED_PAGE) : new Unavailable(RootCause.describe(e));
    } catch (RuntimeException e) {
      // Rows without a checksum can make the decoder and the log throw anything.
      return new Damaged("record " + position + " is invalid");
    }
  }

  private void replaySnapshot(Row row) {
    var stored = (Journal.Snapshot) decode(row);
    replayed =
        new Journal.State(
            new Journal.Snapshot(
                stored.term(), stored.votedFor(), stored.base(), digests(stored.entries())));
  }

  private void replayEvent(Row row) {
    boolean isInOrder = row.sequenceNr() > position;
    var event = (JournalEvent) decode(row);
    // Pekko's replay filter fails if an earlier writer appears again.
    writers.add(row.writer());
    if (!isInOrder || !writers.getLast().equals(row.writer())) {
      throw new IllegalArgumentException("out of order");
    }
    replayed.apply(
        event instanceof JournalEvent.Appended(var entries)
            ? new JournalEvent.Appended(digests(entries))
            : event);
  }

  private Object decode(Row row) {
    position = row.sequenceNr();
    if (row.serializerId() != serializer.identifier()
        || !row.persistenceId().equals(persistenceId)) {
      throw new IllegalArgumentException("not of this journal");
    }
    allHaveChecksums &= JournalSerializer.hasChecksum(row.manifest());
    return serializer.fromBinary(row.payload(), row.manifest());
  }

  private static List<LogEntry> digests(List<LogEntry> entries) {
    return entries.stream()
        .map(
            entry -> {
              byte[] checksum = ByteBuffer.allocate(Integer.BYTES).putInt(entry.checksum()).array();
              return new LogEntry(entry.index(), entry.term(), 0, LogEntry.Kind.NO_OP, checksum);
            })
        .toList();
  }

  private boolean isAsExpected() {
    RaftLog found = replayed.log();
    RaftLog wanted = expected.log();
    return replayed.term() == expected.term()
        && replayed.votedFor().equals(expected.votedFor())
        && replayed.findings().copyOf().equals(expected.findings().copyOf())
        && found.baseIndex() == wanted.baseIndex()
        && found.lastIndex() == wanted.lastIndex()
        && LongStream.rangeClosed(found.baseIndex(), found.lastIndex())
            .allMatch(index -> found.term(index) == wanted.term(index))
        // Entries are compared only if some row has no checksum. If an entry differs although its
        // row's checksum is valid, the memory is wrong, and a rewrite would store that damage.
        && (allHaveChecksums || found.entries().stream().allMatch(this::isInMemory));
  }

  private boolean isInMemory(LogEntry digest) {
    return ByteBuffer.wrap(digest.payload()).getInt() == expected.log().checksum(digest.index());
  }
}
