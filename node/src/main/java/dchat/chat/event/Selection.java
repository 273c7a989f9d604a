package dchat.chat.event;

/**
 * One conversation or thread, whose past events are found through indexes. One that doesn't exist
 * and one that the reader may not see are both empty.
 */
public sealed interface Selection {
  /** A room, by its present or a former name. */
  record InRoom(String name) implements Selection {}

  /**
   * Direct messages.
   *
   * @param name as {@link dchat.chat.command.Conversation#name} returns it for the reader
   */
  record Direct(String name) implements Selection {}

  /** A thread, by the log index of its root. */
  record InThread(long root) implements Selection {}
}
