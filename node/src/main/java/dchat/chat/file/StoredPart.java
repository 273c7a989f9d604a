package dchat.chat.file;

import dchat.backup.Fingerprint;
import java.util.OptionalLong;

/**
 * A part of a file as this replica has it.
 *
 * @param checksum empty for a part from before 0.4.0 that hasn't been given one yet
 * @param bytes unchecked; empty if they are missing or unreadable. A real part is never empty
 */
public record StoredPart(PartKey key, OptionalLong checksum, byte[] bytes) {

  /**
   * Returns the CRC-32C and the CRC-32 side by side. Their polynomials have no common factor, so
   * together they are as strong as a CRC of 64 bits. Processors compute both many times faster than
   * SHA-256, which matters on the thread that applies messages. A cryptographic hash would add
   * nothing, because anybody who can change a part can change its checksum, too.
   *
   * <p>Replicas store and compare the result, so it must never change.
   */
  public static long checksumOf(byte[] bytes) {
    return Fingerprint.checksumOf(bytes);
  }

  public boolean isIntact() {
    return matches(bytes);
  }

  /** Returns whether these are the part's bytes, as far as this replica can tell. */
  public boolean matches(byte[] copy) {
    return copy.length > 0 && (checksum.isEmpty() || checksum.getAsLong() == checksumOf(copy));
  }
}
