package dchat.client.tui.view;

import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageDetails;
import dchat.client.text.KnownNames;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Reader;
import dchat.client.tui.text.Paragraph;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lays out the lines of a pane as rows of a given width. Used by one thread. */
public final class Timeline {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("EEE d MMM yyyy", Locale.ENGLISH);

  private static final Pattern ROOM = Pattern.compile("#(([\\w.-]{0,39}[A-Za-z0-9])[._-]*)");

  private static final String ACTION = "* ";

  /** The column for full names, and the width of a pane from which on it is worth its space. */
  private static final int FULL_NAME_WIDTH = 17;

  static final int COLUMNS_FOR_FULL_NAMES = 72;

  /** If the names' column leaves less for texts, those of several rows go below their names. */
  static final int TEXT_WIDTH = 56;

  /** A text gives columns to labels of bots, which may never come, only if it keeps these. */
  private static final int AMPLE_TEXT = 80;

  static final int LEAST_INDENT = 3;

  /** A name that leaves fewer columns in its row stands above its text. */
  private static final int LEAST_TEXT = 12;

  /** After fewer blank columns than these, a text could pass for somebody's name. */
  private static final int LEAST_BLANK = 5;

  private static final int TIME_WIDTH = "00:00 ".length();

  /** The title, the status line, the input, and a hint or a thread's heading. */
  private static final int ROWS_AROUND_PANE = 4;

  private static final int MAX_CACHED = 500;

  private final ZoneId zone;
  private final Map<Appearance, List<Row>> cache = new HashMap<>();
  private final DateTimeFormatter time;

  /** Everything that the rows of a message depend on. */
  private record Appearance(
      Line line,
      int width,
      int nickWidth,
      boolean isChosen,
      Fold.Options fold,
      List<String> found,
      Reader reader,
      DisplayNames names,
      List<String> rooms) {
    // checkstyle-ignore EqualsHashCode: the record's equals fits; hashing a whole line is slow
    @Override
    public int hashCode() {
      return (Long.hashCode(line.index()) + line.at().hashCode()) * 31 + width;
    }
  }

  Timeline(ZoneId zone) {
    this.zone = zone;
    this.time = DateTimeFormatter.ofPattern("HH:mm").withZone(zone);
  }

  public String time(Instant at) {
    return time.format(at);
  }

  /** Returns a time, with its day unless that is today. */
  String recent(Instant at, Instant now) {
    return LocalDate.ofInstant(at, zone).equals(LocalDate.ofInstant(now, zone))
        ? time(at)
        : dayAndTime(at);
  }

  String dayAndTime(Instant at) {
    return DAY.format(at.atZone(zone)) + " " + time(at);
  }

  /** Returns the rows of a line, with those about its thread. */
  List<Row> body(Model model, Line line, int width) {
    List<Row> rows = new ArrayList<>(rows(model, QuoteRows.withoutUrl(model, line), width));
    if (line.isSaid()) {
      int aboveReactions =
          rows.size() - (line.details().reactions().isEmpty() || isAction(line) ? 0 : 1);
      rows.addAll(aboveReactions, QuoteRows.of(this, model, line, width));
      rows.addAll(ThreadRows.below(this, model, line, indent(model), width));
    }
    return rows;
  }

  /** Returns the rules above the line at this position. */
  List<Row> rules(PlaceState room, int at, int width) {
    Line line = room.lines().get(at);
    List<Row> rows = new ArrayList<>();
    if (at == 0 || !day(room.lines().get(at - 1)).equals(day(line))) {
      rows.add(rule(" " + DAY.format(day(line)) + " ", width, Tone.QUIET));
    }
    if (room.newSince().equals(OptionalLong.of(line.index()))) {
      rows.add(rule(" new since " + time(line.at()) + " ", width, Tone.MENTION));
    }
    return rows;
  }

  static String aboveTheFirst(PlaceState room, Place place) {
    if (!room.loaded().older()) {
      return " the beginning of "
          + (place.isThread() ? "the thread" : place.conversation().label())
          + " ";
    }
    return room.loaded().hasRoom() ? " loading older messages " : " /search finds older messages ";
  }

  /** Formats an action ({@code /me}) as it is stored and shown everywhere. */
  public static String action(Optional<String> who, String what) {
    return ACTION + who.orElse("") + " " + what;
  }

  private static boolean isAction(Line line) {
    return line.text().startsWith(ACTION + line.user() + " ");
  }

