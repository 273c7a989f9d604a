package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uploads over a modelled line, in simulated time. */
class PacerTest {
  private static final int PART = 128 * 1024;
  private static final long MILLI = 1_000_000;

  private record Event(long nanos, long order, Runnable action) {}

  private final Queue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::order));
  private final Random jitter = new Random(1);
  private final List<Long> queuedNanos = new ArrayList<>();
  private final List<String> order = new ArrayList<>();
  private long now;
  private long scheduled;
  private long term = 1;
  private long roundTripNanos = 80 * MILLI;
  private long partNanos = PART * 8_000L / 20;
  private long lineFreeNanos;
  private final Pacer pacer =
      new Pacer(PART, () -> term, () -> now, delay -> action -> at(now + delay, action));

  private void at(long nanos, Runnable action) {
    events.add(new Event(nanos, scheduled++, action));
  }

  private CompletableFuture<Void> send(String name) {
    order.add(name);
    queuedNanos.add(Math.max(0, lineFreeNanos - now));
    lineFreeNanos = Math.max(lineFreeNanos, now) + partNanos;
    var stored = new CompletableFuture<Void>();
    long late = jitter.nextLong(roundTripNanos / 16);
    at(lineFreeNanos + roundTripNanos + late, () -> stored.complete(null));
    return stored;
  }

  private void upload(String name, int parts) {
    if (parts > 0) {
      pacer.start(PART, () -> send(name)).thenRun(() -> at(now, () -> upload(name, parts - 1)));
    }
  }

  /** Returns how long it took until everything was stored. */
  private long finish() {
    long began = now;
    while (!events.isEmpty()) {
      Event event = events.remove();
      now = event.nanos();
      event.action().run();
    }
    return now - began;
  }

  @ParameterizedTest
  @CsvSource({"80, 20, 160", "250, 20, 320", "80, 100, 800", "20, 1000, 4000"})
  void fills_the_line_and_rarely_doubles_the_time_of_a_message(
      int roundTripMillis, int mbit, int parts) {
    roundTripNanos = roundTripMillis * MILLI;
    partNanos = PART * 8_000L / mbit;

    upload("film", parts);

    long took = finish();

    assertThat(took).isLessThan(parts * partNanos * 13 / 10);
    // After each part, messages wait for more than a round trip until the queue has become shorter.
    long badNanos =
        queuedNanos.stream()
            .mapToLong(queued -> Math.max(0, queued + partNanos - roundTripNanos))
            .sum();
    assertThat(badNanos).isLessThan(took / 25);
  }

  @Test
  void uploads_take_turns_and_queue_no_more_than_one() {
    for (int i = 0; i < 10; i++) {
      upload("film " + i, 20);
    }

    finish();

    assertThat(order.subList(100, 110)).doesNotHaveDuplicates();
    assertThat(queuedNanos).hasSize(200).allMatch(queued -> queued < partNanos);
  }

  @Test
  void measures_again_under_another_leader() {
    roundTripNanos = MILLI;
    upload("near", 20);
    finish();

    term++;
    roundTripNanos = 250 * MILLI;
    upload("far", 160);

    assertThat(finish()).isLessThan(160 * partNanos * 3 / 2);
  }

  @Test
  void a_failed_part_makes_room_for_the_next() {
    var first = new CompletableFuture<Void>();
    pacer.start(PART, () -> first);
    pacer.start(
        PART,
        () -> {
          throw new IllegalStateException("can't be proposed");
        });
    upload("third", 1);
    assertThat(order).isEmpty();

    first.completeExceptionally(new IllegalStateException("no majority"));

    assertThat(order).containsExactly("third");
  }

  @Test
  void small_files_neither_wait_for_each_other_nor_slow_a_large_one() {
    var stored = new CompletableFuture<Void>();
    for (int i = 0; i < 10; i++) {
      assertThat(pacer.start(1_000, () -> stored)).isDone();
    }
    now += MILLI;
    stored.complete(null);

    upload("film", 160);

    assertThat(finish()).isLessThan(160 * partNanos * 13 / 10);
  }
}
