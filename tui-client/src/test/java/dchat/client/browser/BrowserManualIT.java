package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People reach the manual from the chat, search it, and read it on a phone. */
@Tag("extended")
@Tag("browser")
class BrowserManualIT {

  @Test
  void the_chat_links_to_a_guide_that_can_be_searched(@TempDir Path data) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page ann = demo.member("ann");
      DemoInBrowser.type(ann, "/help");
      ann.keyboard().press("Enter");
      assertThat(ann.locator("dialog h2")).isFocused();
      assertThat(openGuide(ann).locator("h1")).hasText("Chat in a browser");
      ann.keyboard().press("Escape");

      ann.locator("nav .me").click();
      Page guide = openGuide(ann);
      guide.getByLabel("Search the manual").click();
      guide.keyboard().type("quiet hours\n");
      guide.locator(".hits a").first().click();
      assertThat(guide.locator(":target")).hasText("Quiet hours");
      assertThat(guide.locator(":target")).isInViewport();
      Assertions.assertThat(WebBrowser.accessibilityProblems(guide)).isEmpty();

      guide.setViewportSize(320, 640);
      guide.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
      assertThat(guide.locator("body")).hasCSS("background-color", "rgb(28, 29, 31)");
      for (Object url :
          (List<?>) guide.locator("nav a").evaluateAll("all => all.map(a => a.href)")) {
        guide.navigate(url.toString());
        Assertions.assertThat(guide.evaluate("document.documentElement.scrollWidth <= innerWidth"))
            .as("%s fits the screen", url)
            .isEqualTo(true);
      }
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  private static Page openGuide(Page chat) {
    return chat.waitForPopup(() -> chat.locator("dialog").getByText("User guide").click());
  }
}
