package dchat.client.api.messages;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.Reply;

/** Calls about the messages that a person has saved for later. {@link Library} lists them. */
public final class SavedCalls {
  private SavedCalls() {}

  /** Saves a message, or takes it off the list. */
  public static Call<Reply> set(ConversationId conversation, String message, boolean saved) {
    return Call.of(saved ? "PUT" : "DELETE", conversation.path(message) + "/saved");
  }
}
