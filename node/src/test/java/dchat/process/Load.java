package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.NodeProcess.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes messages to a cluster until it is stopped. Records which messages were acknowledged and
 * the longest wait for an acknowledgement.
 */
final class Load implements AutoCloseable {
  private static final int WRITERS = 4;

  private static final Duration MAX_PAUSE = Duration.ofMillis(20);

  /** While the test waits for something else, such as a start, that needs the CPU time. */
  private static final Duration MAX_PAUSE_IN_THE_BACKGROUND = Duration.ofMillis(300);

  /** Tests inject their faults right after {@link #awaitMore}, and these must meet a full load. */
  private static final Duration FULL_LOAD_CONTINUES = Duration.ofSeconds(2);

  private final long maxPauseNanos;
  private final ConcurrentLinkedQueue<Message> acknowledged = new ConcurrentLinkedQueue<>();
  private final List<Writer> writers = new ArrayList<>();
  private final List<Future<?>> running = new ArrayList<>();
  private final ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
  private final AtomicLong longestWaitNanos = new AtomicLong();
  private volatile long awaitedAtNanos = System.nanoTime();
  private volatile boolean stopped;
  private volatile boolean suspended;

  Load(ProcessCluster cluster) {
    this(cluster, MAX_PAUSE);
  }

  Load(ProcessCluster cluster, Duration maxPause) {
    maxPauseNanos = maxPause.toNanos();
    for (int i = 0; i < WRITERS; i++) {
      Writer writer = new Writer(cluster, "writer" + i);
      writers.add(writer);
      running.add(threads.submit(() -> write(writer)));
    }
  }

  private void write(Writer writer) {
    while (!stopped) {
      String id = UUID.randomUUID().toString();
      long begun = System.nanoTime();
      OptionalLong index = OptionalLong.empty();
      while (!stopped && index.isEmpty()) {
        index = writer.attempt(id);
      }
      index.ifPresent(
          at -> {
            longestWaitNanos.accumulateAndGet(System.nanoTime() - begun, Math::max);
            acknowledged.add(new Message(at, id));
          });
      pause();
    }
  }

  private void pause() {
    long longest =
        System.nanoTime() - awaitedAtNanos > FULL_LOAD_CONTINUES.toNanos()
            ? Math.max(MAX_PAUSE_IN_THE_BACKGROUND.toNanos(), maxPauseNanos)
            : maxPauseNanos;
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(longest));
    while (suspended && !stopped) {
      LockSupport.parkNanos(MAX_PAUSE.toNanos());
    }
  }

  /** Begins no new messages while the action runs. */
  void suspendDuring(Runnable action) {
    suspended = true;
    try {
      action.run();
    } finally {
      suspended = false;
    }
  }

  /** Starts the measurements again. */
  void resetMeasurements() {
    longestWaitNanos.set(0);
    writers.forEach(Writer::resetUnknown);
  }

  Duration longestWait() {
    return Duration.ofNanos(longestWaitNanos.get());
  }

  /** Returns the number of requests with an unknown outcome. */
  int unknownOutcomes() {
    return writers.stream().mapToInt(Writer::unknown).sum();
  }

  void awaitMore(int count) {
    int goal = acknowledged.size() + count;
    Await.until(
        goal + " messages are acknowledged",
        ProcessCluster.TIMEOUT,
        () -> {
          awaitedAtNanos = System.nanoTime();
          return acknowledged.size() >= goal;
        });
  }

  void stop() throws Exception {
    stopped = true;
    for (Future<?> writer : running) {
      writer.get();
    }
  }

  /**
   * Waits until the nodes have the same messages, and checks that each acknowledged one is there
   * once.
   */
  List<Message> requireAllOn(List<NodeProcess> nodes) {
    List<Message> messages = ProcessCluster.awaitSameMessages(nodes);
    assertThat(messages).isNotEmpty();
    assertThat(messages).extracting(Message::id).doesNotHaveDuplicates();
    assertThat(messages).extracting(Message::index).isSorted();
    // AssertJ's containsAll is quadratic, which takes minutes after an hour of load.
    Set<Message> lost = new HashSet<>(acknowledged);
    messages.forEach(lost::remove);
    assertThat(lost).as("acknowledged, but lost").isEmpty();
    return messages;
  }

  @Override
  public void close() {
    stopped = true;
    threads.shutdown();
  }
}
