package dchat.http.events;

import dchat.chat.ChatView;
import dchat.chat.conversation.Room;
import dchat.chat.event.StreamScope;
import dchat.presence.Presence;
import dchat.presence.Typing;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;

/** Forwards typing notices to the event streams of users who may see them. */
public final class TypingEvents {
  /**
   * With more readers of a room, notices would cost more than the messages themselves, and help
   * nobody.
   */
  private static final int MOST_READERS = 500;

  private record Reader(StreamScope scope, Consumer<ByteString> stream) {}

  private final Supplier<ChatView> chat;
  private final Set<Reader> readers = ConcurrentHashMap.newKeySet();

  public TypingEvents(Presence presence, Supplier<ChatView> chat) {
    this.chat = chat;
    presence.onTyping(this::onTyping);
  }

  /**
   * Adds a stream.
   *
   * @param stream receives events on any thread; must not block
   * @return removes it
   */
  Runnable add(StreamScope scope, Consumer<ByteString> stream) {
    Reader reader = new Reader(scope, stream);
    readers.add(reader);
    return () -> readers.remove(reader);
  }

  private void onTyping(Typing typing) {
    Optional<Room> room = typing.room().flatMap(chat.get()::room);
    List<Reader> recipients =
        readers.stream()
            .filter(
                reader ->
                    typing.room().isPresent()
                        ? room.isPresent() && sees(reader.scope(), room.get())
                        : reader.scope().account().equals(typing.recipient()))
            .limit(MOST_READERS + 1)
            .toList();
    if (!recipients.isEmpty() && recipients.size() <= MOST_READERS) {
      ByteString frame = EventFrames.typing(typing);
      recipients.forEach(reader -> reader.stream().accept(frame));
    }
  }

  private static boolean sees(StreamScope scope, Room room) {
    return room.isVisibleTo(scope.account()) && scope.follows(room.name());
  }
}
