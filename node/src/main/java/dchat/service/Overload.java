package dchat.service;

import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether this node can't keep up with its clients. It counts samples and not time, so that
 * neither a paused process nor the crowd of an ordinary failover raises an alarm. Thread-safe.
 */
public final class Overload {
  public static final Duration SAMPLE_EVERY = Duration.ofSeconds(1);

  /** A request passes through the pool's queue about ten times. */
  private static final Duration LATE_TASK = Duration.ofMillis(100);

  private static final Duration LATE_CONNECTION = Duration.ofSeconds(1);

  /** The warning begins when late samples lead by this many, and ends when the lead is gone. */
  private static final int LEAD = 20;

  /**
   * @param queueDelay how long a task has waited for HTTP's threads
   * @param admissionDelay how long the oldest new connection has been waiting
   */
  public record State(Duration queueDelay, Duration admissionDelay, boolean isOverloaded) {
    public static final State IDLE = new State(Duration.ZERO, Duration.ZERO, false);
  }

  private int lead;
  private volatile State state = State.IDLE;

  public synchronized void sample(Duration queueDelay, Duration admissionDelay) {
    boolean isLate =
        queueDelay.compareTo(LATE_TASK) > 0 || admissionDelay.compareTo(LATE_CONNECTION) > 0;
    lead = Math.clamp(lead + (isLate ? 1 : -1), 0, LEAD);
    state = new State(queueDelay, admissionDelay, state.isOverloaded() ? lead > 0 : lead == LEAD);
  }

  public State state() {
    return state;
  }

  Optional<String> warning(NodeId self) {
    return state.isOverloaded()
        ? Optional.of(
            self
                + " is overloaded, so messages arrive late. Don't restart it now. If this lasts,"
                + " give it more CPU or add an observer.")
        : Optional.empty();
  }
}
