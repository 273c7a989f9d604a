package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.say;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.Session;
import dchat.client.api.messages.Command;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the pictures of the documents. With {@code -Ddchat.pictures.write=true} they replace those
 * in {@code node/docs/pictures}.
 */
@Tag("extended")
@Tag("browser")
@EnabledIf(value = "isRequested", disabledReason = "runs only with -Ddchat.pictures=true")
class BrowserPicturesIT {
  private static final Path FOLDER =
      Boolean.getBoolean("dchat.pictures.write")
          ? Path.of("..", "node", "docs", "pictures")
          : Path.of("target", "browser");

  /** Author, text and, for a reply, the number of the message that it replies to. */
  private static final List<String[]> MESSAGES =
      List.of(
          new String[] {
            "alice", "morning! node1 gets its kernel patch **today**, expect an election"
          },
          new String[] {"bob", "ok"},
          new String[] {"bob", "last time I didn’t even notice"},
          new String[] {"carol", "The release notes are up: https://example.org/notes/friday"},
          new String[] {"carol", "@dan could you read the part about backups?"},
          new String[] {
            "dan",
            "sure. Two things are missing:\n"
                + "- it wants an *empty* folder\n"
                + "- the command itself:\n"
                + "```\n"
                + "./dchat restore backup.dchat --data /var/lib/dchat\n"
                + "```"
          },
          new String[] {"carol", "thanks, added. `--force` is gone, then?", "5"},
          new String[] {"dan", "since tuesday"},
          new String[] {"bob", "lunch?"});

  private DemoInBrowser demo;

  static boolean isRequested() {
    return Screenshots.WANTED;
  }

  @Test
  void take_the_pictures_of_the_documents(@TempDir Path data) throws Exception {
    Files.createDirectories(FOLDER);
    try (DemoInBrowser started = DemoInBrowser.start(data)) {
      demo = started;
      for (String name : List.of("alice", "bob", "carol", "dan")) {
        var registered = demo.client.accounts(TIMEOUT).register(name, "correct horse", name);
        assertThat(registered).isInstanceOf(Outcome.Done.class);
      }
      postMessages();
      URI address = demo.address();
      Page laptop = signedIn(address, size(1280, 760));
      assertThat(lines(laptop).last()).hasText("lunch?");
      assertThat(laptop.locator(".picture .leader")).hasCount(1);
      laptop.getByText("Kill the leader").click();
      say(laptop, "in ten minutes. Did the leader just die?");
      assertThat(laptop.locator(".story .lead").first()).containsText("leads in term");
      assertThat(lines(laptop).last()).hasText("in ten minutes. Did the leader just die?");
      // This picture and the one of the phone are uploaded later.
      Screenshots.take(laptop, FOLDER.resolve("laptop.png"));
      demo.repair();
      picture(
          signedIn(demo.page("general/people"), size(1280, 760).setColorScheme(ColorScheme.DARK)),
          "dark");
      Screenshots.take(
          signedIn(
              demo.page("general"),
              size(390, 760).setDeviceScaleFactor(2).setIsMobile(true).setHasTouch(true)),
          FOLDER.resolve("phone.png"));
      takePictureWithPictures();
    }
  }

  private void takePictureWithPictures() throws IOException {
    as(
        "carol",
        new Command.Say(
            "shots",
            "carol",
            ConversationId.room("docs"),
            "I need pictures for the manual",
            Optional.empty()));
    Page page = signedIn(demo.page("docs"), size(1280, 760));
    page.locator(".composer input[type=file]")
        .setInputFiles(new Path[] {FOLDER.resolve("laptop.png"), FOLDER.resolve("phone.png")});
    assertThat(page.locator(".attached li")).hasCount(2);
    say(page, "this is the moment after a leader was killed, and the same on a phone");
    assertThat(page.locator("[data-id] .picture-box img")).hasCount(2);
    byte[] notes = Files.readAllBytes(Path.of("..", "CHANGELOG.md"));
    page.locator(".composer input[type=file]")
        .setInputFiles(new FilePayload("release notes.md", "text/markdown", notes));
    assertThat(page.locator(".attached li")).hasCount(1);
    say(page, "");
    assertThat(page.locator("[data-id] .file")).isVisible();
    as(
        "carol",
        Command.Change.react("seen", "carol", ConversationId.room("docs"), "shots", "👀", true),
        new Command.Say(
            "thanks", "carol", ConversationId.room("docs"), "perfect, thanks!", Optional.empty()));
    assertThat(lines(page).last()).hasText("perfect, thanks!");
    picture(page, "files");
  }

  private void postMessages() {
    as(
        "alice",
        Command.Change.topic(
            "topic", "alice", ConversationId.GENERAL, "release on friday, notes in #docs"),
        new Command.AddRoom("ops", "alice", ConversationId.room("ops")),
        new Command.AddRoom("docs", "alice", ConversationId.room("docs")),
        new Command.AddRoom("lunch", "alice", ConversationId.room("lunch")));
    for (String[] line : MESSAGES) {
      Optional<String> answered =
          line.length > 2 ? Optional.of("line" + line[2]) : Optional.empty();
      String id = "line" + MESSAGES.indexOf(line);
      as(line[0], new Command.Say(id, line[0], ConversationId.GENERAL, line[1], answered));
    }
    as("bob", react("bob", "line3", "🎉"), react("bob", "line0", "👍"));
    as(
        "dan",
        react("dan", "line3", "🎉"),
        new Command.Say("disks", "dan", ConversationId.room("ops"), "@alice done"));
  }

  private static Command react(String name, String message, String emoji) {
    return Command.Change.react(name + message, name, ConversationId.GENERAL, message, emoji, true);
  }

  /** Signs in and sends the commands. */
  private void as(String name, Command... commands) {
    Outcome<Session> outcome =
        demo.client
            .accounts(TIMEOUT)
            .signIn(name, "correct horse", true, UUID.randomUUID().toString());
    demo.client.use(Optional.of(outcome.answer().orElseThrow()));
    for (Command command : commands) {
      assertThat(demo.client.send(command, TIMEOUT, progress -> {}))
          .isInstanceOf(Outcome.Done.class);
    }
    demo.client.use(Optional.empty());
  }

  private static Browser.NewContextOptions size(int width, int height) {
    return new Browser.NewContextOptions().setViewportSize(width, height);
  }

  private Page signedIn(URI address, Browser.NewContextOptions options) {
    Page page = demo.browser.visit(address, options);
    page.getByText("sign in", new Page.GetByTextOptions().setExact(true)).click();
    page.getByLabel("Account").fill("alice");
    page.getByLabel("Password").fill("correct horse");
    page.keyboard().press("Enter");
    var takeOver = page.getByText("Sign in here and end it there");
    assertThat(page.locator("#line").or(takeOver).first()).isVisible();
    if (takeOver.isVisible()) {
      page.keyboard().press("Enter");
    }
    assertThat(page.locator("dialog")).hasCount(0);
    assertThat(lines(page).last()).isVisible();
    return page;
  }

  private static void picture(Page page, String name) {
    Screenshots.takeIfWanted(page, FOLDER.resolve(name + ".png"));
  }
}
