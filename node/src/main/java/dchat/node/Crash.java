package dchat.node;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the process at once. A graceful stop would need the threads that have just failed. */
final class Crash {
  private static final Logger log = LoggerFactory.getLogger(Crash.class);

  private Crash() {}

  static void exit(Thread thread, Throwable error) {
    exit(error + " in thread " + thread.getName());
  }

  static void exit(String cause) {
    try {
      log.error("The node crashed: {}", cause);
      // Other threads are still running, and the cause should be the last line.
      System.err.close();
    } finally {
      Runtime.getRuntime().halt(Main.FAILED);
    }
  }
}
