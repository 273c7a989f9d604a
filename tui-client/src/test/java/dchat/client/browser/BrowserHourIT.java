package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.demo.DemoNode;
import dchat.client.fake.Cli;
import dchat.client.fake.Tmux;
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
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An hour of five people: Ann with a laptop, Ben and Cleo on their phones, Dan in a terminal and
 * Eva at a computer that others use, too. Pictures and a record are written to {@code target/hour}.
 */
@Tag("extended")
@Tag("scenarios")
class BrowserHourIT {
  private static final Path RECORDS = Path.of("target", "hour");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String PASSWORD = "correct horse";
  private static final int NIGHT = 100;

  private final long began = System.nanoTime();
  private final List<String> record = new ArrayList<>();

  /** What should be in #general in the end, each with its author. */
  private final List<String> said = new ArrayList<>();

  @TempDir private Path folder;
  private NamedChat chat;
  private WebBrowser browser;
  private Tmux dan;
  private String link;

  @BeforeAll
  static void prepare() throws IOException {
    Optional<String> missing = WebBrowser.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    assumeTrue(Tmux.isInstalled(), "tmux is not installed");
    assumeTrue(WebBrowser.program("certutil").isPresent(), "certutil is not installed");
    PlaywrightAssertions.setDefaultAssertionTimeout(DemoInBrowser.TIMEOUT.toMillis());
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
    Files.createDirectories(RECORDS);
  }

  @Test
  void nothing_is_lost_doubled_or_posted_elsewhere() throws Exception {
    try (NamedChat started = new NamedChat(folder);
        WebBrowser opened = started.browser()) {
      chat = started;
      browser = opened;
      chat.start();
      link = invitation();
      note("an invitation: " + link.replaceAll("=.*", "=..."));
      Page ann = join("ann", new Browser.NewContextOptions().setViewportSize(1280, 800));
      Page ben = join("ben", phone());
      Page cleo = join("cleo", phone());
      Page eva = join("eva", new Browser.NewContextOptions().setViewportSize(1024, 700));
      try (Tmux terminal = terminal()) {
        dan = terminal;
        List<Page> pages = List.of(ann, ben, cleo, eva);
        everybodySays("hello from %s", pages);
        picture("first-messages", ann);
        tapOnEverything(ben);
        tapOnEverything(cleo);
        for (int i = 1; i <= 2; i++) {
          DemoNode killed = chat.killLeader();
          note("-- %s, the leader, is killed".formatted(killed.id()));
          everybodySays("%s, after leader " + i + " died", pages);
          chat.restart(killed);
          note("-- it is back");
        }
        picture("after-two-leaders", ben);
        deleteRoomWhileOthersType(ann, ben);
        shareComputer(eva);
        sleepOneNight(ann);
        everybodySays("bye from %s", pages);
        for (Page page : pages) {
          assertThat(page.locator(".outgoing, .pending, .obstacle")).hasCount(0);
          assertThat(page.locator(".trouble:not(.note)")).hasCount(0);
          assertThat(page.getByText("reaches only one of the chat’s servers")).hasCount(0);
        }
        eventually(TIMEOUT, () -> compareWithNodes(pages));
        note("-- %d messages on each node, each once".formatted(said.size()));
        // The page may not use the nodes' own addresses, and the browser reports each try.
        assertThat(browser.errors()).allMatch(error -> error.contains("Content Security Policy"));
      } catch (AssertionError e) {
        Screenshots.take(ann, RECORDS.resolve("failed-ann.png"));
        Screenshots.take(ben, RECORDS.resolve("failed-ben.png"));
        Screenshots.take(cleo, RECORDS.resolve("failed-cleo.png"));
        Screenshots.take(eva, RECORDS.resolve("failed-eva.png"));
        throw e;
      } finally {
        Files.write(RECORDS.resolve("record.txt"), record);
      }
    }
  }

  private String invitation() {
    var wanted = JsonNodeFactory.instance.objectNode().put("uses", 5);
    String answer = chat.administer("POST", "/v1/invitations", wanted).path("link").asText();
    assertThat(answer).startsWith(chat.address() + "/#invite=");
    return answer;
  }

  private static Browser.NewContextOptions phone() {
    return new Browser.NewContextOptions()
        .setViewportSize(390, 844)
        .setHasTouch(true)
        .setIsMobile(true);
  }

  /** Opens the invitation. A browser that didn't trust the certificate would stop here. */
  private Page join(String name, Browser.NewContextOptions options) {
    Page page = browser.visit(URI.create("about:blank"), options);
    page.context().clock().install();
    page.navigate(link);
    page.getByLabel("Name").fill(name);
    page.getByLabel("Password, at").fill(PASSWORD);
    picture("invitation-" + name, page);
    press(page, "Create account");
    assertThat(page.locator("nav .me")).containsText("signed in");
    note(name + " has joined");
    return page;
  }

