package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.History;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A view of one conversation, with its own position, draft and input.
 *
 * @param unfolded the long messages that are shown as a whole, by their log indexes
 */
public record Pane(
    ConversationId conversation, Mode mode, Input input, Scroll scroll, Set<Long> unfolded) {
  /**
   * The input.
   *
   * @param completion the state of repeated Tab
   */
  public record Input(Draft draft, History history, Optional<Completion> completion) {}

  /**
   * The reader's position in the timeline.
   *
   * @param back rows scrolled back; 0 follows new lines
   * @param below lines that arrived while it was scrolled back
   */
  public record Scroll(int back, int below) {
    static final Scroll BOTTOM = new Scroll(0, 0);
  }

  static Pane of(ConversationId conversation) {
    Input input = new Input(Draft.EMPTY, History.EMPTY, Optional.empty());
    return new Pane(conversation, new Mode.Typing(), input, Scroll.BOTTOM, Set.of());
  }

  Pane conversation(ConversationId next) {
    return new Pane(next, mode, input, scroll, unfolded);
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
      case Mode.Confirming(Question question, Draft kept) -> kept;
      case Mode.NewRoom(Draft kept) -> kept;
      default -> input.draft();
    };
  }

  public Pane draft(Draft next) {
    return switch (mode) {
      case Mode.Confirming(Question question, Draft kept) ->
          mode(new Mode.Confirming(question, next));
      case Mode.NewRoom(Draft kept) -> mode(new Mode.NewRoom(next));
      default -> input(new Input(next, history(), Optional.empty()));
    };
  }

  public History history() {
    return input.history();
  }

  public Pane mode(Mode next) {
    return new Pane(conversation, next, input, scroll, unfolded);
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
    return new Pane(conversation, mode, next, scroll, unfolded);
  }

  public Pane scroll(int back, int below) {
    Scroll next = back <= 0 ? Scroll.BOTTOM : new Scroll(back, below);
    return new Pane(conversation, mode, input, next, unfolded);
  }

  /** Shows a message as a whole, or only its beginning. */
  public Pane unfolded(long index, boolean whole) {
    Set<Long> next = new HashSet<>(unfolded);
    if (whole) {
      next.add(index);
    } else {
      next.remove(index);
    }
    return new Pane(conversation, mode, input, scroll, Set.copyOf(next));
  }
}
