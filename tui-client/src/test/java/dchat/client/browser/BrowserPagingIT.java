package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.Company.ON_CALL;
import static dchat.client.browser.Company.OWNER;
import static dchat.client.browser.Company.PAGING_INTERVAL;
import static dchat.client.browser.Company.timeOf;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import dchat.client.demo.DemoNode;
import dchat.client.fake.FakePushService;
import dchat.client.fake.RealNodes;
import dchat.client.fake.WebBrowser;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Omar is on call in a browser, and Olivia sets paging up in hers. */
@Tag("extended")
@Tag("scenarios")
class BrowserPagingIT {
  private static final String DEVICE = "laptop";

  /** Stays after a failure, because it has the logs of the nodes and of Alertmanager. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private Company company;
  private FakePushService push;
  private URI chat;

  @BeforeAll
  static void prepare() {
    Optional<String> missing = WebBrowser.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT.toMillis());
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
  }

  /** Alertmanager pages Omar, who has closed the chat. */
  @Test
  void a_round_comes_once_although_the_leader_dies_and_none_comes_after_the_answer()
      throws Exception {
    assumeTrue(Alertmanager.program().isPresent(), "Alertmanager is not installed");
    try (var service = new FakePushService();
        var started = new Company(folder, options(service))) {
      push = service;
      company = started;
      company.start();
      company.setUpPaging();
      try (var alertmanager =
              new Alertmanager(folder, company.addWebhook("alerts", "general"), company.http);
          var browser = new WebBrowser()) {
        play(alertmanager, browser);
        assertThat(browser.errors()).isEmpty();
      }
    }
  }

  @Test
  void paging_is_set_up_and_answered_with_clicks() throws Exception {
    try (var started = new Company(folder);
        var browser = new WebBrowser()) {
      company = started;
      company.start();
      company.setUpPaging();
      new PagingWithClicks(company, browser).play();
      assertThat(browser.errors()).isEmpty();
    }
  }

  /** Omar's phone has lost its session to his laptop, in a chat that guests can't read. */
  @Test
  void a_phone_without_a_session_rings_and_opens_the_page_after_the_sign_in() throws Exception {
    try (var service = new FakePushService();
        var started = new Company(folder, options(service));
        var browser = new WebBrowser()) {
      push = service;
      company = started;
      company.start();
      company.setUpPaging();
      chat = company.working();
      Page elsewhere = subscribeAndLeave(browser);
      company.send("PATCH", "/v1/policy", OWNER, Map.of("sessions", "one", "guests", "deny"));
      Map<String, Object> laptop =
          Map.of("name", ON_CALL, "password", DemoInBrowser.PASSWORD, "takeover", true);
      company.send("POST", "/v1/session", "", laptop);
      company.send("PATCH", "/v1/policy", OWNER, Map.of("sessions", "many"));
      checkDevices(browser.visit(chat));

      company.send("PUT", Company.GENERAL + "/down", OWNER, Map.of("text", "@oncall db is down"));
      push.deliver(DEVICE, elsewhere, chat);
      eventually(
          TIMEOUT,
          () -> assertThat(shown(elsewhere)).isEqualTo("You are being paged. Sign in to DChat."));
      Page page =
          browser.another(elsewhere.context(), chat.resolve(FakePushService.tap(elsewhere, chat)));
      assertThat(page.getByLabel("Account")).hasValue(ON_CALL);
      page.getByLabel("Password").fill(DemoInBrowser.PASSWORD);
      page.keyboard().press("Enter");
      assertThat(page.locator(".thread")).containsText("db is down");
      page.locator(".thread-page .take").click();
      assertThat(page.locator(".thread-page")).containsText("Taken by Omar");

      page.locator("nav .me").click();
      assertThat(page.locator("dialog")).containsText("this device");
      assertThat(page.locator("dialog")).not().containsText("still gets pages");
    }
  }

  private static void checkDevices(Page laptop) {
    laptop.getByLabel("Account").fill(ON_CALL);
    laptop.getByLabel("Password").fill(DemoInBrowser.PASSWORD);
    laptop.keyboard().press("Enter");
    assertThat(laptop.locator("dialog")).hasCount(0);
    laptop.locator("nav .me").click();
    assertThat(laptop.locator("dialog")).containsText("still gets pages");
    laptop.getByText("Change password").click();
    assertThat(laptop.locator("dialog")).containsText("sign in there again: browser on");
    laptop.context().close();
  }

