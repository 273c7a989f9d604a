package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.util.List;

/** A laptop, or a phone that is used with a finger. */
record BrowserDevice(String user, Page page) implements Device {
  private static final String ROOM = "[data-pane=main] ";
  private static final String THREAD = ".pane.thread ";

  void signIn() {
    touch(page.getByText("sign in", new Page.GetByTextOptions().setExact(true)).first());
    page.getByLabel("Account").fill(user);
    page.getByLabel("Password").fill(DemoInBrowser.PASSWORD);
    page.keyboard().press("Enter");
    assertThat(page.locator("nav .me")).containsText("signed in");
    assertThat(page.locator("dialog")).hasCount(0);
  }

  private boolean isPhone() {
    return page.viewportSize().width < 500;
  }

  private void touch(Locator place) {
    if (isPhone()) {
      DemoInBrowser.tapAnew(place);
    } else {
      place.click();
    }
  }

  /** Writes in the room. */
  void say(String text) {
    write(ROOM, text);
  }

  @Override
  public void reply(String text) {
    write(THREAD, text);
  }

  private void write(String pane, String text) {
    touch(page.locator(pane + "textarea"));
    page.keyboard().insertText(text);
    send(pane);
  }

  /** Types several lines in the thread, without sending them. */
  void typeReply(String... lines) {
    touch(page.locator(THREAD + "textarea"));
    for (int at = 0; at < lines.length; at++) {
      if (at > 0) {
        page.keyboard().press(isPhone() ? "Enter" : "Shift+Enter");
      }
      page.keyboard().insertText(lines[at]);
    }
    assertThat(page.locator(THREAD + "textarea")).hasValue(String.join("\n", lines));
  }

  void sendReply() {
    send(THREAD);
  }

  /** Returns all texts that the page has stored in the browser. */
  String stored() {
    return (String) page.evaluate(BrowserFilesIT.STORED);
  }

  private void send(String pane) {
    if (isPhone()) {
      page.locator(pane).getByLabel("Send", new Locator.GetByLabelOptions().setExact(true)).tap();
    } else {
      page.keyboard().press("Enter");
    }
  }

  @Override
  public void open(Root root) {
    if (isPhone() && page.locator(THREAD).isVisible()) {
      closeThread();
    }
    touch(message(root).locator(".replies"));
    awaitOpen(root);
  }

  /** Opens the thread of a message without replies. */
  void start(Root root) {
    touch(message(root).locator(".what"));
    Locator button = page.locator(ROOM + ".deeds [aria-keyshortcuts=t]");
    assertThat(button).isVisible();
    // The page ignores a press that could be the second half of a double tap.
    eventually(
        TIMEOUT,
        () -> {
          button.evaluateAll("(found) => found[0]?.click()");
          assertThat(page.locator(THREAD).count()).isOne();
        });
    awaitOpen(root);
  }

  private void awaitOpen(Root root) {
    assertThat(page.locator(THREAD + ".line.root")).hasAttribute("data-id", root.id());
  }

  private Locator message(Root root) {
    return page.locator(ROOM + "[data-id='" + root.id() + "']");
  }

  @Override
  public void closeThread() {
    if (isPhone()) {
      page.goBack();
    } else {
      page.locator(THREAD + ".close").click();
    }
    assertThat(page.locator(THREAD)).hasCount(0);
  }

  @Override
  public void showsReplies(List<String> replies) {
    // On a slow machine, the last input may be too long ago for anything to be read.
    page.keyboard().press("Shift");
    eventually(
        TIMEOUT, () -> assertThat(firstLines(THREAD + "[data-id]:not(.root)")).isEqualTo(replies));
    assertThat(page.locator(".outgoing")).hasCount(0);
  }

  @Override
  public void showsRoom(List<String> messages, List<String> hidden) {
    eventually(
        TIMEOUT,
        () ->
            assertThat(firstLines(ROOM + "[data-id]"))
                .containsOnlyOnceElementsOf(messages)
                .doesNotContainAnyElementsOf(hidden));
  }

  private List<String> firstLines(String messages) {
    return page.locator(messages + " .what").allInnerTexts().stream()
        .map(text -> text.lines().findFirst().orElse(""))
        .toList();
  }

  @Override
  public void showsSummary(Root root, String state, int replies, boolean hasNew) {
    Locator summary = message(root).locator(".replies");
    assertThat(summary.locator(".number"))
        .hasText(replies == 0 ? "Reply in thread" : replies + " replies");
    assertTextOrMissing(summary.locator(".alert-state"), state);
    assertTextOrMissing(summary.locator(".new"), hasNew ? "New" : "");
  }

  @Override
  public void showsStateOnReply(String state) {
    assertThat(page.locator(ROOM + ".in-thread .alert-state")).hasText(state);
    assertThat(page.locator(ROOM + "[data-id]:has(.in-thread) .replies")).hasCount(0);
  }

  @Override
  public void showsUnread(int threads, int activity) {
    assertTextOrMissing(page.locator("nav .for-threads .badge"), badge(threads));
    assertTextOrMissing(page.locator("nav .for-activity .badge"), badge(activity));
  }

  private static String badge(int unread) {
    return unread == 0 ? "" : unread + " unread";
  }

  private static void assertTextOrMissing(Locator place, String text) {
    if (text.isEmpty()) {
      assertThat(place).hasCount(0);
    } else {
      assertThat(place).hasText(text);
    }
  }

  @Override
  public void picture(Path file) {
    Screenshots.takeIfWanted(page, Path.of(file + ".png"));
  }
}
