package dchat.chat;

import dchat.chat.conversation.Room;
import dchat.chat.moderation.Moderation;
import dchat.chat.retention.CountedTime;
import dchat.raft.log.LogEntry;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The small part of the chat's state that is kept in memory, as of one applied index.
 *
 * @param appliedIndex index of the last applied entry, or 0 for an empty state
 * @param appliedTerm term of that entry
 * @param rooms every existing room by name, including private ones; unmodifiable
 * @param roomsById the same by the index at which they were created
 * @param countedTime empty until the log has a command of 0.4.0 or later
 */
public record ChatView(
    long appliedIndex,
    long appliedTerm,
    Map<String, Room> rooms,
    Map<Long, Room> roomsById,
    Moderation moderation,
    Optional<CountedTime> countedTime) {

  /** Creates the view of a chat that doesn't count time yet. */
  public ChatView(
      long appliedIndex, long appliedTerm, Map<String, Room> rooms, Moderation moderation) {
    this(appliedIndex, appliedTerm, rooms, moderation, Optional.empty());
  }

  ChatView(
      long appliedIndex,
      long appliedTerm,
      Map<String, Room> rooms,
      Moderation moderation,
      Optional<CountedTime> countedTime) {
    this(appliedIndex, appliedTerm, rooms, Room.byId(rooms), moderation, countedTime);
  }

  /**
   * Returns by how much erasure lags behind the clock, if an owner has to confirm the time before
   * it catches up.
   */
  public Optional<Duration> unconfirmedGap() {
    return countedTime.flatMap(CountedTime::unconfirmedGap);
  }

  /** Finds a room by its present or a former name, whoever may see it. */
  public Optional<Room> room(String name) {
    return Room.find(rooms, name);
  }

  public Optional<Room> room(long id) {
    return Optional.ofNullable(roomsById.get(id));
  }

  /** Returns whether the room exists and isn't archived. */
  public boolean isOpen(long room) {
    return room(room).filter(found -> !found.isArchived()).isPresent();
  }

  /**
   * Returns a room with its settings, which queries leave out. If the reader may no longer see the
   * room, returns it as the query found it.
   */
  public Room withSettings(Room found, OptionalLong reader) {
    Room present = rooms.get(found.name());
    return present != null
            && present.createdIndex() == found.createdIndex()
            && present.isVisibleTo(reader)
        ? present
        : found;
  }

  /**
   * Returns an id that distinguishes this chat from any other, even from one with the same name at
   * the same addresses. It is the time of the first log entry, which every replica, snapshot and
   * backup contains. Empty until the first entry is applied.
   */
  public Optional<String> clusterId() {
    return appliedIndex == 0
        ? Optional.empty()
        : Optional.of(LogEntry.historyId(rooms.get(Room.GENERAL).createdAtMillis()));
  }
}
