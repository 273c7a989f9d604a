package dchat.client.cli.common;

/** The exit codes of {@code dchat}, the same for all commands. */
public final class ExitCode {
  public static final int OK = 0;
  public static final int FAILED = 1;

  /** The command line was wrong. picocli's default. */
  public static final int USAGE = 2;

  /** The command may or may not have been committed. */
  public static final int UNKNOWN = 3;

  public static final int REJECTED = 4;

  /** There was no leader, or no node answered. Nothing was executed. */
  public static final int NO_LEADER = 5;

  private ExitCode() {}
}
