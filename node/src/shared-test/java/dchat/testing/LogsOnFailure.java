package dchat.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Holds back standard output and error, and prints a test's part of them if it fails. Active with
 * {@code -Dtests.quiet=true}.
 *
 * <p>Output of threads that run no test, such as those of actors, can't be attributed, so it
 * appears in the log of every test that is running.
 */
public final class LogsOnFailure implements TestExecutionListener {
  private static final int KEPT_BYTES = 256 * 1024;

  private final Map<TestIdentifier, Log> running = new ConcurrentHashMap<>();
  private final PrintStream out = System.out;
  private final PrintStream err = System.err;

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    if (Boolean.getBoolean("tests.quiet")) {
      var capture = new PrintStream(new Capture(), true, UTF_8);
      System.setOut(capture);
      System.setErr(capture);
    }
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    System.setOut(out);
    System.setErr(err);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    running.put(test, new Log(Thread.currentThread()));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String log = running.remove(test).toString(UTF_8);
    if (result.getStatus() == TestExecutionResult.Status.FAILED && !log.isEmpty()) {
      err.printf("--- log of %s%n%s%n--- end of the log%n", test.getUniqueId(), log.strip());
    }
  }

  private final class Capture extends OutputStream {
    @Override
    public void write(int oneByte) {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      Thread writer = Thread.currentThread();
      boolean runsATest = running.values().stream().anyMatch(log -> log.thread == writer);
      running.values().stream()
          .filter(log -> !runsATest || log.thread == writer)
          .forEach(log -> log.write(bytes, offset, length));
    }
  }

  /** The end of one test's output. */
  private static final class Log extends ByteArrayOutputStream {
    private final Thread thread;

    Log(Thread thread) {
      this.thread = thread;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
      super.write(bytes, offset, length);
      if (count > 2 * KEPT_BYTES) {
        byte[] all = toByteArray();
        reset();
        writeBytes("(the beginning is cut off)\n".getBytes(UTF_8));
        super.write(all, all.length - KEPT_BYTES, KEPT_BYTES);
      }
    }
  }
}
