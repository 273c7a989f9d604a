package dchat.client.browser;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.WaitForSelectorState;
import dchat.client.browser.WalkView.Control;
import dchat.client.browser.WalkView.Point;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One person of a walk, with a laptop or a phone. All input takes the browser's real path. */
final class Walker {
  /** What the person has just done, as far as {@code walk/promises.js} judges it differently. */
  enum Move {
    CLICK,
    SECOND_CLICK,
    DOUBLE_CLICK,
    BESIDE,
    ESCAPE,
    SLIP,
    RELOAD,
    OF_THE_OWNER,
    OTHER
  }

  private static final ObjectMapper JSON = new ObjectMapper();

  final String name;
  final boolean touch;
  final Page page;
  private final CDPSession session;
  private boolean online = true;

  /** In seconds. Stating the time of each tap keeps a machine's speed out of double taps. */
  private double tappedAt;

  Walker(DemoInBrowser demo, String name, boolean touch, Consumer<BrowserContext> prepare)
      throws IOException {
    this.name = name;
    this.touch = touch;
    var options =
        new Browser.NewContextOptions()
            .setViewportSize(touch ? 390 : 1280, touch ? 760 : 800)
            .setHasTouch(touch)
            .setIsMobile(touch)
            .setReducedMotion(ReducedMotion.REDUCE);
    page = demo.browser.visit(URI.create("about:blank"), options);
    prepare.accept(page.context());
    page.context().addInitScript(script());
    // With a listener, the browser opens no window for choosing a file.
    page.onFileChooser(chooser -> {});
    page.onDialog(question -> question.accept());
    page.navigate(demo.page("general").toString());
    demo.signIn(page, name);
    page.evaluate("navigator.serviceWorker.ready.then(() => true)");
    session = page.context().newCDPSession(page);
  }

  private static String script() throws IOException {
    var script = new StringBuilder();
    for (String part : List.of("watch", "controls", "promises", "shown")) {
      try (InputStream source = Walker.class.getResourceAsStream("/walk/" + part + ".js")) {
        script.append(new String(source.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return script.toString();
  }

  WalkView look(int id, Move move, boolean withStorage) {
    var question =
        Map.of(
            "id", id, "move", move, "online", online, "touch", touch, "withStorage", withStorage);
    Object answer = page.evaluate("json => walk.look(json)", JSON.valueToTree(question).toString());
    return parsed(answer, WalkView.class);
  }

  /** Opens the same URL in another tab, at which nobody looks. So it marks nothing as read. */
  Page openAnew(WebBrowser browser) {
    Page fresh = browser.another(page.context(), URI.create("about:blank"));
    fresh.addInitScript("document.hasFocus = () => false");
    fresh.setViewportSize(page.viewportSize().width, page.viewportSize().height);
    fresh.navigate(page.url());
    fresh
        .locator("nav .state.live")
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
    return fresh;
  }

  /** Waits for a tab to come to rest, and returns the lines of text in each of its parts. */
  static Map<String, List<String>> shown(Page tab) {
    Object answer = tab.evaluate("walk.settle().then(walk.shown)");
    return JSON.convertValue(parsed(answer, Object.class), new TypeReference<>() {});
  }

  /** Scrolls to a control. Returns nothing if it has gone meanwhile. */
  Optional<Point> reveal(Control control) {
    Object answer = page.evaluate("index => walk.reveal(index)", control.index());
    return Optional.ofNullable(parsed(answer, Point.class));
  }

  private static <T> T parsed(Object json, Class<T> type) {
    try {
      return JSON.readValue((String) json, type);
    } catch (JsonProcessingException e) {
      throw new AssertionError(json.toString(), e);
    }
  }

  void click(Point point) {
    if (touch) {
      tap(point, Math.max(tappedAt + 1, Instant.now().toEpochMilli() / 1000.0));
    } else {
      page.mouse().click(point.x(), point.y());
    }
  }

  /** Makes the last click a double click, however long ago it was. */
  void clickAgain(Point point) {
    if (touch) {
      tap(point, tappedAt + 0.2);
    } else {
      page.mouse().down(new Mouse.DownOptions().setClickCount(2));
      page.mouse().up(new Mouse.UpOptions().setClickCount(2));
    }
  }

  private void tap(Point point, double time) {
    tappedAt = time;
    String finger = "{x:" + point.x() + ",y:" + point.y() + "}";
    for (String event : List.of("touchStart,touchPoints:[" + finger, "touchEnd,touchPoints:[")) {
      String json = "{timestamp:" + time + ",type:" + event + "]}";
      session.send("Input.dispatchTouchEvent", JsonParser.parseString(json).getAsJsonObject());
    }
  }

  /** Replaces the text of the focused field. */
  void type(String text) {
    page.keyboard().press("ControlOrMeta+a");
    page.keyboard().insertText(text);
  }

  boolean isOnline() {
    return online;
  }

  void setOnline(boolean online) {
    this.online = online;
    page.context().setOffline(!online);
  }
}
