package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.GrownChat;
import dchat.chat.TimedCommands;
import dchat.http.HttpFixture.Reply;
import dchat.mail.TestMailServer;
import dchat.process.Await;
import dchat.push.FakePushService;
import dchat.sso.FakeProvider;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the CPU time of every route and every command in a {@link GrownChat}, and in one that is
 * ten times as large. The requests are those of {@code calls.txt}.
 */
@Timeout(3_600)
@Tag("benchmark")
@Tag("extended")
@Tag("load")
class TenTimesTest extends HttpTest {
  private static final double SMALLEST = 0.05;
  private static final double SIZE =
      Double.parseDouble(
          System.getProperty(
              "dchat.grown.size", "" + (Boolean.getBoolean("dchat.benchmark") ? 1 : SMALLEST)));
  private static final Path KEPT =
      Path.of(System.getProperty("dchat.grown.folder", "target/grown-chats"));
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final int READS = 3;
  private static final long LONG_NANOS = 1_000_000_000;
  private static final int SHOWN = 20;

  /** Expensive cases that {@code calls.txt} lacks, while bob has still read nothing. */
  private static final String FIRST =
      """
      bob GET /v1/events?scope=joined&follow=false
      bob GET /v1/unread?scope=joined
      bob GET /v1/activity
      bob GET /v1/rooms/ops/messages
      bob GET /v1/rooms/ops/messages/long/replies
      bob GET /v1/search?q=ticket
      olga GET /v1/accounts/rita/erasure
      olga GET /v1/accounts/rita/holdings
      """;

  /** The same for those that would disturb its requests. */
  private static final String LAST =
      """
      olga PUT /v1/rooms/general/messages/all {"text":"@channel"}
      olga PUT /v1/rooms/general/messages/half {"text":"@staff"}
      rita PATCH /v1/rooms/ops {"private":true}
      rita PATCH /v1/rooms/ops {"private":false}
      olga DELETE /v1/accounts/rita?messages=erase
      """;

  /**
   * @param nanos of all threads but the sender's
   * @param batchNanos of the longest batch in the state machine, for which all writes wait
   */
  private record Cost(long nanos, long batchNanos) {}

  private record Row(String name, Cost usual, Cost large) {
    /** Below a millisecond, differences are mostly noise. */
    double growth() {
      return large.nanos / Math.max(1e6, usual.nanos);
    }

    String text() {
      return "%9.1f %9.1f %6.1f %9.1f %9.1f  %.90s"
          .formatted(
              usual.nanos / 1e6,
              large.nanos / 1e6,
              growth(),
              usual.batchNanos / 1e6,
              large.batchNanos / 1e6,
              name);
    }
  }

  @TempDir Path copies;
  private final DescribedAnswers description = new DescribedAnswers();
  private final ConcurrentLinkedQueue<Long> batches = new ConcurrentLinkedQueue<>();

  @Test
  void every_route_and_command_is_timed_at_both_sizes() throws Exception {
    // The first run warms up.
    measure(SMALLEST);
    Map<String, Cost> usual = measure(SIZE);
    Map<String, Cost> large = measure(10 * SIZE);
    List<Row> rows =
        usual.keySet().stream()
            .filter(large::containsKey)
            .map(name -> new Row(name, usual.get(name), large.get(name)))
            .toList();
    System.out.print(table("growth", rows, Row::growth, SHOWN));
    System.out.print(table("the longest batch", rows, row -> row.large.batchNanos, SHOWN));
    Files.writeString(
        KEPT.resolve("all.txt"), table("CPU time", rows, row -> row.large.nanos, rows.size()));
  }

  private static String table(String order, List<Row> rows, ToDoubleFunction<Row> by, int shown) {
    String heading =
        """

        The worst %d of %d by %s, in ms of CPU time
               all threads                longest batch
            usual     large growth     usual     large
        """;
    return rows.stream()
        .sorted(Comparator.comparingDouble(by).reversed())
        .limit(shown)
        .map(Row::text)
        .collect(Collectors.joining("\n", heading.formatted(shown, rows.size(), order), "\n"));
  }

