package dchat.client.mcp;

import static dchat.client.mcp.ToolException.require;
import static dchat.client.mcp.ToolException.unwrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Reply;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command.Say;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.TimeOrderedIds;
import dchat.client.api.rooms.Room;
import dchat.client.api.threads.ThreadRef;
import dchat.client.unicode.Sanitizer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The tool that posts. */
final class Posting {
  private static final int MAX_NOTIFIED = 20;

  private static final Duration RETRY_WINDOW = Duration.ofMinutes(10);

  private record Attempt(String id, Instant at) {}

  private final Duration timeout;
  private final InstantSource clock;
  private final Map<JsonNode, Attempt> attempts = new HashMap<>();

  Posting(Duration timeout, InstantSource clock) {
    this.timeout = timeout;
    this.clock = clock;
  }

  /** Reuses even a confirmed id, because the assistant may have stopped waiting for the result. */
  private synchronized String id(JsonNode args) {
    Instant now = clock.instant();
    attempts.values().removeIf(attempt -> attempt.at().plus(RETRY_WINDOW).isBefore(now));
    String id =
        attempts.containsKey(args) ? attempts.get(args).id() : new TimeOrderedIds(clock).next();
    attempts.put(args, new Attempt(id, now));
    return id;
  }

  ObjectNode post(View view, JsonNode args) {
    require(args.has("conversation") != args.has("thread"), "Give either conversation or thread.");
    var root = args.optional("thread").map(link -> view.message(link.asText()));
    var to =
        root.map(ChatEvent::conversation)
            .orElseGet(() -> view.conversation(args.get("conversation").asText()));
    String text = Sanitizer.sendable(args.get("text").asText());
    Audience audience = unwrap(view.library().audience(to, text));
    require(
        audience.notified() <= MAX_NOTIFIED,
        "Not posted: it would notify " + audience.notified() + " people. Mention fewer.");
    var meant =
        audience.misnamed().orElse(List.of()).stream().map(Audience.Misnamed::accounts).toList();
    require(meant.isEmpty(), "Not posted. Mention people by their account names: " + meant);
    Say say =
        new Say(id(args), view.account(), to, text)
            .in(root.map(message -> new ThreadRef(message.id(), false)))
            .to(to, view.room(to).map(Room::conversationId).orElse(OptionalLong.empty()));
    Reply reply = unwrap(view.client().send(say, timeout, progress -> {}));
    ObjectNode result = Results.object().put("alreadyPosted", reply.replayed());
    result.put("link", MessageLink.of(view.client(), reply.index()).toString());
    audience.unreachable().forEach(name -> result.withArray("notNotified").add(name));
    return result;
  }
}
