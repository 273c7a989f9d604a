package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.Company.GENERAL;
import static dchat.client.browser.Company.ON_CALL;
import static dchat.client.browser.Company.OWNER;
import static dchat.client.browser.Company.SUPPORT;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dchat.client.fake.WebBrowser;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Olivia sets paging up on her phone, and Omar answers on his laptop. */
final class PagingWithClicks {
  private static final Path PICTURES = Path.of("target", "paging");
  private static final String PAGES = "Group to page for its messages and its alarm";
  private static final String INTERVAL = "Expect a sign of life";

  private final Company company;
  private final WebBrowser browser;
  private final BrowserDevice olivia;
  private final BrowserDevice omar;

  PagingWithClicks(Company company, WebBrowser browser) {
    this.company = company;
    this.browser = browser;
    olivia = signedIn(OWNER, size(390, 844).setHasTouch(true).setIsMobile(true));
    omar = signedIn(ON_CALL, size(1280, 800));
  }

  void play() {
    aNewIntervalKeepsTheSecondGroup();
    aLateTakeLeavesAnotherGroupsPage();
    aSilentWebhookPagesUntilItIsHeard();
    aGroupInUseStays();
    dialogsSayWhatAnActionStops();
    theWebhookStopsPaging();
    aCallInAnUnfollowedThreadIsReadThere();
    aLimitedAccountGetsNoButton();
  }

  private void aNewIntervalKeepsTheSecondGroup() {
    olivia.say("/group paging oncall every 1h");
    assertThat(olivia.page().getByText("repeats every 1 hour")).containsText("calls @backup too");
  }

  private void aLateTakeLeavesAnotherGroupsPage() {
    company.send("PUT", "/v1/groups/dba", OWNER, Map.of("members", List.of(SUPPORT)));
    company.send("PUT", "/v1/groups/dba/paging", OWNER, Map.of("every", 3600));
    company.send("PUT", GENERAL + "/dba", OWNER, Map.of("text", "@dba the replica lags"));
    olivia.say("@oncall checkout is down");
    assertThat(olivia.page().getByText("This pages @oncall")).containsText("It calls " + ON_CALL);
    // The mark fades in, and has too little contrast meanwhile.
    assertThat(olivia.page().locator(".outgoing .mark")).hasCSS("opacity", "1");
    picture(olivia, "question");
    press(olivia.page(), "Send anyway");
    assertThat(bar()).containsText("checkout is down");
    omar.say("/pages");
    assertThat(omar.page().locator(".page-list")).containsText("the replica lags");
    picture(omar, "panel");

    take(SUPPORT, openPages().getFirst());
    assertThat(bar()).hasCount(0);
    omar.say("/take");
    assertThat(omar.page().getByText("Maya Chen has taken the last one")).isVisible();
    assertThat(openPages()).map(page -> page.at("/message/id").asText()).containsExactly("dba");
  }

  private void aSilentWebhookPagesUntilItIsHeard() {
    Page admin = admin("webhooks");
    press(admin, "New webhook");
    admin.getByLabel("Name, shown as").fill("nightly");
    assertThat(admin.locator("dialog")).containsText("Only an empty request counts");
    admin.getByLabel(PAGES).selectOption("oncall");
    admin.getByLabel(INTERVAL).fill("5s");
    press(admin, "Create webhook");
    assertThat(admin.locator("dialog .problem")).containsText("10");
    picture(olivia, "new-webhook");
    admin.getByLabel(INTERVAL).fill("10s");
    press(admin, "Create webhook");
    assertThat(admin.locator(".secret")).containsText("curl -fsS -X POST");
    URI url = URI.create(admin.locator(".secret code").first().innerText());
    picture(olivia, "secret");
    press(admin, "Done");

    assertThat(bar()).containsText("nightly");
    assertThat(admin.locator(".entries .tag")).hasText("silent");
    assertThat(admin.locator(".entries")).containsText("none has come yet");
    picture(olivia, "silent");
    picture(omar, "alarm");
    press(admin, "Change nightly");
    admin.getByLabel(INTERVAL).fill("25h");
    press(admin, "Save");
    assertThat(admin.locator(".entries")).containsText("every 25 hours");
    company.http.post(url, "");
    assertThat(admin.locator(".entries")).containsText("the last came");
    assertThat(admin.locator(".entries .tag")).hasCount(0);
    assertThat(bar()).hasCount(0);
  }

  private void aGroupInUseStays() {
    Page admin = admin("groups");
    press(admin, "Paging of @oncall");
    press(admin, "Turn paging off");
    assertThat(admin.locator("dialog .problem")).containsText("nightly");
    picture(olivia, "paging-in-use");
    press(admin, "Cancel");
    press(admin, "Edit @backup");
    press(admin, "Delete group …");
    press(admin, "Delete");
    assertThat(admin.locator("dialog .problem")).containsText("oncall");
    press(admin, "Cancel");
  }

