package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Membership;
import dchat.raft.log.SnapshotMeta;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends chunks over a model of a line to a peer that stores them in order. Time is simulated. */
class ChunkWindowTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final int LIMIT = 128 << 10;

  private record Answer(long nanos, long nextChunk) {}

  private final ChunkWindow window = new ChunkWindow(this::carry);
  private final Deque<Answer> answers = new ArrayDeque<>();
  private final Map<Integer, byte[]> contents = new HashMap<>();

  private long megabits = 20;
  private long roundTrip = 80 * MILLI;
  private long storing = MILLI / 2;
  private boolean isCut;

  private long now;
  private long lineFree;
  private long peerFree;
  private long nextNew;
  private long nextStored;
  private long storedBytes;
  private long messages;
  private long longestQueue;

  @ParameterizedTest
  @CsvSource({
    "2, 1", "2, 80", "2, 250", "20, 1", "20, 30", "20, 80", "20, 250", "200, 80", "1000, 1"
  })
  void a_line_is_filled_and_heartbeats_wait_little(long megabitsPerSecond, long millis) {
    megabits = megabitsPerSecond;
    roundTrip = millis * MILLI;

    run(60);

    assertThat(storedBytes * 8 / 60).isGreaterThan(megabits * 850_000);
    assertThat(longestQueue).isLessThan(220 * MILLI);
    assertThat(messages).as("nothing is repeated").isEqualTo(nextNew);
  }

  @Test
  void a_slow_disk_gets_large_chunks_and_few_at_a_time() {
    megabits = 1_000;
    roundTrip = MILLI;
    storing = 30 * MILLI;

    run(10);

    assertThat(window.chunkBytes(LIMIT)).isEqualTo(LIMIT);
    assertThat(nextNew - nextStored + answers.size()).isLessThanOrEqualTo(3);
  }

  @Test
  void the_bytes_in_flight_are_limited_on_any_line() {
    megabits = 100_000;
    roundTrip = 250 * MILLI;

    run(20);

    assertThat(answers).hasSize(ChunkWindow.MAX_BYTES / LIMIT + 1);
  }

  @Test
  void a_silent_peer_gets_single_chunks_ever_more_rarely_and_then_all_that_it_lacks() {
    run(5);
    isCut = true;
    run(2);
    long before = messages;
    long firstUnsent = nextNew;

    run(12);
    assertThat(messages - before).as("after 3, 7 and 11 s").isEqualTo(3);

    isCut = false;
    run(4);
    assertThat(nextStored).isGreaterThan(firstUnsent);
  }

  @Test
  void a_peer_that_pauses_gets_at_most_one_window_twice() {
    run(5);
    int inFlight = answers.size();
    peerFree = now + 2 * SECOND;

    run(10);

    assertThat(messages - nextNew).isBetween(1L, inFlight + 2L);
  }

  @Test
  void the_timeout_grows_with_the_time_that_answers_take() {
    roundTrip = 900 * MILLI;
    run(5);
    peerFree = now + 2 * SECOND;

    run(5);

    assertThat(messages).isEqualTo(nextNew);
  }

  @Test
  void a_late_answer_is_harmless_but_a_peer_that_stays_behind_has_lost_its_chunks() {
    run(1);
    assertThat(window.isLostByPeer(0)).isTrue();
    assertThat(window.isLostByPeer(1)).isFalse();

    isCut = true;
    run(2);
    assertThat(window.isLostByPeer(1)).isTrue();
  }

  private void run(long seconds) {
    long end = now + seconds * SECOND;
    while (now < end) {
      while (window.hasRoom()) {
        window.send(chunk(nextNew++, window.chunkBytes(LIMIT)), now);
      }
      long tick = now + 100 * MILLI;
      if (answers.isEmpty() || answers.peek().nanos() > tick) {
        now = tick;
      } else {
        now = answers.peek().nanos();
        window.onStored(answers.remove().nextChunk(), now);
      }
      window.repeatIfOverdue(now);
    }
  }

  private void carry(PeerMessage message) {
    var chunk = (PeerMessage.InstallSnapshot) message;
    messages++;
    if (isCut) {
      return;
    }
    lineFree = Math.max(lineFree, now) + chunk.data().length * 8_000L / megabits;
    longestQueue = Math.max(longestQueue, lineFree - now);
    peerFree = Math.max(peerFree, lineFree + roundTrip / 2) + storing;
    if (chunk.chunk() == nextStored) {
      nextStored++;
      storedBytes += chunk.data().length;
    }
    answers.add(new Answer(peerFree + roundTrip / 2, nextStored));
  }

  private PeerMessage.InstallSnapshot chunk(long number, int bytes) {
    return new PeerMessage.InstallSnapshot(
        ReplicaFixture.header(ReplicaFixture.SELF, 1),
        new SnapshotMeta(20, 1, 0, Membership.of(), 0),
        7,
        number,
        contents.computeIfAbsent(bytes >> 10 << 10, byte[]::new),
        false,
        "http://self");
  }
}
