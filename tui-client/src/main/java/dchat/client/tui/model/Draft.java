package dchat.client.tui.model;

import dchat.client.tui.input.Editor;
import java.util.Optional;

/**
 * An unfinished input. It stays in its conversation until the reader decides about it.
 *
 * @param about the earlier message that it belongs to
 */
public record Draft(Editor editor, Optional<Mode.About> about) {
  public static final Draft EMPTY = Draft.of(Editor.EMPTY);

  public static Draft of(Editor editor) {
    return new Draft(editor, Optional.empty());
  }

  /** Returns the text of a new message, which an edit or a reaction has put aside. */
  Editor message() {
    return about.filter(a -> a.act() != Mode.Act.REPLY).map(Mode.About::kept).orElse(editor);
  }

  public boolean isEmpty() {
    return editor.isEmpty() && about.isEmpty();
  }

  /** Adds the message of another draft for the same conversation. */
  Draft and(Draft other) {
    if (isEmpty() || other.isEmpty()) {
      return isEmpty() ? other : this;
    }
    return new Draft(Editor.of(editor.text() + "\n" + other.message().text()), about);
  }
}
