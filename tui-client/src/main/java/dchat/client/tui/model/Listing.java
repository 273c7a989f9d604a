package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The list of conversations, as the reader has arranged it. */
public record Listing(Chat chat, Settings settings) {

  /**
   * Returns the conversations in their order. A closed one is missing until somebody calls the
   * reader there.
   */
  public List<ConversationId> ids() {
    return chat.ids().stream().filter(this::isShown).toList();
  }

  private boolean isShown(ConversationId id) {
    return !settings.closed().contains(id)
        || id.equals(chat.current())
        || chat.room(id).mentions() > 0;
  }

  public boolean isMuted(ConversationId id) {
    return settings.muted().contains(id);
  }

  /** Returns the conversations that may draw attention and have unread messages. */
  public List<ConversationId> unread() {
    return ids().stream().filter(id -> !isMuted(id) && chat.room(id).unread() > 0).toList();
  }

  /** Returns how many messages the reader hasn't seen, except in muted conversations. */
  public int unseen(Optional<String> me) {
    int here = isMuted(chat.current()) ? 0 : chat.currentRoom().unseen(me);
    return here
        + unread().stream()
            .filter(id -> !id.equals(chat.current()))
            .mapToInt(id -> chat.room(id).unread())
            .sum();
  }

  /** Returns the conversation before or after the current one, wrapping around. */
  public ConversationId neighbour(int step) {
    List<ConversationId> ids = ids();
    return ids.get(Math.floorMod(ids.indexOf(chat.current()) + step, ids.size()));
  }

  /** Returns the next conversation with unread messages. Those with mentions come first. */
  public Optional<ConversationId> nextUnread() {
    List<ConversationId> fromHere = new ArrayList<>(ids());
    Collections.rotate(fromHere, -fromHere.indexOf(chat.current()) - 1);
    fromHere.retainAll(unread());
    return fromHere.stream()
        .filter(id -> chat.room(id).mentions() > 0)
        .findFirst()
        .or(() -> fromHere.stream().findFirst());
  }

  /** Returns the conversation with this number. */
  public Optional<ConversationId> numbered(int number) {
    return chat.ids().stream().filter(id -> chat.number(id) == number).findFirst();
  }
}
