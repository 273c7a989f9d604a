package dchat.client.tui.view;

import dchat.client.api.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;

/** The page with the messages that the reader has saved, the last saved first. */
public final class SavedPage {
  private static final int ROWS_EACH = 2;

  private SavedPage() {}

  /** Returns how many messages fit below the heading. */
  public static int perScreen(int height) {
    return Math.max(1, (height - 1) / ROWS_EACH);
  }

  /** Returns the heading, and the screenful of messages that contains the chosen one. */
  public static List<Row> rows(
      Timeline timeline, Model model, Mode.Saved page, int width, int height) {
    DisplayNames names = model.chat().displayNames();
    List<ChatEvent> all = page.messages();
    int first = page.chosen() - page.chosen() % perScreen(height);
    int end = Math.min(all.size(), first + perScreen(height));
    String range = all.isEmpty() ? "" : " %d-%d of %d".formatted(first + 1, end, all.size());
    List<Row> rows = new ArrayList<>(List.of(Row.of("SAVED" + range, Tone.HEADING)));
    if (page.outcome().isEmpty()) {
      rows.add(Row.of("loading ...", Tone.QUIET));
    } else if (page.outcome().get() instanceof Outcome.Failed<?> failed) {
      rows.addAll(
          Row.wrap(List.of(), "can't read the list: " + failed.detail(), Tone.ERROR, width));
    } else if (all.isEmpty()) {
      String help = "nothing is saved; ^X chooses a message, and b saves it";
      rows.addAll(Row.wrap(List.of(), help, Tone.QUIET, width));
    }
    for (int i = first; i < end; i++) {
      ChatEvent message = all.get(i);
      rows.add(heading(timeline, names, message, i == page.chosen(), width));
      rows.add(Row.of(Grapheme.fit("  " + Sanitizer.line(message.text()), width), Tone.NORMAL));
    }
    return rows;
  }

  private static Row heading(
      Timeline timeline, DisplayNames names, ChatEvent message, boolean chosen, int width) {
    String author =
        switch (message.standing()) {
          case MEMBER -> names.of(message.user());
          case GUEST -> Line.guest(message.user());
          case GONE -> message.user() + " (deleted)";
        };
    String where =
        (message.root().isPresent() ? "a thread in " : "")
            + names.label(message.conversation(), width / 2);
    return new Row(
        List.of(
            new Row.Span(author, chosen ? Tone.SELECTED : Tone.of(message.user())),
            new Row.Span(
                " in %s, %s, message %d"
                    .formatted(where, timeline.dayAndTime(message.at()), message.index()),
                chosen ? Tone.SELECTED : Tone.QUIET)));
  }
}