  private void dialogsSayWhatAnActionStops() {
    company.send("PUT", "/v1/accounts/" + SUPPORT + "/role", OWNER, Map.of("role", "moderator"));
    company.send(
        "POST", "/v1/hooks", SUPPORT, Map.of("name", "shop", "room", "general", "pages", "oncall"));
    Locator said = olivia.page().locator("dialog .consequences");

    Page admin = admin("people/" + ON_CALL);
    for (String action : List.of("Deactivate", "Limit")) {
      press(admin, action + " …");
      assertThat(said).containsText(ON_CALL + " is the only person on call in @oncall");
      picture(olivia, action);
      press(admin, "Cancel");
    }

    olivia.page().navigate(company.working().resolve("/#/general").toString());
    olivia.say("/ban " + SUPPORT + " 1h");
    assertThat(said).containsText("The webhook shop, which pages @oncall, stops");
    picture(olivia, "ban");
    press(admin, "Cancel");

    admin("bans");
    press(admin, "Ban or mute …");
    admin.getByLabel("Account, ~guest").fill(SUPPORT);
    admin.keyboard().press("Enter");
    assertThat(said).containsText("The webhook shop");
    assertThat(get("/v1/restrictions", OWNER).path("restrictions")).isEmpty();
    picture(olivia, "mute");
    press(admin, "Apply");
    assertThat(admin.locator(".entries")).containsText(SUPPORT + " is muted");
    press(admin, "Lift");
    assertThat(admin.getByText("Nobody is banned or muted")).isVisible();

    // Her webhook has stopped, so there is nothing left to say.
    press(admin, "Ban or mute …");
    admin.getByLabel("Account, ~guest").fill(SUPPORT);
    press(admin, "Apply");
    press(admin, "Lift");
    company.send("DELETE", "/v1/hooks/shop", OWNER, Map.of());
  }

  private void theWebhookStopsPaging() {
    Page admin = admin("webhooks");
    press(admin, "Change nightly");
    assertThat(admin.getByLabel(PAGES)).hasValue("oncall");
    assertThat(admin.getByLabel(INTERVAL)).hasValue("25 hours");
    admin.getByLabel(PAGES).selectOption("");
    admin.getByLabel(INTERVAL).clear();
    press(admin, "Save");
    assertThat(admin.locator(".entries")).containsText("Posts in #general. Added by");
  }

  private void aCallInAnUnfollowedThreadIsReadThere() {
    URI alert = URI.create(company.addWebhook("alerts", "general").getFirst() + "?thread_key=db");
    company.http.post(alert, "db is slow");
    company.http.post(alert, "@oncall db is down");
    assertThat(bar()).containsText("db is down");
    assertThat(unreadItems()).contains("db is down");

    bar().locator(".about").click();
    assertThat(omar.page().locator(".thread-page")).containsText("Paging");
    eventually(
        TIMEOUT,
        () -> {
          omar.page().keyboard().press("Shift");
          assertThat(unreadItems()).doesNotContain("db is down");
        });
    picture(omar, "thread");
    assertThat(get("/v1/threads", ON_CALL).toString()).doesNotContain("db is slow");
    omar.reply("/take");
    assertThat(omar.page().locator(".thread-page")).containsText("Taken by Omar");
    omar.closeThread();
  }

  private void aLimitedAccountGetsNoButton() {
    Locator othersPage = omar.page().locator("[data-pane=main] [data-id=dba] .with-page");
    assertThat(othersPage.locator(".take")).hasCount(1);
    company.send(
        "PUT", "/v1/accounts/" + ON_CALL + "/limited", OWNER, Map.of("rooms", List.of("general")));
    assertThat(omar.page().getByText("Your account is now limited")).isVisible();
    assertThat(othersPage).containsText("Paging");
    assertThat(othersPage.locator(".take")).hasCount(0);

    othersPage.locator(".replies").click();
    assertThat(omar.page().locator(".thread-page")).containsText("Paging");
    omar.reply("/take");
    assertThat(omar.page().getByText("a limited account only if it is on call")).isVisible();
    omar.closeThread();

    company.send("PUT", GENERAL + "/own", OWNER, Map.of("text", "@oncall the shop is down"));
    bar().locator(".take").click();
    assertThat(omar.page().getByText("You have taken the page")).isVisible();
  }

  private static Browser.NewContextOptions size(int width, int height) {
    return new Browser.NewContextOptions().setViewportSize(width, height);
  }

  private BrowserDevice signedIn(String user, Browser.NewContextOptions options) {
    var device =
        new BrowserDevice(user, browser.visit(company.working().resolve("/#/general"), options));
    device.signIn();
    DemoInBrowser.awaitSignedIn(device.page());
    return device;
  }

  private Page admin(String place) {
    olivia.page().navigate(company.working().resolve("/#admin/" + place).toString());
    return olivia.page();
  }

  private Locator bar() {
    return omar.page().locator(".page-bar");
  }

  private JsonNode get(String path, String user) {
    return company.get(company.leader().url(), path, user);
  }

  private List<JsonNode> openPages() {
    return get("/v1/pages", OWNER).path("pages").valueStream().toList();
  }

  private String unreadItems() {
    return get("/v1/activity?unread=true", ON_CALL).toString();
  }

  private void take(String user, JsonNode page) {
    company.send("POST", "/v1/pages/take", user, Map.of("pages", List.of(page.required("id"))));
  }

  private static void picture(BrowserDevice device, String name) {
    // The checker takes the links that a phone's menu has scrolled away for skip links.
    assertThat(WebBrowser.accessibilityProblems(device.page()))
        .allMatch(problem -> problem.startsWith("skip-link"));
    Screenshots.takeIfWanted(device.page(), PICTURES.resolve(name + ".png"));
  }
}
