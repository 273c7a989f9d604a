package dchat.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Appends what {@code .ci/run} summarizes to the file {@code -Dtests.record=FILE}. Surefire's
 * reports lack the reason why a whole class was skipped.
 *
 * <p>A line has three fields, separated by tabs: {@code class} with its name and seconds, {@code
 * skipped} or {@code failed} with the test and the reason, {@code successful} with the test and its
 * seconds, or {@code node} with the process id of a node that a test has started.
 */
public final class RunRecord implements TestExecutionListener {
  private final Optional<Path> file =
      Optional.ofNullable(System.getProperty("tests.record")).map(Path::of);
  private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();
  private Optional<NodeStarts> nodeStarts = Optional.empty();

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    if (file.isPresent()) {
      nodeStarts =
          Optional.of(new NodeStarts(node -> append("node", Long.toString(node.pid()), "")));
    }
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    nodeStarts.ifPresent(NodeStarts::close);
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    append("skipped", name(test), reason);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    startNanos.put(test, System.nanoTime());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    long seconds = Duration.ofNanos(System.nanoTime() - startNanos.remove(test)).toSeconds();
    if (test.getSource().orElse(null) instanceof ClassSource) {
      append("class", name(test), seconds);
    }
    switch (result.getStatus()) {
      case SUCCESSFUL -> {
        if (test.isTest()) {
          append("successful", name(test), seconds);
        }
      }
      case ABORTED ->
          append(
              "skipped", name(test), result.getThrowable().map(Throwable::getMessage).orElse(""));
      case FAILED ->
          append("failed", name(test), result.getThrowable().map(RunRecord::reason).orElse(""));
    }
  }

  /** Returns where the project's code has failed, and the beginning of the message. */
  private static String reason(Throwable failure) {
    List<String> places =
        Arrays.stream(failure.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("dchat."))
            .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
            .limit(4)
            .toList();
    return "%s %.400s".formatted(places, failure.toString().replaceAll("\\s+", " "));
  }

  private static String name(TestIdentifier test) {
    return switch (test.getSource().orElse(null)) {
      case ClassSource source -> source.getClassName();
      case MethodSource source -> source.getClassName() + "#" + source.getMethodName();
      case null, default -> test.getDisplayName();
    };
  }

  private synchronized void append(String kind, String name, Object detail) {
    if (file.isEmpty()) {
      return;
    }
    String line = (kind + "\t" + name + "\t" + detail).replace('\n', ' ') + "\n";
    try {
      Files.writeString(file.get(), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
