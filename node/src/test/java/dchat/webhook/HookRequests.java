package dchat.webhook;

import dchat.chat.ChatView;
import dchat.chat.command.LogCommand;
import dchat.chat.webhook.Hook;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentTypes;

/** Gives tests without a server the commands that a node makes of a webhook's requests. */
public final class HookRequests {
  private HookRequests() {}

  /**
   * @param host that of the URL
   * @param maxLength the setting {@code max-text-length}
   */
  public static LogCommand command(
      ChatView chat, String name, String json, String host, int maxLength) {
    Hook hook = chat.moderation().hook(name).orElseThrow();
    byte[] body = json.getBytes(StandardCharsets.UTF_8);
    return HookDeliveries.command(
        hook,
        new HookDeliveries.Received(body, ThreadFields.NONE, Optional.empty(), host),
        new HookBody(ContentTypes.APPLICATION_JSON, body).read(Optional.empty()),
        chat.room(hook.room()).orElseThrow().name(),
        maxLength,
        chat.moderation().groups());
  }
}
