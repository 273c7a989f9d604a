package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.threads.ThreadRef;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.History;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A view of a conversation or a thread, with its own position, draft and input.
 *
 * @param unfolded the long messages that are shown as a whole, by their log indexes
 * @param alsoInRoom whether the next reply in the thread is also sent to its conversation
 */
public record Pane(
    Place place, Mode mode, Input input, Scroll scroll, Set<Long> unfolded, boolean alsoInRoom) {
  /**
   * The input.
   *
   * @param completion the state of repeated Tab
   */
  public record Input(Draft draft, History history, Optional<Completion> completion) {}

  /**
   * The reader's position in the timeline.
   *
   * @param anchor empty while the pane follows new messages
   * @param highlight the log index of the message to which the reader has jumped
   * @param found the words that a search has found in that message
   * @param origins the anchors before the reader's jumps, the latest last
   * @param isVisiting whether a lookup has led here, and the reader hasn't scrolled since
   */
  public record Scroll(
      Optional<Anchor> anchor,
      OptionalLong highlight,
      List<String> found,
      List<Optional<Anchor>> origins,
      boolean isVisiting) {
    static final Scroll END =
        new Scroll(Optional.empty(), OptionalLong.empty(), List.of(), List.of(), false);
  }

  /**
   * The message that stays in its row, whatever changes around it.
   *
   * @param index its log index; {@link Line#LOCAL} for the first line, if there are only notices
   * @param row where it begins, from the top of the pane; negative above it
   * @param since the last log index that was read when the reader left the end
   */
  public record Anchor(long index, int row, long since) {}

  static Pane of(Place place) {
    Input input = new Input(Draft.EMPTY, History.EMPTY, Optional.empty());
    return new Pane(place, new Mode.Typing(), input, Scroll.END, Set.of(), false);
  }

  Pane place(Place next) {
    return new Pane(next, mode, input, scroll, unfolded, alsoInRoom);
  }

  public ConversationId conversation() {
    return place.conversation();
  }

  public Pane alsoInRoom(boolean next) {
    return new Pane(place, mode, input, scroll, unfolded, next);
  }

  /** Returns the thread that a message goes into if it is sent now. */
  public Optional<ThreadRef> thread() {
    return place.thread().map(root -> new ThreadRef(root, alsoInRoom));
  }

  /** Takes over the text that was cut in another pane. */
  Pane withCutOf(Pane other) {
    return draft(new Draft(draft().editor().withCutOf(other.draft().editor()), draft().about()));
  }

  /** An earlier line that is only shown isn't a draft. The text before it belongs to this place. */
  Pane withoutEarlierLine() {
    History history = history();
    if (history.isAtEnd()) {
      return this;
    }
    return history.shows(editor().text())
        ? editor(Editor.of(history.draft()).withCutOf(editor())).history(history.atEnd())
        : history(history.draft().isBlank() ? history.atEnd() : history.add(history.draft()));
  }

  public Editor editor() {
    return input.draft().editor();
  }

  /** Returns the earlier message that the input belongs to. */
  public Optional<Mode.About> about() {
    return mode instanceof Mode.Typing ? input.draft().about() : Optional.empty();
  }

  /** Returns the draft for the room, even while a prompt covers it. */
  public Draft draft() {
    return switch (mode) {
      case Mode.Confirming(Question _, Draft kept) -> kept;
      case Mode.NewRoom(Draft kept) -> kept;
      default -> input.draft();
    };
  }

  public Pane draft(Draft next) {
    return switch (mode) {
      case Mode.Confirming(Question question, Draft _) -> mode(new Mode.Confirming(question, next));
      case Mode.NewRoom(Draft _) -> mode(new Mode.NewRoom(next));
      default -> input(new Input(next, history(), Optional.empty()));
    };
  }

  public History history() {
    return input.history();
  }

  public Pane mode(Mode next) {
    return new Pane(place, next, input, scroll, unfolded, alsoInRoom);
  }

  public Pane editor(Editor next) {
    return input(new Input(new Draft(next, input.draft().about()), history(), Optional.empty()));
  }

  public Pane completing(Completion state) {
    Editor completed = editor().replaceBefore(state.text());
    return input(
        new Input(new Draft(completed, input.draft().about()), history(), Optional.of(state)));
  }

  public Pane history(History next) {
    return input(new Input(input.draft(), next, Optional.empty()));
  }

  private Pane input(Input next) {
    return new Pane(place, mode, next, scroll, unfolded, alsoInRoom);
  }

  public Optional<Anchor> anchor() {
    return scroll.anchor();
  }

  public Pane anchor(Optional<Anchor> next) {
    return scroll(
        new Scroll(
            next, scroll.highlight(), scroll.found(), scroll.origins(), scroll.isVisiting()));
  }

  /** Returns the log index of the message that is selected or highlighted. */
  public OptionalLong chosen() {
    return mode instanceof Mode.Picking(long index) ? OptionalLong.of(index) : scroll.highlight();
  }

  /** Returns the message that is being edited. */
  public Optional<Line> edited() {
    return about().filter(about -> about.act() == Mode.Act.EDIT).map(Mode.About::line);
  }

  /** Returns whether a message is being edited or, if none is, is the chosen one. */
  public boolean marks(Line line) {
    return edited()
        .map(one -> one.index() == line.index())
        .orElse(chosen().equals(OptionalLong.of(line.index())));
  }

  public Pane highlight(OptionalLong next) {
    return highlight(next, List.of());
  }

  public Pane highlight(OptionalLong next, List<String> found) {
    return scroll(new Scroll(anchor(), next, found, scroll.origins(), scroll.isVisiting()));
  }

  /** Returns the words that a search has found in a message. */
  public List<String> found(Line line) {
    return scroll.highlight().equals(OptionalLong.of(line.index())) ? scroll.found() : List.of();
  }

  /** Returns the positions that the reader can return to, except the one that the pane shows. */
  public List<Optional<Anchor>> origins() {
    return scroll.origins().reversed().stream().dropWhile(anchor()::equals).toList().reversed();
  }

  public Pane origins(List<Optional<Anchor>> next) {
    return scroll(
        new Scroll(anchor(), scroll.highlight(), scroll.found(), next, scroll.isVisiting()));
  }

  /** Remembers the position before a jump. */
  public Pane jumping() {
    return origins(Stream.concat(origins().stream(), Stream.of(anchor())).toList());
  }

  /** Begins or ends a visit to a message, which doesn't move the reader's place. */
  public Pane visiting(boolean is) {
    return scroll(new Scroll(anchor(), scroll.highlight(), scroll.found(), scroll.origins(), is));
  }

  /** Follows new messages again. */
  public Pane atEnd() {
    return anchor(Optional.empty()).highlight(OptionalLong.empty()).visiting(false);
  }

  Pane scroll(Scroll next) {
    return next.equals(scroll) ? this : new Pane(place, mode, input, next, unfolded, alsoInRoom);
  }

  /** Shows a message as a whole, or only its beginning. */
  public Pane unfolded(long index, boolean whole) {
    Set<Long> next = new HashSet<>(unfolded);
    if (whole) {
      next.add(index);
    } else {
      next.remove(index);
    }
    return new Pane(place, mode, input, scroll, Set.copyOf(next), alsoInRoom);
  }
}
