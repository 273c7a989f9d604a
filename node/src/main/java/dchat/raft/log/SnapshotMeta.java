package dchat.raft.log;

import dchat.raft.cluster.Membership;
import java.util.List;

/**
 * Describes a snapshot: it replaces all entries up to {@code lastIndex} and contains the resulting
 * membership (thesis, section 5.1).
 *
 * @param lastTimestampMillis the last entry's time, so that the next entry's is never earlier
 * @param membershipIndex index of the entry that {@code membership} comes from
 * @param terms the latest terms up to {@code lastIndex}, oldest first and without gaps
 */
public record SnapshotMeta(
    long lastIndex,
    long lastTerm,
    long lastTimestampMillis,
    Membership membership,
    long membershipIndex,
    List<TermStart> terms) {

  /** Versions up to 0.11.0 stored and sent no terms. */
  public SnapshotMeta {
    terms = terms == null ? List.of(new TermStart(lastIndex, lastTerm, 0)) : List.copyOf(terms);
  }

  /** Describes a snapshot of which only the last entry's term is known. */
  public SnapshotMeta(
      long lastIndex,
      long lastTerm,
      long lastTimestampMillis,
      Membership membership,
      long membershipIndex) {
    this(lastIndex, lastTerm, lastTimestampMillis, membership, membershipIndex, null);
  }
}
