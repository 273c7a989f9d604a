package dchat.client.browser;

import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.ClusterStatus;
import dchat.client.demo.DemoCluster;
import dchat.client.demo.DemoCommands;
import dchat.client.demo.DemoControl;
import dchat.client.demo.DemoNode;
import dchat.client.fake.RealNodes;
import dchat.client.fake.WebBrowser;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A demo with real nodes, and a browser to use it. */
final class DemoInBrowser implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(120);
  static final String PASSWORD = "correct horse";

  final DemoCluster cluster;
  final ClusterClient client;
  final WebBrowser browser;
  private final DemoControl control;

  private DemoInBrowser(int size, Path data, List<String> options) throws Exception {
    control = DemoControl.prepare();
    cluster = RealNodes.prepare(size, data, Optional.of(control.url()), options);
    client = new ClusterClient(ClientSettings.of(cluster.urls()));
    cluster.start();
    control.serve(cluster, new DemoCommands(cluster, client, address()));
    browser = new WebBrowser();
  }

  /** Starts three nodes. Skips the test if there is no browser. */
  static DemoInBrowser start(Path data) throws Exception {
    return start(3, data);
  }

  static DemoInBrowser start(int size, Path data) throws Exception {
    return start(size, data, List.of());
  }

  /** Does the same with further options for the nodes' JVMs. */
  static DemoInBrowser start(int size, Path data, List<String> options) throws Exception {
    Optional<String> missing = WebBrowser.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT.toMillis());
    DemoInBrowser started = new DemoInBrowser(size, data, options);
    started.awaitAllReady();
    return started;
  }

  /** Waits until all nodes work and answer pages that come from each other. */
  void awaitAllReady() {
    eventually(
        TIMEOUT,
        () -> {
          assertThat(cluster.nodes()).allMatch(node -> client.isReady(node.url()));
          assertThat(cluster.nodes()).allMatch(this::knowsAllAddresses);
        });
  }

  private boolean knowsAllAddresses(DemoNode node) {
    return client
        .refresh(node.url())
        .filter(reply -> reply.status().members().stream().allMatch(m -> m.http().isPresent()))
        .isPresent();
  }

  /** Brings all nodes back. */
  void repair() throws Exception {
    for (DemoNode node : cluster.nodes()) {
      if (node.isPaused()) {
        node.resume();
      } else if (!node.isRunning()) {
        node.start();
      }
    }
    awaitAllReady();
  }

  DemoNode leader() {
    return found(
        TIMEOUT,
        () -> cluster.ledStatus(client).flatMap(ClusterStatus::leader).flatMap(cluster::node));
  }

  /** Returns the address that the demo prints. */
  URI address() {
    return control.page(cluster);
  }

  URI page(String fragment) {
    return cluster.nodes().getFirst().url().resolve("/#/" + fragment);
  }

  Page guest(String name, URI address) {
    Page page = browser.visit(address);
    page.getByLabel("Join in as").fill(name);
    page.getByText("Start talking").click();
    return page;
  }

  /** Opens a page in a new browser profile, and creates an account there. */
  Page member(String name) {
    Page page = browser.visit(page("general"));
    register(page, name);
    return page;
  }

  static void register(Page page, String name) {
    openSignIn(page);
    chooseNewAccount(page);
    page.getByLabel("Name").fill(name);
    enterPassword(page, "Password, at");
  }

  /**
   * Goes from the dialog for signing in to the one for a new account. Both have fields for the
   * account and the password.
   */
  static void chooseNewAccount(Page page) {
    page.getByText("Create an account").click();
    PlaywrightAssertions.assertThat(page.getByLabel("Password, at")).isVisible();
  }

  void signIn(Page page, String name) {
    openSignIn(page);
    page.getByLabel("Account").fill(name);
    enterPassword(page, "Password");
  }

  private static void openSignIn(Page page) {
    press(page, "sign in");
  }

  private static void enterPassword(Page page, String field) {
    page.getByLabel(field).fill(PASSWORD);
    page.keyboard().press("Enter");
    awaitSignedIn(page);
  }

  /** The page says "signed in" before it has the account's rooms, counts and commands. */
  static void awaitSignedIn(Page page) {
    try {
      PlaywrightAssertions.assertThat(page.locator("nav .me")).containsText("signed in");
    } catch (AssertionError e) {
      throw new AssertionError("Not signed in:\n" + page.locator("body").ariaSnapshot(), e);
    }
    PlaywrightAssertions.assertThat(page.locator("nav .for-activity")).hasCount(1);
  }

  /** Reloads a member's page, and waits until the node's messages replace the offline copy. */
  static void reload(Page page) {
    page.reload();
    awaitSignedIn(page);
    PlaywrightAssertions.assertThat(page.locator(".troubles .copy")).hasCount(0);
  }

  /** Presses the only button with this name. */
  static void press(Page page, String name) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true))
        .click();
  }

  /** Taps as a new gesture. A test is fast enough to make a double tap of two separate ones. */
  static void tapAnew(Locator place) {
    place.page().keyboard().press("Shift");
    place.tap();
  }

  /** Types a message and sends it. */
  static void say(Page page, String text) {
    type(page, text);
    if (isTouch(page)) {
      page.locator("textarea:focus + .send").tap();
    } else {
      page.keyboard().press("Enter");
    }
  }

  /**
   * Types wherever the page has put the focus. Filling the input would focus it, and so hide the
   * bugs that lose a user's keys. Only a phone's user has to tap the input first.
   */
  static void type(Page page, String text) {
    Locator input = page.locator("body:not(:has(dialog)) .composer textarea:visible").first();
    input.waitFor();
    if (isTouch(page)) {
      input.tap();
    }
    // One key press is enough to find the input, and long texts would take minutes.
    int first = text.isEmpty() ? 0 : text.offsetByCodePoints(0, 1);
    page.keyboard().type(text.substring(0, first));
    page.keyboard().insertText(text.substring(first));
  }

  /** Replaces the text in the input, and sends it. */
  static void sayInstead(Page page, String text) {
    page.keyboard().press("ControlOrMeta+a");
    say(page, text);
  }

  private static boolean isTouch(Page page) {
    return page.locator("#line[enterkeyhint=enter]").count() > 0;
  }

  /** Returns the committed messages on the page. */
  static Locator lines(Page page) {
    return page.locator("[data-id] .what");
  }

  @Override
  public void close() {
    browser.close();
    client.close();
    try (control;
        cluster) {
      // Stopping them takes longer.
      for (DemoNode node : cluster.nodes()) {
        node.kill();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
