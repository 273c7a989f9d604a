package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Unread;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the nodes keep about the reader's attention, apart from single conversations.
 *
 * @param kept whether they keep mentions, joined rooms and levels; not for guests
 * @param visited the open rooms that the stream carries although the reader hasn't joined them
 * @param checked the messages on the screen whose items of Activity are being marked as read
 */
public record Attention(
    boolean kept,
    Optional<Instant> pausedUntil,
    Set<ConversationId> visited,
    Set<Long> checked,
    Refresh refresh,
    UnreadThreads threads) {
  static final Attention NONE =
      new Attention(false, Optional.empty(), Set.of(), Set.of(), Refresh.IDLE, UnreadThreads.NONE);

  /**
   * The state of asking for the counts again.
   *
   * @param stale whether something may have changed them since the last request
   * @param arrived present during a request: the messages that its answer may not include
   */
  public record Refresh(boolean stale, Optional<List<ChatEvent>> arrived, Instant notBefore) {
    static final Refresh IDLE = new Refresh(false, Optional.empty(), Instant.EPOCH);
  }

  /** Returns the end of the pause, while it lasts. */
  public Optional<Instant> pause(Instant now) {
    return pausedUntil.filter(now::isBefore);
  }

  Attention told(Optional<Unread> unread) {
    return new Attention(
        unread.filter(Unread::hasLevels).isPresent(),
        unread.flatMap(Unread::pausedUntil),
        visited,
        Set.of(),
        refresh,
        unread.map(UnreadThreads::of).orElse(UnreadThreads.NONE));
  }

  public Attention visited(Set<ConversationId> next) {
    return new Attention(kept, pausedUntil, next, checked, refresh, threads);
  }

  public Attention checked(Set<Long> next) {
    return new Attention(kept, pausedUntil, visited, next, refresh, threads);
  }

  public Attention refresh(Refresh next) {
    return new Attention(kept, pausedUntil, visited, checked, next, threads);
  }

  public Attention threads(UnreadThreads next) {
    return new Attention(kept, pausedUntil, visited, checked, refresh, next);
  }
}
