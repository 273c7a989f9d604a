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
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.demo.DemoNode;
import dchat.client.fake.Cli;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A small team's bad day: five mistakes and accidents in the administration, each undone by the
 * people themselves. Pictures and a record are written to {@code target/bad-day}.
 */
@Tag("extended")
@Tag("scenarios")
class BrowserBadDayIT {
  private static final Path RECORDS = Path.of("target", "bad-day");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String OFFICE = "203.0.113.";
  private static final String PASSWORD = DemoInBrowser.PASSWORD;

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
  void everything_is_as_before_in_the_evening() throws Exception {
    DemoNode server = server("data", "chat");
    DemoNode restored = server("restored", "chat2");
    try (ClusterClient client = new ClusterClient(ClientSettings.of(List.of(address)));
        WebBrowser browser = new WebBrowser()) {
      start(server, client);
      Page olga = join(browser, "olga", OFFICE + "1");
      Page ann = join(browser, "ann", OFFICE + "2");
      Page bob = join(browser, "bob", "198.51.100.7");
      playThrough(server, restored, client, olga, ann, bob);
      assertThat(browser.errors()).isEmpty();
    } finally {
      server.kill();
      restored.kill();
      Files.write(RECORDS.resolve("record.txt"), record);
    }
  }

  private void playThrough(
      DemoNode server, DemoNode restored, ClusterClient client, Page olga, Page ann, Page bob)
      throws Exception {
    try {
      say(ann, "/create plans");
      press(ann, "Create room");
      assertThat(ann.locator("h1")).hasText("#plans");
      for (int i = 1; i <= 3; i++) {
        say(ann, "step " + i);
      }
      assertThat(lines(ann)).hasCount(3);
      note("ann owns #plans, and has written 3 messages there; olga owns the chat");

      makePrivateByMistake(ann, olga, bob);
      shortenRetentionByMistake(olga, ann);
      loseOwnersPassword(olga);
      banOffice(client, olga, ann, bob);
      restoreBackup(client, server, restored, List.of(olga, ann, bob));

      bob.locator("nav li").getByText("plans").click();
      assertThat(lines(bob)).hasText(new String[] {"step 1", "step 2", "step 3", "back again"});
      note("all messages are there, and everybody can write");
    } catch (AssertionError | PlaywrightException e) {
      Screenshots.take(olga, RECORDS.resolve("failed-olga.png"));
      Screenshots.take(ann, RECORDS.resolve("failed-ann.png"));
      Screenshots.take(bob, RECORDS.resolve("failed-bob.png"));
      throw e;
    }
  }

  private void makePrivateByMistake(Page ann, Page olga, Page bob) {
    say(ann, "/topic");
    press(ann, "Make it private …");
    assertThat(ann.locator("dialog")).containsText("2 other people and all guests lose access");
    picture("private-question", ann);
    press(ann, "Make it private");
    assertThat(bob.locator("nav li").getByText("plans")).isHidden();
    note("ann has made #plans private, and bob can't see it any more");
    press(olga, "Admin");
    OwnersFirstDay.open(olga, "Rooms");
    olga.getByLabel("Which rooms").selectOption("deleted");
    assertThat(olga.getByText("Make it public …")).isVisible();
    picture("private-undo", olga);
    press(olga, "Make it public …");
    picture("private-undo-question", olga);
    press(olga, "Make it public");
    assertThat(bob.locator("nav li").getByText("plans")).isVisible();
    note("olga has restored it under Admin");
  }

  private void shortenRetentionByMistake(Page olga, Page ann) {
    OwnersFirstDay.open(olga, "Retention");
    OwnersFirstDay.setting(olga, "Keep messages").selectOption("number");
    olga.getByLabel("days (Keep messages)").fill("1");
    olga.keyboard().press("Enter");
    assertThat(olga.locator("dialog")).containsText("3 messages by 1 person will be erased");
    picture("retention-question", olga);
    press(olga, "Erase them in a day");
    assertThat(olga.locator(".notice")).containsText("will be erased");
    assertThat(olga.getByLabel("days (Keep messages)")).hasValue("1");
    note("olga has typed a retention of one day, and confirmed it without reading");
    picture("retention-undo", olga);
    press(olga, "Undo");
    assertThat(OwnersFirstDay.setting(olga, "Keep messages")).hasValue("forever");
    assertThat(lines(ann)).hasCount(3);
    note("the button beside the warning has cancelled it");
    press(olga, "Back to the chat");
  }

  /** Olga is the only owner, so nobody else in the chat can help her. */
  private void loseOwnersPassword(Page olga) throws Exception {
    olga.locator("nav .me").click();
    press(olga, "Sign out");
    note("olga is signed out, and has forgotten her password");
    String answer = dchat("account", "reset", "olga");
    String code = answer.replaceAll("(?s).*one-time code (\\S+),.*", "$1");
    note("'dchat account reset olga' on the server prints a code");
    signIn(olga, "olga", code);
    picture("new-password", olga);
    olga.getByLabel("New password").fill(PASSWORD);
    olga.keyboard().press("Enter");
    assertThat(olga.locator("nav .me")).containsText("signed in");
    note("she has chosen a new password with it");
  }

