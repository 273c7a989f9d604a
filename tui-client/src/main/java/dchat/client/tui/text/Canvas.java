package dchat.client.tui.text;

import dchat.client.unicode.Grapheme;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Draws a frame. Text beyond its edges is cut off. */
public final class Canvas {
  private final int columns;
  private final int rows;
  private final Frame.Cell[][] cells;
  private int cursorRow;
  private int cursorColumn;

  public Canvas(int columns, int rows) {
    this.columns = columns;
    this.rows = rows;
    this.cells = new Frame.Cell[rows][columns];
    for (Frame.Cell[] row : cells) {
      Arrays.fill(row, Frame.Cell.BLANK);
    }
  }

  int columns() {
    return columns;
  }

  int rows() {
    return rows;
  }

  /** Writes text from {@code column} on, up to the right edge. Returns the column after it. */
  public int put(int row, int column, String text, Tone tone) {
    return put(row, column, columns, text, tone);
  }

  /** Writes text into the columns from {@code column} up to {@code end}, exclusive. */
  public int put(int row, int column, int end, String text, Tone tone) {
    return put(row, column, end, new Row.Span(text, tone));
  }

  public int put(int row, int column, int end, Row.Span span) {
    int at = column;
    for (Grapheme cluster : Grapheme.split(span.text())) {
      if (at + cluster.width() > Math.min(end, columns)) {
        break;
      }
      if (row >= 0 && row < rows && at >= 0) {
        clearHalves(row, at, at + cluster.width());
        cells[row][at] = Frame.Cell.of(cluster, span);
        for (int i = 1; i < cluster.width(); i++) {
          cells[row][at + i] = Frame.Cell.restOf(span);
        }
      }
      at += cluster.width();
    }
    return at;
  }

  /** Clears wide clusters of which only a part is overwritten. */
  private void clearHalves(int row, int from, int end) {
    int start = from;
    while (cells[row][start].isRestOfWide()) {
      start--;
    }
    Arrays.fill(cells[row], start, from, Frame.Cell.BLANK);
    for (int i = end; i < columns && cells[row][i].isRestOfWide(); i++) {
      cells[row][i] = Frame.Cell.BLANK;
    }
  }

  /** Writes text that ends before {@code end}. Returns the column where it starts. */
  public int putBefore(int row, int end, String text, Tone tone) {
    int start = Math.max(0, end - Grapheme.width(text));
    put(row, start, end, text, tone);
    return start;
  }

  public void fill(int row, int column, int end, Tone tone) {
    put(row, column, end, " ".repeat(Math.max(0, end - column)), tone);
  }

  public void cursor(int row, int column) {
    cursorRow = Math.clamp(row, 0, rows - 1);
    cursorColumn = Math.clamp(column, 0, columns - 1);
  }

  public Frame frame() {
    List<List<Frame.Cell>> lines = new ArrayList<>(rows);
    for (Frame.Cell[] row : cells) {
      lines.add(List.of(row));
    }
    return new Frame(columns, rows, lines, cursorRow, cursorColumn);
  }
}
