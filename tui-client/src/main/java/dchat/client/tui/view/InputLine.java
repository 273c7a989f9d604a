package dchat.client.tui.view;

import dchat.client.api.ConversationId;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Form;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Draft;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Question;
import dchat.client.tui.text.Canvas;
import dchat.client.tui.text.Tone;
import dchat.client.unicode.Grapheme;
import dchat.client.unicode.Sanitizer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last rows of the screen: the prompt and the input. */
public final class InputLine {
  /** A long prompt leaves this many columns for the input. */
  private static final int LEAST_INPUT = 10;

  private static final int LEAST_HINT = 12;

  /** In a narrower pane, the prompt only names the place. */
  private static final int COLUMNS_FOR_NAME = 70;

  private InputLine() {}

  /** The columns of one input. */
  private record Area(Layout layout, int column, int end) {
    static Area below(Layout layout) {
      return layout.inThread()
          ? new Area(layout, layout.threadColumn() + 1, layout.columns())
          : new Area(layout, 0, layout.threadColumn());
    }
  }

  /** Draws the input. While the reader types, that of the other pane stands beside it. */
  static void draw(Canvas canvas, Model model, Layout layout) {
    if (!layout.isSplit() || !(model.pane().mode() instanceof Mode.Typing)) {
      draw(canvas, model, new Area(layout, 0, layout.columns()), promptTone(model.pane().mode()));
      return;
    }
    for (Pane pane : model.visible()) {
      if (pane != model.pane()) {
        Model other = model.focus(pane.place()).mode(new Mode.Typing());
        draw(canvas, other, Area.below(Layout.of(other)), Tone.QUIET);
      }
    }
    // Last, because this sets the cursor.
    draw(canvas, model, Area.below(layout), Tone.HEADING);
  }

  private static void draw(Canvas canvas, Model model, Area area, Tone tone) {
    Layout layout = area.layout();
    int row = layout.inputRow();
    String prompt =
        fitting(prompt(model, layout), model.pane().mode(), area.end() - area.column() - 1);
    int start = canvas.put(row, area.column() + 1, area.end(), prompt, tone);
    if (!hasEditor(model.pane().mode())) {
      canvas.cursor(row, start);
      drawHint(canvas, InputHint.of(model), row, start + 2, area.end() - 1);
      return;
    }
    WrappedInput input =
        WrappedInput.of(model.pane().editor(), area.end() - start - 1, Integer.MAX_VALUE);
    int first = Math.max(0, input.cursorRow() - layout.inputRows() + 1);
    int count = Math.min(layout.inputRows(), input.starts().size() - first);
    String hint = InputHint.of(model);
    int hintRow = row;
    int hintColumn = area.end();
    for (int i = 0; i < count; i++) {
      int at = start;
      for (Grapheme cluster : input.row(first + i)) {
        Tone shade = WrappedInput.TAB.equals(cluster.text()) ? Tone.QUIET : Tone.NORMAL;
        at = canvas.put(row + i, at, area.end(), cluster.text(), shade);
      }
      // The hint takes the last row in which it fits, or otherwise the shortest.
      if (at + 2 <= Math.max(hintColumn, area.end() - 1 - Grapheme.width(hint))) {
        hintRow = row + i;
        hintColumn = at + 2;
      }
    }
    canvas.cursor(row + input.cursorRow() - first, start + input.cursorColumn());
    drawHint(canvas, hint, hintRow, hintColumn, area.end() - 1);
  }

  /** Returns the first rows of the text that is being typed. */
  static WrappedInput wrapped(Model model, Layout layout, int maxRows) {
    Area area = layout.isSplit() ? Area.below(layout) : new Area(layout, 0, layout.columns());
    int columns = area.end() - area.column() - 1;
    String prompt = fitting(prompt(model, layout), model.pane().mode(), columns);
    return WrappedInput.of(model.pane().editor(), columns - Grapheme.width(prompt) - 1, maxRows);
  }

  /** Moves the cursor to another row of the input, or returns empty if there is none. */
  public static Optional<Editor> toRow(Model model, int step) {
    return wrapped(model, Layout.of(model), Integer.MAX_VALUE).moved(step);
  }

  private static void drawHint(Canvas canvas, String hint, int row, int from, int end) {
    if (!hint.isEmpty() && end - from >= LEAST_HINT) {
      canvas.putBefore(row, end, Grapheme.fit(hint, end - from), Tone.NOTICE);
    }
  }

  private static boolean hasEditor(Mode mode) {
    return switch (mode) {
      case Mode.Typing _, Mode.Naming _, Mode.NewRoom _, Mode.Confirming _ -> true;
      case Mode.Asking _, Mode.Recalling _, Mode.Browsing _, Mode.Picking _, Mode.Choosing _ ->
          false;
      case Mode.Help _, Mode.Preview _, Mode.Bare _, Mode.ClusterView _ -> false;
    };
  }

