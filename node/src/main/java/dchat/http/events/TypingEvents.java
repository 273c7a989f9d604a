package dchat.http.events;

import dchat.chat.ChatView;
import dchat.chat.conversation.Room;
import dchat.presence.Presence;
import dchat.presence.Typing;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;

/** Forwards typing notices to the event streams of users who may see them. */
public final class TypingEvents {
  /** With more readers, notices would cost more than the messages themselves, and help nobody. */
  private static final int MOST_READERS = 500;

  private record Reader(OptionalLong account, Consumer<ByteString> stream) {}

  private final Supplier<ChatView> chat;
  private final Set<Reader> readers = ConcurrentHashMap.newKeySet();

  public TypingEvents(Presence presence, Supplier<ChatView> chat) {
    this.chat = chat;
    presence.onTyping(this::onTyping);
  }

  /**
   * Adds a stream.
   *
   * @param account the reader's; empty for a guest
   * @param stream receives events on any thread; must not block
   * @return removes it
   */
  Runnable add(OptionalLong account, Consumer<ByteString> stream) {
    Reader reader = new Reader(account, stream);
    readers.add(reader);
    return () -> readers.remove(reader);
  }

  private void onTyping(Typing typing) {
    if (readers.isEmpty() || (typing.room().isPresent() && readers.size() > MOST_READERS)) {
      return;
    }
    ByteString frame = EventFrames.typing(typing);
    Optional<Room> room = typing.room().flatMap(chat.get()::room);
    for (Reader reader : readers) {
      boolean sees =
          typing.room().isPresent()
              ? room.filter(found -> found.isVisibleTo(reader.account())).isPresent()
              : reader.account().equals(typing.recipient());
      if (sees) {
        reader.stream().accept(frame);
      }
    }
  }
}
