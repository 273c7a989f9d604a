package dchat.client.tui.view;

import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Model;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The part of a pane's lines that fits on the screen.
 *
 * @param tray the rows below the timeline, of which only the last may fit
 * @param height the number of rows of the timeline
 */
public record Viewport(Timeline timeline, Model model, List<Row> tray, int width, int height) {
  /** How many rows stay in sight above the first unread message. */
  private static final int CONTEXT = 2;

  public static Viewport of(Timeline timeline, Model model) {
    Layout layout = Layout.of(model);
    int width = layout.timelineWidth() - 1;
    List<Row> tray = new ArrayList<>(Tray.rows(model, width));
    Conversation room = model.chat().currentRoom();
    if (layout.inThread()) {
      tray.add(ThreadRows.footer(model, width));
    } else if (!room.isJoined() && !room.isArchived() && room.gone().isEmpty()) {
      tray.add(
          Row.of(
              Grapheme.fit(" /join or a message joins " + room.id().label() + " ", width),
              Tone.BAR_WARNING));
    }
    int trayHeight = Math.min(tray.size(), Math.max(1, layout.timelineHeight() / 2));
    return new Viewport(timeline, model, tray, width, layout.timelineHeight() - trayHeight);
  }

  /** Returns the lines of the log whose last row can be seen, oldest first. */
  public List<Line> shown() {
    List<Line> lines = model.chat().shown().lines();
    int wanted = model.pane().scroll().back();
    List<Integer> below = new ArrayList<>();
    int rows = 0;
    for (int i = lines.size() - 1; i >= 0 && rows < height + wanted; i--) {
      below.add(rows);
      rows += timeline.height(model, i, width);
    }
    // There is a rule above the oldest line, and a hint or notices cover the last rows.
    int back = Math.clamp(rows + 1 - height, 0, wanted);
    int lowest = back + Math.max(notices().size(), back > 0 ? 1 : 0);
    return IntStream.range(0, Layout.of(model).isTooSmall() ? 0 : below.size())
        .filter(i -> below.get(i) >= lowest && below.get(i) < back + height)
        .mapToObj(i -> lines.get(lines.size() - 1 - i))
        .filter(line -> !line.isLocal())
        .toList()
        .reversed();
  }

  /**
   * Returns the notices since the last key, if the reader isn't at the end, where they stand. They
   * cover the last rows.
   */
  public List<Row> notices() {
    Conversation room = model.chat().shown();
    if (model.pane().scroll().back() == 0 && room.loaded().live() || !Marks.isAttentive(model)) {
      return List.of();
    }
    List<Row> rows =
        room.lines().stream()
            .filter(line -> line.isLocal() && !line.at().isBefore(model.ui().touched()))
            .flatMap(line -> timeline.rows(model, line, width).stream())
            .toList();
    return rows.subList(Math.max(0, rows.size() - height / 2), rows.size());
  }

  /** Returns how far to scroll back so that the lines from an index on begin near the top. */
  public int backTo(long index) {
    List<Line> lines = model.chat().shown().lines();
    int rows = 0;
    int upToFirst = 0;
    for (int i = lines.size() - 1;
        i >= 0 && (lines.get(i).isLocal() || lines.get(i).index() >= index);
        i--) {
      rows += timeline.height(model, i, width);
      upToFirst = lines.get(i).isLocal() ? upToFirst : rows;
    }
    return upToFirst <= height ? 0 : upToFirst + Math.min(CONTEXT, height / 4) - height;
  }
}
