package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forwarded messages, their quotes, and the clipboard. */
@Tag("extended")
@Tag("browser")
class BrowserLinksIT {
  private static final String CALL =
      """
      async ([method, path, body]) => {
        const headers = { Authorization: `Bearer ${JSON.parse(localStorage['dchat.me']).token}` };
        const response = await fetch(`/v1/${path}`, { method, headers, body: body || null });
        if (!response.ok) throw new Error(await response.text());
        return (await response.json()).index;
      }
      """;

  private static final String COPY_RICH_TEXT =
      """
      () => navigator.clipboard.write([new ClipboardItem({
        'text/plain': new Blob([' and the Q&A'], { type: 'text/plain' }),
        'text/html': new Blob([' and the <a href="https://b.test/?a&b">Q&amp;A</a>'], { type: 'text/html' }),
      })])
      """;

  @Test
  void only_readers_of_the_original_see_a_forwarded_text(@TempDir Path data) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page ann = demo.member("ann");
      Page bob = demo.member("Bob");
      call(ann, "PUT", "rooms/pay", "{'private':true}");
      call(ann, "PUT", "rooms/pay/messages/m", "{'text':'The **raise** is 3%'}");
      assertThat(bob.waitForResponse("**/v1/messages/*", () -> forward(ann)).status())
          .isEqualTo(404);
      assertThat(quotes(ann)).containsText("The **raise** is 3%");
      assertThat(bob.content()).doesNotContain("raise", "#pay");

      call(ann, "PUT", "rooms/pay/members/bob", "");
      assertThat(quotes(bob)).containsText("ann #pay");
      call(ann, "PATCH", "rooms/pay/messages/m", "{'text':'The raise is 4%\\nfrom March on'}");
      assertThat(quotes(bob)).containsText("The raise is 4%");
      pasteAndCopy(ann);

      var device = new BrowserDevice("Bob", bob);
      eventually(DemoInBrowser.TIMEOUT, () -> assertThat(device.stored()).contains("raise"));
      call(ann, "DELETE", "rooms/pay/members/bob", "");
      assertHidden(ann, bob, "raise");
      eventually(
          DemoInBrowser.TIMEOUT,
          () -> assertThat(device.stored()).contains("#/message/").doesNotContain("raise"));
      bob.context().setOffline(true);
      bob.reload();
      assertThat(lines(bob).first()).containsText("Forwarded message");
      assertThat(bob.content()).doesNotContain("raise");
      bob.context().setOffline(false);

      call(ann, "DELETE", "rooms/pay/messages/m", "");
      assertThat(quotes(ann)).hasText("This message was deleted.");

      call(ann, "PUT", "rooms/deal", "{}");
      call(bob, "DELETE", "rooms/deal/members/me", "");
      Object index = call(ann, "PUT", "rooms/deal/messages/n", "{'text':'the merger'}");
      say(ann, demo.page("message/" + index).toString());
      assertThat(quotes(bob)).containsText("the merger");
      call(ann, "PATCH", "rooms/deal", "{'private':true}");
      assertHidden(ann, bob, "merger");
      quotes(ann).last().locator("a").click();
      assertThat(ann.locator(".line.found")).containsText("the merger");
      assertThat(demo.browser.errors()).isEmpty();
    }
  }

  @Test
  void arriving_quotes_move_neither_the_end_nor_a_linked_message(@TempDir Path data)
      throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page ann = demo.member("ann");
      List<Route> held = new ArrayList<>();
      List<Object> indexes = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        indexes.add(call(ann, "PUT", "rooms/general/messages/m" + i, "{'text':'a\\nb'}"));
      }
      for (int at : List.of(39, 15)) {
        Locator row = ann.locator("[data-id=m" + at + "]");
        if (at == 15) {
          ann.navigate(demo.page("message/" + indexes.get(at)).toString());
        }
        assertThat(row).isInViewport();
        Object original = indexes.get(at - 10);
        ann.route("**/v1/messages/" + original + "*", held::add);
        String above = "m" + (at - 1);
        call(
            ann,
            "PATCH",
            "rooms/general/messages/" + above,
            "{'text':'" + demo.page("message/" + original) + "'}");
        ann.waitForCondition(() -> !held.isEmpty());
        double top = row.boundingBox().y;
        held.removeFirst().resume();
        assertThat(ann.locator("[data-id=" + above + "] .linked")).isVisible();
        assertThat(row.boundingBox().y).isCloseTo(top, within(1.5));
      }
    }
  }

  /** Waits for a later message, because a periodic check would remove the quote in any case. */
  private static void assertHidden(Page writer, Page reader, String secret) {
    String later = "message " + lines(writer).count();
    say(writer, later);
    assertThat(lines(reader).last()).hasText(later);
    assertThat(reader.content()).doesNotContain(secret);
  }

  private static void forward(Page page) {
    page.locator("nav li").getByText("pay").click();
    page.locator("[data-id=m]").hover();
    press(page, "More");
    press(page, "Forward");
    page.keyboard().type("gen\nGood news");
    assertThat(page.locator("dialog")).containsText("Only members of #pay will see the message.");
    assertThat(WebBrowser.accessibilityProblems(page)).isEmpty();
    page.keyboard().press("Enter");
    // The dialog stays open until the sender has chosen.
    page.getByText("Send a link").click();
    page.keyboard().press("Enter");
    assertThat(page.locator(".troubles")).containsText("Forwarded to #general.");
    assertThat(page.locator("h1")).containsText("pay");
    page.locator("nav li").getByText("general").click();
  }

  private static void pasteAndCopy(Page page) {
    page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
    say(page, "@bob try\n```\nhttps://a.test/plan\n```");
    page.locator("[data-id] pre").hover();
    press(page, "Copy");
    page.waitForCondition(
        () -> "https://a.test/plan".equals(page.evaluate("navigator.clipboard.readText()")));
    DemoInBrowser.type(page, "The plan");
    page.keyboard().press("Shift+Home");
    page.keyboard().press("ControlOrMeta+v");
    page.evaluate(COPY_RICH_TEXT);
    page.keyboard().press("ControlOrMeta+v");
    assertThat(page.locator("#line"))
        .hasValue("[The plan](https://a.test/plan) and the [Q&A](https://b.test/?a&b)");
    assertThat(WebBrowser.accessibilityProblems(page)).isEmpty();
    page.keyboard().press("Enter");
    press(page, "@bob");
    assertThat(page.locator("dialog h2")).hasText("Bob");
    page.keyboard().press("Escape");
  }

  private static Locator quotes(Page page) {
    return page.locator(".what .linked");
  }

  private static Object call(Page page, String method, String path, String body) {
    return page.evaluate(CALL, List.of(method, path, body.replace('\'', '"')));
  }
}
