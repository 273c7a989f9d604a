package dchat.client.api.events;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An event of the chat, or a change of the {@link EventStream} itself. */
public sealed interface StreamEvent {
  /**
   * The state of the chat up to {@code cursor}, with the latest messages.
   *
   * @param unread what is unread, at the same moment; only for signed-in users
   */
  record Snapshot(long cursor, List<Room> rooms, List<ChatEvent> lines, Optional<Unread> unread)
      implements StreamEvent {
    public Snapshot {
      rooms = List.copyOf(rooms);
      lines = List.copyOf(lines);
    }

    /** Creates a snapshot for a guest. */
    public Snapshot(long cursor, List<Room> rooms, List<ChatEvent> lines) {
      this(cursor, rooms, lines, Optional.empty());
    }
  }

  /** The next event of the log, in a room or a direct conversation. Indexes only increase. */
  record Happened(ChatEvent event) implements StreamEvent {}

  /** Someone is typing in a conversation, or in the thread of a root's id. May get lost. */
  record Typing(String user, ConversationId conversation, Optional<String> thread)
      implements StreamEvent {}

  /**
   * The signed-in user has read that conversation up to {@code marker}, on any device.
   *
   * @param back whether messages were marked as unread
   */
  record Read(ConversationId conversation, long marker, boolean back) implements StreamEvent {}

  /** The signed-in user's rooms, stars, levels, pause, saved messages or Activity have changed. */
  record PreferencesChanged(long index) implements StreamEvent {}

  /**
   * The time has come that the signed-in user has set for a message.
   *
   * @param index of the entry that has fired the reminder
   * @param message its log index
   */
  record Reminded(long index, long message) implements StreamEvent {}

  /** An owner has given the signed-in user another role, such as {@code moderator}. */
  record RoleChanged(String role) implements StreamEvent {}

  /**
   * Messages have expired or a person was erased, or the stream may have missed that.
   *
   * @param messages the log indexes of those that are gone or have changed; empty if any may be
   */
  record Erased(Optional<Set<Long>> messages) implements StreamEvent {
    public boolean affects(long index) {
      return messages.map(some -> some.contains(index)).orElse(true);
    }
  }

  /**
   * Somebody has another display name.
   *
   * @param authors whether an account was deleted or restored, which changes its messages
   */
  record PeopleChanged(boolean authors) implements StreamEvent {}

  /** A report that the reader may read was added or closed. */
  record ReportsChanged(boolean added) implements StreamEvent {}

  /** A setting of a room has changed, such as whether it is private. The event doesn't name it. */
  record RoomChanged(ConversationId room) implements StreamEvent {}

  /**
   * The cluster refuses the stream, because the session has ended or one is required. The stream
   * waits for {@link EventStream#startOver}.
   *
   * @param reader the session with which the stream was requested
   * @param code such as {@code session-ended}, {@code sign-in-required} or {@code banned}
   * @param isSignOut whether the node reports a sign-out or expiry
   */
  record SessionOver(Optional<Session> reader, String code, String detail, boolean isSignOut)
      implements StreamEvent {}

  /**
   * The nodes serve a different chat now. A new {@link Snapshot} follows, and the user isn't signed
   * in there.
   */
  record OtherChat() implements StreamEvent {}

  /**
   * The state of the node that serves the stream. Arrives at least every ten seconds.
   *
   * @param isAtRisk whether one more failure would stop the chat
   */
  record Heartbeat(
      String node,
      Optional<String> leader,
      long term,
      long commitIndex,
      long appliedIndex,
      boolean isAtRisk)
      implements StreamEvent {
    /** Returns the state after the node has applied this index. */
    public Heartbeat atLeast(long index) {
      return new Heartbeat(
          node,
          leader,
          term,
          Math.max(commitIndex, index),
          Math.max(appliedIndex, index),
          isAtRisk);
    }
  }

  /** Connecting to {@code node}. */
  record Connecting(URI node) implements StreamEvent {}

  /** {@code node} is sending events. A complete replay also has those that aren't stored. */
  record Live(URI node, boolean isCompleteReplay) implements StreamEvent {
    public Live(URI node) {
      this(node, false);
    }
  }

  /** No node answers. The next attempt follows after {@code retryIn}. */
  record Offline(List<Failure> failures, Duration retryIn) implements StreamEvent {
    public Offline {
      failures = List.copyOf(failures);
    }
  }

  /** Why {@code node} doesn't serve the stream, in a few words. */
  record Failure(URI node, String reason) {}
}
