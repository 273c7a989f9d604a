package dchat.chat.search;

import dchat.chat.ChatFixture;
import dchat.storage.Postgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link SearchIndexTest} on PostgreSQL. */
@Tag("gate")
class SearchIndexOnPostgresTest extends SearchIndexTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture fixture(Path folder) {
    return new ChatFixture(POSTGRES.emptyDatabase("finding"));
  }

  @Override
  void addToEarlierIndex(ChatFixture node, long message) throws SQLException {
    try (Connection connection = node.data().search().writer().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "INSERT INTO search_line VALUES (%d, 'general', NULL, NULL, '''gruße'' ''aus'' ''koln''')"
              .formatted(message));
      statement.execute("UPDATE search_progress SET log_index = " + message);
    }
  }
}