  private static List<String> options(FakePushService service) {
    List<String> options = new ArrayList<>(RealNodes.NO_STRAY_ELECTIONS);
    options.add("-Ddchat.http.push.allowed-services.0=" + service.address());
    return options;
  }

  private void play(Alertmanager alertmanager, WebBrowser browser) throws Exception {
    DemoNode leader = company.leader();
    chat = company.urls().stream().filter(url -> !url.equals(leader.url())).findAny().orElseThrow();
    Page elsewhere = subscribeAndLeave(browser);

    alertmanager.annotate("team", "@oncall");
    alertmanager.fire("checkout-1");
    JsonNode alert = company.awaitPage();
    assertThat(pushed(elsewhere, alert)).contains("\"page\":", Alertmanager.ALERT);

    Company.waitUntil(timeOf(alert).plus(PAGING_INTERVAL));
    company.kill(leader);
    JsonNode round = found(TIMEOUT, () -> company.rounds(chat, alert).stream().findFirst());
    String call = pushed(elsewhere, round);
    assertThat(call).contains("\"round\":true", Alertmanager.ALERT);
    FakePushService.handOver(call, elsewhere, chat);
    eventually(TIMEOUT, () -> assertThat(shown(elsewhere)).contains(Alertmanager.ALERT));

    Page page = browser.another(elsewhere.context(), chat.resolve("/#/general"));
    page.getByRole(
            AriaRole.BUTTON, new Page.GetByRoleOptions().setName(Pattern.compile("I.m on it")))
        .first()
        .click();
    assertThat(page.getByText("Taken by Omar").first()).isVisible();
    List<JsonNode> rounds = company.rounds(chat, alert);

    leader.start();
    company.awaitReady();
    awaitRoundOfLaterPage();
    for (URI node : company.urls()) {
      assertThat(company.rounds(node, alert))
          .map(Company::timeOf)
          .isEqualTo(rounds.stream().map(Company::timeOf).toList());
    }
    // A slow machine may need several rounds for the click. A repeated one wouldn't wait its turn.
    JsonNode previous = alert;
    for (JsonNode next : rounds) {
      assertThat(timeOf(next)).isAfterOrEqualTo(timeOf(previous).plus(PAGING_INTERVAL));
      previous = next;
    }
  }

  /** Returns a tab of Omar's browser that isn't the chat. */
  private Page subscribeAndLeave(WebBrowser browser) {
    Page page = browser.visit(URI.create("about:blank"));
    push.serve(page.context(), DEVICE, chat);
    page.navigate(chat.toString());
    new BrowserDevice(ON_CALL, page).signIn();
    page.locator("nav .me").click();
    page.getByText("Notify me on this device").click();
    assertThat(page.locator("dialog")).containsText("This device notifies you");
    Page elsewhere = browser.another(page.context(), push.address());
    page.close();
    return elsewhere;
  }

  private String pushed(Page elsewhere, JsonNode message) {
    String id = message.required("id").toString();
    return found(
        TIMEOUT,
        () ->
            push.notifications(DEVICE, elsewhere).stream().filter(it -> it.contains(id)).findAny());
  }

  /** Chromium forgets a notification if it is asked before the notification has appeared. */
  private String shown(Page elsewhere) {
    return FakePushService.inWorker(
            elsewhere,
            chat,
            """
            (async () => {
              if (!(await caches.match('/', { cacheName: SHOWN }))) return '';
              await latest;
              return (await registration.getNotifications()).map(({ body }) => body).join();
            })()
            """)
        .getAsString();
  }

  /** By then, the timer would have continued the first page too. */
  private void awaitRoundOfLaterPage() {
    company.send("PUT", Company.GENERAL + "/drill", OWNER, Map.of("text", "@oncall a drill"));
    JsonNode drill = company.awaitPage();
    assertThat(drill.path("id").asText()).isEqualTo("drill");
    for (URI node : company.urls()) {
      eventually(TIMEOUT, () -> assertThat(company.rounds(node, drill)).isNotEmpty());
    }
  }
}
