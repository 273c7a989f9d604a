package dchat.chat.webhook;

import dchat.chat.command.NamedThread;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a sender has reported about a thread since it was last resolved.
 *
 * @param alerts see {@link NamedThread#alerts}; the most recently reported come first
 * @param truncated how many alerts its last message has left out
 */
public record Reported(boolean isFiring, List<String> alerts, int truncated) {
  static final Reported NOTHING = new Reported(false, List.of(), 0);

  /** Begins the number of truncated alerts in {@link #stored}. No hash does. */
  private static final String MORE = "+";

  static Reported of(boolean isFiring, String stored) {
    List<String> words = stored.isEmpty() ? List.of() : List.of(stored.split(" "));
    return stored.startsWith(MORE)
        ? new Reported(isFiring, words.subList(1, words.size()), Integer.parseInt(words.getFirst()))
        : new Reported(isFiring, words, 0);
  }

  String stored() {
    Stream<String> more = truncated > 0 ? Stream.of(MORE + truncated) : Stream.empty();
    return String.join(" ", Stream.concat(more, alerts.stream()).toList());
  }

  Reported after(NamedThread message, int leftOut) {
    if (message.state().isEmpty()) {
      return this;
    }
    Stream<String> known = Stream.concat(message.alerts().stream(), alerts.stream());
    return message.fires()
        ? new Reported(true, known.distinct().limit(NamedThread.MAX_ALERTS).toList(), leftOut)
        : NOTHING;
  }

  /**
   * Returns whether a message shows an alert that wasn't firing before. More truncated alerts prove
   * one, even if all that it lists are resolved.
   */
  boolean lacks(NamedThread message, int leftOut) {
    return message.fires() && !(isFiring && new HashSet<>(alerts).containsAll(message.alerts()))
        || isFiring && leftOut > truncated;
  }
}
