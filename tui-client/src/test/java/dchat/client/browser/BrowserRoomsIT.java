package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of rooms, how to undo them, and direct messages in groups, in a browser. */
@Tag("extended")
@Tag("browser")
class BrowserRoomsIT {

  @Test
  void a_room_that_was_made_private_or_left_by_mistake_comes_back(@TempDir Path data)
      throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page olga = demo.member("olga");
      Page ann = demo.member("ann");
      press(ann, "New room");
      ann.getByLabel("Name").fill("plans");
      press(ann, "Create room");
      assertThat(ann.locator("h1")).hasText("#plans");
      say(ann, "hello");
      assertThat(lines(ann).last()).hasText("hello");
      Locator shown = olga.locator("nav li").getByText("plans");
      assertThat(shown).isVisible();

      say(ann, "/topic");
      press(ann, "Make it private …");
      assertThat(ann.locator("dialog")).containsText("1 other person and all guests lose access");
      press(ann, "Make it private");
      assertThat(shown).isHidden();
      restore(olga);
      assertThat(shown).isVisible();

      say(ann, "/topic");
      press(ann, "Make it private …");
      press(ann, "Make it private");
      assertThat(shown).isHidden();
      say(ann, "/topic");
      ann.locator("dialog .more").getByText("Leave …").click();
      assertThat(ann.locator("dialog")).containsText("1 message by 1 person are deleted");
      press(ann, "Leave");
      assertThat(ann.locator("dialog")).isHidden();
      press(ann, "New room");
      ann.getByText("Restore a deleted room").click();
      press(ann, "Restore");
      assertThat(ann.locator("nav li").getByText("plans")).isVisible();
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  @Test
  void a_room_is_renamed_and_archived_and_three_people_go_on_in_private(@TempDir Path data)
      throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page ann = demo.member("ann");
      Page bob = demo.member("bob");
      Page carl = demo.member("carl");
      say(ann, "/create plans");
      press(ann, "Create room");
      assertThat(ann.locator("h1")).hasText("#plans");
      say(ann, "the red fish");
      bob.locator("nav li").getByText("plans").click();
      assertThat(lines(bob)).hasText("the red fish");
      DemoInBrowser.type(bob, "half a sentence");

      say(ann, "/rename launch");
      assertThat(bob.locator("h1")).hasText("#launch");
      assertThat(bob).hasURL(demo.page("launch").toString());
      assertThat(bob.locator("#line")).hasValue("half a sentence");
      carl.navigate(demo.page("plans").toString());
      DemoInBrowser.reload(carl);
      assertThat(carl.locator("h1")).hasText("#launch");
      carl.locator("nav li").getByText("general").click();

      say(ann, "/archive");
      press(ann, "Archive");
      assertThat(bob.locator(".obstacle")).containsText("#launch is archived");
      bob.keyboard().press("Enter");
      assertThat(carl.locator("nav li").getByText("launch")).isHidden();
      say(carl, "/search fish");
      assertThat(carl.locator(".hit mark")).hasText("fish");
      Assertions.assertThat(WebBrowser.accessibilityProblems(carl)).isEmpty();
      carl.keyboard().press("ArrowDown");
      assertThat(carl.locator(".hit")).isFocused();
      carl.keyboard().press("Escape");
      assertThat(carl.locator("aside")).isHidden();
      say(carl, "/search in:launch after:2020");
      assertThat(carl.locator(".search-page [role=status]")).hasText("1 found");
      assertThat(carl.locator(".hit mark")).isHidden();
      carl.locator(".hit").click();
      assertThat(carl.locator(".obstacle")).containsText("#launch is archived");
      assertThat(lines(carl)).hasText("the red fish");
      Assertions.assertThat(WebBrowser.accessibilityProblems(bob)).isEmpty();
      say(ann, "/unarchive");
      assertThat(bob.locator(".obstacle")).isHidden();
      bob.keyboard().press("Enter");
      assertThat(lines(carl)).hasText(new String[] {"the red fish", "half a sentence"});

      press(ann, "New direct message");
      for (String name : List.of("carl", "bob")) {
        ann.getByRole(AriaRole.COMBOBOX).fill(name);
        ann.getByRole(AriaRole.OPTION).getByText(name).click();
      }
      Assertions.assertThat(WebBrowser.accessibilityProblems(ann)).isEmpty();
      press(ann, "Start");
      assertThat(ann.locator("h1")).hasText("bob, carl");
      say(ann, "just us");
      carl.locator("nav li").getByText("ann, bob").click();
      assertThat(lines(carl)).hasText("just us");
      say(bob, "/dm carl,ann agreed");
      assertThat(lines(ann)).hasText(new String[] {"just us", "agreed"});
      say(bob, "/dm bob a note");
      assertThat(bob.locator("h1")).hasText("bob (you)");
      assertThat(lines(bob)).hasText("a note");
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  private static void restore(Page owner) {
    press(owner, "Admin");
    OwnersFirstDay.open(owner, "Rooms");
    owner.getByLabel("Which rooms").selectOption("deleted");
    press(owner, "Make it public …");
    assertThat(owner.locator("dialog")).containsText("everyone can read");
    press(owner, "Make it public");
    press(owner, "Back to the chat");
  }
}
