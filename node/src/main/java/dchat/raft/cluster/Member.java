package dchat.raft.cluster;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * One member of the cluster.
 *
 * @param raftAddress {@code host:port} where its peers reach it
 * @param clientUrl base URL for clients, for example {@code http://10.0.0.1:9000}, without a
 *     trailing slash; empty until the member has announced it
 * @param suffrage whether it counts in majorities
 * @param disk the data folder with which it takes part; see {@link Membership#counts}
 */
public record Member(
    NodeId id,
    String raftAddress,
    Optional<String> clientUrl,
    Suffrage suffrage,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> disk) {

  private static final String RETIRED = "retired ";

  @JsonCreator
  public Member {}

  public Member(NodeId id, String raftAddress, Optional<String> clientUrl, Suffrage suffrage) {
    this(id, raftAddress, clientUrl, suffrage, Optional.empty());
  }

  /** Whether a member counts in majorities (thesis, section 4.2.1). */
  public enum Suffrage {
    VOTER,
    /** Becomes a voter when it has caught up. */
    LEARNER,
    /** Replicates everything but never becomes a voter by itself. Adds capacity for reads. */
    OBSERVER
  }

  public static Member voter(NodeId id, String raftAddress) {
    return new Member(id, raftAddress, Optional.empty(), Suffrage.VOTER);
  }

  @JsonIgnore
  public boolean isVoter() {
    return suffrage == Suffrage.VOTER;
  }

  @JsonIgnore
  public boolean isObserver() {
    return suffrage == Suffrage.OBSERVER;
  }

  public Member asVoter() {
    return with(Suffrage.VOTER);
  }

  public Member with(Suffrage other) {
    return new Member(id, raftAddress, clientUrl, other, disk);
  }

  public Member withRaftAddress(String address) {
    return new Member(id, address, clientUrl, suffrage, disk);
  }

  public Member withClientUrl(String url) {
    return new Member(id, raftAddress, Optional.of(url), suffrage, disk);
  }

  public Member withDisk(String other) {
    return new Member(id, raftAddress, clientUrl, suffrage, Optional.of(other));
  }

  /**
   * Returns this member without a vote, and with a disk that never counts again. So no leader makes
   * it a voter before it has returned with another disk.
   */
  public Member retired() {
    return with(isObserver() ? suffrage : Suffrage.LEARNER).withDisk(RETIRED + disk.orElseThrow());
  }

  /** Returns whether the member has {@link #retired} this disk. */
  public boolean hasRetired(String formerDisk) {
    return disk.filter(it -> it.startsWith(RETIRED) && it.equals(RETIRED + formerDisk)).isPresent();
  }
}
