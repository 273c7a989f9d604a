package dchat.client.browser;

import static dchat.client.browser.Company.ON_CALL;
import static dchat.client.browser.Company.OWNER;
import static dchat.client.browser.Company.SUPPORT;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dchat.client.browser.Device.Root;
import dchat.client.demo.DemoNode;
import dchat.client.fake.Tmux;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * An incident in a company of 60. Alertmanager fires, and three people work in two threads while
 * the leader is killed twice: Omar on a laptop, Maya on a phone and Olivia in a terminal. At night,
 * Maya's phone loses its network. Pictures are written to {@code target/incident}.
 */
@Tag("extended")
@Tag("scenarios")
class BrowserIncidentIT {
  private static final Path PICTURES = Path.of("target", "incident");
  private static final String ROOM = "incidents";
  private static final String MESSAGES = "/v1/rooms/" + ROOM + "/messages";
  private static final String SENDER = "alertmanager";
  private static final String QUESTION = "Three customers can't pay. What may I tell them?";

  private static final String NIGHT_ALERT = "🔴 PaymentsFailing: 12 % of payments fail in eu-west";
  private static final String MISTAKE = "The password of the dashboard is hunter2";

  /** Returns the number that the service worker has put on the app's icon. */
  private static final String BADGE =
      "async () => (await (await caches.match('/badge'))?.json())?.count";

  /** What each thread should contain, as the author and the first line. */
  private final Map<Root, List<String>> written = new HashMap<>();

