package dchat.client.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Latency counts requests that begin in the window, throughput those that end in it. */
class WindowTest {
  private static final long BEGIN = 1_000_000;
  private static final long END = 9_000_000;

  private final Measurements measurements = new Measurements();

  @Test
  void nothing_counts_before_the_window_is_set() {
    long now = System.nanoTime();
    measurements.done(Kind.WRITE, now, now, 1);
    measurements.failed("x", now, 1);
    assertThat(measurements.completed(Kind.WRITE)).isZero();
    assertThat(measurements.takeInterval(Kind.WRITE).getTotalCount()).isZero();
    assertThat(measurements.errors()).isEmpty();
  }

  @Test
  void latency_and_throughput_count_different_requests() {
    measurements.open(BEGIN, END);
    measurements.done(Kind.WRITE, BEGIN - 1, BEGIN + 5_000, 1);
    measurements.done(Kind.WRITE, BEGIN, BEGIN + 2_000_000, 1);
    measurements.done(Kind.WRITE, END - 1, END + 3_000_000, 1);
    measurements.done(Kind.WRITE, END, END + 1, 1);
    Histogram interval = measurements.takeInterval(Kind.WRITE);
    assertThat(measurements.completed(Kind.WRITE)).isEqualTo(2);
    assertThat(interval.getTotalCount()).isEqualTo(2);
    assertThat(interval.getMaxValue()).isBetween(3_000L, 3_010L);
    assertThat(measurements.takeInterval(Kind.WRITE).getTotalCount()).isZero();
  }

  @Test
  void a_delivery_counts_for_the_last_restart_before_it_arrived() {
    measurements.open(BEGIN, END);
    measurements.stopping("node0", BEGIN + 1_000);
    measurements.done(Kind.DELIVERY, BEGIN, BEGIN + 7_000, 1);
    measurements.stopping("node1", BEGIN + 8_000);
    measurements.done(Kind.DELIVERY, BEGIN + 7_000, BEGIN + 9_000, 1);
    measurements.done(Kind.WRITE, BEGIN, BEGIN + 9_000, 1);
    assertThat(measurements.restarts()).map(r -> r.slowestMicros().get()).containsExactly(7L, 2L);
  }

  @Test
  void an_acknowledgement_is_early_known_or_forgotten() {
    Acknowledgements acknowledgements = new Acknowledgements();
    assertThat(acknowledgements.find(5)).isEqualTo(Acknowledgements.EARLY);
    acknowledgements.add(5, 123);
    assertThat(acknowledgements.find(5)).isEqualTo(123);
    acknowledgements.add(5 + (1 << 18), 456);
    assertThat(acknowledgements.find(5)).isEqualTo(Acknowledgements.FORGOTTEN);
    assertThat(acknowledgements.highest()).isEqualTo(5 + (1 << 18));
  }
}
