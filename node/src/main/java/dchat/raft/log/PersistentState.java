package dchat.raft.log;

import dchat.raft.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The persistent state that every server keeps (paper, figure 2: currentTerm, votedFor, log[]). A
 * change takes effect in memory at once and is part of the next write to the journal. The {@code
 * durable} methods return how much would survive a crash right now. Check them before promising
 * anything to another node.
 *
 * <p>At most one write is in progress at a time. Changes made meanwhile are written together (group
 * commit).
 */
public final class PersistentState {

  /** Events for the journal to make durable together. */
  public record Write(long number, List<JournalEvent> events) {}

  private record InFlight(long number, long term, Optional<NodeId> votedFor) {}

  private final RaftLog log;
  private long currentTerm;
  private Optional<NodeId> votedFor;
  private Findings findings = Findings.NONE;

  private final List<JournalEvent> unwritten = new ArrayList<>();
  private Optional<InFlight> inFlight = Optional.empty();
  private long lastWriteNumber;

  private long durableTerm;
  private Optional<NodeId> durableVote;
  private long durableIndex;

  /** The durable index once the write in progress has completed. */
  private long inFlightIndex;

  /**
   * Starts with the contents of the journal.
   *
   * @param lastWriteNumber at least as high as the number of any write in progress, so that a late
   *     completion from an earlier journal can't confirm a new write
   */
  public PersistentState(
      long currentTerm, Optional<NodeId> votedFor, RaftLog log, long lastWriteNumber) {
    this.currentTerm = currentTerm;
    this.votedFor = votedFor;
    this.log = log;
    this.lastWriteNumber = lastWriteNumber;
    this.durableTerm = currentTerm;
    this.durableVote = votedFor;
    this.durableIndex = log.lastIndex();
    this.inFlightIndex = log.lastIndex();
  }

  /** Starts with everything that the journal has reported. */
  public static PersistentState of(Journal.Recovered contents, long lastWriteNumber) {
    var state =
        new PersistentState(contents.term(), contents.votedFor(), contents.log(), lastWriteNumber);
    state.findings = contents.findings();
    return state;
  }

  public long currentTerm() {
    return currentTerm;
  }

  public Optional<NodeId> votedFor() {
    return votedFor;
  }

  /** Returns the log for reading only. Change it through the methods of this class. */
  public RaftLog log() {
    return log;
  }

  /**
   * @throws IllegalStateException if {@code term} isn't newer
   */
  public void advanceTerm(long term) {
    if (term <= currentTerm) {
      throw new IllegalStateException("term can't go from " + currentTerm + " to " + term);
    }
    currentTerm = term;
    votedFor = Optional.empty();
    unwritten.add(new JournalEvent.TermChanged(currentTerm, votedFor));
  }

  /**
   * @throws IllegalStateException if another candidate already has this term's vote
   */
  public void voteFor(NodeId candidate) {
    if (votedFor.isPresent() && !votedFor.get().equals(candidate)) {
      throw new IllegalStateException(
          "voted for " + votedFor.get() + " in term " + currentTerm + ", not " + candidate);
    }
    votedFor = Optional.of(candidate);
    JournalEvent vote = new JournalEvent.TermChanged(currentTerm, votedFor);
    if (!unwritten.isEmpty() && unwritten.getLast() instanceof JournalEvent.TermChanged) {
      unwritten.removeLast();
    }
    unwritten.add(vote);
  }

  public Findings findings() {
    return findings;
  }

  /** Records, once, that a peer has a chat. */
  public void heardOfChat(NodeId peer) {
    if (findings.chatAt().isEmpty()) {
      findings = findings.withChatAt(peer);
      unwritten.add(new JournalEvent.HeardOfChat(peer));
    }
  }

  /** Records that this node is a copy of the one at that address. */
  public void foundToBeCopyOf(String originalAddress) {
    findings = findings.asCopyOf(originalAddress);
    unwritten.add(new JournalEvent.FoundToBeCopy(originalAddress));
  }

  /** Writes the current term again, only to test whether writing works. */
  public void writeTermAgain() {
    unwritten.add(new JournalEvent.TermChanged(currentTerm, votedFor));
  }

  public void append(List<LogEntry> entries) {
    log.append(entries);
    if (!unwritten.isEmpty() && unwritten.getLast() instanceof JournalEvent.Appended(var earlier)) {
      earlier.addAll(entries);
    } else {
      unwritten.add(new JournalEvent.Appended(new ArrayList<>(entries)));
    }
  }

  public void truncateFrom(long index) {
    log.truncateFrom(index);
    unwritten.add(new JournalEvent.Truncated(index));
    // The write in progress may contain the entries that were just removed. Its completion must not
    // confirm the entries that replace them.
    durableIndex = Math.min(durableIndex, index - 1);
    inFlightIndex = Math.min(inFlightIndex, index - 1);
  }

  /**
   * Drops the entries up to {@code index}, which the state machine holds durably.
   *
   * @throws IllegalStateException if the journal doesn't hold them durably yet
   */
  public void compactTo(long index) {
    if (index > durableIndex) {
      throw new IllegalStateException(
          "can't compact to " + index + ": durable only to " + durableIndex);
    }
    log.compactTo(index);
    unwritten.add(new JournalEvent.Compacted(index));
  }

  /**
   * Continues after a snapshot that the state machine has durably installed. If this node crashes
   * before the journal records the snapshot, it is restored from the label in the state machine.
   */
  public void install(SnapshotMeta meta) {
    boolean continued =
        log.knowsTerm(meta.lastIndex()) && log.term(meta.lastIndex()) == meta.lastTerm();
    log.install(meta);
    unwritten.add(new JournalEvent.SnapshotInstalled(meta));
    durableIndex = continued ? Math.max(durableIndex, meta.lastIndex()) : meta.lastIndex();
    inFlightIndex = continued ? Math.max(inFlightIndex, meta.lastIndex()) : meta.lastIndex();
  }

  /** Returns whether there is something to write and no write in progress. */
  public boolean mayWrite() {
    return !hasWriteUnderWay() && !unwritten.isEmpty();
  }

  /** Returns the next write, if there is one and no other is in progress. */
  public Optional<Write> nextWrite() {
    if (!mayWrite()) {
      return Optional.empty();
    }
    Write write = new Write(++lastWriteNumber, List.copyOf(unwritten));
    unwritten.clear();
    inFlight = Optional.of(new InFlight(write.number(), currentTerm, votedFor));
    inFlightIndex = log.lastIndex();
    return Optional.of(write);
  }

  /**
   * Records the completion of a write.
   *
   * @return whether it was the write in progress; late completions of older writes are ignored
   */
  public boolean completed(long number) {
    if (inFlight.isEmpty() || inFlight.get().number() != number) {
      return false;
    }
    durableTerm = inFlight.get().term();
    durableVote = inFlight.get().votedFor();
    durableIndex = inFlightIndex;
    inFlight = Optional.empty();
    return true;
  }

  /** Returns whether the current term would survive a crash. */
  public boolean isTermDurable() {
    return durableTerm == currentTerm;
  }

  /** Returns whether this term's vote for {@code candidate} would survive a crash. */
  public boolean isVoteDurable(NodeId candidate) {
    return isTermDurable() && durableVote.filter(candidate::equals).isPresent();
  }

  /** Returns the index up to which the log would survive a crash. */
  public long durableIndex() {
    return durableIndex;
  }

  boolean hasWriteUnderWay() {
    return inFlight.isPresent();
  }

  /** Returns the number of the last write. */
  public long lastWriteNumber() {
    return lastWriteNumber;
  }
}
