package dchat.client.tui.view;

import dchat.client.api.ConversationId;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Listing;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Presence;
import dchat.client.tui.text.Canvas;
import dchat.client.tui.text.Frame;
import dchat.client.tui.text.Look;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the screen. Depends only on the model. */
public final class View {
  /** On narrower screens, the title names threads only while some are unread. */
  private static final int COLUMNS_FOR_THREADS_KEY = 100;

  private final Timeline timeline;

  /**
   * @param zone the time zone for times
   */
  public View(ZoneId zone) {
    this.timeline = new Timeline(zone);
  }

  public Timeline timeline() {
    return timeline;
  }

  /** Returns whether the screen has room for the panes, and nothing covers them. */
  public static boolean showsPanes(Model model) {
    Mode mode = model.pane().mode();
    return !mode.isPage() && !TwoFactorPage.isShown(mode) && !Layout.of(model).isTooSmall();
  }

  /** Returns the screen. */
  public Frame draw(Model model) {
    Layout layout = Layout.of(model);
    Canvas canvas = new Canvas(layout.columns(), layout.rows());
    if (layout.isTooSmall()) {
      canvas.put(0, 0, "needs " + Layout.leastSize(), Tone.WARNING);
      return canvas.frame();
    }
    if (TwoFactorPage.isShown(model.pane().mode())) {
      TwoFactorPage.draw(canvas, model.pane().mode(), layout);
      InputLine.draw(canvas, model, layout);
      return canvas.frame();
    }
    String hint = "";
    int width = layout.columns() - 2;
    switch (model.pane().mode()) {
      case Mode.Help help -> page(canvas, layout, Help.rows(help.commands(), width), help.scroll());
      case Mode.Choosing list ->
          page(
              canvas,
              layout,
              new ListPage(timeline, model, list, width, layout.height()).rows(),
              0);
      case Mode.Preview preview ->
          page(canvas, layout, PreviewPage.rows(preview, width), preview.scroll());
      case Mode.ClusterView() -> page(canvas, layout, ClusterPage.rows(model), 0);
      default -> {
        RoomsPane.draw(canvas, model, layout);
        people(canvas, model, layout);
        for (Pane pane : model.visible()) {
          hint += pane(canvas, model.focus(pane.place()), pane == model.pane());
        }
      }
    }
    BoardRows.draw(canvas, model, layout);
    title(canvas, model, layout, hint);
    status(canvas, model, layout);
    InputLine.draw(canvas, model, layout);
    return canvas.frame();
  }

  /** Draws a pane, and returns its hint for the title. A thread has a heading for that. */
  private String pane(Canvas canvas, Model model, boolean hasKeyboard) {
    Layout layout = Layout.of(model);
    Viewport port = Viewport.of(timeline, model);
    String hint = TimelinePane.above(port);
    if (layout.inThread()) {
      ThreadRows.heading(model, hasKeyboard, layout.timelineWidth() - 1)
          .draw(canvas, layout.top(), layout.timelineColumn(), layout.timelineEnd());
      canvas.putBefore(layout.top(), layout.timelineEnd() - 1, hint, Tone.SELECTED);
      if (layout.isSplit()) {
        border(canvas, layout, layout.threadColumn(), hasKeyboard);
      }
    }
    TimelinePane.draw(canvas, port, layout);
    return layout.inThread() ? "" : hint;
  }

  /** Draws the line between two panes. */
  static void border(Canvas canvas, Layout layout, int column, boolean hasKeyboard) {
    for (int row = layout.top(); row < layout.top() + layout.height(); row++) {
      canvas.put(row, column, "│", hasKeyboard ? Tone.FOCUS : Tone.BORDER);
    }
  }

  /** Draws the badge of threads before {@code end}, and returns where the text before it ends. */
  private static int threads(Canvas canvas, Model model, Layout layout, int end) {
    int unread = model.listing().threads().size();
    boolean hasRoom = layout.columns() >= COLUMNS_FOR_THREADS_KEY;
    if (unread == 0 && !(hasRoom && model.chat().attention().threads().isKept())) {
      return end;
    }
    String words =
        (hasRoom ? " F2 threads " : " F2 ") + (unread > 0 ? RoomsPane.badge(unread) + " " : "");
    return canvas.putBefore(0, end + 1, words, unread > 0 ? Tone.BAR_WARNING : Tone.BAR) - 2;
  }

  private static void title(Canvas canvas, Model model, Layout layout, String hint) {
    Chat chat = model.chat();
    canvas.fill(0, 0, layout.columns(), Tone.BAR);
    int number = chat.number(chat.current());
    String label =
        chat.current().isGroup()
            ? chat.displayNames().label(chat.current(), layout.columns() * 3 / 5)
            : chat.displayNames().label(chat.current());
    var name = new Row.Span(number + ":" + label, Tone.BAR, "", Set.of(Look.BOLD));
    int at = canvas.put(0, 1, layout.columns(), name) + 3;
    String active =
        chat.active(model.now()).stream().filter(one -> !one.isIdle()).count() + " active ";
    String corner = !hint.isEmpty() ? hint : layout.isNarrow() ? active : "F1 help   " + active;
    int end =
        canvas.putBefore(0, layout.columns(), corner, hint.isEmpty() ? Tone.BAR : Tone.BAR_WARNING)
            - 3;
    if (model.hasOwnRooms()) {
      int mentions = model.listing().mentions();
      String activity =
          (layout.isNarrow() ? "F3" : "F3 activity")
              + (mentions > 0 ? " " + RoomsPane.badge(mentions) : "");
      end =
          canvas.putBefore(
                  0, end + 1, " " + activity + " ", mentions > 0 ? Tone.BAR_WARNING : Tone.BAR)
              - 2;
    }
    end = threads(canvas, model, layout, end);
    String topic = ((chat.currentRoom().isPrivate() ? "PRIVATE   " : "") + subject(model)).strip();
    String words = layout.isNarrow() || !topic.isEmpty() ? topic : whoAmI(model);
    canvas.put(0, at, end, Grapheme.fit(words, end - at), Tone.BAR);
  }

