package dchat.client.tui.view;

import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Ui;

/**
 * The positions on a screen of a given size. Three panes if the timeline keeps 72 columns, two from
 * 70 on, below that only the timeline. A screen under 40 by 8 is too small. A thread takes the
 * place of the people, and on narrow screens that of everything.
 *
 * @param roomsWidth width of the rooms pane, with its border and a blank column; 0 if hidden
 * @param peopleWidth width of the people pane; 0 if hidden
 * @param inputRows height of the input, which grows with its lines
 * @param boardRows height of the demo's lines above the status
 * @param threadWidth width of the thread's pane; 0 if hidden
 * @param inThread whether the timeline and the input are those of the thread
 */
public record Layout(
    int columns,
    int rows,
    int roomsWidth,
    int peopleWidth,
    int inputRows,
    int boardRows,
    int threadWidth,
    boolean inThread) {
  /** The input takes at most this part of the screen. */
  private static final int MOST_OF_SCREEN = 4;

  private static final int LEAST_COLUMNS = 40;
  private static final int LEAST_ROWS = 8;
  private static final int COLUMNS_FOR_ROOMS = 70;
  private static final int COLUMNS_FOR_ROOMS_AND_THREAD = 130;
  private static final int COLUMNS_FOR_MARGIN = 90;
  private static final int ROOMS_WIDTH = 18;
  private static final int MOST_ROOMS_WIDTH = 32;

  /** The columns around a name and its number: blanks, a badge and the border. */
  private static final int AROUND_NAME = 7;

  private static final int PEOPLE_WIDTH = 17;

  public static Layout of(Model model) {
    int rows = 1;
    for (Pane pane : model.visible()) {
      if (pane.mode() instanceof Mode.Typing && !pane.editor().isEmpty()) {
        Model typing = model.focus(pane.place());
        int maxRows = model.ui().size().rows() / MOST_OF_SCREEN;
        rows = Math.max(rows, InputLine.wrapped(typing, of(typing, 1), maxRows).starts().size());
      }
    }
    return of(model, rows);
  }

  private static Layout of(Model model, int inputRows) {
    Ui ui = model.ui();
    int columns = ui.size().columns();
    boolean inThread = model.chat().panes().inThread();
    boolean hasThread = inThread || model.isSplit();
    int rooms =
        columns >= (hasThread ? COLUMNS_FOR_ROOMS_AND_THREAD : COLUMNS_FOR_ROOMS)
                && ui.sidebars().rooms()
            ? roomsWidth(model, columns)
            : 0;
    boolean fitsPeople = columns - rooms - PEOPLE_WIDTH >= Timeline.COLUMNS_FOR_FULL_NAMES;
    return new Layout(
        columns,
        ui.size().rows(),
        rooms,
        !hasThread && fitsPeople && ui.sidebars().people() ? PEOPLE_WIDTH : 0,
        inputRows,
        BoardRows.rows(model).size(),
        model.isSplit() ? (columns - rooms) / 2 : inThread ? columns : 0,
        inThread);
  }

  /** The list grows with its names, whether or not the people are shown. */
  private static int roomsWidth(Model model, int columns) {
    int spare = columns - Timeline.TEXT_WIDTH - Timeline.LEAST_INDENT;
    int most = Math.clamp(Math.min(columns * 3 / 10, spare), ROOMS_WIDTH, MOST_ROOMS_WIDTH);
    int digits = String.valueOf(model.chat().ids().size()).length();
    return Math.clamp(digits + model.chat().longestLabel() + AROUND_NAME, ROOMS_WIDTH, most);
  }

  static String leastSize() {
    return LEAST_COLUMNS + "x" + LEAST_ROWS;
  }

  boolean isTooSmall() {
    return columns < LEAST_COLUMNS || rows < LEAST_ROWS;
  }

  /** Returns whether there is only room for essentials. */
  boolean isNarrow() {
    return columns < COLUMNS_FOR_ROOMS;
  }

  /** Returns the first row between title and status. */
  int top() {
    return 1;
  }

  /** Returns the number of rows between title and status. */
  public int height() {
    return Math.max(0, rows - 2 - inputRows - boardRows);
  }

  int statusRow() {
    return rows - 1 - inputRows;
  }

  int inputRow() {
    return rows - inputRows;
  }

  boolean hasWideRooms() {
    return roomsWidth > ROOMS_WIDTH;
  }

  boolean isSplit() {
    return threadWidth > 0 && threadWidth < columns;
  }

  /** Returns the column at which the thread's pane begins, with its border. */
  public int threadColumn() {
    return columns - threadWidth;
  }

  /** Returns the first row of the timeline, which is below the heading of a thread. */
  public int timelineTop() {
    return top() + (inThread ? 1 : 0);
  }

  /** Returns the number of rows for the timeline and the messages that wait below it. */
  public int timelineHeight() {
    return Math.max(0, height() - (inThread ? 1 : 0));
  }

  int timelineColumn() {
    return !inThread ? roomsWidth : isSplit() ? threadColumn() + 2 : 0;
  }

  public int timelineWidth() {
    return timelineEnd() - timelineColumn();
  }

  /** Returns the width of the timeline's rows. A screen of about 80 columns has no right margin. */
  int rowWidth() {
    boolean isTight = columns < COLUMNS_FOR_MARGIN && !isNarrow();
    return timelineWidth() - (isTight ? 0 : 1);
  }

  int timelineEnd() {
    return inThread ? columns : threadColumn() - peopleWidth;
  }

  /** Returns the width of the author's column. */
  int nickWidth() {
    return isNarrow() || isSplit() && threadWidth < COLUMNS_FOR_ROOMS ? 8 : 10;
  }
}
