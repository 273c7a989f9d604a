package dchat.client.tui.view;

import dchat.client.api.messages.MessageDetails;
import dchat.client.api.threads.PageStatus;
import dchat.client.api.threads.ThreadSummary;
import dchat.client.text.Formats;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.ThreadChanges;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a timeline shows about threads: below a root, below a reply, and around a thread's pane. */
public final class ThreadRows {
  private ThreadRows() {}

  /** Returns the rows that follow a message. */
  static List<Row> below(Timeline timeline, Model model, Line line, int indent, int width) {
    boolean inThread = model.chat().place().isThread();
    if (line.root().isPresent()) {
      String words =
          inThread
              ? "(also sent to " + label(model, width / 3) + ")"
              : "in the thread of "
                  + excerpt(model, line.root().get().user(), line.root().get().text());
      List<Row.Span> spans = new ArrayList<>(List.of(new Row.Span(" ".repeat(indent), Tone.QUIET)));
      // An alert that fired again would otherwise be the room's last word on it.
      List<Row.Span> badges = badges(model, line);
      if (!inThread && width - indent > 2 * new Row(badges).width()) {
        spans.addAll(badges);
      }
      spans.add(
          new Row.Span(
              Grapheme.fit(words, Math.max(4, width - new Row(spans).width())), Tone.QUIET));
      return line.isOnlyInThread() || line.isTakenBack() ? List.of() : List.of(new Row(spans));
    }
    if (inThread) {
      return List.of(Timeline.rule(" " + count(line.summary()) + " ", width, Tone.QUIET));
    }
    Conversation room = model.chat().currentRoom();
    List<Row.Span> spans = summary(timeline, model, line, ThreadChanges.isNew(room, line));
    if (model
        .chat()
        .find(Place.of(room.id(), line.id()))
        .filter(state -> !state.draft().isEmpty())
        .isPresent()) {
      spans.add(new Row.Span(spans.isEmpty() ? "(draft of a reply)" : " (draft)", Tone.WARNING));
    }
    return spans.isEmpty() ? List.of() : Row.wrap(Row.indent(indent), spans, width);
  }

  /** Returns the badges of a root, and how many replies it has, when and by whom. */
  public static List<Row.Span> summary(Timeline timeline, Model model, Line root, boolean isNew) {
    ThreadSummary summary = root.summary();
    List<Row.Span> spans = badges(model, root);
    if (summary.replies() > 0) {
      String names =
          summary.repliedBy().stream()
              .map(name -> ", " + model.chat().displayNames().of(name))
              .collect(Collectors.joining());
      String last =
          summary.lastReplyAt().map(at -> ", last " + timeline.recent(at, model.now())).orElse("");
      spans.add(
          new Row.Span(
              count(summary) + (isNew ? " (new)" : ""), isNew ? Tone.MENTION : Tone.NOTICE));
      spans.add(new Row.Span(last + names, Tone.QUIET));
    }
    return spans;
  }

  private static List<Row.Span> badges(Model model, Line line) {
    List<Row.Span> spans = new ArrayList<>(state(line).stream().toList());
    line.details().threading().page().ifPresent(page -> spans.add(badge(model, page)));
    return spans;
  }

  private static Row.Span badge(Model model, PageStatus page) {
    String taker =
        page.takenBy().map(name -> " by " + model.chat().displayNames().of(name)).orElse("");
    return switch (page.state()) {
      case WAITING -> new Row.Span("[Paging] ", Tone.ERROR);
      case UNANSWERED -> new Row.Span("[Nobody answered] ", Tone.ERROR);
      case TAKEN -> new Row.Span("[Taken" + taker + "] ", Tone.GOOD);
      case UNKNOWN -> new Row.Span("[Page] ", Tone.WARNING);
    };
  }

  private static Optional<Row.Span> state(Line line) {
    return line.alertState()
        .map(
            state ->
                switch (state) {
                  case FIRING -> new Row.Span("[FIRING] ", Tone.ERROR);
                  case RESOLVED -> new Row.Span("[RESOLVED] ", Tone.GOOD);
                });
  }

  private static String count(ThreadSummary summary) {
    return summary.replies() == 0
        ? "no replies"
        : Formats.count(summary.replies(), "reply", "replies");
  }

  /** Returns the author and the text of a root in one line. */
  static String excerpt(Model model, String user, String text) {
    return model.chat().displayNames().of(user)
        + ": "
        + (text.isEmpty() ? "(deleted)" : Sanitizer.line(text));
  }

  /** Returns the first row of a thread's pane. It names the root, which may be far above. */
  static Row heading(Model model, boolean hasKeyboard, int width) {
    Optional<Line> root = model.chat().find(model.chat().place()).flatMap(PlaceState::root);
    List<Row.Span> spans =
        new ArrayList<>(
            List.of(
                new Row.Span("THREAD", hasKeyboard ? Tone.SELECTED : Tone.HEADING),
                new Row.Span(" ", Tone.NORMAL)));
    if (root.isPresent()) {
      Line line = root.get();
      spans.addAll(badges(model, line));
      spans.add(
          new Row.Span(
              count(line.summary())
                  + (line.details().is(MessageDetails.FOLLOWING) ? ", following  " : "  "),
              Tone.HEADING));
      int space = Math.max(1, width - new Row(spans).width());
      spans.add(
          new Row.Span(Grapheme.fit(excerpt(model, line.user(), line.text()), space), Tone.QUIET));
    }
    return new Row(spans);
  }

  /** Returns the last row of a thread's pane: where a reply goes, and as many keys as fit. */
  static Row footer(Model model, int width) {
    boolean also = model.pane().alsoInRoom();
    String box = (also ? "[x]" : "[ ]") + " also send to " + label(model, Math.max(8, width - 40));
    String keys =
        Stream.of(": Alt-s   ^T other pane, Esc closes", ": Alt-s  Esc closes", ": Alt-s")
            .filter(words -> Grapheme.width(box + words) <= width)
            .findFirst()
            .orElse("");
    return new Row(
        List.of(
            new Row.Span(box, also ? Tone.WARNING : Tone.QUIET), new Row.Span(keys, Tone.QUIET)));
  }

  private static String label(Model model, int width) {
    return model.chat().displayNames().label(model.chat().current(), width);
  }
}
