package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import java.util.HashMap;
import java.util.Map;

/** Collects the unfinished input of all conversations and threads, and puts it back. */
public final class Drafts {
  private Drafts() {}

  /** Returns the drafts that aren't empty. */
  public static Map<Place, Draft> of(Chat chat) {
    Map<Place, Draft> drafts = new HashMap<>();
    for (Conversation room : chat.conversations().all()) {
      drafts.put(Place.of(room.id()), room.draft());
      room.threads()
          .states()
          .forEach((root, state) -> drafts.put(Place.of(room.id(), root), state.replies().draft()));
    }
    chat.panes().all().forEach(pane -> drafts.put(pane.place(), pane.draft()));
    drafts.values().removeIf(Draft::isEmpty);
    return drafts;
  }

  /** Puts drafts into their places, except where something has been typed. */
  static Chat restored(Chat chat, Map<Place, Draft> drafts) {
    Map<Place, Draft> missing = new HashMap<>(drafts);
    missing.keySet().removeAll(of(chat).keySet());
    return put(chat, missing);
  }

  /** Returns the drafts of two conversations as those of the second one. */
  static Map<Place, Draft> merged(Chat chat, ConversationId former, ConversationId id) {
    Map<Place, Draft> all = of(chat);
    Map<Place, Draft> both = new HashMap<>(all);
    both.keySet().removeIf(place -> !place.conversation().equals(id));
    all.keySet().stream()
        .filter(place -> place.conversation().equals(former))
        .forEach(place -> both.merge(place.in(id), all.get(place), Draft::and));
    return both;
  }

  /** Replaces the drafts in these places. */
  static Chat put(Chat before, Map<Place, Draft> drafts) {
    Chat chat = before;
    for (Map.Entry<Place, Draft> entry : drafts.entrySet()) {
      Place place = entry.getKey();
      Draft draft = entry.getValue();
      chat =
          chat.panes().showing(place).isPresent()
              ? chat.panes(chat.panes().change(place, pane -> pane.draft(draft)))
              : withPlace(chat, place).change(place, there -> there.draft(draft));
    }
    return chat;
  }

  private static Chat withPlace(Chat before, Place place) {
    Chat chat = before.withRoom(place.conversation());
    Conversation room = chat.room(place.conversation());
    return place
        .thread()
        .filter(root -> room.threads().get(root).isEmpty())
        .map(
            root ->
                chat.update(room.threads(room.threads().with(root, ThreadState.empty(room.id())))))
        .orElse(chat);
  }
}
