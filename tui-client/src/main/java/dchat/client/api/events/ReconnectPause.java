package dchat.client.api.events;

import dchat.client.api.common.Timings;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** How long one of a node's many clients lets the others go first when that node fails. */
public final class ReconnectPause {
  private ReconnectPause() {}

  /**
   * Draws a pause.
   *
   * @param spreadMillis the node's {@code reconnectSpreadMillis}, or 0 if it has sent none
   */
  public static Duration draw(long spreadMillis, RandomGenerator random) {
    long spread = Math.min(spreadMillis, Timings.LONGEST_SPREAD.toMillis());
    return spread > 0 ? Timings.HEAD_START.plusMillis(random.nextLong(spread)) : Duration.ZERO;
  }
}
