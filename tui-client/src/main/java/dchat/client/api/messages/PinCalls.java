package dchat.client.api.messages;

import com.fasterxml.jackson.annotation.JsonAlias;
import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Reply;
import java.util.List;

/** Calls about pinned messages. */
public final class PinCalls {
  /**
   * @param user the author
   */
  public record Pin(String id, @JsonAlias("from") String user, String text) {}

  public record Pins(List<Pin> messages) {}

  private PinCalls() {}

  public static Call<Pins> list(ConversationId conversation) {
    return Call.get(conversation.path() + "/messages?pinned=true", Pins.class)
        .reading(Call.Pages.ALL_MESSAGES);
  }

  public static Call<Reply> set(ConversationId conversation, String message, boolean pinned) {
    return Call.of(pinned ? "PUT" : "DELETE", conversation.path(message) + "/pin");
  }
}
