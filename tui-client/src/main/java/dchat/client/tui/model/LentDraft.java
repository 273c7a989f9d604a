package dchat.client.tui.model;

import dchat.client.tui.input.Editor;
import dchat.client.unicode.Sanitizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A draft that is open in an external editor. It records its author and its conversation, because
 * the session may end or the room may be renamed before the editor returns.
 */
public record LentDraft(String author, Place place, OptionalLong conversationId, Draft draft) {
  /** Returns the draft of the pane that has the keyboard. */
  public static LentDraft of(Model model) {
    Chat chat = model.chat();
    return new LentDraft(
        model.me().orElse(""), chat.place(), chat.permanentId(chat.current()), chat.pane().draft());
  }

  /** Replaces the draft's text, wherever the draft is now. */
  public Model returned(Model model, String text) {
    Editor input = draft.editor().end().replaceBefore(Sanitizer.sendable(text));
    Draft next = new Draft(input, draft.about());
    if (model.desks().containsKey(author)) {
      Desk edited = new Desk(Map.of(place, new Drafts.Kept(next, conversationId)), List.of());
      Map<String, Desk> desks = new HashMap<>(model.desks());
      desks.put(author, edited.and(desks.get(author)));
      return model.desks(desks);
    }
    Place now =
        place.in(RoomChanges.presentName(model.chat(), place.conversation(), conversationId));
    return model.chat(Drafts.put(model.chat(), Map.of(now, next)));
  }
}
