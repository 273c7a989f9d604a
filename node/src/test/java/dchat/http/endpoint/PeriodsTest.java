package dchat.http.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.http.message.ProblemException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeriodsTest {
  @ParameterizedTest
  @CsvSource({
    "1s, PT1S",
    "10m, PT10M",
    "1h, PT1H",
    "999999d, P999999D",
    "1d12h, PT36H",
    "2w, P14D"
  })
  void a_duration_may_have_several_units(String text, Duration expected) {
    assertThat(Periods.parse("expires", text)).isEqualTo(expected);
  }

  /** A ban of zero would last for ever, and 1M could mean a month. */
  @ParameterizedTest
  @ValueSource(strings = {"", "7", "0s", "0d0h", "-1h", "1.5h", "500ms", "1M", "1d12", "1000000d"})
  void anything_else_is_refused(String text) {
    assertThatThrownBy(() -> Periods.parse("expires", text)).isInstanceOf(ProblemException.class);
  }
}
