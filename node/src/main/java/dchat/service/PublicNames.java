package dchat.service;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Knows the members' public names, between which clients fail over. A name depends on its node's
 * certificate and on DNS, so members exchange them directly, not through the log. The last report
 * of a silent member stays. Thread-safe.
 */
public final class PublicNames {
  /** The pause between two calls of {@link #exchange}. */
  public static final Duration EXCHANGE_EVERY = Duration.ofSeconds(2);

  private static final String TOPIC = "name";

  /** A later version may report more. */
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private final Supplier<RaftStatus> status;
  private final PeerCalls peers;
  private final Supplier<NodeName> own;
  private final Map<NodeId, NodeName> others = new ConcurrentHashMap<>();

  /**
   * Answers the other members from now on.
   *
   * @param own must not block
   */
  public PublicNames(Supplier<RaftStatus> status, PeerCalls peers, Supplier<NodeName> own) {
    this.status = status;
    this.peers = peers;
    this.own = own;
    peers.serve(
        TOPIC, none -> CompletableFuture.completedFuture(JSON.<ObjectNode>valueToTree(own.get())));
  }

  /** Asks the other members for their names. Doesn't block. */
  public void exchange() {
    RaftStatus now = status.get();
    others.keySet().removeIf(id -> now.membership().find(id).isEmpty());
    for (Member member : peers.reachable()) {
      peers
          .call(member, TOPIC, JSON.createObjectNode(), EXCHANGE_EVERY.multipliedBy(2))
          .thenAccept(answer -> answer.ifPresent(report -> learn(member.id(), report)));
    }
  }

  private void learn(NodeId member, JsonNode report) {
    others.put(member, JSON.convertValue(report, NodeName.class));
  }

  /** Returns the last report of a member, or empty if it has sent none. */
  public Optional<NodeName> of(NodeId member) {
    return member.equals(status.get().self())
        ? Optional.of(own.get())
        : Optional.ofNullable(others.get(member));
  }

  /** Returns the URL at which people reach a member, if it has a usable name. */
  public Optional<String> url(NodeId member) {
    return of(member).map(NodeName::url).filter(url -> !url.isEmpty());
  }

  /** Returns the URLs of all members that have a usable name. */
  public List<String> urls() {
    return status.get().membership().members().stream()
        .flatMap(member -> url(member.id()).stream())
        .toList();
  }

  /** Returns the origins of all pages that members serve under public names. */
  public List<String> origins() {
    return Stream.concat(Stream.of(own.get()), others.values().stream())
        .flatMap(name -> name.origins().stream())
        .toList();
  }
}
