package dchat.client.api.common;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The cluster as one node sees it.
 *
 * @param node the node that answered
 * @param role the node's Raft role, in the API's words
 * @param leader empty while the node knows none
 * @param behind while the node is catching up, the committed entries that it hasn't applied
 * @param trouble the problem that stops the node from working, if there is one
 * @param warnings what an administrator should look at
 * @param timing empty if the node doesn't report it
 */
public record ClusterStatus(
    String node,
    String role,
    Optional<String> leader,
    long term,
    long commitIndex,
    long appliedIndex,
    long lastLogIndex,
    OptionalLong behind,
    Optional<String> trouble,
    List<Member> members,
    List<String> warnings,
    VerificationStatus verification,
    Optional<Timing> timing) {

  public ClusterStatus {
    members = List.copyOf(members);
  }

  /** Returns whether the node that answered leads. */
  public boolean isOfLeader() {
    return leader.equals(Optional.of(node));
  }

  /**
   * A member of the cluster.
   *
   * @param suffrage voter, learner or observer
   * @param raft where its peers reach it
   * @param http where clients reach it; empty until it has announced it
   * @param publicUrl where people reach it; empty if it has no public name
   * @param matchIndex the last entry that is known to be durable there; only leaders know it
   * @param lag how many entries the member lags behind the leader; only leaders know it
   * @param lastContactMillis milliseconds since its last answer; only leaders know it
   * @param reachable whether the leader reaches it; only leaders know it
   * @param presence its state in Pekko Cluster: up, unreachable, leaving or down; empty if unknown
   */
  public record Member(
      String id,
      String suffrage,
      String raft,
      Optional<URI> http,
      Optional<URI> publicUrl,
      boolean leader,
      OptionalLong matchIndex,
      OptionalLong lag,
      OptionalLong lastContactMillis,
      Optional<Boolean> reachable,
      Optional<String> presence) {

    /** Returns whether the member counts in majorities. */
    public boolean isVoter() {
      return suffrage.equalsIgnoreCase("voter");
    }
  }

  /**
   * Returns whether a client has come by public names. The members' own addresses have certificates
   * of the cluster's CA, which only those trust who use such an address.
   */
  public static boolean arePublic(Stream<URI> used, List<URI> own) {
    var ownHosts = own.stream().map(m -> m.getHost().toLowerCase(Locale.ROOT)).toList();
    return used.map(URI::getHost)
        .noneMatch(host -> ownHosts.contains(host) || host.matches("localhost|[0-9.]+|\\[.*"));
  }
}
