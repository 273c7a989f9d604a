package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dchat.client.demo.DemoNode;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the browser client with real nodes, as people do. */
@Tag("gate")
class BrowserIT {

  private static DemoInBrowser demo;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(data);
  }

  @AfterAll
  static void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  /** The previous test may have stopped nodes. */
  @BeforeEach
  void repair() throws Exception {
    demo.repair();
  }

  @AfterEach
  void closePages() {
    demo.browser.closePages();
    assertThat(demo.browser.errors()).isEmpty();
  }

  private static String[] numbered(String word, int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> word + " " + i).toArray(String[]::new);
  }

  /** Until its stream has named them, a page knows only the node that has served it. */
  private static void awaitOtherNodes(Page page) {
    eventually(
        DemoInBrowser.TIMEOUT,
        () -> assertThat(page.evaluate("'dchat.nodes' in localStorage")).isEqualTo(true));
  }

  @Test
  void messages_can_be_edited_replied_to_and_reacted_to() {
    Page ida = demo.member("ida");
    say(ida, "lunch at ona?");
    assertThat(lines(ida).last()).hasText("lunch at ona?");
    ida.keyboard().type("half a ");
    ida.locator("[data-id]").last().hover();
    ida.getByLabel("Edit", new Page.GetByLabelOptions().setExact(true)).click();
    assertThat(ida.locator("#line")).hasValue("lunch at ona?");
    DemoInBrowser.sayInstead(ida, "lunch at one?");
    assertThat(lines(ida).last()).hasText("lunch at one?edited");
    assertThat(ida.locator("#line")).hasValue("half a ");

    Page joe = demo.member("joe");
    joe.locator("[data-id]").last().hover();
    joe.getByLabel("React with 👍").click();
    assertThat(ida.locator(".reactions").last()).hasText("👍 1");
    assertThat(joe.locator(".reactions button")).hasAttribute("aria-pressed", "true");
    joe.locator("[data-id]").last().hover();
    DemoInBrowser.press(joe, "More");
    DemoInBrowser.press(joe, "Reply with a quote");
    say(joe, "at two");
    assertThat(lines(ida).last()).hasText("ida lunch at one?at two");
    ida.locator(".quote").last().hover();
    assertThat(ida.locator("[data-id]").last().locator(".deeds")).isVisible();
    ida.locator("h1").hover();
    assertThat(ida.locator(".deeds")).hasCount(0);
    ida.locator(".edited").last().click();
    assertThat(ida.locator("dialog blockquote").first()).hasText("lunch at ona?");
  }

  @Test
  void messages_can_be_pinned_and_found_again_with_the_keyboard() {
    Page pia = demo.member("pia");
    say(pia, "the rules");
    assertThat(lines(pia).last()).hasText("the rules");
    pia.keyboard().press("Shift+Tab");
    pia.keyboard().press("ArrowUp");
    pia.keyboard().press("p");
    assertThat(lines(pia).last()).hasText("the rules pinned");

    Page lea = demo.guest("lea", demo.page("general"));
    assertThat(lines(lea).last()).hasText("the rules pinned");
    lea.getByTitle("Pinned", new Page.GetByTitleOptions().setExact(true)).press("Enter");
    lea.locator("aside .hit").press("Enter");
    assertThat(lea.locator(".line.found")).containsText("the rules");

    pia.getByTitle("Pinned", new Page.GetByTitleOptions().setExact(true)).click();
    assertThat(pia.locator("aside .what")).hasText("the rules");
    pia.keyboard().press("ArrowUp");
    DemoInBrowser.sayInstead(pia, "the new rules");
    assertThat(pia.locator("aside .what")).hasText("the new rules");

    pia.locator("[data-id]").last().hover();
    DemoInBrowser.press(pia, "More");
    pia.getByLabel("Unpin").click();
    assertThat(lines(lea).last()).hasText("the new rulesedited");
    assertThat(pia.locator("aside")).containsText("Nothing is pinned here");
  }

  @Test
  void no_message_is_lost_or_duplicated_when_the_leader_that_serves_the_page_dies()
      throws Exception {
    DemoNode leader = demo.leader();
    Page ann = demo.guest("carl", leader.url().resolve("/#/general"));
    Page reader = demo.browser.visit(demo.page("general"));
    awaitOtherNodes(ann);
    awaitOtherNodes(reader);
    for (int i = 0; i < 30; i++) {
      if (i == 10) {
        leader.kill();
      }
      say(ann, "falling " + i);
    }
    Locator arrived = lines(ann).filter(new Locator.FilterOptions().setHasText("falling"));
    assertThat(arrived).hasText(numbered("falling", 0, 30));
    assertThat(ann.locator(".outgoing")).hasCount(0);
    assertThat(lines(reader).filter(new Locator.FilterOptions().setHasText("falling")))
        .hasText(numbered("falling", 0, 30));
  }

  @Test
  void messages_without_a_majority_survive_closing_the_tab_and_are_sent_later() throws Exception {
    Page ann = demo.guest("dora", demo.page("general"));
    say(ann, "before");
    assertThat(lines(ann).last()).hasText("before");
    List<DemoNode> others = demo.cluster.nodes().subList(1, 3);
    for (DemoNode node : others) {
      node.kill();
    }
    say(ann, "kept one");
    say(ann, "kept two");
    assertThat(ann.locator(".outgoing")).hasCount(2);
    ann.close();

    Page again = demo.browser.another(ann.context(), demo.page("general"));
    assertThat(again.locator(".outgoing .typed")).hasText(new String[] {"kept one", "kept two"});
    for (DemoNode node : others) {
      node.start();
    }
    Locator kept = lines(again).filter(new Locator.FilterOptions().setHasText("kept"));
    assertThat(kept).hasText(new String[] {"kept one", "kept two"});
    assertThat(again.locator(".outgoing")).hasCount(0);
  }

  @Test
  void the_page_opens_while_its_own_node_is_down() throws Exception {
    DemoNode home = demo.cluster.nodes().getFirst();
    Page ann = demo.guest("emil", demo.page("general"));
    say(ann, "is anybody here?");
    assertThat(lines(ann).last()).hasText("is anybody here?");
    // The page's security policy forbids the polling of waitForFunction.
    eventually(
        DemoInBrowser.TIMEOUT,
        () ->
            assertThat(ann.evaluate("navigator.serviceWorker.controller !== null"))
                .isEqualTo(true));
    eventually(
        DemoInBrowser.TIMEOUT,
        () ->
            assertThat(ann.evaluate("performance.getEntriesByType('resource').map(r => r.name)"))
                .asString()
                .contains("format-buttons.js"));
    home.kill();
    ann.reload();
    assertThat(lines(ann).last()).hasText("is anybody here?");
    say(ann, "still talking");
    assertThat(lines(ann).last()).hasText("still talking");
    assertThat(ann.locator(".outgoing")).hasCount(0);
    ann.keyboard().type("done :tada:");
    assertThat(ann.locator("#line")).hasValue(Pattern.compile("done 🎉"));
    ann.keyboard().press("Enter");
    say(ann, "```java\nclass Done {}\n```");
    assertThat(ann.locator("pre span").getByText("class")).isVisible();
    ann.getByLabel("Formatting").click();
    assertThat(ann.getByLabel("Bold")).isVisible();
    say(ann, "/help");
    Page guide = ann.waitForPopup(() -> ann.getByText("User guide").click());
    assertThat(guide.getByText("Edit or delete a message").last()).isVisible();
    guide.getByLabel("Search the manual").fill("quiet hours");
    guide.keyboard().press("Enter");
    assertThat(guide.locator(".hits p").first()).isVisible();
    assertThat(guide.locator("body")).hasCSS("background-color", "rgb(252, 251, 248)");
    guide.getByText("Open the chat", new Page.GetByTextOptions().setExact(true)).click();
    assertThat(guide.locator("nav .me")).containsText("emil");
  }

  @Test
  void hostile_texts_are_shown_as_plain_text() {
    Page eve = demo.guest("eve", demo.page("general"));
    for (String text :
        List.of(
            "<img src=x onerror=alert(1)><script>alert(2)</script>",
            "javascript:alert(1) [a](javascript:alert(2)) http://\"onclick=alert(3)",
            "`<b>` ```<i>``` &lt;u&gt;")) {
      say(eve, text);
      assertThat(lines(eve).last()).hasText(text);
      assertThat(lines(eve).last().locator("img, script, b, i, a")).hasCount(0);
    }

    say(eve, "abc\u202Efdp.exe שלום");
    assertThat(lines(eve).last()).hasText("abcfdp.exe שלום");
    say(eve, "next");
    assertThat(lines(eve).last()).hasText("next");
    assertThat(lines(eve).last().evaluate("e => getComputedStyle(e).direction")).isEqualTo("ltr");

    say(eve, "a".repeat(1_000_000));
    assertThat(eve.locator(".rejected .reason")).containsText("Too long: ");
    eve.getByText("Edit", new Page.GetByTextOptions().setExact(true)).click();
    assertThat(eve.locator("#line")).hasValue("a".repeat(1_000_000));
  }

  @Test
  void what_people_type_into_a_panel_or_a_dialog_stays_while_messages_arrive() {
    Page kim = demo.member("kim");
    Page lee = demo.guest("lee", demo.page("general"));
    kim.getByTitle("Search", new Page.GetByTitleOptions().setExact(true)).click();
    kim.getByLabel("Search all messages").fill("half a wo");
    say(lee, "one");
    assertThat(lines(kim).last()).hasText("one");
    assertThat(kim.getByLabel("Search all messages")).hasValue("half a wo");

    kim.keyboard().press("Control+k");
    kim.keyboard().type("kims-room");
    kim.getByText("Create the room #kims-room").click();
    assertThat(kim.locator("h1")).hasText("#kims-room");
    // It becomes a button when the page learns who owns the room.
    kim.locator("button.topic").click();
    kim.getByLabel("Topic").fill("half a to");
    kim.getByText("Advanced").click();
    kim.getByLabel("Messages per person").selectOption("60");
    say(lee, "two");
    assertThat(kim.locator("nav li .unread")).containsText("general");
    assertThat(kim.getByLabel("Topic")).hasValue("half a to");
    assertThat(kim.getByLabel("Messages per person")).hasValue("60");
  }

  @Test
  void the_page_is_accessible() {
    for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
      var options = new Browser.NewContextOptions().setViewportSize(1280, 800);
      Page page = demo.browser.visit(demo.address(), options.setColorScheme(scheme));
      assertThat(page.locator("nav li")).not().hasCount(0);
      assertThat(WebBrowser.accessibilityProblems(page)).as("first visit").isEmpty();
      page.getByLabel("Join in as").fill("gerd");
      page.keyboard().press("Enter");
      say(page, "see `code` and https://example.org, @gerd, in " + scheme);
      assertThat(lines(page).last()).containsText("in " + scheme);
      assertThat(page.locator(".outgoing")).hasCount(0);
      for (String panel : List.of("People", "Search", "Cluster")) {
        page.getByTitle(panel, new Page.GetByTitleOptions().setExact(true)).click();
        assertThat(page.locator("aside h2")).hasText(panel);
        assertThat(WebBrowser.accessibilityProblems(page)).as(panel).isEmpty();
      }
      page.keyboard().press("Control+k");
      assertThat(page.locator("dialog")).isVisible();
      assertThat(WebBrowser.accessibilityProblems(page)).as("dialog").isEmpty();
    }
  }

  @Test
  void anybody_can_watch_an_election_in_the_demo() {
    Page page = demo.browser.visit(demo.address());
    assertThat(page.locator(".picture .leader")).hasCount(1);
    String old = page.locator(".picture .leader .id").textContent();
    page.locator(".dare").getByText("Kill the leader").click();
    assertThat(page.locator(".story .lead").first()).containsText("leads in term");
    assertThat(page.locator(".picture .leader .id")).not().hasText(old);
    page.getByLabel("Start " + old).click();
    // The newest entry comes first. A node that is back may go on to ask for votes.
    assertThat(page.locator(".story li"))
        .containsText(new String[] {old + " is back", "leads in term"});
    assertThat(page.url()).doesNotContain("demo=");
  }

  @Test
  void anybody_can_cut_the_network_and_the_report_stays_in_view() {
    Page page = demo.browser.visit(demo.address());
    assertThat(page.locator(".picture .leader")).hasCount(1);
    String old = page.locator(".picture .leader .id").textContent();

    page.locator(".dare").getByText("Cut off the leader").click();

    assertThat(page.locator(".picture .cut .id")).hasText(old);
    assertThat(page.locator(".picture .leader:not(.cut)")).hasCount(1);
    assertThat(page.locator(".picture .wall")).isVisible();
    assertThat(page.locator(".dare .main")).hasText("Heal the network");
    page.getByTitle("Search", new Page.GetByTitleOptions().setExact(true)).click();
    Locator bar = page.getByLabel("Demo", new Page.GetByLabelOptions().setExact(true));
    assertThat(bar).containsText(old + " was cut off and stepped down");
    assertThat(bar).isInViewport();

    bar.getByText("Heal the network").click();

    assertThat(bar).containsText(old + ", the old leader, dropped");
    assertThat(page.locator(".picture .disc.follower")).hasCount(2);
  }
}
