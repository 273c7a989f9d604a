package dchat.node;

import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * Identifies a node's data, in the same database as the journal. A copy has the same id; a folder
 * that was created again has another one.
 */
final class DiskId {
  private DiskId() {}

  /** Returns the id, and creates it at the first start. Durable on return. */
  static String of(DataSource journal) throws SQLException {
    try (Statements sql = Statements.open(journal)) {
      Optional<String> stored = sql.first("SELECT id FROM disk", row -> row.getString(1));
      if (stored.isPresent()) {
        return stored.get();
      }
      String id = UUID.randomUUID().toString();
      sql.update("INSERT INTO disk (only_row, id) VALUES (1, ?)", id);
      return id;
    }
  }
}
