package dchat.client.cli;

import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.ClusterStatus;
import dchat.client.demo.DemoCluster;
import dchat.client.demo.DemoNode;
import dchat.client.fake.ChatInTmux;
import dchat.client.fake.RealNodes;
import dchat.client.fake.SharedName;
import dchat.client.fake.Tmux;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chat in a real terminal, with a relay that records what a real follower answers. */
@Tag("extended")
@Tag("network")
class RedirectIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir private Path folder;

  @Test
  void the_chat_follows_a_302_and_waits_out_one_without_location() throws Exception {
    assumeTrue(Tmux.isInstalled(), "needs tmux");
    try (DemoCluster cluster = RealNodes.prepare(3, folder.resolve("data"), Optional.empty());
        var client = new ClusterClient(ClientSettings.of(cluster.urls()))) {
      cluster.start();
      eventually(TIMEOUT, () -> assertThat(cluster.urls()).allMatch(client::isReady));
      DemoNode leader =
          found(
              TIMEOUT,
              () ->
                  cluster.ledStatus(client).flatMap(ClusterStatus::leader).flatMap(cluster::node));
      List<DemoNode> followers = cluster.nodes().stream().filter(node -> node != leader).toList();
      DemoNode own = followers.getFirst();
      try (var relay = new SharedName(0, List.of(own.url().getPort()));
          Tmux chat =
              ChatInTmux.start(folder, 100, "127.0.0.1:" + relay.port(), folder.resolve("state"))) {
        chat.awaitText(own.id() + ">" + leader.id() + "*").type("ann").press("Enter");

        chat.type("redirected").press("Enter");
        awaitOnce(client, own, "redirected");
        assertThat(relay.redirects()).anyMatch(head -> head.contains(leader.url() + "/chat"));

        followers.getLast().kill();
        leader.kill();
        chat.awaitText("NO QUORUM").type("waited").press("Enter");
        eventually(
            TIMEOUT, () -> assertThat(relay.redirects()).anyMatch(h -> !h.contains("Location")));
        chat.awaitText("1 pending");
        leader.start();
        awaitOnce(client, own, "redirected", "waited");
        eventually(TIMEOUT, () -> assertThat(chat.screen()).doesNotContain("pending"));
        awaitOnce(client, leader, "redirected", "waited");
      }
    }
  }

  private static void awaitOnce(ClusterClient client, DemoNode node, String... texts) {
    eventually(TIMEOUT, () -> assertThat(stored(client, node)).containsExactly(texts));
  }

  private static List<String> stored(ClusterClient client, DemoNode node) {
    List<String> texts = new ArrayList<>();
    try {
      client.messages(node.url(), 0, event -> texts.add(event.text()));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return texts;
  }
}
