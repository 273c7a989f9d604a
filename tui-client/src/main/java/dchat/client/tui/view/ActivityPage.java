package dchat.client.tui.view;

import dchat.client.api.Outcome;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Activity;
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

/** The page with the mentions and replies, newest first. */
public final class ActivityPage {
  private static final int ROWS_EACH = 2;

  private ActivityPage() {}

  /** Returns how many items fit below the heading. */
  public static int perScreen(int height) {
    return Math.max(1, (height - 1) / ROWS_EACH);
  }

  /** Returns the heading, and the screenful of items that contains the chosen one. */
  public static List<Row> rows(
      Timeline timeline, Model model, Mode.ActivityList list, int width, int height) {
    List<Activity.Item> items = list.activity().items();
    int first = list.chosen() - list.chosen() % perScreen(height);
    int end = Math.min(items.size(), first + perScreen(height));
    String range =
        items.isEmpty()
            ? ""
            : " %d-%d of %d%s"
                .formatted(first + 1, end, items.size(), list.activity().more() ? "+" : "");
    String title =
        list.onlyUnread()
            ? "UNREAD ACTIVITY" + range
            : "ACTIVITY" + range + ", " + model.listing().mentions() + " unread";
    List<Row> rows = new ArrayList<>(List.of(Row.of(title, Tone.HEADING)));
    if (list.outcome().isEmpty()) {
      rows.add(Row.of("loading ...", Tone.QUIET));
    } else if (list.outcome().get() instanceof Outcome.Failed<?> failed) {
      rows.addAll(
          Row.wrap(List.of(), "can't read the list: " + failed.detail(), Tone.ERROR, width));
    } else if (items.isEmpty()) {
      rows.addAll(
          Row.wrap(
              List.of(),
              "nothing here; mentions of you and replies to you appear in this list",
              Tone.QUIET,
              width));
    }
    for (int i = first; i < end; i++) {
      Activity.Item item = items.get(i);
      Tone tone = i == list.chosen() ? Tone.SELECTED : item.read() ? Tone.NORMAL : Tone.MENTION;
      String when = "  " + timeline.dayAndTime(item.message().at());
      String head =
          "%s%2d %s"
              .formatted(
                  item.read() ? " " : "*", i + 1, what(model.chat().displayNames(), item, width));
      rows.add(
          new Row(
              List.of(
                  new Row.Span(Grapheme.fit(head, width), tone),
                  new Row.Span(Grapheme.width(head + when) <= width ? when : "", Tone.QUIET))));
      rows.add(
          Row.of(
              Grapheme.fit("    " + Sanitizer.line(item.message().text()), width),
              item.read() ? Tone.QUIET : Tone.NORMAL));
    }
    return rows;
  }

  private static String what(DisplayNames names, Activity.Item item, int width) {
    ChatEvent message = item.message();
    String author =
        switch (message.standing()) {
          case MEMBER -> names.of(message.user());
          // Only members add people, and that event doesn't say so.
          case GUEST ->
              item.cause() == Cause.ADDED ? names.of(message.user()) : Line.guest(message.user());
          case GONE -> message.user() + " (deleted)";
        };
    String deed =
        switch (item.cause()) {
          case MENTION -> " mentioned you in ";
          case REPLY -> " replied in ";
          case GROUP -> " mentioned your group in ";
          case HERE -> " wrote @here in ";
          case CHANNEL -> " wrote to everybody in ";
          case THREAD -> " replied in ";
          case ADDED -> " added you to ";
        };
    return author
        + deed
        + (message.root().isPresent() || item.cause() == Cause.THREAD ? "a thread in " : "")
        + names.label(message.conversation(), width / 2);
  }
}
