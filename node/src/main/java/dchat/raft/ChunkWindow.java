package dchat.raft;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The chunks of a snapshot that its receiver hasn't stored yet. Keeps enough of them in flight to
 * fill the line, and no more, because heartbeats wait behind them on the same connection.
 *
 * <p>The receiver stores chunks only in order. So after a timeout the oldest chunk is repeated, and
 * once that is stored, all later ones (go-back-N). Times come from a clock that never jumps.
 */
final class ChunkWindow {
  /** Limits the memory on both sides. Enough for 250 Mbit/s at a round trip of 250 ms. */
  static final int MAX_BYTES = 8 << 20;

  /** Artery drops messages if thousands are queued. */
  static final int MAX_CHUNKS = 256;

  /** Allows a quarter more than the link holds, so queueing adds a quarter to the round trip. */
  private static final double GAIN = 1.25;

  /** Nothing else arrives while a chunk does, so it must take far less than an election timeout. */
  private static final Duration CHUNK_TIME = Duration.ofMillis(40);

  private static final int MIN_CHUNK_BYTES = 8 << 10;

  /** Leaves TCP the time to repeat a lost packet (RFC 6298, section 2.4). */
  static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

  private static final int ANSWER_TIMES_PER_TIMEOUT = 3;
  private static final int MAX_DOUBLINGS = 2;

  /**
   * @param isRepeated whether an answer may belong to an earlier copy, and so measures nothing
   */
  private record InFlight(
      PeerMessage.InstallSnapshot chunk, SendWindow.Sent sent, boolean isRepeated) {}

  private final SendWindow window = new SendWindow(1, MAX_BYTES, GAIN);
  private final Consumer<PeerMessage> send;
  private final Deque<InFlight> inFlight = new ArrayDeque<>();

  /** Chunks that have to be sent again. They follow those in flight. */
  private final Deque<PeerMessage.InstallSnapshot> lost = new ArrayDeque<>();

  private long stored;
  private long answerNanos;
  private long waitingSinceNanos;

  /** Timeouts since the peer last stored a chunk. */
  private int timeouts;

  ChunkWindow(Consumer<PeerMessage> send) {
    this.send = send;
  }

  /** Returns whether a new chunk may be sent. */
  boolean hasRoom() {
    return lost.isEmpty() && hasRoomInFlight();
  }

  /** The oldest chunk doesn't count, so that the line stays full while the peer stores it. */
  private boolean hasRoomInFlight() {
    long travelling = inFlight.stream().skip(1).mapToLong(each -> each.sent().bytes()).sum();
    return timeouts == 0 && inFlight.size() < MAX_CHUNKS && travelling < window.bytes();
  }

  /** Returns the size for the next chunk: small on a slow line, and the limit on a fast one. */
  int chunkBytes(int limit) {
    long shortest = window.shortest().toNanos();
    long fitting = shortest == 0 ? 0 : window.bytes() * CHUNK_TIME.toNanos() / shortest;
    return Math.clamp(fitting, Math.min(MIN_CHUNK_BYTES, limit), limit);
  }

  void send(PeerMessage.InstallSnapshot chunk, long nanos) {
    transmit(chunk, nanos, false);
  }

  /**
   * Returns whether a request for this chunk shows that the peer has lost chunks that it had
   * stored. A lower number than before may just be a late answer, so it counts only if it is 0 or
   * follows a timeout.
   */
  boolean isLostByPeer(long nextChunk) {
    return nextChunk < stored && (nextChunk == 0 || timeouts > 0);
  }

  /**
   * Handles the answer that the peer has stored all chunks before this one.
   *
   * @return whether that is news
   */
  boolean onStored(long nextChunk, long nanos) {
    if (nextChunk <= stored) {
      return false;
    }
    stored = nextChunk;
    timeouts = 0;
    waitingSinceNanos = nanos;
    while (!inFlight.isEmpty() && inFlight.peek().chunk().chunk() < stored) {
      measure(inFlight.remove(), nanos);
    }
    lost.removeIf(chunk -> chunk.chunk() < stored);
    while (!lost.isEmpty() && hasRoomInFlight()) {
      transmit(lost.remove(), nanos, true);
    }
    return true;
  }

  private void measure(InFlight answered, long nanos) {
    if (answered.isRepeated()) {
      window.dropped(answered.sent());
    } else {
      window.answered(answered.sent(), nanos);
      answerNanos = nanos - answered.sent().nanos();
    }
  }

  /** Repeats the oldest chunk if its answer is overdue. */
  void repeatIfOverdue(long nanos) {
    long timeout = Math.max(MIN_TIMEOUT.toNanos(), ANSWER_TIMES_PER_TIMEOUT * answerNanos);
    if (inFlight.isEmpty()
        || nanos - waitingSinceNanos < timeout << Math.min(timeouts, MAX_DOUBLINGS)) {
      return;
    }
    timeouts++;
    while (!inFlight.isEmpty()) {
      InFlight newest = inFlight.removeLast();
      window.dropped(newest.sent());
      lost.addFirst(newest.chunk());
    }
    transmit(lost.remove(), nanos, true);
  }

  private void transmit(PeerMessage.InstallSnapshot chunk, long nanos, boolean isRepeated) {
    if (inFlight.isEmpty()) {
      waitingSinceNanos = nanos;
    }
    inFlight.add(new InFlight(chunk, window.sent(chunk.data().length, nanos), isRepeated));
    send.accept(chunk);
  }
}