  private Map<String, Cost> measure(double size) throws Exception {
    Map<String, Cost> costs = new TreeMap<>();
    useCopyOf(size);
    timeRoutes(costs);
    useCopyOf(size);
    try (var replica = new ChatFixture(folder)) {
      var commands = new TimedCommands(replica);
      commands
          .nanosByKind()
          .forEach((kind, nanos) -> costs.put("command " + kind, new Cost(nanos, nanos)));
      System.out.printf("Size %s: commands that had no effect: %s%n", size, commands.missing());
    }
    return costs;
  }

  private void timeRoutes(Map<String, Cost> costs) throws Exception {
    try (var push = new FakePushService();
        var mail = new TestMailServer();
        var provider = new FakeProvider(() -> Instant.ofEpochMilli(node.nowMillis))) {
      start(CallExamples.settings(push, mail, provider, "propose-timeout = 5m"));
      node.responseTimeout = Duration.ofMinutes(5);
      node.bodies = TenTimesTest::unlessBackup;
      node.logMillis -= node.chat.lastAppliedIndex();
      node.raft = one -> timeBatch(() -> node.commit(one));
      node.raftForAll = all -> all.replyTo().tell(timeBatch(() -> node.commitTogether(all)));
      var examples =
          new CallExamples(node, description, Transcript.parse(push.subscribe("phone")), provider);
      examples.around = (line, request) -> time(line, request, costs);
      FIRST.lines().forEach(examples::send);
      assertThat(examples.play().keySet())
          .as("the routes with a request in calls.txt")
          .containsAll(description.api.findValuesAsText("operationId"));
      LAST.lines().forEach(examples::send);
      closeNode();
    }
  }

  /** A backup doesn't fit into the heap. */
  private static BodySubscriber<String> unlessBackup(ResponseInfo response) {
    return response.headers().allValues("Content-Type").contains("application/octet-stream")
        ? BodySubscribers.replacing("")
        : BodyHandlers.ofString().apply(response);
  }

  /** Repeats a short read, and keeps its lowest cost. */
  private Reply time(String line, Supplier<Reply> request, Map<String, Cost> costs) {
    Reply reply;
    Cost cost;
    int left = line.contains(" GET ") ? READS : 1;
    do {
      batches.clear();
      Map<Long, Long> before = nanosByThread();
      reply = request.get();
      long nanos =
          nanosByThread().entrySet().stream()
              .mapToLong(now -> Math.max(0, now.getValue() - before.getOrDefault(now.getKey(), 0L)))
              .sum();
      cost = new Cost(nanos, batches.stream().reduce(0L, Math::max));
      costs.merge(
          line.replaceAll("\\d{2,}", "N"),
          cost,
          (one, other) -> one.nanos < other.nanos ? one : other);
    } while (--left > 0 && cost.nanos < LONG_NANOS);
    return reply;
  }

  private <T> T timeBatch(Supplier<T> batch) {
    long before = THREADS.getCurrentThreadCpuTime();
    T reply = batch.get();
    batches.add(THREADS.getCurrentThreadCpuTime() - before);
    return reply;
  }

  /** The time of the process is too coarse, and includes the compiler and the garbage collector. */
  private static Map<Long, Long> nanosByThread() {
    return LongStream.of(THREADS.getAllThreadIds())
        .filter(id -> id != Thread.currentThread().threadId())
        .boxed()
        .collect(Collectors.toMap(id -> id, THREADS::getThreadCpuTime));
  }

  private void useCopyOf(double size) throws Exception {
    Path kept = KEPT.resolve("size-" + size);
    if (!Files.exists(kept)) {
      folder = Files.createTempDirectory(Files.createDirectories(KEPT), "growing");
      try (var chat = new ChatFixture(folder)) {
        GrownChat.fill(chat, size);
      }
      start();
      Await.until(
          "every message is indexed",
          Duration.ofMinutes(30),
          () -> node.search.indexedIndex() == node.chat.lastAppliedIndex());
      closeNode();
      Files.move(folder, kept);
    }
    folder = Files.createTempDirectory(copies, "chat");
    try (Stream<Path> files = Files.list(kept)) {
      for (Path file : files.toList()) {
        Path copy = Files.copy(file, folder.resolve(file.getFileName()));
        // Otherwise, the first checkpoint would pay for writing all of it.
        try (var channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
          channel.force(false);
        }
      }
    }
  }
}
