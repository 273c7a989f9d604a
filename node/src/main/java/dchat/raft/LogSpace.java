package dchat.raft;

/** Shares the heap between the log and the rest of the node. Called on the RaftActor's thread. */
public interface LogSpace {
  /** Leaves the log's size to its settings. */
  LogSpace UNSHARED = new LogSpace() {};

  /** Reports the log's size in bytes. */
  default void use(long bytes) {}

  /** Returns up to which size the log may keep entries for peers now. */
  default long limit() {
    return Long.MAX_VALUE;
  }
}
