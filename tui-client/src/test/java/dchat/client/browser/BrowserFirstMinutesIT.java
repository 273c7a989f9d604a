package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.demo.DemoNode;
import dchat.client.fake.FakePushService;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The first five minutes of two new colleagues, one with a phone and one with a laptop: from the
 * invitation to a mention that reaches them while the chat is closed. Pictures and a record are
 * written to {@code target/first-minutes}.
 */
@Tag("extended")
@Tag("scenarios")
class BrowserFirstMinutesIT {
  private static final Path RECORDS = Path.of("target", "first-minutes");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final List<String> record = new ArrayList<>();
  private final int port = NamedChat.freePorts();
  private final URI address = URI.create("http://127.0.0.1:" + port);
  @TempDir private Path folder;

  @BeforeAll
  static void prepare() throws IOException {
    Optional<String> missing = WebBrowser.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    PlaywrightAssertions.setDefaultAssertionTimeout(DemoInBrowser.TIMEOUT.toMillis());
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    Files.createDirectories(RECORDS);
  }

  @Test
  void new_colleagues_are_reached_although_the_chat_is_closed() throws Exception {
    try (FakePushService service = new FakePushService();
        ClusterClient client = new ClusterClient(ClientSettings.of(List.of(address)));
        WebBrowser browser = new WebBrowser()) {
      DemoNode server = server(service);
      try {
        server.start();
        eventually(TIMEOUT, () -> assertThat(client.isReady(address)).isTrue());
        Page olga = browser.visit(address);
        register(olga, "olga");
        say(olga, "Welcome! The lunch menu is in #general every morning.");
        String link = invitation(client);
        join(browser, service, olga, link, "nina", 390, 844);
        join(browser, service, olga, link, "leo", 1280, 800);
        assertThat(browser.errors()).isEmpty();
      } finally {
        server.kill();
        Files.write(RECORDS.resolve("record.txt"), record);
      }
    }
  }

  @Test
  void a_test_notification_shows_how_far_it_got() throws Exception {
    try (FakePushService service = new FakePushService();
        ClusterClient client = new ClusterClient(ClientSettings.of(List.of(address)));
        WebBrowser browser = new WebBrowser()) {
      DemoNode server = server(service);
      try {
        server.start();
        eventually(TIMEOUT, () -> assertThat(client.isReady(address)).isTrue());
        Page page = browser.visit(URI.create("about:blank"));
        service.serve(page.context(), "laptop", address);
        page.navigate(address.toString());
        register(page, "olga");
        page.locator("nav .me").click();
        sendTests(browser, service, page);
        replaceSubscription(service, page);
        assertThat(browser.errors()).isEmpty();
      } finally {
        server.kill();
      }
    }
  }

  /** The worker notices that the subscription is lost, and the open page replaces it. */
  private void replaceSubscription(FakePushService service, Page page) {
    page.evaluate(
        """
        () => {
          const { address, key, secret } = JSON.parse(JSON.parse(localStorage['dchat.push']).sent);
          const toJSON = () => ({ endpoint: `${address}-new`, keys: { p256dh: key, auth: secret } });
          PushManager.prototype.subscribe = async () => ({ toJSON });
        }
        """);
    FakePushService.inWorker(
        page,
        address,
        """
        new Promise((resolve) => {
          dispatchEvent(Object.assign(new Event('pushsubscriptionchange'), { waitUntil: resolve }));
        }).then(() => true)
        """);
    page.waitForCondition(
        () -> page.evaluate("localStorage['dchat.push']").toString().contains("laptop-new"));
    page.evaluate(
        """
        async () => void (await fetch('/v1/session/push/test', {
          method: 'POST',
          headers: { Authorization: `Bearer ${JSON.parse(localStorage.getItem('dchat.me')).token}` },
        }))
        """);
    assertThat(service.notifications("laptop-new", page)).hasSize(1);
  }

  private void sendTests(WebBrowser browser, FakePushService service, Page page) {
    Locator button = page.locator("dialog").getByText("Send a test notification");
    Locator result = page.locator("dialog .push-test");
    service.refuseNext("Bad &amp; <b token");
    button.click();
    assertThat(result).containsText("HTTP 403: Bad &amp; <b token");
    assertThat(page.locator("dialog")).containsText("This device notifies you");
    picture("test", "1-refused", page);
    page.setViewportSize(390, 844);
    picture("test", "2-refused-on-a-phone", page);

    button.click();
    assertThat(result).containsText("Waiting for it to arrive");
    Page elsewhere = browser.another(page.context(), service.address());
    page.bringToFront();
    service.deliver("laptop", elsewhere, address);
    assertThat(result).containsText("This device received the test");
    String shown =
        "registration.getNotifications().then((all) => all.map((one) => one.body).join())";
    assertThat(FakePushService.inWorker(elsewhere, address, shown).getAsString())
        .contains("test notification");
    picture("test", "3-received", page);
  }

  private DemoNode server(FakePushService service) throws IOException {
    List<String> command =
        new ArrayList<>(
            NamedChat.java(
                "-Xmx256m", "-Ddchat.http.push.allowed-services.0=" + service.address()));
    command.addAll(List.of("--id", "server", "--http-port", "" + port));
    command.addAll(List.of("--raft-port", "" + (port + 1)));
    command.addAll(List.of("--data", folder.resolve("data").toString()));
    return new DemoNode("server", address, command, folder.resolve("server.log"), words -> {});
  }

