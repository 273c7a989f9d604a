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
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Neither an interruption nor a jump costs the reader their place. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserPlaceIT {
  private DemoInBrowser demo;
  private Page bob;
  private Page reader;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data, List.of("-Ddchat.http.limits.commands-at-once=1000"));
    bob = demo.member("bob");
  }

  @AfterEach
  void closeReader() {
    reader.context().close();
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  @Test
  void every_way_back_to_a_room_leads_to_the_same_message() {
    fillRoom("ann", "busy");
    reader.locator(".lines").hover();
    reader.mouse().wheel(0, -1_200);
    assertThat(reader.locator(".latest")).isVisible();
    Locator place = middleRow();
    screenshot("left");
    List<Runnable> ways =
        List.of(
            () -> reader.locator("nav li").getByText("busy").click(),
            () -> say(reader, "/room busy"),
            () -> reader.keyboard().press("Alt+ArrowDown"),
            reader::goBack,
            () -> {
              reader.keyboard().press("Control+k");
              reader.keyboard().type("busy\n");
            });
    for (Runnable way : ways) {
      leave();
      way.run();
      assertThat(place).isInViewport();
    }

    leave();
    BrowserBasicsIT.post(
        bob, "busy", "later", 40, i -> Map.of("text", i == 35 ? "@ann look" : "later " + i));
    assertThat(reader.locator("nav .count")).hasText("1 unread");
    reader.locator("nav li").getByText("busy").click();
    assertThat(reader.locator(".day.new + [data-id=later1]")).isInViewport();
    assertThat(reader.getByText("1 mention ↓")).isVisible();
    screenshot("returned");
    assertThat(WebBrowser.accessibilityProblems(reader)).isEmpty();
    press(reader, "Go back");
    assertThat(place).isInViewport();

    reader.keyboard().press("Alt+Shift+ArrowDown");
    assertThat(reader.locator("[data-id=later35]")).isInViewport();
    reader.keyboard().press("Control+o");
    assertThat(place).isInViewport();
    reader.locator(".latest").click();
    reader.setViewportSize(390, 700);
    assertThat(reader.getByText("Go back")).isInViewport();
    screenshot("phone");
  }

  @Test
  void a_search_result_does_not_become_the_place() {
    fillRoom("dana", "lookup");
    BrowserBasicsIT.post(bob, "lookup", "old", 1, i -> Map.of("text", "the zebra contract"));
    BrowserBasicsIT.post(bob, "lookup", "since", 130, i -> Map.of("text", "since " + i));
    assertThat(reader.locator("[data-id=since130]")).isInViewport();
    leave();
    say(reader, "/search zebra");
    reader.locator(".hit").click();
    assertThat(reader.locator(".lines [data-id=old1]")).isInViewport();
    leave();
    reader.locator("nav li").getByText("lookup").click();
    assertThat(reader.locator("[data-id=since130]")).isInViewport();

    reader.locator(".hit").click();
    assertThat(reader.locator(".lines [data-id=old1]")).isInViewport();
    leave();
    BrowserBasicsIT.post(bob, "lookup", "call", 1, i -> Map.of("text", "@dana look"));
    reader.locator("nav .count").click();
    assertThat(reader.locator("[data-id=call1]")).isInViewport();
  }

  @Test
  void a_place_among_new_messages_outlasts_more_of_them() {
    fillRoom("emil", "pile");
    leave();
    BrowserBasicsIT.post(bob, "pile", "new", 80, i -> Map.of("text", "new " + i));
    BrowserBasicsIT.post(bob, "pile", "ping", 1, i -> Map.of("text", "@emil look"));
    reader.locator("nav .count").click();
    assertThat(reader.locator("[data-id=new1]")).isInViewport();
    reader.locator(".lines").hover();
    reader.mouse().wheel(0, 600);
    assertThat(reader.locator("[data-id=new1]")).not().isInViewport();
    Locator place = middleRow();
    leave();
    BrowserBasicsIT.post(bob, "pile", "again", 1, i -> Map.of("text", "@emil please"));
    assertThat(reader.locator("nav .count")).hasText("2 unread");
    reader.locator("nav .count").click();
    assertThat(reader.getByText("2 mentions ↓")).isVisible();
    assertThat(place).isInViewport();
  }

  @Test
  void a_click_or_a_key_returns_from_a_quote() {
    fillRoom("carl", "quotes");
    BrowserBasicsIT.post(bob, "quotes", "q", 1, i -> Map.of("text", "Why?", "replyTo", "quotes3"));
    reader.locator(".quote").click();
    assertThat(reader.locator("[data-id=quotes3]")).isInViewport();
    screenshot("quote");
    press(reader, "Go back");
    assertThat(reader.locator("[data-id=q1]")).isInViewport();
    assertThat(reader.locator(".hints button")).hasCount(0);

    reader.locator(".quote").click();
    assertThat(reader.locator("[data-id=quotes3]")).isInViewport();
    reader.keyboard().press("Control+o");
    assertThat(reader.locator("[data-id=q1]")).isInViewport();
  }

  private void fillRoom(String name, String room) {
    reader = demo.member(name);
    say(reader, "/create " + room);
    press(reader, "Create room");
    assertThat(reader.locator("h1")).hasText("#" + room);
    BrowserBasicsIT.post(bob, room, room, 130, i -> Map.of("text", "message " + i));
    assertThat(lines(reader).last()).hasText("message 130");
    assertThat(lines(reader).last()).isInViewport();
  }

  private Locator middleRow() {
    Object id =
        reader.evaluate("document.elementFromPoint(700, 300).closest('[data-id]').dataset.id");
    return reader.locator("[data-id=" + id + "]");
  }

  private void leave() {
    reader.locator("nav li").getByText("general").click();
    assertThat(reader.locator("h1")).hasText("#general");
  }

  private void screenshot(String name) {
    Screenshots.takeIfWanted(reader, Path.of("target", "place", name + ".png"));
  }
}
