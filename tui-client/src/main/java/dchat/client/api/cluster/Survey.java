package dchat.client.api.cluster;

import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The cluster's state as reported by several nodes. Some nodes may not have answered.
 *
 * @param refusals why nodes that answered didn't tell their state
 */
public record Survey(List<Reply> replies, Map<URI, String> refusals) {
  /** One node's view of the cluster, and how long the answer took. */
  public record Reply(URI from, ClusterStatus status, Duration roundTrip) {}

  /** Prefers nodes that know a leader, then the latest term, then the leader itself. */
  private static final Comparator<Reply> BY_KNOWLEDGE =
      Comparator.comparing((Reply r) -> r.status().leader().isPresent())
          .thenComparing(r -> r.status().term())
          .thenComparing(r -> r.status().isOfLeader())
          .thenComparing(r -> r.status().commitIndex());

  public Survey {
    replies = List.copyOf(replies);
    refusals = Map.copyOf(refusals);
  }

  public Survey(List<Reply> replies) {
    this(replies, Map.of());
  }

  static Survey refused(URI node, String reason) {
    return new Survey(List.of(), Map.of(node, reason));
  }

  public static Survey of(List<Survey> parts) {
    Map<URI, String> refusals = new HashMap<>();
    parts.forEach(part -> refusals.putAll(part.refusals));
    return new Survey(parts.stream().flatMap(part -> part.replies.stream()).toList(), refusals);
  }

  /** Returns the best answer, or empty if no node answered. */
  public Optional<Reply> best() {
    return replies.stream().max(BY_KNOWLEDGE);
  }

  /** Returns the warnings of all nodes, each once. */
  public List<String> warnings() {
    return replies.stream()
        .flatMap(r -> r.status().warnings().stream())
        .distinct()
        .sorted()
        .toList();
  }

  public boolean hasAnswered(String node) {
    return replies.stream().anyMatch(r -> r.status().node().equals(node));
  }

  /** Returns how many entries a node lacks, if it has answered that it is catching up. */
  public OptionalLong behind(String node) {
    return replies.stream()
        .filter(reply -> reply.status().node().equals(node))
        .flatMapToLong(reply -> reply.status().behind().stream())
        .findFirst();
  }

  /** Returns why a member that answered didn't tell its state. */
  public Optional<String> refusal(ClusterStatus.Member member) {
    return member.http().map(refusals::get);
  }

  /**
   * Returns whether a member is up: the leader hears it. A node that answers clients may still be
   * cut off from the others. If no leader answered, returns whether the member did, even if it
   * refused. Empty if unknown.
   */
  public Optional<Boolean> isUp(ClusterStatus.Member member) {
    return member
        .reachable()
        .or(
            () ->
                hasAnswered(member.id()) || refusal(member).isPresent()
                    ? Optional.of(true)
                    : Optional.empty());
  }

  /**
   * Returns one address per member: the one it has announced or, if that isn't known yet, the one
   * at which it answered. Omits members without a known address.
   */
  public List<URI> addresses() {
    return members()
        .flatMap(member -> member.http().or(() -> answeredFrom(member)).stream())
        .toList();
  }

  private Optional<URI> answeredFrom(ClusterStatus.Member member) {
    return replies.stream()
        .filter(reply -> reply.status().node().equals(member.id()))
        .map(Reply::from)
        .findFirst();
  }

  /** Returns the number of voters. */
  public int voters() {
    return (int) members().filter(ClusterStatus.Member::isVoter).count();
  }

  /** Returns the number of voters that are known to be up. */
  public int votersUp() {
    return (int) members().filter(m -> m.isVoter() && isUp(m).orElse(false)).count();
  }

  private Stream<ClusterStatus.Member> members() {
    return best().stream().flatMap(r -> r.status().members().stream());
  }
}
