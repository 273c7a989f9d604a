package dchat.client.mcp;

import static dchat.client.mcp.ToolException.require;
import static dchat.client.mcp.ToolException.unwrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command.Say;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Room;
import dchat.client.api.threads.ThreadRef;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.unicode.Sanitizer;
import dchat.time.TimeOrderedIds;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The tool that posts. */
final class Posting {
  private static final int MAX_NOTIFIED = 20;

  /** How long a call may be repeated in each state of its last attempt. */
  private enum State {
    SENDING(10),
    FAILED(10),
    /** The assistant may have stopped waiting just before the result. */
    POSTED(2);

    private final Duration window;

    State(int minutes) {
      window = Duration.ofMinutes(minutes);
    }
  }

  private record Target(ConversationId conversation, Optional<String> thread) {}

  private record Post(Target target, String text) {}

  private record Attempt(String id, State state, Instant at) {}

  private final Duration timeout;
  private final InstantSource clock;
  private final Map<Post, Attempt> attempts = new HashMap<>();

  Posting(Duration timeout, InstantSource clock) {
    this.timeout = timeout;
    this.clock = clock;
  }

  /** Reuses an id only for a retry. Calls that overlap don't end each other's retries. */
  private synchronized String id(View view, Post post) {
    Instant now = clock.instant();
    attempts.values().removeIf(one -> one.at().plus(one.state().window).isBefore(now));
    Optional<String> retried =
        Optional.ofNullable(attempts.get(post))
            .filter(one -> one.state() != State.POSTED || isNewest(view, post.target(), one.id()))
            .map(Attempt::id);
    if (retried.isEmpty()) {
      attempts
          .entrySet()
          .removeIf(
              one ->
                  one.getKey().target().equals(post.target())
                      && one.getValue().state() != State.SENDING);
      attempts.put(post, new Attempt(new TimeOrderedIds(clock).next(), State.SENDING, now));
    }
    return attempts.get(post).id();
  }

  private synchronized void finish(Post post, String id, State state) {
    attempts.computeIfPresent(
        post,
        (any, old) ->
            old.state() == State.POSTED || !old.id().equals(id)
                ? old
                : new Attempt(id, state, clock.instant()));
  }

  private static boolean isNewest(View view, Target target, String id) {
    return unwrap(view.library().read(target.conversation(), new Part.Newest()))
        .lines()
        .reversed()
        .stream()
        .filter(one -> one.type() == ChatEvent.Type.CHAT)
        .filter(one -> one.root().map(ThreadRoot::id).equals(target.thread()))
        .limit(1)
        .anyMatch(one -> one.id().equals(id) && !one.isTakenBack() && !one.details().is("edited"));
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
    require(
        audience.pages().isEmpty(),
        "Not posted: it would page @"
            + String.join(" and @", audience.pages())
            + ". Put the name in backticks.");
    var meant = audience.misnamed().stream().map(Audience.Misnamed::accounts).toList();
    require(meant.isEmpty(), "Not posted. Mention people by their account names: " + meant);
    var thread = root.map(message -> message.root().map(ThreadRoot::id).orElse(message.id()));
    Post post = new Post(new Target(to, thread), text);
    Say say =
        new Say(id(view, post), view.account(), to, text)
            .in(root.map(message -> new ThreadRef(message.id(), false)))
            .to(to, view.room(to).map(Room::conversationId).orElse(OptionalLong.empty()));
    var outcome = view.client().send(say, timeout, progress -> {});
    finish(post, say.id(), outcome.answer().isPresent() ? State.POSTED : State.FAILED);
    Reply reply = unwrap(outcome);
    ObjectNode result = Results.object().put("alreadyPosted", reply.replayed());
    result.put("link", MessageLink.of(view.client(), reply.index()).toString());
    audience.unreachable().forEach(name -> result.withArray("notNotified").add(name));
    return result;
  }
}