  private String invitation(ClusterClient client) {
    var wanted = JsonNodeFactory.instance.objectNode().put("uses", 5);
    Outcome<Reply> answer =
        client.request("POST", "/v1/invitations", Optional.of(wanted), TIMEOUT, progress -> {});
    assertThat(answer).isInstanceOf(Outcome.Done.class);
    return address + "/#invite=" + answer.answer().orElseThrow().body().path("code").asText();
  }

  private static void register(Page page, String name) {
    press(page, "sign in");
    DemoInBrowser.chooseNewAccount(page);
    page.getByLabel("Name").fill(name);
    page.getByLabel("Password, at").fill(DemoInBrowser.PASSWORD);
    page.keyboard().press("Enter");
    assertThat(page.locator("nav .me")).containsText("signed in");
  }

  private void join(
      WebBrowser browser,
      FakePushService service,
      Page olga,
      String link,
      String name,
      int width,
      int height) {
    boolean phone = width < 500;
    Page page =
        browser.visit(
            URI.create("about:blank"),
            new Browser.NewContextOptions()
                .setViewportSize(width, height)
                .setHasTouch(phone)
                .setIsMobile(phone));
    service.serve(page.context(), name, address);
    try {
      page.navigate(link);
      assertThat(page.getByLabel("Invitation")).not().hasValue("");
      picture(name, "1-invitation", page);
      page.getByLabel("Name").fill(name);
      page.getByLabel("Password, at").fill(DemoInBrowser.PASSWORD);
      picture(name, "2-name", page);
      press(page, "Create account");
      assertThat(page.locator("nav .me")).containsText("signed in");
      assertThat(lines(page).first()).containsText("Welcome!");
      picture(name, "3-first-screen", page);
      say(page, "Hello, I’m " + name + ". Today is my first day.");
      assertThat(lines(page).last()).containsText("first day");
      assertThat(page.locator(".outgoing")).hasCount(0);
      picture(name, "4-first-message", page);

      if (phone) {
        press(page, "Conversations");
      }
      page.locator("nav .me").click();
      picture(name, "5-account", page);
      turnOnNotifications(page);
      picture(name, "6-notifications-on", page);
      Page elsewhere = browser.another(page.context(), service.address());
      page.close();
      note(name + " has joined, and closes the chat");

      mention(service, olga, elsewhere, name);
      openNotification(browser, elsewhere, name);
    } catch (AssertionError | PlaywrightException e) {
      if (!page.isClosed()) {
        Screenshots.take(page, RECORDS.resolve(name + "-failed.png"));
      }
      throw e;
    }
  }

  /** People close the page as soon as it says that it is done, and it says what it has kept. */
  private static void turnOnNotifications(Page page) {
    List<Object> keptBeforeAnswers = new ArrayList<>();
    page.route(
        "**/v1/session/push",
        request -> {
          keptBeforeAnswers.add(page.evaluate("localStorage.getItem('dchat.push') ?? 'null'"));
          request.resume();
        });
    press(page, "Notify me on this device");
    assertThat(page.locator("dialog")).containsText("This device notifies you");
    assertThat(keptBeforeAnswers).startsWith("null", "null");
  }

  private void mention(FakePushService service, Page olga, Page elsewhere, String name) {
    say(olga, "@" + name + " lunch at noon? We meet at the front door.");
    assertThat(lines(olga).last()).containsText("front door");
    picture(name, "7-mentioned-by-olga", olga);
    for (int i = 1; i <= 30; i++) {
      say(olga, "Item " + i + " on the menu");
    }
    note("the node sends " + service.deliver(name, elsewhere, address));
  }

  /** Chromium without a window shows no notification to press, so the worker gets the event. */
  private void openNotification(WebBrowser browser, Page elsewhere, String name) {
    eventually(
        TIMEOUT,
        () ->
            assertThat(shownOn(elsewhere))
                .isEqualTo(
                    "olga in #general: @" + name + " lunch at noon? We meet at the front door."));
    note("the device shows " + shownOn(elsewhere));
    String opened = FakePushService.tap(elsewhere, address);
    Page page = browser.another(elsewhere.context(), address.resolve(opened));
    Locator mention =
        page.locator("[data-id]", new Page.LocatorOptions().setHasText("@" + name + " lunch"));
    assertThat(mention).containsClass("found");
    assertThat(mention).isInViewport();
    picture(name, "8-after-the-tap", page);
    note(name + " taps it, and sees the message");
    page.context().close();
  }

  /** Chromium forgets a notification if it is asked before the notification has appeared. */
  private String shownOn(Page elsewhere) {
    return FakePushService.inWorker(
            elsewhere,
            address,
            """
            (async () => {
              if (!(await caches.match('/', { cacheName: SHOWN }))) return '';
              await latest;
              return (await registration.getNotifications()).map(({ title, body }) => `${title}: ${body}`).join();
            })()
            """)
        .getAsString();
  }

  private void note(String words) {
    record.add(words);
  }

  private static void picture(String name, String moment, Page page) {
    Screenshots.takeIfWanted(page, RECORDS.resolve(name + "-" + moment + ".png"));
  }
}
