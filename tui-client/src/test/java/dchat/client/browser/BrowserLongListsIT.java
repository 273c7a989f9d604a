package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An owner uses the lists of a chat with many webhooks and rooms. */
@Tag("extended")
@Tag("browser")
class BrowserLongListsIT {
  private static final int HOOKS = 450;
  private static final int ROOMS = 210;

  /** Counts how often the page reads a webhook to draw it. The page's clock stands still. */
  private static final String COUNT_READS =
      """
      () => {
        const [parse, now] = [JSON.parse, Date.now()];
        Date.now = () => now;
        window.reads = 0;
        JSON.parse = (text) => {
          const found = parse(text);
          for (const hook of found?.hooks ?? []) {
            const { name } = hook;
            Object.defineProperty(hook, 'name', { get: () => (window.reads++, name) });
          }
          return found;
        };
      }
      """;

  @Test
  void long_lists_are_drawn_in_parts_and_not_for_each_message(@TempDir Path data) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data);
        var http = new JsonClient()) {
      Page ann = demo.member("ann");
      var credentials = Map.of("name", "ann", "password", DemoInBrowser.PASSWORD);
      String token =
          http.send("POST", demo.address().resolve("/v1/session"), "", credentials)
              .path("token")
              .asText();
      for (int i = 0; i < HOOKS; i++) {
        http.send(
            "POST",
            demo.address().resolve("/v1/hooks"),
            token,
            Map.of("name", "hook-" + (1000 + i), "room", "general"));
      }
      for (int i = 0; i < ROOMS; i++) {
        http.send("PUT", demo.address().resolve("/v1/rooms/room-" + (1000 + i)), token, Map.of());
      }
      ann.getByTitle("Administration").click();
      ann.evaluate(COUNT_READS);
      OwnersFirstDay.open(ann, "Webhooks");
      Locator rows = ann.locator(".admin .entries > li");
      assertThat(rows).hasCount(200);
      Screenshots.takeIfWanted(ann, Path.of("target/long-list.png"));
      DemoInBrowser.press(ann, "Show more");
      assertThat(rows).hasCount(400);
      assertThat(rows.nth(200)).isFocused();

      Object reads = ann.evaluate("window.reads");
      http.send(
          "PUT",
          demo.address().resolve("/v1/rooms/general/messages/m1"),
          token,
          Map.of("text", "arrived"));
      assertThat(DemoInBrowser.lines(ann).last()).hasText("arrived");
      assertThat(ann.evaluate("window.reads")).isNotEqualTo(0).isEqualTo(reads);

      ann.getByLabel("Filter").fill("renew");
      assertThat(rows).hasCount(0);
      ann.getByLabel("Filter").fill("HOOK-1449 posts");
      assertThat(rows).hasCount(1);
      DemoInBrowser.press(ann, "Remove hook-1449");
      DemoInBrowser.press(ann, "Remove");
      assertThat(ann.locator(".admin .sheet")).containsText("Nothing was found.");
      ann.getByLabel("Filter").fill("hook-144");
      assertThat(rows).hasCount(9);

      OwnersFirstDay.open(ann, "Rooms");
      assertThat(rows).hasCount(200);
      assertThat(ann.locator(".admin [type=search]")).hasCount(1);
      DemoInBrowser.press(ann, "Show more");
      assertThat(rows).hasCount(ROOMS + 1);

      OwnersFirstDay.open(ann, "People");
      OwnersFirstDay.open(ann, "ann");
      assertThat(ann.locator(".admin section:has([type=search]) li").first())
          .containsText("Sign out");
      ann.getByLabel("Filter").fill("hook-144");
      assertThat(ann.locator(".admin section:has([type=search]) li")).hasCount(9);
      Screenshots.takeIfWanted(ann, Path.of("target/long-list-person.png"));
      OwnersFirstDay.open(ann, "Webhooks");
      ann.setViewportSize(390, 800);
      assertThat(rows).hasCount(200);
      Screenshots.takeIfWanted(ann, Path.of("target/long-list-phone.png"));
    }
  }
}
