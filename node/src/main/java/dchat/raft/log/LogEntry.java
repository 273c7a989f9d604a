package dchat.raft.log;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * One entry of the replicated log.
 *
 * <p>Serialized as an array, because field names in every entry would cost as much as a short
 * message.
 *
 * @param index position in the log, from 1
 * @param term term of the leader that created it, from 1
 * @param timestampMillis the cluster's time in milliseconds since 1970, which goes back if most
 *     clocks do; the only clock that applying an entry may use
 * @param payload depends on {@code kind}; must not be modified
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record LogEntry(long index, long term, long timestampMillis, Kind kind, byte[] payload) {

  /** What the payload contains. */
  public enum Kind {
    /** Nothing. A new leader's first entry, which lets it commit entries of earlier terms. */
    NO_OP,
    /** A command for the {@code StateMachine}. */
    COMMAND,
    /** An encoded {@code Membership}. */
    CONFIGURATION
  }

  /** Returns the id of the history whose first entry has this timestamp. */
  public static String historyId(long firstTimestampMillis) {
    return Long.toString(firstTimestampMillis, Character.MAX_RADIX);
  }

  /**
   * Returns a checksum of the contents, never 0. Together with index and term it tells whether two
   * entries are the same even where disks have been set back.
   */
  public int checksum() {
    var crc = new CRC32C();
    crc.update(
        ByteBuffer.allocate(Long.BYTES + 1)
            .putLong(timestampMillis)
            .put((byte) kind.ordinal())
            .flip());
    crc.update(payload);
    return (int) crc.getValue() | 1;
  }

  /**
   * Returns the size that counts towards limits: the payload plus a fixed allowance for the rest.
   */
  public int sizeBytes() {
    return payload.length + 40;
  }
}
