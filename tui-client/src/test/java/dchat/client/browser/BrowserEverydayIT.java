package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import com.microsoft.playwright.options.BoundingBox;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Typed text is kept, nothing moves under the pointer, and a direct message gets noticed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserEverydayIT {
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
  void clearing_an_edit_offers_to_delete_and_the_next_message_is_a_new_one() {
    reader = demo.member("ann");
    post(reader, "ship it");
    clearLastMessage();
    reader.keyboard().press("Escape");
    post(reader, "no, wait");
    clearLastMessage();
    reader.keyboard().press("Enter");
    assertThat(lines(bob).getByText("no, wait")).hasCount(0);
    assertThat(lines(bob).getByText("ship it")).isVisible();
  }

  private void clearLastMessage() {
    reader.keyboard().press("ArrowUp");
    assertThat(reader.locator(".line.editing")).hasCount(1);
    screenshot("editing");
    List.of("ControlOrMeta+a", "Backspace", "Enter").forEach(reader.keyboard()::press);
    assertThat(reader.locator("dialog h2")).hasText("Delete this message?");
  }

  @Test
  void up_edits_nothing_during_an_upload_and_cancel_returns_the_text() {
    reader = demo.member("carl");
    post(reader, "an older message");
    reader.context().route("**/v1/files/**", unanswered -> {});
    reader.locator(".composer input[type=file]").setInputFiles(Path.of("pom.xml"));
    say(reader, "the build file");
    reader.keyboard().press("ArrowUp");
    assertThat(reader.locator(".composer .problem")).containsText("sent yet");
    press(reader, "Cancel");
    assertThat(reader.locator("#line")).hasValue("the build file");
    assertThat(reader.locator(".outgoing, .editing, .composer .problem")).hasCount(0);
  }

  @Test
  void a_menu_stays_in_place_while_others_post() {
    reader = demo.member("dora");
    post(reader, "the agenda");
    lines(reader).last().hover();
    press(reader, "More");
    Locator item = reader.getByLabel("Remind me");
    item.hover();
    double top = item.boundingBox().y;
    post(bob, "one\ntwo\nthree");
    assertThat(lines(reader).last()).containsText("three");
    lines(reader).last().hover();
    assertThat(item.boundingBox().y).isEqualTo(top);
    screenshot("menu");
    reader.locator("h1").click();
    assertThat(item).hasCount(0);
  }

  @Test
  void a_trackpad_leaves_the_end_of_a_room_in_small_steps() {
    reader = demo.member("ivy");
    reader.setViewportSize(1000, 400);
    for (int i = 0; i < 6; i++) {
      post(reader, "word ".repeat(80) + i);
    }
    lines(reader).last().hover();
    for (int i = 0; i < 40; i++) {
      reader.mouse().wheel(0, -4);
      reader.evaluate(
          "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
    }
    String below = "(list) => list.scrollHeight - list.scrollTop - list.clientHeight";
    assertThat(((Number) reader.locator(".lines").evaluate(below)).intValue()).isGreaterThan(120);
  }

  @Test
  void the_toolbar_stays_under_the_pointer_while_others_post() {
    reader = demo.member("hana");
    post(reader, "roll back?");
    lines(reader).last().hover();
    Locator button = reader.getByLabel("React with ✅");
    button.hover();
    BoundingBox box = button.boundingBox();
    post(bob, "or drop the table?");
    assertThat(lines(reader).last()).hasText("or drop the table?");
    reader.mouse().click(box.x + box.width / 2, box.y + box.height - 3);
    Locator reacted = reader.locator(".what:has([aria-pressed=true])");
    assertThat(reacted.textContent()).startsWith("roll back?");

    // The reaction has moved the row again.
    reader.mouse().click(box.x + box.width / 2, box.y + box.height - 3);
    assertThat(reacted).hasCount(0);
    lines(reader).last().hover();
    assertThat(reader.locator(".line:has(.deeds)")).containsText("or drop the table?");

    // The outbox keeps its order, so bob has both changes before the reader's page is closed.
    post(reader, "neither");
    assertThat(lines(bob).last()).hasText("neither");
    assertThat(bob.locator(".reactions:has-text('✅')")).hasCount(0);
  }

  @Test
  void the_sidebar_holds_its_order_until_the_pointer_has_rested() {
    reader = demo.member("emil");
    Locator general = reader.locator("nav li").getByText("general");
    post(reader, "good morning");
    long now = System.currentTimeMillis();
    reader.clock().setFixedTime(now);
    general.hover();
    double top = general.boundingBox().y;
    bobWritesTo("emil");
    assertThat(reader.locator("nav li:has(.count)")).containsText("bob");
    assertThat(general.boundingBox().y).isEqualTo(top);

    reader.clock().setFixedTime(now + 2_000);
    assertThat(reader.locator("nav [data-chat]").first()).containsText("bob");
    assertThat(reader.locator("nav [data-chat='@bob']")).hasCount(1);
    screenshot("short-sidebar");

    // Only a list that scrolls needs shortcuts.
    reader.setViewportSize(1280, 250);
    assertThat(reader.locator("nav [data-chat='@bob']")).hasCount(2);
    assertThat(WebBrowser.accessibilityProblems(reader)).isEmpty();
    screenshot("sidebar");
    reader.locator(".for-you button").click();
    assertThat(reader.locator("nav .count")).hasCount(0);
    general.click();
    assertThat(reader.locator("h1")).hasText("#general");
    assertThat(reader.locator(".for-you")).isVisible();
    reader.keyboard().type("a");
    assertThat(reader.locator(".for-you")).hasCount(0);
  }

  @Test
  void a_direct_message_marks_the_icon_and_plays_the_sound() {
    reader = demo.member("fay");
    reader.evaluate(
        """
        () => {
          const { start } = OscillatorNode.prototype;
          window.sounds = 0;
          OscillatorNode.prototype.start = function () { sounds++; start.call(this); };
        }
        """);
    reader.locator("nav .me").click();
    reader.getByLabel("Play a sound").check();
    screenshot("sound");
    reader.keyboard().press("Escape");
    bobWritesTo("fay");
    reader.waitForCondition(() -> reader.evaluate("sounds").equals(2));
    Locator dot = reader.locator("link[href$='icon-unread.svg']");
    dot.evaluate("({ href }) => Object.assign(new Image(), { src: href }).decode()");
    reader.locator("nav li").getByText("bob").click();
    assertThat(dot).hasCount(0);
  }

  @Test
  void one_tap_adds_a_reaction_and_the_menu_shows_who_reacted() {
    var phone = new Browser.NewContextOptions().setViewportSize(390, 763);
    reader = demo.browser.visit(demo.page("general"), phone.setHasTouch(true).setIsMobile(true));
    DemoInBrowser.register(reader, "gus");
    post(reader, "please review");
    lines(bob).getByText("please review").hover();
    press(bob, "React with 👀");
    reader.locator(".reactions button").tap();
    assertThat(bob.locator(".reactions")).hasText("👀 2");
    DemoInBrowser.tapAnew(lines(reader).last());
    DemoInBrowser.tapAnew(reader.locator(".deeds [aria-label=More]"));
    screenshot("phone");
    DemoInBrowser.tapAnew(reader.getByLabel("Who reacted"));
    assertThat(reader.locator("dialog li")).containsText("bob, gus");
  }

  private void bobWritesTo(String name) {
    say(bob, "/dm " + name + " got a minute?");
    assertThat(lines(bob)).hasText("got a minute?");
    bob.locator("nav li").getByText("general").click();
  }

  private static void post(Page page, String text) {
    say(page, text);
    assertThat(lines(page).last()).hasText(text, new HasTextOptions().setUseInnerText(true));
  }

  private void screenshot(String name) {
    Screenshots.takeIfWanted(reader, Path.of("target", "everyday", name + ".png"));
  }
}
