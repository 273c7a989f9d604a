package dchat.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.raft.PeerConnections;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks other members on behalf of a client that reaches only this node. The calls use the
 * connections of consensus, so they need no admin token and no further open port. They are JSON
 * texts. Thread-safe.
 */
public final class PeerCalls {
  private static final String NAME = "calls";
  private static final Logger LOG = LoggerFactory.getLogger(PeerCalls.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String clusterName;
  private final Supplier<RaftStatus> status;
  private final BiConsumer<String, String> send;
  private final Map<String, Function<JsonNode, CompletionStage<ObjectNode>>> handlers =
      new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<Optional<JsonNode>>> waiting =
      new ConcurrentHashMap<>();

  /**
   * Creates the calls of one node.
   *
   * @param send sends a text to this actor at a peer's address
   */
  public PeerCalls(
      String clusterName, Supplier<RaftStatus> status, BiConsumer<String, String> send) {
    this.clusterName = clusterName;
    this.status = status;
    this.send = send;
  }

  /** Starts the actor that receives the peers' texts, as a child of the guardian. */
  public static PeerCalls start(
      ActorContext<?> guardian,
      String clusterName,
      Supplier<RaftStatus> status,
      PeerConnections connections) {
    var calls =
        new PeerCalls(
            clusterName, status, (to, text) -> connections.send(to, NAME, text, text.length()));
    guardian.spawn(
        Behaviors.receiveMessage(
            (Object message) -> {
              if (message instanceof String text) {
                calls.receive(text);
              }
              return Behaviors.same();
            }),
        NAME);
    return calls;
  }

  /** Answers the calls of one topic from now on. The handler must not block. */
  public void serve(String topic, Function<JsonNode, CompletionStage<ObjectNode>> handler) {
    handlers.put(topic, handler);
  }

  /** Returns the members that this node can call. Observers have no connection to each other. */
  public List<Member> reachable() {
    RaftStatus now = status.get();
    boolean observes = now.membership().find(now.self()).filter(Member::isObserver).isPresent();
    return now.membership().othersThan(now.self()).stream()
        .filter(member -> !observes || !member.isObserver())
        .toList();
  }

  /** Returns the member's answer, or empty if none comes in time. The call is sent once. */
  public CompletableFuture<Optional<JsonNode>> call(
      Member member, String topic, ObjectNode question, Duration timeout) {
    // Random, so that a late answer to an earlier process matches no call.
    String id = UUID.randomUUID().toString();
    var answer = new CompletableFuture<Optional<JsonNode>>();
    waiting.put(id, answer);
    ObjectNode call = message(id).put("topic", topic).put("from", status.get().self().value());
    try {
      send.accept(member.raftAddress(), call.set("question", question).toString());
    } finally {
      // Only now, so that a stall of this node doesn't use up the member's time.
      answer
          .completeOnTimeout(Optional.empty(), timeout.toNanos(), TimeUnit.NANOSECONDS)
          .thenRun(() -> waiting.remove(id));
    }
    return answer;
  }

  /** Handles a peer's call or answer. */
  public void receive(String text) {
    JsonNode message;
    try {
      message = JSON.readTree(text);
    } catch (JsonProcessingException e) {
      LOG.debug("dropped a call that isn't JSON", e);
      return;
    }
    if (!message.path("cluster").asText().equals(clusterName)) {
      return;
    }
    if (message.has("answer")) {
      Optional.ofNullable(waiting.get(message.path("id").asText()))
          .ifPresent(answer -> answer.complete(Optional.of(message.get("answer"))));
    } else {
      status.get().membership().members().stream()
          .filter(member -> member.id().value().equals(message.path("from").asText()))
          .forEach(caller -> answer(caller, message));
    }
  }

  private void answer(Member caller, JsonNode call) {
    var handler = handlers.get(call.path("topic").asText());
    if (handler == null) {
      return;
    }
    CompletableFuture.completedFuture(call.path("question"))
        .thenCompose(handler)
        .thenApply(answer -> message(call.path("id").asText()).set("answer", answer).toString())
        .whenComplete(
            (text, failure) -> {
              if (failure == null) {
                send.accept(caller.raftAddress(), text);
              } else {
                LOG.warn("can't answer a call of {}: {}", caller.id(), failure.toString());
              }
            });
  }

  private ObjectNode message(String id) {
    return JSON.createObjectNode().put("cluster", clusterName).put("id", id);
  }
}
