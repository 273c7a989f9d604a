package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A moderator handles reports while somebody else sends them. */
@Tag("extended")
@Tag("browser")
class BrowserReportsIT {

  @Test
  void reports_are_noticed_and_a_ban_hits_the_author(@TempDir Path data) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page ann = demo.member("ann");
      Page guest = demo.guest("max", demo.page("general"));
      DemoInBrowser.say(guest, "cheap watches");
      assertThat(DemoInBrowser.lines(ann).last()).hasText("cheap watches");
      guest.close();
      Page max = demo.member("max");
      report(max, "cheap watches");
      assertThat(ann.locator(".trouble")).containsText("A message was reported.");
      assertThat(ann.getByTitle("Administration").locator(".badge")).containsText("1");

      ann.getByTitle("Administration").click();
      OwnersFirstDay.open(ann, "Show reports");
      Locator reports = ann.locator(".admin .entries li");
      assertThat(reports).containsText("~max in #general");
      DemoInBrowser.press(ann, "Ban or mute …");
      ann.getByLabel("What").selectOption("ban");
      DemoInBrowser.press(ann, "Apply");
      assertThat(reports.locator(".tag")).hasText("banned");
      DemoInBrowser.press(ann, "Delete the message …");
      DemoInBrowser.press(ann, "Delete");
      assertThat(reports).containsText("message deleted");
      assertThat(reports).not().containsText("Delete the message");

      DemoInBrowser.say(max, "still here");
      Page eve = demo.member("eve");
      report(eve, "still here");
      assertThat(reports).hasCount(2);
      ann.setViewportSize(390, 800);
      Screenshots.takeIfWanted(ann, Path.of("target/reports.png"));

      BrowserPeopleIT.administer(demo, "PATCH", "/v1/policy", Map.of("guests", "deny"));
      max.close();
      BrowserPeopleIT.administer(demo, "DELETE", "/v1/accounts/max", Map.of());
      DemoInBrowser.press(ann, "Back to the chat");
      DemoInBrowser.reload(ann);
      assertThat(ann.locator(".lines .who .name")).hasText(new String[] {"~max", "max deleted"});
      assertThat(ann.locator(".top .tool .badge")).hasCount(0);
      assertThat(ann.locator(".top .badge:visible")).containsText("2");
      Screenshots.takeIfWanted(ann, Path.of("target/authors.png"));
      ann.getByTitle("Menu").click();
      assertThat(ann.locator(".menu-items button:has(.badge)")).containsText("Admin2");
    }
  }

  private static void report(Page reader, String text) {
    reader.locator(".lines").getByText(text).hover();
    DemoInBrowser.press(reader, "More");
    reader.locator(".others").getByText("Report").click();
    DemoInBrowser.press(reader, "Send to the moderators");
  }
}
