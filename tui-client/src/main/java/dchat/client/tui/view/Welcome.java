package dchat.client.tui.view;

import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Lines;
import dchat.client.tui.model.Model;
import dchat.client.tui.text.Canvas;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.ArrayList;
import java.util.List;

/** Tells the reader of a conversation without messages what to do. */
final class Welcome {
  private Welcome() {}

  /** Draws into the middle of the pane's free rows, if they are enough. */
  static void draw(Canvas canvas, Model model, Layout layout, int free) {
    if (free <= 0 || layout.inThread() || !isEmpty(model) || !mayWrite(model)) {
      return;
    }
    List<Row> rows = new ArrayList<>();
    rows.add(Row.of("No messages here yet", Tone.HEADING));
    rows.add(Row.of("Type a message and press Enter.", Tone.NORMAL));
    rows.add(Row.of("", Tone.NORMAL));
    if (model.identity() instanceof Identity.Guest) {
      rows.add(key("/register", "creates your account"));
    }
    rows.add(key("F1", "lists all keys and commands"));
    int width = rows.stream().mapToInt(Row::width).max().orElseThrow();
    int column = layout.timelineColumn() + Math.max(0, layout.timelineWidth() - width) / 2;
    int top = layout.timelineTop() + (free - rows.size()) / 2;
    for (int i = 0; i < rows.size() && rows.size() <= free; i++) {
      rows.get(i).draw(canvas, top + i, column, layout.timelineEnd());
    }
  }

  private static boolean isEmpty(Model model) {
    Lines lines = model.chat().shown().loaded();
    return lines.live() && !lines.older() && lines.all().stream().noneMatch(Line::isSaid);
  }

  private static boolean mayWrite(Model model) {
    Conversation room = model.chat().currentRoom();
    return model.me().isPresent()
        && model.identity().maySend()
        && room.gone().isEmpty()
        && !room.isArchived()
        && room.mayPost().orElse(true)
        && !model.chat().displayNames().isDeactivated(room.id());
  }

  private static Row key(String key, String effect) {
    return new Row(
        List.of(
            new Row.Span("%-11s".formatted(key), Tone.NOTICE), new Row.Span(effect, Tone.QUIET)));
  }
}
