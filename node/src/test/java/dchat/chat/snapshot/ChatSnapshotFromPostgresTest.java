package dchat.chat.snapshot;

import dchat.chat.ChatFixture;
import dchat.storage.Postgres;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Transfers snapshots from PostgreSQL to SQLite. */
@ResourceLock(value = Postgres.SERVER, mode = ResourceAccessMode.READ)
@Tag("thorough")
class ChatSnapshotFromPostgresTest extends ChatSnapshotTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture source(Path folder) {
    return new ChatFixture(POSTGRES.emptyDatabase("source"));
  }
}