  private static String subject(Model model) {
    Conversation room = model.chat().currentRoom();
    if (room.isArchived()) {
      return "ARCHIVED, read-only   " + room.topic();
    }
    if (!room.mayPost().orElse(true)) {
      return "ONLY SOME POST   " + room.topic();
    }
    if (model.chat().displayNames().isDeactivated(room.id())) {
      return "DEACTIVATED, read-only";
    }
    return model.me().map(ConversationId::direct).filter(room.id()::equals).isPresent()
        ? "notes to yourself"
        : room.topic();
  }

  private static String whoAmI(Model model) {
    String name = model.me().orElse("");
    return switch (model.identity()) {
      case Identity.Guest g -> name.isEmpty() ? "" : "you are " + name + ", a guest";
      case Identity.Member m -> "you are " + name;
      case Identity.Joining _, Identity.Locked _ -> "";
    };
  }

  private static void page(Canvas canvas, Layout layout, List<Row> rows, int scroll) {
    int from = Math.clamp(scroll, 0, Math.max(0, rows.size() - layout.height()));
    for (int i = 0; i < layout.height() && from + i < rows.size(); i++) {
      rows.get(from + i).draw(canvas, layout.top() + i, 1, layout.columns());
    }
  }

  private static void people(Canvas canvas, Model model, Layout layout) {
    if (layout.peopleWidth() == 0) {
      return;
    }
    border(canvas, layout, layout.timelineEnd(), false);
    int column = layout.timelineEnd() + 2;
    List<Presence.Active> active = model.chat().active(model.now());
    canvas.put(
        layout.top(),
        column,
        active.size() < layout.height() ? "ACTIVE" : "ACTIVE (/who)",
        Tone.HEADING);
    for (int i = 0; i < active.size() && i < layout.height() - 1; i++) {
      Presence.Active person = active.get(i);
      boolean own = model.me().filter(person.user()::equals).isPresent();
      boolean recent = person.here();
      String label =
          person.guest() ? person.label() : model.chat().displayNames().brief(person.user());
      String ago =
          person
              .ago()
              .filter(d -> !recent)
              .map(d -> " " + d.toMinutes() + "m")
              .orElse(person.isIdle() ? " idle" : "");
      int row = layout.top() + 1 + i;
      String name = Grapheme.fit(own ? "you" : label, layout.peopleWidth() - 4 - ago.length());
      int end = canvas.put(row, column, (recent ? "* " : ". "), recent ? Tone.GOOD : Tone.QUIET);
      end = canvas.put(row, end, name, own ? Tone.OWN : Tone.of(person.user()));
      canvas.put(row, end, ago, Tone.QUIET);
    }
  }

  private void status(Canvas canvas, Model model, Layout layout) {
    Tone tone = StatusLine.tone(model);
    int row = layout.statusRow();
    canvas.fill(row, 0, layout.columns(), tone);
    String clock = " " + timeline.time(model.now()) + " ";
    int end = canvas.putBefore(row, layout.columns(), clock, tone);
    Listing listing = model.listing();
    // Everything else gives way to the shortest form of what is unread.
    String least = StatusLine.activity(listing, 0);
    int limit = least.isEmpty() ? end : end - least.length() - 2;
    String quiet = model.chat().attention().quietHours().include(model.now()) ? "QUIET" : "";
    String pause = model.chat().attention().pause(model.now()).isPresent() ? "PAUSED" : quiet;
    String state =
        Stream.of(
                StatusLine.isPaged(model) ? "PAGED (/take)" : "",
                StatusLine.words(model, layout.isNarrow()),
                StatusLine.outbox(model.outbox(), layout.isNarrow()),
                pause,
                model.identity().expiresSoon() ? "SESSION EXPIRES (/login)" : "")
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("  "));
    int at =
        canvas.put(
            row, 1, limit, state.length() < limit ? state : StatusLine.withoutNodes(state), tone);
    String typing = StatusLine.typing(model);
    boolean typingFits = !typing.isEmpty() && at + 3 + Grapheme.width(typing) <= limit;
    int space = end - at - 3 - (typingFits ? Grapheme.width(typing) + 2 : 0);
    String activity = StatusLine.activity(listing, space);
    int before = activity.isEmpty() ? end - 1 : canvas.putBefore(row, end - 1, activity, tone) - 2;
    if (typingFits) {
      canvas.putBefore(row, before, typing, tone);
    }
  }
}
