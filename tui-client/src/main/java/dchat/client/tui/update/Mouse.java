package dchat.client.tui.update;

import dchat.client.tui.input.Key;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.RoomsPane;
import dchat.client.tui.view.View;
import java.util.List;

/** Applies clicks and the wheel to the pane under the pointer. */
record Mouse(Scrolling scrolling, Picker picker) {
  /** Opens a conversation of the list, or gives the keyboard to a pane. */
  Step click(Model model, Key.Pointer at) {
    if (!isFree(model)) {
      return Step.of(model);
    }
    if (isOverRooms(model, at)) {
      return Step.of(
          RoomsPane.at(model, at.row())
              .map(id -> Rooms.enter(Prompts.back(RoomsPane.pinned(model)), id))
              .orElse(model));
    }
    return placeAt(model, at).equals(model.chat().place())
        ? Step.of(model)
        : ThreadPanes.toggle(Prompts.back(model), picker);
  }

  /** Scrolls without moving the keyboard. */
  Model wheel(Model model, Key key) {
    int step = key.name() == Key.Name.WHEEL_UP ? -Keys.WHEEL_ROWS : Keys.WHEEL_ROWS;
    if (key.pointer().filter(at -> isOverRooms(model, at)).isPresent()) {
      return RoomsPane.scrolled(model, step);
    }
    Place place = key.pointer().map(at -> placeAt(model, at)).orElse(model.chat().place());
    return model.inPaneOf(place, m -> scrolling.scroll(m, -step));
  }

  /** A click must not close a prompt, or the rest of a password would be typed as a message. */
  private static boolean isFree(Model model) {
    Mode mode = model.pane().mode();
    return View.showsPanes(model)
        && (mode instanceof Mode.Typing
            || mode instanceof Mode.Browsing
            || mode instanceof Mode.Picking);
  }

  private static boolean isOverRooms(Model model, Key.Pointer at) {
    Layout layout = Layout.of(model);
    // The last column is beyond the border.
    return at.column() < layout.roomsWidth() - 1 && at.row() <= layout.height();
  }

  private static Place placeAt(Model model, Key.Pointer at) {
    List<Pane> panes = model.visible();
    return (at.column() < Layout.of(model).threadColumn() ? panes.getFirst() : panes.getLast())
        .place();
  }
}
