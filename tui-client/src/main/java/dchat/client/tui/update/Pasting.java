package dchat.client.tui.update;

import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Fences;
import dchat.client.tui.input.Slash;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import dchat.client.tui.text.LongText;
import dchat.client.unicode.Sanitizer;
import java.util.Optional;

/** Handles pasted text in each mode. */
final class Pasting {
  private Pasting() {}

  static Step paste(Model untouched, String text) {
    Model before = Moves.touched(untouched);
    if (before.pane().mode() instanceof Mode.Asking asking) {
      return Step.of(Prompts.pasted(before, asking, text));
    }
    String stripped = text.stripTrailing();
    if (stripped.isEmpty() && !(before.pane().mode() instanceof Mode.Typing)) {
      return Step.of(before);
    }
    if (before.pane().mode() instanceof Mode.Choosing list) {
      return Lists.complete(Lists.show(before, list.filter(list.filter() + stripped)), list);
    }
    if (before.pane().mode() instanceof Mode.Browsing) {
      return Lists.switcher(before, stripped);
    }
    Model model =
        switch (before.pane().mode()) {
          case Mode.Naming _, Mode.NewRoom _, Mode.Confirming _ -> before;
          // Pages close, so that the text isn't lost.
          default -> Prompts.back(before);
        };
    Mode mode = model.pane().mode();
    if (mode instanceof Mode.Naming || mode instanceof Mode.NewRoom) {
      return Step.of(Keys.edit(model, model.pane().editor().insert(Sanitizer.line(stripped))));
    }
    boolean asFile = model.identity() instanceof Identity.Member;
    String draft = model.pane().editor().text();
    if (LongText.isTooLong(asFile && text.length() > draft.length() ? draft + text : text)
        && mode instanceof Mode.Typing
        && !Slash.isPrivate(draft + " " + text)
        && model.pane().about().isEmpty()) {
      return asFile ? Prompts.offerFile(model, text) : Step.of(Prompts.offerParts(model, text));
    }
    Optional<Editor> fenced =
        mode instanceof Mode.Typing && !LongText.isTooLong(text)
            ? Fences.paste(model.pane().editor(), text)
            : Optional.empty();
    Model pasted =
        fenced.isPresent()
            ? Keys.edit(model, fenced.get())
            : Prompts.insert(model, mode instanceof Mode.Typing ? text : stripped);
    boolean isCommand =
        model.pane().draft().isEmpty() && Slash.command(pasted.pane().editor().text()).isPresent();
    return Step.of(
        isCommand
            ? pasted.hint("Enter runs this as a command; to post it, press Home and type /")
            : pasted);
  }
}
