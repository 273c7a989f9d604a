package dchat.chat.event;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;

/**
 * Selects the events of one stream: all that its reader may see, or without the messages of rooms
 * that the reader doesn't follow, or a {@link Selection}. The {@link EventFeed} reads the followed
 * rooms again after each event that may change them. Serves one request at a time; any thread may
 * call the public methods.
 */
public final class StreamScope {
  private final OptionalLong account;
  private final boolean joinedOnly;
  private final List<String> also;
  private final Optional<Selection> selection;

  /** Found only once, because a name may pass to another room while the stream is read. */
  private volatile List<SelectedRows> selectedRows = List.of();

  /** Empty until they are first read, and if the stream has all rooms. */
  private volatile Optional<FollowedRooms> rooms = Optional.empty();

  /** The rooms are outdated if they were read before this index. */
  private volatile long required;

  private volatile long position;

  /** Guarded by the feed's lock. */
  private OptionalLong staleAtOpening = OptionalLong.empty();

  private long lastAtOpening;

  private StreamScope(
      OptionalLong account, boolean joinedOnly, List<String> also, Optional<Selection> selection) {
    this.selection = selection;
    this.account = account;
    this.joinedOnly = joinedOnly;
    this.also = List.copyOf(also);
  }

  /**
   * Selects all rooms.
   *
   * @param account empty for a guest
   */
  public static StreamScope all(OptionalLong account) {
    return new StreamScope(account, false, List.of(), Optional.empty());
  }

  /** Selects the stored events of one conversation or thread, up to the stream's first request. */
  public static StreamScope past(OptionalLong account, Selection selection) {
    return new StreamScope(account, false, List.of(), Optional.of(selection));
  }

  /**
   * Selects the rooms that an account has joined.
   *
   * @param also present or former names of further rooms; unknown names select nothing
   */
  public static StreamScope joined(long account, List<String> also) {
    return new StreamScope(OptionalLong.of(account), true, also, Optional.empty());
  }

  /** Returns the reader's account, or empty for a guest. */
  public OptionalLong account() {
    return account;
  }

  /** Returns whether the stream leaves out rooms. */
  public boolean isJoinedOnly() {
    return joinedOnly;
  }

  /** Returns whether the stream has only a {@link Selection}. */
  public boolean isSelective() {
    return selection.isPresent();
  }

  List<SelectedRows> selectedRows(Handle handle) {
    if (selectedRows.isEmpty()) {
      selectedRows = SelectedRows.of(handle, selection.orElseThrow(), account.orElse(0));
    }
    return selectedRows;
  }

  /** Returns whether the stream has the messages of a room, provided that they are readable. */
  public boolean follows(String room) {
    return !joinedOnly || rooms.filter(followed -> followed.names().contains(room)).isPresent();
  }

  /** Returns the index up to which the reader had received everything when it last waited. */
  public long position() {
    return position;
  }

  /** Reads the followed rooms in the caller's transaction, and uses them from now on. */
  FollowedRooms readRooms(Handle handle) {
    rooms = Optional.of(FollowedRooms.read(handle, account.orElseThrow(), also));
    return rooms.get();
  }

  /** Returns the followed rooms, or empty if the stream has all rooms. */
  Optional<FollowedRooms> rooms() {
    return rooms;
  }

  /** Records that the reader asks for the events after an index. */
  void askedAfter(long index) {
    if (rooms.isEmpty()) {
      // The reader won't pass the earlier events that have changed the rooms.
      require(index);
    }
  }

  /** Returns the index up to which the cache was stale at the stream's first request. */
  long staleAtOpening(LongSupplier staleNow, long lastNow) {
    if (staleAtOpening.isEmpty()) {
      staleAtOpening = OptionalLong.of(staleNow.getAsLong());
      lastAtOpening = lastNow;
    }
    return staleAtOpening.getAsLong();
  }

  /** Returns whether an index was already applied at the stream's first request. */
  boolean openedAfter(long index) {
    return index <= lastAtOpening;
  }

  void waitsAt(long index) {
    position = index;
  }

  /** Records that the rooms may have changed up to an index. */
  void require(long index) {
    required = Math.max(required, index);
  }

  /** Returns whether the rooms must be read, and the tables are recent enough for that. */
  boolean needsRooms(long appliedIndex) {
    return joinedOnly
        && rooms.map(known -> known.index() < required && required <= appliedIndex).orElse(true);
  }

  /**
   * Returns whether the rooms were read from a batch that the feed hasn't received yet. Its events
   * may still have the old name of a renamed room.
   */
  boolean isAheadOf(long appliedIndex) {
    return rooms.isPresent() && rooms.get().index() > appliedIndex;
  }

  /** Returns whether the reader may see an event of the state machine, and wants it. */
  boolean includes(Event event) {
    // Guests get an id that no account has.
    long reader = account.orElse(0);
    return switch (event) {
      case ChatEvent shared -> wants(shared);
      case PersonalEvent.Addressed some -> some.concerns(reader) && wants(some.event());
      case PersonalEvent personal -> personal.concerns(reader);
    };
  }

  /** Returns an event that no table has as the reader gets it. */
  Event shown(Event event) {
    return event instanceof PersonalEvent.MessagesErased erased
        ? erased.forReader(account.orElse(0))
        : event;
  }

  private boolean wants(ChatEvent event) {
    return !joinedOnly
        || !FollowedRooms.SCOPED_TYPES.contains(event.type())
        || event.isDirect()
        || follows(event.room())
        || event.forReader(account.getAsLong()) != event;
  }

  /** Returns whether an included event may have changed the rooms since they were read. */
  boolean isOutdatedBy(Event event) {
    return rooms.isPresent() && rooms.get().index() < event.index() && changesRooms(event);
  }

  private static boolean changesRooms(Event event) {
    return switch (event) {
      case ChatEvent shared ->
          shared.type() == ChatEvent.Type.ROOM_ADD || shared.type() == ChatEvent.Type.ROOM_CHANGE;
      case PersonalEvent.Addressed some -> changesRooms(some.event());
      case PersonalEvent personal -> personal instanceof PersonalEvent.PreferencesChanged;
    };
  }
}
