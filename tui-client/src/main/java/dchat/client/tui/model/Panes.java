package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The pane of the open conversation, and that of a thread in it.
 *
 * @param inThread whether the thread has the keyboard
 */
public record Panes(Pane room, Optional<Pane> thread, boolean inThread) {
  public Panes {
    inThread &= thread.isPresent();
  }

  static Panes of(Pane only) {
    return new Panes(only, Optional.empty(), false);
  }

  public List<Pane> all() {
    return thread.map(second -> List.of(room, second)).orElseGet(() -> List.of(room));
  }

  Pane focused() {
    return inThread ? thread.orElseThrow() : room;
  }

  public Optional<Pane> showing(Place place) {
    return room.place().equals(place)
        ? Optional.of(room)
        : thread.filter(pane -> pane.place().equals(place));
  }

  /** Moves the focus to a place, if it is open. */
  Panes focusing(Place place) {
    return showing(place).isPresent() ? new Panes(room, thread, place.isThread()) : this;
  }

  /** Changes the pane of a place, if it is open. */
  Panes change(Place place, UnaryOperator<Pane> change) {
    return each(pane -> pane.place().equals(place) ? change.apply(pane) : pane);
  }

  Panes renamed(UnaryOperator<ConversationId> rename) {
    return each(pane -> pane.place(pane.place().in(rename.apply(pane.conversation()))));
  }

  Panes each(UnaryOperator<Pane> change) {
    return new Panes(change.apply(room), thread.map(change), inThread);
  }
}
