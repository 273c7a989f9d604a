package dchat.node;

import dchat.node.config.Peer;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the latest status, and logs when this node is admitted, becomes a voter or is removed. */
final class StatusWatch implements Consumer<RaftStatus>, Supplier<RaftStatus> {
  private static final Logger log = LoggerFactory.getLogger(StatusWatch.class);

  private final AtomicReference<RaftStatus> status;
  private final String raftAddress;
  private final List<Peer> listed;

  // Used only by the thread that reports the status.
  private boolean wasVoter;
  private boolean wasRemoved;
  private boolean isObserver;
  private boolean hasComparedLists;

  /**
   * @param wasVoter whether this node was a voter before
   * @param raftAddress where peers reach this node
   * @param listed the configured peers
   */
  StatusWatch(RaftStatus initial, boolean wasVoter, String raftAddress, List<Peer> listed) {
    this.status = new AtomicReference<>(initial);
    this.raftAddress = raftAddress;
    this.listed = listed;
    this.wasVoter = wasVoter;
  }

  @Override
  public void accept(RaftStatus now) {
    status.set(now);
    isObserver = now.membership().find(now.self()).map(Member::isObserver).orElse(isObserver);
    if (now.removed() != wasRemoved) {
      wasRemoved = now.removed();
      if (wasRemoved && isObserver) {
        log.info("{} is no longer a member of the cluster", now.self());
      } else if (wasRemoved && now.lastLogIndex() == 0) {
        log.warn(
            "{} isn't a member of the cluster that the configured nodes have. To add it:"
                + " dchat cluster add {} --raft {}",
            now.self(),
            now.self(),
            raftAddress);
      } else if (wasRemoved) {
        log.warn(
            "{} was removed from the cluster; you can stop it. To add it again:"
                + " dchat cluster add {} --raft {}",
            now.self(),
            now.self(),
            raftAddress);
      } else {
        log.info("{} is a member of the cluster again", now.self());
      }
    }
    // A node that is still catching up reads old memberships, so don't report those.
    boolean upToDate = now.leader().isPresent() && now.appliedIndex() >= now.heardCommitIndex();
    if (upToDate && !hasComparedLists) {
      hasComparedLists = true;
      compareLists(now);
    }
    boolean isVoter = now.membership().isVoter(now.self());
    if (upToDate && isVoter != wasVoter) {
      wasVoter = isVoter;
      if (isVoter) {
        log.info("{} has caught up and is now a voter", now.self());
      }
    }
  }

  /** The list of peers counts only when a chat begins, but people expect later changes to count. */
  private void compareLists(RaftStatus now) {
    List<String> strangers =
        listed.stream()
            .filter(peer -> peer.id().isPresent())
            .filter(peer -> now.membership().find(peer.id().get()).isEmpty())
            .map(Peer::toString)
            .toList();
    if (!strangers.isEmpty()) {
      log.warn(
          "The configuration of {} lists {}, but the members are {}. To add a node that has no"
              + " data: dchat cluster add ID --raft HOST:PORT. To bring in a node that has a chat"
              + " of its own, first stop it and run: dchat recover --data ITS-FOLDER --node"
              + " URL-OF-THIS-CHAT",
          now.self(),
          String.join(", ", strangers),
          now.membership().members().stream()
              .map(member -> member.id().value())
              .collect(Collectors.joining(", ")));
    }
  }

  @Override
  public RaftStatus get() {
    return status.get();
  }

  /** Returns why this node isn't a member of the cluster, or empty if it is one. */
  Optional<String> exclusion() {
    RaftStatus now = status.get();
    if (now.removed()) {
      return Optional.of("This node was removed from the cluster.");
    }
    Optional<Member> self = now.membership().find(now.self());
    return self.isPresent()
        ? Optional.empty()
        : Optional.of("This node isn't a member of the cluster yet.");
  }
}
