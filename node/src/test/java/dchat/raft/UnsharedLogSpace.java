package dchat.raft;

/** Leaves the log's size to its settings. */
public final class UnsharedLogSpace implements LogSpace {
  @Override
  public void use(long bytes) {}

  @Override
  public long limit() {
    return Long.MAX_VALUE;
  }
}
