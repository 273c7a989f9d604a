package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.press;

import com.microsoft.playwright.Page;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People in a browser have the names that others know them by. */
@Tag("extended")
@Tag("browser")
class BrowserNamesIT {

  @Test
  void a_real_name_replaces_the_account_wherever_people_read_it(@TempDir Path data)
      throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page ann = demo.member("ann");
      Page carl = demo.browser.visit(demo.page("general"));
      press(carl, "sign in");
      DemoInBrowser.chooseNewAccount(carl);
      carl.getByLabel("Name").fill("Carl Müller");
      assertThat(carl.getByLabel("Account, for")).hasValue("carl.mueller");
      carl.getByLabel("Password, at").fill(DemoInBrowser.PASSWORD);
      carl.keyboard().press("Enter");
      assertThat(carl.locator("nav .me")).containsText("Carl Müller");
      DemoInBrowser.say(carl, "hello");
      assertThat(ann.locator(".line .name").last()).hasText("Carl Müller");
      assertThat(ann.locator(".line .face").last()).hasAttribute("data-initials", "CM");

      DemoInBrowser.type(ann, "hi @mull");
      assertThat(ann.locator(".names li")).hasText("Carl Müller carl.mueller");
      ann.keyboard().press("Tab");
      assertThat(ann.locator("#line")).hasValue("hi @carl.mueller ");
      ann.keyboard().press("Enter");
      assertThat(carl.locator(".mention.me")).hasText("@carl.mueller");

      // Somebody else with the same name can't be mistaken for him, and both see that at once.
      Page carla = demo.member("carla");
      DemoInBrowser.type(carla, "/name CARL MUELLER");
      carla.keyboard().press("Enter");
      assertThat(carla.locator("nav .me")).containsText("CARL MUELLER @carla");
      assertThat(ann.locator(".line .name").first()).hasText("Carl Müller @carl.mueller");
      Assertions.assertThat(WebBrowser.accessibilityProblems(ann)).isEmpty();
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }
}
