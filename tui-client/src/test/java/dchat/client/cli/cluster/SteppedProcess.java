package dchat.client.cli.cluster;

import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/** Work on another thread that advances only when a test tells it to. */
final class SteppedProcess {
  private final Semaphore mayRun = new Semaphore(0);
  private final Semaphore hasPaused = new Semaphore(0);
  private final FutureTask<Void> task;
  private boolean isKilled;

  interface Work {
    void run(Runnable pause) throws IOException;
  }

  SteppedProcess(Work work) {
    task =
        new FutureTask<>(
            () -> {
              work.run(this::pause);
              return null;
            });
    Thread.startVirtualThread(
        () -> {
          mayRun.acquireUninterruptibly();
          task.run();
          hasPaused.release();
        });
  }

  private void pause() {
    if (!isKilled) {
      hasPaused.release();
      mayRun.acquireUninterruptibly();
    }
    if (isKilled) {
      throw new CancellationException();
    }
  }

  /** Runs until the next pause, and returns whether there is more to do. */
  boolean step() throws ExecutionException, InterruptedException {
    mayRun.release();
    hasPaused.acquire();
    if (task.isDone() && !isKilled) {
      task.get();
    }
    return !task.isDone();
  }

  /** Ends the work with an exception at its pause. */
  void kill() throws ExecutionException, InterruptedException {
    isKilled = true;
    step();
  }
}
