package dchat.raft.log;

import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The log in memory: the entries after the last compacted one, and the membership they describe. It
 * knows nothing about leadership or commitment.
 */
public final class RaftLog {
  /** Each chunk of a snapshot carries these, at about 12 bytes each. */
  static final int MAX_COMPACTED_TERMS = 100;

  private final List<LogEntry> entries = new ArrayList<>();
  private final TreeMap<Long, Membership> memberships = new TreeMap<>();
  private final TreeMap<Long, TermStart> terms = new TreeMap<>();
  private long baseIndex;
  private long baseTerm;
  private long baseTimestampMillis;
  private long bytes;

  /**
   * Creates an empty log. Its membership is {@code bootstrap} until an entry describes another one.
   */
  public RaftLog(Membership bootstrap) {
    memberships.put(0L, bootstrap);
    terms.put(0L, new TermStart(0, 0, 0));
  }

  /** Returns a log that begins after a snapshot. */
  static RaftLog behind(SnapshotMeta meta) {
    RaftLog log = new RaftLog(meta.membership());
    log.startBehind(meta);
    return log;
  }

  /** Returns an independent copy. */
  RaftLog copy() {
    RaftLog copy = new RaftLog(memberships.firstEntry().getValue());
    copy.baseIndex = baseIndex;
    copy.baseTerm = baseTerm;
    copy.baseTimestampMillis = baseTimestampMillis;
    copy.bytes = bytes;
    copy.memberships.clear();
    copy.memberships.putAll(memberships);
    copy.terms.clear();
    copy.terms.putAll(terms);
    copy.entries.addAll(entries);
    return copy;
  }

  /** The index of the last compacted entry, or 0 if nothing was compacted. */
  public long baseIndex() {
    return baseIndex;
  }

  /** 0 for an empty log. */
  public long lastIndex() {
    return baseIndex + entries.size();
  }

  /** The total size of the entries, by {@link LogEntry#sizeBytes()}. */
  public long sizeBytes() {
    return bytes;
  }

  /** The entries, oldest first. */
  List<LogEntry> entries() {
    return Collections.unmodifiableList(entries);
  }

  /** 0 for an empty log. */
  public long lastTerm() {
    return entries.isEmpty() ? baseTerm : entries.getLast().term();
  }

  /** The last entry's time in milliseconds since 1970, or 0 for an empty log. */
  public long lastTimestampMillis() {
    return entries.isEmpty() ? baseTimestampMillis : entries.getLast().timestampMillis();
  }

  /** Returns whether {@link #term(long)} is known: for the base index and all entries after it. */
  public boolean knowsTerm(long index) {
    return index >= baseIndex && index <= lastIndex();
  }

  /**
   * @throws IndexOutOfBoundsException unless {@link #knowsTerm(long)}
   */
  public long term(long index) {
    return index == baseIndex ? baseTerm : entry(index).term();
  }

  /** Returns the checksum of the entry at {@code index}, or 0 if it isn't in memory. */
  public int checksum(long index) {
    return index > baseIndex && index <= lastIndex() ? entry(index).checksum() : 0;
  }

  /**
   * Returns whether the entry at {@code index}, as far as it is known, has that term and checksum.
   *
   * @param checksum 0 if it isn't known
   */
  public boolean matches(long index, long term, int checksum) {
    if (!knowsTerm(index) || term(index) != term) {
      return false;
    }
    int own = checksum == 0 ? 0 : checksum(index);
    return own == 0 || own == checksum;
  }

  /**
   * Returns the id of the history that begins with this log's first entry, as the state machine
   * reports it after that entry. Empty if the log has no such entry.
   */
  public Optional<String> historyId() {
    return baseIndex > 0 || entries.isEmpty()
        ? Optional.empty()
        : Optional.of(LogEntry.historyId(entries.getFirst().timestampMillis()));
  }

  /**
   * @throws IndexOutOfBoundsException if the entry was compacted or doesn't exist
   */
  LogEntry entry(long index) {
    return entries.get(Math.toIntExact(index - baseIndex - 1));
  }

  /**
   * Returns the membership in force: the latest in the log, committed or not (thesis, section 4.1).
   */
  public Membership membership() {
    return memberships.lastEntry().getValue();
  }

