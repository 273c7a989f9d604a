package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writing code and named links, with the browser's own clipboard and undo history. */
@Tag("extended")
@Tag("browser")
class BrowserCodeInputIT {
  private static final String CODE = "if (a) {\n\tb();\n}";
  private static final List<String> INDENTS = List.of("", "\t", "  ", "\n");
  private static final List<String> ENDS = List.of("\n", "\r\n", "  \n", "\t\n");
  private static final List<String> STRINGS =
      List.of("```", "`", "*a*", " :smile: ", "@ann", "<b>&amp;", "é𝄞", "a\u00a0b", "\\");

  @Test
  void code_is_pasted_sent_and_copied_unchanged(@TempDir Path data) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page page = demo.member("ann");
      page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
      for (int seed = 0; seed < 10; seed++) {
        assertRoundTrip(page, seed);
      }
      assertUndoKeepsThePaste(page);
      assertButtonAndShortcut(page);
      assertLongPasteTakesTwoEdits(page);
      say(page, "- url = none\n+ url = https://c.test");
      assertThat(lines(page).last().locator("pre a")).hasText("https://c.test");
      say(page, "- a = 1\n+ a = 2");
      assertThat(lines(page).last().locator("[data-token=added]")).hasText("+ a = 2");
      assertThat(lines(page).locator("pre a")).hasText("https://c.test");
      say(page, "[README.md](https://a.test/x) and [the plan](https://b.test)");
      assertThat(lines(page).last().locator("a")).hasText(new String[] {"README.md", "the plan"});
      assertThat(lines(page).last().locator(".host")).hasAttribute("data-host", "a.test");
      assertFormatOffer(page);
      assertShortenedPasteWarns(page);
      assertOnlyTheBlockBecomesAFile(page, demo.member("omar"));
      assertThat(WebBrowser.accessibilityProblems(page)).isEmpty();
      assertThat(demo.browser.errors()).isEmpty();
    }
  }

  private static void assertRoundTrip(Page page, int seed) {
    String code = randomCode(new Random(seed));
    boolean startsBlock = seed % 2 == 1;
    page.locator("#line").focus();
    if (startsBlock) {
      page.keyboard().press("ControlOrMeta+e");
    }
    paste(page, code);
    page.keyboard().press(startsBlock ? "Control+Enter" : "Enter");
    page.evaluate("navigator.clipboard.writeText('')");
    Locator block = page.locator("[data-id] .code-block").nth(seed);
    block.hover();
    block.getByLabel("Copy").click();
    page.waitForCondition(() -> !clipboard(page).isEmpty());
    assertThat(clipboard(page)).as("seed %d", seed).isEqualTo(code.replace("\r", ""));
  }

  private static void assertUndoKeepsThePaste(Page page) {
    Locator input = page.locator("#line");
    input.pressSequentially("see ");
    paste(page, CODE);
    assertThat(input).hasValue("see \n```\n" + CODE + "\n```\n");
    page.keyboard().press("ControlOrMeta+z");
    assertThat(input).hasValue("see " + CODE);
    paste(page, "\n- one\n- two");
    assertThat(input).hasValue("see " + CODE + "\n- one\n- two");
    input.clear();
  }

  private static void assertLongPasteTakesTwoEdits(Page page) {
    Locator input = page.locator("#line");
    String code = "\tf('<b>&amp;\u00a0');  \n\n".repeat(150);
    page.evaluate("window.edits = 0; addEventListener('input', () => edits++)");
    paste(page, code);
    assertThat(input).hasValue("```\n" + code + "\n```\n");
    assertThat(page.evaluate("edits")).isEqualTo(2);
    assertThat(input).not().hasJSProperty("scrollTop", 0);
    page.keyboard().press("ControlOrMeta+z");
    assertThat(input).hasValue(code);
    input.clear();
  }

  private static void assertFormatOffer(Page page) {
    Locator input = page.locator("#line");
    String sql = "select *\nfrom a";
    paste(page, sql);
    Screenshots.takeIfWanted(page, Path.of("target", "code", "offer.png"));
    page.getByText("Format as code").click();
    assertThat(input).hasValue("```\n" + sql + "\n```\n");
    page.keyboard().press("ControlOrMeta+e");
    assertThat(input).hasValue(sql);
    input.clear();

    String standup = "Standup\n  today: deploy\n  next: tests\n  later: docs\ncc @omar";
    paste(page, standup);
    assertThat(page.locator(".offered")).containsText("Mentions in code notify nobody");
    page.locator(".offered button").click();
    page.keyboard().type("!");
    assertThat(input).hasValue(standup + "!");
    assertThat(page.locator(".offered")).hasCount(0);
    input.clear();
  }

  private static void assertShortenedPasteWarns(Page page) {
    Locator input = page.locator("#line");
    paste(page, "Notes\n@omar please check\n" + "copied a file\n".repeat(1_400) + "Bye");
    assertThat(page.locator(".too-long")).isVisible();
    input.evaluate("e => e.setSelectionRange(e.value.indexOf('copied'), e.value.indexOf('Bye'))");
    page.keyboard().press("Backspace");
    assertThat(page.getByText("Mentions in code notify nobody")).isVisible();
    String shortened = input.inputValue();
    page.keyboard().press("Control+End");
    page.keyboard().press("Control+e");
    assertThat(input.inputValue()).as("a second block begins").startsWith(shortened + "```");
    input.fill(shortened);
    page.locator(".offered button").click();
    assertThat(input).hasValue("Notes\n@omar please check\nBye\n");
    input.clear();
  }

  private static void assertOnlyTheBlockBecomesAFile(Page page, Page omar) {
    String frame = "\tat com.acme.checkout.Payments.charge(Payments.java:12)\n";
    page.keyboard().type("@omar please roll back:");
    paste(page, frame.repeat(280));
    page.keyboard().press("Enter");
    assertThat(omar.locator(".called .fold:visible")).hasText("Show all 280 lines");

    page.keyboard().type("/dm omar ");
    paste(page, "secret".repeat(3_000));
    assertThat(page.locator(".too-long")).isVisible();
    assertThat(page.locator(".too-long button")).hasCount(0);
    page.keyboard().press("ControlOrMeta+a");
    page.keyboard().press("Backspace");

    for (String button : List.of("Attach the long part as a file", "Send as a file")) {
      page.keyboard().type("@omar " + button + ":");
      paste(page, frame.repeat(500));
      assertThat(page.locator(".too-long")).isVisible();
      Screenshots.takeIfWanted(page, Path.of("target", "code", "too-long.png"));
      if (button.startsWith("Send")) {
        page.keyboard().press("Enter");
      }
      press(page, button);
      page.keyboard().press("Enter");
      assertThat(omar.locator(".called .typed").last()).hasText("@omar " + button + ":");
      assertThat(omar.locator(".called").last().locator(".excerpt pre"))
          .containsText("at com.acme");
    }

    paste(page, "@omar restore: " + "{\"a\":1}".repeat(2_600));
    press(page, "Attach and notify @omar");
    page.keyboard().press("Enter");
    assertThat(omar.locator(".called .typed").last()).hasText("@omar restore:");

    paste(page, "Why does this fail?\n" + frame.repeat(500));
    press(page, "Attach the long part as a file");
    assertThat(page.locator("#line")).hasValue("Why does this fail?");
    page.keyboard().press("Enter");
    assertThat(omar.locator("[data-id]").last().locator(".excerpt pre"))
        .containsText("Why does this fail?");

    page.keyboard().type("And this? ");
    paste(page, frame.repeat(2_400));
    press(page, "Attach the long part as a file");
    assertThat(page.locator("#line")).hasValue("And this?");
    page.keyboard().press("Enter");
    assertThat(omar.locator("[data-id] .typed").last()).hasText("And this?");

    page.keyboard().type("an old chat");
    paste(page, "@here lunch\nask @omar, @nobody\n" + "copied a file\n".repeat(1_400));
    assertThat(page.locator(".too-long")).containsText("The file won’t notify @here.");
    assertThat(page.locator(".too-long button").last()).hasText("Attach and notify @omar");
    press(page, "Attach the long part as a file");
    assertThat(page.locator("#line")).hasValue("an old chat");
    page.keyboard().press("Enter");
    assertThat(omar.locator("[data-id] .typed").last()).hasText("an old chat");
    assertThat(omar.locator(".called .typed").last()).hasText("@omar restore:");
  }

  private static void assertButtonAndShortcut(Page page) {
    Locator input = page.locator("#line");
    press(page, "Formatting");
    page.locator(".formats [aria-label=Code]").click();
    page.keyboard().type("ls\npwd");
    assertThat(input).hasValue("```\nls\npwd\n```\n");
    assertThat(page.locator(".composer")).containsText("Ctrl Enter sends");
    page.keyboard().press("ControlOrMeta+e");
    assertThat(input).hasValue("ls\npwd");
    input.clear();
  }

  private static String randomCode(Random random) {
    StringBuilder code = new StringBuilder();
    for (int line = 0; line < 5; line++) {
      for (List<String> part : List.of(INDENTS, List.of("f('"), STRINGS, List.of("');"), ENDS)) {
        code.append(part.get(random.nextInt(part.size())));
      }
    }
    return code.toString();
  }

  private static void paste(Page page, String text) {
    page.evaluate("(text) => navigator.clipboard.writeText(text)", text);
    page.keyboard().press("ControlOrMeta+v");
  }

  private static String clipboard(Page page) {
    return (String) page.evaluate("navigator.clipboard.readText()");
  }
}