  private void banOffice(ClusterClient client, Page olga, Page ann, Page bob) {
    var ban =
        JsonNodeFactory.instance
            .objectNode()
            .put("kind", "ban")
            .put("address", OFFICE + "0/24")
            .put("reason", "spam");
    Outcome<Reply> answer =
        client.request("PUT", "/v1/restrictions/r1", Optional.of(ban), TIMEOUT, progress -> {});
    assertThat(answer).isInstanceOf(Outcome.Done.class);
    assertThat(ann.getByText("banned").first()).isVisible();
    bob.locator("nav li").getByText("plans").click();
    picture("office-banned", ann);
    note("the office's addresses are banned, and ann is locked out there");
    press(olga, "Admin");
    olga.locator(".places summary").click();
    OwnersFirstDay.open(olga, "Bans and mutes");
    press(olga, "Lift");
    assertThat(olga.getByText("Nobody is banned or muted.")).isVisible();
    press(olga, "Back to the chat");
    note("olga sits in the office as well, and lifts the ban, because no ban reaches an owner");
    say(ann, "back again");
    press(ann, "Sign in as ann");
    ann.getByLabel("Password").fill(PASSWORD);
    ann.keyboard().press("Enter");
    assertThat(ann.locator("nav .me")).containsText("signed in");
    assertThat(ann.locator("#line")).hasValue("back again");
    ann.keyboard().press("Enter");
    assertThat(lines(bob).last()).hasText("back again");
    note("ann has signed in and can write again");
  }

  private void restoreBackup(
      ClusterClient client, DemoNode server, DemoNode restored, List<Page> pages) throws Exception {
    Path backup = folder.resolve("noon.backup");
    dchat("backup", backup.toString());
    server.kill();
    note("the server's disk has died after a backup");
    List<String> restore = new ArrayList<>(NamedChat.java());
    restore.addAll(List.of("restore", "--data", folder.resolve("restored").toString()));
    restore.add(backup.toString());
    note(run(restore));
    start(restored, client);
    for (Page page : pages) {
      page.reload();
    }
    List<String> names = List.of("olga", "ann", "bob");
    for (int i = 0; i < pages.size(); i++) {
      signIn(pages.get(i), names.get(i), PASSWORD);
      assertThat(pages.get(i).locator("nav .me")).containsText("signed in");
    }
    note("everybody has signed in again on the restored server");
  }

  private DemoNode server(String data, String cluster) throws IOException {
    List<String> command =
        new ArrayList<>(NamedChat.java("-Xmx256m", "-Ddchat.http.trusted-proxies.0=127.0.0.1"));
    command.addAll(List.of("--id", "server", "--http-port", "" + port));
    command.addAll(List.of("--raft-port", "" + (port + 1), "--cluster-name", cluster));
    command.addAll(List.of("--data", folder.resolve(data).toString()));
    return new DemoNode("server", address, command, folder.resolve(data + ".log"), words -> {});
  }

  private void start(DemoNode server, ClusterClient client) throws IOException {
    server.start();
    eventually(TIMEOUT, () -> assertThat(client.isReady(address)).isTrue());
  }

  private Page join(WebBrowser browser, String name, String from) {
    Page page =
        browser.visit(
            address,
            new Browser.NewContextOptions()
                .setViewportSize(1280, 800)
                .setExtraHTTPHeaders(Map.of("X-Forwarded-For", from)));
    press(page, "sign in");
    DemoInBrowser.chooseNewAccount(page);
    page.getByLabel("Name").fill(name);
    page.getByLabel("Password, at").fill(PASSWORD);
    page.keyboard().press("Enter");
    assertThat(page.locator("nav .me")).containsText("signed in");
    return page;
  }

  private static void signIn(Page page, String name, String password) {
    press(page, "sign in");
    page.getByLabel("Account").fill(name);
    page.getByLabel("Password").fill(password);
    page.keyboard().press("Enter");
  }

  /** Runs a command on the server, where it finds the admin token. */
  private String dchat(String... arguments) throws Exception {
    return run(Cli.command(arguments));
  }

  private String run(List<String> command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("DCHAT_NODES", address.toString());
    Path log = Files.createTempFile(folder, "command", ".log");
    Process process = builder.redirectOutput(log.toFile()).start();
    process.getOutputStream().close();
    int code = NamedChat.exitCode(process);
    String output = Files.readString(log).strip();
    assertThat(code).as(output).isZero();
    return output;
  }

  private void note(String words) {
    record.add(words);
  }

  private void picture(String name, Page page) {
    Screenshots.takeIfWanted(page, RECORDS.resolve(name + ".png"));
  }
}
