package dchat.client.api.common;

import java.time.Duration;

/**
 * The failover times that the terminal shares with the browser client's {@code timings.js}. Tests
 * hold both to {@code examples/timings.json}, and {@code dchat manual develop/failover} has the
 * rules.
 */
public final class Timings {
  /** A healthy node answers sooner. */
  public static final Duration LATE_REQUEST = Duration.ofMillis(400);

  /** After this time, a message is also sent another way. */
  public static final Duration HEDGE_DELAY = Duration.ofMillis(700);

  /** If a copy wasn't faster, the whole cluster is probably slow. Each such pause doubles. */
  public static final Duration FIRST_HEDGE_PAUSE = Duration.ofSeconds(1);

  public static final Duration LONGEST_HEDGE_PAUSE = Duration.ofSeconds(60);

  /** The timeout of a read, and of any request at the terminal's own node or the leader. */
  public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

  /** A {@code Retry-After} is only an estimate, and its reason may end sooner. */
  public static final Duration LONGEST_RETRY_AFTER = Duration.ofSeconds(30);

  /** Nodes send a heartbeat every two seconds. */
  public static final Duration QUIET = Duration.ofMillis(2_600);

  /** After this much silence, a stream is given up even if no node answers. */
  public static final Duration DEAD_STREAM = Duration.ofSeconds(13);

  /** An election is over sooner, so a node without a leader may be cut off from the others. */
  public static final Duration LEADERLESS = Duration.ofMillis(600);

  /** A node whose stream works is left when its requests have failed for this long. */
  public static final Duration FAILING = Duration.ofSeconds(15);

  /** A stream that ends sooner wasn't a success. */
  public static final Duration STABLE_STREAM = Duration.ofSeconds(5);

  public static final Duration WATCH_EVERY = Duration.ofMillis(250);

  /** A crowd leaves this time to the election, and to those who connect to send a message. */
  public static final Duration HEAD_START = Duration.ofMillis(500);

  public static final Duration LONGEST_SPREAD = Duration.ofSeconds(8);

  private Timings() {}
}
