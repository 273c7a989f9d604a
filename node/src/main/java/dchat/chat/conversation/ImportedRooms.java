package dchat.chat.conversation;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.event.ChatEvent;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.Optional;

/** Changes rooms for an import, whose owner needn't be able to see them. */
public record ImportedRooms(CommandBatch batch) {

  /** Archives a room, with the event that its readers get when a person does that. */
  public void archive(Actor actor, Room room, Moment now) throws SQLException {
    Room archived = room.archived(true);
    batch.tables().rooms().saveSettings(archived, Optional.empty());
    batch.change(archived);
    batch.addEvent(
        RoomVisibility.event(
            ChatEvent.Type.ROOM_CHANGE,
            actor,
            archived,
            RoomVisibility.changes(room, archived),
            now),
        actor);
    batch.audit(actor, AuditLog.Act.of("room", room.name() + " archived=true").in(room), now);
  }
}
