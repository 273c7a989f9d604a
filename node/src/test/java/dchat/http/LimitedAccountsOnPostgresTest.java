package dchat.http;

import dchat.storage.NodeData;
import dchat.storage.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link LimitedAccountsTest} on PostgreSQL. */
@Tag("gate")
class LimitedAccountsOnPostgresTest extends LimitedAccountsTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private final NodeData data = POSTGRES.emptyDatabase("limited");

  @Override
  NodeData openData() {
    return data;
  }
}
