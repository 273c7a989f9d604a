package dchat.chat.file;

import dchat.storage.RootCause;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Walks slowly through all parts of files, so that damage is found while peers still have good
 * copies. It holds no transaction between two parts. Its state belongs to one thread.
 */
final class Scrubber {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  /** At most 8 MiB a second. */
  private static final int PARTS_PER_STEP = 4;

  private static final Duration PAUSE = Duration.ofNanos(62_500_000);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

  /** Checks the next parts. */
  interface Step {
    /** Returns the keys of the parts that it has checked, in order. */
    List<PartKey> checkAfter(PartKey last, int limit) throws SQLException;
  }

  private final ScheduledExecutorService thread;
  private final Step step;
  private final List<CompletableFuture<Void>> waitingForNextPass = new ArrayList<>();
  private boolean running;

  Scrubber(ScheduledExecutorService thread, Step step) {
    this.thread = thread;
    this.step = step;
  }

  /**
   * Starts a pass, or another one after the present pass. That one may already be beyond the part
   * that the caller worries about, and starting it again could keep it from ever ending.
   */
  CompletionStage<Void> request() {
    var done = new CompletableFuture<Void>();
    thread.execute(
        () -> {
          waitingForNextPass.add(done);
          beginIfWanted();
        });
    return done;
  }

  private void beginIfWanted() {
    if (!running && !waitingForNextPass.isEmpty()) {
      running = true;
      var waiting = List.copyOf(waitingForNextPass);
      waitingForNextPass.clear();
      proceedAfter(PAUSE, PartKey.BEFORE_ALL, waiting);
    }
  }

  private void proceed(PartKey last, List<CompletableFuture<Void>> waiting) {
    List<PartKey> checked;
    try {
      checked = step.checkAfter(last, PARTS_PER_STEP);
    } catch (SQLException | RuntimeException e) {
      if (!thread.isShutdown()) {
        LOG.warn("files can't be checked, retrying: {}", RootCause.describe(e));
        proceedAfter(PAUSE_AFTER_FAILURE, last, waiting);
      }
      return;
    }
    if (checked.size() == PARTS_PER_STEP) {
      proceedAfter(PAUSE, checked.getLast(), waiting);
      return;
    }
    running = false;
    waiting.forEach(done -> done.complete(null));
    beginIfWanted();
  }

  private void proceedAfter(Duration pause, PartKey last, List<CompletableFuture<Void>> waiting) {
    thread.schedule(() -> proceed(last, waiting), pause.toNanos(), TimeUnit.NANOSECONDS);
  }
}