  /**
   * Returns the rows of one line. They are cached, because each event lays out the screen again.
   */
  public List<Row> rows(Model model, Line line, int width) {
    if (cache.size() >= MAX_CACHED) {
      cache.clear();
    }
    Appearance key =
        new Appearance(
            line,
            width,
            nickWidth(model),
            model.pane().marks(line),
            new Fold.Options(
                model.pane().unfolded().contains(line.index()),
                model.ui().size().rows() - ROWS_AROUND_PANE,
                indent(model),
                Addressee.of(model)),
            model.pane().found(line),
            model.reader(),
            model.chat().displayNames(),
            roomsIn(model, line));
    return cache.computeIfAbsent(key, any -> List.copyOf(layOut(model, key)));
  }

  /** Returns the rooms that a text names, with or without the punctuation that follows. */
  private static List<String> roomsIn(Model model, Line line) {
    return line.text().indexOf('#') < 0
        ? List.of()
        : ROOM.matcher(line.text())
            .results()
            .flatMap(name -> Stream.of(name.group(1), name.group(2)))
            .filter(name -> model.chat().roomNamed(name).isPresent())
            .toList();
  }

  private List<Row> layOut(Model model, Appearance look) {
    Line line = look.line();
    int width = look.width();
    return switch (line.kind()) {
      case CHAT, CHAT_OF_GUEST, CHAT_OF_WEBHOOK, CHAT_OF_BOT, CHAT_OF_GONE -> {
        boolean gone = line.kind() == Line.Kind.CHAT_OF_GONE;
        boolean own = !gone && model.me().filter(line.user()::equals).isPresent();
        DisplayNames names = model.chat().displayNames();
        String user = gone ? line.user() : line.author(names);
        String name = own ? "you" : line.author(names);
        boolean picked = model.pane().marks(line);
        Tone nick =
            picked ? Tone.SELECTED : gone ? Tone.QUIET : own ? Tone.OWN : Tone.of(line.user());
        boolean mention = model.reader().isCalledBy(line);
        Row.Span author = new Row.Span(name, nick);
        if (line.isTakenBack()) {
          yield signed(
              model, line, author, width, head -> Row.wrap(head, "(deleted)", Tone.QUIET, width));
        }
        if (isAction(line)) {
          String what = user + line.text().substring(ACTION.length() + line.user().length());
          Tone tone = mention ? Tone.MENTION : Tone.NOTICE;
          List<Row.Span> head = sign(model, line.at(), "*", nick);
          List<Row> rows = new ArrayList<>();
          for (String part : what.split("\n", -1)) {
            List<Row.Span> spans = MarkedText.marked(Row.linked(part, tone), look.found());
            rows.addAll(
                Row.wrap(rows.isEmpty() ? head : Row.indent(new Row(head).width()), spans, width));
          }
          yield Fold.of(List.of(new Fold.Part(Paragraph.Kind.PLAIN, rows)), look.fold());
        }
        TextRows text =
            new TextRows(
                known(model, line),
                mention ? Tone.MENTION : Tone.NORMAL,
                look.fold().isExpanded(),
                look.found(),
                indent(model),
                width);
        yield signed(
            model,
            line,
            author,
            width,
            head -> MessageRows.of(head, quoting(line, names), model.me(), text, look.fold()));
      }
      case EVENT, NOTE -> remark(model, line, Tone.NOTICE, width);
      case WARNING -> remark(model, line, Tone.WARNING, width);
      case ERROR -> remark(model, line, Tone.ERROR, width);
    };
  }

  /** Returns the mentions and rooms that a message may contain. */
  public static KnownNames known(Model model, Line line) {
    Optional<String> guest = model.me().filter(me -> !model.reader().getsCauses());
    List<String> resolved = line.details().mentions().names();
    return new KnownNames(
        name ->
            resolved.contains(name.toLowerCase(Locale.ROOT))
                || guest.filter(name::equalsIgnoreCase).isPresent(),
        name -> model.chat().roomNamed(name).isPresent());
  }

  /** Puts time and author before a message. A name is never cut, because it could be mistaken. */
  private List<Row> signed(
      Model model, Line line, Row.Span name, int width, Function<List<Row.Span>, List<Row>> body) {
    List<Row.Span> head = head(model, line.at(), name.text(), name.tone());
    if (new Row(head).width() <= Math.max(textColumn(model), width - LEAST_TEXT)) {
      return body.apply(head);
    }
    List<Row> rows = new ArrayList<>(Row.wrap(head.subList(0, 1), List.of(name), width));
    rows.addAll(body.apply(Row.indent(indent(model))));
    return rows;
  }

