package dchat.chat.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With any other index, a page or an unread count would walk through all replies in a room. */
class CollapsedIndexTest {

  @Test
  void sqlite_skips_replies_by_the_index(@TempDir Path folder) throws SQLException {
    try (var node = new ChatFixture(folder);
        var sql = Statements.open(node.data().chat().reader())) {
      for (String condition : List.of("", " AND text IS NOT NULL")) {
        String query =
            "SELECT author FROM chat_event WHERE conversation = 0 AND type = 'chat' AND thread_only"
                + " IS NULL"
                + condition
                + " AND log_index < 100 ORDER BY log_index DESC LIMIT 50";
        assertThat(sql.list("EXPLAIN QUERY PLAN " + query, row -> row.getString("detail")))
            .singleElement()
            .asString()
            .contains("chat_collapsed_by_conversation");
      }
    }
  }
}
