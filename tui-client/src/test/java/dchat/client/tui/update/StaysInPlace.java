package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.tui.input.Key;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Reading;
import dchat.client.tui.text.Frame;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.View;
import dchat.client.tui.view.Viewport;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks that one step of a {@link Simulation} doesn't move the message that is being read. */
record StaysInPlace(View view, Model before, Model after) {
  private static final Pattern AFTER_DOT = Pattern.compile("(?<=\\.)");

  void check(Msg msg) {
    if (Simulation.isCovered(before) || Simulation.isCovered(after) || msg instanceof Msg.Tick) {
      return;
    }
    if (msg instanceof Msg.Pressed(Key key)) {
      checkKey(key);
      return;
    }
    Place place = before.chat().place();
    if (!place.equals(after.chat().place())
        || before.pane().anchor().isEmpty()
        || chosen(before) != chosen(after)
        || isSame()
        || !isReading(before)
        || !isReading(after)) {
      return;
    }
    List<Line> shown = shown(before);
    if (shown.size() < 3
        || !isScrolledBack(before, shown)
        || !after.chat().shown().loaded().has(shown.getLast().index())) {
      return;
    }
    if (msg instanceof Msg.Resized) {
      checkResize(shown);
    } else if (isFull(before, shown)
        && isUnchanged(shown)
        && Layout.of(before).equals(Layout.of(after))
        && isScrolledBack(after, shown(after))) {
      Map<String, Integer> was = rows(before, shown);
      int shift = freedRows();
      rows(after, shown)
          .forEach(
              (id, row) ->
                  assertThat(row)
                      .as("4: %s stays in its row", id)
                      .isEqualTo(was.containsKey(id) ? was.get(id) + shift : row));
    }
  }

  /** At the end of the loaded messages, the timeline moves down into rows that the outbox frees. */
  private int freedRows() {
    Viewport old = Viewport.of(view.timeline(), before);
    int freed = Viewport.of(view.timeline(), after).height() - old.height();
    boolean isAtEnd = old.scrolled(-1).anchored().pane().equals(old.anchored().pane());
    return isAtEnd ? Math.max(0, freed) : 0;
  }

  private void checkResize(List<Line> shown) {
    Viewport port = Viewport.of(view.timeline(), after);
    if (shown.stream().anyMatch(line -> line.index() == chosen(before))) {
      assertThat(port.chosen()).as("4: a resize keeps the selected message").isPresent();
    } else {
      // The end of a long message may be cut off.
      List<Line> top = shown.subList(0, 2);
      assertThat(top)
          .as("4: a resize keeps the message that is being read")
          .anyMatch(
              line ->
                  port.shown().contains(line)
                      || rows(after, top).containsKey(line.id())
                      || startsInPane(port, line));
    }
  }

  /** Notices may cover that row until the next key. */
  private boolean startsInPane(Viewport port, Line line) {
    return port.model()
        .pane()
        .anchor()
        .filter(at -> at.index() == line.index() && at.row() >= 0 && at.row() < port.height())
        .isPresent();
  }

  private void checkKey(Key key) {
    if (key.equals(Key.control('x')) && after.pane().mode() instanceof Mode.Picking(long index)) {
      // A key takes away the notices that cover the last rows.
      List<Long> shown =
          shown(Moves.touched(before)).stream().filter(Line::isChoosable).map(Line::index).toList();
      assertThat(shown.isEmpty() || shown.contains(index) || index == chosen(before))
          .as("4: ^X selects a message on the screen")
          .isTrue();
    }
    if (key.equals(Key.ofChar("t"))
        && before.pane().mode() instanceof Mode.Picking(long index)
        && !before.chat().place().isThread()
        && after.isSplit()
        && Viewport.of(view.timeline(), after.focus(before.chat().place())).notices().isEmpty()) {
      List<Line> root =
          before.chat().shown().lines().stream()
              .filter(line -> line.index() == index && line.root().isEmpty() && !line.isTakenBack())
              .toList();
      assertThat(rows(after.focus(before.chat().place()), root))
          .as("4: a root stays on the screen when its thread opens")
          .hasSameSizeAs(root);
    }
  }

  /** A page that is shorter than the screen moves up when the next one arrives. */
  private static boolean isFull(Model model, List<Line> shown) {
    return model.chat().shown().loaded().live()
        || model.chat().shown().lines().stream()
            .anyMatch(line -> line.isSaid() && line.index() < shown.getFirst().index());
  }

  private boolean isSame() {
    return before.chat().currentRoom() == after.chat().currentRoom()
        && before.pane() == after.pane()
        && before.ui() == after.ui()
        && before.outbox() == after.outbox();
  }

  private static boolean isReading(Model model) {
    return model.chat().shown().reading().phase() == Reading.Phase.READING
        && !model.chat().shown().loaded().isJumping();
  }

  private static long chosen(Model model) {
    return model.pane().chosen().orElse(Line.LOCAL);
  }

  private List<Line> shown(Model model) {
    return Viewport.of(view.timeline(), model).shown();
  }

  private static boolean isScrolledBack(Model model, List<Line> shown) {
    return !shown.isEmpty()
        && model
            .chat()
            .shown()
            .loaded()
            .last()
            .filter(last -> last.index() > shown.getLast().index())
            .isPresent();
  }

  /** Only a message that begins above the screen may have changed. */
  private boolean isUnchanged(List<Line> shown) {
    PlaceState old = before.chat().shown();
    PlaceState now = after.chat().shown();
    List<Line> inSight =
        rows(before, shown.subList(0, 1)).isEmpty() && shown.getFirst().text().length() > 60
            ? shown.subList(1, shown.size())
            : shown;
    return old.newSince().equals(now.newSince())
        && Collections.indexOfSubList(
                now.lines(),
                old.lines()
                    .subList(
                        old.lines().indexOf(inSight.getFirst()),
                        old.lines().indexOf(inSight.getLast()) + 1))
            >= 0;
  }

  /** Returns the text by which a message is found. An edited draft may begin like another one. */
  private static String start(Model model, Line line) {
    String start = AFTER_DOT.split(line.text(), 2)[0];
    boolean isAmbiguous =
        model.chat().shown().lines().stream()
            .anyMatch(
                other ->
                    other.isSaid()
                        && other.index() < line.index()
                        && other.text().startsWith(start));
    return isAmbiguous ? line.text().split("\\s", 2)[0] : start;
  }

  /** Returns the rows of the screen in which the texts of messages begin, by their ids. */
  private Map<String, Integer> rows(Model model, List<Line> lines) {
    Frame frame = view.draw(model);
    Map<String, String> starts = new HashMap<>();
    lines.forEach(line -> starts.put(line.id(), start(model, line)));
    Map<String, Integer> rows = new HashMap<>();
    // The notices that cover the last rows may quote a message.
    Viewport port = Viewport.of(view.timeline(), model);
    int end =
        port.notices().isEmpty()
            ? frame.rows() - 2
            : Layout.of(model).timelineTop() + port.height() - port.notices().size();
    for (int row = 1; row < end; row++) {
      String[] panes = frame.row(row).split("│", -1);
      int first = Math.min(Layout.of(model).roomsWidth() > 0 ? 1 : 0, panes.length - 1);
      String text = panes[model.chat().place().isThread() ? panes.length - 1 : first];
      for (Line line : lines) {
        if (line.isSaid()
            && !line.isTakenBack()
            && text.contains(starts.get(line.id()))
            && !text.contains(": ")) {
          rows.putIfAbsent(line.id(), row);
        }
      }
    }
    return rows;
  }
}
