package dchat.raft;

import dchat.raft.log.EntryFormat;
import dchat.raft.log.LogEntry;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Splits a message that doesn't fit into a frame or may take long on its line, and joins the parts
 * again.
 *
 * <p>Leaders before 0.4.0 appended commands of any size. Such an entry can't be left out, because a
 * node that was alone may have committed it.
 *
 * <p>No heartbeat can overtake a message, and at 2 Mbit/s a full one takes longer than an election
 * timeout. Its parts show that the leader is alive.
 */
final class MessageParts {
  private static final int PART_BYTES = 32 * 1024;

  /** A shorter round trip means a local network, where splitting would only cost time. */
  private static final Duration DISTANT = Duration.ofMillis(5);

  private ByteArrayOutputStream received = new ByteArrayOutputStream();

  /** Returns whether the message has to be split for a line with that round trip. */
  static boolean isTooLarge(PeerMessage.AppendEntries message, Supplier<Duration> roundTrip) {
    List<LogEntry> entries = message.entries();
    // An entry that exceeds a frame is always alone in its message.
    return EntryFormat.size(entries) > PART_BYTES
        && (entries.getFirst().payload().length > RaftActor.MAX_COMMAND_BYTES
            || roundTrip.get().compareTo(DISTANT) >= 0);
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
