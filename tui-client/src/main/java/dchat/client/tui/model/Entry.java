package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Matches;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.RoomCalls;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Something that the list offers. */
public sealed interface Entry {
  /** A room, or direct messages, which needn't have begun. */
  record Chatting(ConversationId id, boolean isUnread) implements Entry {}

  /** An item of Activity. */
  record Called(Activity.Item item) implements Entry {
    @Override
    public boolean isUnread() {
      return !item.read();
    }
  }

  /**
   * A thread.
   *
   * @param root empty if it isn't loaded
   * @param state what waits there for the reader; may be empty
   */
  record Followed(ThreadTarget target, Optional<Line> root, boolean isUnread, String state)
      implements Entry {}

  /** A message that is saved for later. */
  record Saved(ChatEvent message, Optional<Instant> remindAt) implements Entry {}

  /** A room of the directory. */
  record Listed(RoomCalls.RoomInfo room) implements Entry {
    public ConversationId id() {
      return ConversationId.room(room.name());
    }

    public boolean isJoined(Chat chat) {
      return chat.has(id()) && chat.room(id()).isJoined();
    }
  }

  /** A message that a search has found, or a pinned one. */
  record Found(ChatEvent message, Optional<Matches> matches) implements Entry {
    /** Returns the matching words, as the text spells them. */
    public List<String> words() {
      String text = message.text();
      return matches.stream()
          .flatMap(found -> found.text().stream())
          .filter(range -> range.start() < range.end() && range.end() <= text.length())
          .map(range -> text.substring(range.start(), range.end()))
          .distinct()
          .toList();
    }
  }

  default boolean isUnread() {
    return false;
  }
}