  private Tmux terminal() {
    String nodes = String.join(",", chat.urls().stream().map(URI::toString).toList());
    Tmux terminal =
        new Tmux(
            folder,
            100,
            30,
            Map.of(
                "DCHAT_NODES",
                nodes,
                "DCHAT_CA",
                chat.authority().toString(),
                "XDG_STATE_HOME",
                folder.resolve("state").toString(),
                "LC_ALL",
                "C.UTF-8"),
            Cli.command("chat"));
    terminal
        .awaitText("your name>")
        .type("dan")
        .press("Enter")
        .awaitText("if you are new, Esc")
        .awaitText("password of dan>")
        .press("Escape");
    eventually(TIMEOUT, () -> assertThat(terminal.screen()).doesNotContain("password of dan>"));
    terminal.type("/register dan " + link.replaceAll(".*=", "")).press("Enter");
    terminal.awaitText("password for dan>").type(PASSWORD).press("Enter");
    terminal.awaitText("once more>").type(PASSWORD).press("Enter");
    terminal.awaitText("you are signed in as dan").awaitText("LIVE");
    note("dan has joined");
    return terminal;
  }

  /**
   * Finds the only button with this name that can be seen, and uses a finger where there is one.
   */
  private static void press(Page page, String name) {
    Locator button =
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    touch(page, button);
  }

  private static void touch(Page page, Locator place) {
    if (hasTouch(page)) {
      DemoInBrowser.tapAnew(place);
    } else {
      place.click();
    }
  }

  private static boolean hasTouch(Page page) {
    return page.viewportSize().width < 500;
  }

  private void say(Page page, String user, String text) {
    touch(page, page.locator("#line"));
    page.keyboard().insertText(text);
    press(page, "Send");
    said(user, text);
  }

  private void said(String user, String text) {
    said.add(user + ": " + text);
    note(said.getLast());
  }

  /** All write at once, and then all see everything. */
  private void everybodySays(String words, List<Page> pages) {
    List<String> names = List.of("ann", "ben", "cleo", "eva");
    for (int i = 0; i < pages.size(); i++) {
      say(pages.get(i), names.get(i), words.formatted(names.get(i)));
    }
    dan.type(words.formatted("dan")).press("Enter");
    said("dan", words.formatted("dan"));
    for (String name : List.of("ann", "ben", "cleo", "eva", "dan")) {
      String text = words.formatted(name);
      for (Page page : pages) {
        assertThat(lines(page).filter(new Locator.FilterOptions().setHasText(text))).hasCount(1);
      }
      dan.awaitText(text);
    }
    note("-- everybody has seen everything");
  }

  /**
   * Taps and taps twice, at many places of each text. The log will show whether that did harm. The
   * name above the text isn't tapped, because it shows the person.
   */
  private void tapOnEverything(Page page) {
    int width = page.viewportSize().width;
    for (Locator row : page.locator("[data-id]").all()) {
      for (int x = 20; x < width; x += 120) {
        BoundingBox box = row.boundingBox();
        double y = box.y + box.height * 3 / 4;
        page.touchscreen().tap(x, y);
        page.touchscreen().tap(x, y);
        assertThat(page.locator("dialog, .about")).hasCount(0);
      }
    }
    picture("tapped", page);
  }

  private void deleteRoomWhileOthersType(Page ann, Page ben) {
    // After dchat setup, others would have to find the room in the directory.
    chat.administer(
        "PATCH", "/v1/policy", JsonNodeFactory.instance.objectNode().put("new-rooms", "everybody"));
    press(ann, "New room");
    ann.getByLabel("Name").fill("plans");
    press(ann, "Create room");
    assertThat(ann.locator("h1")).hasText("#plans");
    press(ben, "Conversations");
    touch(ben, ben.locator("nav li", new Page.LocatorOptions().setHasText("plans")));
    assertThat(ben.locator("h1")).hasText("#plans");
    touch(ben, ben.locator("#line"));
    ben.keyboard().type("the password ");
    dan.awaitText("plans").type("/join plans").press("Enter").awaitText("[#plans] dan>");
    dan.type("the code ").awaitText("the code");

    ann.locator("header button.topic").click();
    press(ann, "Delete …");
    press(ann, "Delete");
    note("-- ann deletes #plans while ben and dan write there");
    assertThat(ben.locator(".obstacle")).containsText("#plans was deleted");
    ben.keyboard().type("is 1234");
    press(ben, "Send");
    assertThat(ben.locator("#line")).hasValue("the password is 1234");
    picture("room-deleted", ben);
    press(ben, "Discard it");
    assertThat(ben.locator("h1")).hasText("#general");
    assertThat(ben.locator("#line")).hasValue("");

    dan.awaitText("#plans was deleted by ann").type("is 5678").press("Enter");
    dan.awaitText("the code is 5678").awaitPattern("Your[\\s│]+text[\\s│]+stays[\\s│]+here");
    note(dan.screen());
    dan.press("C-u").type("/join general").press("Enter").awaitText("[#general] dan>");
    assertThat(ann.locator("h1")).hasText("#general");
  }

