package dchat.client.bench;

import dchat.client.bench.LoadRun.Progress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Shows the progress of a measurement in one line on a terminal. Without a terminal, prints only
 * results.
 */
final class BenchProgress implements Consumer<Progress> {
  private static final String CLEAR_LINE = "\r\u001b[K";

  private final PrintWriter out;
  private final boolean terminal;
  private boolean drawn;
  private int kills;

  BenchProgress(PrintWriter out, boolean terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  @Override
  public synchronized void accept(Progress progress) {
    switch (progress) {
      case Progress.WarmingUp w -> draw("warming up ...");
      case Progress.Second second -> draw(words(second));
      case Progress.Stopping(String node, boolean graceful) ->
          print((graceful ? "stopping " : "killing ") + node);
      case Progress.Gap(Duration gap) ->
          print("kill " + ++kills + ": no writes for " + gap.toMillis() + " ms");
    }
  }

  private void print(String line) {
    clear();
    out.println(line);
    out.flush();
  }

  private static String words(Progress.Second second) {
    String left = second.left().toDays() > 0 ? "" : second.left().toSeconds() + " s left, ";
    return String.format(
        Locale.ROOT,
        "%s%,.0f lines/s, %,.0f reads/s, p99 %.1f ms, %d errors",
        left,
        second.linesPerSecond(),
        second.readsPerSecond(),
        second.p99Micros() / 1000.0,
        second.errors());
  }

  private void draw(String line) {
    if (terminal) {
      out.print(CLEAR_LINE + line);
      out.flush();
      drawn = true;
    }
  }

  /** Clears the line, so that others can be printed. */
  synchronized void clear() {
    if (drawn) {
      out.print(CLEAR_LINE);
      out.flush();
      drawn = false;
    }
  }
}
