package dchat.client.tui.model;

import dchat.client.unicode.Sanitizer;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The notices that go once they are outdated. A pane has at most one of each kind. */
public enum Transient {
  /** Why an input had no effect. Goes when the reader enters another line, or goes elsewhere. */
  HINT(Line.Kind.ERROR),
  /** Who can't be reached. Goes when one of the conversation's people connects. */
  AWAY(Line.Kind.NOTE),
  /** Goes when there is a leader again. */
  NO_LEADER(Line.Kind.WARNING),
  /** The connection or the leader is back. Goes after a minute, or with the connection. */
  RECOVERY(Line.Kind.NOTE),
  /** How to confirm leaving. Goes when the time for that is over. */
  LEAVING(Line.Kind.NOTE),
  /** The same, if leaving would lose something. */
  LEAVING_WITH_LOSS(Line.Kind.WARNING),
  /** How to get back a text that wasn't posted. Goes when the reader enters another line. */
  DECLINED(Line.Kind.NOTE),
  /** What to do with a message that is held back. Goes when it is edited, sent or dropped. */
  HELD_BACK(Line.Kind.NOTE),
  /** How to go on after signing out. Goes when the reader has done that. */
  SIGNED_OUT(Line.Kind.NOTE);

  private static final Duration RECOVERY_TIME = Duration.ofMinutes(1);

  private final Line.Kind kind;

  Transient(Line.Kind kind) {
    this.kind = kind;
  }

  /** Adds a notice to the pane that has the keyboard. */
  public Model show(Model model, String text) {
    // Sanitize it, because it may contain typed text.
    Line line = new Line(Line.LOCAL, model.now(), kind, "", Sanitizer.text(text), name());
    return remove(model).changeShown(there -> there.with(line, true));
  }

  /** Removes this kind of notice from the pane that has the keyboard. */
  public Model remove(Model model) {
    return without(model, model.chat().place(), this::marks);
  }

  private boolean marks(Line line) {
    return line.id().equals(name());
  }

  /** Turns the error of a command that was refused on the spot into a hint. */
  public static Step ofCommand(Model before, Step step) {
    List<Line> lines = step.model().chat().shown().lines();
    boolean isRefusal =
        step.commands().isEmpty()
            && before.chat().place().equals(step.model().chat().place())
            && lines.size() == before.chat().shown().lines().size() + 1
            && lines.getLast().kind() == Line.Kind.ERROR;
    if (!isRefusal) {
      return step;
    }
    Line error = lines.getLast();
    Model model = without(step.model(), before.chat().place(), line -> line == error);
    return Step.of(HINT.show(model, error.text()));
  }

  /** Removes what a step has outdated. Other panes have their turn when they come into sight. */
  public static Model sweep(Model before, Model after) {
    Place left = before.chat().place();
    Model model = left.equals(after.chat().place()) ? after : without(after, left, HINT::marks);
    for (Pane pane : after.visible()) {
      model = without(model, pane.place(), line -> isOutdated(line, before, after));
    }
    return model;
  }

  private static boolean isOutdated(Line line, Model before, Model model) {
    return line.isLocal()
        && Stream.of(values())
            .anyMatch(kind -> kind.marks(line) && kind.isOver(line, before, model));
  }

  private boolean isOver(Line line, Model before, Model model) {
    return switch (this) {
      case HINT, AWAY, DECLINED -> false;
      case NO_LEADER -> model.link().leaderless(model.now()).isZero();
      case RECOVERY ->
          !model.link().isConnected() || line.at().plus(RECOVERY_TIME).isBefore(model.now());
      case LEAVING, LEAVING_WITH_LOSS -> !model.ui().isQuitting(model.now());
      case HELD_BACK -> model.outbox().rejected() < Math.max(1, before.outbox().rejected());
      case SIGNED_OUT -> model.identity().locked().isEmpty();
    };
  }

  /** Returns the same model if nothing goes, so that the screen isn't drawn again. */
  private static Model without(Model model, Place place, Predicate<Line> goes) {
    return model
        .chat()
        .find(place)
        .filter(there -> there.loaded().withoutNotices(goes) != there.loaded())
        .map(any -> model.change(place, there -> there.loaded(all -> all.withoutNotices(goes))))
        .orElse(model);
  }
}