  /** Stays after a failure, because it has the logs of the nodes and of Alertmanager. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private Company company;
  private Alertmanager alertmanager;
  private BrowserDevice omar;
  private BrowserDevice maya;
  private TerminalDevice olivia;
  private Root alert;
  private Root question;

  @BeforeAll
  static void prepare() throws IOException {
    Optional<String> missing = WebBrowser.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    assumeTrue(Tmux.isInstalled(), "tmux is not installed");
    assumeTrue(Alertmanager.program().isPresent(), "Alertmanager is not installed");
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT.toMillis());
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    Files.createDirectories(PICTURES);
  }

  @Test
  void every_reply_is_in_its_thread_once_and_every_counter_is_right() throws Exception {
    try (Company started = new Company(folder)) {
      company = started;
      company.start();
      company.fill();
      try (Alertmanager sender =
              new Alertmanager(folder, company.addWebhook(SENDER, ROOM), company.http);
          TerminalDevice terminal = TerminalDevice.start(OWNER, folder, company.urls());
          WebBrowser browser = new WebBrowser()) {
        alertmanager = sender;
        olivia = terminal;
        play(browser);
      }
    }
  }

  private void play(WebBrowser browser) throws Exception {
    // Their pages come from the node that dies first.
    URI room = company.leader().url().resolve("/#/" + ROOM);
    omar = new BrowserDevice(ON_CALL, browser.visit(room, size(1440, 900)));
    maya =
        new BrowserDevice(
            SUPPORT, browser.visit(room, size(390, 844).setHasTouch(true).setIsMobile(true)));
    try {
      omar.signIn();
      maya.signIn();
      olivia.signIn(ROOM);
      twoThreadsBegin();
      theOutageSpreadsWhileTheLeaderIsDead();
      theAlertResolvesWhileTheNextLeaderIsDead();
      countersAreRight();
      everybodyCatchesUp();
      aNightOnCall(browser);
      assertThat(browser.errors()).isEmpty();
    } catch (AssertionError | RuntimeException e) {
      pictures("failed");
      throw e;
    }
  }

  private static Browser.NewContextOptions size(int width, int height) {
    return new Browser.NewContextOptions().setViewportSize(width, height);
  }

  private void twoThreadsBegin() throws IOException {
    alertmanager.fire("checkout-1");
    alert = root(firing("checkout-1"));
    everybody().forEach(device -> device.showsSummary(alert, "Firing", 0, false));
    maya.say(QUESTION);
    question = root(QUESTION);
    pictures("1-firing");

    omar.open(alert);
    reply(omar, alert, "Looking. It began with the deploy at noon.");
    olivia.open(alert);
    reply(olivia, alert, "Do you need the database team?");
    maya.start(question);
    reply(maya, question, "Acme is on the phone now.");
    awaitStored();
  }

  private void theOutageSpreadsWhileTheLeaderIsDead() throws Exception {
    DemoNode leader = company.killLeader();
    reply(olivia, alert, "Priya could join in five minutes.");
    reply(maya, question, "Globex and Initech, too.");
    reply(omar, alert, "Not yet. The connection pool is full.");
    alertmanager.fire("checkout-2");
    written.get(alert).add(SENDER + ": " + firing("checkout-2"));
    pictures("2-leader-killed");
    leader.start();
    awaitStored();
    omar.showsReplies(firstLines(alert));
    olivia.showsReplies(firstLines(alert));
    maya.showsReplies(firstLines(question));

    maya.open(alert);
    reply(maya, alert, "Refunds fail as well.");
    reply(omar, alert, "Rolling back to 2.41.");
    awaitStored();
    everybodyReads(alert);
    pictures("3-at-work");
    everybody().forEach(device -> device.open(question));
    company.awaitReady();
  }

  private void theAlertResolvesWhileTheNextLeaderIsDead() throws Exception {
    DemoNode leader = company.killLeader();
    reply(olivia, question, "Say that no card was charged twice.");
    reply(omar, question, "The rollback is running.");
    reply(maya, question, "Thanks, the status page has it.");
    alertmanager.resolve("checkout-2");
    written.get(alert).add(SENDER + ": " + firing("checkout-1"));
    leader.start();
    awaitStored();
    omar.showsSummary(alert, "Firing", written.get(alert).size(), true);
    everybodyReads(question);

    company.awaitReady();
    alertmanager.resolve("checkout-1");
    written.get(alert).add(SENDER + ": 🟢 resolved: " + title("checkout-1"));
    alertmanager.awaitAllDelivered();
    maya.closeThread();
    olivia.closeThread();
    omar.open(alert);
    reply(omar, alert, "@olivia.berg it is over. Postmortem on Monday.");
    awaitStored();
  }

  /** Maya and Olivia have missed two messages of Alertmanager and Omar's last one. */
  private void countersAreRight() throws IOException {
    for (URI node : company.urls()) {
      eventually(
          TIMEOUT,
          () -> {
            assertSummary(node, alert, "resolved");
            assertSummary(node, question, "");
            assertUnread(node, ON_CALL, 0);
            assertUnread(node, SUPPORT, 1, alert.id() + ": 3 unread, 0 mentions");
            assertUnread(node, OWNER, 1, alert.id() + ": 3 unread, 1 mentions");
            // The second instance was news.
            assertThat(room(node).filter(message -> message.has("thread")).map(this::firstLine))
                .containsExactly(firing("checkout-2"));
          });
    }
    List<String> onlyInThreads =
        Stream.concat(firstLines(alert).stream(), firstLines(question).stream())
            .filter(line -> !line.startsWith("🔴"))
            .toList();
    for (Device device : everybody()) {
      boolean isBehind = device != omar;
      device.showsSummary(alert, "Resolved", written.get(alert).size(), isBehind);
      device.showsSummary(question, "", written.get(question).size(), false);
      device.showsStateOnReply("Resolved");
      device.showsUnread(isBehind ? 1 : 0, isBehind ? 1 : 0);
      device.showsRoom(List.of(QUESTION), onlyInThreads);
    }
    pictures("4-resolved");
  }

  private void everybodyCatchesUp() throws IOException {
    maya.open(alert);
    olivia.open(alert);
    everybodyReads(alert);
    for (Device device : everybody()) {
      device.showsUnread(0, 0);
      for (URI node : company.urls()) {
        eventually(TIMEOUT, () -> assertUnread(node, device.user(), 0));
      }
    }
    pictures("5-read");
  }

