package dchat.client.bench;

import java.time.Duration;
import java.util.EnumSet;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Describes the load and the length of the measurement.
 *
 * @param clients the maximum number of simultaneous requests. Each client has its own connection;
 *     in a closed loop it sends its next request when the previous one is answered
 * @param ratePerSecond requests per second, however slow the cluster is (open loop); empty for a
 *     closed loop
 * @param warmup time before the measurement begins
 * @param duration length of the measurement; with restarts, of the part after the last one
 * @param textBytes length of a message's text
 * @param rooms number of rooms the messages are spread over, 1 to {@value #MAX_ROOMS}
 * @param linesPerRequest more than 1 sends an array of commands
 * @param localReadPercent percentage of requests that read from one node
 * @param linearizablePercent percentage of linearizable reads
 * @param subscribers number of event streams, spread over the nodes
 * @param joinedRooms how many rooms each stream follows; 0 for streams of guests, with all rooms
 * @param people number of accounts that behave like browsers; 0 for guests and subscribers
 * @param failovers how many times the leader is killed
 * @param rollingRestart whether each node is restarted gracefully
 * @param restartPause from a restarted node being ready to the next kill or stop
 */
public record LoadPlan(
    int clients,
    OptionalDouble ratePerSecond,
    Duration warmup,
    Duration duration,
    int textBytes,
    int rooms,
    int linesPerRequest,
    int localReadPercent,
    int linearizablePercent,
    int subscribers,
    int joinedRooms,
    int people,
    int failovers,
    boolean rollingRestart,
    Duration restartPause) {

  /** The names of rooms have three digits. */
  public static final int MAX_ROOMS = 999;

  boolean restartsNodes() {
    return failovers > 0 || rollingRestart;
  }

  /** Returns what the plan measures. */
  Set<Kind> kinds() {
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    if (localReadPercent + linearizablePercent < 100) {
      kinds.add(Kind.WRITE);
    }
    if (localReadPercent > 0) {
      kinds.add(Kind.LOCAL_READ);
    }
    if (linearizablePercent > 0) {
      kinds.add(Kind.LINEARIZABLE_READ);
    }
    if (people > 0) {
      kinds.add(Kind.OTHER);
    }
    if (subscribers + people > 0) {
      kinds.add(Kind.DELIVERY);
    }
    return kinds;
  }

  /** Returns the name of room {@code i}, counted from 1. */
  static String room(int i) {
    return "bench-%03d".formatted(i);
  }
}
