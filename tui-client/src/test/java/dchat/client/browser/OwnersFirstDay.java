package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dchat.client.fake.WebBrowser;
import java.net.URI;
import java.nio.file.Path;
import org.assertj.core.api.Assertions;

/**
 * An owner sets up a chat without a shell. It leaves pictures in {@code target/first-day}.
 *
 * @param owner the page of ann, who is alone in a chat that needs invitations
 */
record OwnersFirstDay(DemoInBrowser demo, Page owner) {
  private static final Path PICTURES = Path.of("target", "first-day");

  void play() throws Exception {
    press(owner, "Admin");
    assertThat(owner.locator(".admin .verdict")).isVisible();
    picture("1-overview");
    Page bob = inviteBob();
    setUpAnnouncements(bob);
    addWebhookDuringElection(bob);
    keepMessagesForAYear();
    renewBot();
    deactivateAndUndo(bob);
    readAuditLog();
    shareLinkWithModerator();
  }

  /** Follows a link of the administration. */
  static void open(Page page, String name) {
    page.locator(".admin")
        .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(name))
        .first()
        .click();
  }

  /** Chooses a value of a setting, and presses Save. */
  static void choose(Page page, String label, String value) {
    setting(page, label).selectOption(value);
    press(page, "Save");
  }

  static Locator setting(Page page, String label) {
    return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
  }

  private Page inviteBob() {
    open(owner, "Invite your colleagues");
    owner.getByLabel("Number of people").fill("60");
    press(owner, "Create a link for colleagues");
    assertThat(owner.locator(".secret")).containsText("It works for 60 people");
    picture("2-invitation");
    Page bob = demo.browser.visit(URI.create(secret()));
    bob.getByLabel("Name").fill("bob");
    bob.getByLabel("Password, at").fill(DemoInBrowser.PASSWORD);
    bob.keyboard().press("Enter");
    assertThat(bob.locator("nav .me")).containsText("signed in");
    return bob;
  }

  private void setUpAnnouncements(Page bob) {
    open(owner, "Policy");
    choose(owner, "A new public room appears", "directory");
    awaitSaved();
    open(owner, "Rooms");
    press(owner, "Create a room");
    owner.locator("dialog").getByLabel("Name").fill("news");
    press(owner, "Create room");
    assertThat(setting(owner, "Who is in this room")).hasValue("false");
    choose(owner, "Who is in this room", "true");
    awaitSaved();
    choose(owner, "Who can post", "some");
    assertThat(owner.getByText("These can post")).isVisible();
    picture("3-room");
    bob.locator("nav li").getByText("news").click();
    assertThat(bob.locator(".obstacle")).isVisible();

    press(owner, "Add people …");
    owner.locator("dialog").getByRole(AriaRole.COMBOBOX).fill("bob");
    owner.locator("dialog").getByRole(AriaRole.OPTION).click();
    press(owner, "Add");
    assertThat(bob.locator(".obstacle")).isHidden();
    say(bob, "we have a chat");
    assertThat(lines(bob)).hasText("we have a chat");
  }

  private void addWebhookDuringElection(Page bob) throws Exception {
    open(owner, "Webhooks");
    press(owner, "New webhook");
    owner.getByLabel("Name, shown as").fill("bob");
    owner.locator("dialog select").selectOption("news");
    press(owner, "Create webhook");
    assertThat(owner.locator("dialog .problem")).containsText("Choose another name");
    owner.getByLabel("Name, shown as").fill("alerts");
    demo.leader().kill();
    press(owner, "Create webhook");
    URI url = URI.create(secret());
    picture("4-webhook");
    try (JsonClient http = new JsonClient()) {
      http.post(url, "the backup failed");
    }
    assertThat(lines(bob).last()).hasText("the backup failed");
    assertThat(owner.locator(".admin .entries li")).hasCount(1);
    demo.repair();
  }

  private void keepMessagesForAYear() {
    open(owner, "Retention");
    assertThat(owner.locator(".secret")).hasCount(0);
    choose(owner, "Keep messages", "number");
    awaitSaved();
    owner.goBack();
    assertThat(owner.locator(".sheet h2")).hasText("Webhooks");
    owner.goForward();
    owner.reload();
    assertThat(owner.getByLabel("days (Keep messages)")).hasValue("365");
    picture("5-retention");
  }

  private void renewBot() {
    open(owner, "Bots");
    press(owner, "New bot");
    owner.locator("dialog").getByLabel("Name").fill("deployer");
    press(owner, "Create bot");
    String first = secret();
    press(owner, "Done");
    owner.evaluate("location.hash = '#admin/people/ann'");
    assertThat(owner.getByText("Posts in #news.")).isVisible();
    owner.getByText("Posts in #news.").scrollIntoViewIfNeeded();
    picture("5-holdings");
    press(owner, "Take over deployer");
    press(owner, "Renew");
    Assertions.assertThat(secret()).isNotEqualTo(first);
    open(owner, "Bots");
    press(owner, "Renew deployer");
    press(owner, "Renew");
    String second = secret();
    Assertions.assertThat(second).isNotEqualTo(first);
    try (JsonClient http = new JsonClient()) {
      URI me = demo.leader().url().resolve("/v1/accounts/me");
      Assertions.assertThat(http.get(me, second).path("name").asText()).isEqualTo("deployer");
    }
  }

  private void deactivateAndUndo(Page bob) {
    open(owner, "People");
    owner.getByLabel("Find a person").fill("bo");
    assertThat(owner.locator(".admin .entries li")).hasCount(1);
    open(owner, "bob");
    assertThat(owner.locator(".admin").getByText("Sign out")).isVisible();
    press(owner, "Deactivate …");
    press(owner, "Deactivate");
    assertThat(owner.locator(".person")).containsText("deactivated");
    assertThat(bob.locator("nav .me")).containsText("signed out");
    assertThat(owner.getByText("Nothing has access on behalf of bob.")).isVisible();
    picture("6-deactivated");
    press(owner, "Reactivate");
    assertThat(owner.locator(".person")).not().containsText("deactivated");

    choose(owner, "Role", "owner");
    assertThat(owner.locator("dialog h2")).hasText("Make bob an owner of this chat?");
    owner.keyboard().press("Escape");
    choose(owner, "Role", "moderator");
    assertThat(owner.locator(".person .tag")).hasText("moderator");
  }

  private void readAuditLog() {
    open(owner, "Audit log");
    assertThat(owner.locator(".audited .about"))
        .containsText(
            new String[] {
              "ann made bob a moderator",
              "ann reactivated bob",
              "ann deactivated bob",
              "ann let the chat keep messages for 365 days",
              "ann created the webhook alerts for #news",
              "ann let only some post in #news",
              "ann made #news a default room",
              "bob registered (invited by ann)",
              "ann created an invitation for 60 people"
            });
    picture("7-audit");
  }

  private void shareLinkWithModerator() {
    Page bob = demo.browser.visit(URI.create(owner.url()));
    assertThat(bob.locator("dialog h2")).hasText("Sign in");
    bob.getByLabel("Account").fill("bob");
    bob.getByLabel("Password").fill(DemoInBrowser.PASSWORD);
    bob.keyboard().press("Enter");
    assertThat(bob.locator(".audited").first()).containsText("ann made bob a moderator");
    assertThat(bob.locator(".places")).containsText("Webhooks");
    assertThat(bob.locator(".places")).not().containsText("Policy");
    press(bob, "Back to the chat");
    assertThat(bob.locator("#line")).isVisible();
  }

  private void awaitSaved() {
    assertThat(owner.locator(".setting [role=status]").getByText("Saved")).isVisible();
  }

  private String secret() {
    return owner.locator(".secret code").first().innerText();
  }

  private void picture(String name) {
    Assertions.assertThat(WebBrowser.accessibilityProblems(owner)).isEmpty();
    Screenshots.takeIfWanted(owner, PICTURES.resolve(name + ".png"));
  }
}
