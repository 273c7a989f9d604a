package dchat.node;

import dchat.node.config.FirstStartMarker;
import dchat.node.config.NodeSettings;
import dchat.node.config.Peer;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.storage.NodeData;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides with which members a node starts. They only count until its log contains members. */
final class FirstStart {
  private static final Logger LOG = LoggerFactory.getLogger(FirstStart.class);

  private final NodeSettings settings;
  private final Bootstrap origin;
  private final InitialMembers stored;

  FirstStart(NodeSettings settings, Bootstrap origin, NodeData data) {
    this.settings = settings;
    this.origin = origin;
    stored = new InitialMembers(data.journal().writer());
  }

  /** Returns the members, or empty if the peers have to be asked for their ids first. */
  Optional<Membership> decide() throws SQLException {
    Optional<Membership> members = members();
    // The members are stored by now, so a crash can't leave a new node waiting.
    FirstStartMarker.useUp(settings);
    return members;
  }

  private Optional<Membership> members() throws SQLException {
    if (origin.joined().isPresent()) {
      return Optional.of(new Membership(origin.joined().get().members()));
    }
    Map<String, NodeId> recorded = stored.load();
    if (!origin.withoutData() && !recorded.isEmpty()) {
      // The configuration may name other peers by now, or a cluster to join.
      return Optional.of(withSelf(voters(recorded)));
    }
    boolean hasLostData = recorded.isEmpty() && FirstStartMarker.isUsedUp(settings);
    if (hasLostData && origin.withoutData()) {
      LOG.warn(
          "{} has lost its data and waits for the leader to send it. If no other server has the"
              + " chat, mount the disk and restart, or run 'dchat setup --restore FILE'. For a new,"
              + " empty chat, run 'dchat setup --start-over'",
          settings.id());
    }
    if (!settings.founder() || hasLostData) {
      // The log contains the members. If it doesn't, this node must not form a cluster alone.
      return Optional.of(Membership.of(settings.asNewcomer()));
    }
    Map<String, NodeId> ids = new HashMap<>();
    for (Peer peer : origin.peers()) {
      String address = peer.raft().toString();
      // An earlier start may have learned the id and got no further.
      peer.id()
          .or(() -> Optional.ofNullable(recorded.get(address)))
          .ifPresent(id -> ids.put(address, id));
    }
    return ids.size() == origin.peers().size()
        ? Optional.of(formCluster(voters(ids)))
        : Optional.empty();
  }

  /** Returns all peers, not only those without an id, so that all ids are equally recent. */
  Set<String> peersToAsk() {
    return origin.peers().stream()
        .map(peer -> peer.raft().toString())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Stores this node and its peers as the initial members of a cluster, and returns them. */
  Membership formCluster(List<Member> peers) throws SQLException {
    Membership members = withSelf(peers);
    stored.save(members.members());
    return members;
  }

  private Membership withSelf(List<Member> peers) {
    return new Membership(peers).without(settings.id()).with(settings.as(Member.Suffrage.VOTER));
  }

  private static List<Member> voters(Map<String, NodeId> idsByAddress) {
    return idsByAddress.entrySet().stream()
        .map(known -> Member.voter(known.getValue(), known.getKey()))
        .toList();
  }
}
