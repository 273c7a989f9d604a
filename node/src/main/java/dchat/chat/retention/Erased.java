package dchat.chat.retention;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a step of erasure has done.
 *
 * @param events how many it has erased or passed; 0 if there was nothing to do
 * @param last the index of the last event that has changed, or 0
 * @param messages the events that have expired, or that referred to one
 */
record Erased(int events, long last, List<Message> messages) {
  static final Erased NOTHING = new Erased(0, 0);

  /** An event, once for each participant of a direct conversation. In a room, that is 0. */
  record Message(long index, long conversation, long participant) {}

  Erased(int events, long last) {
    this(events, last, List.of());
  }

  Erased and(Erased more) {
    List<Message> both =
        Stream.concat(messages.stream(), more.messages.stream()).distinct().toList();
    return new Erased(events + more.events, Math.max(last, more.last), both);
  }
}
