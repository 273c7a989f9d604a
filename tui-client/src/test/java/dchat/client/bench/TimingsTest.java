package dchat.client.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.common.Pauses;
import dchat.client.api.common.Timings;
import dchat.client.api.events.SilenceLimit;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Holds the terminal and the benchmark to the times that {@code timings.test.js} checks too. */
class TimingsTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private JsonNode examples;

  @BeforeEach
  void read() throws IOException {
    examples = JSON.readTree(new File("../node/src/test/examples/timings.json"));
  }

  @Test
  void the_shared_times_are_the_pages() throws Exception {
    assertMatches("all", constants(Timings.class));
  }

  @Test
  void the_benchmarks_other_times_are_the_pages() throws Exception {
    assertMatches("browserAndBenchmark", constants(PageTimings.class));
  }

  @Test
  void the_terminals_pauses_are_listed() throws IOException {
    Map<String, List<Long>> ranges = new TreeMap<>();
    for (Pauses pauses : Pauses.values()) {
      ranges.put(pauses.name(), List.of(pauses.first().toMillis(), pauses.longest().toMillis()));
    }
    assertMatches("terminalPauses", ranges);
  }

  @Test
  void late_heartbeats_raise_the_limit_on_silence_as_on_the_page() {
    assertThat(examples.path("silenceLimits")).isNotEmpty();
    for (JsonNode example : examples.path("silenceLimits")) {
      var limit = new SilenceLimit();
      long now = 0;
      limit.heartbeat(now);
      for (JsonNode gap : example.path("gaps")) {
        now += gap.asLong();
        limit.heartbeat(now);
      }
      assertThat(limit.millis())
          .as(example.path("rule").asText())
          .isEqualTo(example.path("limit").asLong());
    }
  }

  private void assertMatches(String group, Map<String, ?> actual) throws IOException {
    assertThat(JSON.readTree(JSON.writeValueAsString(actual))).isEqualTo(examples.path(group));
  }

  private static Map<String, Object> constants(Class<?> type) throws IllegalAccessException {
    Map<String, Object> millis = new TreeMap<>();
    for (Field field : type.getDeclaredFields()) {
      Object value = field.get(null);
      millis.put(field.getName(), value instanceof Duration time ? time.toMillis() : value);
    }
    return millis;
  }
}
