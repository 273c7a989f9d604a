package dchat.node.join;

import dchat.node.config.NodeSettings;
import dchat.node.join.NodeClient.Answer;
import dchat.node.join.NodeClient.View;
import dchat.raft.cluster.RaftStatus;
import java.net.URI;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks for admission when a running node finds that its cluster continues without it. Call {@link
 * #check} again and again, from one thread at a time; it blocks.
 *
 * <p>It asks only after a majority has confirmed that the node isn't a member. So an election or a
 * partition never changes the members.
 */
public final class Rejoin {
  private static final Logger log = LoggerFactory.getLogger(Rejoin.class);

  private final NodeSettings settings;
  private final Supplier<RaftStatus> status;
  private final Predicate<RaftStatus> isWanted;
  private final Supplier<NodeClient> newClient;
  private String loggedReason = "";

  /**
   * @param isWanted whether this node should be a member. Otherwise its removal stands
   */
  public Rejoin(
      NodeSettings settings,
      Supplier<RaftStatus> status,
      Predicate<RaftStatus> isWanted,
      Supplier<NodeClient> newClient) {
    this.settings = settings;
    this.status = status;
    this.isWanted = isWanted;
    this.newClient = newClient;
  }

  /** Costs nothing while the node is a member and has a leader. */
  public void check() {
    RaftStatus now = status.get();
    // A learner that was removed while it was down never finds out. It just has no leader.
    boolean mayBeOut = now.removed() || now.leader().isEmpty();
    if (now.role() == RaftStatus.Role.RECOVERING || !mayBeOut || !isWanted.test(now)) {
      return;
    }
    try (NodeClient client = newClient.get()) {
      for (URI node : settings.join()) {
        if (client.look(node).join() instanceof View.Cluster cluster) {
          if (cluster.name().equals(settings.clusterName()) && !cluster.lists(settings.id())) {
            report(NodeClient.askLeader(node, to -> client.ask(to, settings.asNewcomer(), false)));
          }
          return;
        }
      }
    }
  }

  private void report(Answer answer) {
    switch (answer) {
      case Answer.Done() -> {
        loggedReason = "";
        log.info("{} was admitted and becomes a voter when it has caught up", settings.id());
      }
      case Answer.Elsewhere(var _) -> later("redirects in a loop");
      case Answer.NotNow(var reason) -> later(reason);
      case Answer.NotAllowed(var reason) -> later(reason);
      case Answer.Refused(var reason) -> later(reason);
    }
  }

  private void later(String reason) {
    if (!reason.equals(loggedReason)) {
      loggedReason = reason;
      log.warn("{} isn't admitted yet and keeps trying: the cluster {}", settings.id(), reason);
    }
  }
}
