package dchat.client.mcp;

import static dchat.client.mcp.ToolException.require;
import static dchat.client.mcp.ToolException.unwrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command.Say;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.TimeOrderedIds;
import dchat.client.api.rooms.Room;
import dchat.client.api.threads.ThreadRef;
import dchat.client.unicode.Sanitizer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/** The tool that posts. */
final class Posting {
  private static final int MAX_NOTIFIED = 20;

  private final Duration timeout;
  private final TimeOrderedIds ids = new TimeOrderedIds(InstantSource.system());

  /** Message ids by arguments, so that repeating an unconfirmed call can't post twice. */
  private final Map<JsonNode, String> unconfirmed = new ConcurrentHashMap<>();

  Posting(Duration timeout) {
    this.timeout = timeout;
  }

  ObjectNode post(View view, JsonNode args) {
    require(
        args.has("conversation") != args.has("thread"), "Give conversation or thread, not both.");
    var root = args.optional("thread").map(link -> view.message(link.asText()));
    var to =
        root.map(ChatEvent::conversation)
            .orElseGet(() -> view.conversation(args.get("conversation").asText()));
    String text = Sanitizer.sendable(args.get("text").asText());
    Audience audience = unwrap(view.library().audience(to, text));
    require(
        audience.notified() <= MAX_NOTIFIED,
        "Not posted: it would notify " + audience.notified() + " people. Mention fewer.");
    String id = unconfirmed.computeIfAbsent(args, any -> ids.next());
    Say say =
        new Say(id, view.account(), to, text)
            .in(root.map(message -> new ThreadRef(message.id(), false)))
            .to(to, view.room(to).map(Room::conversationId).orElse(OptionalLong.empty()));
    long index = unwrap(view.client().send(say, timeout, progress -> {})).index();
    unconfirmed.remove(args);
    var result = Results.object().put("link", MessageLink.of(view.client(), index).toString());
    audience.unreachable().forEach(name -> result.withArray("notNotified").add(name));
    return result;
  }
}
