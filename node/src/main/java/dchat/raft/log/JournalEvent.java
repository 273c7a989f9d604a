package dchat.raft.log;

import dchat.raft.cluster.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * One change of a replica's durable state (paper, figure 2: currentTerm, votedFor, log[]), as the
 * {@link Journal} stores it. Each event describes its change completely, so that replaying the
 * journal gives exactly the log that was in memory.
 */
public sealed interface JournalEvent {

  /** The current term is {@code term}, with this vote. */
  record TermChanged(long term, Optional<NodeId> votedFor) implements JournalEvent {}

  /** Entries were appended. */
  record Appended(List<LogEntry> entries) implements JournalEvent {}

  /** The entry at {@code fromIndex} and all later ones were removed. */
  record Truncated(long fromIndex) implements JournalEvent {}

  /** The entries up to {@code index} were dropped. The state machine holds them durably. */
  record Compacted(long index) implements JournalEvent {}

  /** A snapshot replaced the entries it includes, and all entries that contradict it. */
  record SnapshotInstalled(SnapshotMeta meta) implements JournalEvent {}

  /** While the log was empty, {@code peer} had a chat. */
  record HeardOfChat(NodeId peer) implements JournalEvent {}

  /** This data is a copy of that of the node at {@code originalAddress}, which ran beside it. */
  record FoundToBeCopy(String originalAddress) implements JournalEvent {}
}
