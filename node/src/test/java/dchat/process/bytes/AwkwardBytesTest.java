package dchat.process.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.Await;
import dchat.process.bytes.AwkwardBytes.Part;
import dchat.process.bytes.ExposedNode.Usage;
import dchat.process.bytes.Surroundings.Callee;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No bytes stop a node, whether they arrive at one of its ports or answer one of its calls. A
 * member can post meanwhile. Afterwards the node is idle, has its threads, descriptors and heap
 * back, and has a short log.
 *
 * <p>{@code -Ddchat.bytes.first} and {@code -Ddchat.bytes.seeds} choose the seeds of the long run.
 * {@code -Ddchat.bytes.minutes} ends it earlier, and {@code -Ddchat.bytes.verbose=true} prints each
 * seed.
 */
@Tag("processes")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 1, unit = TimeUnit.HOURS)
class AwkwardBytesTest {
  private static final int GATE_SEEDS = 12;

  /** Up to almost all the connections that one address may have. */
  private static final List<Integer> CROWDS = List.of(1, 8, 32, 64, 64, 200, 1000);

  private static final int DIFFERENT_MESSAGES = 80;
  private static final int SPARE_THREADS = 32;
  private static final int SPARE_DESCRIPTORS = 32;
  private static final int SPARE_HEAP_MIB = 32;
  private static final int LOG_LINES_AT_START = 30;
  private static final int LONGEST_LOG_LINE = 1_000;

  @TempDir private Path folder;

  /** What the current seed does, for the message of a failure. */
  private String action = "";

  @Tag("gate")
  @ParameterizedTest(name = "TLS: {0}")
  @ValueSource(booleans = {false, true})
  void a_node_survives_a_few_seeds(boolean withTls) throws Exception {
    search(withTls, withTls ? GATE_SEEDS : 0, GATE_SEEDS);
  }

  @Tag("extended")
  @Tag("network")
  @ParameterizedTest(name = "TLS: {0}")
  @ValueSource(booleans = {false, true})
  void a_node_survives_many_seeds(boolean withTls) throws Exception {
    long first = Long.getLong("dchat.bytes.first", 100);
    search(withTls, first, Integer.getInteger("dchat.bytes.seeds", 80));
  }

