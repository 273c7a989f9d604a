package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Attempts from one address that overlap. */
class AddressLimitTest {
  private final AddressLimit limit =
      new AddressLimit(
          new RateLimiter(new RateLimiter.Rate(2, Duration.ofSeconds(10)), () -> 0), address -> {});

  private Refusal.Reason refusal() {
    return catchThrowableOfType(Refusal.class, () -> limit.begin("office")).reason();
  }

  @Test
  void the_node_is_only_busy_until_enough_attempts_have_really_failed() {
    limit.begin("office");
    limit.begin("office");
    assertThat(refusal()).isEqualTo(Refusal.Reason.OVERLOADED);

    limit.end("office", false);
    limit.begin("office");
    limit.end("office", true);
    limit.end("office", true);
    assertThat(refusal()).isEqualTo(Refusal.Reason.TOO_MANY_ATTEMPTS);
  }
}
