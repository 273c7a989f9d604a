package dchat.client.api.common;

import java.time.Duration;

/** The range of each backoff in the terminal and the commands, and its reason. */
public enum Pauses {
  /** Between the attempts of one request. Short, because an election takes half a second. */
  ATTEMPTS(50, 500),

  /** Before the terminal repeats a message at the node where it has failed. */
  MESSAGES(20, 15_000),

  /** The same for other requests, which nobody is waiting to see. */
  OTHER_REQUESTS(1_000, 15_000),

  /** Between copies of late messages, while they don't help. */
  HEDGES(Timings.FIRST_HEDGE_PAUSE.toMillis(), Timings.LONGEST_HEDGE_PAUSE.toMillis()),

  /** After the stream has tried every node. */
  RECONNECTS(200, 8_000),

  /** Between searches for a better node, which find none while there is no majority. */
  SEARCHES(Timings.WATCH_EVERY.toMillis(), 20_000),

  /** Between a command's probes of all nodes, each of which costs a handshake. */
  RACES(2_000, 40_000),

  /** Between probes of a name's addresses. */
  ADDRESSES(1_000, 20_000),

  /** The same after a refused connection, which proves that the chosen server is gone. */
  REFUSED_ADDRESSES(1_000, 2_000);

  private final Duration first;
  private final Duration longest;

  Pauses(long firstMillis, long longestMillis) {
    first = Duration.ofMillis(firstMillis);
    longest = Duration.ofMillis(longestMillis);
  }

  public Duration first() {
    return first;
  }

  public Duration longest() {
    return longest;
  }
}
