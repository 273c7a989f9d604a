package dchat.client.text;

import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.rooms.RoomCalls.DeletedRoom;
import dchat.client.api.rooms.RoomCalls.DeletedRooms;
import java.util.List;

/** Formats the answers to {@link RoomCalls}. */
public final class RoomText {
  private RoomText() {}

  public static List<String> deleted(DeletedRooms all) {
    return Formats.list(all.rooms(), RoomText::line, "no deleted room can be restored");
  }

  private static String line(DeletedRoom room) {
    String state = room.isPrivate() ? "private, %s; /restore makes it public" : "deleted %s";
    String id = room.id().map(number -> "  id " + number).orElse("");
    return "#" + room.name() + id + "  " + state.formatted(Formats.time(room.deletedAt()));
  }

  public static String pinning(String room, boolean restricted) {
    String people = restricted ? "only moderators and the room's owner" : "all members";
    return people + " can pin messages in #" + room;
  }
}
