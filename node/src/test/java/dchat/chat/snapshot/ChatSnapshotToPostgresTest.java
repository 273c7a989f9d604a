package dchat.chat.snapshot;

import dchat.chat.ChatFixture;
import dchat.storage.Postgres;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Transfers snapshots from SQLite to PostgreSQL. */
@Tag("gate")
class ChatSnapshotToPostgresTest extends ChatSnapshotTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture target(Path folder) {
    return new ChatFixture(POSTGRES.emptyDatabase("target"));
  }
}