  /** Maya answers an alert, loses the network, reloads, and goes on with the offline copy. */
  private void aNightOnCall(WebBrowser browser) throws Exception {
    Page phone = maya.page();
    maya.closeThread();
    omar.closeThread();
    omar.say(MISTAKE);
    Root mistake = root(MISTAKE);
    written.remove(mistake);
    URI hook = company.addWebhook("monitor", ROOM).getFirst();
    company.http.post(URI.create(hook + "?thread_key=payments&state=firing"), NIGHT_ALERT);
    Root night = root(NIGHT_ALERT);
    maya.showsSummary(night, "Firing", 0, false);
    maya.picture(PICTURES.resolve("night-1-alert"));

    omar.open(night);
    reply(omar, night, "@" + SUPPORT + " are customers affected?");
    awaitStored();
    eventually(TIMEOUT, () -> assertThat(phone.evaluate(BADGE)).isEqualTo(1));
    maya.open(night);
    maya.showsReplies(firstLines(night));
    eventually(TIMEOUT, () -> assertThat(phone.evaluate(BADGE)).isEqualTo(0));
    maya.picture(PICTURES.resolve("night-2-thread"));

    maya.typeReply("Two so far:", "- Acme, since 02:10", "- Globex, only refunds");
    maya.picture(PICTURES.resolve("night-3-several-lines"));
    maya.sendReply();
    written.get(night).add(SUPPORT + ": Two so far:");
    awaitStored();
    maya.showsReplies(firstLines(night));
    eventually(TIMEOUT, () -> assertThat(maya.stored()).contains("only refunds", MISTAKE));

    phone.evaluate("async () => Boolean(await navigator.serviceWorker.ready)");
    phone.context().setOffline(true);
    reply(maya, night, "Going into the tunnel.");
    Locator note = phone.locator(".trouble:visible");
    PlaywrightAssertions.assertThat(note).containsText("Offline.");
    maya.picture(PICTURES.resolve("night-4-no-network"));

    phone.reload();
    PlaywrightAssertions.assertThat(note).containsText("Offline. You see messages as of");
    PlaywrightAssertions.assertThat(phone.locator(".thread .lines")).containsText("only refunds");
    PlaywrightAssertions.assertThat(phone.locator(".thread .follow")).hasText("Following");
    reply(maya, night, "Still here. I will call Acme.");
    PlaywrightAssertions.assertThat(phone.locator(".thread .outgoing")).hasCount(2);
    maya.picture(PICTURES.resolve("night-5-reloaded"));
    phone.locator(".thread .close").tap();
    maya.showsRoom(List.of(MISTAKE, NIGHT_ALERT), List.of("Two so far:"));
    maya.picture(PICTURES.resolve("night-6-room-offline"));
    DemoInBrowser.tapAnew(phone.locator(".top .menu"));
    PlaywrightAssertions.assertThat(phone.locator("nav li").first()).isInViewport();
    maya.picture(PICTURES.resolve("night-7-rooms-offline"));
    phone.locator("nav li button[aria-current]").tap();

    company.send("DELETE", MESSAGES + "/" + mistake.id(), ON_CALL, Map.of());
    phone.context().setOffline(false);
    awaitStored();
    PlaywrightAssertions.assertThat(note).hasCount(0);
    maya.open(night);
    maya.showsReplies(firstLines(night));
    eventually(
        TIMEOUT, () -> assertThat(maya.stored()).contains("call Acme").doesNotContain(MISTAKE));
    maya.picture(PICTURES.resolve("night-8-online-again"));

    Page tab = browser.another(phone.context(), URI.create(phone.url()).resolve("/"));
    tab.locator(".top .menu").tap();
    tab.locator("nav .me").tap();
    tab.locator("dialog")
        .getByText("Sign out", new Locator.GetByTextOptions().setExact(true))
        .last()
        .tap();
    PlaywrightAssertions.assertThat(phone.locator("nav .me")).hasText("Sign in");
    eventually(TIMEOUT, () -> assertThat(maya.stored()).doesNotContain("only refunds"));
  }

  private List<Device> everybody() {
    return List.of(omar, maya, olivia);
  }

  private static String title(String instance) {
    return Alertmanager.ALERT + ": p99 of " + instance + " is 4 s";
  }