  /** Returns the membership as of {@code index}, which must not be compacted. */
  public Membership membershipAt(long index) {
    return memberships.floorEntry(index).getValue();
  }

  /**
   * Returns whether {@code id} is a voter in the membership as of {@code index} or in any later
   * one.
   *
   * @param index must not be compacted
   */
  public boolean isVoterFrom(long index, NodeId id) {
    return memberships.tailMap(memberships.floorKey(index), true).values().stream()
        .anyMatch(membership -> membership.isVoter(id));
  }

  /**
   * Returns the index of the entry that {@link #membership()} comes from, or 0 for the bootstrap
   * membership.
   */
  public long membershipIndex() {
    return memberships.lastKey();
  }

  /**
   * @throws IllegalArgumentException if {@code added} doesn't continue the log
   */
  public void append(List<LogEntry> added) {
    for (LogEntry entry : added) {
      if (entry.index() != lastIndex() + 1 || entry.term() < lastTerm()) {
        throw new IllegalArgumentException(
            "entry %d of term %d can't follow entry %d of term %d"
                .formatted(entry.index(), entry.term(), lastIndex(), lastTerm()));
      }
      if (entry.term() > lastTerm()) {
        terms.put(entry.index(), new TermStart(entry.index(), entry.term(), entry.checksum()));
      }
      entries.add(entry);
      bytes += entry.sizeBytes();
      if (entry.kind() == LogEntry.Kind.CONFIGURATION) {
        memberships.put(entry.index(), RaftCbor.readMembership(entry.payload()));
      }
    }
  }

  /**
   * Removes the entry at {@code fromIndex} and all later ones.
   *
   * @throws IndexOutOfBoundsException if some of them were compacted
   */
  void truncateFrom(long fromIndex) {
    drop(entries.subList(Math.toIntExact(fromIndex - baseIndex - 1), entries.size()));
    memberships.tailMap(fromIndex, true).clear();
    terms.tailMap(fromIndex, true).clear();
  }

  /**
   * Drops the entries up to {@code index}.
   *
   * @throws IndexOutOfBoundsException unless {@code index} is in the log
   */
  void compactTo(long index) {
    SnapshotMeta meta = describe(index);
    drop(entries.subList(0, Math.toIntExact(index - baseIndex)));
    baseIndex = index;
    baseTerm = meta.lastTerm();
    baseTimestampMillis = meta.lastTimestampMillis();
    memberships.headMap(meta.membershipIndex(), false).clear();
    takeTerms(meta);
  }

  /**
   * Replaces entries by a snapshot. Later entries stay if they continue the snapshot. Otherwise
   * they contradict it, and the whole log is dropped (paper, figure 13, rules 6 and 7).
   */
  void install(SnapshotMeta meta) {
    if (continues(meta)) {
      compactTo(meta.lastIndex());
      // After a rollback, the replaced entries may be those of another leader of the same term.
      takeTerms(meta);
    } else {
      drop(entries);
      startBehind(meta);
    }
  }

  /** Returns whether this log includes all entries of the snapshot, compacted or not. */
  public boolean holds(SnapshotMeta meta) {
    return meta.lastIndex() < baseIndex || continues(meta);
  }

  private boolean continues(SnapshotMeta meta) {
    return knowsTerm(meta.lastIndex()) && term(meta.lastIndex()) == meta.lastTerm();
  }

  private void startBehind(SnapshotMeta meta) {
    baseIndex = meta.lastIndex();
    baseTerm = meta.lastTerm();
    baseTimestampMillis = meta.lastTimestampMillis();
    memberships.clear();
    memberships.put(meta.membershipIndex(), meta.membership());
    terms.clear();
    takeTerms(meta);
  }

  private void takeTerms(SnapshotMeta meta) {
    terms.headMap(meta.lastIndex(), true).clear();
    meta.terms().forEach(start -> terms.put(start.index(), start));
  }

  /**
   * Returns whether the snapshot certainly has another entry at {@code index} than this log has or
   * had. Both must reach that far.
   */
  public boolean differsAt(long index, SnapshotMeta snapshot) {
    if (index < terms.firstKey()) {
      return false;
    }
    TermStart own = terms.floorEntry(index).getValue();
    return snapshot.terms().reversed().stream()
        .filter(start -> start.index() <= index)
        .findFirst()
        .map(own::differsFrom)
        .orElse(own.term() > snapshot.terms().getFirst().term());
  }

