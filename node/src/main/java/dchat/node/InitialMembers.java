package dchat.node;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/**
 * Stores the members with which this node first started, in the same database as the journal. Later
 * starts use them instead of the configured peers: members change only through the log, and a start
 * must not depend on which peers are running.
 */
final class InitialMembers {
  private final DataSource journal;

  InitialMembers(DataSource journal) {
    this.journal = journal;
  }

  /**
   * @return ids by raft address
   */
  Map<String, NodeId> load() throws SQLException {
    try (Statements sql = Statements.open(journal)) {
      Map<String, NodeId> ids = new HashMap<>();
      sql.list(
          "SELECT raft_address, node_id FROM learned_peer",
          row -> ids.put(row.getString(1), new NodeId(row.getString(2))));
      return ids;
    }
  }

  /** Replaces all stored members. Durable on return. */
  void save(List<Member> members) throws SQLException {
    try (Statements sql = Statements.open(journal)) {
      sql.begin();
      sql.update("DELETE FROM learned_peer");
      for (Member member : members) {
        sql.update(
            "INSERT INTO learned_peer (raft_address, node_id) VALUES (?, ?)",
            member.raftAddress(),
            member.id().value());
      }
      sql.commit();
    }
  }
}
