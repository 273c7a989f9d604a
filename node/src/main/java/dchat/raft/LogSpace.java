package dchat.raft;

/** Shares the heap between the log and the rest of the node. Called on the RaftActor's thread. */
public interface LogSpace {
  /** Reports the log's size in bytes. */
  void use(long bytes);

  /** Returns up to which size the log may keep entries for peers now. */
  long limit();
}
