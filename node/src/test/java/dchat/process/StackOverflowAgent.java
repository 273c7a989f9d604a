package dchat.process;

import java.util.concurrent.ForkJoinWorkerThread;

/**
 * A Java agent that makes a running node fail. It needs only the JDK, because {@code
 * conf/package/trial} compiles it too.
 */
public final class StackOverflowAgent {
  private StackOverflowAgent() {}

  /** Overflows the stack of a thread of Pekko's default dispatcher. */
  public static void agentmain(String unused) {
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("dchat-pekko.actor.default-dispatcher"))
        .map(thread -> ((ForkJoinWorkerThread) thread).getPool())
        .findAny()
        .orElseThrow()
        .execute(() -> recurse(0));
  }

  private static int recurse(int depth) {
    return recurse(depth + 1) + 1;
  }
}
