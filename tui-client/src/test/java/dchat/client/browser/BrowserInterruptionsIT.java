package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** People lose the network, leave conversations and go back, in a chat with one server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserInterruptionsIT {
  private final JsonClient http = new JsonClient();
  private DemoInBrowser demo;
  private Page page;
  private String bob;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
    var account = Map.of("name", "bob", "password", DemoInBrowser.PASSWORD);
    call("", "POST", "accounts", account);
    bob = call("", "POST", "session", account).get("token").asText();
    post("rooms/general", Map.of("text", "Good morning"));
  }

  @AfterEach
  void closePages() {
    demo.browser.closePages();
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    http.close();
    if (demo != null) {
      demo.close();
    }
  }

  @Test
  void replies_to_old_messages_are_visible_offline_and_posted_once() {
    call(bob, "PUT", "rooms/history", Map.of());
    long first =
        call(bob, "PUT", "rooms/history/messages/root", text("root")).get("index").asLong();
    for (int i = 0; i < 230; i++) {
      post("rooms/history", Map.of("text", "reply " + i, "thread", "root", "alsoInRoom", true));
    }
    page = demo.member("ada");
    page.navigate(demo.page("message/" + (first + 1)).toString());
    Locator thread = page.locator(".pane.thread");
    assertThat(thread.getByText("reply 0")).isVisible();
    assertThat(page.locator("[data-pane=main] [data-id=root]")).isVisible();
    page.context().setOffline(true);
    for (String pane : List.of("main", "thread/root")) {
      Locator input = page.locator("[data-pane='" + pane + "'] textarea");
      input.click();
      input.pressSequentially("for " + pane + "\n");
      assertThat(page.locator("[data-pane='" + pane + "'] .outgoing")).isInViewport();
    }
    assertThat(page.locator(".troubles")).containsText("can’t be loaded");
    assertThat(page.locator("main")).not().containsText("Try again");
    screenshot("unsent");

    page.context().setOffline(false);
    assertThat(lines(page).getByText("for main")).isInViewport();
    assertThat(lines(page).getByText("for thread/root")).isInViewport();
    assertThat(page.locator(".outgoing, .trouble")).hasCount(0);
  }

  @Test
  void in_flight_mode_any_message_can_be_discarded_and_a_star_is_refused() {
    onPhone("cleo");
    eventually(
        TIMEOUT,
        () ->
            assertThat(page.evaluate("performance.getEntriesByType('resource').map(r => r.name)"))
                .asString()
                .contains("format-buttons.js"));
    page.evaluate("navigator.serviceWorker.ready.then(() => true)");
    page.context().setOffline(true);
    page.reload();
    for (String text : List.of("wrong room", "second thought", "this stays")) {
      say(page, text);
    }
    assertThat(page.locator(".outgoing .mark").first()).containsText("~");
    page.locator(".outgoing").first().getByText("Discard").tap();
    assertThat(page.locator(".outgoing .mark").last()).containsText("~");
    page.reload();
    assertThat(page.locator(".outgoing .typed"))
        .hasText(new String[] {"second thought", "this stays"});
    screenshot("discard");
    Page other = demo.browser.another(page.context(), demo.page("general"));
    other.locator(".outgoing").first().getByText("Discard").tap();
    assertThat(page.locator(".outgoing .typed")).hasText(new String[] {"this stays"});
    assertThat(other.locator(".troubles")).not().containsText("may have arrived");
    other.close();
    press(page, "Formatting");
    assertThat(page.getByLabel("Bold")).isVisible();
    press(page, "Menu");
    press(page, "About");
    press(page, "Star");
    assertThat(page.locator(".troubles")).containsText("once the chat is connected");

    page.context().setOffline(false);
    assertThat(lines(page).last()).hasText("this stays");
    assertThat(http.get(demo.page("").resolve("/v1/rooms/general/messages"), bob).toString())
        .doesNotContain("wrong room", "second thought");
  }

  @Test
  void leaving_and_marking_as_read_include_threads_and_the_next_message_ends_the_absence() {
    page = demo.member("dora");
    call(bob, "PUT", "dms/dora/messages/plan", text("The plan"));
    post("dms/dora", Map.of("text", "A detail", "thread", "plan"));
    Locator entry = page.locator("nav li [data-chat='@bob']");
    entry.click();
    assertThat(entry.locator(".count")).hasText("1 unread");
    press(page, "About @bob");
    press(page, "Mark as read");
    assertThat(entry.locator(".count")).hasCount(0);
    eventually(TIMEOUT, () -> assertThat(unread().get("threads")).isEmpty());

    post("dms/dora", Map.of("text", "Another detail", "thread", "plan"));
    assertThat(entry.locator(".count")).hasText("1 unread");
    say(page, "/mute");
    press(page, "About @bob");
    press(page, "Leave conversation");
    assertThat(entry).hasCount(0);
    eventually(TIMEOUT, () -> assertThat(unread().get("threads")).isEmpty());
    DemoInBrowser.reload(page);
    assertThat(entry).hasCount(0);

    page.navigate("about:blank");
    post("dms/dora", text("Are you there?"));
    page.navigate(demo.page("general").toString());
    assertThat(entry).isVisible();
  }

  @Test
  void back_closes_a_menu_and_reopens_nothing_that_was_closed() {
    onPhone("emil");
    say(page, "/dm bob");
    say(page, "hello");
    assertThat(lines(page).last()).hasText("hello");
    lines(page).last().tap();
    DemoInBrowser.tapAnew(page.getByLabel("More", new Page.GetByLabelOptions().setExact(true)));
    eventually(TIMEOUT, () -> assertThat(page.evaluate("history.state.overlay")).isEqualTo(true));
    page.goBack();
    assertThat(page.locator(".deeds .others")).hasCount(0);
    assertThat(page.locator("h1")).hasText("bob");

    for (String panel : List.of("search", "activity")) {
      DemoInBrowser.tapAnew(page.locator(".top .for-" + panel));
      assertThat(page).hasURL(Pattern.compile(panel + "$"));
      DemoInBrowser.tapAnew(page.locator("aside > header button"));
      assertThat(page).hasURL(Pattern.compile("bob$"));
    }
    page.setViewportSize(844, 390);
    DemoInBrowser.tapAnew(lines(page).last());
    DemoInBrowser.tapAnew(page.getByLabel("Start a thread"));
    DemoInBrowser.tapAnew(page.locator(".thread .close"));
    assertThat(page).hasURL(Pattern.compile("bob$"));
    page.goBack();
    assertThat(page).hasURL(Pattern.compile("general$"));
  }

  @Test
  void going_back_from_a_search_result_crosses_rooms() {
    call(bob, "PUT", "rooms/garden", Map.of());
    post("rooms/garden", text("The rhubarb is ripe"));
    page = demo.member("finn");
    assertThat(lines(page).first()).isVisible();
    say(page, "/search rhubarb");
    page.locator("aside .hit").click();
    assertThat(page.locator("h1")).hasText("#garden");
    assertThat(page.getByText("Go back")).isVisible();
    page.keyboard().press("Control+o");
    assertThat(page.locator("h1")).hasText("#general");
  }

  @Test
  void the_keyboard_shows_where_it_is_at_200_percent() {
    page = demo.member("gina");
    post("dms/gina", text("hello"));
    page.setViewportSize(640, 400);
    String words = "@gina " + "please look at this before the meeting ".repeat(4);
    for (int i = 0; i < 3; i++) {
      call(bob, "PUT", "rooms/general/messages/call" + i, text(words));
    }
    assertThat(page.locator(".line.called")).hasCount(3);
    page.locator("#line").click();
    page.locator(".lines").focus();
    page.keyboard().press("ArrowUp");
    assertThat(page.locator(".line.called:focus")).hasCSS("outline-style", "solid");
    screenshot("selected");

    page.keyboard().press("Escape");
    say(page, "/quiet");
    page.getByLabel("Notify me only at certain times").check();
    page.getByLabel("Time zone").focus();
    page.keyboard().press("Tab");
    assertThat(page.locator("dialog select")).isFocused();
    var list = page.locator("dialog select").boundingBox();
    assertThat(list.y + list.height).isLessThan(page.locator("dialog .buttons").boundingBox().y);
    screenshot("quiet");
    page.getByLabel("Notify me only at certain times").focus();
    page.keyboard().press("Alt+ArrowDown");
    press(page, "Cancel");
    assertThat(page.locator("h1")).hasText("#general");

    var soon = Map.of("remindAt", Instant.now().plusSeconds(2).toString());
    for (int i = 0; i < 3; i++) {
      call(token(), "PUT", "rooms/general/messages/call" + i + "/saved", soon);
    }
    assertThat(page.locator(".trouble > a")).hasCount(3);
    screenshot("reminders");
    assertThat(page.locator(".troubles").boundingBox().height).isLessThan(120);
  }

  private void onPhone(String name) {
    var phone = new Browser.NewContextOptions().setViewportSize(390, 844);
    page = demo.browser.visit(demo.page("general"), phone.setHasTouch(true).setIsMobile(true));
    DemoInBrowser.register(page, name);
  }

  private String token() {
    return (String) page.evaluate("JSON.parse(localStorage['dchat.me']).token");
  }

  private JsonNode unread() {
    return http.get(demo.page("").resolve("/v1/unread?scope=joined"), token());
  }

  private static Map<String, Object> text(String text) {
    return Map.of("text", text);
  }

  private void post(String conversation, Map<String, Object> message) {
    call(bob, "PUT", conversation + "/messages/" + UUID.randomUUID(), message);
  }

  private JsonNode call(String token, String method, String path, Map<String, ?> body) {
    return http.send(method, demo.page("").resolve("/v1/" + path), token, body);
  }

  private void screenshot(String name) {
    page.screenshot(
        new Page.ScreenshotOptions().setPath(Path.of("target/screenshots/" + name + ".png")));
  }
}
