package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Forms that are interrupted, left half finished, or used with a keyboard. */
@Tag("extended")
@Tag("browser")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BrowserFormsIT {
  private static final String NOTIFICATIONS =
      "async () => (await (await navigator.serviceWorker.ready).getNotifications()).length";

  private DemoInBrowser demo;
  private JsonClient http;
  private Page olga;

  @BeforeAll
  void start(@TempDir Path data) throws Exception {
    demo = DemoInBrowser.start(1, data);
    http = new JsonClient();
    olga = demo.member("olga");
    http.send("POST", url("accounts"), "", Map.of("name", "eve", "password", PASSWORD));
  }

  @AfterEach
  void returnToChat() {
    olga.navigate(demo.page("general").toString());
    DemoInBrowser.reload(olga);
    assertThat(demo.browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() {
    if (demo != null) {
      http.close();
      demo.close();
    }
  }

  @Test
  void a_click_outside_closes_only_a_dialog_that_has_nothing_to_lose() {
    say(olga, "/status");
    Locator status = olga.locator("dialog [name=text]");
    status.pressSequentially("Away");
    clickOutside(olga);
    assertThat(status).hasValue("Away");
    status.clear();
    clickOutside(olga);
    assertThat(olga.locator("dialog")).hasCount(0);

    olga.keyboard().press("ControlOrMeta+k");
    olga.locator("dialog input").pressSequentially("gen");
    clickOutside(olga);
    assertThat(olga.locator("dialog")).hasCount(0);
  }

  @Test
  void a_typed_name_is_taken_or_refused() {
    call("PUT", "groups/oncall", Map.of("members", List.of("olga")));
    olga.navigate(demo.page("general").resolve("/#admin/groups").toString());
    press(olga, "Edit @oncall");
    Locator people = olga.locator("dialog [role=combobox]");
    people.fill("ev");
    clickOutside(olga);
    press(olga, "Save");
    assertThat(olga.locator("dialog .problem")).containsText("Choose “ev” from the list");
    people.fill("Eve");
    press(olga, "Save");
    assertThat(olga.locator(".troubles")).containsText("The members of @oncall are saved.");
    assertThat(read("groups").at("/groups/0/members").valueStream().map(JsonNode::asText))
        .containsExactlyInAnyOrder("olga", "eve");
  }

  @Test
  void an_invitation_survives_until_it_is_used() {
    String code = call("POST", "invitations", Map.of()).path("code").asText();
    Page ida = demo.browser.visit(demo.page("general").resolve("/#invite=" + code));
    ida.setViewportSize(390, 760);
    Locator invitation = ida.locator("dialog [name=invitation]");
    assertThat(invitation).hasValue(code);
    ida.reload();
    assertThat(invitation).hasValue(code);
    clickOutside(ida);
    assertThat(ida.locator("dialog")).hasCount(0);
    ida.reload();
    press(ida, "sign in");
    DemoInBrowser.chooseNewAccount(ida);
    assertThat(invitation).hasValue(code);
    ida.getByLabel("Name").fill("ida");
    ida.getByLabel("Password, at").fill(PASSWORD);
    press(ida, "Create account");
    assertThat(ida.locator("nav .me")).containsText("signed in");
    assertThat(ida.locator("dialog")).hasCount(0);
    assertThat(read("invitations").path("invitations")).isEmpty();
    assertThat(ida.evaluate("JSON.stringify(sessionStorage)").toString()).doesNotContain(code);
    ida.context().close();
  }

  @Test
  void a_new_password_is_confirmed_and_ends_the_warning_about_the_old_session() {
    olga.context().grantPermissions(List.of("notifications"));
    olga.locator("nav .me").click();
    press(olga, "Change password");
    olga.getByLabel("Current password").fill(PASSWORD);
    olga.getByLabel("New password").fill(PASSWORD + " staple");
    olga.evaluate(
        """
        async () => (await navigator.serviceWorker.ready)
          .showNotification('Sign in to DChat again', { tag: 'session', data: { expiry: true } })
        """);
    eventually(TIMEOUT, () -> assertThat(olga.evaluate(NOTIFICATIONS)).isEqualTo(1));
    olga.keyboard().press("Enter");
    assertThat(olga.locator("dialog")).hasCount(0);
    eventually(TIMEOUT, () -> assertThat(olga.evaluate(NOTIFICATIONS)).isEqualTo(0));
    assertThat(olga.locator(".troubles")).containsText("Your other devices are signed out.");
  }

  @Test
  void arrow_keys_only_look_through_the_rooms_of_quiet_hours() {
    call("PUT", "rooms/alpha", Map.of());
    call("PUT", "rooms/beta", Map.of());
    DemoInBrowser.reload(olga);
    say(olga, "/quiet");
    Locator rooms = olga.getByLabel("Rooms that notify you anyway");
    rooms.press("ArrowDown");
    rooms.press("ArrowDown");
    assertThat(olga.locator("dialog .rows li span")).hasCount(0);
    press(olga, "Add");
    assertThat(olga.locator("dialog .rows li span")).hasText("#beta");
    rooms.selectOption("#general");
    press(olga, "Save");
    assertThat(olga.locator("dialog .problem")).containsText("Press Add to allow #general");
    press(olga, "Add");
    press(olga, "Save");
    assertThat(olga.locator(".troubles")).containsText("Quiet hours");
    assertThat(read("unread").at("/quietHours/rooms").findValuesAsText("room"))
        .containsExactlyInAnyOrder("beta", "general");
  }

  @Test
  void a_member_downloads_her_data_and_signs_out_without_a_network() throws Exception {
    Page ann = demo.member("ann");
    say(ann, "my own words");
    assertThat(DemoInBrowser.lines(ann).last()).containsText("my own words");
    ann.locator("nav .me").click();
    assertThat(ann.locator("dialog .rows li")).containsText("last used today");
    ann.getByText("Advanced").click();
    Path export = ann.waitForDownload(() -> press(ann, "Download my data")).path();
    assertThat(export).content().contains("my own words");

    ann.context().setOffline(true);
    press(ann, "Sign out");
    assertThat(ann.locator("nav .me")).hasText("Sign in");
    assertThat(ann.locator(".troubles")).containsText("your session isn’t ended yet");
    Page later = ann.context().newPage();
    ann.close();
    later.context().setOffline(false);
    later.navigate(demo.page("general").toString());
    eventually(
        TIMEOUT, () -> assertThat(read("accounts/ann/holdings").required("sessions")).isEmpty());
    later.context().close();
  }

  @Test
  void many_attachments_leave_room_for_the_input() {
    Page page = phone("fay", 450);
    FilePayload file = new FilePayload("the minutes of Monday.txt", "text/plain", new byte[] {'a'});
    page.locator(".composer input[type=file]")
        .setInputFiles(Collections.nCopies(10, file).toArray(FilePayload[]::new));
    assertThat(page.locator(".attached li")).hasCount(10);
    assertThat(page.locator(".composer .send")).isInViewport();
    page.context().close();
  }

  private Page phone(String name, int height) {
    Page page = demo.member(name);
    page.setViewportSize(390, height);
    return page;
  }

  @Test
  void a_typed_topic_stops_the_other_buttons_of_its_dialog() {
    press(olga, "About #general");
    Locator topic = olga.locator("dialog [name=topic]");
    topic.pressSequentially("Plans");
    press(olga, "Mark as read");
    assertThat(olga.locator("dialog .problem")).hasText("Save or cancel your change first.");
    assertThat(topic).hasValue("Plans");
    press(olga, "Save");
    assertThat(olga.locator(".troubles")).containsText("The settings of #general are saved.");
  }

  @Test
  void a_phone_shows_whom_a_button_removes() {
    Page page = phone("gil", 760);
    http.send(
        "POST",
        url("accounts"),
        "",
        Map.of("name", "alex", "password", PASSWORD, "displayName", "Alexandra Petrova"));
    String token = (String) page.evaluate("JSON.parse(localStorage['dchat.me']).token");
    http.send("PUT", url("rooms/plans"), token, Map.of("private", true));
    http.send("PUT", url("rooms/plans/members/alex"), token, Map.of());
    page.navigate(demo.page("plans").toString());
    assertThat(page.locator("#line")).hasAttribute("placeholder", "Write to #plans");
    press(page, "Menu");
    press(page, "About");
    Locator name = page.locator(".members li > :first-child").first();
    assertThat(name).containsText("Alexandra Petrova");
    assertThat(name.evaluate("(name) => name.scrollWidth - name.clientWidth")).isEqualTo(0);
    page.context().close();
  }

  @Test
  void a_phone_shows_that_quiet_hours_are_saved() {
    Page page = phone("hal", 760);
    press(page, "Conversations");
    page.locator("nav .me").click();
    press(page, "Quiet hours …");
    press(page, "Save");
    assertThat(page.locator(".troubles")).containsText("Quiet hours");
    assertThat(page.locator("nav .me")).not().isInViewport();
    page.context().close();
  }

  private void clickOutside(Page page) {
    page.mouse().click(3, 3);
  }

  private URI url(String path) {
    return demo.page("general").resolve("/v1/" + path);
  }

  private String token() {
    return (String) olga.evaluate("JSON.parse(localStorage['dchat.me']).token");
  }

  private JsonNode call(String method, String path, Object body) {
    return http.send(method, url(path), token(), body);
  }

  private JsonNode read(String path) {
    return http.get(url(path), token());
  }
}
