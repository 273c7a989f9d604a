package dchat.raft.log;

import com.fasterxml.jackson.annotation.JsonFormat;

/**
 * The first known entry of a term in a log. It outlasts compaction, so that a follower can tell
 * whether a snapshot includes the entries that it has committed.
 *
 * @param checksum the {@link LogEntry#checksum()} of the term's first entry, which tells two
 *     leaders of one term apart. 0 if the term may have begun before {@code index}
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record TermStart(long index, long term, int checksum) {

  /** Returns whether the entries of the two certainly come from different leaders. */
  boolean differsFrom(TermStart other) {
    return term != other.term || checksum != 0 && other.checksum != 0 && !equals(other);
  }
}