  /** Goes on after a crash, so that one run reports all causes. */
  private void search(boolean withTls, long first, int seeds) throws Exception {
    try (var chat = new Surroundings(folder, withTls)) {
      chat.start();
      ExposedNode node = chat.node();
      Usage before = node.usage();
      List<String> failures = new ArrayList<>();
      long end =
          System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("dchat.bytes.minutes", 50));
      long seed = first;
      for (; seed < first + seeds && System.nanoTime() - end < 0; seed++) {
        long begun = System.nanoTime();
        try {
          // Random's first numbers are almost the same for consecutive seeds.
          run(chat, new Random(new SplittableRandom(seed).split().nextLong() + (withTls ? 1 : 0)));
          if (Boolean.getBoolean("dchat.bytes.verbose")) {
            System.out.printf(
                "%d: %d ms, %s%n", seed, (System.nanoTime() - begun) / 1_000_000, action);
          }
        } catch (AssertionError e) {
          failures.add("seed %d, %s: %s%n%s".formatted(seed, action, e.getMessage(), cause(node)));
          System.out.println(failures.getLast());
          node.kill();
          node.start();
        }
      }
      assertThat(failures).isEmpty();
      if (withTls) {
        sendTlsRecords(chat, new Random(first));
      }
      node.awaitIdle();
      Usage after = awaitUsage(node, before);
      System.out.printf(
          "seeds %d to %d, TLS %s: from %s to %s, %d lines of log%n",
          first, seed - 1, withTls, before, after, node.log().size());
      assertThat(node.log())
          .hasSizeLessThan(LOG_LINES_AT_START + (int) (seed - first))
          .noneMatch(line -> line.length() > LONGEST_LOG_LINE)
          .noneMatch(line -> line.contains(" ERROR ") || line.startsWith("\tat "));
    }
  }

  private void run(Surroundings chat, Random random) throws IOException {
    Part part = oneOf(List.of(Part.values()), random);
    if (random.nextInt(5) == 0) {
      Callee callee = oneOf(chat.callees(), random);
      String url = callee.server().url();
      var answers = new AwkwardBytes(random, callee.samples(), text -> text.replace("SELF", url));
      Transmission answer = Transmission.of(answers.next(part), random);
      action = "the %s answers %s".formatted(callee.name(), answer);
      chat.answer(callee, answer);
    } else {
      send(chat, part, random);
    }
    chat.post("still here");
  }

  /** Sends different messages to find a harmful one, or copies of one to fill the heap. */
  private void send(Surroundings chat, Part part, Random random) throws IOException {
    ExposedNode node = chat.node();
    var requests = new AwkwardBytes(random, Samples.REQUESTS, chat::withHook);
    Stream<Transmission> made = Stream.generate(() -> Transmission.of(requests.next(part), random));
    boolean differ = random.nextInt(3) == 0;
    List<Transmission> all =
        differ
            ? made.limit(DIFFERENT_MESSAGES).toList()
            : Collections.nCopies(oneOf(CROWDS, random), made.findFirst().orElseThrow());
    InetSocketAddress port =
        random.nextInt(4) == 0 ? oneOf(node.otherPorts(), random) : node.clientPort();
    Optional<SSLContext> tls =
        node.tls().filter(any -> port.getPort() != 80 && random.nextInt(6) > 0);
    action =
        "%d connections to port %d %s TLS send %s"
            .formatted(
                all.size(),
                port.getPort(),
                tls.isPresent() ? "with" : "without",
                differ ? "different messages with a repeated " + part : all.getFirst());
    var crowd = new Crowd(port, tls, all, random.nextBoolean());
    // Pipelined requests can keep a node busy for minutes.
    Duration longest = part == Part.WHOLE_MESSAGE ? Duration.ofSeconds(2) : ExposedNode.LONG_WORK;
    try (crowd) {
      node.awaitQuiet(longest);
      chat.post("hello");
    }
    node.awaitQuiet(longest);
  }

  /** Most seeds use a real TLS client, whose records are all valid. */
  private static void sendTlsRecords(Surroundings chat, Random random) throws IOException {
    ExposedNode node = chat.node();
    var bytes = new AwkwardBytes(random, List.of(), text -> text);
    List<Transmission> records =
        Stream.generate(() -> Transmission.of(bytes.tlsRecord(), random))
            .limit(DIFFERENT_MESSAGES)
            .toList();
    for (InetSocketAddress port :
        Stream.concat(Stream.of(node.clientPort()), node.otherPorts().stream()).toList()) {
      var crowd = new Crowd(port, Optional.empty(), records, false);
      try (crowd) {
        node.awaitIdle();
        chat.post("hello");
      }
    }
  }

  private static Usage awaitUsage(ExposedNode node, Usage before) {
    try {
      return Await.value(
          "the node is back at " + before,
          ExposedNode.TIMEOUT,
          () ->
              Optional.of(node.usage())
                  .filter(now -> now.threads() <= before.threads() + SPARE_THREADS)
                  .filter(now -> now.descriptors() <= before.descriptors() + SPARE_DESCRIPTORS)
                  .filter(now -> now.heapMib() <= before.heapMib() + SPARE_HEAP_MIB));
    } catch (AssertionError late) {
      throw new AssertionError(late.getMessage() + ", but it has " + node.usage(), late);
    }
  }

  /**
   * Returns the fatal error in the log, and the methods that occur in its trace again and again.
   */
  private static String cause(ExposedNode node) {
    List<String> log = node.log();
    return String.join(
        "\n",
        log.stream()
            .filter(
                line ->
                    line.contains("Error")
                        || line.startsWith("\tat ") && Collections.frequency(log, line) > 100)
            .distinct()
            .limit(6)
            .toList());
  }

  private static <T> T oneOf(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
