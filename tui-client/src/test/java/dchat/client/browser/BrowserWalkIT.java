package dchat.client.browser;

import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The page keeps its promises whatever two people do with it. Run other walks with {@code
 * -Ddchat.walk.seeds=1-50} and {@code -Ddchat.walk.steps=1000}.
 */
@Tag("gate")
class BrowserWalkIT {
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {1, 2})
  void a_short_walk_finds_no_fault(int seed, @TempDir Path data) throws Exception {
    Walk.run(seed, 150, data, profile -> {});
  }

  @Tag("extended")
  @Tag("browser")
  @Test
  void after_rare_events_an_open_page_shows_what_a_new_one_shows(@TempDir Path data)
      throws Exception {
    Walk.runRareEvents(data);
  }

  static IntStream seeds() {
    String[] range = System.getProperty("dchat.walk.seeds", "3-6").split("-");
    return IntStream.rangeClosed(
        Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]));
  }

  @Tag("extended")
  @Tag("browser")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void a_long_walk_finds_no_fault(int seed, @TempDir Path data) throws Exception {
    Walk.runComparing(seed, Integer.getInteger("dchat.walk.steps", 500), data);
  }
}
