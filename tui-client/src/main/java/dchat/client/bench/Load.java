package dchat.client.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Lets all clients send requests, each in its own thread. */
final class Load implements AutoCloseable {
  /** Sends one request at a time. */
  interface Client {
    /**
     * Sends a request until its outcome is known, and records it.
     *
     * @param dueNanos when the request was due; latency is measured from then
     * @throws InterruptedException if the run has ended meanwhile; that counts as a failure
     */
    void run(Kind kind, long dueNanos) throws InterruptedException;

    /** Closes connections whose response is late. Another thread may call this. */
    default void closeLate() {}

    /** Ends a pending request. Another thread may call this after interrupting the client's. */
    default void close() {}
  }

  /** How long to wait for pending requests after the end of the measurement. */
  private static final Duration LAST_ANSWERS = Duration.ofSeconds(5);

  /** On a busy machine, the last requests can miss the end although the cluster keeps up. */
  private static final Duration HARMLESS_DELAY = Duration.ofSeconds(1);

  /** How long the end of the measurement may go unnoticed. */
  private static final long LONGEST_SLEEP_NANOS = 50_000_000;

  /**
   * Up to here, each client gets a thread of the system, which wakes up sooner for an answer and
   * costs less CPU time than a virtual one. Systems often allow only some thousand.
   */
  private static final int CROWD = 1000;

  private final LoadPlan plan;
  private final Measurements measurements;
  private final List<Client> clients = new ArrayList<>();
  private final ExecutorService threads;
  private final Optional<OpenLoop> schedule;

  /** Starts the load. It ends with the measurement. */
  Load(LoadPlan plan, Measurements measurements, IntFunction<Client> newClient) {
    this.plan = plan;
    this.measurements = measurements;
    threads =
        Executors.newCachedThreadPool(
            plan.clients() <= CROWD
                ? Thread.ofPlatform().name("bench-client").daemon().factory()
                : Thread.ofVirtual().factory());
    for (int number = 1; number <= plan.clients(); number++) {
      clients.add(newClient.apply(number));
    }
    schedule =
        plan.ratePerSecond().isPresent()
            ? Optional.of(new OpenLoop(plan.ratePerSecond().getAsDouble(), System.nanoTime()))
            : Optional.empty();
    if (schedule.isPresent()) {
      start(() -> keepTo(schedule.get()));
    } else {
      clients.forEach(client -> start(() -> repeat(client)));
    }
    start(this::closeLate);
  }

  interface Task {
    void run() throws InterruptedException;
  }

  private void start(Task task) {
    start(threads, task);
  }

  static void start(Executor threads, Task task) {
    threads.execute(
        () -> {
          try {
            task.run();
          } catch (InterruptedException | RejectedExecutionException e) {
            // The load has ended.
          }
        });
  }

  private void repeat(Client client) throws InterruptedException {
    for (long now = System.nanoTime(); !measurements.isOver(now); now = System.nanoTime()) {
      client.run(draw(), now);
    }
  }

  private void keepTo(OpenLoop rate) throws InterruptedException {
    // The client that was used last comes first, so that no more connections are opened than
    // needed.
    BlockingDeque<Client> idle = new LinkedBlockingDeque<>(clients);
    while (true) {
      Client client = idle.takeFirst();
      long now = System.nanoTime();
      while (!rate.isDue(now) && !measurements.isOver(now)) {
        TimeUnit.NANOSECONDS.sleep(Math.min(rate.nextNanos() - now, LONGEST_SLEEP_NANOS));
        now = System.nanoTime();
      }
      // A request that was due just before the end is begun, although the sleep took a bit longer.
      if (measurements.isOver(rate.nextNanos()) || measurements.isOver(now - LONGEST_SLEEP_NANOS)) {
        return;
      }
      long due = rate.take();
      start(
          () -> {
            client.run(draw(), due);
            idle.addFirst(client);
          });
    }
  }

  private void closeLate() throws InterruptedException {
    while (!measurements.isOver(System.nanoTime())) {
      clients.forEach(Client::closeLate);
      TimeUnit.NANOSECONDS.sleep(LONGEST_SLEEP_NANOS);
    }
  }

  private Kind draw() {
    int drawn = ThreadLocalRandom.current().nextInt(100);
    if (drawn < plan.localReadPercent()) {
      return Kind.LOCAL_READ;
    }
    return drawn < plan.localReadPercent() + plan.linearizablePercent()
        ? Kind.LINEARIZABLE_READ
        : Kind.WRITE;
  }

  /** Waits for pending requests. Those without an outcome count as failed. */
  void finish() throws InterruptedException {
    threads.shutdown();
    if (!threads.awaitTermination(LAST_ANSWERS.toMillis(), TimeUnit.MILLISECONDS)) {
      close();
    }
    Kind kind = plan.localReadPercent() + plan.linearizablePercent() == 0 ? Kind.WRITE : Kind.OTHER;
    long end = measurements.endNanos();
    schedule
        .filter(s -> s.missedBefore(end - HARMLESS_DELAY.toNanos()) > 0)
        .ifPresent(
            s ->
                measurements.failed(
                    kind, "never begun", measurements.beginNanos(), s.missedBefore(end)));
  }

  /** Ends the load at once. */
  @Override
  public void close() {
    threads.shutdownNow();
    clients.forEach(Client::close);
    threads.close();
  }
}
