package dchat.client.tui.view;

import dchat.client.tui.input.Editor;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The input, broken into rows between words.
 *
 * @param starts the position of each row's first cluster
 */
record WrappedInput(Editor editor, List<Integer> starts) {
  static final String TAB = "\u2192";

  /** Wraps up to {@code maxRows}. The cursor or a space may take one column beyond the width. */
  static WrappedInput of(Editor editor, int width, int maxRows) {
    List<Integer> starts = new ArrayList<>();
    for (int at = 0;
        at <= editor.clusters().size() && starts.size() < maxRows;
        at = nextRow(editor.clusters(), at, width)) {
      starts.add(at);
    }
    return new WrappedInput(editor, starts);
  }

  private static int nextRow(List<Grapheme> clusters, int start, int width) {
    int used = 0;
    int word = start;
    for (int at = start; at < clusters.size(); at++) {
      Grapheme cluster = clusters.get(at);
      if ("\n".equals(cluster.text())) {
        return at + 1;
      }
      word = " ".equals(cluster.text()) ? at + 1 : word;
      // Every layout runs this, so it is too slow to sanitize here. An invisible cluster only
      // shortens its row.
      used += cluster.width();
      if (used > width) {
        return word > start ? word : Math.max(at, start + 1);
      }
    }
    return clusters.size() + 1;
  }

  /** Returns a cluster as the screen can show it. An invisible one takes no columns. */
  private static Grapheme shown(Grapheme typed) {
    String text = "\t".equals(typed.text()) ? TAB : Sanitizer.line(typed.text());
    return new Grapheme(text, Grapheme.width(text));
  }

  List<Grapheme> row(int row) {
    int end = row + 1 < starts.size() ? starts.get(row + 1) : editor.clusters().size();
    return editor.clusters().subList(starts.get(row), end).stream()
        .map(WrappedInput::shown)
        .toList();
  }

  int cursorRow() {
    return (int) starts.stream().filter(start -> start <= editor.cursor()).count() - 1;
  }

  int cursorColumn() {
    return row(cursorRow()).stream()
        .limit(editor.cursor() - starts.get(cursorRow()))
        .mapToInt(Grapheme::width)
        .sum();
  }

  /** Moves the cursor up or down, or returns empty if there is no such row. */
  Optional<Editor> moved(int step) {
    int row = cursorRow() + step;
    if (row < 0 || row >= starts.size()) {
      return Optional.empty();
    }
    int last = row + 1 < starts.size() ? starts.get(row + 1) - 1 : editor.clusters().size();
    return Optional.of(
        editor.at(Math.min(last, starts.get(row) + editor.cursor() - starts.get(cursorRow()))));
  }
}
