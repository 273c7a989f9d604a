package dchat.raft;

/** Ignores all measurements. */
public final class IgnoringMeter implements RaftMeter {
  @Override
  public void journalWritten(int entries, long nanos) {}

  @Override
  public void appended(long nanos) {}

  @Override
  public void committed(long nanos) {}

  @Override
  public void applied(int entries, long nanos) {}

  @Override
  public void rejected(Rejection why) {}
}
