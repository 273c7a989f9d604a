package dchat.client.tui.model;

import dchat.client.api.rooms.Level;
import dchat.client.api.rooms.Unread;
import java.util.Optional;

/**
 * What the reader has chosen for a conversation. The nodes keep it with the account.
 *
 * @param level empty for guests
 * @param joinIndex the index of the last join, capped at the stream's next index, so that it grows
 *     again, and the room is reloaded, when a lagging stream reaches the join
 */
public record Subscription(boolean joined, boolean starred, Optional<Level> level, long joinIndex) {
  /** Guests have all public rooms. */
  static final Subscription USUAL = new Subscription(true, false, Optional.empty(), 0);

  static Subscription of(Unread.Entry entry, long streamed) {
    return new Subscription(
        entry.joined(), entry.starred(), entry.level(), Math.min(entry.joinIndex(), streamed + 1));
  }
}
