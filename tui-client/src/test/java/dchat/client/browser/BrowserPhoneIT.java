package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.FilePayload;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A phone's keyboard, its Back button and its narrow screen, used by the chat's owner. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("browser")
class BrowserPhoneIT {
  private final JsonClient http = new JsonClient();
  private DemoInBrowser demo;
  private Page page;
  private String bob;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
    var phone = new Browser.NewContextOptions().setViewportSize(390, 844);
    page = demo.browser.visit(demo.page("general"), phone.setHasTouch(true).setIsMobile(true));
    DemoInBrowser.register(page, "olga");
    var account = Map.of("name", "bob", "password", DemoInBrowser.PASSWORD);
    http.send("POST", demo.page("").resolve("/v1/accounts"), "", account);
    bob =
        http.send("POST", demo.page("").resolve("/v1/session"), "", account).get("token").asText();
    post("Good morning");
  }

  @AfterEach
  void returnToChat() {
    page.setViewportSize(390, 844);
    page.navigate(demo.page("general").toString());
    DemoInBrowser.reload(page);
    page.locator("#line").clear();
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
  void the_input_stays_above_the_keyboard_in_landscape() {
    press(page, "Formatting");
    say(page, "/var/log is full");
    page.setViewportSize(844, 170);
    var whole = new LocatorAssertions.IsInViewportOptions().setRatio(1);
    assertThat(page.locator("#line")).isInViewport(whole);
    assertThat(page.locator(".question")).isInViewport(whole);
  }

  @Test
  void back_closes_only_a_dialog_that_has_nothing_to_lose() {
    say(page, "/status");
    Locator status = page.locator("dialog [name=text]");
    status.pressSequentially("Away");
    page.goBack();
    assertThat(page.locator("dialog .trouble")).containsText("isn’t saved");
    // On Android, Back is a request to close the dialog.
    page.locator("dialog").evaluate("(dialog) => dialog.requestClose()");
    assertThat(status).hasValue("Away");
    status.clear();
    page.goBack();
    assertThat(page.locator("dialog")).hasCount(0);

    say(page, "/status");
    status.pressSequentially("Away");
    page.keyboard().press("Escape");
    assertThat(page.locator("dialog")).hasCount(0);
  }

  @Test
  void arrow_up_takes_back_a_refused_message_unless_a_later_one_was_sent() {
    Locator input = page.locator("#line");
    String tooLong = "x".repeat(20_000);
    say(page, tooLong);
    assertThat(page.locator(".outgoing.rejected")).isVisible();
    input.press("ArrowUp");
    assertThat(input).hasValue(tooLong);
    input.press("Control+Enter");
    assertThat(page.locator(".outgoing.rejected")).isVisible();
    say(page, "shorter");
    assertThat(page.locator(".line:not(.outgoing)").last()).containsText("shorter");
    input.press("ArrowUp");
    assertThat(input).hasValue("shorter");
    input.press("Escape");
    press(page, "Discard");
  }

  @Test
  void the_bell_keeps_its_name_when_it_has_a_badge() {
    String path = "/v1/rooms/lunch";
    http.send("PUT", demo.page("").resolve(path), bob, Map.of());
    http.send("PUT", demo.page("").resolve(path + "/messages/m"), bob, Map.of("text", "@olga hi"));
    assertThat(page.locator(".top .for-activity")).hasAccessibleName("Activity 1 unread");
  }

  @Test
  void about_a_room_opens_no_keyboard() {
    press(page, "Menu");
    press(page, "About");
    assertThat(page.getByLabel("Topic")).isVisible();
    assertThat(page.locator("input:focus").count()).isZero();
  }

  @Test
  void the_size_of_an_attached_file_stays_on_one_line() {
    var file = new FilePayload("report_".repeat(12) + ".pdf", "application/pdf", new byte[10]);
    page.locator(".composer [type=file]").setInputFiles(file);
    assertThat(page.locator(".attached small")).hasCSS("white-space", "nowrap");
    page.locator(".attached li > button").last().tap();
  }

  @Test
  void a_notice_does_not_follow_to_the_next_page_of_the_administration() {
    String message = "/v1/rooms/general/messages/rude";
    http.send("PUT", demo.page("").resolve(message), bob, Map.of("text", "Rude"));
    var carl = Map.of("name", "carl", "password", DemoInBrowser.PASSWORD);
    http.send("POST", demo.page("").resolve("/v1/accounts"), "", carl);
    String token =
        http.send("POST", demo.page("").resolve("/v1/session"), "", carl).get("token").asText();
    http.send(
        "PUT",
        demo.page("").resolve("/v1/reports/r"),
        token,
        Map.of("room", "general", "message", "rude"));
    assertThat(page.locator(".troubles")).containsText("A message was reported");
    press(page, "Menu");
    page.locator(".menu-items").getByText("Admin").click();
    page.getByText("Show reports").click();
    assertThat(page.locator(".admin blockquote")).hasText("Rude");
    assertThat(page.locator(".admin .troubles")).isEmpty();
  }

  @Test
  void the_name_of_an_external_member_is_shown_in_full() {
    String token = (String) page.evaluate("JSON.parse(localStorage['dchat.me']).token");
    URI api = demo.page("").resolve("/v1/");
    http.send("PUT", api.resolve("rooms/support"), token, Map.of("private", true));
    var limits = Map.of("limited", true, "rooms", List.of("support"));
    String code = http.send("POST", api.resolve("invitations"), token, limits).get("code").asText();
    http.send(
        "POST",
        api.resolve("accounts"),
        "",
        Map.of(
            "name",
            "alex",
            "displayName",
            "Alexandra Petrova",
            "password",
            DemoInBrowser.PASSWORD,
            "invitation",
            code));
    page.navigate(demo.page("support").toString());
    assertThat(page.locator("#line")).hasAttribute("placeholder", "Write to #support");
    press(page, "Menu");
    press(page, "About");
    Locator name = page.locator(".members li > :first-child").first();
    assertThat(name).containsText("Alexandra Petrova");
    assertThat(name.evaluate("(name) => name.scrollWidth - name.clientWidth")).isEqualTo(0);
    press(page, "Close dialog");
  }

  @Test
  void typing_continues_the_text_that_a_dialog_opens_with() {
    String token = (String) page.evaluate("JSON.parse(localStorage['dchat.me']).token");
    http.send("PUT", demo.page("").resolve("/v1/rooms/plan"), token, Map.of());
    page.navigate(demo.page("plan").toString());
    assertThat(page.locator("#line")).hasAttribute("placeholder", "Write to #plan");
    press(page, "Menu");
    press(page, "About");
    press(page, "Rename …");
    assertThat(page.locator("dialog [name=name]")).isFocused();
    page.keyboard().type("ning");
    assertThat(page.locator("dialog [name=name]")).hasValue("planning");
    press(page, "Cancel");
  }

  private void post(String text) {
    String path = "/v1/rooms/general/messages/" + UUID.randomUUID();
    http.send("PUT", demo.page("").resolve(path), bob, Map.of("text", text));
  }
}
