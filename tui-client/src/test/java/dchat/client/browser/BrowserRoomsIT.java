package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.press;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Questions before a room is taken away from others, and how to undo it, in a browser. */
@Tag("thorough")
class BrowserRoomsIT {

  @Test
  void a_room_that_was_made_private_or_left_by_mistake_comes_back(@TempDir Path data)
      throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(data)) {
      Page olga = demo.member("olga");
      Page ann = demo.member("ann");
      press(ann, "New room");
      ann.getByLabel("Name").fill("plans");
      press(ann, "Create room");
      assertThat(ann.locator("h1")).hasText("#plans");
      DemoInBrowser.say(ann, "hello");
      assertThat(DemoInBrowser.lines(ann).last()).hasText("hello");
      Locator shown = olga.locator("nav").getByText("plans");
      assertThat(shown).isVisible();

      DemoInBrowser.say(ann, "/topic");
      press(ann, "Make it private …");
      assertThat(ann.locator("dialog")).containsText("1 other person and all guests lose access");
      press(ann, "Make it private");
      assertThat(shown).isHidden();
      restore(olga);
      assertThat(shown).isVisible();

      DemoInBrowser.say(ann, "/topic");
      press(ann, "Make it private …");
      press(ann, "Make it private");
      assertThat(shown).isHidden();
      DemoInBrowser.say(ann, "/topic");
      ann.locator("dialog .more").getByText("Leave …").click();
      assertThat(ann.locator("dialog")).containsText("1 message by 1 person are deleted");
      press(ann, "Leave");
      assertThat(ann.locator("dialog")).isHidden();
      press(ann, "New room");
      ann.getByText("Restore a deleted room").click();
      press(ann, "Restore");
      assertThat(ann.locator("nav").getByText("plans")).isVisible();
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  private static void restore(Page owner) {
    press(owner, "Manage");
    press(owner, "Make it public …");
    assertThat(owner.locator("dialog")).containsText("everyone can read");
    press(owner, "Make it public");
    press(owner, "Manage");
  }
}
