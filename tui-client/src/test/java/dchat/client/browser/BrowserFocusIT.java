package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Keys reach the conversation on the screen, whatever was clicked and whenever responses arrive.
 * Run other seeds with {@code -Ddchat.focus.seeds=1-50}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserFocusIT {
  private static final int MESSAGES_PER_SEED = 10;

  private DemoInBrowser demo;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data, List.of("-Ddchat.http.limits.commands-at-once=1000"));
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  @AfterEach
  void closePages() {
    demo.browser.closePages();
    assertThat(demo.browser.errors()).isEmpty();
  }

  static IntStream seeds() {
    String[] range = System.getProperty("dchat.focus.seeds", "1-3").split("-");
    return IntStream.rangeClosed(
        Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void after_random_clicks_a_message_is_posted_once_where_it_was_typed(int seed) {
    SlowChat chat = SlowChat.open(demo, "seed" + seed);
    Page page = chat.page();
    var random = new SplittableRandom(seed);
    page.setViewportSize(List.of(950, 1366, 1700).get(seed % 3), 768);
    var clicks = new RandomClicks(chat, random);
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < MESSAGES_PER_SEED; i++) {
      chat.holdResponses();
      String steps = "seed " + seed + ", after " + clicks.clickAround();
      // Several of these letters are also shortcuts for a selected message.
      String text = "just do " + i;
      expected.add(chat.destination() + ": " + text);
      int arrival = random.nextInt(1, text.length() + 1);
      page.keyboard().type(text.substring(0, arrival));
      chat.releaseResponses();
      page.keyboard().type(text.substring(arrival));
      assertThat(typed(page)).as(steps).isEqualTo(text);
      page.keyboard().press("Enter");
      assertThat(typed(page)).as(steps).isEqualTo("");
      eventually(TIMEOUT, () -> assertThat(chat.posted()).as(steps).isEqualTo(expected));
    }
    assertThat(page.locator(".outgoing")).hasCount(0);
    assertThat(chat.posted()).isEqualTo(expected);
  }

  /** Returns the text of the focused field. */
  private static Object typed(Page page) {
    return page.evaluate("document.activeElement.value");
  }

  @Test
  void late_responses_neither_take_the_focus_nor_change_the_conversation() {
    SlowChat chat = SlowChat.open(demo, "late");
    Page page = chat.page();
    for (String control : List.of(".what a", ".quote")) {
      chat.holdResponses();
      page.locator(control).first().click();
      page.keyboard().type("o");
      chat.releaseResponses();
      assertThat(typed(page)).as(control).isEqualTo("o");
      page.keyboard().type("k\n");
    }

    chat.holdResponses();
    say(page, "/create late-c");
    press(page, "Create room");
    page.keyboard().press("Escape");
    page.keyboard().press("Control+k");
    page.keyboard().type("oldest");
    chat.releaseResponses();
    assertThat(typed(page)).isEqualTo("oldest");
    page.keyboard().type(" in:late-b\n");
    assertThat(page.locator(".hit")).hasCount(1);

    chat.holdResponses();
    page.locator(".hit").click();
    page.keyboard().type("ok");
    chat.releaseResponses();
    assertThat(page.locator(".line.found")).isInViewport();
    assertThat(typed(page)).isEqualTo("ok");
    page.keyboard().press("Enter");
    eventually(
        TIMEOUT,
        () -> assertThat(chat.posted()).containsExactly("late-a: ok", "late-a: ok", "late-b: ok"));
  }

  @Test
  void typing_goes_to_the_pane_that_was_opened_or_clicked_last() {
    SlowChat chat = SlowChat.open(demo, "panes");
    Page page = chat.page();
    page.locator(".replies").last().click();
    say(page, "opened");
    page.locator("[data-pane=main] .reactions button").last().click();
    say(page, "reacted");
    page.locator(".thread .follow").click();
    say(page, "followed");
    page.locator("nav [aria-current]").click();
    say(page, "chose the room");
    String thread = "panes-a/thread/panes-a-root";
    eventually(
        TIMEOUT,
        () ->
            assertThat(chat.posted())
                .containsExactlyInAnyOrder(
                    thread + ": opened",
                    "panes-a: reacted",
                    thread + ": followed",
                    "panes-a: chose the room"));
  }

  @Test
  void selected_text_can_be_copied_and_pasted_and_an_input_method_works_after_a_click() {
    Page page = demo.member("copy");
    say(page, "deploy");
    selectWord(page, "deploy");
    page.keyboard().press("ControlOrMeta+c");
    page.keyboard().press("ControlOrMeta+v");
    assertThat(typed(page)).isEqualTo("deploy");
    page.locator("h1").click();
    send(page, "Input.imeSetComposition", "{text:'に',selectionStart:1,selectionEnd:1}");
    assertThat(typed(page)).isEqualTo("deployに");
    page.keyboard().insertText("日");
    selectWord(page, "deploy");
    page.keyboard().press("Enter");
    assertThat(lines(page).last()).hasText("deploy日");
  }

  @Test
  void buttons_and_search_results_work_with_the_keyboard() {
    Page page = SlowChat.open(demo, "keys").page();
    for (String key : List.of("Space", "Enter")) {
      page.keyboard().press("Tab");
      page.keyboard().press("Tab");
      page.keyboard().press(key);
      assertThat(page.locator(".emoji-picker")).isVisible();
      page.keyboard().press("Escape");
    }
    say(page, "/search oldest in:keys-b");
    assertThat(page.locator(".hit")).hasCount(1);
    page.keyboard().press("ArrowDown");
    page.keyboard().press("Enter");
    assertThat(page.locator(".line.found")).isInViewport();
    page.keyboard().press("Shift+Tab");
    page.keyboard().press("ArrowUp");
    assertThat(page.locator(".line.found:focus").count()).isOne();
    page.keyboard().type("hello");
    assertThat(typed(page)).isEqualTo("hello");
  }

  @Test
  void taps_do_not_open_the_keyboard_of_a_phone() {
    SlowChat.open(demo, "taps").page().close();
    var phone = new Browser.NewContextOptions().setViewportSize(390, 844);
    Page page = demo.browser.visit(demo.page("general"), phone.setHasTouch(true).setIsMobile(true));
    demo.signIn(page, "taps");
    for (String control :
        ".menu,nav :text('taps-a'),.replies,.also,.close,.smile,#emoji-0,.send".split(",")) {
      page.locator(control).last().tap();
      assertThat(page.locator("textarea:focus").count()).as(control).isZero();
    }
  }

  @Test
  void completions_and_emoji_can_be_undone() {
    Page page = demo.member("undo");
    page.keyboard().type("see #gen");
    assertThat(page.locator(".names li")).hasCount(1);
    page.keyboard().press("Tab");
    assertUndoes(page, "see #general ", "see #gen");
    page.keyboard().type(" :smile:");
    assertUndoes(page, "see #gen 😄", "see #gen :smile:");
    press(page, "Emoji");
    page.locator("[data-emoji='👍']").first().click();
    assertUndoes(page, "see #gen :smile:👍", "see #gen :smile:");
  }

  private static void assertUndoes(Page page, String edited, String original) {
    assertThat(page.locator("#line")).hasValue(edited);
    page.keyboard().press("ControlOrMeta+z");
    assertThat(typed(page)).isEqualTo(original);
    page.keyboard().press("ArrowRight");
  }

  @Test
  void ctrl_enter_sends_from_a_code_block() {
    Page page = demo.member("code");
    page.keyboard().type("```\nls");
    page.keyboard().press("Control+Enter");
    assertThat(typed(page)).isEqualTo("");
    assertThat(lines(page).last().locator("pre")).hasText("ls");
  }

  @Test
  void shortcuts_work_on_a_russian_layout() {
    Page page = demo.member("olga");
    say(page, "привет");
    assertThat(lines(page).last()).hasText("привет");
    page.keyboard().press("Shift+Tab");
    page.keyboard().press("ArrowUp");
    send(page, "Input.dispatchKeyEvent", "{type:keyDown,key:'у',text:'у',code:KeyE}");
    assertThat(typed(page)).isEqualTo("привет");
    send(page, "Input.dispatchKeyEvent", "{type:keyDown,key:'л',code:KeyK,modifiers:2}");
    assertThat(page.locator(".switcher")).isVisible();
  }

  @Test
  void a_timeline_ignores_a_scroll_event_that_arrives_after_it_was_left() {
    Page page = demo.member("scroll");
    var left = page.locator(".lines").elementHandle();
    say(page, "/dm scroll");
    assertThat(page.locator("h1")).not().hasText("#general");
    left.evaluate("list => list.dispatchEvent(new Event('scroll'))");
    assertThat(demo.browser.errors()).isEmpty();
  }

  private static void selectWord(Page page, String word) {
    page.locator("[data-id] .what:has-text('" + word + "')")
        .dblclick(new Locator.DblclickOptions().setPosition(10, 10));
  }

  private static void send(Page page, String method, String parameters) {
    page.context()
        .newCDPSession(page)
        .send(method, JsonParser.parseString(parameters).getAsJsonObject());
  }
}
