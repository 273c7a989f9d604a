package dchat.chat.push;

import dchat.chat.ChatFixture;
import dchat.storage.Postgres;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link PushRulesTest} on PostgreSQL. */
@Tag("gate")
class PushRulesOnPostgresTest extends PushRulesTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture fixture(Path folder) {
    return new ChatFixture(POSTGRES.emptyDatabase("push"));
  }
}
