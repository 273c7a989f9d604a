package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.say;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.WaitUntilState;
import dchat.client.demo.DemoNode;
import dchat.client.fake.WebBrowser;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One browser profile goes through two upgrades and a stalled network. */
@Tag("extended")
@Tag("upgrades")
class BrowserStartIT {
  private static final Path PREVIOUS = Path.of(System.getProperty("dchat.previous.jar", ""));
  private static final Path CURRENT = Path.of("../node/target/dchat-node.jar").toAbsolutePath();
  private static final String DRAFT = "half a sentence";

  private final int port = NamedChat.freePorts();
  private final URI url = URI.create("http://127.0.0.1:" + port + "/");
  private final List<DemoNode> nodes = new ArrayList<>();
  private final JsonClient api = new JsonClient();
  @TempDir private Path folder;

  @Test
  void a_page_outlasts_upgrades_and_starts_without_the_network() throws Exception {
    assumeTrue(WebBrowser.missing().isEmpty(), WebBrowser.missing().orElse(""));
    assumeTrue(Files.isRegularFile(PREVIOUS), "no last release: -Ddchat.previous.jar=FILE");
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT.toMillis());
    try (api;
        var browser = new WebBrowser()) {
      run(PREVIOUS.toString());
      post(IntStream.range(0, 90).mapToObj(i -> "line " + i).toList());
      Page page = browser.visit(url);
      DemoInBrowser.register(page, "ann");
      upgradeFromPreviousRelease(page);
      upgradeToAnotherBuild(page);
      returnOnStalledNetwork(page);
      visitWithFailingScript(browser.visit(URI.create("about:blank")));
      Assertions.assertThat(browser.errors()).isEmpty();
    } finally {
      stop();
    }
  }

  /** The user reloads the page, because it reloads itself only if the client's files differ. */
  private void upgradeFromPreviousRelease(Page page) throws Exception {
    page.evaluate("async () => Boolean(await navigator.serviceWorker.ready)");
    run(CURRENT.toString());
    say(page, "from the old page");
    assertThat(lines(page).last()).hasText("from the old page");
    page.locator("#line").fill(DRAFT);
    page.reload();
    assertThat(page.locator("html[data-version]")).hasCount(1);
    Assertions.assertThat(api.text(url))
        .as("the upgraded node's page")
        .contains(page.locator("html").getAttribute("data-version"));
    assertThat(page.locator("#line")).hasValue(DRAFT);
    awaitCurrent(page, "after the first upgrade");
  }

  private void upgradeToAnotherBuild(Page page) throws Exception {
    Path build = folder.resolve("build");
    Path web = Files.createDirectories(build.resolve("dchat/web"));
    String bundle = Files.readString(CURRENT.resolveSibling("classes/dchat/web/bundle.js"));
    Files.writeString(web.resolve("bundle.js"), "document.body.id = 'next';" + bundle);
    page.getByText("line 20").evaluate("(text) => text.scrollIntoView({ block: 'center' })");
    assertThat(page.locator(".latest")).isVisible();

    run(build + File.pathSeparator + CURRENT);

    assertThat(page.locator("body#next")).hasCount(1);
    assertThat(page.locator("#line")).hasValue(DRAFT);
    awaitCurrent(page, "after the second upgrade");
    assertThat(page.getByText("line 20")).isInViewport();
  }

  private void returnOnStalledNetwork(Page page) throws Exception {
    page.navigate("about:blank");
    post(List.of("while she was away"));
    nodes.getLast().pause();
    page.navigate(url.toString());
    assertThat(page.getByText("line 89")).isAttached();
    assertThat(page.locator(".troubles .copy span")).isVisible();
    assertThat(page.locator("#line")).hasValue(DRAFT);
    DemoInBrowser.sayInstead(page, "before any answer");

    nodes.getLast().resume();
    assertThat(lines(page).last()).hasText("before any answer");
    assertThat(page.locator(".troubles .copy")).hasCount(0);
    assertThat(page.getByText("while she was away")).isAttached();
  }

  /** The first request for the script stalls, and the second one fails. */
  private void visitWithFailingScript(Page page) {
    List<Route> requests = new ArrayList<>();
    page.route(
        "**/bundle.js",
        route -> {
          requests.add(route);
          if (requests.size() == 2) {
            route.abort();
          } else if (requests.size() > 2) {
            route.resume();
          }
        });
    page.navigate(url.toString(), new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
    assertThat(lines(page).last()).hasText("before any answer");
    Assertions.assertThat(requests).hasSizeGreaterThan(2);
  }

  private void awaitCurrent(Page page, String text) {
    post(List.of(text));
    assertThat(lines(page).last()).hasText(text);
    assertThat(page.locator(".troubles .copy")).hasCount(0);
  }

  private void post(List<String> texts) {
    for (String text : texts) {
      api.send(
          "POST",
          url.resolve("/chat"),
          "",
          Map.of("type", "chat", "user", "bob", "room", "general", "text", text));
    }
  }

  /** Replaces the node with one of another build. */
  private void run(String classPath) throws IOException, InterruptedException {
    stop();
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"));
    command.addAll(List.of("-cp", classPath, "dchat.node.Main", "--id", "server"));
    command.addAll(List.of("--http-port", "" + port, "--raft-port", "" + (port + 1)));
    command.addAll(List.of("--data", folder.resolve("data").toString()));
    nodes.add(new DemoNode("server", url, command, folder.resolve("node.log"), words -> {}));
    nodes.getLast().start();
    api.text(url.resolve("/ready"));
    api.text(url);
  }

  private void stop() throws InterruptedException {
    for (DemoNode node : nodes) {
      node.kill();
    }
  }
}
