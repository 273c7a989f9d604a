package dchat.client.tui.view;

import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.text.Canvas;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import java.util.List;

/** Draws the lines of a pane, and says where there is more to read. */
final class TimelinePane {
  private static final int COLUMNS_FOR_READ = 100;

  private TimelinePane() {}

  static void draw(Canvas canvas, Viewport port, Layout layout) {
    Model model = port.model();
    int height = port.height();
    boolean gone = model.chat().currentRoom().gone().isPresent();
    boolean isBack = !port.window().isAtEnd() || !model.chat().shown().loaded().live();
    List<Row> shown = port.rows();
    List<Row> notices = isBack ? port.notices() : List.of();
    shown.subList(Math.clamp(height - notices.size(), 0, shown.size()), shown.size()).clear();
    shown.addAll(notices);
    int top = layout.timelineTop() + height - shown.size();
    for (int i = 0; i < shown.size(); i++) {
      (gone ? shown.get(i).in(Tone.QUIET) : shown.get(i))
          .draw(canvas, top + i, layout.timelineColumn(), layout.timelineEnd());
    }
    Welcome.draw(canvas, model, layout, height - shown.size());
    tray(canvas, port, layout);
    if (isBack && height > 0 && notices.isEmpty()) {
      int row = layout.timelineTop() + height - 1;
      canvas.fill(row, layout.timelineColumn(), layout.timelineEnd(), Tone.NORMAL);
      canvas.putBefore(row, layout.timelineEnd() - 1, below(port), Tone.SELECTED);
    }
  }

  /** Returns the hint for the row above the pane, where it covers no message, or nothing. */
  static String above(Viewport port) {
    PlaceState room = port.model().chat().shown();
    if (room.reading().overlooked().isPresent()) {
      List<Line> lines = room.overlooked(port.model().reader());
      boolean hasFirst = room.coversOverlooked() && !lines.isEmpty();
      String since = hasFirst ? " since " + port.timeline().time(lines.getLast().at()) : "";
      return " ^ %d%s new%s: Alt-u "
          .formatted(
              Math.max(1, lines.size()),
              hasFirst && room.loaded().live() ? "" : "+",
              port.hasUnreadAbove() ? ", unread above" : since);
    }
    if (!port.hasUnreadAbove()) {
      return "";
    }
    return Layout.of(port.model()).columns() >= COLUMNS_FOR_READ
        ? " ^ unread above: Alt-u, /read "
        : " ^ unread above: Alt-u ";
  }

  private static String below(Viewport port) {
    PlaceState room = port.model().chat().shown();
    long unseen = port.unseenBelow();
    // Only messages that are loaded up to the end can be counted.
    if (unseen > 0 && room.loaded().live()) {
      return " v " + unseen + " more below, End ";
    }
    return unseen > 0 || room.unread() > 0 ? " v more unread: PgDn, End " : " v older lines, End ";
  }

  private static void tray(Canvas canvas, Viewport port, Layout layout) {
    int trayHeight = layout.timelineHeight() - port.height();
    int hidden = port.tray().size() - trayHeight;
    for (int i = 0; i < trayHeight; i++) {
      Row row =
          i == 0 && hidden > 0
              ? Row.of(hiddenAbove(port.model(), hidden + 1, port.width()), Tone.PENDING)
              : port.tray().get(hidden + i);
      row.draw(
          canvas,
          layout.timelineTop() + port.height() + i,
          layout.timelineColumn(),
          layout.timelineEnd());
    }
  }

  /** Shows how many messages wait if there is no room for them, and what for. */
  private static String hiddenAbove(Model model, int rows, int width) {
    String words = "      ... " + rows + " rows more above";
    return OutboxRows.reason(model)
        .map(why -> words + " (" + why + ")")
        .filter(full -> Grapheme.width(full) <= width)
        .orElse(words);
  }
}
