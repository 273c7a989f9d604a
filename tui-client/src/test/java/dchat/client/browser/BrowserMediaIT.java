package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import dchat.client.fake.WebBrowser;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Previews, the viewer and the players, on one node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserMediaIT {
  private DemoInBrowser demo;
  private byte[] photo;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
    photo = photo();
  }

  @AfterEach
  void closePages() {
    demo.browser.closePages();
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  /** Has 12 megapixels, and a grain that is coarse enough to survive in a preview. */
  private static byte[] photo() throws IOException {
    var image = new BufferedImage(4000, 3000, BufferedImage.TYPE_INT_RGB);
    int[] grain = new Random(1).ints(600 * 500, 0, 48).toArray();
    for (int y = 0; y < 3000; y++) {
      int[] row = new int[4000];
      for (int x = 0; x < 4000; x++) {
        row[x] = (x / 20 << 16 | 110 << 8 | y / 15) + 0x010101 * grain[y / 7 * 600 + x / 7];
      }
      image.getRaster().setDataElements(0, y, 4000, 1, row);
    }
    var jpeg = new ByteArrayOutputStream();
    ImageIO.write(image, "jpeg", jpeg);
    assertThat(jpeg.size()).isGreaterThan(1 << 20);
    return jpeg.toByteArray();
  }

  @Test
  void thirty_photos_cost_a_reader_less_than_three_megabytes(@TempDir Path folder)
      throws IOException {
    Page ann = memberIn("ann", "photos");
    for (int first = 0; first < 30; first += 10) {
      Path[] files = new Path[10];
      for (int i = 0; i < files.length; i++) {
        files[i] = Files.write(folder.resolve((first + i) + ".jpg"), photo);
      }
      send(ann, "from number " + first, files);
    }
    Page phone = phone();
    List<Request> downloads = downloadsOf(phone);
    phone.navigate(demo.page("photos").toString());
    assertThat(phone.locator(".picture-box")).hasCount(30);
    Object height = phone.locator(".lines").evaluate("list => list.scrollHeight");
    for (Locator box : phone.locator(".picture-box").all().reversed()) {
      box.scrollIntoViewIfNeeded();
      assertThat(box.locator("img")).isVisible();
      assertThat(box.locator("img")).not().hasJSProperty("naturalWidth", 0);
    }

    int bytes =
        List.copyOf(downloads).stream()
            .filter(one -> one.failure() == null)
            .mapToInt(one -> one.sizes().responseBodySize)
            .sum();
    System.out.printf("30 photos of %d bytes each cost %d bytes%n", photo.length, bytes);
    assertThat(bytes).isBetween(300_000, 3_000_000);
    assertThat(downloads).allMatch(request -> request.url().endsWith("/preview"));
    assertThat(phone.locator(".lines")).hasJSProperty("scrollHeight", height);
  }

  @Test
  void originals_load_on_request_and_stop_when_the_reader_leaves(@TempDir Path folder)
      throws IOException {
    Page bob = memberIn("bob", "viewer");
    send(bob, "with a preview", Files.write(folder.resolve("first.jpg"), photo));
    bob.route("**/preview", route -> route.fulfill(new Route.FulfillOptions().setStatus(404)));
    send(bob, "through an older node", Files.write(folder.resolve("second.jpg"), photo));
    Page phone = phone();
    List<Route> originals = new ArrayList<>();
    phone.route("**/v1/files/*", originals::add);
    phone.navigate(demo.page("viewer").toString());
    assertThat(phone.getByAltText("first.jpg")).isVisible();
    assertThat(phone.getByLabel("Show second.jpg")).containsText("Load");
    screenshots(phone, "photos-phone");
    assertThat(originals).isEmpty();

    phone.getByLabel("Show second.jpg").tap();
    phone.waitForCondition(() -> originals.size() == 1);
    phone.locator(".viewer").tap(new Locator.TapOptions().setTrial(true));
    swipeRight(phone);
    Locator shown = phone.locator(".viewer img");
    assertThat(shown).hasAttribute("alt", "first.jpg");
    assertThat(phone.locator(".viewer progress")).isVisible();
    screenshots(phone, "viewer-phone");
    assertThat(WebBrowser.accessibilityProblems(phone)).isEmpty();
    BoundingBox preview = shown.boundingBox();
    phone.waitForCondition(() -> originals.size() == 2);
    originals.getLast().resume();
    assertThat(shown).hasJSProperty("naturalWidth", 4000);
    assertThat(shown.boundingBox()).usingRecursiveComparison().isEqualTo(preview);

    press(phone, "Close");
    phone.navigate(demo.page("general").toString());
    phone.waitForCondition(() -> originals.getFirst().request().failure() != null);

    press(bob, "Show first.jpg");
    press(bob, "Next");
    assertThat(bob.locator(".viewer img")).hasAttribute("alt", "second.jpg");
    assertThat(bob.locator("dialog .caption .name")).hasText("bob");
    bob.keyboard().press("ArrowLeft");
    assertThat(bob.locator(".viewer img")).hasAttribute("alt", "first.jpg");
    screenshots(bob, "viewer-laptop");
    press(bob, "Zoom in");
    bob.locator(".viewer").evaluate("frame => frame.scrollTo(0, 0)");
    bob.mouse().move(500, 400);
    bob.mouse().down();
    bob.mouse().move(300, 300);
    bob.mouse().up();
    assertThat(bob.locator(".viewer")).hasJSProperty("scrollLeft", 200);
    press(bob, "Zoom out");
    bob.locator(".viewer").click(new Locator.ClickOptions().setPosition(20, 100));
    assertThat(bob.locator(".viewer")).isHidden();
  }

  @Test
  void audio_plays_and_a_file_that_does_not_is_offered_as_a_download(@TempDir Path folder)
      throws IOException {
    Page eve = memberIn("eve", "players");
    Path page = Files.writeString(folder.resolve("page.mp4"), "<html><p>Not a video</html>");
    Path audio = Path.of("../node/src/test/examples/audio.ogg");
    send(eve, "recordings", BrowserVideoIT.paddedVideo(folder, 100_000), audio, page);
    DemoInBrowser.reload(eve);
    assertThat(eve.getByAltText("video.mp4")).hasJSProperty("naturalWidth", 640);
    screenshots(eve, "files-laptop");

    assertThat(eve.getByLabel("Play video.mp4")).hasText("0:02");

    eve.evaluate(
        "void (Audio = class extends Audio { constructor() { super(); this.loop = true; } })");
    press(eve, "Play");
    assertThat(eve.locator(".line .audio input")).isEnabled();
    eve.locator("nav li").getByText("general").click();
    assertThat(eve.locator(".line .audio")).hasCount(0);
    press(eve, "Pause");
    eve.goBack();
    assertThat(eve.locator(".line .audio input")).isEnabled();
    press(eve, "Stop");
    assertThat(eve.locator("nav .audio")).hasCount(0);

    eve.locator(".file").click();
    assertThat(eve.locator("dialog .caption")).containsText("2 of 2");
    assertThat(eve.locator(".viewer")).containsText("This browser can’t open this file.");
    screenshots(eve, "unsupported-laptop");
    assertThat(eve.waitForDownload(() -> press(eve, "Download")).path())
        .hasSameBinaryContentAs(page);
    press(eve, "Previous");
    assertThat(eve.locator("video")).hasJSProperty("videoWidth", 640);
    assertThat(eve.locator("video")).hasJSProperty("paused", true);
    screenshots(eve, "video-laptop");
  }

  private Page memberIn(String name, String room) {
    Page page = demo.member(name);
    DemoInBrowser.say(page, "/create " + room);
    assertThat(page.locator("dialog input:focus")).hasValue(room);
    page.keyboard().press("Enter");
    assertThat(page.locator("h1")).hasText("#" + room);
    return page;
  }

  static void send(Page page, String text, Path... files) {
    page.locator(".composer input[type=file]").setInputFiles(files);
    assertThat(page.locator(".attached li")).hasCount(files.length);
    DemoInBrowser.say(page, text);
    assertThat(DemoInBrowser.lines(page).last()).containsText(text);
  }

  private Page phone() {
    var phone = new Browser.NewContextOptions().setViewportSize(390, 844);
    return demo.browser.visit(URI.create("about:blank"), phone.setHasTouch(true).setIsMobile(true));
  }

  private static List<Request> downloadsOf(Page page) {
    List<Request> requests = new ArrayList<>();
    page.onRequest(
        request -> {
          if (request.url().contains("/v1/files/")) {
            requests.add(request);
          }
        });
    return requests;
  }

  private static void swipeRight(Page page) {
    CDPSession session = page.context().newCDPSession(page);
    Stream.of(
            "{type:touchStart,touchPoints:[{x:100,y:300}]}",
            "{type:touchMove,touchPoints:[{x:300,y:310}]}",
            "{type:touchEnd,touchPoints:[]}")
        .map(event -> JsonParser.parseString(event).getAsJsonObject())
        .forEach(event -> session.send("Input.dispatchTouchEvent", event));
  }

  private static void screenshots(Page page, String name) {
    for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
      Screenshots.takeIfWanted(page, Path.of("target", "media", name + "-" + scheme + ".png"));
    }
  }
}
