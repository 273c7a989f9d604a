package dchat.service;

import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether this node can't keep up with its clients, or has no room for them. It counts
 * samples and not time, so that neither a paused process nor the crowd of an ordinary failover
 * raises an alarm. Thread-safe.
 */
public final class Overload {
  public static final Duration SAMPLE_EVERY = Duration.ofSeconds(1);

  /** A request passes through the pool's queue about ten times. */
  private static final Duration LATE_TASK = Duration.ofMillis(100);

  private static final Duration LATE_CONNECTION = Duration.ofSeconds(1);

  /** The warning begins when late samples lead by this many, and ends when the lead is gone. */
  private static final int LEAD = 20;

  /** Refusals that go on for this many samples raise a warning. */
  private static final int REFUSING = 60;

  /** They have stopped after this many samples without one. Clients retry sooner. */
  private static final int CALM = 30;

  /**
   * @param queueDelay how long a task has waited for HTTP's threads
   * @param admissionDelay how long the oldest new connection has been waiting
   * @param budgetUsage the part of the {@link HeapBudget} that is borrowed
   */
  public record State(
      Duration queueDelay,
      Duration admissionDelay,
      Streams streams,
      double budgetUsage,
      boolean isSlow,
      boolean isFull) {
    public static final State IDLE =
        new State(Duration.ZERO, Duration.ZERO, Streams.UNKNOWN, 0, false, false);

    public boolean isOverloaded() {
      return isSlow || isFull;
    }
  }

  /** How many event streams a node has, and how many it accepts. */
  public record Streams(int open, int max) {
    public static final Streams UNKNOWN = new Streams(0, 0);
  }

  private int lead;
  private int sinceRefusal = CALM;
  private int refusingFor;
  private volatile boolean hasRefused;
  private volatile State state = State.IDLE;

  /** Notes that a request found no connection or no memory. */
  public void refused() {
    hasRefused = true;
  }

  public synchronized void sample(
      Duration queueDelay, Duration admissionDelay, Streams streams, double budgetUsage) {
    boolean isLate =
        queueDelay.compareTo(LATE_TASK) > 0 || admissionDelay.compareTo(LATE_CONNECTION) > 0;
    lead = Math.clamp(lead + (isLate ? 1 : -1), 0, LEAD);
    sinceRefusal = hasRefused ? 0 : Math.min(sinceRefusal + 1, CALM);
    hasRefused = false;
    refusingFor = sinceRefusal < CALM ? refusingFor + 1 : 0;
    state =
        new State(
            queueDelay,
            admissionDelay,
            streams,
            budgetUsage,
            state.isSlow() ? lead > 0 : lead == LEAD,
            refusingFor - sinceRefusal > REFUSING);
  }

  public State state() {
    return state;
  }

  Optional<String> warning(NodeId self) {
    State now = state;
    if (now.isSlow()) {
      return Optional.of(
          self
              + " is overloaded, so messages arrive late. Don't restart it now. If this lasts,"
              + " give it more CPU%s or add an observer."
                  .formatted(now.isFull() ? " and memory," : ""));
    }
    return now.isFull()
        ? Optional.of(
            self
                + " is full, and refuses connections or messages. Don't restart it now. Give it"
                + " more memory, raise dchat.http.max-connections, or add an observer.")
        : Optional.empty();
  }
}
