package dchat.process.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Searches for a load that ends a node, or locks out somebody who is connected. A seed fixes the
 * clients and their order, but not the timing. See {@code docs/develop/testing.md}.
 */
@Tag("processes")
@Tag("extended")
@Tag("load")
@Isolated
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs many loopback addresses")
@Timeout(1200)
class OverloadTest {
  /** The smallest heap that the manual allows, and 45 % of the container's 1 GiB. */
  private static final String HEAPS_MIB = "128,460";

  private static final int WAVES = 3;
  private static final int LARGE_FILES = 3;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final long begun = System.nanoTime();
  private final List<String> delivered = new ArrayList<>();
  private final byte[] largeFile = new byte[20 << 20];
  private Chat chat;
  private Content content;

  static Stream<Arguments> runs() {
    long first = Long.getLong("dchat.overload.first", 1);
    return LongStream.range(first, first + Long.getLong("dchat.overload.seeds", 1))
        .boxed()
        .flatMap(
            seed ->
                Stream.of(System.getProperty("dchat.overload.heaps", HEAPS_MIB).split(","))
                    .map(heap -> Arguments.of(seed, Integer.parseInt(heap))));
  }

  @ParameterizedTest(name = "seed {0} with {1} MiB")
  @MethodSource("runs")
  void no_load_ends_a_node(long seed, int heapMib) throws Exception {
    // Each heap gets another mix.
    var random = new Random(new Random(seed).nextLong() + heapMib);
    try (var nodes = new Chat(folder, heapMib)) {
      chat = nodes;
      search(random, Wave.plan(random, WAVES, heapMib));
    } catch (AssertionError e) {
      throw new AssertionError(
          """
          %s
          The nodes' logs are in %s. To repeat this run:
          mvn verify -pl node -Dtest=OverloadTest -Ddchat.overload.first=%d -Ddchat.overload.heaps=%d\
          """
              .formatted(e.getMessage(), folder, seed, heapMib),
          e);
    }
  }

  private void search(Random random, List<Wave> waves) throws IOException {
    for (SmallNode node : chat.nodes()) {
      node.start(chat.nodes());
    }
    chat.nodes().forEach(chat::awaitReady);
    List<SmallNode> roles = leaderFirst();
    if (random.nextBoolean()) {
      Collections.swap(roles, 0, 1);
    }
    SmallNode target = roles.getFirst();
    SmallNode missing = roles.getLast();
    print("the nodes are ready");
    content = Content.create(chat, target, random);
    random.nextBytes(largeFile);

    int firstWithoutPeer = random.nextInt(WAVES);
    for (int i = 0; i < WAVES; i++) {
      if (i == firstWithoutPeer) {
        missing.kill();
        uploadLargeFiles(target);
        print(missing.id() + " is down, and the others keep the large files for it");
      }
      load(target, waves.get(i), i == WAVES - 1);
    }
    missing.start(chat.nodes());
    chat.nodes().forEach(this::assertEverythingWorks);
    chat.assertNoExit();
    print("everything works");
    assertThat(chat.violations()).as("broken promises").isEmpty();
  }

  private List<SmallNode> leaderFirst() {
    List<SmallNode> nodes = new ArrayList<>(chat.nodes());
    Request cluster = Request.of("", "GET /v1/cluster");
    String leader = chat.ask(nodes.getFirst(), cluster).json().path("leader").asText();
    nodes.sort((a, b) -> Boolean.compare(b.id().equals(leader), a.id().equals(leader)));
    return nodes;
  }

  private void uploadLargeFiles(SmallNode node) {
    for (int i = 0; i < LARGE_FILES; i++) {
      String upload = "PUT /v1/files/large%d?name=large.bin".formatted(i);
      chat.ask(node, Request.of(content.owner(), upload).withBody(largeFile));
    }
    chat.ask(
        node,
        Request.of(content.owner(), "PUT /v1/rooms/general/messages/large")
            .withJson("{\"files\":[\"large0\",\"large1\",\"large2\"]}"));
  }

  private void load(SmallNode node, Wave wave, boolean kills) throws IOException {
    var cluster = chat.ask(node, Request.of("", "GET /v1/cluster")).json();
    long index = cluster.required("appliedIndex").asLong();
    print("%s, with the leader %s, gets %s".formatted(node.id(), cluster.path("leader"), wave));
    try (var writer = new ConnectedWriter(chat, node, content.writer(), index)) {
      writer.awaitNewMessage();
      try (var load = new Load(chat, node, content, index, wave)) {
        try {
          load.awaitPeak();
          writer.awaitNewMessage();
          delivered.addAll(writer.delivered());
          if (kills) {
            writer.stop();
            load.expectBreaks();
            node.kill();
          } else {
            load.finish();
          }
        } finally {
          print(load.outcomes() + "; the writer retried " + writer.retries() + " times");
        }
      }
    }
    if (kills) {
      restartUnderLoad(node, wave, index);
    }
  }

  /** All clients come back as soon as the node listens. */
  private void restartUnderLoad(SmallNode node, Wave wave, long index) throws IOException {
    print(node.id() + " was killed, and starts under the same load");
    node.start(chat.nodes());
    try (var load = new Load(chat, node, content, index, wave)) {
      try {
        chat.awaitReady(node);
        load.awaitPeak();
        load.finish();
      } finally {
        print(load.outcomes().toString());
      }
    }
  }

  private void assertEverythingWorks(SmallNode node) {
    chat.awaitReady(node);
    String token = chat.ask(node, Content.signIn("wanda")).json().required("token").asText();
    String id = "after-" + node.id();
    chat.ask(node, Request.of(token, "PUT /v1/files/" + id).withBody(content.slides()));
    chat.ask(
        node,
        Request.of(token, "PUT /v1/rooms/general/messages/" + id)
            .withJson("{\"files\":[\"%s\"]}".formatted(id)));
    assertThat(read(node, token, "/v1/events?after=1&follow=false"))
        .as("the events at %s", node.id())
        .satisfies(events -> assertThat(delivered).isNotEmpty().allMatch(events::contains));
    byte[] file = read(node, token, "/v1/files/large2").getBytes(StandardCharsets.ISO_8859_1);
    assertThat(Arrays.mismatch(file, largeFile)).as("a large file at %s", node.id()).isEqualTo(-1);
    for (Activity activity :
        List.of(Activity.PREVIEW, Activity.SEARCH, Activity.LONG_PAGE, Activity.EXPORT)) {
      chat.ask(node, activity.request(content, id, 0));
    }
  }

  private String read(SmallNode node, String token, String path) {
    return chat.ask(node, Request.of(token, "GET " + path)).body();
  }

  private void print(String text) {
    long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    List<Long> nodes = chat.nodes().stream().map(node -> node.cpuTime().toSeconds()).toList();
    long own = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toSeconds();
    System.out.printf(
        "%4d s, CPU of the nodes %s and the test %d: %s%n", seconds, nodes, own, text);
  }
}
