package dchat.client.tui.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The lines typed before, oldest first, and the reader's position among them.
 *
 * @param at position in {@code lines}; their number if none is shown
 * @param draft the line that was being typed when the reader went back
 */
public record History(List<String> lines, int at, String draft) {
  private static final int MOST_LINES = 500;

  public static final History EMPTY = new History(List.of(), 0, "");

  public History {
    lines = List.copyOf(lines);
  }

  /** Adds a line, after the draft that an earlier line has displaced. */
  public History add(String line) {
    return (isAtEnd() || draft.isBlank() ? this : append(draft)).append(line);
  }

  private History append(String line) {
    List<String> more = new ArrayList<>(lines);
    if (more.isEmpty() || !more.getLast().equals(line)) {
      more.add(line);
    }
    if (more.size() > MOST_LINES) {
      more.removeFirst();
    }
    return new History(more, more.size(), "");
  }

  /** Returns these lines after those of an earlier time. */
  public History after(History earlier) {
    List<String> all = new ArrayList<>(earlier.lines);
    all.addAll(lines);
    List<String> last = all.subList(Math.max(0, all.size() - MOST_LINES), all.size());
    return new History(last, last.size(), "");
  }

  /** Removes a line that should never have been typed. */
  public History without(String line) {
    List<String> others = lines.stream().filter(l -> !l.equals(line)).toList();
    return new History(others, others.size(), "");
  }

  /** Goes one step back and keeps {@code typed}. Returns empty at the oldest line. */
  public Optional<History> back(String typed) {
    return at == 0 ? Optional.empty() : Optional.of(keeping(typed).step(-1));
  }

  /** Goes one step forward and keeps {@code typed}. Returns empty at the end. */
  public Optional<History> forward(String typed) {
    return isAtEnd() ? Optional.empty() : Optional.of(keeping(typed).step(1));
  }

  private History step(int lines) {
    return new History(this.lines, Math.max(0, at + lines), draft);
  }

  /** Keeps a new text as the draft, and an earlier line that was changed as another line. */
  private History keeping(String typed) {
    if (isAtEnd()) {
      return new History(lines, at, typed);
    }
    if (typed.isBlank() || shows(typed)) {
      return this;
    }
    History longer = append(typed);
    int added = typed.equals(lines.getLast()) ? 0 : 1;
    int removed = lines.size() + added - longer.lines.size();
    return new History(longer.lines, Math.max(0, at - removed), draft);
  }

  /** Returns whether no earlier line is shown. */
  public boolean isAtEnd() {
    return at == lines.size();
  }

  /** Returns whether {@code typed} is the line at the present position, without a change. */
  public boolean shows(String typed) {
    return Editor.of(shown()).text().equals(Editor.of(typed).text());
  }

  /** Stops showing an earlier line. */
  public History atEnd() {
    return new History(lines, lines.size(), "");
  }

  /** Returns the line at the present position. */
  public String shown() {
    return at == lines.size() ? draft : lines.get(at);
  }
}
