package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The open panes. No two show the same conversation.
 *
 * @param focus the position of the pane that has the keyboard
 */
public record Panes(List<Pane> all, int focus) {
  public Panes {
    all = List.copyOf(all);
  }

  static Panes of(Pane only) {
    return new Panes(List.of(only), 0);
  }

  Pane focused() {
    return all.get(focus);
  }

  Optional<Pane> showing(ConversationId id) {
    return all.stream().filter(pane -> pane.conversation().equals(id)).findFirst();
  }

  /** Moves the focus to a conversation, if it is open. */
  Panes focusing(ConversationId id) {
    return showing(id).map(pane -> new Panes(all, all.indexOf(pane))).orElse(this);
  }

  /** Changes the pane of a conversation, if it is open. */
  Panes change(ConversationId id, UnaryOperator<Pane> change) {
    return new Panes(
        all.stream()
            .map(pane -> pane.conversation().equals(id) ? change.apply(pane) : pane)
            .toList(),
        focus);
  }

  Panes renamed(UnaryOperator<ConversationId> rename) {
    return new Panes(
        all.stream().map(pane -> pane.conversation(rename.apply(pane.conversation()))).toList(),
        focus);
  }

  Panes adding(Pane pane) {
    return new Panes(Stream.concat(all.stream(), Stream.of(pane)).toList(), all.size());
  }
}
