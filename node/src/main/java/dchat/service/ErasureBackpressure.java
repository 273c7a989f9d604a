package dchat.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Lets any member pause the leader's erasure. During a backup, all that is erased piles up in that
 * member's write-ahead log, until it has to abort the backup. Thread-safe.
 */
public final class ErasureBackpressure {
  private static final String TOPIC = "pause-erasure";
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final PeerCalls peers;
  private final BooleanSupplier needsPause;
  private final Executor blocking;
  private final Set<NodeId> pausing = ConcurrentHashMap.newKeySet();

  /**
   * Starts answering the leader's calls.
   *
   * @param needsPause of this node; may block
   */
  public ErasureBackpressure(PeerCalls peers, BooleanSupplier needsPause, Executor blocking) {
    this.peers = peers;
    this.needsPause = needsPause;
    this.blocking = blocking;
    peers.serve(TOPIC, question -> own().thenApply(pause -> JSON.objectNode().put("pause", pause)));
  }

  /**
   * Asks all members, but goes by their latest answers, so that a dead or older one delays nothing.
   */
  CompletionStage<Boolean> isOn() {
    pausing.retainAll(peers.reachable().stream().map(Member::id).toList());
    for (Member member : peers.reachable()) {
      peers
          .call(member, TOPIC, JSON.objectNode(), TIMEOUT)
          .thenAccept(answer -> onAnswer(member.id(), answer));
    }
    return own().thenApply(pause -> pause || !pausing.isEmpty());
  }

  private CompletionStage<Boolean> own() {
    return CompletableFuture.supplyAsync(needsPause::getAsBoolean, blocking);
  }

  private void onAnswer(NodeId member, Optional<JsonNode> answer) {
    if (answer.filter(json -> json.path("pause").asBoolean()).isPresent()) {
      pausing.add(member);
    } else {
      pausing.remove(member);
    }
  }
}
