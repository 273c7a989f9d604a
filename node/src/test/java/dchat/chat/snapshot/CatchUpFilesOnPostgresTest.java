package dchat.chat.snapshot;

import dchat.chat.ChatFixture;
import dchat.storage.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link CatchUpFilesTest} on PostgreSQL. */
@Tag("extended")
@Tag("disks")
class CatchUpFilesOnPostgresTest extends CatchUpFilesTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture fixture(String name) {
    return new ChatFixture(POSTGRES.emptyDatabase(name));
  }
}
