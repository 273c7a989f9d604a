package dchat.chat.push;

import dchat.chat.command.Conversation;
import java.util.List;
import java.util.Optional;

/**
 * A log entry that may notify somebody: a message, an edit, a reminder, or the admission to a
 * private room.
 *
 * @param index the entry's
 * @param atMillis the entry's time
 * @param message as it is now
 * @param hasAudience whether the tables name anybody whom it may notify
 * @param page the id of the page for which the new message may ring, or 0
 */
public record News(
    long index,
    long atMillis,
    Where where,
    Message message,
    boolean hasAudience,
    boolean isReminder,
    long page,
    boolean isRound) {

  /**
   * A conversation.
   *
   * @param room its present name; empty if the conversation is direct
   * @param participants of a direct conversation; none in a room
   */
  public record Where(long id, String room, List<Conversation.With> participants) {

    /** Returns the name by which an account knows it: {@code #ops} or {@code @bob,carl}. */
    public String nameFor(long account) {
      return room.isEmpty() ? "@" + Conversation.among(participants, account).name() : "#" + room;
    }
  }

  /**
   * A message, or the event of an admission, which has no text.
   *
   * @param account the author's; 0 for a guest
   * @param firstFile its name; empty if there is none
   * @param root empty if it isn't a reply
   */
  public record Message(
      long index,
      String id,
      String user,
      long account,
      String text,
      String firstFile,
      Optional<Root> root) {

    /** Returns the index of its root, or 0 if it isn't a reply. */
    public long thread() {
      return root.map(Root::index).orElse(0L);
    }

    /** Returns whether the conversation shows it outside of a thread. */
    public boolean isInRoom() {
      return root.map(Root::alsoInRoom).orElse(true);
    }
  }

  /** The root of a reply. */
  public record Root(long index, String id, boolean alsoInRoom) {}

  /** Returns whether the entry has changed an earlier message. */
  public boolean isEdit() {
    return !isReminder && index != message.index();
  }
}
