package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dchat.client.fake.FakePushService;
import dchat.client.fake.WebBrowser;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A message stays unread, and notifies, until somebody can see it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserSeenIT {
  private DemoInBrowser demo;
  private Page bob;
  private Page reader;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
    bob = demo.member("bob");
  }

  @AfterEach
  void closeReader() {
    reader.context().close();
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  @Test
  void an_unattended_page_reads_nothing_even_after_a_reload() {
    talkToBob("ann", false);
    reader.clock().runFor("02:01");
    arrivesUnread("No, wait!");
    awaitNotifications("No, wait!");
    screenshot("idle");
    DemoInBrowser.reload(reader);
    assertUnread("No, wait!");

    reader.mouse().move(600, 300);
    reader.waitForResponse(
        report -> report.url().endsWith("/v1/users/active") && report.status() == 204,
        () -> reader.mouse().move(610, 310));
    awaitRead();
    awaitNotifications("");
  }

  @Test
  void back_closes_the_viewer_and_shows_what_arrived_behind_it() {
    talkToBob("carl", false);
    bob.locator(".composer input[type=file]")
        .setInputFiles(Path.of("../node/docs/pictures/health-phone.png"));
    say(bob, "look");
    reader.locator("button.picture-box:has(img)").click();
    assertThat(reader.locator(".viewer")).isVisible();
    arrivesUnread("ignore that, restart db-2");
    awaitNotifications("ignore that, restart db-2");

    reader.goBack();
    assertThat(reader.locator("dialog")).hasCount(0);
    assertThat(lines(reader).getByText("ignore that")).isInViewport();
    awaitRead();
    screenshot("back");
  }

  @Test
  void closed_dialogs_add_no_steps_to_the_history() {
    talkToBob("dora", false);
    for (int i = 0; i < 2; i++) {
      reader.keyboard().press("Control+k");
      assertThat(reader.locator("dialog")).isVisible();
      reader.keyboard().press("Escape");
      assertThat(reader.locator("dialog")).hasCount(0);
    }
    reader.goBack();
    assertThat(reader.locator("h1")).hasText("#general");
    reader.goForward();
    assertThat(reader.locator("h1")).hasText("bob");
  }

  @Test
  void a_tablets_panel_and_a_phones_drawer_cover_the_conversation() {
    talkToBob("emil", true);
    reader.setViewportSize(820, 1000);
    press(reader, "People");
    arrivesUnread("behind the panel");
    reader.goBack();
    awaitRead();

    reader.setViewportSize(390, 763);
    press(reader, "Conversations");
    arrivesUnread("behind the drawer");
    reader.goBack();
    assertThat(reader.locator("nav")).isHidden();
    assertThat(reader.locator("h1")).hasText("bob");
    awaitRead();
  }

  @Test
  void a_short_thread_stays_above_the_keyboard_of_an_iphone() {
    talkToBob("fay", true);
    reader.setViewportSize(390, 763);
    for (Page page : List.of(reader, bob)) {
      lines(page).last().click();
      page.locator(".deeds [aria-keyshortcuts=t]").click();
      assertThat(page.locator(".thread .what")).isVisible();
    }
    reader.locator(".thread textarea").tap();
    showKeyboard(340);
    assertThat(reader.locator(".thread .what").boundingBox().y).isGreaterThan(340);
    assertThat(reader.locator(".thread textarea")).isInViewport();
    screenshot("keyboard");

    showKeyboard(620);
    arrivesUnread("no room for this reply");
    showKeyboard(0);
    awaitRead();
    assertThat(reader.locator("#app").boundingBox().height).isEqualTo(763);
  }

  @Test
  void messages_that_scrolled_by_stay_unread_on_leaving_and_otherwise_leave_a_bar() {
    createRoom("gina");
    arriveWhileAway("first");
    reader.locator("nav li").getByText("general").click();
    assertThat(reader.locator("h1")).hasText("#general");
    reader.locator("nav li .unread").getByText("room-gina").click();
    assertThat(lines(reader).getByText("first 1.")).isInViewport();
    reader.keyboard().press("Escape");
    reader.locator(".latest").click();

    arriveWhileAway("second");
    reader.keyboard().press("Shift");
    reader.clock().setFixedTime(now() + 1_000);
    assertThat(reader.locator(".overlooked")).containsText("25 new since");
    assertThat(reader.locator("nav .unread")).hasCount(0);
    assertThat(WebBrowser.accessibilityProblems(reader)).isEmpty();
    screenshot("bar");
    reader.setViewportSize(390, 700);
    screenshot("bar-narrow");
    reader.locator(".overlooked button").first().click();
    assertThat(reader.locator(".day.new + .line")).containsText("second 1.");
    assertThat(lines(reader).getByText("second 1.")).isInViewport();
    assertThat(reader.locator(".overlooked")).hasCount(0);

    reader.locator(".latest").click();
    arriveWhileAway("third");
    reader.keyboard().press("Alt+Shift+ArrowDown");
    assertThat(lines(reader).getByText("third 1.")).isInViewport();
  }

  @Test
  void a_mention_at_the_end_of_a_long_message_is_read_with_its_own_line() {
    createRoom("hugo");
    reader.locator("nav li").getByText("general").click();
    say(bob, ("```\n" + "log\n".repeat(24) + "```\n").repeat(4) + "@hugo can you roll back?");
    assertThat(badge()).hasText("1 unread");
    reader.setViewportSize(1280, 400);
    reader.locator("nav li").getByText("room-hugo").click();
    assertThat(reader.locator(".folded")).isInViewport();
    assertThat(reader.locator(".end .mention.me")).not().isInViewport();
    assertThat(badge()).hasText("1 unread");
    screenshot("fold");
    reader.locator(".lines").hover();
    reader.mouse().wheel(0, 3_000);
    assertThat(reader.locator(".end .mention.me")).isInViewport();
    awaitRead();
  }

  @Test
  void the_button_for_a_mention_reaches_the_end_of_a_tall_log() {
    createRoom("ines");
    reader.locator("nav li").getByText("general").click();
    say(bob, "12:00:01 ERROR no luck\n".repeat(60) + "12:00:02 INFO paged @ines");
    assertThat(bob.locator(".folded")).hasCount(1);
    assertThat(badge()).hasText("1 unread");
    reader.setViewportSize(1280, 400);
    reader.locator("nav li").getByText("room-ines").click();

    press(reader, "1 mention ↓");

    assertThat(reader.locator(".cited.shown .mention.me")).isInViewport();
    awaitRead();
  }

  private void createRoom(String name) {
    reader = demo.member(name);
    say(reader, "/create room-" + name);
    press(reader, "Create room");
    assertThat(reader.locator("h1")).hasText("#room-" + name);
    bob.navigate(demo.page("room-" + name).toString());
    assertThat(bob.locator("h1")).hasText("#room-" + name);
  }

  /** The page's clock stands still afterwards, so the reader's next input is a return. */
  private void arriveWhileAway(String word) {
    reader.clock().setFixedTime(now() + 130_000);
    for (int i = 1; i <= 25; i++) {
      say(bob, word + " " + i + ".\nmore");
    }
    assertThat(reader.locator(".skipped")).containsText("First unread (25)");
  }

  private long now() {
    return ((Number) reader.evaluate("Date.now()")).longValue();
  }

  /** Imitates Safari, which keeps the layout and shows only its lower part. */
  private void showKeyboard(int height) {
    reader.evaluate(
        """
        (keyboard) => {
          for (const [name, value] of [['height', innerHeight - keyboard], ['offsetTop', keyboard]])
            Object.defineProperty(visualViewport, name, { value, configurable: true });
          visualViewport.dispatchEvent(new Event('resize'));
        }
        """,
        height);
  }

  private void talkToBob(String name, boolean touch) {
    var device = new Browser.NewContextOptions().setHasTouch(touch).setIsMobile(touch);
    reader =
        demo.browser.visit(
            URI.create("about:blank"), device.setPermissions(List.of("notifications")));
    reader.clock().install();
    reader.navigate(demo.page("general").toString());
    DemoInBrowser.register(reader, name);
    reader.navigate(demo.page("@bob").toString());
    assertThat(reader.locator("h1")).hasText("bob");
    say(reader, "May I restart db-2?");
    bob.locator("nav li").getByText(name).click();
    assertThat(lines(bob)).hasText("May I restart db-2?");
  }

  private void arrivesUnread(String text) {
    say(bob, text);
    assertUnread(text);
  }

  /** A message is read as it is drawn, so a badge beside it is final. */
  private void assertUnread(String text) {
    assertThat(lines(reader).last()).hasText(text);
    assertThat(badge()).hasText("1 unread");
  }

  private void awaitRead() {
    assertThat(badge()).hasCount(0);
  }

  private Locator badge() {
    return reader.locator("nav li .count");
  }

  /** Chromium forgets a notification that is listed while it appears, so this waits its turn. */
  private void awaitNotifications(String texts) {
    String shown =
        "inTurn(async () => (await registration.getNotifications()).map(({ body }) =>"
            + " body).join())";
    eventually(
        DemoInBrowser.TIMEOUT,
        () ->
            assertThat(
                    FakePushService.inWorker(reader, demo.page("").resolve("/"), shown)
                        .getAsString())
                .isEqualTo(texts));
  }

  private void screenshot(String name) {
    Screenshots.takeIfWanted(reader, Path.of("target", "seen", name + ".png"));
  }
}
