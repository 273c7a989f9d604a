package dchat.client.api.rooms;

import static dchat.client.api.transport.Json.object;
import static dchat.client.api.transport.Request.encoded;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Calls about rooms, their settings and their members. */
public final class RoomCalls {
  /**
   * A room as nodes list it.
   *
   * @param formerNames those that still lead to it
   * @param isDefault false for a public room that people don't start in
   * @param posting {@code some}; empty if everybody may post
   */
  public record RoomInfo(
      String name,
      String topic,
      @JsonProperty("private") boolean isPrivate,
      boolean archived,
      List<String> formerNames,
      @JsonProperty("default") Optional<Boolean> isDefault,
      Optional<String> posting,
      List<String> posters) {}

  public record RoomList(List<RoomInfo> rooms) {}

  /**
   * How many messages and people a change of a room concerns.
   *
   * @param people the authors of the messages
   * @param others those who would lose access if the room became private
   * @param keepDeleted how long a deleted room can be restored, such as {@code 30d}
   */
  public record RoomPreview(
      long messages, long people, long members, long others, String keepDeleted) {}

  /** A deleted room, or a private one that the chat's owners can make public by restoring it. */
  public record DeletedRoom(
      Optional<Long> id,
      String name,
      @JsonProperty("private") boolean isPrivate,
      Instant deletedAt) {}

  public record DeletedRooms(List<DeletedRoom> rooms) {}

  /**
   * @param members of a private room
   * @param joined those who have a public room on their list
   */
  public record Members(Set<String> members, Optional<Set<String>> joined) {}

  private RoomCalls() {}

  private static String path(String room) {
    return "/v1/rooms/" + encoded(room);
  }

  public static Call<RoomList> list() {
    return Call.get("/v1/rooms", RoomList.class);
  }

  /** Lists the rooms without counting unread messages, which is faster. */
  public static Call<RoomList> directory() {
    return Call.get("/v1/rooms?unread=false", RoomList.class);
  }

  public static Call<RoomInfo> get(String room) {
    return Call.get(path(room), RoomInfo.class);
  }

  /** Creates a room. The answer has no index if the room exists. */
  public static Call<Reply> create(String room, boolean isPrivate) {
    return Call.of("PUT", path(room), object().put("private", isPrivate));
  }

  /** Decides whether people start in a public room. */
  public static Call<Reply> setDefault(String room, boolean isDefault) {
    return Call.of("PATCH", path(room), object().put("default", isDefault));
  }

  public static Call<RoomList> listArchived() {
    return Call.get("/v1/rooms?archived=true", RoomList.class);
  }

  public static Call<Reply> rename(String room, String name) {
    return Call.of("PATCH", path(room), object().put("name", name));
  }

  public static Call<Reply> setArchived(String room, boolean archived) {
    return Call.of("PATCH", path(room), object().put("archived", archived));
  }

  public static Call<RoomPreview> preview(String room) {
    return Call.get(path(room) + "/preview", RoomPreview.class);
  }

  public static Call<Reply> makePrivate(String room) {
    return Call.of("PATCH", path(room), object().put("private", true));
  }

  public static Call<Reply> setSlowMode(String room, int seconds) {
    return Call.of("PATCH", path(room), object().put("slowMode", seconds));
  }

  /** Lets only these accounts and groups, moderators and the room's owner post. */
  public static Call<Reply> restrictPosts(String room, List<String> posters) {
    ObjectNode body = object().put("posting", "some");
    posters.forEach(body.putArray("posters")::add);
    return Call.of("PATCH", path(room), body);
  }

  public static Call<Reply> allowPosts(String room) {
    return Call.of("PATCH", path(room), object().put("posting", "everybody"));
  }

  /** Decides whether only moderators and the room's owner may pin messages. */
  public static Call<Reply> restrictPinning(String room, boolean restricted) {
    return Call.of("PUT", path(room) + "/pinning", object().put("restricted", restricted));
  }

  public static Call<DeletedRooms> deleted() {
    return Call.get("/v1/deleted-rooms", DeletedRooms.class);
  }

  /**
   * @param id of the deleted room that gets this name; empty for the last one that had it
   */
  public static Call<Reply> restore(String room, Optional<Long> id) {
    ObjectNode body = object();
    id.ifPresent(number -> body.put("id", number));
    return Call.of("POST", path(room) + "/restore", body);
  }

  public static Call<Members> members(String room) {
    return Call.get(path(room) + "/members", Members.class);
  }

  public static Call<Reply> addMember(String room, String name) {
    return Call.of("PUT", path(room) + "/members/" + encoded(name), object());
  }

  public static Call<Reply> removeMember(String room, String name) {
    return Call.of("DELETE", path(room) + "/members/" + encoded(name));
  }
}
