package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.compat.OldData;
import dchat.process.NodeProcess.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Nodes of this version continue the chat of an older one, at new addresses. */
@Tag("processes")
@Timeout(300)
@Tag("gate")
class OldDataClusterTest {
  private static final List<String> OLDER_VERSIONS =
      OldData.VERSIONS.subList(0, OldData.VERSIONS.size() - 1);

  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(3).inThisJvm();

  @Test
  void a_cluster_continues_with_the_data_of_the_last_release() throws Exception {
    continueWithDataOf(OldData.VERSIONS.getLast());
  }

  @Tag("extended")
  @Tag("upgrades")
  @ParameterizedTest
  @FieldSource("OLDER_VERSIONS")
  void a_cluster_continues_with_the_data_of_an_older_version(String version) throws Exception {
    continueWithDataOf(version);
  }

  private void continueWithDataOf(String version) throws Exception {
    NodeProcess first = cluster.nodes().getFirst();
    List<Message> before =
        OldData.unpack(version, first.data().getParent()).stream()
            .filter(seen -> seen.path().startsWith("/messages"))
            .flatMap(seen -> StreamSupport.stream(seen.answer().spliterator(), false))
            .map(event -> new Message(event.path("index").asLong(), event.path("id").asText()))
            .toList();
    cluster.startAll();
    cluster.nodes().forEach(cluster::awaitReady);
    String line =
        "{\"type\":\"chat\",\"user\":\"guest2\",\"text\":\"x\",\"room\":\"general\",\"id\":\"today\"}";
    Await.until(
        "the chat goes on",
        ProcessCluster.TIMEOUT,
        () -> cluster.awaitLeader().send("POST", "/chat", line).equals(Optional.of(200)));
    List<Message> after = ProcessCluster.awaitSameMessages(cluster.nodes());
    assertThat(after.subList(0, before.size())).isEqualTo(before);
    assertThat(after).extracting(Message::id).endsWith("today");
    if (OldData.SINCE_0_3_0.contains(version)) {
      String webhook = OldData.webhook(first.data().getParent());
      assertThat(cluster.awaitLeader().send("POST", webhook, "{\"text\":\"x\"}")).contains(200);
    }
  }
}
