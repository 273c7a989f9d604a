package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.CommandAccess;
import dchat.client.tui.model.Draft;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Step;
import java.util.List;

/** Handles the keys while the reader chooses a conversation from the list. */
final class RoomListKeys {
  private RoomListKeys() {}

  static Step press(Model model, ConversationId room, Key key) {
    List<ConversationId> names = model.listing().ids();
    int at = names.indexOf(room);
    if (Prompts.isLeaving(key) || key.name() == Key.Name.TAB) {
      return Step.of(Prompts.back(model));
    }
    return switch (key.name()) {
      case UP, BACK_TAB -> Step.of(browse(model, names.get(Math.floorMod(at - 1, names.size()))));
      case DOWN -> Step.of(browse(model, names.get((at + 1) % names.size())));
      case HOME -> Step.of(browse(model, names.getFirst()));
      case END -> Step.of(browse(model, names.getLast()));
      case ENTER -> Step.of(Rooms.enter(Prompts.back(model), room));
      case DELETE -> RoomCommands.askToDelete(Prompts.back(model), room.key());
      case CHAR ->
          switch (key.text()) {
            case "+" -> Step.of(askForRoom(model));
            case "-" -> RoomCommands.askToDelete(Prompts.back(model), room.key());
            default -> key.isPlainChar() ? Lists.switcher(model, key.text()) : Step.of(model);
          };
      default -> Step.of(model);
    };
  }

  private static Model browse(Model model, ConversationId room) {
    return model.mode(new Mode.Browsing(room));
  }

  static Model askForRoom(Model model) {
    if (!CommandAccess.allows(model, "/create")) {
      return model.error("limited accounts can't create rooms");
    }
    Pane pane = model.pane();
    return model.pane(pane.draft(Draft.EMPTY).mode(new Mode.NewRoom(pane.draft())));
  }
}
