package dchat.chat.command;

import java.util.List;
import java.util.Optional;

/**
 * The thread that a webhook's sender names for a message.
 *
 * @param key a hash of the name; each webhook has its own keys
 * @param message the name itself, if it may be the id of a message in the webhook's room
 * @param state what the message reports, if anything
 * @param alerts short hashes of the alerts that are firing, if the name stands for a group
 * @param alsoInRoom whether the sender wants a reply to appear in the room, too
 */
public record NamedThread(
    String key,
    Optional<String> message,
    Optional<State> state,
    List<String> alerts,
    boolean alsoInRoom) {

  /** The most alerts that a message names, and that a thread knows. */
  public static final int MAX_ALERTS = 2_000;

  /** The most that 0.11.0 can read. */
  static final int MAX_ALERTS_BEFORE = 200;

  /** The length of an alert's hash, in hexadecimal digits. */
  public static final int ALERT_DIGITS = 8;

  /** The state of an alert. */
  public enum State {
    FIRING,
    RESOLVED
  }

  /**
   * @throws IllegalArgumentException if a field isn't valid
   */
  public NamedThread {
    alerts = List.copyOf(alerts);
    if (!ChatSyntax.isId(key) || !message.map(ChatSyntax::isId).orElse(true)) {
      throw new IllegalArgumentException("the key or the message's id isn't valid");
    }
    if (alerts.size() > MAX_ALERTS
        || !alerts.stream()
            .allMatch(hash -> ChatSyntax.isId(hash) && hash.length() <= ALERT_DIGITS)) {
      throw new IllegalArgumentException("there are too many alerts, or one isn't a short hash");
    }
  }

  /** Returns this thread with the state {@code firing}, if it has none. */
  public NamedThread firingUnlessStated() {
    return new NamedThread(
        key, message, Optional.of(state.orElse(State.FIRING)), alerts, alsoInRoom);
  }

  /** Returns whether the message reports that an alert is firing. */
  public boolean fires() {
    return state.equals(Optional.of(State.FIRING));
  }
}
