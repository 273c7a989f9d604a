package dchat.client.tui.input;

import dchat.client.tui.text.Emoji;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.List;

/**
 * The input: its clusters, the cursor, and the last cut text. Immutable; each edit returns a new
 * one.
 *
 * @param cursor in clusters, from 0 to their number
 * @param pasted everything that was pasted or recalled since the input was empty. Emoji names and
 *     slashes that occur in it are sent literally
 * @param lastPaste what was pasted last, until the user types or deletes something
 */
public record Editor(
    List<Grapheme> clusters, int cursor, String cut, String pasted, String lastPaste) {
  /** The limit for the input's length. No server accepts longer texts. */
  private static final int MOST_CLUSTERS = 20_000;

  /** Begins a kept text whose first slash is an escape. It never reaches the input. */
  private static final String ESCAPED = "\u2060";

  public static final Editor EMPTY = new Editor(List.of(), 0, "", "", "");

  public Editor {
    clusters = List.copyOf(clusters);
    cursor = Math.clamp(cursor, 0, clusters.size());
    pasted = clusters.isEmpty() ? "" : pasted;
  }

  /** Returns an input with this text, however long it is. It counts as pasted. */
  public static Editor of(String text) {
    return text.startsWith(ESCAPED + "//")
        ? typed(text.substring(1)).withPasted(text.substring(2), "")
        : typed(text).withPasted(text, "");
  }

  /** Returns the input after typing this text. */
  public static Editor typed(String text) {
    return EMPTY.replaceBefore(Sanitizer.sendable(text));
  }

  public String text() {
    return join(0, clusters.size());
  }

  /** Returns the text with emoji for the names that were typed. Only text for posting changes. */
  public String withEmoji() {
    String text = text();
    return text.contains(":") && Slash.isPosted(text)
        ? Emoji.writtenExcept(text, pasted::contains)
        : text;
  }

  /**
   * Returns the text for the history or the disk, from which {@link #of} restores the same message.
   */
  public String kept() {
    String text = withEmoji();
    return text.startsWith("//") && !text.equals(message()) ? ESCAPED + text : text;
  }

  /** Returns the text to post. */
  public String message() {
    return Slash.message(withEmoji(), pasted);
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
    return new Editor(all, Math.min(head.size(), all.size()), cut, pasted, "");
  }

  public Editor replaceBefore(String text) {
    return with(text, after());
  }

  Editor with(String before, String after) {
    return new Editor(
        Grapheme.split(before + after), Grapheme.split(before).size(), cut, pasted, lastPaste);
  }

  public Editor left() {
    return at(cursor - 1);
  }

  public Editor right() {
    return at(cursor + 1);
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

  /** Removes the line breaks at the end, which come along when whole lines are copied. */
  public Editor withoutFinalBreaks() {
    int end = clusters.size();
    while (end > 0 && clusters.get(end - 1).text().equals("\n")) {
      end--;
    }
    return without(end, clusters.size(), cut);
  }

  public Editor cutWord() {
    return without(wordStart(), cursor, join(wordStart(), cursor));
  }

  public Editor cutNextWord() {
    return without(cursor, wordRight().cursor, join(cursor, wordRight().cursor));
  }

  public Editor cutToStart() {
    return without(0, cursor, join(0, cursor));
  }

  public Editor cutToEnd() {
    return without(cursor, clusters.size(), join(cursor, clusters.size()));
  }

  public Editor paste() {
    return paste(cut);
  }

  /** Inserts text that has to be sent literally. */
  public Editor paste(String text) {
    // A final carriage return would otherwise merge with a line feed after the cursor.
    Editor longer = insert(Sanitizer.sendable(text));
    return longer == this
        ? this
        : longer.withPasted(cursor == 0 ? "\n" + text : text, Sanitizer.sendable(text));
  }

  private Editor withPasted(String text, String last) {
    return new Editor(clusters, cursor, cut, pasted + text, last);
  }

  /** Returns this input with another text for {@link #paste()}. */
  public Editor withCut(String text) {
    return new Editor(clusters, cursor, text, pasted, lastPaste);
  }

  /** Returns this input with the text that was cut in another one. */
  public Editor withCutOf(Editor other) {
    return withCut(other.cut);
  }

  /** Returns an empty input. The cut text can still be pasted. */
  public Editor cleared() {
    return new Editor(List.of(), 0, cut, pasted, "");
  }

  public Editor at(int position) {
    return new Editor(clusters, position, cut, pasted, lastPaste);
  }

  private Editor without(int from, int to, String nowCut) {
    if (from < 0 || to > clusters.size() || from == to) {
      return this;
    }
    String rest = join(0, from) + join(to, clusters.size());
    List<Grapheme> left = Grapheme.split(Sanitizer.sendable(rest));
    return new Editor(left, Math.min(from, left.size()), nowCut, pasted, "");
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

  String after() {
    return join(cursor, clusters.size());
  }

  private String join(int from, int to) {
    StringBuilder text = new StringBuilder();
    clusters.subList(from, to).forEach(c -> text.append(c.text()));
    return text.toString();
  }
}
