package dchat.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.EventStream;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Command;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.FakeNode.Behavior;
import dchat.client.fake.PatientClient;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node that answers {@code 503 overloaded} only delays a request, or sends it to another node.
 */
@Tag("gate")
@Timeout(120)
class FullNodesTest {
  private static final int FOR_EVER = Integer.MAX_VALUE;
  private static final Duration BUDGET = Duration.ofSeconds(20);

  @TempDir private Path folder;
  private final FakeCluster cluster = new FakeCluster(2);
  private final FakeNode first = cluster.node(0);
  private final FakeNode second = cluster.node(1);
  private final ClusterClient client = PatientClient.of(cluster.urls());
  private final Command message = new Command.Say("m1", "ann", ConversationId.GENERAL, "hi");
  private final byte[] content = {1, 2, 3};
  private final SharedFile file = new SharedFile("f1", "a.txt", "text/plain", 3, 0, 0);
  private final List<Progress> progress = new ArrayList<>();

  @AfterEach
  void close() {
    client.close();
    cluster.close();
  }

  private void allAreFull(int requests) {
    cluster.nodes().forEach(node -> node.becomeFull(requests));
  }

  private FileChannel open() throws IOException {
    return FileChannel.open(
        folder.resolve("file"),
        StandardOpenOption.CREATE,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE);
  }

  @Test
  void a_follower_forwards_a_message_to_a_full_leader() {
    first.becomeFull(FOR_EVER);
    second.setBehavior(new Behavior.RedirectsOrForwards(first.url() + "/chat"));
    assertThat(client.send(message, BUDGET, progress::add)).isInstanceOf(Outcome.Done.class);
    assertThat(first.answeredWith(503)).isOne();
  }

  @Test
  void a_follower_also_forwards_it_after_a_redirect_to_a_full_leader() {
    first.setBehavior(new Behavior.RedirectsOrForwards(second.url() + "/chat"));
    second.becomeFull(FOR_EVER);
    assertThat(client.send(message, BUDGET, progress::add)).isInstanceOf(Outcome.Done.class);
    assertThat(second.answeredWith(503)).isOne();
  }

  @Test
  void a_message_waits_longer_than_retry_after_when_all_nodes_are_full() {
    cluster.lead(0);
    allAreFull(1);
    assertThat(client.send(message, BUDGET, progress::add)).isInstanceOf(Outcome.Done.class);
    assertThat(progress)
        .filteredOn(Progress.Retrying.class::isInstance)
        .map(step -> ((Progress.Retrying) step).pause())
        .singleElement()
        .satisfies(pause -> assertThat(pause).isGreaterThan(Duration.ofSeconds(1)));
  }

  @Test
  void an_upload_goes_to_a_node_with_room() throws Exception {
    client.use(Optional.of(new Session("ann", "secret", Optional.of(cluster.chat()))));
    first.becomeFull(FOR_EVER);
    Files.write(folder.resolve("file"), content);
    try (FileChannel channel = open()) {
      Outcome<Reply> outcome = client.upload(file, channel, BUDGET, _ -> {}, progress::add);
      assertThat(outcome).isInstanceOf(Outcome.Done.class);
    }
    assertThat(cluster.files().get("f1")).isEqualTo(content);
  }

  @Test
  void a_search_is_repeated() {
    allAreFull(1);
    assertThat(client.library().search("fish")).isInstanceOf(Outcome.Done.class);
  }

  @Test
  void a_download_is_repeated() throws Exception {
    cluster.files().put("f1", content);
    allAreFull(2);
    try (FileChannel out = open()) {
      assertThat(client.downloads().file(file, out, _ -> {})).isEqualTo(new Outcome.Done<>(3L));
    }
  }

  @Test
  void a_long_answer_such_as_an_export_is_repeated() throws Exception {
    allAreFull(1);
    var out = new StringWriter();
    assertThat(client.downloads().json("/v1/search?q=fish", out, false, _ -> {}))
        .isInstanceOf(Outcome.Done.class);
  }

  @Test
  void a_stream_names_the_reason_and_opens_later() throws Exception {
    allAreFull(1);
    var events = new LinkedBlockingQueue<StreamEvent>();
    List<String> reasons = new ArrayList<>();
    try (EventStream _ = client.events(OptionalLong.empty(), events::add)) {
      for (StreamEvent next = events.take();
          !(next instanceof StreamEvent.Live);
          next = events.take()) {
        if (next instanceof StreamEvent.Offline offline) {
          offline.failures().forEach(failure -> reasons.add(failure.reason()));
        }
      }
    }
    assertThat(reasons).isNotEmpty().containsOnly("is busy");
  }
}
