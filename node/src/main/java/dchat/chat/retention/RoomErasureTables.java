package dchat.chat.retention;

import dchat.chat.conversation.DeletedRoomTables;
import dchat.storage.Statements;
import java.sql.SQLException;

/** Erases deleted rooms, a part at a time. */
public class RoomErasureTables {

  private final Statements sql;
  private final EventErasureTables events;

  public RoomErasureTables(Statements sql, EventErasureTables events) {
    this.sql = sql;
    this.events = events;
  }

  /**
   * Erases a part of a deleted room's messages, and finally the room itself.
   *
   * @return whether the room is erased completely
   */
  boolean erase(DeletedRoomTables.Deleted room) throws SQLException {
    int part = partOfRoom();
    long id = room.createdIndex();
    // The creation and the deletion of a public room stay.
    int kept = room.wasPrivate() ? 0 : 1;
    int erased =
        events.erase(
            "log_index IN (SELECT log_index FROM chat_event WHERE conversation = ?"
                + " AND log_index BETWEEN ? AND ? ORDER BY log_index LIMIT "
                + part
                + ")",
            id,
            id + kept,
            room.deletedIndex() - kept);
    if (erased == part) {
      return false;
    }
    new DeletedRoomTables(sql).remove(id, room.wasPrivate());
    sql.update("DELETE FROM chat_membership WHERE conversation = ?", id);
    sql.update("DELETE FROM chat_subscription WHERE conversation = ?", id);
    sql.update(
        "DELETE FROM chat_activity WHERE message IN (SELECT log_index FROM chat_room_notice WHERE"
            + " room = ?)",
        id);
    eraseNotices(id);
    return true;
  }

  protected int partOfRoom() {
    return ErasureTables.PART;
  }

  protected void eraseNotices(long room) throws SQLException {
    sql.update("DELETE FROM chat_room_notice WHERE room = ?", room);
  }
}
