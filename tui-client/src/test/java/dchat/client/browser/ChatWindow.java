package dchat.client.browser;

import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.WebDriverSession.CONTROL;
import static dchat.client.browser.WebDriverSession.END;
import static dchat.client.browser.WebDriverSession.ENTER;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.List;

/** The browser client in a WebDriver session: what a person does there, and what they see. */
final class ChatWindow {
  static final String ROOM = ".pane:not(.thread)";
  static final String THREAD = ".pane.thread";

  private static final int HEIGHT = 768;

  /** The page draws in the first frame, and its observers react before the second. */
  private static final String AFTER_TWO_FRAMES =
      "return new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))";

  private static final String PLACE =
      """
      .then(() => {
        const row = document.querySelector(arguments[0]);
        if (!row) return null;
        const [box, list, content] = [row, row.closest('.lines'), row.parentElement]
          .map((element) => element.getBoundingClientRect());
        return { top: box.top - list.top, below: list.bottom - box.bottom, depth: box.top - content.top };
      })
      """;

  /** An event without an error is only a notice, such as that a ResizeObserver will run later. */
  private static final String COLLECT_ERRORS =
      """
      window.uncaught = [];
      const note = (error) => error && uncaught.push(`${error} ${error.stack}`);
      addEventListener('error', (event) => note(event.error));
      addEventListener('unhandledrejection', (event) => note(event.reason));
      """;

  /**
   * Where a message is, in pixels.
   *
   * @param top from the top of the list's visible part down to the message
   * @param below from the message down to the bottom of that part
   * @param depth the height of everything that is loaded above the message
   */
  record Place(double top, double below, double depth) {
    /** Engines round scroll positions to whole pixels. */
    boolean isVisible() {
      return top > -1 && below > -1;
    }
  }

  private final WebDriverSession session;

  ChatWindow(WebDriverSession session) {
    this.session = session;
  }

  void signIn(URI node, String account) {
    session.visit(node);
    session.run(COLLECT_ERRORS);
    session.click("nav .me");
    session.click("dialog [name=name]");
    session.type(account);
    session.click("dialog [name=password]");
    session.type(PASSWORD + ENTER);
    awaitTexts("nav .me small", "signed in");
    awaitTexts("dialog");
  }

  void reload() {
    assertNoErrors();
    session.reload();
    session.run(COLLECT_ERRORS);
    // The first messages may be those of the offline copy.
    eventually(TIMEOUT, () -> assertThat(texts("[data-id]")).isNotEmpty());
    awaitTexts(".troubles .copy");
  }

  void assertNoErrors() {
    assertThat(session.run("return uncaught")).as("uncaught errors").isEmpty();
  }

  void openRoom(String room) {
    session.click("//nav//li/button[span='" + room + "']");
    awaitTexts("h1", "#" + room);
  }

  void startThread(String id) {
    session.click(message(id) + " .what");
    session.click(message(id) + " [aria-label='Start a thread']");
  }

  private static String message(String id) {
    return ROOM + " [data-id='" + id + "']";
  }

  void resize(int width) {
    session.resize(width, HEIGHT);
    eventually(
        TIMEOUT, () -> assertThat(session.run("return outerWidth").asInt()).isEqualTo(width));
  }

  void openActivity() {
    session.click("nav .for-activity");
    awaitTexts("aside h2", "Activity");
  }

  void closePanel() {
    session.click("aside [aria-label=Close]");
    awaitTexts("aside");
  }

  void click(String selector) {
    session.click(selector);
  }

  void type(String text) {
    session.type(text);
  }

  /** Clicks into a pane's input, and moves the cursor behind the text. */
  void focusDraft(String pane) {
    session.click(pane + " textarea");
    session.press(CONTROL, END);
  }

  String draft(String pane) {
    return session
        .run("return document.querySelector(arguments[0])?.value ?? ''", pane + " textarea")
        .asText();
  }

  /** Measures a message of the room, after the page has drawn what has happened so far. */
  Place place(String id) {
    JsonNode place = session.run(AFTER_TWO_FRAMES + PLACE, message(id));
    assertThat(place.isObject()).as("%s is loaded", id).isTrue();
    return new Place(
        place.get("top").asDouble(), place.get("below").asDouble(), place.get("depth").asDouble());
  }

  void awaitVisible(String id) {
    eventually(TIMEOUT, () -> assertThat(place(id)).as(id).matches(Place::isVisible, "visible"));
  }

  /** Waits until the message's picture is decoded and has this width. */
  void awaitPicture(String id, int width) {
    String script = "return document.querySelector(arguments[0])?.naturalWidth ?? 0";
    eventually(
        TIMEOUT,
        () -> assertThat(session.run(script, message(id) + " img").asInt()).isEqualTo(width));
  }

  /** Leaves out the buttons and excerpts that a message has if it might need folding. */
  List<String> texts(String selector) {
    String script =
        """
        return [...document.querySelectorAll(arguments[0])].map((element) => {
          const copy = element.cloneNode(true);
          copy.querySelectorAll('.folding :is(.fold, .cited)').forEach((part) => part.remove());
          return copy.textContent;
        })\
        """;
    return session.run(script, selector).valueStream().map(JsonNode::asText).toList();
  }

  /** Waits until the elements with this selector have exactly these texts. */
  void awaitTexts(String selector, String... expected) {
    eventually(TIMEOUT, () -> assertThat(texts(selector)).as(selector).containsExactly(expected));
  }
}