  /** Ann uses Eva's computer for a moment, while Eva has half a message there. */
  private void shareComputer(Page page) {
    touch(page, page.locator("#line"));
    page.keyboard().type("my salary ");
    signOut(page);
    page.getByText("Keep and sign out").click();
    signIn(page, "ann");
    assertThat(page.locator("#line")).hasValue("");
    assertThat(page.locator("body")).not().containsText("salary");
    say(page, "ann", "ann, at eva's computer");
    assertThat(lines(page).last()).hasText("ann, at eva's computer");
    picture("shared-computer", page);
    assertThat(page.locator(".outgoing")).hasCount(0);
    signOut(page);
    signIn(page, "eva");
    assertThat(page.locator("#line")).hasValue("my salary ");
    page.locator("#line").fill("");
  }

  private void signOut(Page page) {
    page.locator("nav .me").click();
    page.getByText("Sign out", new Page.GetByTextOptions().setExact(true)).last().click();
  }

  private void signIn(Page page, String name) {
    assertThat(page.locator("dialog h2")).hasText("Sign in");
    page.getByLabel("Account").fill(name);
    page.getByLabel("Password").fill(PASSWORD);
    page.keyboard().press("Enter");
    assertThat(page.locator("nav .me")).containsText(name);
    assertThat(page.locator("nav .me")).containsText("signed in");
    note(name + " signs in at eva's computer");
  }

  /** Ann has written something before she closed the laptop. Dan writes all night. */
  private void sleepOneNight(Page ann) {
    BrowserContext laptop = ann.context();
    laptop.setOffline(true);
    say(ann, "ann", "written without a network");
    assertThat(ann.locator(".outgoing")).hasCount(1);
    note("-- ann closes her laptop");
    chat.client.use(
        Optional.of(
            chat.client
                .accounts(TIMEOUT)
                .signIn("dan", PASSWORD, true, UUID.randomUUID().toString())
                .answer()
                .orElseThrow()));
    for (int i = 1; i <= NIGHT; i++) {
      String text = "night " + i;
      Command line =
          new Command.Say(UUID.randomUUID().toString(), "dan", ConversationId.GENERAL, text);
      assertThat(chat.client.send(line, TIMEOUT, progress -> {})).isInstanceOf(Outcome.Done.class);
      said.add("dan: " + text);
    }
    laptop.clock().fastForward("09:00:00");
    picture("asleep", ann);
    laptop.setOffline(false);
    note("-- nine hours later, ann opens it");
    assertThat(lines(ann).last()).hasText("written without a network");
    assertThat(ann.locator(".outgoing")).hasCount(0);
    picture("next-morning", ann);
  }

  /** All nodes have the same log, with nothing in it but what people have done. */
  private void compareWithNodes(List<Page> pages) throws IOException, InterruptedException {
    List<String> texts = List.of();
    for (URI node : chat.urls()) {
      List<ChatEvent> events = chat.events(node);
      List<ChatEvent> messages =
          events.stream().filter(event -> event.type() == ChatEvent.Type.CHAT).toList();
      assertThat(messages)
          .extracting(event -> event.user() + ": " + event.text())
          .containsExactlyInAnyOrderElementsOf(said);
      assertThat(messages).extracting(ChatEvent::conversation).containsOnly(ConversationId.GENERAL);
      assertThat(events)
          .extracting(ChatEvent::type)
          .isSubsetOf(ChatEvent.Type.CHAT, ChatEvent.Type.ROOM_ADD, ChatEvent.Type.ROOM_DELETE);
      texts = messages.stream().map(ChatEvent::text).toList();
    }
    for (Page page : pages) {
      List<String> shown = lines(page).allTextContents();
      assertThat(shown).hasSizeGreaterThan(20);
      assertThat(texts).endsWith(shown.toArray(String[]::new));
    }
  }

  private void note(String words) {
    record.add("%6.1f s  %s".formatted((System.nanoTime() - began) / 1e9, words));
  }

  private static void picture(String name, Page page) {
    Screenshots.takeIfWanted(page, RECORDS.resolve(name + ".png"));
  }
}
