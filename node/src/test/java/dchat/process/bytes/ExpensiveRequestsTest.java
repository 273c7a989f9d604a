package dchat.process.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.bytes.AwkwardBytes.Part;
import dchat.process.bytes.Transmission.Ending;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Finds the requests of {@link AwkwardBytes} that take a node longest. Then eight connections send
 * each of them again and again, and a member posts. Prints how long the posts take.
 */
@Tag("benchmark")
@Tag("processes")
@Tag("extended")
@Tag("load")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ExpensiveRequestsTest {
  private static final boolean BENCHMARK = Boolean.getBoolean("dchat.benchmark");
  private static final int CANDIDATES = BENCHMARK ? 60 : 2;
  private static final int CHOSEN = BENCHMARK ? 2 : 1;
  private static final Duration POSTING = Duration.ofSeconds(BENCHMARK ? 6 : 1);
  private static final int CONNECTIONS = 8;

  @TempDir private Path folder;

  private record Cost(Transmission request, long millis) {}

  @Test
  void a_member_can_post_beside_the_most_expensive_requests() throws Exception {
    try (var chat = new Surroundings(folder, false)) {
      chat.start();
      var requests = new AwkwardBytes(new Random(1), Samples.REQUESTS, chat::withHook);
      List<Cost> worst = new ArrayList<>();
      for (Part part : Part.values()) {
        worst.addAll(mostExpensive(chat.node(), requests, part));
      }
      System.out.println("alone: " + post(chat));
      for (Cost cost : worst) {
        System.out.println(postBeside(chat, cost.request()) + ", beside " + cost);
      }
      assertThat(chat.node().isRunning()).isTrue();
    }
  }

  private static List<Cost> mostExpensive(ExposedNode node, AwkwardBytes requests, Part part)
      throws IOException, InterruptedException {
    List<Cost> costs = new ArrayList<>();
    // Bodies vary most. Pipelined requests vary least, and take long.
    int count =
        part == Part.WHOLE_MESSAGE
            ? CANDIDATES / 2
            : part == Part.BODY ? 4 * CANDIDATES : CANDIDATES;
    for (int i = 0; i < count; i++) {
      Transmission request =
          Transmission.of(requests.next(part), Ending.HALF_CLOSED, Integer.MAX_VALUE);
      long begun = System.nanoTime();
      send(node, request);
      costs.add(new Cost(request, (System.nanoTime() - begun) / 1_000_000));
    }
    return costs.stream()
        .sorted(Comparator.comparingLong(Cost::millis).reversed())
        .limit(part == Part.BODY ? 2L * CHOSEN : CHOSEN)
        .toList();
  }

  private static void send(ExposedNode node, Transmission request)
      throws IOException, InterruptedException {
    try (var one = new Crowd(node.clientPort(), node.tls(), List.of(request), false)) {
      one.awaitEnd(Duration.ofSeconds(3));
    }
  }

  private static String postBeside(Surroundings chat, Transmission request) throws Exception {
    var over = new AtomicBoolean();
    List<Future<?>> senders = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CONNECTIONS; i++) {
        senders.add(
            threads.submit(
                () -> {
                  while (!over.get()) {
                    send(chat.node(), request);
                  }
                  return true;
                }));
      }
      try {
        return post(chat);
      } finally {
        over.set(true);
        for (Future<?> sender : senders) {
          sender.get();
        }
        chat.node().awaitQuiet(ExposedNode.LONG_WORK);
      }
    }
  }

  private static String post(Surroundings chat) {
    List<Long> millis = new ArrayList<>();
    for (long end = System.nanoTime() + POSTING.toNanos(); System.nanoTime() - end < 0; ) {
      long begun = System.nanoTime();
      chat.post("hello");
      millis.add((System.nanoTime() - begun) / 1_000_000);
    }
    millis.sort(Comparator.naturalOrder());
    return "%d posts, median %d ms, slowest %d ms"
        .formatted(millis.size(), millis.get(millis.size() / 2), millis.getLast());
  }
}
