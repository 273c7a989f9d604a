package dchat.client.tui.text;

import dchat.client.unicode.Grapheme;
import java.util.List;
import java.util.Set;

/**
 * The contents of a screen. All rows have the same number of columns. The further columns of a wide
 * cluster are cells without text.
 *
 * @param cursorRow row of the cursor, which is always visible
 */
public record Frame(
    int columns, int rows, List<List<Cell>> cells, int cursorRow, int cursorColumn) {
  /**
   * A cell: a cluster, or one of the further columns of a wide one.
   *
   * @param link the web address that it leads to; may be empty
   */
  public record Cell(String text, int width, Tone tone, String link, Set<Look> looks) {
    public static final Cell BLANK = new Cell(" ", 1, Tone.NORMAL, "", Set.of());

    static Cell of(Grapheme cluster, Row.Span span) {
      return new Cell(cluster.text(), cluster.width(), span.tone(), span.link(), span.looks());
    }

    static Cell restOf(Row.Span span) {
      return new Cell("", 0, span.tone(), span.link(), span.looks());
    }

    public boolean isRestOfWide() {
      return width == 0;
    }
  }

  public Frame {
    cells = List.copyOf(cells);
  }

  /** Returns the text of a row without trailing blanks. */
  public String row(int row) {
    StringBuilder text = new StringBuilder();
    cells.get(row).forEach(cell -> text.append(cell.text()));
    return text.toString().stripTrailing();
  }
}