  public static String prompt(Model model, Layout layout) {
    boolean gone = model.chat().currentRoom().gone().isPresent();
    String room = brief(model.chat().current(), layout) + (gone ? " x" : state(model, layout));
    return switch (model.pane().mode()) {
      case Mode.Typing t when model.pane().about().isPresent() ->
          prompt(model.pane().about().get());
      case Mode.Typing t -> typing(model, layout, room);
      case Mode.Naming(String problem) ->
          (problem.isEmpty() ? "your name" : problem + "; your name") + "> ";
      case Mode.Asking(Form form, Secret typed) -> form.prompt() + "> " + typed.mask();
      case Mode.Confirming(Question question, Draft kept) -> question.prompt(layout.columns());
      case Mode.Recalling recalling ->
          "search "
              + Sanitizer.line(recalling.query())
              + ": "
              + recalling.found().map(Sanitizer::line).orElse("");
      case Mode.NewRoom n -> "new room> ";
      case Mode.Picking(long index) -> picking(model, index, layout);
      case Mode.Browsing b when model.isLimited() -> brief(b.room(), layout) + "? arrows Enter Esc";
      case Mode.Browsing b ->
          layout.isNarrow()
              ? brief(b.room(), layout) + "? arrows Enter + - Esc"
              : brief(b.room(), layout)
                  + "?  arrows or a name, Enter opens, + new, - delete, Esc back ";
      case Mode.Help _, Mode.Preview _ -> "PgUp PgDn, Esc closes ";
      case Mode.Choosing list -> "filter> " + list.filter();
      case Mode.Bare b -> "";
      case Mode.ClusterView c -> "Esc closes ";
    };
  }

  private static String state(Model model, Layout layout) {
    if (model.chat().currentRoom().isArchived()) {
      return " archived";
    }
    boolean isRestricted = !layout.inThread() && !model.chat().currentRoom().mayPost().orElse(true);
    return isRestricted || model.chat().displayNames().isDeactivated(model.chat().current())
        ? " read-only"
        : model.externals().isEmpty() ? "" : " external";
  }

  private static String typing(Model model, Layout layout, String room) {
    boolean isBrief =
        layout.isNarrow() || layout.isSplit() && layout.threadWidth() < COLUMNS_FOR_NAME;
    String place = layout.inThread() ? (isBrief ? "thread" : room + " thread") : room;
    return isBrief ? place + "> " : "[" + place + "] " + model.me().orElse("?") + "> ";
  }

  /** Returns the keys for the chosen message, with as many words as there is room for. */
  private static String picking(Model model, long index, Layout layout) {
    boolean hasFiles = hasFiles(model, index);
    String open = hasFiles ? "s save, o open, " : "o open, ";
    String keep = "c copy, l link, f forward, b later, u unread, ";
    Stream<String> choices =
        model.chat().currentRoom().isArchived()
            ? Stream.of(open + keep + "d delete", open + "c copy, l f b u d")
            : Stream.of(
                "r reply, e edit, d delete, p pin, " + open + keep + "m remind, " + keys() + "+",
                "r reply, e edit, d delete, p pin, " + open + keep + keys() + "+",
                "r reply, e edit, d delete, p pin, " + open + keep + "1-6 + react",
                "r reply, e edit, d del, " + open + keep + "p, 1-6 +",
                "r reply, "
                    + open
                    + "c copy, l link, b later, e d p f u 1-6"
                    + (hasFiles ? "" : " +"),
                hasFiles ? open + "r e d p l f b u" : "r e d p o l f b u, 1-6 +",
                hasFiles ? "s o r e d p l f b u" : "r e d p o l f b u");
    String thread = layout.inThread() ? "" : "t thread, ";
    List<String> all = choices.map(keys -> thread + keys + ", Esc ").toList();
    return all.stream()
        .filter(keys -> Grapheme.width(keys) < layout.columns())
        .findFirst()
        .orElse(all.getLast());
  }

  /** Shortens the label of a group, which could fill the whole row. */
  private static String brief(ConversationId id, Layout layout) {
    return id.isGroup() ? DisplayNames.NONE.label(id, layout.columns() / 3) : id.label();
  }

  private static boolean hasFiles(Model model, long index) {
    return model.chat().shown().lines().stream()
        .anyMatch(line -> line.index() == index && !line.details().files().isEmpty());
  }

  /** Cuts the beginning of a long prompt, because its end says what to type. */
  private static String fitting(String prompt, Mode mode, int columns) {
    int space = hasEditor(mode) ? columns - LEAST_INPUT : columns - 1;
    boolean isQuestion =
        hasEditor(mode) || mode instanceof Mode.Asking || mode instanceof Mode.Choosing;
    if (!isQuestion || Grapheme.width(prompt) <= space) {
      return prompt;
    }
    List<Grapheme> clusters = Grapheme.split(prompt);
    int first = firstShown(clusters, space - 1);
    return clusters.subList(first, clusters.size()).stream()
        .map(Grapheme::text)
        .collect(Collectors.joining("", "~", ""));
  }

  private static String prompt(Mode.About about) {
    return switch (about.act()) {
      case REPLY -> "reply to " + about.line().user() + "> ";
      case EDIT -> "edit> ";
      case REACTION -> "emoji> ";
      case REMINDER -> "remind me> ";
    };
  }

  /** Returns the keys of reactions. */
  private static String keys() {
    List<String> reactions = Mode.Picking.REACTIONS;
    StringBuilder keys = new StringBuilder();
    for (int i = 0; i < reactions.size(); i++) {
      keys.append(i + 1).append(reactions.get(i)).append(' ');
    }
    return keys.toString();
  }

  private static Tone promptTone(Mode mode) {
    return mode instanceof Mode.Confirming ? Tone.WARNING : Tone.HEADING;
  }

  /** Returns the first visible cluster, so that the end stays in sight. */
  private static int firstShown(List<Grapheme> clusters, int space) {
    int first = clusters.size();
    int used = 0;
    while (first > 0 && used + clusters.get(first - 1).width() <= space) {
      first--;
      used += clusters.get(first).width();
    }
    return first;
  }
}
