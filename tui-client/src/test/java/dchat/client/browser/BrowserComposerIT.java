package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The formatting buttons, the question about a slash, and messages that are held up. */
@Tag("extended")
@Tag("browser")
class BrowserComposerIT {
  private static final Page.GetByLabelOptions EXACTLY = new Page.GetByLabelOptions().setExact(true);

  /** Returns a message's visible words with their formats, as {@code writer.js} writes them. */
  private static final String READ_WORDS =
      """
      message => {
        const looks = { strong: 'bold', i: 'italic', s: 'struck', 'code, pre': 'code' };
        const texts = document.createTreeWalker(message, NodeFilter.SHOW_TEXT);
        const words = [];
        while (texts.nextNode()) {
          const { data, parentElement: at } = texts.currentNode;
          if (at.closest('.sign, .code-block > div')) continue;
          const formats = Object.keys(looks).filter(tag => at.closest(tag)).map(tag => looks[tag]);
          for (const word of data.match(/\\S+/g) ?? [])
            words.push([word, ...formats, at.closest('a')?.dataset.url ?? []].flat().join('|'));
        }
        return words;
      }
      """;

  @Test
  void the_input_does_what_its_writer_meant(@TempDir Path data) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page page = demo.member("ann");
      page.setViewportSize(390, 700);
      assertFormatsByMouseAndKeyboard(page);
      assertFormatsEndWithTheirLine(page);
      assertLinkNeedsNoScheme(page);
      assertListContinuesOnlyWithTheButtons(page);
      assertDraftIsTheMessage(page);
      assertWritersGetWhatTheyMeant(page);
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
    page.keyboard().press("ArrowLeft");
    assertThat(page.locator(".formats [tabindex='0']")).hasAccessibleName("Quote");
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
    assertThat(page.locator("#line")).hasValue("**urgent** \n_today _");
    assertThat(page.getByLabel("Italic")).hasAttribute("aria-pressed", "true");
    assertThat(page.locator(".draft i").first()).hasText("today");
    press(page, "Send");
    assertThat(lines(page).last()).containsText("today");
    assertThat(lines(page).last()).not().containsText("today _");
  }

  private static void assertLinkNeedsNoScheme(Page page) {
    page.keyboard().type("docs");
    page.keyboard().press("ControlOrMeta+a");
    press(page, "Link");
    assertThat(page.getByLabel("Address")).isFocused();
    page.keyboard().type("wiki.test/x\n please\n");
    assertThat(lines(page).last()).containsText("please");
    assertThat(page.locator(".lines a[href='https://wiki.test/x']")).hasText("docs");
  }

  private static void assertListContinuesOnlyWithTheButtons(Page page) {
    Locator input = page.locator("#line");
    press(page, "List");
    for (String item : List.of("eggs", "milk", "")) {
      page.keyboard().type(item + "\n");
    }
    assertThat(input).hasValue("• eggs\n• milk\n");
    press(page, "Formatting");
    assertThat(page.locator(".formats")).hasCount(0);
    page.keyboard().type("- tea");
    page.keyboard().press("Shift+Enter");
    assertThat(input).hasValue("• eggs\n• milk\n- tea\n");
    input.clear();
  }

  private static void assertDraftIsTheMessage(Page page) {
    Locator input = page.locator("#line");
    press(page, "Formatting");
    press(page, "Bold");
    page.keyboard().type("urgent ");
    page.evaluate("location.hash = '#/@ann'");
    assertThat(input).hasValue("");
    page.goBack();
    assertThat(input).hasValue("**urgent** ");
    press(page, "Link");
    assertThat(page.getByLabel("Text", EXACTLY)).isFocused();
    assertThat(WebBrowser.accessibilityProblems(page)).isEmpty();
    photograph(page, "link");
    page.keyboard().press("Escape");
    assertThat(input).isFocused();
    page.keyboard().press("Backspace");
    page.keyboard().press("Backspace");
    page.keyboard().type("cy");
    assertThat(input).hasValue("**urgency**");
    page.keyboard().press("ControlOrMeta+b");
    page.keyboard().type(" see ");
    press(page, "Link");
    page.getByLabel("Address").fill("a.test");
    press(page, "Send");
    assertThat(input).hasValue("**urgency** see [a.test](https://a.test)");
    input.clear();
  }

  /** Takes the steps of {@code writer.js} with real keys. */
  private static void assertWritersGetWhatTheyMeant(Page page) throws IOException {
    String writer = Files.readString(Path.of("../node/src/test/web/writer.js"));
    String script =
        "seed => { " + writer.replace("export ", "") + " return JSON.stringify(writing(seed)); }";
    for (int seed = 1; seed <= 5; seed++) {
      JsonNode writing = new ObjectMapper().readTree((String) page.evaluate(script, seed));
      writing.path("steps").forEach(step -> take(page, step));
      if (seed == 1) {
        photograph(page, "preview");
      }
      String preview = page.locator(".draft").innerHTML();
      press(page, "Send");
      Locator posted = page.locator("[data-id] .typed").last();
      assertThat(posted).hasJSProperty("innerHTML", preview);
      assertThat(posted.evaluate(READ_WORDS)).as("seed " + seed).isEqualTo(wordsOf(writing));
    }
  }

  private static List<String> wordsOf(JsonNode writing) {
    return writing
        .path("lines")
        .valueStream()
        .flatMap(line -> line.valueStream().skip(1))
        .map(JsonNode::asText)
        .toList();
  }

  private static void take(Page page, JsonNode step) {
    String detail = step.path(1).asText();
    switch (step.path(0).asText()) {
      case "type" -> page.keyboard().type(detail);
      case "paste" -> page.keyboard().insertText(detail);
      case "press" -> page.getByRole(AriaRole.TOOLBAR).getByLabel(detail).click();
      // In a narrow input, End would only go to the end of a row.
      case "key" -> page.keyboard().press(detail.equals("End") ? "Control+End" : detail);
      case "select" ->
          IntStream.range(0, step.path(1).asInt())
              .forEach(_ -> page.keyboard().press("Shift+ArrowLeft"));
      case "link" -> {
        press(page, "Link");
        assertThat(page.locator(".linking input").first()).isFocused();
        page.keyboard().type(step.has(2) ? step.path(2).asText() : "");
        page.getByLabel("Address").fill(detail);
        page.keyboard().press("Enter");
      }
      default -> {
        // Like a reload, this replaces the input with the stored draft.
        page.evaluate("location.hash = '#/@ann'");
        assertThat(page.locator("#line")).hasValue("");
        page.goBack();
        assertThat(page.locator("#line")).not().hasValue("");
        page.locator("#line").press("Control+End");
      }
    }
  }

  /** Saves a phone's screen, and a laptop's at 200 %. */
  private static void photograph(Page page, String name) {
    page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", name + "-phone.png")));
    page.setViewportSize(640, 400);
    page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", name + "-zoomed.png")));
    page.setViewportSize(390, 700);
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
