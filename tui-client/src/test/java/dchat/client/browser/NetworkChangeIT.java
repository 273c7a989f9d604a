package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.fake.Eventually.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.demo.DemoCluster;
import dchat.client.fake.ChatInTmux;
import dchat.client.fake.RealNodes;
import dchat.client.fake.SharedName;
import dchat.client.fake.Tmux;
import dchat.client.fake.WebBrowser;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A relay silently drops the open connections of a real browser and a real terminal, which know no
 * other address. The times are only printed; the tables of outcomes hold the limits.
 */
@Tag("extended")
@Tag("network")
class NetworkChangeIT {
  @TempDir private Path folder;

  @Test
  void both_clients_write_and_read_on_new_connections() throws Exception {
    assumeTrue(WebBrowser.missing().isEmpty() && Tmux.isInstalled(), "needs Chromium and tmux");
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT.toMillis());
    List<Integer> ports = new CopyOnWriteArrayList<>();
    try (var relay = new SharedName(0, ports);
        DemoCluster cluster = behind(relay);
        var client = new ClusterClient(ClientSettings.of(cluster.urls()));
        var browser = new WebBrowser()) {
      URI node = cluster.urls().getFirst();
      ports.add(node.getPort());
      cluster.start();
      eventually(TIMEOUT, () -> Assertions.assertThat(client.isReady(node)).isTrue());
      String address = "http://127.0.0.1:" + relay.port();
      Page page = browser.visit(URI.create(address));
      DemoInBrowser.register(page, "ann");
      try (Tmux chat = ChatInTmux.start(folder, 100, address, folder.resolve("state"))) {
        chat.awaitText("LIVE").type("bob").press("Enter").type("hello").press("Enter");
        assertThat(lines(page).last()).hasText("hello");

        chat.type("from the terminal");
        DemoInBrowser.type(page, "from the browser");
        relay.dropSilently();
        long began = System.nanoTime();
        chat.press("Enter");
        page.keyboard().press("Enter");
        eventually(TIMEOUT, () -> Assertions.assertThat(stored(client, node)).hasSize(3));
        long stored = System.nanoTime();
        chat.awaitText("from the browser");
        assertThat(lines(page).getByText("from the terminal")).hasCount(1);
        System.out.printf(
            "network change: both stored after %d ms, and read after %d ms%n",
            (stored - began) / 1_000_000, (System.nanoTime() - began) / 1_000_000);

        Assertions.assertThat(stored(client, node))
            .containsExactlyInAnyOrder("hello", "from the terminal", "from the browser");
        Assertions.assertThat(browser.errors()).isEmpty();
      }
    }
  }

  private DemoCluster behind(SharedName relay) throws Exception {
    String url = "-Ddchat.http.client-url=http://127.0.0.1:" + relay.port();
    return RealNodes.prepare(1, folder.resolve("data"), Optional.empty(), List.of(url));
  }

  private static List<String> stored(ClusterClient client, URI node) {
    List<String> texts = new ArrayList<>();
    try {
      client.messages(node, 0, event -> texts.add(event.text()));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return texts;
  }
}
