package dchat.http;

import dchat.storage.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs {@link ImportedHistoryTest} on PostgreSQL. */
@ResourceLock(value = Postgres.SERVER, mode = ResourceAccessMode.READ)
@Tag("thorough")
class ImportedHistoryOnPostgresTest extends ImportedHistoryTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  HttpFixture fixture() throws Exception {
    return new HttpFixture(KIT, POSTGRES.emptyDatabase("imported_history"), folder);
  }
}
