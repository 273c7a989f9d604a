package dchat.raft;

/**
 * Receives durations of consensus and the number of refused commands. Called once per batch on the
 * threads of several actors, so it has to be fast, thread-safe and must not block. All times are in
 * nanoseconds.
 */
public interface RaftMeter {

  /** Why a command was refused without being proposed. */
  enum Rejection {
    NOT_LEADER,
    OVERLOADED
  }

  /** A write to the journal is durable. It may contain no log entries. */
  void journalWritten(int entries, long nanos);

  /** A peer has durably stored a message's entries. Measured from when they were sent. */
  void appended(long nanos);

  /** One of this leader's batches is committed. Measured from its first proposal. */
  void committed(long nanos);

  /** The state machine has applied a batch. */
  void applied(int entries, long nanos);

  /** A command was refused. */
  void rejected(Rejection why);
}
