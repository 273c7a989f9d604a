package dchat.chat.event;

import java.util.Optional;

/** An event at one index of the log. */
public sealed interface Event permits ChatEvent, PersonalEvent {

  /** The log index. No other event has the same. */
  long index();

  /** The approximate number of characters, used for memory limits. */
  int weight();

  /** Returns the event of a conversation that this is or contains, if guests may see it. */
  default Optional<ChatEvent> forGuests() {
    return switch (this) {
      case ChatEvent shared -> Optional.of(shared);
      case PersonalEvent.Addressed some when some.toOthers() -> Optional.of(some.event());
      case PersonalEvent other -> Optional.empty();
    };
  }
}
