package dchat.raft;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Splits a message that doesn't fit into a frame, and joins the parts again. Leaders before 0.4.0
 * appended commands of any size. Such an entry can't be left out, because a node that was alone may
 * have committed it.
 */
final class MessageParts {
  private static final int PART_BYTES = 128 * 1024;

  private ByteArrayOutputStream received = new ByteArrayOutputStream();

  /** Returns whether the message has to be split. A larger entry is always alone in its message. */
  static boolean isTooLarge(PeerMessage.AppendEntries message) {
    return !message.entries().isEmpty()
        && message.entries().getFirst().payload().length > RaftActor.MAX_COMMAND_BYTES;
  }

  static List<PeerMessage.Part> of(PeerMessage.AppendEntries message) {
    byte[] bytes = new PeerSerializer().toBinary(new PeerSerializer.Frame(message));
    List<PeerMessage.Part> parts = new ArrayList<>();
    for (int offset = 0; offset < bytes.length; offset += PART_BYTES) {
      int end = Math.min(offset + PART_BYTES, bytes.length);
      parts.add(
          new PeerMessage.Part(
              message.header(),
              offset,
              Arrays.copyOfRange(bytes, offset, end),
              end == bytes.length));
    }
    return parts;
  }

  /**
   * Returns the message if this part completes it. If a part is missing, the whole message is lost,
   * and the leader repeats it like any other.
   */
  Optional<PeerMessage.AppendEntries> add(PeerMessage.Part part) {
    if (part.offset() == 0) {
      received.reset();
    }
    if (part.offset() != received.size()) {
      return Optional.empty();
    }
    received.writeBytes(part.data());
    if (!part.last()) {
      return Optional.empty();
    }
    byte[] bytes = received.toByteArray();
    received = new ByteArrayOutputStream();
    try {
      return Optional.of(PeerSerializer.readAppendEntries(bytes));
    } catch (IllegalArgumentException ofSeveralMessages) {
      return Optional.empty();
    }
  }
}
