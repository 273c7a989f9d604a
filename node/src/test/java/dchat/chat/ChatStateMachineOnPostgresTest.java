package dchat.chat;

import dchat.storage.Postgres;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link ChatStateMachineTest} on PostgreSQL. */
@Tag("gate")
class ChatStateMachineOnPostgresTest extends ChatStateMachineTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @Override
  ChatFixture fixture(Path folder) {
    return new ChatFixture(POSTGRES.emptyDatabase("state"));
  }
}
