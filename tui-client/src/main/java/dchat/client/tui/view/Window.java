package dchat.client.tui.view;

import dchat.client.tui.model.Line;
import dchat.client.tui.text.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The lines of a pane that are on the screen. They are laid out from one line outwards, so the cost
 * doesn't depend on how far the reader has scrolled.
 *
 * @param placed oldest first; the first and the last may be partly outside
 * @param isAtEnd whether no row lies below the pane
 */
record Window(List<Placed> placed, boolean isAtEnd) {
  /**
   * A line and its rows.
   *
   * @param at its position among the lines
   * @param top the row of the pane in which its body begins
   */
  record Placed(int at, Line line, int top, List<Row> rules, List<Row> body) {
    int start() {
      return top - rules.size();
    }

    int end() {
      return top + body.size();
    }

    Placed from(int row) {
      return new Placed(at, line, row + rules.size(), rules, body);
    }

    Placed until(int row) {
      return new Placed(at, line, row - body.size(), rules, body);
    }

    Placed moved(int rows) {
      return new Placed(at, line, top + rows, rules, body);
    }
  }

  /**
   * Lays out lines around one, but leaves no space below the last line or above the first.
   *
   * @param lines lays out the line at a position, with its body in row 0
   * @param anchor already in its row
   */
  static Window around(Placed anchor, IntFunction<Placed> lines, int count, int height) {
    List<Placed> all = new ArrayList<>(List.of(anchor));
    while (all.getLast().end() <= height && all.getLast().at() + 1 < count) {
      all.add(lines.apply(all.getLast().at() + 1).from(all.getLast().end()));
    }
    int space = height - all.getLast().end();
    all.replaceAll(one -> one.moved(Math.max(0, space)));
    while (all.getFirst().start() > 0 && all.getFirst().at() > 0) {
      all.addFirst(lines.apply(all.getFirst().at() - 1).until(all.getFirst().start()));
    }
    // One row above the first line says whether there are older ones.
    return space < 0 && all.getFirst().start() > 1
        ? around(all.getFirst().from(1), lines, count, height)
        : new Window(all, space >= 0);
  }

  /** Returns the rows within the pane. */
  List<Row> rows(int height) {
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < placed.size(); i++) {
      Placed one = placed.get(i);
      rows.addAll(one.rules());
      Row first = one.body().getFirst();
      // The topmost message always has its name.
      boolean follows = i > 0 && placed.get(i - 1).top() >= 0 && one.rules().isEmpty();
      // Below a name that has a row to itself, a text without a name would stand far to the right.
      follows = follows && Timeline.hasTextBesideName(placed.get(i - 1).body().getFirst());
      rows.add(follows ? Timeline.after(placed.get(i - 1).line(), one.line(), first) : first);
      rows.addAll(one.body().subList(1, one.body().size()));
    }
    int start = placed.isEmpty() ? 0 : placed.getFirst().start();
    return rows.subList(
        Math.clamp(-start, 0, rows.size()), Math.clamp(height - start, 0, rows.size()));
  }
}
