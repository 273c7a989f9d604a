package dchat.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.cli.common.DurationConverter;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationConverterTest {
  @ParameterizedTest
  @CsvSource({"0, PT0S", "30, PT30S", "500ms, PT0.5S", "2m, PT2M", "7d, P7D", "1m30s, PT90S"})
  void a_number_alone_is_in_seconds(String text, Duration expected) {
    assertThat(new DurationConverter().convert(text)).isEqualTo(expected);
  }
}
