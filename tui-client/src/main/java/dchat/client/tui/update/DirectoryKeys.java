package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.Reply;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.DirectoryPage;
import dchat.client.tui.view.Layout;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Loads the directory of rooms, and handles the keys on its page. */
final class DirectoryKeys {
  private DirectoryKeys() {}

  /** {@code /rooms}. Guests have every public room, so they only get the names. */
  static Step command(Model model, String argument) {
    if (!model.hasOwnRooms()) {
      return Step.of(model.note("rooms: #" + String.join(" #", model.chat().roomNames())));
    }
    String filter = argument.replaceFirst("^#", "").toLowerCase(Locale.ROOT);
    return Step.of(
        model.mode(new Mode.Directory(filter, Optional.empty(), 0)),
        Cmd.Query.of(
            model,
            RoomCalls.directory(),
            (m, outcome) ->
                Step.of(
                    m.pane().mode() instanceof Mode.Directory open && open.filter().equals(filter)
                        ? m.mode(
                            new Mode.Directory(
                                filter,
                                Optional.of(outcome.map(all -> fitting(m, all, filter))),
                                0))
                        : m)));
  }

  /** Returns the rooms by name, first those that the reader hasn't joined. */
  private static List<RoomCalls.RoomInfo> fitting(
      Model model, RoomCalls.RoomList all, String filter) {
    return all.rooms().stream()
        .filter(
            room -> (room.name() + " " + room.topic()).toLowerCase(Locale.ROOT).contains(filter))
        .sorted(
            Comparator.comparing((RoomCalls.RoomInfo room) -> DirectoryPage.isJoined(model, room))
                .thenComparing(RoomCalls.RoomInfo::name, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  static Step press(Model model, Mode.Directory page, Key key) {
    if (page.rooms().isEmpty()) {
      return Step.of(Prompts.back(model));
    }
    RoomCalls.RoomInfo room = page.rooms().get(page.chosen());
    if (key.name() == Key.Name.ENTER) {
      return RoomCommands.go(Prompts.back(model), room.name());
    }
    if (key.name() == Key.Name.TAB) {
      ConversationId id = ConversationId.room(room.name());
      // Leaving a private room can't be undone, so that needs /leave.
      return room.isPrivate() || id.equals(ConversationId.GENERAL)
          ? Step.of(model)
          : Step.of(
              model,
              Cmd.Query.of(
                  model,
                  AttentionCalls.setJoined(id, !DirectoryPage.isJoined(model, room)),
                  (m, outcome) ->
                      Step.of(
                          outcome instanceof Outcome.Failed<Reply> failed
                              ? Prompts.back(m).error(failed.detail())
                              : m)));
    }
    int perScreen = DirectoryPage.perScreen(Layout.of(model).height());
    return Step.of(
        Pages.choice(key, page.chosen(), page.rooms().size(), perScreen)
            .map(chosen -> model.mode(new Mode.Directory(page.filter(), page.outcome(), chosen)))
            .orElseGet(() -> Prompts.back(model)));
  }
}
