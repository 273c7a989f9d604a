package dchat.client.tui.view;

import dchat.client.tui.model.Bookmark;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The part of a pane's lines that fits on the screen.
 *
 * @param tray the rows below the timeline, of which only the last may fit
 * @param height the number of rows of the timeline
 */
public record Viewport(
    Timeline timeline, Model model, List<Row> tray, int width, int height, Window window) {
  /** How many rows stay in sight above the first unread message. */
  private static final int CONTEXT = 2;

  private static final Duration NOTICE_TIME = Duration.ofMinutes(1);

  public static Viewport of(Timeline timeline, Model model) {
    Layout layout = Layout.of(model);
    int width = layout.rowWidth();
    List<Row> tray = new ArrayList<>(OutboxRows.rows(model, width));
    Conversation room = model.chat().currentRoom();
    if (layout.inThread()) {
      tray.add(ThreadRows.footer(model, width));
    } else if (room.isVisited()) {
      tray.add(
          Row.of(
              Grapheme.fit(" /join or a message joins " + room.id().label() + " ", width),
              Tone.BAR_WARNING));
    }
    int rows = layout.timelineHeight();
    int trayHeight = Math.min(tray.size(), rows < 2 ? rows : rows / 2);
    Viewport empty =
        new Viewport(timeline, model, tray, width, rows - trayHeight, new Window(List.of(), true));
    return model
        .pane()
        .anchor()
        .map(
            anchor ->
                empty.around(empty.position(anchor.index()), line -> line.moved(anchor.row())))
        .orElseGet(empty::atEnd);
  }

  private List<Line> lines() {
    return model.chat().shown().lines();
  }

  /** Returns the position of a message, or of the next one if it is gone. */
  private int position(long index) {
    List<Line> lines = lines();
    return IntStream.range(0, lines.size())
        .filter(at -> lines.get(at).index() >= index)
        .findFirst()
        .orElse(lines.size() - 1);
  }

  private Window.Placed line(int at) {
    Line line = lines().get(at);
    return new Window.Placed(
        at,
        line,
        0,
        timeline.rules(model.chat().shown(), at, width),
        timeline.body(model, line, width));
  }

  private Viewport around(int at, UnaryOperator<Window.Placed> place) {
    return lines().isEmpty()
        ? this
        : new Viewport(
            timeline,
            model,
            tray,
            width,
            height,
            Window.around(place.apply(line(at)), this::line, lines().size(), bottom()));
  }

  private Viewport atEnd() {
    return around(lines().size() - 1, line -> line.until(bottom()));
  }

  /** Returns where the last loaded line ends. If newer ones exist, their hint needs a row. */
  private int bottom() {
    return model.chat().shown().loaded().live() || height < 2 ? height : height - 1;
  }

  /** Returns the viewport after scrolling back by some rows, or forwards if they are negative. */
  public Viewport scrolled(int rows) {
    return window.placed().stream()
        .findFirst()
        .map(first -> around(first.at(), line -> first.moved(rows)))
        .orElse(this);
  }

  /** Returns the viewport at the oldest line. */
  public Viewport atStart() {
    return around(0, line -> line.from(1));
  }

  /** Returns a viewport that shows a message: this one, or one with the message in its middle. */
  public Viewport showing(long index) {
    return window.placed().stream().anyMatch(one -> one.line().index() == index && isInSight(one))
        ? this
        : around(position(index), this::centred);
  }

  private boolean isInSight(Window.Placed one) {
    // A hint may cover the last row.
    int lowest = window.isAtEnd() ? height : height - 1;
    int row = MarkedText.bestMatch(one.body()).orElse(mentionIn(one).orElse(one.body().size()));
    return one.end() > 0
        && one.end() <= lowest
        && one.top() + row >= 0
        && (one.top() > 0 || one.body().size() > lowest);
  }

  /** A message that is higher than the pane shows its match, its mention or its beginning. */
  private Window.Placed centred(Window.Placed line) {
    int row = MarkedText.bestMatch(line.body()).orElse(mentionIn(line).orElse(0));
    return line.moved(
        row < height - 1 ? Math.max(0, (height - line.body().size()) / 2) : height / 2 - row);
  }

  /** Returns the viewport in which the lines from an index on begin near the top. */
  public Viewport startingAt(long index) {
    int at = position(index);
    Viewport end = atEnd();
    boolean fits = end.window.placed().stream().anyMatch(one -> one.at() == at && one.start() >= 0);
    return fits || lines().stream().noneMatch(line -> line.index() >= index)
        ? end
        : around(at, line -> line.from(contextAbove(line)));
  }

  /** Earlier rows must not push the end of a line off the screen, or under the hint. */
  private int contextAbove(Window.Placed line) {
    int spare = height - 1 - (line.end() - line.start());
    return Math.max(0, Math.min(spare, Math.min(CONTEXT, height / 4)));
  }

  /** Returns whether the last loaded line is less than a screen away. */
  public boolean isNearEnd() {
    return scrolled(1 - height).window.isAtEnd();
  }

  /** Returns whether the first loaded line is less than a screen away. */
  public boolean isNearStart() {
    return scrolled(height).window.placed().stream().limit(1).allMatch(first -> first.at() == 0);
  }

  /**
   * Returns the model with its pane at this position. The anchor is the selected message if that is
   * in sight, and otherwise the topmost one.
   */
  public Model anchored() {
    Pane pane = model.pane();
    if (window.isAtEnd() && model.chat().shown().loaded().live() || window.placed().isEmpty()) {
      return model.pane(pane.anchor(Optional.empty()));
    }
    long since = pane.anchor().map(Pane.Anchor::since).orElse(model.chat().lastIndex());
    List<Window.Placed> messages =
        window.placed().stream()
            .filter(one -> !one.line().isLocal() && one.top() < height)
            .toList();
    Window.Placed anchor =
        messages.stream()
            .filter(one -> one.top() >= 0)
            .min(Comparator.comparing(one -> !isChosen(one)))
            .or(() -> messages.reversed().stream().findFirst())
            .orElseGet(this::aboveNotices);
    return model.pane(
        pane.anchor(Optional.of(new Pane.Anchor(anchor.line().index(), anchor.top(), since))));
  }

  /** Returns the nearest line above a screen full of notices that can be an anchor. */
  private Window.Placed aboveNotices() {
    Window.Placed first = window.placed().getFirst();
    while (first.line().isLocal() && first.at() > 0) {
      first = line(first.at() - 1).until(first.start());
    }
    return first;
  }

  /** Returns the selected or highlighted message if a part of it is on the screen. */
  public Optional<Line> chosen() {
    return window.placed().stream()
        .filter(one -> isChosen(one) && one.end() > 0 && one.top() < height)
        .map(Window.Placed::line)
        .findFirst();
  }

  /** Returns the messages that are at least partly on the screen. */
  public List<Line> touched() {
    return linesOf(one -> one.end() > 0 && one.top() < height);
  }

  private boolean isChosen(Window.Placed one) {
    return model.pane().chosen().equals(OptionalLong.of(one.line().index()));
  }

  /** Returns the rows of the timeline. */
  List<Row> rows() {
    List<Row> rows = new ArrayList<>(window.rows(height));
    if (window.isAtEnd() && bottom() < height) {
      rows.add(Row.of("", Tone.QUIET));
    }
    if (!window.isAtEnd() && rows.size() < height) {
      rows.addFirst(
          Timeline.rule(
              Timeline.aboveTheFirst(model.chat().shown(), model.chat().place()),
              width,
              Tone.QUIET));
    }
    return rows;
  }

  /** Returns how many lines below the screen are unread, skipped or have just arrived. */
  public long unseenBelow() {
    PlaceState room = model.chat().shown();
    long seenTo =
        LongStream.of(
                model.pane().anchor().map(Pane.Anchor::since).orElse(Long.MAX_VALUE),
                room.bookmark()
                    .filter(Bookmark::isAmongNew)
                    .map(Bookmark::skippedAfter)
                    .orElse(Long.MAX_VALUE),
                room.unread() > 0 ? room.reading().seen() : Long.MAX_VALUE)
            .min()
            .orElseThrow();
    long after = shown().stream().map(Line::index).reduce(seenTo, Math::max);
    return lines().stream().filter(line -> line.index() > after).count();
  }

  /** Returns the lines of the log whose last row can be seen, and a selected one, oldest first. */
  public List<Line> shown() {
    int lowest = lowest();
    return linesOf(one -> isShown(one, lowest));
  }

  /** Returns the same, except that a message that mentions the reader needs that row instead. */
  public List<Line> seen() {
    int lowest = lowest();
    return linesOf(
        one -> {
          OptionalInt row = mentionIn(one);
          return row.isEmpty()
              ? isShown(one, lowest)
              : one.top() + row.getAsInt() >= 0 && one.top() + row.getAsInt() < lowest;
        });
  }

  /** Returns the row of a message that has the reader's name, or otherwise a group's. */
  private OptionalInt mentionIn(Window.Placed one) {
    if (!model.reader().isCalledBy(one.line())) {
      return OptionalInt.empty();
    }
    // The reader's groups may be unknown yet.
    return IntStream.concat(
            Addressee.of(model).rowsIn(one.body()).stream().mapToInt(row -> row),
            IntStream.range(0, one.body().size())
                .filter(at -> Addressee.hasMention(one.body().get(at))))
        .findFirst();
  }

  /** A hint or notices cover the last rows. */
  private int lowest() {
    return Layout.of(model).isTooSmall()
        ? 0
        : height - Math.max(notices().size(), window.isAtEnd() ? 0 : 1);
  }

  private boolean isShown(Window.Placed one, int lowest) {
    return one.end() > 0 && (one.end() <= lowest || isChosen(one) && one.top() <= 0 && lowest > 0);
  }

  private List<Line> linesOf(Predicate<Window.Placed> test) {
    return window.placed().stream()
        .filter(test)
        .map(Window.Placed::line)
        .filter(line -> !line.isLocal())
        .toList();
  }

  /** Returns whether an unread message or mention lies above the screen. */
  public boolean hasUnreadAbove() {
    PlaceState room = model.chat().shown();
    if (!room.reading().hasNews() || window.placed().isEmpty()) {
      return false;
    }
    // One message may fill the screen, and its mention lie above.
    Window.Placed first = window.placed().getFirst();
    boolean isCutOff = first.top() + mentionIn(first).orElse(height) < 0 && first.end() > 0;
    return (isCutOff
            ? Stream.of(first.line().index() + 1)
            : seen().stream().limit(1).map(Line::index))
        .anyMatch(
            top ->
                room.hasUnreadBefore(top, model.reader())
                    || room.reading().firstMention().orElse(top) < top);
  }

  /**
   * Returns the notices since the last key, if the reader isn't at the end, where they stand. They
   * cover the last rows.
   */
  public List<Row> notices() {
    PlaceState room = model.chat().shown();
    if (window.isAtEnd() && room.loaded().live()
        || !model.ui().touched().plus(NOTICE_TIME).isAfter(model.now())) {
      return List.of();
    }
    List<Row> rows =
        room.lines().stream()
            .filter(line -> line.isLocal() && !line.at().isBefore(model.ui().touched()))
            .flatMap(line -> timeline.rows(model, line, width).stream())
            .toList();
    return rows.subList(Math.max(0, rows.size() - height / 2), rows.size());
  }
}
