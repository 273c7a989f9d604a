package dchat.http;

import dchat.storage.NodeData;
import dchat.storage.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link OffboardingTest} on PostgreSQL. */
@Tag("gate")
class OffboardingOnPostgresTest extends OffboardingTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private final NodeData data = POSTGRES.emptyDatabase("offboarding");

  @Override
  NodeData openData() {
    return data;
  }
}
