package dchat.client.tui.view;

import dchat.client.tui.text.Paragraph.Kind;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Shortens a message's code and output, and hides sentences only if it still doesn't fit on the
 * screen. The browser follows the same rule: see {@code examples/folds.json}.
 */
final class Fold {
  /** A block of this height is never long, and a message of this height fits on any screen. */
  private static final int MAX_ROWS = 20;

  private static final int MAX_SCREEN = 60;
  private static final int LONG_BLOCK_ROWS = 10;
  private static final int MAX_MENTIONS = 3;

  /** What is left of the shortest block, of a mention and of the message's end. */
  private static final int PASSAGE_ROWS = 4;

  /**
   * The rows of one paragraph.
   *
   * @param lastLine the row in which its last line begins
   */
  record Part(Kind kind, List<Row> rows, int lastLine) {
    Part(Kind kind, List<Row> rows) {
      this(kind, rows, 0);
    }
  }

  /**
   * What folding depends on besides the text.
   *
   * @param screen the number of rows that a pane can show
   */
  record Options(boolean isExpanded, int screen, int indent, Addressee reader) {}

  private final List<Part> parts;
  private final Options options;
  private final List<Row> rows = new ArrayList<>();

  /** The rows that are neither code nor output. */
  private final BitSet prose = new BitSet();

  /** The rows that continue a wrapped line of prose. */
  private final BitSet wrapped = new BitSet();

  private Fold(List<Part> parts, Options options) {
    this.parts = parts;
    this.options = options;
    for (Part part : parts) {
      int from = rows.size();
      rows.addAll(part.rows());
      if (part.kind() == Kind.PLAIN || part.kind() == Kind.QUOTE || part.kind() == Kind.ITEM) {
        prose.set(from, rows.size());
        wrapped.set(from + 1, rows.size());
      }
    }
  }

  static List<Row> of(List<Part> parts, Options options) {
    Fold fold = new Fold(parts, options);
    List<Row> folded = fold.rows.size() <= MAX_ROWS ? fold.rows : fold.folded();
    if (options.isExpanded() && folded.size() < fold.rows.size()) {
      fold.rows.add(fold.hint("fold"));
    }
    return options.isExpanded() ? fold.rows : folded;
  }

  private List<Row> folded() {
    int screen = Math.clamp(options.screen(), MAX_ROWS, MAX_SCREEN);
    List<Integer> mentions = options.reader().rowsIn(rows).stream().limit(MAX_MENTIONS).toList();
    List<Row> shown = rows;
    for (int limit = MAX_ROWS; limit >= PASSAGE_ROWS; limit--) {
      shown = without(middleOfBlocks(limit, mentions), mentions, PASSAGE_ROWS);
      if (shown.size() <= screen) {
        return shown;
      }
    }
    // Three mentions may need so much of a small screen that all passages must be shorter.
    for (int passage = PASSAGE_ROWS; passage > 1 && shown.size() > screen; passage--) {
      shown = without(middle(passage), mentions, passage);
    }
    return shown;
  }

  /** Returns the rows to hide if no block may exceed a limit. Errors are often at the end. */
  private BitSet middleOfBlocks(int limit, List<Integer> mentions) {
    BitSet hidden = new BitSet();
    int from = 0;
    for (Part part : parts) {
      int size = part.rows().size();
      int kept = Math.min(limit, size > MAX_ROWS ? LONG_BLOCK_ROWS : size);
      int start = kept - Math.min(PASSAGE_ROWS, kept / 2);
      for (int mention : mentions) {
        if (mention >= from && mention - from <= Math.max(kept, start)) {
          start = Math.max(start, mention - from + PASSAGE_ROWS);
        }
      }
      // A mention near the beginning takes its rows from the end, except for the last one.
      int end = Math.max(1, kept - start);
      if (start + end < size) {
        hidden.set(from + start, from + size - end);
        showBeginning(hidden, from + part.lastLine(), from + size, end);
      }
      from += size;
    }
    hidden.andNot(prose);
    return hidden;
  }

  /** Returns all rows but a beginning of about two passages, and an end of one. */
  private BitSet middle(int passage) {
    BitSet hidden = middleOfBlocks(passage, List.of());
    int from = 0;
    for (int kept = 1; kept < 2 * passage; kept++) {
      from = hidden.nextClearBit(from) + 1;
    }
    hidden.set(Math.min(from, rows.size()), rows.size());
    hidden.clear(rows.size() - passage, rows.size());
    Part last = parts.getLast();
    showBeginning(hidden, rows.size() - last.rows().size() + last.lastLine(), rows.size(), passage);
    return hidden;
  }

  /** Gives half of an end's rows to the beginning of a long last line, which names the error. */
  private static void showBeginning(BitSet hidden, int line, int to, int kept) {
    if (hidden.get(line)) {
      hidden.set(line, to - Math.max(1, kept / 2));
      hidden.clear(line, line + Math.ceilDiv(kept, 2));
    }
  }

  /** Replaces each run of hidden rows by a hint, unless that saves nothing. Keeps the mentions. */
  private List<Row> without(BitSet hidden, List<Integer> mentions, int passage) {
    mentions.forEach(row -> hidden.clear(wrapped.get(row) ? row - 1 : row, row + passage));
    List<Row> shown = new ArrayList<>();
    for (int at = 0, next; at < rows.size(); at = next) {
      next = Math.max(at + 1, hidden.nextClearBit(at));
      String words = prose.get(at, next).isEmpty() ? " more lines" : " more lines of text";
      shown.add(next - at > 1 ? hint((next - at) + words) : rows.get(at));
    }
    return shown;
  }

  private Row hint(String words) {
    var hint = new Row.Span("[" + words + ": ^X v]", Tone.NOTICE);
    return new Row(TextRows.with(Row.indent(options.indent()), hint));
  }
}