  private void drop(List<LogEntry> part) {
    bytes -= part.stream().mapToLong(LogEntry::sizeBytes).sum();
    part.clear();
  }

  /**
   * Describes a snapshot of all entries up to {@code index}.
   *
   * @throws IndexOutOfBoundsException unless {@link #knowsTerm(long)}
   */
  public SnapshotMeta describe(long index) {
    List<TermStart> latest =
        terms.headMap(index, true).descendingMap().values().stream()
            .limit(MAX_COMPACTED_TERMS)
            .toList();
    return new SnapshotMeta(
        index,
        term(index),
        index == baseIndex ? baseTimestampMillis : entry(index).timestampMillis(),
        membershipAt(index),
        memberships.floorKey(index),
        latest.reversed());
  }

  /** Returns the last entry up to an index that is from before this time, or else the base. */
  public long lastIndexBefore(long millis, long upTo) {
    long index = Math.clamp(upTo, baseIndex, lastIndex());
    while (index > baseIndex && entry(index).timestampMillis() >= millis) {
      index--;
    }
    return index;
  }

  /** Returns the index before the longest tail with at most this many entries and bytes. */
  public long indexBeforeTail(long maxEntries, long maxBytes) {
    long index = lastIndex();
    long end = Math.max(baseIndex, index - maxEntries);
    long tailBytes = 0;
    while (index > end && tailBytes + entry(index).sizeBytes() <= maxBytes) {
      tailBytes += entry(index).sizeBytes();
      index--;
    }
    return index;
  }

  /**
   * Returns whether a log with that last entry is at least as up-to-date as this one (paper,
   * section 5.4.1).
   */
  public boolean isUpToDate(long otherLastIndex, long otherLastTerm) {
    return otherLastTerm > lastTerm()
        || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex());
  }

  /**
   * Returns entries from {@code fromIndex} on, as many as the limits allow, but at least one if
   * there is any.
   *
   * @param maxBytes limit for the sum of {@link LogEntry#sizeBytes()}
   */
  public List<LogEntry> slice(long fromIndex, long toIndex, int maxBytes, int maxEntries) {
    List<LogEntry> slice = new ArrayList<>();
    long bytes = 0;
    long last = Math.min(toIndex, lastIndex());
    for (long index = fromIndex; index <= last && slice.size() < maxEntries; index++) {
      LogEntry entry = entry(index);
      bytes += entry.sizeBytes();
      if (!slice.isEmpty() && bytes > maxBytes) {
        break;
      }
      slice.add(entry);
    }
    return slice;
  }

  /** Returns whether the entries from {@code fromIndex} on have at least that total size. */
  public boolean isAsLarge(long fromIndex, int sizeBytes) {
    long sum = 0;
    for (long index = fromIndex; index <= lastIndex() && sum < sizeBytes; index++) {
      sum += entry(index).sizeBytes();
    }
    return sum >= sizeBytes;
  }

  /** Returns the first index in this log with the same term as the entry at {@code index}. */
  public long firstIndexOfTermAt(long index) {
    long term = term(index);
    long first = index;
    while (first - 1 > baseIndex && term(first - 1) == term) {
      first--;
    }
    return first;
  }

  /**
   * Returns the next index that a leader with this log tries after a follower has reported a
   * conflict (paper, end of section 5.3): the one after its own last entry of the conflicting term
   * if it has any, otherwise the follower's first index of that term. This takes one round per
   * conflicting term instead of one per entry. If the result was compacted, only a snapshot can
   * help the follower.
   */
  public long nextIndexAfterConflict(long conflictTerm, long conflictIndex) {
    long index = Math.clamp(conflictIndex, 1, lastIndex() + 1);
    long last = lastIndex();
    while (last > baseIndex && term(last) > conflictTerm) {
      last--;
    }
    boolean holdsThatTerm = conflictTerm != 0 && term(last) == conflictTerm;
    return holdsThatTerm ? last + 1 : index;
  }
}
