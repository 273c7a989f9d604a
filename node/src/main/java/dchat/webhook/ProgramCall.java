package dchat.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.event.ChatEvent;
import dchat.chat.thread.Threading;
import dchat.chat.webhook.Hook;
import dchat.http.message.Json;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A message in the format of the outgoing webhooks of Slack and Mattermost.
 *
 * @param signature proves to the program that the chat has sent the body
 */
record ProgramCall(byte[] body, String signature) {
  /** GitHub signs its webhooks with the same header, so many programs can check it. */
  static final String SIGNATURE_HEADER = "X-Hub-Signature-256";

  static ProgramCall of(Hook hook, Hook.Target target, ChatEvent message, boolean isExternal) {
    ObjectNode fields =
        Json.object()
            .put("post_id", message.id())
            .put("timestamp", message.atMillis() / 1_000)
            .put("channel_name", message.room())
            .put("user_name", message.user())
            .put("user_external", isExternal)
            .put("text", message.text().orElse(""))
            .put("trigger_word", target.word());
    if (message.details().threading() instanceof Threading.Within thread) {
      fields.put(ThreadFields.TS, thread.quote().id());
    }
    byte[] body = fields.toString().getBytes(StandardCharsets.UTF_8);
    return new ProgramCall(body, signature(hook.tokenHash(), body));
  }

  private static String signature(String secret, byte[] body) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.US_ASCII), "HmacSHA256"));
      return "sha256=" + HexFormat.of().formatHex(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has HmacSHA256", e);
    }
  }
}
