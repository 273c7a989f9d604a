package dchat.client.tui.update;

import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Gaze;
import dchat.client.tui.model.LentDraft;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.Transient;
import java.util.Optional;

/** {@code ^X ^E}: opens the draft in an external editor. */
final class EditorChord {
  private EditorChord() {}

  /** Remembers the pane, because {@code ^X} alone selects a message and ends a reply or an edit. */
  static Model begin(Model model) {
    return model.ui(model.ui().chord(Optional.of(model.pane())));
  }

  /** Handles {@code ^E} if it follows {@code ^X}, and no prompt has opened in between. */
  static Optional<Step> complete(Model model) {
    Mode mode = model.pane().mode();
    return model
        .ui()
        .chord()
        .filter(pane -> pane.place().equals(model.chat().place()))
        .filter(pane -> mode instanceof Mode.Typing || mode instanceof Mode.Picking)
        .map(pane -> open(Transient.HINT.remove(Moves.touched(model).pane(pane))));
  }

  /** The editor covers the messages, so none of them counts as seen. */
  private static Step open(Model model) {
    return Step.of(model.ui(model.ui().gaze(Gaze.AWAY)), new Cmd.Edit(LentDraft.of(model)));
  }
}
