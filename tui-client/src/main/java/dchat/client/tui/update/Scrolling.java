package dchat.client.tui.update;

import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.Viewport;
import java.util.List;
import java.util.Optional;

/**
 * Moves through a conversation, keeps the text in place, and requests the pages that are needed.
 */
final class Scrolling {
  private final Timeline timeline;
  private final Picker picker;

  Scrolling(Timeline timeline, Picker picker) {
    this.timeline = timeline;
    this.picker = picker;
  }

  /** Returns how many rows notices cover. They weren't seen, so the next page begins with them. */
  int covered(Model model) {
    return Viewport.of(timeline, model).notices().size();
  }

  int page(Model model) {
    return Math.max(1, Viewport.of(timeline, model).height() - 2);
  }

  /**
   * Scrolls back by {@code rows}, at most to the oldest line. Near it, older messages are
   * requested.
   */
  Model scroll(Model model, int rows) {
    Layout layout = Layout.of(model);
    // A thread's last row never shows a message.
    int height = layout.timelineHeight() - (layout.inThread() ? 1 : 0);
    int wanted = Math.max(0, model.pane().scroll().back() + rows);
    int all = timeline.committed(model, layout.timelineWidth() - 1, wanted + 2 * height).size();
    int furthest = Math.max(0, all - height);
    Model scrolled =
        model.pane(model.pane().scroll(Math.min(wanted, furthest), model.pane().scroll().below()));
    boolean nearTheTop = rows > 0 && wanted + height > furthest;
    return nearTheTop ? Keys.wantOlder(scrolled) : scrolled;
  }

  /** Keeps the text in place when new lines arrive while the reader has scrolled back. */
  Model keepPlace(Model before, Model after, ChatEvent event) {
    Model kept = after;
    for (Pane pane : before.chat().panes().all()) {
      Place place = pane.place();
      boolean moves = pane.scroll().back() > 0 && after.chat().panes().showing(place).isPresent();
      if (moves
          && place.shows(event)
          && !event.type().changesMessage()
          && before.chat().in(place).loaded().live()) {
        kept =
            kept.inPaneOf(
                place,
                m -> {
                  Model moved = picker.inPlace(before.focus(place), m);
                  return moved.pane(
                      moved.pane().scroll(moved.pane().scroll().back(), pane.scroll().below() + 1));
                });
      } else if (moves && !place.isThread() && event.root().isPresent()) {
        // The root's summary may have another number of rows.
        kept = picker.roomInPlace(before, kept);
      }
    }
    return kept;
  }

  /** The same for notices of this program, which are also added at the end. */
  Model keepPlaceForNotices(Model before, Model after) {
    List<Line> old = before.chat().shown().lines();
    List<Line> lines = after.chat().shown().lines();
    boolean moves =
        before.pane().scroll().back() > 0
            && before.pane().scroll().equals(after.pane().scroll())
            && before.chat().place().equals(after.chat().place())
            && !old.isEmpty()
            && lines.size() > old.size()
            && lines.get(old.size() - 1) == old.getLast();
    return moves ? picker.inPlace(before, after) : after;
  }

  /**
   * Requests what the reader needs next in a pane, if a node can answer. Not before the stream has
   * begun, because it sends the newer messages.
   */
  static Step load(Model model, Pane pane) {
    Conversation conversation = model.chat().room(pane.conversation());
    boolean mayRead = !conversation.id().isDirect() || model.identity() instanceof Identity.Member;
    boolean possible =
        mayRead
            && conversation.gone().isEmpty()
            && model.link().isConnected()
            && model.chat().lastIndex() != Line.LOCAL;
    int height = Layout.of(model).height();
    return Optional.of(model.chat().in(pane.place()).loaded())
        .filter(loaded -> possible)
        .flatMap(loaded -> loaded.due(height, pane.scroll().back() < height))
        .map(
            part ->
                Step.of(
                    model.change(pane.place(), t -> t.asked(part)),
                    pane.place().isThread()
                        ? new Cmd.GetReplies(pane.place(), part)
                        : new Cmd.GetPart(conversation.id(), part)))
        .orElseGet(() -> Step.of(model));
  }
}
