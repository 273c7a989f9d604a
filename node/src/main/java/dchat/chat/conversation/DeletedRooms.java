package dchat.chat.conversation;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Role;
import dchat.chat.event.PublicHistory;
import java.util.List;

/** Lists the rooms that somebody can restore. */
public final class DeletedRooms {
  private static final int MAX_ROOMS = 500;

  /** Rooms that have become private look deleted to others, and owners of the chat can undo it. */
  private static final String HIDDEN = "c.private_from > 0 AND NOT " + Visibility.KNOWN;

  private static final String DELETED = "c.state = 'deleted' AND " + Visibility.KNOWN;

  private final ReadOnlyJdbi reading;

  public DeletedRooms(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * A room that can be restored.
   *
   * @param id the index at which it was created, because several can have the same name
   * @param isPrivate whether restoring it makes a private room public
   */
  public record Room(long id, String name, long deletedAtMillis, boolean isPrivate) {}

  /**
   * Returns the rooms that a person may restore, the last one first. Blocks on the disk.
   *
   * @param me the person's account; 0 for an administrator
   */
  public List<Room> of(long me, Role role) {
    String rooms =
        switch (role) {
          case MEMBER, BOT -> DELETED + " AND " + Conversations.OWNER + " = :me";
          case MODERATOR -> DELETED;
          case OWNER -> DELETED + " OR " + HIDDEN;
        };
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    // Others don't learn the name that a room has got while it was private.
                    "SELECT id, coalesce(CASE WHEN "
                        + HIDDEN
                        + " THEN "
                        + Conversations.formerName("c.id", "c.private_from")
                        + " END, name), CASE WHEN state = 'deleted' THEN deleted_at ELSE (SELECT at"
                        + " FROM chat_room_notice WHERE log_index = c.private_from) END, CASE WHEN "
                        + Visibility.KNOWN
                        + " THEN 0 ELSE 1 END FROM chat_conversation c WHERE id >= 0 AND ("
                        + rooms
                        + ") ORDER BY 3 DESC, id DESC LIMIT "
                        + MAX_ROOMS)
                .bind("me", me)
                .map(
                    (row, context) ->
                        new Room(
                            row.getLong(1), row.getString(2), row.getLong(3), row.getInt(4) == 1))
                .list());
  }
}
