package dchat.client.api.threads;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Reply;
import java.util.OptionalLong;

/** Calls about the threads that the signed-in user follows and has read. */
public final class ThreadCalls {
  /** How many threads one call reads. */
  public static final int PAGE = 50;

  private ThreadCalls() {}

  /**
   * Lists followed threads. See {@link FollowedThreads#of}.
   *
   * @param before {@link FollowedThreads#older} of the previous page
   */
  public static Call<Reply> followed(boolean onlyUnread, OptionalLong before) {
    String older = before.isPresent() ? "&before=" + before.getAsLong() : "";
    return Call.of("GET", "/v1/threads?limit=" + PAGE + (onlyUnread ? "&unread=true" : "") + older);
  }

  /** Follows or leaves the thread of the message {@code id}. */
  public static Call<Reply> setFollowing(ConversationId conversation, String id, boolean follows) {
    return Call.of(follows ? "PUT" : "DELETE", conversation.path(id) + "/follow");
  }
}
