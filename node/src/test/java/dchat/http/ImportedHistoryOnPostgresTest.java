package dchat.http;

import dchat.storage.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link ImportedHistoryTest} on PostgreSQL. */
@Tag("gate")
class ImportedHistoryOnPostgresTest extends ImportedHistoryTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  HttpFixture fixture() throws Exception {
    return new HttpFixture(KIT, POSTGRES.emptyDatabase("imported_history"), folder);
  }
}
