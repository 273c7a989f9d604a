package dchat.client.browser;

import java.util.List;
import java.util.Optional;

/**
 * What {@code walk/promises.js} reports about a page.
 *
 * @param faults broken promises that the page can keep by itself
 * @param waiting broken promises for which it needs a node's answer
 * @param marks the words that identify other people's messages, on the screen
 * @param storedMarks the same in the browser's storage, if the test has asked for them
 * @param besideCover no point or one: where a click misses the dialog or panel
 * @param writes the requests that the last move has caused, except reads
 */
record WalkView(
    List<String> faults,
    List<String> waiting,
    List<Control> controls,
    List<String> marks,
    List<String> storedMarks,
    boolean isCovered,
    List<Point> besideCover,
    boolean hasUnsaved,
    boolean canGoBack,
    List<String> writes) {

  record Point(double x, double y) {}

  enum Kind {
    BUTTON,
    FIELD,
    SEARCH,
    LIST,
    COMPOSER
  }

  /** Controls with the same purpose have the same name, such as all messages. */
  record Control(int index, String name, Kind kind, Point point, boolean inSight) {}

  Optional<Control> composer() {
    return controls.stream().filter(one -> one.kind() == Kind.COMPOSER).reduce((a, b) -> b);
  }
}
