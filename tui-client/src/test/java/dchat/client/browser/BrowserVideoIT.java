package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dchat.client.demo.DemoNode;
import dchat.client.fake.SharedName;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Each browser sends a video, and plays it although its node is killed during the download. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserVideoIT {
  private static final int SIZE = 24 << 20;
  private static final String STORED_KEYS =
      "return (" + BrowserFilesIT.STORED.replace("getAll", "getAllKeys") + ")()";

  private DemoInBrowser demo;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(data);
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  /**
   * Pads two seconds of FFmpeg's test picture. The video's index follows the padding, so it doesn't
   * play if a download loses or repeats bytes.
   */
  static Path paddedVideo(Path folder, int padding) throws IOException {
    byte[] video = Files.readAllBytes(Path.of("../node/src/test/examples/video.mp4"));
    int index = new String(video, StandardCharsets.ISO_8859_1).lastIndexOf("moov") - Integer.BYTES;
    ByteBuffer padded = ByteBuffer.allocate(video.length + padding).put(video, 0, index);
    padded.putInt(padding).put("free".getBytes(StandardCharsets.US_ASCII));
    padded.put(index + padding, video, index, video.length - index);
    return Files.write(folder.resolve("video.mp4"), padded.array());
  }

  @Test
  void chromium_continues_at_another_nodes_url(@TempDir Path folder) throws Exception {
    demo.repair();
    BrowserMediaIT.send(demo.member("eve"), "from Chromium", paddedVideo(folder, SIZE));
    Page ann = demo.member("ann");
    Locator preview = DemoInBrowser.lines(ann).last().locator("img");
    assertThat(preview).hasJSProperty("naturalWidth", 640);
    List<Integer> statuses = new ArrayList<>();
    ann.onResponse(response -> statuses.add(response.status()));
    CDPSession network = ann.context().newCDPSession(ann);
    network.send("Network.enable");
    throttle(network, 200_000);

    String url = ann.waitForRequest("**/v1/files/*", preview::click).url();
    assertThat(ann.locator(".viewer progress")).not().hasJSProperty("value", 0);
    for (DemoNode node : demo.cluster.nodes()) {
      if (node.url().getPort() == URI.create(url).getPort()) {
        node.kill();
      }
    }
    throttle(network, -1);

    assertThat(ann.locator("video")).hasJSProperty("ended", true);
    assertThat(ann.locator("video")).hasJSProperty("videoWidth", 640);
    assertThat(statuses).contains(206);
    assertThat(demo.browser.errors()).isEmpty();
    demo.browser.closePages();
  }

  private static void throttle(CDPSession session, int bytesPerSecond) {
    String conditions =
        "{offline:false,latency:0,uploadThroughput:-1,downloadThroughput:" + bytesPerSecond + "}";
    session.send(
        "Network.emulateNetworkConditions", JsonParser.parseString(conditions).getAsJsonObject());
  }

  @Test
  void firefox_continues_behind_a_shared_name(@TempDir Path home) throws Exception {
    assumeTrue(Engine.FIREFOX.missing().isEmpty(), "Firefox or geckodriver isn't installed");
    demo.repair();
    demo.member("bob").close();
    try (var name = new SharedName(0, demo.cluster.urls().stream().map(URI::getPort).toList());
        var processes = new EngineProcesses(Engine.FIREFOX, home);
        WebDriverSession session = processes.start()) {
      var window = new ChatWindow(session);
      window.signIn(URI.create("http://127.0.0.1:" + name.port() + "/#/general"), "bob");
      session.choose(
          ".composer input[type=file]",
          Files.move(paddedVideo(home, SIZE / 4), home.resolve("firefox.mp4")));
      window.awaitTexts(".attached li > span", "firefox.mp4");
      window.click(".composer .send");
      String preview = "[data-id] img[alt='firefox.mp4']";
      await(session, preview, "naturalWidth === 640");
      // Until then, the sender would play its own copy.
      eventually(
          TIMEOUT, () -> assertThat(session.run(STORED_KEYS).asText()).doesNotContain("\"file\""));
      window.reload();
      var killed = new CompletableFuture<Void>();
      CompletableFuture<Void> stalled = name.cutAfter(SIZE / 8, killed);

      window.click(preview);
      assertThat(stalled).succeedsWithin(TIMEOUT);
      await(session, ".viewer progress", "value > 0");
      demo.cluster.nodes().getFirst().kill();
      killed.complete(null);

      await(session, "video", "ended");
      await(session, "video", "videoWidth === 640");
      window.assertNoErrors();
    }
  }

  private static void await(WebDriverSession session, String selector, String condition) {
    String script = "return document.querySelector(arguments[0])?." + condition;
    eventually(
        TIMEOUT,
        () ->
            assertThat(session.run(script, selector).asBoolean())
                .as("%s: %s", selector, condition)
                .isTrue());
  }
}
