package dchat.push;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.account.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionWarningsTest {

  @ParameterizedTest
  @CsvSource({
    // idle, total, last use; then the warnings, in minutes before the end
    "P14D, P90D, P0D, true, 4320 2880 1440",
    "P14D, P90D, P80D, false, 4320 2880 1440",
    "PT12H, P90D, P1D, true, 180 120 60",
    "P14D, PT1H, P0D, false, 15 10 5"
  })
  void there_are_three_warnings_before_the_nearer_limit(
      Duration idle, Duration total, Duration used, boolean isIdle, String expected) {
    Session.Limit limit =
        new Session(
                "", 1, "", 0, used.toMillis(), idle.toMillis(), total.toMillis(), Optional.empty())
            .nextLimit();

    assertThat(limit.isIdle()).isEqualTo(isIdle);
    assertThat(
            LongStream.iterate(used.toMillis(), at -> at < limit.atMillis(), at -> at + 59_000)
                .boxed()
                .flatMap(at -> SessionWarnings.dueAt(limit, at).stream())
                .distinct())
        .map(at -> Long.toString((limit.atMillis() - at) / 60_000))
        .containsExactly(expected.split(" "));
  }
}
