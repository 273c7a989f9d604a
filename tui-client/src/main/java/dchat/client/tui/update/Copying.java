package dchat.client.tui.update;

import dchat.client.text.KnownNames;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Step;
import dchat.client.tui.text.Paragraph;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.util.List;

/** Copies messages without the screen's wrapping and sidebars. */
final class Copying {
  private Copying() {}

  /** Copies a message's code block, or its text if it has none. Asks if there are several. */
  static Step code(Model model, Line line) {
    List<String> blocks =
        Paragraph.in(line.text(), KnownNames.ANYBODY).stream()
            .filter(p -> p.kind() == Paragraph.Kind.BLOCK || p.kind() == Paragraph.Kind.OUTPUT)
            .map(Paragraph::code)
            .toList();
    return blocks.size() > 1
        ? Step.of(Prompts.ask(model, new Question.Block(blocks, 0)))
        : text(model, blocks.isEmpty() ? line.text() : blocks.getFirst());
  }

  /** Terminals don't report whether they accept the text, so the note names another way. */
  static Step text(Model model, String text) {
    String note = "copied, if your terminal allows it; otherwise use ^X a";
    return Step.of(model.note(note), new Cmd.Copy(text));
  }

  /** Shows the whole text of the messages that are on screen. */
  static Model bare(Model model, Timeline timeline) {
    var text = new StringBuilder();
    for (Line line : Viewport.of(timeline, model).touched()) {
      if (line.isSaid() && !line.isTakenBack()) {
        String author = line.author(model.chat().displayNames());
        text.append("\n%s %s\n%s\n".formatted(timeline.time(line.at()), author, line.text()));
      }
    }
    return model.mode(new Mode.Bare(text + "\n-- Select text to copy it. Esc returns.\n"));
  }
}
