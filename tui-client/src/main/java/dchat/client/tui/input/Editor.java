package dchat.client.tui.input;

import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The input: its clusters, the cursor, and the last cut text. Immutable; each edit returns a new
 * one.
 *
 * @param cursor in clusters, from 0 to their number
 */
public record Editor(List<Grapheme> clusters, int cursor, String cut) {
  /** The limit for the input's length. No server accepts longer texts. */
  private static final int MOST_CLUSTERS = 20_000;

  public static final Editor EMPTY = new Editor(List.of(), 0, "");

  public Editor {
    clusters = List.copyOf(clusters);
    cursor = Math.clamp(cursor, 0, clusters.size());
  }

  /** Returns an input with this text, however long it is. */
  public static Editor of(String text) {
    return EMPTY.replaceBefore(Sanitizer.sendable(text));
  }

  public String text() {
    return join(0, clusters.size());
  }

  public boolean isEmpty() {
    return clusters.isEmpty();
  }

  /** Returns the text before the cursor. */
  public String before() {
    return join(0, cursor);
  }

  /** Inserts text. A combining mark joins the letter before it. */
  public Editor insert(String text) {
    List<Grapheme> head = Grapheme.split(Sanitizer.sendable(before() + text));
    List<Grapheme> all = Grapheme.split(Sanitizer.sendable(before() + text + after()));
    if (all.size() > MOST_CLUSTERS) {
      return this;
    }
    return new Editor(all, Math.min(head.size(), all.size()), cut);
  }

  public Editor replaceBefore(String text) {
    return new Editor(Grapheme.split(text + after()), Grapheme.split(text).size(), cut);
  }

  public Editor left() {
    return at(cursor - 1);
  }

  public Editor right() {
    return at(cursor + 1);
  }

  /** Returns the lines of the input. */
  public List<List<Grapheme>> lines() {
    List<List<Grapheme>> lines = new ArrayList<>();
    int start = 0;
    for (int i = 0; i <= clusters.size(); i++) {
      if (i == clusters.size() || clusters.get(i).text().equals("\n")) {
        lines.add(clusters.subList(start, i));
        start = i + 1;
      }
    }
    return lines;
  }

  /** Returns the line of the cursor, from 0. */
  public int cursorLine() {
    return (int) clusters.stream().limit(cursor).filter(c -> c.text().equals("\n")).count();
  }

  /** Returns the position of the cursor in its line. */
  public int cursorInLine() {
    return cursor - startOf(cursorLine());
  }

  private int startOf(int line) {
    return lines().stream().limit(line).mapToInt(before -> before.size() + 1).sum();
  }

  /** Moves the cursor to another line, or returns empty if there is none. */
  public Optional<Editor> toLine(int step) {
    int line = cursorLine() + step;
    List<List<Grapheme>> lines = lines();
    return line < 0 || line >= lines.size()
        ? Optional.empty()
        : Optional.of(at(startOf(line) + Math.min(cursorInLine(), lines.get(line).size())));
  }

  public Editor home() {
    return at(0);
  }

  public Editor end() {
    return at(clusters.size());
  }

  public Editor wordLeft() {
    return at(wordStart());
  }

  public Editor wordRight() {
    int to = cursor;
    while (to < clusters.size() && isBlank(to)) {
      to++;
    }
    while (to < clusters.size() && !isBlank(to)) {
      to++;
    }
    return at(to);
  }

  public Editor backspace() {
    return without(cursor - 1, cursor, cut);
  }

  public Editor delete() {
    return without(cursor, cursor + 1, cut);
  }

  public Editor cutWord() {
    return without(wordStart(), cursor, join(wordStart(), cursor));
  }

  public Editor cutToStart() {
    return without(0, cursor, join(0, cursor));
  }

  public Editor cutToEnd() {
    return without(cursor, clusters.size(), join(cursor, clusters.size()));
  }

  public Editor paste() {
    return insert(cut);
  }

  /** Returns this input with the text that was cut in another one. */
  public Editor withCutOf(Editor other) {
    return new Editor(clusters, cursor, other.cut);
  }

  /** Returns an empty input. The cut text can still be pasted. */
  public Editor cleared() {
    return new Editor(List.of(), 0, cut);
  }

  private Editor at(int position) {
    return new Editor(clusters, position, cut);
  }

  private Editor without(int from, int to, String nowCut) {
    if (from < 0 || to > clusters.size() || from == to) {
      return this;
    }
    String rest = join(0, from) + join(to, clusters.size());
    List<Grapheme> left = Grapheme.split(Sanitizer.sendable(rest));
    return new Editor(left, Math.min(from, left.size()), nowCut);
  }

  private int wordStart() {
    int to = cursor;
    while (to > 0 && isBlank(to - 1)) {
      to--;
    }
    while (to > 0 && !isBlank(to - 1)) {
      to--;
    }
    return to;
  }

  private boolean isBlank(int i) {
    return clusters.get(i).text().isBlank();
  }

  private String after() {
    return join(cursor, clusters.size());
  }

  private String join(int from, int to) {
    StringBuilder text = new StringBuilder();
    clusters.subList(from, to).forEach(c -> text.append(c.text()));
    return text.toString();
  }
}
