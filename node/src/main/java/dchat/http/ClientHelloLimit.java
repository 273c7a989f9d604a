package dchat.http;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLException;
import org.apache.pekko.util.ByteString;

/**
 * Limits the lists in a ClientHello (RFC 8446, section 4.1.2). The JDK keeps about 50 bytes for
 * each item until the handshake ends, so 8 KiB of signature algorithms would take 200 KiB. A limit
 * for the whole message can't prevent that, because post-quantum key shares need several KiB.
 */
final class ClientHelloLimit {
  /** Browsers and OpenSSL need less than 200, and the length of the host name. */
  static final int MAX_LIST_BYTES = 768;

  /** What a key share or a session ticket counts, whatever its size. */
  private static final int OPAQUE_ITEM_BYTES = 8;

  private static final int CLIENT_HELLO = 1;

  private ClientHelloLimit() {}

  /**
   * @param messages the content of the handshake records that the engine is about to process
   */
  static void check(ByteString messages) throws SSLException {
    if (messages.isEmpty() || messages.head() != CLIENT_HELLO) {
      return;
    }
    try {
      if (listBytes(messages.asByteBuffer()) > MAX_LIST_BYTES) {
        throw new SSLException("the lists in the ClientHello are too long");
      }
    } catch (BufferUnderflowException e) {
      throw new SSLException("the ClientHello is malformed", e);
    }
  }

  private static int listBytes(ByteBuffer messages) throws SSLException {
    ByteBuffer hello = take(messages, messages.getInt() & 0xffffff);
    if (messages.hasRemaining()) {
      throw new SSLException("another message follows the ClientHello");
    }
    take(hello, 2 + 32); // version and random
    take(hello, Byte.toUnsignedInt(hello.get())); // session id
    int bytes = vector(hello).remaining(); // cipher suites
    take(hello, Byte.toUnsignedInt(hello.get())); // compression methods
    ByteBuffer extensions = hello.hasRemaining() ? vector(hello) : hello;
    while (extensions.hasRemaining()) {
      int type = extensions.getChar();
      ByteBuffer content = vector(extensions);
      bytes +=
          switch (type) {
            // Server names, status requests, groups, signature algorithms and CAs.
            case 0, 5, 17, 10, 13, 50, 47 -> content.remaining();
            // Each ticket precedes its age, and each key share follows its group.
            case 41 -> OPAQUE_ITEM_BYTES * countItems(vector(content), 0, 4);
            case 51 -> OPAQUE_ITEM_BYTES * countItems(vector(content), 2, 0);
            default -> 0;
          };
    }
    return bytes;
  }

  private static int countItems(ByteBuffer list, int bytesBefore, int bytesAfter) {
    int count = 0;
    for (; list.hasRemaining(); count++) {
      take(list, bytesBefore);
      vector(list);
      take(list, bytesAfter);
    }
    return count;
  }

  /** Reads a length of two bytes, and returns that many. */
  private static ByteBuffer vector(ByteBuffer from) {
    return take(from, from.getChar());
  }

  private static ByteBuffer take(ByteBuffer from, int length) {
    if (length > from.remaining()) {
      throw new BufferUnderflowException();
    }
    ByteBuffer taken = from.slice(from.position(), length);
    from.position(from.position() + length);
    return taken;
  }
}
