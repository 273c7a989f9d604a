package dchat.client.api.messages;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Reply;
import dchat.client.api.transport.Json;
import java.time.Instant;
import java.util.Optional;

/** Calls about the messages that a person has saved for later. {@link Library} lists them. */
public final class SavedCalls {
  private SavedCalls() {}

  /** Saves a message, or takes it off the list. */
  public static Call<Reply> set(ConversationId conversation, String message, boolean saved) {
    return Call.of(saved ? "PUT" : "DELETE", conversation.path(message) + "/saved");
  }

  /** Saves a message, and sets the time of its reminder or removes it. */
  public static Call<Reply> remind(
      ConversationId conversation, String message, Optional<Instant> at) {
    return Call.of(
        "PUT",
        conversation.path(message) + "/saved",
        Json.object().put("remindAt", at.map(Instant::toString).orElse(null)));
  }
}
