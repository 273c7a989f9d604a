package dchat.client.browser;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.options.FilePayload;
import dchat.client.browser.WalkView.Control;
import dchat.client.browser.WalkView.Kind;
import dchat.client.browser.WalkView.Point;
import dchat.client.browser.Walker.Move;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Two people use the page at random, while others post, page, delete and change accounts. */
final class Walk {
  private static final int STEPS_PER_TURN = 25;
  private static final String SLIP = "/dm.ben the door code";
  private static final List<String> TEXTS =
      List.of(
          "hello",
          "@here lunch?",
          "@here coffee?",
          SLIP,
          "/search secret",
          "/status",
          "long".repeat(30));
  private static final List<String> KEYS =
      List.of("Tab", "Tab", "Shift+Tab", "Shift+Tab", "Enter", "Enter", "ArrowUp", "ArrowDown");

  private static final List<String> PLACES =
      List.of(
          "/general",
          "/general",
          "/general/activity",
          "/general/threads",
          "/general/pages",
          "/@olga",
          "/@olga",
          "admin/reports",
          "admin/people");

  private record Size(int width, int height) {}

  /** At 100 %, 133 % and 200 %. */
  private static final List<Size> LAPTOP =
      List.of(new Size(1280, 800), new Size(960, 600), new Size(640, 400), new Size(640, 400));

  /** Upright, above its keyboard, and on its side. */
  private static final List<Size> PHONE =
      List.of(new Size(390, 760), new Size(390, 760), new Size(390, 430), new Size(760, 390));

  private record Option(String name, double weight, Runnable action) {}

  private final int seed;
  private final WalkChoices choices;
  private final WalkChat chat;
  private final WalkColleagues colleagues;
  private final WalkJudge judge;
  private final List<Walker> walkers = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private Walker walker;
  private WalkView view;
  private int step;
  private boolean compares;

  /**
   * Walks through a new chat, so that no seed depends on another one.
   *
   * @param prepare is called for each browser profile before it loads the page
   * @throws AssertionError with the broken promise, the seed and the steps
   */
  static void run(int seed, int steps, Path data, Consumer<BrowserContext> prepare)
      throws Exception {
    start(seed, "moderator", data, prepare, walk -> walk.take(steps));
  }

  /** The same with rare events, the owner's pages, and comparisons with a newly loaded page. */
  static void runComparing(int seed, int steps, Path data) throws Exception {
    String role = seed % 4 < 2 ? "moderator" : "owner";
    start(seed, role, data, _ -> {}, walk -> walk.comparing().take(steps));
  }

  /** Takes the shortest way to the rare events that an open page has missed before. */
  static void runRareEvents(Path data) throws Exception {
    start(0, "moderator", data, _ -> {}, walk -> walk.comparing().visitRareEvents());
  }

  private interface Course {
    void take(Walk walk) throws IOException;
  }

  private static void start(
      int seed, String role, Path data, Consumer<BrowserContext> prepare, Course course)
      throws Exception {
    // After each change, the walk waits for two heartbeats.
    List<String> options =
        List.of(
            "-Ddchat.http.events.gather-for=1ms", "-Ddchat.http.events.heartbeat-interval=100ms");
    try (var demo = DemoInBrowser.start(1, data, options);
        var chat = new WalkChat(demo.page(""), WalkChat.WALKERS.get(seed % 2), role)) {
      course.take(new Walk(seed, demo, chat, prepare));
    }
  }

  private Walk(int seed, DemoInBrowser demo, WalkChat chat, Consumer<BrowserContext> prepare)
      throws IOException {
    this.seed = seed;
    this.chat = chat;
    choices = new WalkChoices(seed);
    colleagues = new WalkColleagues(chat);
    judge = new WalkJudge(chat, demo.browser);
    for (String name : WalkChat.WALKERS) {
      walkers.add(new Walker(demo, name, !walkers.isEmpty(), prepare));
    }
  }

  private Walk comparing() {
    compares = true;
    colleagues.begin();
    return this;
  }

  private void visitRareEvents() {
    turnTo(walkers.getFirst());
    meanwhile(colleagues.startPage());
    rarely(colleagues.endPage("deletes"));
    rarely(colleagues.delete());
    rarely(colleagues.restore());
    meanwhile(colleagues.write());
    rarely(colleagues.erase());
    followLink("/@olga");
    rarely(colleagues.retract(walker.name));
    followLink("admin/reports");
    rarely(colleagues.erase());
  }

