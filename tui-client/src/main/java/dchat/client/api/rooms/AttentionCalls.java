package dchat.client.api.rooms;

import static dchat.client.api.transport.Json.object;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Reply;
import java.util.OptionalLong;

/** Calls about what the signed-in user follows and has read. */
public final class AttentionCalls {
  /** How many items of Activity one call reads. */
  public static final int PAGE = 50;

  private AttentionCalls() {}

  /** See {@link Unread#of}. */
  public static Call<Reply> unread() {
    return Call.of("GET", "/v1/unread?scope=joined");
  }

  /**
   * See {@link Activity#of}.
   *
   * @param before the index of the last item of the previous page
   */
  public static Call<Reply> activity(boolean onlyUnread, OptionalLong before) {
    String older = before.isPresent() ? "&before=" + before.getAsLong() : "";
    return Call.of(
        "GET", "/v1/activity?limit=" + PAGE + (onlyUnread ? "&unread=true" : "") + older);
  }

  /**
   * Marks an item as read. It skips threads, because an edit can turn a mention into the item of
   * its thread, which stands for all unread replies.
   */
  public static Call<Reply> markItemRead(long index) {
    return Call.of("PUT", "/v1/activity/" + index + "/read?threads=false");
  }

  public static Call<Reply> setJoined(ConversationId room, boolean joined) {
    return Call.of(joined ? "PUT" : "DELETE", room.path() + "/members/me");
  }

  public static Call<Reply> setStarred(ConversationId conversation, boolean starred) {
    return Call.of(starred ? "PUT" : "DELETE", conversation.path() + "/star");
  }

  /** Decides whether a room notifies during quiet hours. */
  public static Call<Reply> setBreakthrough(ConversationId room, boolean allowed) {
    return Call.of(allowed ? "PUT" : "DELETE", room.path() + "/breakthrough");
  }

  public static Call<Reply> setLevel(ConversationId conversation, Level level) {
    return Call.of(
        "PUT", conversation.path() + "/notifications", object().put("level", level.wireName()));
  }

  /** Makes a message and all later ones unread again. */
  public static Call<Reply> markUnread(ConversationId conversation, long index) {
    return Call.of("PUT", conversation.path() + "/unread", object().put("index", index));
  }

  /** Marks all conversations as read up to a log index. */
  public static Call<Reply> markAllRead(long index) {
    return Call.of("PUT", "/v1/read-markers", object().put("index", index));
  }
}
