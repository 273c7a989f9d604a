package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The formatting buttons, the question about a slash, and messages that are held up. */
@Tag("extended")
@Tag("browser")
class BrowserComposerIT {
  @Test
  void the_input_does_what_its_writer_meant(@TempDir Path data) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page page = demo.member("ann");
      page.setViewportSize(390, 700);
      assertFormatsByMouseAndKeyboard(page);
      assertFormatsEndWithTheirLine(page);
      assertLinkNeedsNoScheme(page);
      assertListContinuesOnlyWithTheButtons(page);
      assertRepairsEndWithTheirDraft(page);
      assertSlashNeedsTheButton(page);
      assertThat(WebBrowser.accessibilityProblems(page)).isEmpty();
      assertThat(demo.browser.errors()).isEmpty();
      assertHeldMessages(page);
    }
  }

  private static void assertFormatsByMouseAndKeyboard(Page page) {
    Locator input = page.locator("#line");
    input.pressSequentially("very good");
    input.press("Shift+ArrowLeft");
    assertThat(page.locator("script[src*=format-buttons]")).hasCount(0);
    press(page, "Formatting");
    press(page, "Bold");
    assertThat(input).hasValue("very **good**");
    page.keyboard().press("ControlOrMeta+z");
    assertThat(input).hasValue("very good");
    page.keyboard().press("ControlOrMeta+a");
    page.keyboard().press("Shift+Tab");
    page.keyboard().press("ArrowLeft");
    page.keyboard().press("Enter");
    assertThat(input).hasValue("> very good");
    assertThat(input).isFocused();
    page.setViewportSize(320, 600);
    for (Locator button : page.locator(".formats button").all()) {
      assertThat(button).isInViewport();
      assertThat(button.boundingBox().width).isGreaterThanOrEqualTo(40);
    }
    page.setViewportSize(390, 700);
    input.press("Enter");
    assertThat(lines(page).last()).containsText("very good");
  }

  private static void assertFormatsEndWithTheirLine(Page page) {
    press(page, "Bold");
    page.keyboard().type("urgent ");
    page.keyboard().press("Shift+Enter");
    press(page, "Italic");
    page.keyboard().type("today ");
    assertThat(page.locator("#line")).hasValue("**urgent**\n_today _");
    press(page, "Send");
    assertThat(lines(page).last()).containsText("today");
    assertThat(lines(page).last()).not().containsText("today _");
  }

  private static void assertLinkNeedsNoScheme(Page page) {
    page.keyboard().type("docs");
    page.keyboard().press("ControlOrMeta+a");
    press(page, "Link");
    page.keyboard().type("wiki.test/x\n");
    assertThat(page.locator(".lines a[href='https://wiki.test/x']")).hasText("docs");
  }

  private static void assertListContinuesOnlyWithTheButtons(Page page) {
    Locator input = page.locator("#line");
    press(page, "List");
    for (String item : List.of("eggs", "milk", "")) {
      page.keyboard().type(item);
      page.keyboard().press("Shift+Enter");
    }
    assertThat(input).hasValue("- eggs\n- milk\n");
    press(page, "Formatting");
    assertThat(page.locator(".formats")).hasCount(0);
    page.keyboard().type("- tea");
    page.keyboard().press("Shift+Enter");
    assertThat(input).hasValue("- eggs\n- milk\n- tea\n");
    input.clear();
  }

  private static void assertRepairsEndWithTheirDraft(Page page) {
    Locator input = page.locator("#line");
    press(page, "Formatting");
    press(page, "Link");
    input.clear();
    input.pressSequentially("it fails in handlers[name]()\n");
    assertThat(lines(page).last()).containsText("handlers[name]()");

    press(page, "Link");
    press(page, "Formatting");
    page.evaluate("location.hash = '#/@ann'");
    assertThat(input).hasValue("");
    input.pressSequentially("check steps[0]()\n");
    assertThat(lines(page).last()).containsText("steps[0]()");
    page.goBack();
    assertThat(input).hasValue("[](https://)");
    input.clear();
  }

  private static void assertSlashNeedsTheButton(Page page) {
    Locator input = page.locator("#line");
    input.pressSequentially("/dm.bob the door code\n\n");
    assertThat(page.locator(".question")).containsText("/dm.bob isn’t a command.");
    assertThat(input).hasValue("/dm.bob the door code");
    page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/composer-question.png")));
    input.fill("/var/log is full");
    assertThat(page.locator(".question")).hasCount(0);
    input.press("Enter");
    press(page, "Send anyway");
    assertThat(lines(page).last()).containsText("/var/log is full");
    assertThat(page.locator(".lines")).not().containsText("door code");
  }

  private static void assertHeldMessages(Page page) {
    Locator input = page.locator("#line");
    page.route("**/audience", route -> route.abort());
    input.pressSequentially("@here flood\nsecond\n");
    assertThat(page.locator(".outgoing.waiting")).hasCount(2);
    page.unroute("**/audience");
    assertThat(lines(page).last()).containsText("second");

    page.context().setOffline(true);
    input.fill("x".repeat(20_000));
    input.press("Enter");
    input.pressSequentially("/dm ann\n");
    page.context().setOffline(false);
    assertThat(page.locator(".troubles")).containsText("Your message to #general isn’t sent.");
    page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/composer-unsent.png")));
    press(page, "Show");
    assertThat(page.locator(".outgoing.rejected")).isVisible();
  }
}
