package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.fake.WebBrowser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts in a browser: recovering one, and what moderators do with those of others. */
@Tag("extended")
@Tag("scenarios")
class BrowserPeopleIT {

  @Test
  void a_code_replaces_a_lost_password_and_a_second_factor_guards_it(
      @TempDir Path data, @TempDir Path home) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page bob = demo.browser.visit(demo.page("general"));
      signIn(bob);
      DemoInBrowser.chooseNewAccount(bob);
      bob.getByLabel("Name").fill("bob");
      bob.getByLabel("Password, at").fill("correct horse");
      bob.keyboard().press("Enter");
      assertThat(bob.locator("nav .me")).containsText("signed in");

      Page elsewhere = demo.browser.visit(demo.page("general"));
      signIn(elsewhere);
      elsewhere.getByLabel("Account").fill("bob");
      JsonNode code = administer(demo, "POST", "/v1/accounts/bob/reset", Map.of());
      elsewhere.getByLabel("Password").fill(code.path("code").asText());
      elsewhere.keyboard().press("Enter");
      elsewhere.getByLabel("New password").fill("battery staple");
      elsewhere.keyboard().press("Enter");
      assertThat(elsewhere.locator("nav .me")).containsText("signed in");

      Assertions.assertThat(demo.browser.errors()).isEmpty();

      bob.close();
      new SecondFactors(demo, elsewhere, home).play("battery staple");
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  @Test
  void an_invitation_opens_a_chat_without_guests_and_its_owner_needs_no_shell(@TempDir Path data)
      throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(data)) {
      administer(demo, "PATCH", "/v1/policy", Map.of("guests", "deny", "registration", "invite"));
      String code = administer(demo, "POST", "/v1/invitations", Map.of()).path("code").asText();
      Page ann =
          demo.browser.visit(demo.cluster.nodes().getFirst().url().resolve("/#invite=" + code));
      assertThat(ann.getByText("You need an account")).isVisible();
      ann.getByLabel("Name").fill("ann");
      ann.getByLabel("Password, at").fill("correct horse");
      ann.keyboard().press("Enter");
      assertThat(ann.locator("nav .me")).containsText("signed in");
      assertThat(ann.locator("#line")).isFocused();
      DemoInBrowser.say(ann, "hello");
      assertThat(DemoInBrowser.lines(ann).last()).hasText("hello");
      DemoInBrowser.reload(ann);
      assertThat(DemoInBrowser.lines(ann).last()).hasText("hello");

      Page stranger = demo.browser.visit(demo.page("general"));
      assertThat(stranger.locator("dialog h2")).hasText("Sign in");
      stranger.close();

      new OwnersFirstDay(demo, ann).play();
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  @Test
  void moderators_reach_people_who_have_left(@TempDir Path data) throws Exception {
    try (DemoInBrowser demo = DemoInBrowser.start(1, data)) {
      Page ann = demo.member("ann");
      Page gus = demo.guest("gus", demo.page("general"));
      DemoInBrowser.say(gus, "cheap watches");
      Page bob = demo.member("bob");
      DemoInBrowser.say(bob, "hello");
      assertThat(DemoInBrowser.lines(ann).last()).hasText("hello");
      gus.close();
      bob.close();

      ann.getByText("~gus").click();
      ann.getByText("Mute or ban").click();
      ann.getByLabel("What").selectOption("ban");
      ann.getByText("Apply").click();
      assertThat(ann.locator("dialog")).hasCount(0);
      assertThat(ann.locator(".trouble")).containsText("~gus is banned everywhere, for 1 hour.");
      ann.locator(".lines").getByText("~gus").click();
      assertThat(ann.locator("dialog")).containsText("~gus banned until");
      ann.keyboard().press("Escape");

      DemoInBrowser.say(ann, "/mute bob 1w here");
      assertThat(ann.locator("dialog")).containsText("bob will be muted in #general, for 1 week.");
      DemoInBrowser.press(ann, "Mute");
      assertThat(ann.locator(".trouble")).containsText("bob is muted in #general");
      DemoInBrowser.say(ann, "/unmute bob");
      assertThat(ann.locator(".trouble")).containsText("bob is no longer muted.");

      ann.getByTitle("People").click();
      ann.getByLabel("Role").selectOption("owner");
      assertThat(ann.locator(".everyone li")).hasCount(1);
      ann.getByLabel("Role").selectOption("member");
      ann.locator(".everyone").getByText("bob").click();
      assertThat(ann.locator("dialog")).containsText("Member, ");
      Assertions.assertThat(WebBrowser.accessibilityProblems(ann)).isEmpty();

      DemoInBrowser.press(ann, "Manage the account");
      assertThat(ann.locator(".sheet h2")).hasText("People / bob");

      for (int i = 0; i < 21; i++) {
        administer(demo, "POST", "/v1/invitations", Map.of());
      }
      openToGuests(demo, ann);
      OwnersFirstDay.open(ann, "Invitations");
      Locator invitations = ann.locator(".admin li:has(code)");
      assertThat(invitations).hasCount(20);
      ann.getByText("Show more").click();
      assertThat(invitations).hasCount(21);
      ann.getByText("Revoke all …").click();
      ann.locator("dialog .main").click();
      assertThat(ann.getByText("All invitations are revoked.")).isVisible();
      assertThat(invitations).hasCount(0);
      Assertions.assertThat(demo.browser.errors()).isEmpty();
    }
  }

  /** The key that changes a select box, or a stray Enter after it, must not open the chat. */
  private static void openToGuests(DemoInBrowser demo, Page owner) {
    administer(demo, "PATCH", "/v1/policy", Map.of("guests", "deny"));
    OwnersFirstDay.open(owner, "Sign-in");
    Locator guests = OwnersFirstDay.setting(owner, "Guests");
    assertThat(guests).hasValue("deny");
    guests.press("ArrowDown");
    DemoInBrowser.press(owner, "Save");
    assertThat(owner.locator("dialog h2")).hasText("Let guests read?");
    owner.keyboard().press("Enter");
    assertThat(owner.locator("dialog")).hasCount(0);
    DemoInBrowser.press(owner, "Cancel");
    assertThat(guests).hasValue("deny");

    OwnersFirstDay.choose(owner, "Guests", "read-only");
    DemoInBrowser.press(owner, "Let guests read");
    assertThat(owner.locator(".setting").getByText("Saved")).isVisible();
    assertThat(guests).hasValue("read-only");
  }

  static void signIn(Page page) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("sign in").setExact(true))
        .click();
  }

  /** Sends a request as administrator. The client finds the admin token on this machine. */
  static JsonNode administer(
      DemoInBrowser demo, String method, String path, Map<String, String> fields) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    fields.forEach(body::put);
    Outcome<Reply> answer =
        demo.client.request(
            method, path, Optional.of(body), Duration.ofSeconds(30), progress -> {});
    return answer.answer().orElseThrow().body();
  }
}
