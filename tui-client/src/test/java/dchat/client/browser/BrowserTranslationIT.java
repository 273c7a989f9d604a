package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.ImitatedTranslator.MARK;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dchat.client.fake.ImitatedTranslator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One person does everything on two pages, of which one is translated. Their texts must agree. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserTranslationIT {
  /** Leaves out the line "New" and the toolbar, which depend on who reads or types first. */
  private static final String TEXT =
      """
      (app) => {
        const copy = app.cloneNode(true);
        copy.querySelectorAll('.day.new, .deeds').forEach((part) => part.remove());
        return copy.textContent;
      }
      """;

  private DemoInBrowser demo;
  private ImitatedTranslator translator;
  private Page plain;
  private Page translated;
  private Page tom;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
  }

  @AfterEach
  void closePages() {
    demo.browser.closePages();
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_translated_page_shows_every_change_and_sends_only_originals(ImitatedTranslator style) {
    translator = style;
    String room = style.name().toLowerCase(Locale.ROOT);
    meetIn(room);
    List<String> sent = new ArrayList<>();
    translated.onRequest(request -> sent.add(request.url() + request.postData()));
    translated.evaluate(translator.script());

    switchConversations(room);
    watchChanges(room);
    write();
    usePanelsAndDialogs();

    assertThat(sent).anyMatch(request -> request.contains("see you there, Tom"));
    assertThat(sent).noneMatch(request -> request.contains(MARK) || request.contains("%E2%80%8B"));
  }

  private void meetIn(String room) {
    tom = demo.member("tom-" + room);
    say(tom, "/create " + room);
    press(tom, "Create room");
    assertThat(tom.locator("h1")).hasText("#" + room);
    plain = demo.member("ann-" + room);
    press(plain, "Got it");
    translated = demo.browser.visit(demo.page("general"));
    demo.signIn(translated, "ann-" + room);
  }

  private void switchConversations(String room) {
    onBoth(page -> say(page, "/dm tom-" + room), ".top .topic", "Only you two");
    onBoth(page -> say(page, "/join " + room), "h1", "#" + room);
    screenshot("room");
  }

  private void watchChanges(String room) {
    say(tom, "We meet **today** at three, @ann-" + room + ". Run `make plan`");
    expect(".line", "at three");
    assertThat(translated.locator(".typed").textContent()).contains(MARK);
    assertThat(translated.locator("h1, nav li .text, .name, .mention, code").allTextContents())
        .isNotEmpty()
        .noneMatch(text -> text.contains(MARK));
    tom.keyboard().press("ArrowUp");
    DemoInBrowser.sayInstead(tom, "We meet at five, **not** at `three`");
    expect(".line", "at five");
    screenshot("edited");

    List.of("Shift+Tab", "ArrowUp", "t").forEach(tom.keyboard()::press);
    assertThat(tom.locator("#line-thread")).isFocused();
    for (String count : List.of("1 reply", "2 replies")) {
      tom.keyboard().type("one more\n");
      expect(".replies", count);
    }
    onBoth(page -> page.locator(".replies").click(), ".thread", "one more");
    tom.keyboard().type("the last one\n");
    expect(".thread .count", "3 replies");
    onBoth(page -> page.keyboard().press("Escape"), "main", "3 replies");
  }

  private void write() {
    List.of("Shift+Tab", "ArrowUp", "r").forEach(translated.keyboard()::press);
    assertThat(translated.locator(".composer .about")).containsText("at five");
    say(translated, "see you there");
    expect(".lines", "see you there");
    translated.keyboard().press("ArrowUp");
    assertThat(translated.locator("#line")).hasValue("see you there");
    say(translated, ", Tom");
    assertThat(lines(plain).last()).containsText("see you there, Tom");
    compare();

    tom.locator("#line").fill("x\n".repeat(40).trim());
    tom.locator("#line").press("Enter");
    expect(".fold", "Show all");
    onBoth(page -> page.locator(".fold").click(), ".fold", "Show less");
  }

  private void usePanelsAndDialogs() {
    onBoth(page -> say(page, "/search five"), "aside .hit", "five");
    onBoth(page -> page.getByLabel("Search all messages").fill("there"), "aside h2", "Search");
    onBoth(page -> page.keyboard().press("Enter"), "aside .hit", "there");
    onBoth(page -> page.locator("nav .for-activity").click(), "aside h2", "Activity");
    onBoth(page -> page.locator("nav .for-threads").click(), "aside h2", "Threads");
    onBoth(page -> page.keyboard().press("Control+k"), "dialog", "general");
    onBoth(page -> page.keyboard().type("gene"), "dialog", "Search for “gene”");
    onBoth(page -> page.keyboard().press("Enter"), "h1", "#general");
    onBoth(page -> say(page, "/help"), "dialog", "Keys and commands");
  }

  private void onBoth(Consumer<Page> step, String selector, String text) {
    List.of(plain, translated).forEach(step);
    expect(selector, text);
  }

  private void expect(String selector, String text) {
    assertThat(plain.locator(selector).first()).containsText(text);
    compare();
  }

  private void compare() {
    eventually(
        TIMEOUT,
        () -> {
          String text = textOf(translated);
          assertThat(text).contains(MARK);
          assertThat(comparable(text.replace(MARK, "")))
              .as(text)
              .isEqualTo(comparable(textOf(plain)));
        });
  }

  private static String textOf(Page page) {
    return (String) page.locator("#app").evaluate(TEXT);
  }

  /** Sorts the characters if the translator changes their order. */
  private String comparable(String text) {
    return translator == ImitatedTranslator.REPLACING
        ? text
        : new String(text.codePoints().sorted().toArray(), 0, (int) text.codePoints().count());
  }

  private void screenshot(String name) {
    Screenshots.takeIfWanted(
        translated, Path.of("target", "translation", translator + "-" + name + ".png"));
  }
}