  private void take(int steps) throws IOException {
    long start = System.nanoTime();
    try {
      for (step = 1; step <= steps; step++) {
        choices.nextStep();
        if (step % STEPS_PER_TURN == 1) {
          turnTo(walkers.get(step / STEPS_PER_TURN % 2));
        }
        choices.weighted(options(), Option::name, Option::weight).action().run();
      }
      for (Walker each : walkers) {
        each.setOnline(true);
        turnTo(each);
      }
    } catch (AssertionError | PlaywrightException e) {
      Path picture = Path.of("target", "walk-" + seed + ".png");
      walker.page.screenshot(new Page.ScreenshotOptions().setPath(picture));
      String report = "%s%nSeed %d fails at step %d; see %s. The steps:%n%s";
      throw new AssertionError(
          report.formatted(e.getMessage(), seed, step, picture, String.join("\n", log)), e);
    }
    Files.write(Path.of("target", "walk-" + seed + ".txt"), log);
    System.out.printf(
        "Walk %d: %d steps of %d ms, %d kinds of controls%n",
        seed, steps, (System.nanoTime() - start) / 1_000_000 / steps, choices.namesUsed());
  }

  /** The page saves with a delay, so its storage is checked when it has been left alone. */
  private void turnTo(Walker next) {
    walker = next;
    note("looks at the " + (walker.touch ? "phone" : "laptop"));
    chat.mayHaveChanged();
    view = judge.after(Move.OTHER, walker, true);
    if (compares && step > 1) {
      compare();
    }
  }

  private List<Option> options() {
    boolean online = walker.isOnline();
    double writing = view.composer().isEmpty() ? 0 : online ? 7 : 40;
    double beside = view.besideCover().isEmpty() ? 0 : view.hasUnsaved() ? 60 : 4;
    double rare = compares ? 2 : 0;
    return List.of(
        new Option("control", view.controls().isEmpty() ? 0 : 70, this::useControl),
        new Option("write", writing, this::write),
        new Option("key", walker.touch ? 0 : 10, () -> press(choices.any("which", KEYS))),
        new Option("escape", view.isCovered() ? 9 : 1, () -> press("Escape")),
        new Option("beside", beside, this::clickBeside),
        new Option("zoom", walker.touch ? 2 : 5, this::resize),
        new Option("back", view.canGoBack() ? 2 : 0, this::goBack),
        new Option("attach", view.composer().isEmpty() ? 0 : 1, this::attach),
        new Option("reload", 1, this::reload),
        new Option("network", online ? 1.5 : 15, this::toggleNetwork),
        new Option("post", 3, () -> meanwhile("posts " + chat.postSomething(choices, walker.name))),
        new Option("delete", view.marks().isEmpty() ? 0 : view.isCovered() ? 4 : 1, this::delete),
        new Option("membership", 2, () -> meanwhile(chat.toggleMembership(walker.name))),
        new Option("erase", 0.4, this::erase),
        new Option("account", rare, () -> rarely(colleagues.changeAccount(choices))),
        new Option("page", rare, () -> rarely(colleagues.changePage(choices))),
        new Option("retract", rare / 4, () -> rarely(colleagues.retract(walker.name))),
        new Option("device", rare, this::useSecondDevice),
        new Option(
            "link",
            view.isCovered() ? 0 : 2 * rare,
            () -> followLink(choices.any("place", PLACES))));
  }

  /** Clicks alone seldom lead to the places where the rare events show. */
  private void followLink(String place) {
    note("follows a link to " + place);
    walker.page.evaluate("place => { location.hash = place; }", place);
    check(Move.OTHER);
  }

  private void useSecondDevice() {
    note(colleagues.onSecondDevice(choices, walker.name));
    chat.mayHaveChanged();
    check(Move.OF_THE_OWNER);
    compare();
  }

  /** Compares at once, because the next steps may load the page's data again. */
  private void rarely(String action) {
    meanwhile(action);
    compare();
  }

  private void compare() {
    judge.compareWithNewPage(walker);
    check(Move.OTHER);
  }

  private void useControl() {
    String name =
        choices.fresh(view.controls(), one -> walker.name + one.name(), Walk::weightOf).name();
    Control control =
        choices.any("one", view.controls().stream().filter(c -> c.name().equals(name)).toList());
    reach(control).ifPresent(point -> use(control, point));
  }

