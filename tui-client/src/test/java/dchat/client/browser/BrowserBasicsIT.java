package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.say;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What everybody does in the browser, on one real node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class BrowserBasicsIT {
  private DemoInBrowser demo;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  @AfterEach
  void closePages() {
    demo.browser.closePages();
    assertThat(demo.browser.errors()).isEmpty();
  }

  @Test
  void two_people_sign_up_and_talk_in_public_and_in_private() {
    Page ann = demo.member("ann");
    Page bob = demo.guest("bob", demo.page("general"));
    say(bob, "hello @ann");
    assertThat(lines(ann).last()).hasText("hello @ann");
    say(ann, "hello bob");
    assertThat(lines(bob).last()).hasText("hello bob");

    bob.locator("nav .me").click();
    DemoInBrowser.chooseNewAccount(bob);
    bob.getByLabel("Password, at").fill("battery staple");
    bob.keyboard().press("Enter");
    assertThat(bob.locator("nav .me")).containsText("signed in");
    bob.keyboard().press("Control+k");
    bob.keyboard().type("ann");
    assertThat(bob.getByRole(AriaRole.OPTION).first()).hasText("ann");
    bob.keyboard().press("Enter");
    say(bob, "only for you");
    assertThat(lines(bob).last()).hasText("only for you");
    assertThat(ann.locator("nav .count.call")).hasText("1 unread");
    ann.locator("nav li", new Page.LocatorOptions().setHasText("bob")).click();
    assertThat(lines(ann).last()).hasText("only for you");
    assertThat(ann.locator("nav .count")).hasCount(0);
  }

  @Test
  void everything_works_with_the_keyboard_alone() {
    Page fred = demo.browser.visit(demo.page("general"));
    fred.getByLabel("Join in as").focus();
    fred.keyboard().type("fred");
    fred.keyboard().press("Enter");
    assertThat(fred.locator("#line")).isFocused();
    fred.keyboard().type("first");
    fred.keyboard().press("Shift+Enter");
    fred.keyboard().type("second");
    fred.keyboard().press("Enter");
    assertThat(lines(fred).last()).hasText("first\nsecond");
    fred.keyboard().press("Control+k");
    fred.keyboard().type("keys");
    assertThat(fred.getByRole(AriaRole.OPTION)).hasCount(2);
    fred.keyboard().press("ArrowDown");
    fred.keyboard().press("Enter");
    assertThat(fred.locator("h1")).hasText("#keys");
    assertThat(fred.locator("#line")).isFocused();
    // So low that the list has room for one entry.
    fred.setViewportSize(1280, 180);
    fred.keyboard().press("Alt+ArrowDown");
    assertThat(fred.locator("h1")).not().hasText("#keys");
    fred.keyboard().press("Alt+ArrowUp");
    assertThat(fred.locator("nav [aria-current]")).hasText("#keys");
    assertThat(fred.locator("nav [aria-current]")).isInViewport();
    fred.keyboard().press("Control+k");
    assertThat(fred.locator("dialog")).isVisible();
    fred.keyboard().press("Escape");
    assertThat(fred.locator("dialog")).hasCount(0);
  }
}
