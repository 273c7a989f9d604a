package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.RetentionCommand.CleanUp;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In random histories, somebody whose access has ended has no credential that reads, and the admin
 * token can always get an owner back in.
 */
@Tag("gate")
@Tag("search")
class AccessModelTest extends SsoTest {
  private static final int USUAL_SEEDS = 2;

  static LongStream seeds() {
    long first = Long.getLong("dchat.access.first", 1);
    return LongStream.range(first, first + Long.getLong("dchat.access.seeds", USUAL_SEEDS));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Timeout(600)
  void a_history(long seed) throws Exception {
    restart(
        """
        hooks.allowed-targets = ["%s"]
        limits.commands-at-once = 10000
        """
            .formatted(provider.issuer()));
    policy("sessions", "many");
    policy("sso.owners", "admins");
    node.apply(new CleanUp().encoded());
    try (var history = new AccessHistory(this, seed)) {
      history.play();
      long now = node.nowMillis;
      start("limits.commands-at-once = 10000");
      // A new fixture has the first moment again, whose codes are used up.
      node.nowMillis = now;
      node.logMillis = now;
      history.recoverEverybody();

      assertThat(history.findings())
          .withFailMessage("seed %d: %s%n%s", seed, history.findings(), history)
          .isEmpty();
    }
  }
}
