package dchat.chat.search;

import dchat.chat.ChatFixture;
import dchat.storage.Postgres;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link SearchFiltersTest} on PostgreSQL. */
@Tag("gate")
class SearchFiltersOnPostgresTest extends SearchFiltersTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture fixture(Path folder) {
    return new ChatFixture(POSTGRES.emptyDatabase("filters"));
  }

  @Override
  void addAsPreviousVersion(Statement statement, long message) throws SQLException {
    statement.execute(
        "INSERT INTO search_message (log_index, room, terms) VALUES (%d, 'ops', 'here')"
            .formatted(message));
  }
}
