package dchat.storage;

import java.sql.SQLException;
import java.util.Optional;

/** Reads and writes the table that contains a database's owner. */
final class IdentityMark {
  static final String TABLE = "node_identity";

  private IdentityMark() {}

  /** Returns the owner, or empty if there is none yet. The table must exist. */
  static Optional<Identity> read(Statements sql) throws SQLException {
    return sql.first(
        "SELECT node_id, cluster_name FROM node_identity",
        row -> new Identity(row.getString(1), row.getString(2)));
  }

  /** Marks a database that has no owner. Durable when it returns. */
  static void put(Statements sql, Identity owner) throws SQLException {
    sql.begin();
    sql.execute(
        "CREATE TABLE IF NOT EXISTS node_identity"
            + " (node_id TEXT NOT NULL, cluster_name TEXT NOT NULL)");
    sql.update(
        "UPDATE node_identity SET node_id = ?, cluster_name = ? WHERE node_id = ''",
        owner.nodeId(),
        owner.clusterName());
    sql.update(
        "INSERT INTO node_identity (node_id, cluster_name) SELECT ?, ?"
            + " WHERE NOT EXISTS (SELECT 1 FROM node_identity)",
        owner.nodeId(),
        owner.clusterName());
    sql.commit();
  }
}
