package dchat.chat.retention;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a step of erasure has done.
 *
 * @param events how many it has erased or passed; 0 if there was nothing to do
 * @param last the index of the last event that has changed, or 0
 * @param messages the indexes of the events that have expired, or that referred to one
 */
record Erased(int events, long last, List<Long> messages) {
  static final Erased NOTHING = new Erased(0, 0);

  Erased(int events, long last) {
    this(events, last, List.of());
  }

  Erased and(Erased more) {
    List<Long> both = Stream.concat(messages.stream(), more.messages.stream()).distinct().toList();
    return new Erased(events + more.events, Math.max(last, more.last), both);
  }
}
