package dchat.http;

import org.apache.pekko.util.ByteString;

/**
 * Checks the lengths of one connection's TLS records. Java waits for records of up to 32 KiB, which
 * don't fit into the buffer of Pekko's TLS stage. That stage would then spin for ever.
 */
final class TlsRecordLimit {
  /** RFC 5246, section 6.2.3. TLS 1.3 allows less. */
  static final int MAX_LENGTH = (1 << 14) + 2048;

  /** The type, two bytes of version, and two of length. */
  private static final int HEADER_BYTES = 5;

  private int headerRead;
  private int length;
  private int bodyLeft;

  /** Takes the next bytes, and returns whether the connection may continue. */
  boolean allows(ByteString bytes) {
    int at = bodyLeft;
    while (at < bytes.size()) {
      byte next = bytes.apply(at++);
      if (headerRead == 0 && next < 0) {
        // SSL 2 has its length in the first bytes.
        return false;
      }
      length = (length << 8 | next & 0xff) & 0xffff;
      headerRead = (headerRead + 1) % HEADER_BYTES;
      if (headerRead == 0) {
        if (length > MAX_LENGTH) {
          return false;
        }
        at += length;
      }
    }
    bodyLeft = at - bytes.size();
    return true;
  }
}
