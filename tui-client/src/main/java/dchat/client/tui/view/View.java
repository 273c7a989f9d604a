package dchat.client.tui.view;

import dchat.client.api.ConversationId;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Presence;
import dchat.client.tui.text.Canvas;
import dchat.client.tui.text.Frame;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import java.time.ZoneId;
import java.util.List;

/** Draws the screen. Depends only on the model. */
public final class View {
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

  /** Returns the screen. */
  public Frame draw(Model model) {
    Layout layout = Layout.of(model);
    Canvas canvas = new Canvas(layout.columns(), layout.rows());
    if (layout.isTooSmall()) {
      canvas.put(0, 0, "needs " + Layout.leastSize(), Tone.WARNING);
      return canvas.frame();
    }
    title(canvas, model, layout);
    switch (model.pane().mode()) {
      case Mode.Help help ->
          page(canvas, layout, Help.rows(help.commands(), layout.columns() - 2), help.scroll());
      case Mode.Search search ->
          page(
              canvas,
              layout,
              SearchPage.rows(timeline, search, layout.columns() - 2),
              search.scroll());
      case Mode.Saved saved ->
          page(
              canvas,
              layout,
              SavedPage.rows(timeline, model, saved, layout.columns() - 2, layout.height()),
              0);
      case Mode.ClusterView() -> page(canvas, layout, ClusterPage.rows(model), 0);
      default -> {
        rooms(canvas, model, layout);
        people(canvas, model, layout);
        lines(canvas, model, layout);
      }
    }
    status(canvas, model, layout);
    InputLine.draw(canvas, model, layout);
    return canvas.frame();
  }

  private static void title(Canvas canvas, Model model, Layout layout) {
    Chat chat = model.chat();
    canvas.fill(0, 0, layout.columns(), Tone.BAR);
    int number = chat.number(chat.current());
    String label =
        chat.current().isGroup()
            ? chat.displayNames().label(chat.current(), layout.columns() * 3 / 5)
            : chat.displayNames().label(chat.current());
    int at = canvas.put(0, 1, number + ":" + label, Tone.BAR) + 3;
    String active = chat.active(model.now()).size() + " active ";
    int end =
        canvas.putBefore(
                0, layout.columns(), layout.isNarrow() ? active : "F1 help   " + active, Tone.BAR)
            - 3;
    String topic = subject(model);
    String words = layout.isNarrow() || !topic.isEmpty() ? topic : whoAmI(model);
    canvas.put(0, at, end, Grapheme.fit(words, end - at), Tone.BAR);
  }

  private static String subject(Model model) {
    Conversation room = model.chat().currentRoom();
    if (room.isArchived()) {
      return "ARCHIVED, read-only   " + room.topic();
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
      case Identity.Locked l -> "";
    };
  }

  private static void page(Canvas canvas, Layout layout, List<Row> rows, int scroll) {
    int from = Math.clamp(scroll, 0, Math.max(0, rows.size() - layout.height()));
    for (int i = 0; i < layout.height() && from + i < rows.size(); i++) {
      rows.get(from + i).draw(canvas, layout.top() + i, 1, layout.columns());
    }
  }

  private static void rooms(Canvas canvas, Model model, Layout layout) {
    if (layout.roomsWidth() == 0) {
      return;
    }
    int end = layout.roomsWidth() - 1;
    boolean browsing = model.pane().mode() instanceof Mode.Browsing;
    canvas.put(layout.top(), 1, "ROOMS", browsing ? Tone.SELECTED : Tone.HEADING);
    canvas.putBefore(layout.top(), end, "[+] [-]", Tone.QUIET);
    List<ConversationId> names = model.listing().ids();
    ConversationId marked =
        model.pane().mode() instanceof Mode.Browsing(ConversationId room)
            ? room
            : model.chat().current();
    // The first person is preceded by a heading.
    int heading = (int) names.stream().filter(name -> !name.isDirect()).count();
    boolean people = heading < names.size();
    int rows = names.size() + (people ? 1 : 0);
    int at = names.indexOf(marked) + (people && marked.isDirect() ? 1 : 0);
    int space = layout.height() - 1;
    int first = Math.clamp(at - space / 2, 0, Math.max(0, rows - space));
    for (int i = first; i < rows && i - first < space; i++) {
      int row = layout.top() + 1 + i - first;
      if (people && i == heading) {
        canvas.put(row, 1, "DIRECT", Tone.HEADING);
      } else {
        room(canvas, model, row, names.get(people && i > heading ? i - 1 : i), marked);
      }
    }
  }

