package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.storage.SetAside;
import dchat.storage.Statements;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads and changes a node's data folder behind its back. */
final class NodeFiles {
  private NodeFiles() {}

  /** Runs an update on the node's tables. It must change a row. */
  static void change(NodeProcess node, String update) throws SQLException {
    try (Statements sql = open(node)) {
      assertThat(sql.update(update)).isPositive();
    }
  }

  /**
   * Changes the tables of two running nodes at the same log index. Otherwise, a new row or a
   * verification could come between the two updates.
   *
   * <p>A verification opens its view of the tables just after its entry is committed. So both nodes
   * must also have reported the index as applied, or only one of them might hash the change.
   */
  static void changeBoth(NodeProcess one, String update, NodeProcess other, String otherUpdate) {
    Await.until(
        "both nodes have applied the same entries",
        ProcessCluster.TIMEOUT,
        () -> {
          long reported = Math.min(one.appliedIndex(), other.appliedIndex());
          try (Statements first = open(one);
              Statements second = open(other)) {
            long index = lockAtIndex(first);
            if (index > reported || index != lockAtIndex(second)) {
              return false;
            }
            assertThat(first.update(update)).isPositive();
            assertThat(second.update(otherUpdate)).isPositive();
            first.commit();
            second.commit();
            return true;
          } catch (SQLException e) {
            throw new AssertionError(e);
          }
        });
  }

  /** Returns the applied index. The node applies nothing more until the transaction ends. */
  private static long lockAtIndex(Statements sql) throws SQLException {
    sql.begin();
    sql.update("UPDATE chat_applied SET term = term");
    return sql.first("SELECT log_index FROM chat_applied", row -> row.getLong(1)).orElseThrow();
  }

  private static Statements open(NodeProcess node) throws SQLException {
    String url = "jdbc:sqlite:" + node.data().resolve("chat.db") + "?busy_timeout=10000";
    return new Statements(DriverManager.getConnection(url));
  }

  /** Returns the text of a message in a data folder, or in one that was set aside. */
  static Optional<String> text(Path folder, String id) throws SQLException {
    String url = "jdbc:sqlite:" + folder.resolve("chat.db").toUri() + "?mode=ro";
    try (var sql = new Statements(DriverManager.getConnection(url))) {
      return sql.first("SELECT text FROM chat_event WHERE id = ?", row -> row.getString(1), id);
    }
  }

  /** Returns the folders that the node has set aside, oldest first. */
  static List<Path> asides(NodeProcess node) {
    try {
      return SetAside.foldersIn(node.data());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the name of the stored stage, or "none". */
  static String stage(NodeProcess node) {
    try {
      String stored = Files.readString(node.data().resolve("lifecycle.json"));
      return ApiClient.parse(stored).required("stage").asText();
    } catch (NoSuchFileException e) {
      return "none";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
