package dchat.client.browser;

import com.microsoft.playwright.Page;
import java.nio.file.Path;

/** Takes the screenshots that no test compares, but only with {@code -Ddchat.pictures=true}. */
final class Screenshots {
  static final boolean WANTED = Boolean.getBoolean("dchat.pictures");

  private Screenshots() {}

  static void takeIfWanted(Page page, Path file) {
    if (WANTED) {
      take(page, file);
    }
  }

  static void take(Page page, Path file) {
    page.screenshot(new Page.ScreenshotOptions().setPath(file));
  }
}
