package dchat.client.api.common;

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
 * @param relayed the states of members that this client doesn't reach, as another node passed them
 *     on
 */
public record Survey(List<Reply> replies, Map<URI, String> refusals, List<ClusterStatus> relayed) {
  /** One node's view of the cluster, and how long the answer took. */
  public record Reply(URI from, ClusterStatus status, Duration roundTrip) {}

  /** Prefers nodes that know a leader, then the latest term, then the leader itself. */
  private static final Comparator<ClusterStatus> BY_KNOWLEDGE =
      Comparator.comparing((ClusterStatus status) -> status.leader().isPresent())
          .thenComparing(ClusterStatus::term)
          .thenComparing(ClusterStatus::isOfLeader)
          .thenComparing(ClusterStatus::commitIndex);

  public Survey {
    replies = List.copyOf(replies);
    refusals = Map.copyOf(refusals);
    relayed = List.copyOf(relayed);
  }

  public Survey(List<Reply> replies, Map<URI, String> refusals) {
    this(replies, refusals, List.of());
  }

  public Survey(List<Reply> replies) {
    this(replies, Map.of());
  }

  public static Survey refused(URI node, String reason) {
    return new Survey(List.of(), Map.of(node, reason));
  }

  public static Survey of(List<Survey> parts) {
    Map<URI, String> refusals = new HashMap<>();
    parts.forEach(part -> refusals.putAll(part.refusals));
    return new Survey(parts.stream().flatMap(part -> part.replies.stream()).toList(), refusals);
  }

  /** Adds the states of the members that haven't answered themselves. */
  public Survey with(Survey later) {
    return new Survey(
        replies, refusals, later.states().filter(status -> !hasAnswered(status.node())).toList());
  }

  /** Returns the best answer of a node that this client reaches, or empty if none answered. */
  public Optional<Reply> best() {
    return replies.stream().max(Comparator.comparing(Reply::status, BY_KNOWLEDGE));
  }

  /** Returns all reported states, also the relayed ones. */
  public Stream<ClusterStatus> states() {
    return Stream.concat(replies.stream().map(Reply::status), relayed.stream());
  }

  /** Returns the best of them, which is the leader's if it has reported. */
  public Optional<ClusterStatus> state() {
    return states().max(BY_KNOWLEDGE);
  }

  public boolean hasLeader() {
    return state().flatMap(ClusterStatus::leader).isPresent();
  }

  /** Returns what a node has reported. */
  public Optional<ClusterStatus> stateOf(String node) {
    return states().filter(status -> status.node().equals(node)).findFirst();
  }

  /** Returns whether a member hasn't reported, although it may be up. */
  public boolean lacksReports() {
    return members().anyMatch(m -> stateOf(m.id()).isEmpty() && m.reachable().orElse(true));
  }

  /**
   * Returns whether nothing can be said about a silent member, because there is a leader, and its
   * report is missing too. Without a leader, silence is the best evidence there is.
   */
  public boolean isUnknown(ClusterStatus.Member member) {
    return isUp(member).isEmpty()
        && state().filter(best -> best.leader().isPresent() && !best.isOfLeader()).isPresent();
  }

  /** Returns the warnings of all nodes, each once. */
  public List<String> warnings() {
    return states().flatMap(status -> status.warnings().stream()).distinct().sorted().toList();
  }

  /** Returns whether this client has reached a node. */
  public boolean hasAnswered(String node) {
    return replies.stream().anyMatch(r -> r.status().node().equals(node));
  }

  /** Returns how many entries a node lacks, if it has answered that it is catching up. */
  public OptionalLong behind(String node) {
    return stateOf(node).map(ClusterStatus::behind).orElseGet(OptionalLong::empty);
  }

  /** Returns why a member that answered didn't tell its state. */
  public Optional<String> refusal(ClusterStatus.Member member) {
    return url(member).map(refusals::get);
  }

  /** Returns where this client reaches a member. */
  public Optional<URI> url(ClusterStatus.Member member) {
    List<URI> own = members().flatMap(one -> one.http().stream()).toList();
    boolean isPublic = ClusterStatus.arePublic(replies.stream().map(Reply::from), own);
    return member.publicUrl().filter(named -> isPublic).or(member::http);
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
                stateOf(member.id()).isPresent() || refusal(member).isPresent()
                    ? Optional.of(true)
                    : Optional.empty());
  }

  /**
   * Returns one address per member: the one it has announced or, if that isn't known yet, the one
   * at which it answered. Omits members without a known address.
   */
  public List<URI> addresses() {
    return members()
        .flatMap(member -> url(member).or(() -> answeredFrom(member)).stream())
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

  /** Returns how many voters are up, in a few words: {@code 1 of 3 voters up, 2 unknown}. */
  public String describeVoters() {
    long unknown = members().filter(m -> m.isVoter() && isUnknown(m)).count();
    return "%d of %d voters up%s"
        .formatted(votersUp(), voters(), unknown == 0 ? "" : ", " + unknown + " unknown");
  }

  private Stream<ClusterStatus.Member> members() {
    return state().stream().flatMap(status -> status.members().stream());
  }
}