  /** A message leads to many other controls. Its buttons and a dialog's fields are soon gone. */
  private static double weightOf(Control control) {
    if (control.name().endsWith("lines: line") || control.kind() == Kind.FIELD) {
      return 60;
    }
    return control.name().contains("deeds:") ? 5 : 1;
  }

  private Optional<Point> reach(Control control) {
    if (control.inSight()) {
      return Optional.of(control.point());
    }
    note("scrolls to " + control.name());
    Optional<Point> point = walker.reveal(control);
    check(Move.OTHER);
    return point;
  }

  private void use(Control control, Point point) {
    if (choices.chance("quick double click", 0.08)) {
      note("double-clicks " + control.name());
      walker.click(point);
      walker.clickAgain(point);
      check(Move.DOUBLE_CLICK);
      return;
    }
    click(control.name(), point, Move.CLICK);
    switch (control.kind()) {
      case BUTTON -> {
        if (choices.chance("slow double click", 0.2)) {
          note("makes that a double click");
          walker.clickAgain(point);
          check(Move.SECOND_CLICK);
        }
      }
      case FIELD -> type(choices.any("text", List.of("plans", "olga", "ol", "long".repeat(15))));
      case SEARCH -> {
        type("secret");
        press("Enter");
      }
      case LIST -> press("ArrowDown");
      case COMPOSER -> type(choices.any("text", List.of("half a draft", "ask @", "a\nb\nc\nd")));
    }
  }

  private void write() {
    Control composer = view.composer().orElseThrow();
    String text = choices.any("text", TEXTS);
    click(composer.name(), composer.point(), Move.CLICK);
    type(text);
    Move move = text.equals(SLIP) ? Move.SLIP : Move.OTHER;
    if (walker.touch) {
      String send = composer.name().replaceAll(":.*", ": Send");
      view.controls().stream()
          .filter(control -> control.name().equals(send))
          .findFirst()
          .ifPresent(button -> click(send, button.point(), move));
    } else {
      press("Enter", move);
    }
  }

  private void click(String name, Point point, Move move) {
    note((walker.touch ? "taps " : "clicks ") + name);
    walker.click(point);
    check(move);
  }

  private void clickBeside() {
    click("beside it", view.besideCover().getFirst(), Move.BESIDE);
  }

  private void type(String text) {
    note("types " + text.replace("\n", "\\n"));
    walker.type(text);
    check(Move.OTHER);
  }

  private void press(String key) {
    press(key, key.equals("Escape") ? Move.ESCAPE : Move.OTHER);
  }

  private void press(String key, Move move) {
    note("presses " + key);
    walker.page.keyboard().press(key);
    check(move);
  }

  private void goBack() {
    note("goes back");
    walker.page.goBack();
    check(Move.OTHER);
  }

  private void attach() {
    note("attaches a file");
    var file =
        new FilePayload(
            "minutes_of_the_meeting_".repeat(3) + ".txt", "text/plain", new byte[] {'a'});
    walker.page.locator(".composer [type=file]").last().setInputFiles(file);
    check(Move.OTHER);
  }

  private void resize() {
    Size size = choices.any("width", walker.touch ? PHONE : LAPTOP);
    note("has a window of " + size.width() + " x " + size.height());
    walker.page.setViewportSize(size.width(), size.height());
    check(Move.OTHER);
  }

  private void reload() {
    note("reloads");
    walker.page.reload();
    check(Move.RELOAD);
  }

  private void toggleNetwork() {
    note(walker.isOnline() ? "loses the network" : "is online again");
    walker.setOnline(!walker.isOnline());
    chat.mayHaveChanged();
    check(Move.OTHER);
  }

  private void delete() {
    String mark = choices.any("mark", view.marks());
    chat.delete(mark);
    meanwhile("deletes " + mark);
  }

  private void erase() {
    chat.eraseGuest();
    meanwhile("erases the guest");
  }

  private void meanwhile(String action) {
    log.add(step + " the owner " + action);
    chat.mayHaveChanged();
    check(Move.OF_THE_OWNER);
  }

  private void note(String action) {
    log.add(step + " " + walker.name + " " + action);
  }

  private void check(Move move) {
    view = judge.after(move, walker, false);
  }
}
