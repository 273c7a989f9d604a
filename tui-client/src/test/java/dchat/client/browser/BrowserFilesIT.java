package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static java.net.http.HttpResponse.BodyHandlers.ofByteArray;
import static java.net.http.HttpResponse.BodyHandlers.ofString;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.FilePayload;
import dchat.client.demo.DemoNode;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sending files and pictures in a browser. */
@Tag("extended")
@Tag("browser")
class BrowserFilesIT {
  /** Pastes a picture, as after taking a screenshot. */
  static final String PASTE =
      """
      async ([width, height]) => {
        const canvas = new OffscreenCanvas(width, height);
        const pen = canvas.getContext('2d');
        const colours = pen.createLinearGradient(0, 0, width, height);
        colours.addColorStop(0, '#0d6b5e');
        colours.addColorStop(1, '#e0b25c');
        pen.fillStyle = colours;
        pen.fillRect(0, 0, width, height);
        const data = new DataTransfer();
        data.items.add(new File([await canvas.convertToBlob()], 'image.png', {type: 'image/png'}));
        document.querySelector('#line').dispatchEvent(
          new ClipboardEvent('paste', {clipboardData: data, bubbles: true, cancelable: true}));
      }
      """;

  /** Returns what the page has stored in the browser. */
  static final String STORED =
      """
      () => new Promise((resolve) => {
        indexedDB.open('dchat').onsuccess = ({ target: { result: store } }) => {
          store.transaction('texts').objectStore('texts').getAll().onsuccess = ({ target }) => resolve(JSON.stringify(target.result));
          store.close();
        };
      })
      """;

