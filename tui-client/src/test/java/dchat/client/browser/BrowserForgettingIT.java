package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.say;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** An open page drops what the node would now refuse it. */
@Tag("extended")
@Tag("browser")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BrowserForgettingIT {
  private DemoInBrowser demo;
  private JsonClient http;
  private String owner;
  private Page dana;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
    http = new JsonClient();
    owner = tokenOf(demo.member("olga"));
    demo.browser.closePages();
    dana = demo.member("dana");
    dana.setViewportSize(390, 844);
  }

  @AfterEach
  void checkErrors() {
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      http.close();
      demo.close();
    }
  }

  private String tokenOf(Page page) {
    return (String) page.evaluate("JSON.parse(localStorage['dchat.me']).token");
  }

  private URI url(String path) {
    return demo.address().resolve("/v1/" + path);
  }

  private void put(String path, Object body) {
    http.send("PUT", url(path), owner, body);
  }

  private void delete(String path) {
    http.send("DELETE", url(path), owner, Map.of());
  }

  @Test
  void a_removed_member_keeps_only_her_draft() {
    put("rooms/board", Map.of("private", true));
    put("rooms/board/members/dana", Map.of());
    String due = Instant.now().plusSeconds(15).toString();
    for (String id : List.of("one", "two")) {
      put("rooms/board/messages/" + id, Map.of("text", "secret " + id));
      URI saved = url("rooms/board/messages/" + id + "/saved");
      http.send("PUT", saved, tokenOf(dana), Map.of("remindAt", due));
    }
    dana.navigate(demo.page("board").toString());
    assertThat(dana.locator("h1")).hasText("#board");
    DemoInBrowser.type(dana, "my answer");
    assertThat(dana.locator(".troubles a")).hasCount(2);
    Screenshots.takeIfWanted(dana, Path.of("target/forgetting-before.png"));

    delete("rooms/board/members/dana");
    assertThat(dana.locator("body")).not().containsText("secret");
    assertThat(dana.locator("textarea")).hasValue("my answer");
    Screenshots.takeIfWanted(dana, Path.of("target/forgetting-after.png"));

    put("rooms/board/members/dana", Map.of());
    assertThat(DemoInBrowser.lines(dana).last()).containsText("secret two");
  }

  @Test
  void a_deletion_closes_the_viewer_and_the_player() throws IOException {
    var png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(200, 200, BufferedImage.TYPE_INT_RGB), "png", png);
    http.put(url("files/picture?name=plan.png"), owner, png.toByteArray());
    http.put(url("files/sound?name=memo.mp3"), owner, new byte[] {'I', 'D', '3', 4, 0, 0});
    put(
        "rooms/general/messages/files",
        Map.of("text", "see", "files", List.of("picture", "sound")));
    dana.navigate(demo.page("general").toString());
    dana.locator(".files .audio .main").click();
    assertThat(dana.locator("nav .audio")).hasCount(1);
    dana.getByAltText("plan.png").click();
    assertThat(dana.locator("dialog .viewer")).isVisible();

    delete("rooms/general/messages/files");
    assertThat(dana.locator("dialog .viewer")).hasCount(0);
    assertThat(dana.locator(".audio")).hasCount(0);
  }

  @Test
  void a_banned_guest_stops_reading_and_his_erased_messages_disappear() {
    Page gus = demo.guest("gus", demo.page("general"));
    say(gus, "cheap watches");
    dana.navigate(demo.page("general").toString());
    assertThat(dana.locator(".lines")).containsText("cheap watches");

    put("restrictions/gus", Map.of("kind", "ban", "guest", "gus"));
    assertThat(gus.locator("body")).containsText("A moderator has banned you");
    put("rooms/general/messages/later", Map.of("text", "after the ban"));
    assertThat(dana.locator(".lines")).containsText("after the ban");
    assertThat(gus.locator("body")).not().containsText("after the ban");
    gus.setViewportSize(390, 844);
    Screenshots.takeIfWanted(gus, Path.of("target/forgetting-banned.png"));
    gus.close();

    delete("accounts/~gus?messages=erase");
    var timeout = new ContainsTextOptions().setTimeout(TIMEOUT.toMillis());
    assertThat(dana.locator(".lines")).not().containsText("cheap watches", timeout);
    assertThat(dana.locator(".lines")).containsText("after the ban");
  }
}