  private static String firing(String instance) {
    return "🔴 " + title(instance);
  }

  private Root root(String firstLine) {
    JsonNode message =
        found(
            TIMEOUT,
            () ->
                room(company.working()).filter(one -> firstLine(one).equals(firstLine)).findAny());
    var root = new Root(message.required("id").asText(), message.required("index").asLong());
    written.put(root, new ArrayList<>());
    return root;
  }

  private void reply(Device device, Root root, String text) {
    device.reply(text);
    written.get(root).add(device.user() + ": " + text);
  }

  /** Waits until a node has all that was written, each reply once and in its thread. */
  private void awaitStored() {
    written.keySet().forEach(root -> eventually(TIMEOUT, () -> replies(company.working(), root)));
  }

  /** Returns the replies that a node has, and requires that they are those that were written. */
  private List<JsonNode> replies(URI node, Root root) {
    List<JsonNode> replies = messages(node, "/" + root.id() + "/replies").toList();
    assertThat(replies)
        .map(reply -> reply.path("user").asText() + ": " + firstLine(reply))
        .containsExactlyInAnyOrderElementsOf(written.get(root));
    return replies;
  }

  private List<String> firstLines(Root root) {
    return replies(company.working(), root).stream().map(this::firstLine).toList();
  }

  /** All have the thread open, see the same replies, and have reported that they have read them. */
  private void everybodyReads(Root root) {
    List<String> replies = firstLines(root);
    everybody().forEach(device -> device.showsReplies(replies));
    for (Device device : everybody()) {
      eventually(
          TIMEOUT,
          () ->
              assertThat(unread(company.working(), device.user()).path("threads"))
                  .as(device.user())
                  .noneMatch(thread -> thread.path("root").asLong() == root.index()));
    }
  }

  private void assertSummary(URI node, Root root, String state) {
    List<JsonNode> replies = replies(node, root);
    JsonNode summary =
        room(node)
            .filter(one -> one.path("index").asLong() == root.index())
            .findAny()
            .orElseThrow();
    assertThat(summary.path("state").asText()).isEqualTo(state);
    assertThat(summary.path("replies").asInt()).isEqualTo(replies.size());
    assertThat(summary.path("lastReply")).isEqualTo(replies.getLast().path("index"));
    assertThat(summary.path("repliedBy"))
        .map(JsonNode::asText)
        .containsExactlyElementsOf(
            replies.reversed().stream()
                .map(reply -> reply.path("user").asText())
                .map(name -> name.equals(SENDER) ? "~" + name : name)
                .distinct()
                .toList());
  }

  private void assertUnread(URI node, String user, int activity, String... threads) {
    JsonNode unread = unread(node, user);
    assertThat(unread.path("threads"))
        .as(user)
        .map(
            thread ->
                "%s: %s unread, %s mentions"
                    .formatted(
                        thread.path("id").asText(), thread.path("unread"), thread.path("mentions")))
        .containsExactly(threads);
    assertThat(unread.required("activity").asInt()).as(user).isEqualTo(activity);
    assertThat(unread.path("rooms"))
        .filteredOn(room -> room.path("room").asText().equals(ROOM))
        .as(user)
        .singleElement()
        .matches(room -> room.path("unread").asInt() == 0 && room.path("mentions").asInt() == 0);
  }

  private JsonNode unread(URI node, String user) {
    return company.get(node, "/v1/unread?scope=joined", user);
  }

  private Stream<JsonNode> room(URI node) {
    return messages(node, "?threads=collapsed");
  }

  private Stream<JsonNode> messages(URI node, String rest) {
    return company.get(node, MESSAGES + rest, OWNER).path("messages").valueStream();
  }

  private String firstLine(JsonNode message) {
    return message.path("text").asText().lines().findFirst().orElse("");
  }

  private void pictures(String name) throws IOException {
    omar.picture(PICTURES.resolve(name + "-laptop"));
    maya.picture(PICTURES.resolve(name + "-phone"));
    olivia.picture(PICTURES.resolve(name + "-terminal"));
  }
}
