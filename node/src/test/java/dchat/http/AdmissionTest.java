package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** How new connections share HTTP's threads with open ones. The tests run the pool's tasks. */
class AdmissionTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final BlockingQueue<Runnable> pool = new LinkedBlockingQueue<>();
  private final AtomicLong nanoTime = new AtomicLong();
  private final AdmissionQueue queue = new AdmissionQueue(pool::add, 1, nanoTime::incrementAndGet);
  private final List<Integer> admitted = new ArrayList<>();

  private Runnable arrive(int connection) {
    Runnable admit = () -> admitted.add(connection);
    queue.add(admit);
    return admit;
  }

  private void drain() {
    while (!pool.isEmpty()) {
      pool.remove().run();
    }
  }

  private CompletionStage<String> passed(Source<String, ?> sent, boolean encrypted) {
    return sent.map(ByteString::fromString)
        .via(new AdmissionStage(queue, encrypted))
        .runFold("", (all, bytes) -> all + bytes.utf8String(), HttpTest.KIT.system());
  }

  @Test
  void other_work_waits_for_one_turn_at_most_and_nobody_is_forgotten() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      List<Runnable> arrived = new ArrayList<>(List.of(arrive(0)));
      Set<Integer> expected = new HashSet<>(Set.of(0));
      for (int step = 0; step < 200; step++) {
        int kind = random.nextInt(5);
        int someone = random.nextInt(arrived.size());
        int before = admitted.size();
        if (kind == 0) {
          expected.add(arrived.size());
          arrived.add(arrive(arrived.size()));
        } else if (kind == 1 && !admitted.contains(someone)) {
          queue.remove(arrived.get(someone));
          expected.remove(someone);
        } else if (kind == 2) {
          pool.add(() -> assertThat(admitted.size() - before).isLessThanOrEqualTo(1));
        } else if (!pool.isEmpty()) {
          pool.remove().run();
        }
      }
      drain();
      assertThat(admitted).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(expected);
      admitted.clear();
    }
  }

  @Test
  void a_probe_overtakes_a_crowd_without_starving_it() {
    for (int i = 0; i <= 1000; i++) {
      arrive(i);
    }
    assertThat(admitted).containsExactly(0);
    drain();
    assertThat(admitted).startsWith(0, 1000, 1, 999, 2);
  }

  @Test
  void a_slow_pool_admits_more_per_turn_up_to_a_limit() {
    for (int i = 0; i <= 1000; i++) {
      arrive(i);
    }
    List<Integer> perTurn = new ArrayList<>();
    for (int millis : List.of(10, 400, 60_000, 10)) {
      admitted.clear();
      nanoTime.addAndGet(Duration.ofMillis(millis).toNanos());
      pool.remove().run();
      perTurn.add(admitted.size());
    }
    assertThat(perTurn).containsExactly(1, 10, 16, 1);
  }

  @Test
  void the_delay_is_that_of_the_oldest_connection() {
    arrive(0);
    arrive(1);
    nanoTime.addAndGet(Duration.ofSeconds(3).toNanos());
    arrive(2);
    assertThat(queue.longestWait().toSeconds()).isEqualTo(3);
    drain();
    assertThat(queue.longestWait()).isZero();
  }

  @Test
  void a_client_that_gives_up_gets_no_handshake() {
    arrive(0);
    assertThat(passed(Source.from(List.of("hello", "alert")), true))
        .succeedsWithin(TIMEOUT)
        .isEqualTo("");
  }

  @Test
  void a_plain_request_arrives_whole_although_its_client_has_closed_its_half() {
    for (String body : List.of("short", "long".repeat(5000))) {
      arrive(0);
      var passed = passed(Source.from(List.of("head", body, "end")), false);
      HttpTest.KIT
          .createTestProbe()
          .awaitAssert(TIMEOUT, () -> assertThat(queue.longestWait()).isPositive());
      drain();
      assertThat(passed).succeedsWithin(TIMEOUT).isEqualTo("head" + body + "end");
    }
  }
}
