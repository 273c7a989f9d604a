package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Double clicks, taps on messages, and the keyboard while something covers the chat. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserGesturesIT {
  private final JsonClient http = new JsonClient();
  private DemoInBrowser demo;
  private String token;
  private Page page;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
    var bob = Map.of("name", "bob", "password", DemoInBrowser.PASSWORD);
    http.send("POST", url("/v1/accounts"), "", bob);
    token = http.send("POST", url("/v1/session"), "", bob).path("token").asText();
  }

  @AfterEach
  void closePages() {
    demo.browser.closePages();
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    http.close();
    if (demo != null) {
      demo.close();
    }
  }

  @Test
  void a_double_click_does_one_thing() {
    http.send("PUT", url("/v1/rooms/lunch"), token, Map.of());
    page = demo.member("ann");
    doubleClick(page.getByLabel("New room"), page.locator("dialog"));
    assertThat(page.locator("dialog input").first()).isFocused();
    page.keyboard().press("Escape");

    press(page, "Browse rooms");
    doubleClick(page.getByLabel("Leave #lunch"), page.getByLabel("Join #lunch"));
    page.keyboard().press("Escape");

    for (String id : List.of("first", "second", "third")) {
      post("general", id, "Keep the " + id);
      page.locator("[data-id=" + id + "]").hover();
      press(page, "More");
      press(page, "Save for later");
    }
    page.locator("nav .for-saved").click();
    assertThat(page.locator(".saved-list li")).hasCount(3);
    Locator remove = page.locator(".saved-list li").first().getByText("×");
    doubleClick(remove, page.locator(".saved-list li:nth-child(2):last-child"));
    DemoInBrowser.reload(page);
    assertThat(page.locator(".saved-list li")).hasCount(2);
    assertThat(page.locator("nav li [data-chat='#lunch']")).hasCount(0);

    remove.press("Enter");
    assertThat(page.locator(".saved-list li")).hasCount(1);
    page.locator("[data-id=second] .typed")
        .dblclick(new Locator.DblclickOptions().setPosition(10, 10));
    assertThat(page.evaluate("getSelection().toString().trim()")).isEqualTo("Keep");
  }

  @Test
  void quick_presses_of_next_all_count() {
    page = demo.member("nora");
    for (String room : List.of("next-a", "next-b")) {
      http.send("PUT", url("/v1/rooms/" + room), token, Map.of());
      post(room, room, "@nora look");
      assertThat(page.locator("nav li [data-chat='#" + room + "'] .call")).isVisible();
    }
    doubleClick(page.getByLabel("Next unread"), page.locator("[data-id^=next-]"));
    assertThat(page.locator("nav li .call")).hasCount(0);
  }

  @Test
  void removing_a_member_asks_and_returns_to_the_list() {
    page = demo.member("rita");
    var rita = Map.of("name", "rita", "password", DemoInBrowser.PASSWORD);
    String own = http.send("POST", url("/v1/session"), "", rita).path("token").asText();
    http.send("PUT", url("/v1/rooms/secret"), own, Map.of("private", true));
    http.send("PUT", url("/v1/rooms/secret/members/bob"), own, Map.of());
    page.locator("nav li [data-chat='#secret']").click();
    press(page, "About #secret");
    page.locator(".members").getByText("Remove").click();
    assertThat(page.locator("dialog h2")).hasText("Remove @bob from #secret?");
    press(page, "Remove");
    assertThat(page.locator(".members h3")).hasText("1 member");
  }

  /** Clicks twice at one place. The second click comes after the first has had its effect. */
  private void doubleClick(Locator target, Locator effect) {
    target.click();
    effect.waitFor();
    page.mouse().down(new Mouse.DownOptions().setClickCount(2));
    page.mouse().up(new Mouse.UpOptions().setClickCount(2));
  }

  private void post(String room, String id, String text) {
    http.send("PUT", url("/v1/rooms/" + room + "/messages/" + id), token, Map.of("text", text));
  }

  private URI url(String path) {
    return demo.page("").resolve(path);
  }
}
