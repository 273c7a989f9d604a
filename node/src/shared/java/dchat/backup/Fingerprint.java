package dchat.backup;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Identifies the parts that a shared file has at one moment. A node computes it from its stored
 * checksums, and a client from the bytes, so an unfinished or damaged copy never counts as whole.
 */
public final class Fingerprint {
  private final MessageDigest digest = BackupFormat.sha256();

  /** Returns the checksum that replicas store for a part. It must never change. */
  public static long checksumOf(byte[] bytes) {
    var high = new CRC32C();
    var low = new CRC32();
    high.update(bytes);
    low.update(bytes);
    return high.getValue() << 32 | low.getValue();
  }

  /** Adds the next part. */
  public void add(long number, long checksum) {
    digest.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(number).putLong(checksum).array());
  }

  /** Returns the result. Call it once. */
  public long value() {
    return ByteBuffer.wrap(digest.digest()).getLong();
  }
}
