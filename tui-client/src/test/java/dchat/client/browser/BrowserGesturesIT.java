package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import dchat.client.fake.WebBrowser;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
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
  /** Returns the labels of the buttons whose middle a finger can't hit. */
  private static final String COVERED =
      """
      (buttons) => buttons.filter((button) => {
        const { x, y, width, height } = button.getBoundingClientRect();
        return !button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      }).map((button) => button.ariaLabel)
      """;

  private final JsonClient http = new JsonClient();
  private DemoInBrowser demo;
  private String token;
  private Page page;

  /** The time of the last tap, in seconds. Stating it makes the tests independent of the load. */
  private double tappedAt;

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

  @Test
  void on_a_phone_the_buttons_of_a_message_can_be_hit_and_go_away() {
    var phone = new Browser.NewContextOptions().setViewportSize(390, 763);
    page = demo.browser.visit(demo.page("general"), phone.setHasTouch(true).setIsMobile(true));
    DemoInBrowser.register(page, "tom");
    post("general", "code", "The door code is 4711");
    post("general", "open", "Can you open at 8?");
    Locator message = page.locator(".pane:not(.thread) [data-id=open]");
    Locator bar = page.locator(".deeds");
    Locator buttons = bar.locator("button");
    for (Locator closer : List.of(message, page.locator("h1"), buttons.first())) {
      tap(message, 1);
      assertThat(bar).isVisible();
      tap(closer, 1);
      assertThat(bar).hasCount(0);
    }
    assertThat(message.locator(".reactions")).isVisible();

    tap(message, 1);
    tap(message, 0.2);
    tap(bar.getByLabel("Start a thread"), 0.2);
    tap(page.locator(".thread [data-id=open] .typed"), 1);
    assertThat(buttons).hasCount(6);
    screenshot("thread");
    assertThat(buttons.evaluateAll(COVERED)).isEqualTo(List.of());
    tap(bar.getByLabel("More"), 1);
    assertThat(page.locator(".others")).isVisible();
    assertThat(page.locator(".others button").evaluateAll(COVERED)).isEqualTo(List.of());
    tap(bar.getByLabel("Save for later"), 1);
    assertThat(bar).hasCount(0);
    assertThat(page.locator(".thread .pin")).hasText("saved");
  }

  @Test
  void what_covers_the_chat_has_the_focus_until_escape_closes_it() {
    page = demo.member("zoe");
    DemoInBrowser.type(page, "half a draft");
    page.setViewportSize(640, 400);
    assertCovers(page.locator(".top .menu"), "nav");
    assertCovers(page.locator(".top .for-activity"), "aside");
    assertCovers(page.locator(".top .for-search"), "aside");
    page.setViewportSize(960, 540);
    assertCovers(page.locator(".top .for-pins"), "aside");

    press(page, "People");
    assertThat(page.locator("aside")).isFocused();
    screenshot("panel");
    page.mouse().click(300, 300);
    assertThat(page.locator("aside")).hasCount(0);
    assertThat(page.locator("textarea:focus")).hasValue("half a draft");
  }

  @Test
  void a_selection_that_ends_beside_a_panel_leaves_it_open() {
    page = demo.member("sue");
    page.setViewportSize(960, 540);
    page.locator(".top .for-search").click();
    Locator field = page.locator("aside input").first();
    field.fill("door code");
    field.hover();
    page.mouse().down();
    page.mouse().move(300, 100);
    page.mouse().up();
    assertThat(field).isFocused();
  }

  @Test
  void a_covering_panel_shows_the_bars_of_the_chat() {
    page = demo.member("bea");
    page.setViewportSize(390, 763);
    DemoInBrowser.type(page, "/search door");
    page.keyboard().press("Enter");
    assertThat(page.locator("aside")).isVisible();
    page.evaluate("location.hash = '#/message/999999'");
    assertThat(page.locator("aside .trouble")).containsText("That message was deleted");
    screenshot("bar");
    page.getByLabel("Dismiss").click();
    assertThat(page.locator(".trouble")).hasCount(0);
  }

  private void assertCovers(Locator opener, String cover) {
    Locator focused = page.locator(cover + ":focus-within");
    opener.press("Enter");
    assertThat(focused).isVisible();
    screenshot(cover);
    assertThat(WebBrowser.accessibilityProblems(page)).isEmpty();
    for (int presses = 0; presses < 4; presses++) {
      page.keyboard().press("Shift+Tab");
      assertThat(page.locator("main:focus-within").count()).isZero();
    }
    page.locator(cover + " button").first().focus();
    page.keyboard().press("Escape");
    assertThat(page.locator(cover)).isHidden();
    assertThat(opener).isFocused();
  }

  /** Clicks twice at one place. The second click comes after the first has had its effect. */
  private void doubleClick(Locator target, Locator effect) {
    target.click();
    effect.waitFor();
    page.mouse().down(new Mouse.DownOptions().setClickCount(2));
    page.mouse().up(new Mouse.UpOptions().setClickCount(2));
  }

  /** Taps the middle of an element, some seconds after the last tap. */
  private void tap(Locator target, double seconds) {
    target.waitFor();
    BoundingBox box = target.boundingBox();
    tappedAt = Math.max(tappedAt + seconds, seconds < 1 ? 0 : Instant.now().getEpochSecond());
    CDPSession session = page.context().newCDPSession(page);
    String point = "{x:" + (box.x + box.width / 2) + ",y:" + (box.y + box.height / 2) + "}";
    for (String event : List.of("touchStart,touchPoints:[" + point, "touchEnd,touchPoints:[")) {
      String json = "{timestamp:" + tappedAt + ",type:" + event + "]}";
      session.send("Input.dispatchTouchEvent", JsonParser.parseString(json).getAsJsonObject());
    }
  }

  private void post(String room, String id, String text) {
    http.send("PUT", url("/v1/rooms/" + room + "/messages/" + id), token, Map.of("text", text));
  }

  private URI url(String path) {
    return demo.page("").resolve(path);
  }

  private void screenshot(String name) {
    Screenshots.takeIfWanted(page, Path.of("target", "gestures", name + ".png"));
  }
}