  @Test
  void a_pasted_picture_and_a_chosen_file_appear_on_another_node(@TempDir Path data)
      throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(2, data)) {
      Page ann = demo.member("ann");
      Page bob = demo.guest("bob", demo.cluster.nodes().getLast().url().resolve("/#/general"));

      ann.evaluate(PASTE, List.of(640, 480));
      assertThat(ann.locator(".attached li")).containsText("image.png");
      byte[] log = "line 1\n".repeat(100_000).getBytes(StandardCharsets.UTF_8);
      ann.locator(".composer input[type=file]")
          .setInputFiles(new FilePayload("a \"log\".txt", "text/plain", log));
      assertThat(ann.locator(".attached li")).hasCount(2);
      DemoInBrowser.say(ann, "/dm ann a secret");
      assertThat(ann.getByText("A command can’t have files")).isVisible();
      DemoInBrowser.sayInstead(ann, "look at this");

      Locator message = bob.locator("[data-id] .what").last();
      assertThat(message).containsText("look at this");
      Locator picture = message.locator(".picture-box img");
      assertThat(picture).isVisible();
      // The picture has its place on the page before it has loaded.
      eventually(
          TIMEOUT,
          () ->
              Assertions.assertThat(
                      picture.evaluate("img => [img.naturalWidth, img.naturalHeight].join()"))
                  .isEqualTo("640,480"));
      Download saved = bob.waitForDownload(message.locator(".file")::click);
      Assertions.assertThat(saved.suggestedFilename()).isEqualTo("a _log_.txt");
      Assertions.assertThat(Files.readAllBytes(saved.path())).isEqualTo(log);

      assertClickableAndSmall(ann, List.of(40, 8_000));
      assertClickableAndSmall(ann, List.of(8_000, 10));
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  private static void assertClickableAndSmall(Page page, List<Integer> size) {
    page.evaluate(PASTE, size);
    assertThat(page.locator(".attached li")).hasCount(1);
    DemoInBrowser.say(page, "pixels: " + size);
    Locator message = DemoInBrowser.lines(page).last();
    assertThat(message).containsText("pixels: " + size);
    BoundingBox box = message.locator(".picture-box").boundingBox();
    Assertions.assertThat(box.width).isBetween(24.0, 400.0);
    Assertions.assertThat(box.height).isBetween(24.0, 300.0);
  }

  /** A photo of a camera that was held upright and knows where it is. */
  private static byte[] photo() throws IOException {
    var jpeg = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(64, 32, BufferedImage.TYPE_INT_RGB), "jpeg", jpeg);
    byte[] exif =
        HexFormat.of()
            .parseHex(
                "ffe10040"
                    + "457869660000"
                    + "4d4d002a00000008"
                    + "0002"
                    + "011200030000000100060000"
                    + "882500040000000100000026"
                    + "00000000"
                    + "0001"
                    + "00010002000000024e000000"
                    + "00000000");
    var photo = new ByteArrayOutputStream();
    photo.write(jpeg.toByteArray(), 0, 2);
    photo.writeBytes(exif);
    photo.write(jpeg.toByteArray(), 2, jpeg.size() - 2);
    return photo.toByteArray();
  }

  @Test
  void a_photo_waits_through_a_reload_and_is_sent_upright_without_its_place(@TempDir Path data)
      throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page ann = demo.member("ann");
      ann.locator(".composer input[type=file]")
          .setInputFiles(new FilePayload("me.jpg", "image/jpeg", photo()));
      assertThat(ann.locator(".attached li")).containsText("me.jpg");
      DemoInBrowser.type(ann, "on the mountain");
      eventually(
          TIMEOUT,
          () -> Assertions.assertThat(ann.evaluate(STORED)).asString().contains("on the mountain"));
      ann.reload();
      assertThat(ann.locator(".attached li")).containsText("me.jpg");
      assertThat(ann.locator("#line")).hasValue("on the mountain");
      ann.keyboard().press("Enter");

      assertThat(ann.locator("[data-id] .picture-box img")).isVisible();
      String message = body(demo.page("").resolve("/v1/rooms/general/messages"), ofString());
      Assertions.assertThat(message).contains("\"width\":32,\"height\":64");
      byte[] withoutGps = photo();
      Arrays.fill(withoutGps, 50, 64, (byte) 0);
      byte[] sent = body(file(demo.page(""), message), ofByteArray());
      Assertions.assertThat(sent).isEqualTo(withoutGps);

      // Chromium can't draw HEIC.
      Path photos = Path.of("../node/src/test/examples/photos");
      ann.locator(".composer input[type=file]").setInputFiles(photos.resolve("taken/photo.heic"));
      assertThat(ann.locator(".attached li")).containsText("photo.heic");
      ann.keyboard().press("Enter");
      assertThat(ann.locator("[data-id] .file")).containsText("photo.heic");
      message = body(demo.page("").resolve("/v1/rooms/general/messages"), ofString());
      Assertions.assertThat(photos.resolve("sent/photo.heic"))
          .hasBinaryContent(
              body(file(demo.page(""), message), HttpResponse.BodyHandlers.ofByteArray()));

      String log = ("a line of a long log" + " and more".repeat(10) + "\n").repeat(200);
      DemoInBrowser.say(ann, log);
      ann.getByText("Send as a file").click();
      assertThat(ann.locator("[data-id] .file").last()).containsText("text.txt");
      assertThat(ann.locator("[data-id] .excerpt pre")).containsText("a line of a long log");
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  /** Returns the address of the file in the last of these messages. */
  private static URI file(URI node, String messages) {
    String id = messages.replaceFirst("(?s).*\"files\":\\[\\{\"id\":\"([^\"]+)\".*", "$1");
    return node.resolve("/v1/files/" + id);
  }

  private static <T> T body(URI address, HttpResponse.BodyHandler<T> handler) {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(address).timeout(TIMEOUT).build(), handler).body();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void a_large_file_arrives_once_although_two_leaders_and_the_browsers_node_are_killed(
      @TempDir Path data) throws Exception {
    byte[] film = new byte[25 << 20];
    new Random(1).nextBytes(film);
    try (DemoInBrowser demo = DemoInBrowser.start(data)) {
      Page ann = demo.member("ann");
      List<String> killed = new ArrayList<>();
      // Each accident happens just before a certain part of the file is sent.
      ann.route(
          Pattern.compile("offset=(5242880|10485760|15728640)$"),
          route -> {
            try {
              demo.repair();
              DemoNode victim =
                  killed.size() < 2 ? demo.leader() : nodeAt(demo, route.request().url());
              victim.kill();
              killed.add(victim.id());
            } catch (Exception e) {
              throw new AssertionError(e);
            }
            route.resume();
          },
          new Page.RouteOptions().setTimes(3));
      ann.locator(".composer input[type=file]")
          .setInputFiles(Files.write(data.resolve("film.mp4"), film));
      assertThat(ann.locator(".attached li")).containsText("25.0 MB");
      DemoInBrowser.say(ann, "the film");
      assertThat(ann.locator("progress")).isVisible();
      // The nodes start again meanwhile.
      assertThat(ann.locator("[data-id] .file"))
          .containsText("film.mp4", new ContainsTextOptions().setTimeout(3 * TIMEOUT.toMillis()));
      Assertions.assertThat(killed).hasSize(3);

      demo.repair();
      for (DemoNode node : demo.cluster.nodes()) {
        URI messages = node.url().resolve("/v1/rooms/general/messages");
        eventually(
            TIMEOUT, () -> Assertions.assertThat(body(messages, ofString())).contains("the film"));
        String found = body(messages, ofString());
        Assertions.assertThat(found).containsOnlyOnce("the film");
        Assertions.assertThat(body(file(node.url(), found), ofByteArray()))
            .as(node.id())
            .isEqualTo(film);
      }
    }
  }

  private static DemoNode nodeAt(DemoInBrowser demo, String address) {
    return demo.cluster.nodes().stream()
        .filter(node -> node.url().getPort() == URI.create(address).getPort())
        .findFirst()
        .orElseThrow();
  }
}
