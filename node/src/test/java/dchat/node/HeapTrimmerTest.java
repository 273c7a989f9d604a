package dchat.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.HeapTrimmer.Reading;
import dchat.process.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapTrimmerTest {
  private final HeapTrimmer trimmer = new HeapTrimmer();
  private long seconds;
  private long committedMib = 100;
  private long retainedMib = 50;
  private long pauseMillisPerSecond;
  private long pausedMillis;
  private long workMillisPerSecond;
  private long workedMillis;
  private long markings;

  /** Takes a reading each second, and returns how many of them asked for collections. */
  private int collectingSecondsOf(int duration) {
    int collecting = 0;
    for (int i = 0; i < duration; i++) {
      seconds++;
      pausedMillis += pauseMillisPerSecond;
      workedMillis += workMillisPerSecond;
      var reading =
          new Reading(
              Duration.ofSeconds(seconds),
              committedMib << 20,
              retainedMib << 20,
              Duration.ofMillis(pausedMillis),
              Duration.ofMillis(workedMillis),
              markings);
      collecting += trimmer.shouldCollect(reading) ? 1 : 0;
    }
    return collecting;
  }

  @Test
  void a_heap_that_has_grown_is_collected_until_it_has_been_marked_twice() {
    committedMib = 400;
    assertThat(collectingSecondsOf(10)).isOne();
    markings++;
    assertThat(collectingSecondsOf(5)).isEqualTo(5);
    markings++;
    assertThat(collectingSecondsOf(1)).isZero();
  }

  @Test
  void a_heap_that_looks_full_is_searched_for_garbage_every_forty_seconds() {
    for (int round = 0; round < 3; round++) {
      assertThat(collectingSecondsOf(39)).isZero();
      assertThat(collectingSecondsOf(1)).isOne();
      markings += 2;
      assertThat(collectingSecondsOf(1)).isZero();
    }
  }

  @Test
  void a_heap_that_cannot_shrink_is_left_alone_until_it_grows() {
    committedMib = 1024;
    assertThat(collectingSecondsOf(10)).isOne();
    markings += 2;
    assertThat(collectingSecondsOf(21)).isZero();
    committedMib += 16;
    assertThat(collectingSecondsOf(10)).isOne();
  }

  @Test
  void a_busy_node_keeps_its_heap_until_the_load_ends() {
    committedMib = 400;
    // That would be 4 % of the time with a quarter of the heap.
    pauseMillisPerSecond = 10;
    assertThat(collectingSecondsOf(600)).isZero();
    pauseMillisPerSecond = 1;
    assertThat(collectingSecondsOf(10)).isOne();
  }

  @Test
  void a_busy_node_is_searched_for_garbage_only_when_it_becomes_quiet() {
    workMillisPerSecond = 500;
    assertThat(collectingSecondsOf(600)).isZero();
    workMillisPerSecond = 50;
    assertThat(collectingSecondsOf(10)).isOne();
  }

  @Test
  void a_trim_without_markings_ends() {
    committedMib = 400;
    assertThat(collectingSecondsOf(70)).isEqualTo(30);
  }

  @ParameterizedTest
  @CsvSource({
    "-XX:+UseG1GC, true",
    "-XX:+UseSerialGC, false",
    "-XX:-G1PeriodicGCInvokesConcurrent, false",
    "-XX:G1PeriodicGCInterval=0, false",
    "-XX:G1PeriodicGCInterval=60000, false"
  })
  void the_administrators_options_are_obeyed(String option, boolean trims) throws Exception {
    assertThat(output(AsksToTrim.class, option)).endsWith("trims: " + trims);
  }

  @Test
  @Tag("extended")
  @Tag("operations")
  void a_real_heap_shrinks_without_a_full_collection() throws Exception {
    assertThat(output(AwaitsASmallHeap.class, "-Xmx1g", "-XX:InitialHeapSize=512m", "-Xlog:gc"))
        .contains("began large: true", "has shrunk", "G1 Periodic Collection")
        .doesNotContain("Pause Full");
  }

  private static String output(Class<?> program, String... options) throws Exception {
    var command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@jvm.options",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:TieredStopAtLevel=1",
            "--class-path=" + System.getProperty("java.class.path"));
    command.command().addAll(List.of(options));
    command.command().add(program.getName());
    Process process = command.redirectErrorStream(true).start();
    try {
      return new String(process.getInputStream().readAllBytes(), UTF_8);
    } finally {
      process.destroyForcibly();
    }
  }

  static final class AsksToTrim {
    static void main() {
      System.out.print("trims: " + HeapTrimmer.mayTrim());
    }
  }

  static final class AwaitsASmallHeap {
    static void main() {
      System.out.println("began large: " + (HeapTrimmer.read().committedBytes() >= 512 << 20));
      HeapTrimmer.start();
      Await.until(
          "the heap is small after two markings",
          Duration.ofMinutes(5),
          () ->
              HeapTrimmer.read().committedBytes() < 64 << 20 && HeapTrimmer.read().markings() > 1);
      System.out.println("has shrunk");
    }
  }
}
