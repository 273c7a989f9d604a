package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A real follower with a slow disk shows each write that it has acknowledged. */
@Tag("processes")
@Tag("extended")
@Tag("disks")
@Timeout(600)
class SlowFollowerTest {
  private static final String MESSAGES = "/v1/rooms/general/messages";

  /** Longer than a read waits, and shorter than a write waits. */
  private static final Duration SLOW = Duration.ofSeconds(3);

  /** Longer than a write waits, and shorter than the timeout after which a disk has failed. */
  private static final Duration VERY_SLOW = Duration.ofSeconds(9);

  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(3);

  @Test
  void a_slow_follower_shows_what_it_acknowledges_and_stays_readable(@TempDir Path folder)
      throws Exception {
    SlowDisk disks = SlowDisk.prepare(cluster.nodes(), folder);
    cluster.startAll();
    NodeProcess leader = cluster.awaitLeader();
    NodeProcess slow = cluster.nodesExcept(leader).getFirst();
    ApiClient ann = ApiClient.registered(cluster.http(), slow, "ann");

    disks.delay(slow, SLOW);
    for (String id : List.of("m1", "m2")) {
      if (post(ann, slow, id).statusCode() != 504) {
        assertThat(ids(ann, slow)).contains(id);
      }
    }

    disks.delay(slow, VERY_SLOW);
    HttpResponse<String> unconfirmed = post(ann, slow, "m3");
    assertThat(unconfirmed.statusCode()).as(unconfirmed.body()).isEqualTo(504);
    assertThat(ids(ann, slow)).as("the node stays readable").doesNotContain("m3");
    assertThat(ann.answer(leader, "PUT", MESSAGES + "/m3", text("m3")).statusCode())
        .as("a repetition")
        .isEqualTo(200);

    disks.delay(slow, Duration.ZERO);
    ann.json(slow, "PUT", MESSAGES + "/m3", text("m3"));
    assertThat(ids(ann, slow)).containsExactly("m1", "m2", "m3");
  }

  private static HttpResponse<String> post(ApiClient sender, NodeProcess node, String id) {
    return sender.attempt(node, "PUT", MESSAGES + "/" + id, text(id)).orElseThrow();
  }

  private static String text(String id) {
    return "{\"text\":\"" + id + "\"}";
  }

  /** Asks only once, so that the node has no time to catch up. */
  private static List<String> ids(ApiClient reader, NodeProcess node) {
    HttpResponse<String> page = reader.attempt(node, "GET", MESSAGES, "").orElseThrow();
    assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
    return ApiClient.parse(page.body()).required("messages").findValuesAsText("id");
  }
}
