package dchat.client.browser;

import dchat.client.browser.Walker.Move;
import dchat.client.fake.WebBrowser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Looks at a page until it keeps all promises. A page that does so at once costs one call, and a
 * slow machine only makes the walk slower.
 */
final class WalkJudge {
  static final String FORGETS = "the page drops what the node would refuse";

  /** The longest promise: erased messages disappear within a minute. */
  private static final Duration WITH_NODE = Duration.ofSeconds(75);

  /** Each look takes at least two frames, so this limit grows on a slow machine. */
  private static final int LOOKS_AT_REST = 100;

  /**
   * A fast machine must outwait the page's timers too, or it would fail where a slow one passes.
   */
  private static final Duration AT_REST = Duration.ofSeconds(12);

  private final WalkChat chat;
  private final WebBrowser browser;
  private int moves;

  WalkJudge(WalkChat chat, WebBrowser browser) {
    this.chat = chat;
    this.browser = browser;
  }

  WalkView after(Move move, Walker walker, boolean withStorage) {
    moves++;
    long start = System.nanoTime();
    for (int looks = 0; ; ) {
      WalkView view = walker.look(moves, move, withStorage);
      if (!browser.errors().isEmpty()) {
        throw new AssertionError("no exception: " + browser.errors());
      }
      if (!view.writes().isEmpty()) {
        chat.mayHaveChanged();
      }
      List<String> waiting = new ArrayList<>(view.waiting());
      if (walker.isOnline()) {
        refused(walker, view.marks(), "on the screen").forEach(waiting::add);
        refused(walker, view.storedMarks(), "in storage").forEach(waiting::add);
      }
      List<String> faults = waiting.isEmpty() ? view.faults() : waiting;
      if (faults.isEmpty()) {
        return view;
      }
      long waited = System.nanoTime() - start;
      if (waiting.isEmpty()
          ? ++looks > LOOKS_AT_REST && waited > AT_REST.toNanos()
          : waited > WITH_NODE.toNanos()) {
        throw new AssertionError(String.join("\n", faults));
      }
    }
  }

  void compareWithNewPage(Walker walker) {
    if (walker.isOnline()) {
      WalkComparison.check(walker, browser);
    }
  }

  private Stream<String> refused(Walker walker, List<String> marks, String place) {
    return chat.refusedTo(walker.name, marks).stream()
        .map(mark -> FORGETS + ": " + mark + " is still " + place);
  }
}