  private static void room(
      Canvas canvas, Model model, int row, ConversationId name, ConversationId marked) {
    int end = Layout.of(model).roomsWidth() - 1;
    Conversation room = model.chat().room(name);
    boolean here = name.equals(model.chat().current());
    Tone tone =
        name.equals(marked)
            ? Tone.SELECTED
            : model.listing().isMuted(name) || room.gone().isPresent() || room.isArchived()
                ? Tone.QUIET
                : room.mentions() > 0
                    ? Tone.MENTION
                    : room.unread() > 0 ? Tone.HEADING : Tone.NORMAL;
    String count =
        room.gone().isPresent()
            ? " x"
            : room.isArchived()
                ? " ro"
                : room.unread() == 0 ? "" : " " + number(room) + (room.mentions() > 0 ? "!" : "");
    canvas.fill(row, 0, end, tone == Tone.SELECTED ? tone : Tone.NORMAL);
    String number = (here ? ">" : " ") + model.chat().number(name) + " ";
    int space = end - count.length() - number.length();
    canvas.put(row, 0, number + model.chat().displayNames().label(name, space), tone);
    canvas.putBefore(row, end, count, tone);
  }

  /** The cluster counts up to a thousand. */
  static String number(Conversation room) {
    return room.unread() < 1_000 ? "" + room.unread() : "999+";
  }

  private static void people(Canvas canvas, Model model, Layout layout) {
    if (layout.peopleWidth() == 0) {
      return;
    }
    int column = layout.timelineEnd() + 1;
    canvas.put(layout.top(), column, "ACTIVE", Tone.HEADING);
    List<Presence.Active> active = model.chat().active(model.now());
    for (int i = 0; i < active.size() && i < layout.height() - 1; i++) {
      Presence.Active person = active.get(i);
      boolean own = model.me().filter(person.user()::equals).isPresent();
      boolean recent = person.here();
      String label =
          person.guest() ? person.label() : model.chat().displayNames().brief(person.user());
      String ago = person.ago().filter(d -> !recent).map(d -> " " + d.toMinutes() + "m").orElse("");
      int row = layout.top() + 1 + i;
      String name = Grapheme.fit(own ? "you" : label, layout.peopleWidth() - 4 - ago.length());
      int end = canvas.put(row, column, (recent ? "* " : ". "), recent ? Tone.GOOD : Tone.QUIET);
      end = canvas.put(row, end, name, own ? Tone.OWN : Tone.of(person.user()));
      canvas.put(row, end, ago, Tone.QUIET);
    }
  }

  private void lines(Canvas canvas, Model model, Layout layout) {
    int width = layout.timelineWidth() - 1;
    List<Row> tray = timeline.tray(model, width);
    int trayHeight = Math.min(tray.size(), Math.max(1, layout.height() / 2));
    int height = layout.height() - trayHeight;
    int back = model.pane().scroll().back();
    List<Row> rows = timeline.committed(model, width, height + back);
    int end = Math.max(Math.min(height, rows.size()), rows.size() - back);
    int start = Math.max(0, end - height);
    int top = layout.top() + height - (end - start);
    boolean gone = model.chat().currentRoom().gone().isPresent();
    for (int i = start; i < end; i++) {
      Row shown = gone ? rows.get(i).in(Tone.QUIET) : rows.get(i);
      shown.draw(canvas, top + i - start, layout.timelineColumn(), layout.timelineEnd());
    }
    int hidden = tray.size() - trayHeight;
    for (int i = 0; i < trayHeight; i++) {
      Row above = Row.of(hiddenAbove(model, hidden + 1, width), Tone.PENDING);
      Row shown = i == 0 && hidden > 0 ? above : tray.get(hidden + i);
      shown.draw(canvas, layout.top() + height + i, layout.timelineColumn(), layout.timelineEnd());
    }
    boolean earlier = !model.chat().currentRoom().loaded().live();
    if ((end < rows.size() || earlier) && height > 0) {
      int below = model.pane().scroll().below();
      String hint = below == 0 ? " v older lines, End " : " v " + below + " more below, End ";
      canvas.putBefore(layout.top() + height - 1, layout.timelineEnd() - 1, hint, Tone.SELECTED);
    }
  }

  /** Shows how many messages wait if there is no room for them, and what for. */
  private static String hiddenAbove(Model model, int rows, int width) {
    String words = "      ... " + rows + " rows more above";
    return Timeline.reason(model)
        .map(why -> words + " (" + why + ")")
        .filter(full -> Grapheme.width(full) <= width)
        .orElse(words);
  }

  private void status(Canvas canvas, Model model, Layout layout) {
    Tone tone = StatusLine.tone(model);
    int row = layout.statusRow();
    canvas.fill(row, 0, layout.columns(), tone);
    String clock = " " + timeline.time(model.now()) + " ";
    int end = canvas.putBefore(row, layout.columns(), clock, tone);
    int at = canvas.put(row, 1, end, StatusLine.words(model, layout.isNarrow()), tone);
    at = canvas.put(row, at + 2, end, StatusLine.outbox(model.outbox(), layout.isNarrow()), tone);
    // Unread messages are more important than who is typing.
    for (String news : List.of(StatusLine.activity(model.listing()), StatusLine.typing(model))) {
      if (!news.isEmpty() && at + 2 + Grapheme.width(news) < end) {
        canvas.putBefore(row, end - 1, news, tone);
        end -= Grapheme.width(news) + 2;
      }
    }
  }
}
