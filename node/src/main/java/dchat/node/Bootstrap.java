package dchat.node;

import dchat.lifecycle.JoinedCluster;
import dchat.lifecycle.Lifecycle;
import dchat.lifecycle.Stage;
import dchat.node.config.FirstStartMarker;
import dchat.node.config.NodeSettings;
import dchat.node.config.Peer;
import dchat.node.config.StartException;
import dchat.node.config.StatefulSet;
import dchat.node.join.JoinLookup;
import dchat.node.join.JoinRecord;
import dchat.node.kubernetes.ReplicaCount;
import dchat.node.restore.RestoreRecord;
import dchat.raft.RestoredJournal;
import dchat.raft.StateMachine;
import dchat.raft.cluster.JoinPosition;
import dchat.raft.cluster.Member;
import dchat.storage.NodeData;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node knows before its RaftActor reads the journal.
 *
 * @param withoutData whether its journal is empty
 * @param joined the running cluster that the node joined, now or earlier; empty for an initial
 *     member
 * @param peers the other initial members
 */
record Bootstrap(
    Lifecycle lifecycle, boolean withoutData, Optional<JoinedCluster> joined, List<Peer> peers) {
  private static final Logger log = LoggerFactory.getLogger(Bootstrap.class);

  /**
   * Records the result for later starts.
   *
   * @param found the cluster to join, if it was already looked up
   */
  static Bootstrap of(
      NodeSettings settings,
      NodeTls tls,
      NodeData data,
      Lifecycle lifecycle,
      Optional<JoinedCluster> found) {
    try {
      JoinRecord memory = new JoinRecord(data.journal().writer());
      boolean wasEmpty = memory.isJournalEmpty();
      boolean withoutData = wasEmpty && !beginsRestored(settings, data, memory);
      Optional<JoinedCluster> joining =
          found.isPresent() ? found : JoinLookup.findIfAsked(settings, tls.trust(), withoutData);
      if (joining.isPresent() && withoutData) {
        memory.save(joining.get());
      }
      if (!settings.founder() && !withoutData) {
        log.info("{} already has data in {}, so it ignores --join", settings.id(), settings.data());
      }
      Optional<JoinedCluster> joined = memory.load();
      if (joined.isPresent() && !settings.peers().isEmpty()) {
        log.info(
            "{} joined a running cluster earlier, or was restored from a backup, so it ignores"
                + " --peers",
            settings.id());
      }
      lifecycle.opened(wasEmpty, joined.isPresent());
      boolean founds =
          lifecycle.stage() instanceof Stage.New && !FirstStartMarker.isUsedUp(settings);
      List<Peer> peers = peers(settings, founds);
      if (founds && peers.isEmpty()) {
        refuseIfFormerMember(settings);
      }
      return new Bootstrap(lifecycle, withoutData, joined, peers);
    } catch (SQLException | IOException e) {
      throw new StartException.InTheWay("can't read " + settings.data() + ": " + e.getMessage(), e);
    }
  }

  /** Versions up to 0.4.0 set data aside without storing a cluster. */
  private static void refuseIfFormerMember(NodeSettings settings) throws IOException, SQLException {
    if (settings.data().hasDataAside()) {
      throw new StartException.InTheWay(
          ("%s has been a member of a chat, so it doesn't begin a new one. Start it with --join and"
                  + " the URL of another member. For a new chat, move everything named aside... out"
                  + " of %s")
              .formatted(settings.id(), settings.data()));
    }
  }

  /** A StatefulSet may have fewer replicas than the configuration has peers. */
  private static List<Peer> peers(NodeSettings settings, boolean founds) {
    if (settings.statefulSet().isEmpty()) {
      return settings.peers();
    }
    StatefulSet set = settings.statefulSet().get();
    // Also refuses a pod without a token, so that an update stops at the first one.
    try (ReplicaCount count = ReplicaCount.inPod(set)) {
      if (!founds) {
        return settings.peers();
      }
      int replicas = count.await();
      return settings.peers().stream()
          .filter(peer -> peer.id().filter(id -> set.isScaledAway(id, replicas)).isEmpty())
          .toList();
    }
  }

  /**
   * Returns whether the state comes from a backup. In that case the journal is created at the first
   * start, when this node's id is known, with this node as the only member of a new cluster.
   */
  private static boolean beginsRestored(NodeSettings settings, NodeData data, JoinRecord memory)
      throws SQLException {
    RestoreRecord backup = new RestoreRecord(data.journal().writer());
    Optional<RestoreRecord.Restored> restored = backup.load();
    if (restored.isEmpty()) {
      return false;
    }
    if (!settings.founder()) {
      throw new StartException.InTheWay(
          settings.data()
              + " contains a restored backup, which starts a new cluster: start this node without"
              + " --join, and let the others join it");
    }
    StateMachine.Position position = restored.get().position();
    // Needs no members here, because the restored log contains them.
    memory.save(
        new JoinedCluster(new JoinPosition(position.term(), position.index() - 1), List.of()));
    backup.begin(new RestoredJournal(position, settings.as(Member.Suffrage.VOTER)));
    log.info(
        "{} starts cluster {} with a backup of {} up to entry {}, as its only member; add others"
            + " with --join",
        settings.id(),
        settings.clusterName(),
        restored.get().clusterName(),
        position.index());
    return true;
  }
}