  /**
   * Returns the first row of a line as it looks below another line: without the name if that is the
   * same. The text stays in its place, so no position depends on what is on the screen.
   */
  static Row after(Line above, Line line, Row first) {
    List<Row.Span> spans = new ArrayList<>(first.spans());
    boolean isSame =
        line.isSaid()
            && line.kind() == above.kind()
            && line.user().equals(above.user())
            && !isAction(line)
            && !isAction(above);
    if (isSame && hasTextBesideName(first) && spans.get(1).tone() != Tone.SELECTED) {
      int columns = Grapheme.width(spans.get(1).text());
      if (columns >= LEAST_BLANK) {
        spans.set(1, Row.indent(columns).getFirst());
      }
    }
    return new Row(spans);
  }

  /** Returns whether a message's first row has more than the two spans of {@link #head}. */
  static boolean hasTextBesideName(Row first) {
    return first.spans().size() > 2;
  }

  private static Line quoting(Line line, DisplayNames names) {
    return line.details()
        .answered()
        .map(
            quote ->
                line.details(
                    line.details()
                        .answering(
                            new MessageDetails.Quote(
                                quote.id(), names.of(quote.user()), quote.text()))))
        .orElse(line);
  }

  /** Returns the width of the author's column. The labels of bots are as long as full names. */
  private static int nickWidth(Model model) {
    Layout layout = Layout.of(model);
    int width = layout.rowWidth();
    boolean isRoomy = width - AMPLE_TEXT > TIME_WIDTH + FULL_NAME_WIDTH;
    boolean areShort =
        model.chat().displayNames().byAccount().values().stream()
            .allMatch(shown -> shown.name().length() <= layout.nickWidth());
    return isRoomy || !areShort && width >= TEXT_WIDTH ? FULL_NAME_WIDTH : layout.nickWidth();
  }

  /** Returns the column in which a text begins beside a name. */
  static int textColumn(Model model) {
    return TIME_WIDTH + nickWidth(model) + 1;
  }

  /** Returns the column of a text of several rows, and of everything below a text. */
  static int indent(Model model) {
    Layout layout = Layout.of(model);
    int spare = layout.rowWidth() - TEXT_WIDTH;
    int beside = textColumn(model);
    if (spare >= beside) {
      return beside;
    }
    // The list of rooms may take a part of the indent for long names.
    return spare < TIME_WIDTH && layout.hasWideRooms() ? LEAST_INDENT : TIME_WIDTH;
  }

  private List<Row> remark(Model model, Line line, Tone tone, int width) {
    return Row.wrap(sign(model, line.at(), "--", tone), line.text(), tone, width);
  }

  /** Returns the heading of a note or an action, which needs no row to itself in a narrow pane. */
  private List<Row.Span> sign(Model model, Instant at, String sign, Tone tone) {
    return indent(model) == textColumn(model)
        ? head(model, at, sign, tone)
        : List.of(new Row.Span(time(at) + " ", Tone.QUIET), new Row.Span(sign + " ", tone));
  }

  private List<Row.Span> head(Model model, Instant at, String nick, Tone tone) {
    int spare = nickWidth(model) - Grapheme.width(nick);
    String padding = " ".repeat(spare < 0 ? 2 : spare + 1);
    return List.of(new Row.Span(time(at) + " ", Tone.QUIET), new Row.Span(nick + padding, tone));
  }

  public static String text(Command command) {
    return switch (command) {
      case Command.Say say -> say.shown();
      case Command.AddRoom add -> "/create " + add.conversation().name();
      case Command.Change change -> change.shown();
    };
  }

  private LocalDate day(Line line) {
    return LocalDate.ofInstant(line.at(), zone);
  }

  static Row rule(String text, int width, Tone tone) {
    int dashes = Math.max(2, width - Grapheme.width(text) - 1);
    int left = dashes / 2;
    Tone line = tone == Tone.QUIET ? Tone.BORDER : tone;
    return new Row(
        List.of(
            new Row.Span("─".repeat(left), line),
            new Row.Span(text, tone),
            new Row.Span("─".repeat(dashes - left), line)));
  }
}
