package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.say;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import dchat.client.demo.DemoNode;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What people type in a browser belongs to them and to the conversation in which they type it,
 * whatever happens meanwhile.
 */
@Tag("extended")
@Tag("browser")
class BrowserTextsIT {

  private static DemoInBrowser demo;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
  }

  @AfterAll
  static void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  @AfterEach
  void repair() throws Exception {
    demo.browser.closePages();
    demo.repair();
    assertThat(demo.browser.errors()).isEmpty();
  }

  private static Locator input(Page page) {
    return page.locator("#line");
  }

  private static Locator button(Page page, String name) {
    return page.getByRole(
        AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
  }

  @Test
  void texts_have_bold_words_lists_and_emoji_and_long_ones_are_folded() {
    Page hana = demo.member("hana");
    hana.keyboard().type("**done** :smile:");
    assertThat(input(hana)).hasValue("**done** 😄");
    button(hana, "Emoji").click();
    Locator search = hana.locator(".emoji-picker input");
    search.fill("rocket");
    assertThat(hana.locator("#emojis li").first()).hasText("🚀");
    search.press("Enter");
    assertThat(input(hana)).hasValue("**done** 😄🚀");
    hana.keyboard().press("Enter");
    assertThat(lines(hana).last().locator("strong", containing("done"))).isVisible();

    say(hana, "for lunch:\n- bread\n- cheese");
    assertThat(lines(hana).last().locator("li")).hasCount(2);

    say(hana, "line\n".repeat(59) + "the end");
    assertThat(hana.locator(".folded")).hasCount(1);
    button(hana, "Text is hidden. Show all 60 lines").click();
    assertThat(hana.locator(".folded")).hasCount(0);
    assertThat(lines(hana).last()).containsText("the end");
  }

  @Test
  void a_mention_that_reaches_nobody_is_sent_with_a_note() {
    demo.member("otto").close();
    Page nora = demo.member("nora");
    say(nora, "/create secrets");
    nora.getByLabel("Who can see it?").selectOption("private");
    button(nora, "Create room").click();
    assertThat(button(nora, "Add people")).isVisible();

    say(nora, "_@otto_ @nobody look");
    say(nora, "later");
    assertThat(nora.locator(".unreached")).containsText("@otto can’t read this conversation");
    assertThat(lines(nora)).containsText(new String[] {"_@otto_ @nobody look", "later"});
    assertThat(nora.locator("[data-id] .mention")).hasText("@otto");

    say(nora, "/invite otto");
    assertThat(nora.locator(".troubles")).containsText("otto is in #secrets now.");
  }

  @Test
  void a_message_is_saved_and_linked_and_a_status_shows_where_people_write() {
    Page paul = demo.member("paul");
    paul.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
    say(paul, "/status on holiday");
    button(paul, "Save").click();
    assertThat(paul.locator("dialog")).hasCount(0);
    say(paul, "the plan");
    assertThat(lines(paul).last()).hasText("the plan");
    paul.locator("[data-id]").last().hover();
    button(paul, "More").click();
    button(paul, "Save for later").click();
    paul.locator("[data-id]").last().hover();
    button(paul, "More").click();
    button(paul, "Copy link").click();
    assertThat(paul.locator(".troubles")).containsText("Link copied");
    String link = (String) paul.evaluate("navigator.clipboard.readText()");
    say(paul, "/saved");
    assertThat(paul.locator("aside .what")).hasText("the plan");

    Page rita = demo.member("rita");
    say(rita, "/dm paul is [this](" + link + ") final?");
    assertThat(rita.locator(".composer .their-status")).hasText("paul: on holiday");
    rita.locator("[data-id] a:not(.linked a)").click();
    assertThat(rita.locator(".line.found .what")).hasText("the plan");
    assertThat(rita.locator("h1")).hasText("#general");
  }

  @Test
  void a_reminder_is_set_and_changed_and_comes_when_the_leader_fires_it() {
    Page nell = demo.member("nell");
    say(nell, "renew the domain");
    nell.locator("[data-id]:has-text('renew the domain')").hover();
    button(nell, "More").click();
    button(nell, "Remind me").click();
    button(nell, "In 3 hours").click();
    assertThat(nell.locator(".troubles")).containsText("Reminder set for");
    say(nell, "/saved");
    nell.locator("aside .remind.set").click();
    nell.getByLabel("Another time").fill("whenever");
    button(nell, "Set reminder").click();
    assertThat(nell.locator("dialog .problem")).containsText("Write a time");
    button(nell, "Remove the time").click();
    assertThat(nell.locator("aside .remind")).hasText("Remind me");

    // The page offers nothing below a minute. On a slow machine, a time may pass on its way.
    nell.evaluate(
        """
        async () => {
          const headers = { Authorization: `Bearer ${JSON.parse(localStorage['dchat.me']).token}` };
          const [{ id }] = (await (await fetch('/v1/saved', { headers })).json()).messages;
          for (let lead = 200; lead < 20000; lead *= 2) {
            const body = JSON.stringify({ remindAt: new Date(Date.now() + lead) });
            const path = `/v1/rooms/general/messages/${id}/saved`;
            if ((await fetch(path, { method: 'PUT', headers, body })).ok) return;
          }
        }
        """);
    assertThat(nell.locator(".troubles")).containsText("Reminder: nell in #general: renew the");
    nell.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Activity")).click();
    assertThat(nell.locator("aside .item.fresh")).containsText("Reminder: nell wrote this");
    nell.locator(".troubles a").click();
    assertThat(nell.locator(".line.found")).containsText("renew the");
    assertThat(nell.locator("aside .item.fresh")).hasCount(0);
  }

  @Test
  void quiet_hours_are_typed_in_a_dialog_and_colleagues_see_only_the_local_time() {
    Page quinn = demo.member("quinn");
    say(quinn, "good night");
    say(quinn, "/quiet 10pm");
    quinn.getByLabel("Days and times").press("Enter");
    assertThat(quinn.locator("dialog .problem")).containsText("needs a start and an end");
    quinn.getByLabel("Days and times").fill("Mon to Sun");
    quinn.getByLabel("Time zone").fill("tokyo");
    quinn.getByLabel("Rooms that notify you anyway").selectOption("#general");
    button(quinn, "Add").click();
    button(quinn, "Save").click();
    assertThat(quinn.locator(".troubles"))
        .containsText("whole week is quiet. Time zone: Asia/Tokyo");

    quinn.reload();
    button(quinn, "Quiet hours").click();
    assertThat(quinn.locator("output")).hasText("The whole week is quiet.");
    assertThat(button(quinn, "Remove #general")).isVisible();
    button(quinn, "Add times").click();
    quinn.getByLabel("Wed").click();
    button(quinn, "Save").click();
    assertThat(quinn.locator(".troubles")).containsText("notified Mon, Tue, Thu, Fri 09:00–18:00.");

    Page ravi = demo.member("ravi");
    ravi.locator("[data-id]")
        .getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("quinn"))
        .last()
        .click();
    assertThat(ravi.locator("dialog")).containsText("(Asia/Tokyo)");
  }

  /** On a slow device, several keys arrive between two frames. Here, no frame comes at all. */
  @Test
  void keys_go_to_the_right_place_without_waiting_for_a_frame() {
    Page ivy = demo.member("ivy");
    say(ivy, "/create launch");
    button(ivy, "Create room").click();
    assertThat(ivy.locator("h1")).hasText("#launch");
    button(ivy, "Emoji").click();
    ivy.locator(".emoji-picker input").fill("rocket");
    assertThat(ivy.locator("#emojis li").first()).hasText("🚀");

    ivy.evaluate("() => { window.requestAnimationFrame = () => 0; }");
    ivy.keyboard().press("Enter");
    ivy.keyboard().type(" today");
    assertThat(input(ivy).inputValue()).isEqualTo("🚀 today");

    ivy.keyboard().press("Alt+ArrowUp");
    assertThat(input(ivy).inputValue()).isEmpty();
    ivy.keyboard().type("elsewhere");
    ivy.keyboard().press("Control+k");
    ivy.keyboard().press("Escape");
    ivy.keyboard().press("Control+k");
    ivy.keyboard().type("launch");
    ivy.keyboard().press("Enter");
    ivy.keyboard().type("!");
    assertThat(input(ivy).inputValue()).isEqualTo("🚀 today!");
  }

  private static Locator.LocatorOptions containing(String text) {
    return new Locator.LocatorOptions().setHasText(text);
  }

  @Test
  void half_a_sentence_stays_in_a_room_that_is_deleted() {
    Page ann = demo.member("ann");
    say(ann, "/create plans");
    button(ann, "Create room").click();
    assertThat(ann.locator("h1")).hasText("#plans");

    Page bob = demo.member("bob");
    bob.locator("nav li", new Page.LocatorOptions().setHasText("plans")).click();
    bob.keyboard().type("the password ");
    button(ann, "About #plans").click();
    button(ann, "Delete …").click();
    button(ann, "Delete").click();
    assertThat(bob.locator(".obstacle")).containsText("#plans was deleted");
    bob.keyboard().type("is 1234");
    bob.keyboard().press("Enter");
    assertThat(input(bob)).hasValue("the password is 1234");
    button(bob, "Go to #general").click();
    assertThat(input(bob)).hasValue("");
    say(bob, "hello");
    assertThat(lines(ann).last()).hasText("hello");
  }

  @Test
  void a_button_cannot_be_clicked_while_something_before_it_is_loading() {
    Page uma = demo.member("uma");
    say(uma, "/create vault");
    uma.getByLabel("Who can see it?").selectOption("private");
    button(uma, "Create room").click();
    assertThat(uma.locator("h1")).hasText("#vault");
    // The time limit is an animation.
    uma.context()
        .newCDPSession(uma)
        .send(
            "Animation.setPlaybackRate",
            JsonParser.parseString("{playbackRate:0}").getAsJsonObject());
    List<Route> held = new ArrayList<>();
    uma.route("**/rooms/vault/preview", held::add);
    button(uma, "About #vault").click();
    uma.waitForCondition(() -> !held.isEmpty());
    String isHit =
        """
        button => {
          const { x, y, width, height } = button.getBoundingClientRect();
          return document.elementFromPoint(x + width / 2, y + height / 2) === button;
        }
        """;
    assertThat(button(uma, "Delete …").evaluate(isHit)).isEqualTo(false);

    held.getFirst().resume();
    button(uma, "Delete …").click();
    assertThat(uma.locator("dialog h2")).hasText("Delete #vault?");
  }

  @Test
  void two_people_at_one_computer_neither_see_nor_send_each_others_texts() {
    Page window = demo.member("cleo");
    Page other = demo.browser.another(window.context(), demo.page("general"));
    input(window).fill("from cleo");
    assertThat(input(other)).hasValue("from cleo");
    other.locator("nav .me").click();
    button(other, "Sign out").last().click();
    button(other, "Keep and sign out").click();
    assertThat(window.locator(".trouble")).containsText("is kept for cleo");
    DemoInBrowser.register(other, "dave");
    assertThat(window.locator("nav .me")).containsText("dave");
    assertThat(input(window)).hasValue("");

    other.locator("nav .me").click();
    button(other, "Sign out").last().click();
    demo.signIn(other, "cleo");
    assertThat(input(other)).hasValue("from cleo");

    other.locator("nav .me").click();
    button(other, "Sign out").click();
    var cleared =
        other.waitForResponse(
            "**/web/clear-cache", () -> button(other, "Discard and sign out").click());
    assertThat(cleared.headerValue("Clear-Site-Data")).isEqualTo("\"cache\"");
    demo.signIn(other, "cleo");
    assertThat(input(other)).hasValue("");
  }

  @Test
  void a_session_that_ends_elsewhere_stops_only_the_sending() {
    Page here = demo.member("erin");
    Page there = demo.browser.visit(demo.page("general"));
    demo.signIn(there, "erin");
    here.keyboard().type("my salary ");
    there.locator("nav .me").click();
    there.locator("dialog .rows button").click();
    assertThat(here.locator(".obstacle")).containsText("Your text stays here");
    here.keyboard().type("is 4000");
    here.keyboard().press("Enter");
    assertThat(input(here)).hasValue("my salary is 4000");
    button(here, "Sign in as erin").click();
    here.getByLabel("Password").fill(DemoInBrowser.PASSWORD);
    here.keyboard().press("Enter");
    assertThat(here.locator(".obstacle")).hasCount(0);
    here.keyboard().press("Enter");
    assertThat(lines(here).last()).hasText("my salary is 4000");
  }

  @Test
  void messages_and_edits_wait_for_a_node_even_if_the_tab_is_closed() throws Exception {
    Page finn = demo.member("finn");
    say(finn, "lunch at ona?");
    assertThat(lines(finn).last()).hasText("lunch at ona?");
    for (DemoNode node : demo.cluster.nodes()) {
      node.kill();
    }
    finn.keyboard().press("ArrowUp");
    assertThat(input(finn)).hasValue("lunch at ona?");
    DemoInBrowser.sayInstead(finn, "lunch at one?");
    say(finn, "written offline");
    finn.keyboard().type("half a ");
    assertThat(finn.locator(".outgoing .mark").last()).containsText("stored here");
    assertThat(lines(finn).last()).hasText("lunch at one?");
    assertThat(input(finn)).hasValue("half a ");

    finn.close();
    demo.repair();
    Page again = demo.browser.another(finn.context(), demo.page("general"));
    assertThat(lines(again).last()).hasText("written offline");
    assertThat(lines(again).filter(new Locator.FilterOptions().setHasText("lunch")))
        .hasText("lunch at one?edited");
    assertThat(again.locator(".outgoing, .pending")).hasCount(0);
    assertThat(input(again)).hasValue("half a ");
  }

  @Test
  void names_rooms_commands_and_formats_are_easy_to_type() {
    Page dana = demo.member("dlevi");
    say(dana, "/name Dana Levi");
    assertThat(dana.locator("nav .me")).containsText("Dana Levi");
    Page sam = demo.member("sam");
    Locator choices = sam.locator(".names li");
    input(sam).pressSequentially("/");
    assertThat(choices.first()).containsText("/activity");
    picture(sam, "commands");
    input(sam).pressSequentially("acti\n\n");
    assertThat(sam.locator("aside")).isFocused();
    sam.keyboard().press("Escape");
    assertThat(sam.locator("aside")).hasCount(0);

    sam.keyboard().type("@Dana L");
    assertThat(choices).hasText("Dana Levi dlevi");
    sam.keyboard().type("\nsee #gen\n");
    sam.keyboard().press("ControlOrMeta+b");
    sam.keyboard().type("now");
    sam.keyboard().press("ControlOrMeta+b");
    sam.keyboard().type("\n```\nls\n");
    assertThat(lines(sam).last()).hasText("@dlevi see #general **now**");
    assertThat(input(sam)).hasValue("```\nls\n");
    picture(sam, "code");
    button(sam, "Send").click();
    assertThat(lines(sam).last().locator("pre")).hasText("ls");

    say(sam, "@Dana Levi, see www.example.org.");
    assertThat(sam.locator(".unreached")).containsText("To notify Dana Levi, write @dlevi.");
    picture(sam, "unreached");
    assertThat(lines(sam).last().locator("a")).hasAttribute("href", "https://www.example.org");
    say(dana, "/me waves");
    assertThat(lines(sam).last()).hasText("* Dana Levi waves");

    say(sam, "/create sales");
    button(sam, "Create room").click();
    Locator listed = dana.locator("nav li", new Page.LocatorOptions().setHasText("sales"));
    assertThat(listed).hasCount(1);
    dana.waitForResponse("**/members/me", () -> say(dana, "/leave sales"));
    assertThat(listed).hasCount(0);
    button(sam, "About #sales").click();
    assertThat(sam.locator(".members li").first()).isVisible();
    picture(sam, "about");
    sam.locator("dialog").getByText("Add people").click();
    sam.locator(".people-picker input").fill("Dana L");
    sam.locator(".people-picker li", new Page.LocatorOptions().setHasText("Dana Levi")).click();
    button(sam, "Add").click();
    assertThat(listed).hasCount(1);
    say(dana, "/activity");
    assertThat(dana.locator("aside li").first()).containsText("added you");
    say(sam, "/members");
    assertThat(sam.locator(".members")).containsText("Dana Levi");
    assertThat(WebBrowser.accessibilityProblems(sam)).isEmpty();
  }

  private static void picture(Page page, String name) {
    Screenshots.takeIfWanted(page, Path.of("target", "writing", name + ".png"));
  }

  @Test
  void on_a_phone_enter_adds_a_line_and_a_picture_is_zoomed(@TempDir Path folder)
      throws IOException {
    Path wide = folder.resolve("graph.png");
    Page laptop = demo.member("yuri");
    Screenshots.take(laptop, wide);
    var phone = new Browser.NewContextOptions().setViewportSize(390, 844);
    Page page = demo.browser.visit(demo.page("general"), phone.setHasTouch(true).setIsMobile(true));
    demo.signIn(page, "yuri");
    input(page).pressSequentially("- disk\n- network");
    assertThat(input(page)).hasValue("- disk\n- network");
    page.locator(".composer input[type=file]").setInputFiles(wide);
    assertThat(page.locator(".attached li")).hasCount(1);
    button(page, "Send").tap();
    assertThat(lines(page).last().locator("li")).hasCount(2);
    assertThat(input(page)).isFocused();

    button(page, "Show graph.png").tap();
    Locator shown = page.locator(".viewer img");
    assertThat(shown).hasJSProperty("clientWidth", 390);
    picture(page, "picture");
    shown.tap();
    assertThat(shown).hasJSProperty("clientWidth", laptop.viewportSize().width);
    picture(page, "zoomed");
    button(page, "Zoom out").tap();
    pinch(page, 40, 120);
    assertThat(shown).hasJSProperty("clientWidth", 3 * 390);
    assertThat(page.evaluate("visualViewport.scale")).isEqualTo(1);
    assertThat(WebBrowser.accessibilityProblems(page)).isEmpty();
    lines(laptop).last().locator(".picture-box").click();
    assertThat(laptop.locator(".viewer img")).isVisible();
    picture(laptop, "picture-laptop");
  }

  /** Moves two fingers apart, from one distance to the middle of the screen to another. */
  private static void pinch(Page page, int from, int to) {
    CDPSession session = page.context().newCDPSession(page);
    String touch = "{type:%s,touchPoints:[{x:%d,y:400},{x:%d,y:400}]}";
    Stream.of(
            touch.formatted("touchStart", 195 - from, 195 + from),
            touch.formatted("touchMove", 195 - to, 195 + to),
            "{type:touchEnd,touchPoints:[]}")
        .map(event -> JsonParser.parseString(event).getAsJsonObject())
        .forEach(event -> session.send("Input.dispatchTouchEvent", event));
  }

  /** Wherever people tap, and even if they tap twice. */
  @Test
  void a_tap_on_a_phone_only_shows_the_toolbar() {
    Page gina = demo.member("gina");
    for (String text : new String[] {"tap one", "tap two", "tap three"}) {
      say(gina, text);
      assertThat(lines(gina).last()).hasText(text);
    }
    var phone = new Browser.NewContextOptions().setViewportSize(390, 844);
    Page page = demo.browser.visit(demo.page("general"), phone.setHasTouch(true).setIsMobile(true));
    demo.signIn(page, "gina");
    assertThat(lines(page).last()).hasText("tap three");
    Locator row = page.locator("[data-id]", new Page.LocatorOptions().setHasText("tap two"));
    for (int x = 20; x < 390; x += 40) {
      // At its beginning, because the other message's toolbar covers its end.
      page.locator("[data-id]", new Page.LocatorOptions().setHasText("tap one"))
          .tap(new Locator.TapOptions().setPosition(10, 10));
      BoundingBox box = row.boundingBox();
      page.touchscreen().tap(x, box.y + box.height / 2);
      page.touchscreen().tap(x, box.y + box.height / 2);
      assertThat(row.locator(".deeds")).isVisible();
      assertThat(page.locator("dialog, .about, .reactions, .pending")).hasCount(0);
    }
  }
}
