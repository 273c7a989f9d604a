package dchat.chat.file;

import dchat.chat.ChatFixture;
import dchat.storage.DiskDamage;
import dchat.storage.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link FileChecksumsTest} on PostgreSQL. */
@Tag("gate")
class FileChecksumsOnPostgresTest extends FileChecksumsTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture fixture() {
    return new ChatFixture(POSTGRES.emptyDatabase("checksums"));
  }

  @Override
  void makeUnreadable() {
    DiskDamage.corruptChunks(POSTGRES.server(), "checksums");
  }

  @Override
  boolean replacesUnreadableRows() {
    return true;
  }
}
