package dchat.raft.log;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Finds out which of the journal's events are no longer needed. From time to time it records the
 * state without its log entries. Once all entries from before that moment are compacted, the record
 * is complete and can replace all events up to it: a snapshot of a few hundred bytes, however long
 * the log is.
 */
final class Checkpoints {
  /** Number of events between checkpoints. At most this many events are kept longer than needed. */
  static final int EVERY = 100;

  /**
   * @param sequenceNr the last event that {@code snapshot} includes
   */
  record Checkpoint(long sequenceNr, Journal.Snapshot snapshot) {
    private long lastIndex() {
      return snapshot.base().lastIndex();
    }
  }

  /** Oldest first; their last indexes never decrease. */
  private final Deque<Checkpoint> open = new ArrayDeque<>();

  /**
   * Handles an event.
   *
   * @param state the state after it
   * @return the newest checkpoint whose entries are all compacted, if there is a new one
   */
  Optional<Checkpoint> passed(JournalEvent event, long sequenceNr, Journal.State state) {
    Optional<Checkpoint> reached = Optional.empty();
    switch (event) {
      case JournalEvent.Compacted(var index) -> reached = removeUpTo(index);
      case JournalEvent.Truncated(var fromIndex) -> {
        // Replaying the truncation needs the entries that it removes.
        while (!open.isEmpty() && open.getLast().lastIndex() >= fromIndex) {
          open.removeLast();
        }
      }
      case JournalEvent.SnapshotInstalled ignored -> open.clear();
      case JournalEvent.Appended ignored -> {}
      case JournalEvent.TermChanged ignored -> {}
      case JournalEvent.HeardOfChat ignored -> {}
      case JournalEvent.FoundToBeCopy ignored -> {}
    }
    // A snapshot has no findings. That of a chat no longer matters once there are entries.
    boolean isCopy = state.findings().copyOf().isPresent();
    if (!isCopy && (open.isEmpty() || sequenceNr - open.getLast().sequenceNr() >= EVERY)) {
      open.add(new Checkpoint(sequenceNr, state.withoutEntries()));
    }
    return reached;
  }

  private Optional<Checkpoint> removeUpTo(long index) {
    Optional<Checkpoint> last = Optional.empty();
    while (!open.isEmpty() && open.getFirst().lastIndex() <= index) {
      last = Optional.of(open.removeFirst());
    }
    return last;
  }
}
