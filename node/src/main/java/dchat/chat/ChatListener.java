package dchat.chat;

import dchat.chat.event.Event;
import java.util.List;

/** Receives changes right after they are stored, in order. Must neither block nor throw. */
public interface ChatListener {

  /**
   * A batch was applied.
   *
   * @param appliedIndex index of its last entry
   * @param events its events in order; may be empty
   */
  void onApplied(long appliedIndex, List<Event> events);

  /**
   * A snapshot has replaced the state, up to {@code appliedIndex}. The listener doesn't get the
   * events in between.
   */
  void onReset(long appliedIndex);

  /** Returns a listener that notifies several others in this order. */
  static ChatListener all(ChatListener... listeners) {
    List<ChatListener> all = List.of(listeners);
    return new ChatListener() {
      @Override
      public void onApplied(long appliedIndex, List<Event> events) {
        all.forEach(listener -> listener.onApplied(appliedIndex, events));
      }

      @Override
      public void onReset(long appliedIndex) {
        all.forEach(listener -> listener.onReset(appliedIndex));
      }
    };
  }
}
